import { schedulerPlants } from './schedulers.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(Object.values(schedulerPlants).flat());
for (const scenario of Object.keys(schedulerPlants)) testScenario(scenario);
