/** The scenarios that run whole runtimes on the virtual platform. They need Node. */
import { accessScenario } from '../access/scenario.ts';
import { takeoverScenario } from '../raft-group/takeovers.ts';
import { mailboxScenario } from '../mailbox/scenario.ts';
import { packsScenario } from '../packs/scenario.ts';
import type { AsyncScenario } from '../scenario.ts';
import { actScenarios, yearScenario } from './scenario.ts';

export const runtimeScenarios: readonly AsyncScenario[] = [
  accessScenario,
  takeoverScenario,
  mailboxScenario,
  packsScenario,
  yearScenario,
  ...actScenarios,
];
