/**
 * The unit tests that repeat at length what shorter ones show. `npm test` and `npm run unit` play
 * one of them at each commit (commit.mjs). Vitest that is called on a file plays all of that file.
 */
import { drawn } from './commit.mjs';

/** The file, and words that stand in the name of that test or group, and in no other. */
export const LONG_TESTS = [
  ['bench/types/models.test.ts', 'what comes of the edits is checked'],
  ['headless/always-on.test.ts', 'a test that is killed takes its process with it'],
  ['headless/crowd.test.ts', 'twelve members with at most eight real links each'],
  ['headless/vault.test.ts', 'wherever a vault is stopped'],
  ['scripts/crash-points.test.mjs', 'killed at a point of this commit’s'],
  ['scripts/crash-points.test.mjs', 'a store that answers before it has written'],
  ['scripts/lab/hunt.test.mjs', 'where nothing is planted no schedule shows anything'],
  ['src/consensus/raft/worlds.test.ts', '60 worlds: whatever is lost'],
  ['src/crdt/document/non-interleaving.test.ts', 'forwards, in random histories'],
  ['src/crdt/testing/hostile-bytes.test.ts', 'a hundred thousand hostile inputs'],
  ['src/crdt/testing/hostile-costs.test.ts', 'no number anywhere, however large'],
  ['src/crdt/testing/hostile-memory.test.ts', 'what a decoder holds when it refuses'],
  ['src/lab/experiments/tales.test.ts', 'a visitor who believed'],
  ['src/net/fuzz.test.ts', 'a hundred thousand changed handshakes'],
  ['src/net/node-webrtc/joins.test.ts', 'after hundreds of joins and leaves'],
  ['src/net/pasted.test.ts', 'a hundred thousand changed texts never throw'],
  ['src/replica/convergence.test.ts', 'a guest who knows nobody gets the history about once'],
  ['src/replica/reconnect.test.ts', 'after 10,000 keystrokes offline'],
  ['src/replica/repair.test.ts', 'all are found, all are repaired from a peer'],
  ['src/sim/crowd/worlds.test.ts', '40 crowds: nobody well is buried'],
  ['src/sim/consensus/tendermint.test.ts', 'goes on after healing'],
  ['src/sync/merkle.test.ts', 'what does not fit into an answer is found by the next walk'],
];

/**
 * What this commit leaves out: Vitest's arguments for that, and whether a test's name is among it.
 */
export function leftOut() {
  const played = drawn(LONG_TESTS, 1);
  const names = LONG_TESTS.filter(test => !played.includes(test)).map(([, words]) => words);
  const pattern = names.map(words => words.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|');
  return {
    args: names.length === 0 ? [] : [`--testNamePattern=^(?!.*(?:${pattern}))`],
    has: name => names.some(words => name.includes(words)),
  };
}
