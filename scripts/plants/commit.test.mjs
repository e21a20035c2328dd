import { commitPlants } from './commit.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(Object.values(commitPlants).flat());
for (const scenario of Object.keys(commitPlants)) testScenario(scenario);
