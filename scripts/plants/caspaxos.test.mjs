import { registerPlants } from './caspaxos.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(registerPlants);
testScenario('caspaxos');
