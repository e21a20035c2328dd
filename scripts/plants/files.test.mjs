import { filePlants } from './files.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(filePlants);
testScenario('files', 2);
