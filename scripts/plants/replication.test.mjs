import { replicationPlants } from './replication.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(Object.values(replicationPlants).flat());
for (const scenario of Object.keys(replicationPlants)) testScenario(scenario);
