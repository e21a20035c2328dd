import { linePlants } from './lines.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(linePlants);
testScenario('lines', 1);
