import { tendermintPlants } from './tendermint.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(tendermintPlants);
testScenario('tendermint');
