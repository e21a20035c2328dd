/** The experiments that ship. The Lab opens with the first. Within a module they are listed in this order. */
import type { Story } from '../story.ts';
import { story as askTheTail } from './ask-the-tail.ts';
import { story as capAndPacelc } from './cap-and-pacelc.ts';
import { story as clockCannotDecide } from './clock-cannot-decide.ts';
import { story as commitWait } from './commit-wait.ts';
import { story as consistencyModels } from './consistency-models.ts';
import { story as counters } from './counters.ts';
import { story as crashRecovery } from './crash-recovery.ts';
import { story as eightBeliefs } from './eight-beliefs.ts';
import { story as epochBegins } from './epoch-begins.ts';
import { story as figure8 } from './figure-8.ts';
import { story as fourFailures } from './four-failures.ts';
import { story as gossip } from './gossip.ts';
import { story as hintedHandoff } from './hinted-handoff.ts';
import { story as holderSlept } from './holder-slept.ts';
import { story as intervalTreeClocks } from './interval-tree-clocks.ts';
import { story as leaderGoesHome } from './leader-goes-home.ts';
import { story as leaderLease } from './leader-lease.ts';
import { story as lockingAndSsi } from './locking-and-ssi.ts';
import { story as logRepair } from './log-repair.ts';
import { story as logoot } from './logoot.ts';
import { story as noLeader } from './no-leader.ts';
import { story as oneLies } from './one-lies.ts';
import { story as oneSentence } from './one-sentence.ts';
import { story as outbox } from './outbox.ts';
import { story as paxosByHand } from './paxos-by-hand.ts';
import { story as quorumOverlap } from './quorum-overlap.ts';
import { story as raftPlayground } from './raft-playground.ts';
import { story as readRepair } from './read-repair.ts';
import { story as saga } from './saga.ts';
import { story as savedAndGone } from './saved-and-gone.ts';
import { story as sets } from './sets.ts';
import { story as shortLog } from './short-log.ts';
import { story as slowIsNotDead } from './slow-is-not-dead.ts';
import { story as suspicion } from './suspicion.ts';
import { story as tenOClock } from './ten-o-clock.ts';
import { story as threePhaseCommit } from './three-phase-commit.ts';
import { story as threeTimesThree } from './three-times-three.ts';
import { story as treeMoves } from './tree-moves.ts';
import { story as tryConfirmCancel } from './try-confirm-cancel.ts';
import { story as twoPhaseCommit } from './two-phase-commit.ts';
import { story as viewChange } from './view-change.ts';
import { story as watchResumes } from './watch-resumes.ts';
import { story as whoLacksWhat } from './who-lacks-what.ts';
import { story as writeSkew } from './write-skew.ts';
import { story as youAreTheNetwork } from './you-are-the-network.ts';

export const stories: readonly Story[] = [
  tenOClock,
  eightBeliefs,
  crashRecovery,
  fourFailures,
  youAreTheNetwork,
  noLeader,
  paxosByHand,
  logRepair,
  figure8,
  raftPlayground,
  shortLog,
  epochBegins,
  oneLies,
  viewChange,
  leaderGoesHome,
  leaderLease,
  holderSlept,
  clockCannotDecide,
  intervalTreeClocks,
  commitWait,
  consistencyModels,
  writeSkew,
  lockingAndSsi,
  savedAndGone,
  quorumOverlap,
  askTheTail,
  threeTimesThree,
  capAndPacelc,
  counters,
  sets,
  oneSentence,
  logoot,
  twoPhaseCommit,
  threePhaseCommit,
  treeMoves,
  saga,
  tryConfirmCancel,
  outbox,
  gossip,
  whoLacksWhat,
  readRepair,
  hintedHandoff,
  slowIsNotDead,
  suspicion,
  watchResumes,
];
