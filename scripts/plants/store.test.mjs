import { plantsOf } from './by-scenario.mjs';
import { testFit, testScenario } from './suite.mjs';

for (const scenario of ['store', 'store-snapshot', 'saga', 'tcc', 'choreography']) {
  testFit(plantsOf(scenario));
  testScenario(scenario);
}
