/**
 * Each feature with a test of it that stays in `npm test`. A whole run fails if such a test is gone
 * or has left the first tier. features.test.mjs checks that no folder of the app and no entry point
 * of the package is missing here.
 */

/** @type {readonly (readonly [feature: string, code: string, test: string])[]} `test`: how its name begins */
// prettier-ignore
export const FEATURES = [
  ['writing together', 'app/editor app/people app/session app/runtime', 'e2e/writing-together.spec.ts › an invited browser'],
  ['shared tables', 'app/tables', 'src/app/testing/random-user/random-user.test.ts'],
  ['working offline', 'app/offline app/status', 'e2e/writing-together.spec.ts › browser closed and server stopped'],
  ['boards, polls, bookings and news', 'app/documents app/news', 'e2e/week.spec.ts › a club plans a date'],
  ['search, settings and accessibility', 'app/workspace app/page app/search app/settings', 'e2e/every-screen.spec.ts › every screen, light, 1280'],
  ['a newcomer’s name, and other spaces', 'app/people app/workspace', 'e2e/newcomer.spec.ts'],
  ['many peers across a partition', 'bookings', 'e2e/bookings.spec.ts › five devices'],
  ['the network view', 'app/network', 'e2e/every-screen.spec.ts › every screen, light, 1280'],
  ['reviewing a merge', 'app/merge', 'e2e/every-screen.spec.ts › every screen, light, 1280'],
  ['comments', 'app/comments', 'e2e/every-screen.spec.ts › every screen, light, 1280'],
  ['history', 'app/history', 'e2e/every-screen.spec.ts › every screen, light, 1280'],
  ['pictures and the clipboard', 'app/images app/clipboard', 'e2e/clipboard.spec.ts › a page with its picture'],
  ['attached files and relayed links', 'app/attachments', 'e2e/attachments.spec.ts › a file crosses a relayed link'],
  ['a class that types at once', 'replica', 'src/sim/sync/classroom.test.ts [SYNC70] among twelve'],
  ['import', 'app/intake', 'e2e/files.spec.ts › a document and a space are exported'],
  ['export', 'app/files', 'e2e/files.spec.ts › a document and a space are exported'],
  ['joining without a server', 'app/sharing', 'e2e/serverless.spec.ts › with the server killed'],
  ['reading links', 'app/locks', 'e2e/released-locks.spec.ts › c55d35de: the always-on folder'],
  ['removal, backup and restore', 'app/locks app/safety', 'e2e/restore.spec.ts › remove someone, back up'],
  ['recovery codes', 'app/safety', 'e2e/recovery-codes.spec.ts › [LOCK31] five locks'],
  ['erasing history', 'app/locks', 'e2e/erase.spec.ts › on a laptop'],
  ['mailboxes', 'app/mailbox', 'e2e/mailbox.spec.ts › with no two browsers open at once'],
  ['guest links', 'app/guests', 'src/guests/guests.test.ts [GUEST7] of two guests'],
  ['push notifications', 'app/push', 'signaling-server/push/ringer.test.ts'],
  ['vaults', 'app/vault', 'e2e/vault.spec.ts › a lost laptop comes back'],
  ['the always-on replica', 'headless', 'e2e/released-locks.spec.ts › c55d35de: the always-on folder'],
  ['released data, packs and checkpoints', 'space/history', 'e2e/released-locks.spec.ts › c55d35de: the always-on folder'],
  ['checking a student’s node', 'coursework', 'src/coursework/check.test.ts gossip without retries'],
  ['checking logs and transactions', 'coursework', 'src/coursework/workloads/workloads.test.ts a store that aborts every write'],
  ['a student’s run in the Lab', 'lab', 'src/lab/page/lab-run.test.ts a run opens at its violation'],
  ['the Lab', 'lab', 'e2e/lab.spec.ts › one guesses'],
  ['the library in a page', 'peerloom/space peerloom/codemirror', 'e2e/examples.spec.ts › a to-do list'],
  ['React hooks', 'peerloom/react', 'e2e/react.spec.ts › two browsers share, undo and claim in a production'],
  ['the Lit controller', 'peerloom/lit peerloom/testing', 'src/space/values.test.ts a Lit controller'],
  ['the Yjs provider', 'peerloom/yjs', 'src/space/yjs/provider.test.ts'],
  ['documents for programs', 'peerloom/workspace', 'src/workspace/workspace.test.ts'],
  ['the transactional store', 'space/store', 'src/space/store/store.test.ts'],
  ['sagas', 'space/store', 'src/space/store/saga.test.ts'],
  ['clusters', 'peerloom/cluster', 'src/cluster/cluster.test.ts of three members'],
  ['CRDTs', 'peerloom/crdt', "scripts/package.test.ts its libraries > 'src/crdt/"],
  ['consensus', 'peerloom/consensus', "scripts/package.test.ts its libraries > 'src/consensus/"],
  ['replication', 'peerloom/replication', "scripts/package.test.ts its libraries > 'src/replication/"],
  ['gossip', 'peerloom/gossip', "scripts/package.test.ts its libraries > 'src/gossip/"],
  ['consistency checkers', 'peerloom/consistency', "scripts/package.test.ts its libraries > 'src/consistency/"],
  ['the installed server', 'signaling-server', 'scripts/package.test.ts its commands > peerloom serves the app'],
  ['frozen tabs', 'space/services', 'src/space/services/first-seat.test.ts'],
  ['phones on one network, and renewed certificates', 'signaling-server', 'signaling-server/hosting.test.ts'],
  ['several server processes', 'signaling-server/nats', 'signaling-server/nats/nats.test.ts rooms across processes'],
];

/**
 * A failure for each feature whose test the first tier lacks.
 * @param {readonly import('./results.mjs').Result[]} results of every part
 */
export function untestedFeatures(results, features = FEATURES) {
  return features
    .filter(([, , test]) => !results.some(({ name, tier }) => tier === 'core' && name.startsWith(test)))
    .map(([feature, , test]) => ({
      name: `scripts/test/features.mjs ${feature}`,
      state: 'failed',
      detail: `\`npm test\` has no test whose name begins with "${test}".`,
    }));
}
