import { zabPlants } from './zab.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(zabPlants);
testScenario('zab');
