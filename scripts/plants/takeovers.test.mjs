import { testFit, testScenario } from './suite.mjs';
import { takeoverPlants } from './takeovers.mjs';

testFit(takeoverPlants);
testScenario('takeovers', 1);
