import { pbftPlants } from './pbft.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(pbftPlants);
testScenario('pbft');
