import { mailboxPlants } from './mailbox.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(mailboxPlants);
testScenario('mailbox');
