/** Bugs to plant in PBFT (docs/adr/0010). `npm run sim -- --scenario pbft --planted` must find each. */
import { plant } from './raft.mjs';

export const pbftPlants = [
  plant('drops-prepared', 'a new view drops the requests that were prepared', 'pbft/view-changes.ts', [
    'changes.flatMap(change => change.prepared)',
    '[]',
  ]),
  plant('2f-votes', 'a quorum is one vote short', 'pbft/replica.ts', [
    'Math.floor((2 * voters.length) / 3) + 1;',
    'Math.floor((2 * voters.length) / 3);',
  ]),
  plant('vote-in-memory', 'a replica does not write what it has prepared', 'pbft/replica.ts', [
    'this.outside.writeAndSign(change, bytes, then);',
    'this.outside.writeAndSign(change.prepared ? {} : change, bytes, then);',
  ]),
  plant('no-watermarks', 'a backup prepares any sequence number', 'pbft/replica.ts', [
    'sequence > low && sequence <= low + this.window',
    'sequence > low',
  ]),
  plant(
    'unchecked-new-view',
    'a backup believes the view changes that the primary shows',
    'pbft/view-changes.ts',
    ['changes.flatMap(claimsIn)', '[]'],
  ),
  plant('unverified-requests', 'the signatures of requests are not checked', 'bft/engine.ts', [
    'if (claims.length === 0) then();',
    'if (claims.length >= 0) then();',
  ]),
];
