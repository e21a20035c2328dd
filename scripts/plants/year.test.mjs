import { yearPlants } from './year.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(yearPlants);
testScenario('year');
