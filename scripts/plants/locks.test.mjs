import { lockPlants } from './locks.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(lockPlants);
testScenario('locks');
