import { multiPaxosPlants } from './multi-paxos.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(multiPaxosPlants);
testScenario('multi-paxos');
