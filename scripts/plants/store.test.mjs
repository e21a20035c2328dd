import { snapshotPlants, storePlants } from './store.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit([...storePlants, ...snapshotPlants]);
testScenario('store', 1);
testScenario('store-snapshot');
