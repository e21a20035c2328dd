/**
 * Each feature with a test of it that stays in `npm test`. A whole run fails if such a test is gone
 * or has left the first tier. features.test.mjs checks that no folder of the app and no entry point
 * of the package is missing here.
 */

/** @type {readonly (readonly [feature: string, code: string, test: string])[]} `test`: how its name begins */
// prettier-ignore
export const FEATURES = [
  ['writing together', 'app/editor app/people app/session app/runtime', 'e2e/editor/writing-together.spec.ts › an invited browser'],
  ['shared tables', 'app/tables', 'src/app/tables/tables.test.ts'],
  ['working offline', 'app/offline app/status', 'e2e/editor/writing-together.spec.ts › browser closed and server stopped'],
  ['boards and polls', 'app/documents', 'src/app/documents/documents.test.ts'],
  ['booking sheets', 'app/documents', 'src/app/documents/bookings/ws-bookings.test.ts'],
  ['languages', 'app/offline', 'e2e/languages/languages.spec.ts › the browser’s language'],
  ['news', 'app/news', 'src/app/news/news.test.ts'],
  ['search', 'app/search', 'src/app/search/finder.test.ts'],
  ['settings, backup and restore', 'app/settings', 'src/app/settings/ws-storage.test.ts a file that is read in'],
  ['the page and its accessibility', 'app/page', 'src/app/page/ws-page.test.ts a page has a name'],
  ['the list of documents', 'app/shell', 'src/app/shell/ws-documents.test.ts'],
  ['typing at one place', 'app/merge', 'src/app/testing/random-user/typists.test.ts'],
  ['offline sign-up', 'services/bookings', 'src/services/bookings/last-tickets.test.ts [BOOK4]'],
  ['who confirms', 'services/bookings', 'src/space/services/absence.test.ts [VOTE12]'],
  ['serving other spaces', 'services/bookings', 'src/sim/year/found.test.ts [GUEST19]'],
  ['closing, the question and acting for others', 'services/bookings', 'src/sim/year/found.test.ts [BOOK6]'],
  ['other spaces', 'app/shell', 'src/app/status/notices.test.ts the sidebar lists the other spaces'],
  ['many peers across a partition', 'services/bookings', 'e2e/bookings/bookings.spec.ts › five devices'],
  ['the network view', 'app/network', 'src/app/network/ws-network.test.ts'],
  ['moved lines', 'app/merge', 'src/app/merge/text/moved-text.test.ts'],
  ['long paragraphs', 'app/page', 'src/app/page/long-paragraphs.test.ts'],
  ['typed signs', 'app/editor', 'src/app/editor/markup/typed-signs.test.ts'],
  ['reviewing a merge', 'app/merge', 'src/app/merge/ws-merged.test.ts'],
  ['comments', 'app/comments', 'src/app/comments/ws-comments.test.ts'],
  ['history', 'app/history', 'src/app/shell/ws-panel.test.ts behaviour > what one person wrote'],
  ['undoing a person’s changes', 'app/changes', 'src/app/changes/undo-text.test.ts'],
  ['pictures', 'app/images', 'src/app/images/shrink.test.ts'],
  ['the clipboard', 'app/clipboard', 'src/app/clipboard/clipboard.test.ts'],
  ['attached files', 'app/attachments', 'e2e/documents/attachments.spec.ts › files are dropped and pasted'],
  ['relayed links', 'net', 'src/net/node-webrtc/relayed.test.ts'],
  ['a class that types at once', 'replica', 'src/sim/sync/classroom.test.ts [SYNC70] among twelve'],
  ['typed dates', 'app/documents', 'src/app/documents/dates/phrases/phrases.test.ts'],
  ['spreadsheets of slots', 'app/documents', 'src/app/documents/slot-table/reader.test.ts'],
  ['import', 'app/import', 'src/app/import/ws-intake.test.ts'],
  ['export', 'app/export', 'src/app/export/files.test.ts'],
  ['joining without a server', 'app/sharing', 'src/app/sharing/ws-paste.test.ts'],
  ['reading links', 'app/access', 'src/app/access/reader.test.ts'],
  ['removal', 'app/access', 'src/app/access/ws-locks.test.ts'],
  ['backups', 'space/backup', 'src/space/backup/backup-with-access.test.ts'],
  ['safety notices', 'app/safety', 'src/app/status/notices.test.ts tips wait'],
  ['lost devices', 'space/recovery', 'src/space/recovery/lost-device.test.ts [LOCK'],
  ['recovery codes', 'space/recovery', 'src/space/recovery/recovery.test.ts [LOCK31] five locks later'],
  ['erasing history', 'space/erasure', 'src/space/erasure/erasure.test.ts [ERASE3]'],
  ['mailboxes', 'space/mailbox', 'src/space/services/mailbox.test.ts'],
  ['the app’s mailbox', 'app/mailbox', 'e2e/joining/first-text.spec.ts'],
  ['what guests and organisers read', 'app/guests', 'src/app/guests/sentences.test.ts'],
  ['guests’ waiting lists and shared replies', 'guests', 'src/sim/year/found.test.ts [GUEST20] [GUEST23]'],
  ['a long sheet by week and day', 'guests', 'src/guests/page/periods.test.ts [GUEST25]'],
  ['limits', 'guests', 'src/guests/limits.test.ts [GUEST13] slots that guests are offered'],
  ['guest links', 'guests', 'src/guests/guests.test.ts [GUEST7] of two guests'],
  ['push notifications', 'app/push', 'src/app/push/ringing.test.ts'],
  ['Web Push', 'signaling-server/push', 'signaling-server/push/ringer.test.ts'],
  ['vaults', 'app/vault', 'e2e/storage/vault.spec.ts › a vault is set up'],
  ['the always-on replica', 'headless', 'headless/copied.test.ts [PEER6]'],
  ['released data, packs and checkpoints', 'space/history', 'src/space/released.test.ts a7ae960a: a forked log'],
  ['checking a student’s node', 'toolkit/coursework', 'src/toolkit/coursework/check.test.ts gossip without retries'],
  ['checking logs and transactions', 'toolkit/coursework', 'src/toolkit/coursework/workloads/workloads.test.ts a store that aborts every write'],
  ['a student’s run in the Lab', 'lab', 'src/lab/page/lab-run.test.ts a run opens at its violation'],
  ['Raft to play with in the Lab', 'lab', 'src/lab/protocols/raft-cluster.test.ts'],
['the Lab’s search', 'lab', 'src/lab/search.test.ts'],
['the Lab', 'lab', 'src/lab/page/lab-page.test.ts'],
  ['the CodeMirror binding', 'peerloom/codemirror', 'src/space/tab/collab.test.ts'],
  ['the library in a page, with React hooks', 'peerloom/space peerloom/react', 'e2e/library/react.spec.ts › two browsers share, undo and claim in a production'],
  ['the Lit controller', 'peerloom/lit peerloom/testing', 'src/space/values.test.ts a Lit controller'],
  ['the Yjs provider', 'peerloom/yjs', 'src/space/yjs/provider.test.ts'],
  ['documents for programs', 'peerloom/workspace', 'src/workspace/workspace.test.ts'],
  ['the transactional store', 'space/store', 'src/space/store/store.test.ts'],
  ['sagas', 'space/store', 'src/space/store/saga.test.ts'],
  ['clusters', 'peerloom/cluster', 'src/toolkit/cluster/cluster.test.ts of three members'],
  ['CRDTs', 'peerloom/crdt', "scripts/package.test.ts its libraries > 'src/crdt/"],
  ['consensus', 'peerloom/consensus', "scripts/package.test.ts its libraries > 'src/consensus/"],
  ['replication', 'peerloom/replication', "scripts/package.test.ts its libraries > 'src/toolkit/replication/"],
  ['gossip', 'peerloom/gossip', "scripts/package.test.ts its libraries > 'src/toolkit/gossip/"],
  ['consistency checkers', 'peerloom/consistency', "scripts/package.test.ts its libraries > 'src/toolkit/consistency/"],
  ['the installed server', 'signaling-server', 'scripts/package.test.ts its commands > peerloom serves the app'],
  ['frozen tabs', 'space/services', 'src/space/services/primary-tab.test.ts'],
  ['phones on one network, and renewed certificates', 'signaling-server', 'signaling-server/http/hosting.test.ts'],
  ['slow lines', 'signaling-server', 'src/net/node-webrtc/slow-lines.test.ts'],
  ['a school behind one address', 'signaling-server', 'signaling-server/limits/school.test.ts'],
  ['a restored mailbox folder', 'signaling-server', 'src/space/services/restored-host.test.ts'],
  ['several server processes', 'signaling-server/nats', 'signaling-server/nats/nats.test.ts rooms across processes'],
];

/**
 * A failure for each feature whose test the first tier lacks.
 * @param {readonly import('./results.mjs').Result[]} results of the whole first tier
 */
export function untestedFeatures(results, features = FEATURES) {
  return features
    .filter(([, , test]) => !results.some(({ name }) => name.startsWith(test)))
    .map(([feature, , test]) => ({
      name: `scripts/test/features.mjs ${feature}`,
      state: 'failed',
      detail: `\`npm test\` has no test whose name begins with "${test}".`,
    }));
}
