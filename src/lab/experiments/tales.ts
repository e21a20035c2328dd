/** The experiments that ship, in the order in which they are best read. */
import type { Tale } from '../../experiment/experiment.ts';
import { epochBegins } from './epoch-begins.ts';
import { clockCannotDecide } from './clock-cannot-decide.ts';
import { eightBeliefs } from './eight-beliefs.ts';
import { fourFailures } from './four-failures.ts';
import { holderSlept } from './holder-slept.ts';
import { leaderGoesHome } from './leader-goes-home.ts';
import { noLeader } from './no-leader.ts';
import { oneLies } from './one-lies.ts';
import { oneSentence } from './one-sentence.ts';
import { shortLog } from './short-log.ts';
import { slowIsNotDead } from './slow-is-not-dead.ts';
import { tenOClock } from './ten-o-clock.ts';
import { youAreTheNetwork } from './you-are-the-network.ts';
import { threeTimesThree } from './three-times-three.ts';
import { whoLacksWhat } from './who-lacks-what.ts';

export const tales: readonly Tale[] = [
  tenOClock,
  oneSentence,
  leaderGoesHome,
  slowIsNotDead,
  threeTimesThree,
  clockCannotDecide,
  whoLacksWhat,
  holderSlept,
  fourFailures,
  eightBeliefs,
  noLeader,
  shortLog,
  epochBegins,
  oneLies,
  youAreTheNetwork,
];
