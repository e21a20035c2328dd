/**
 * The table of contents: a sidebar for each reader, with its groups of pages. A page is a path, or a
 * path and a label where its own title is too long. Each page is in one sidebar.
 */
import { pagesIn } from './pages.mjs';

/** @type {Record<string, Record<string, (string | [path: string, label: string])[]>>} */
export const CONTENTS = {
  Groups: {
    Start: ['docs/guides/groups.md'],
    'Working together': [
      'docs/writing.md',
      'docs/editing.md',
      'docs/guest-links.md',
      'docs/notifications.md',
      'docs/files.md',
      'docs/importing.md',
    ],
    'Looking after a space': [
      'docs/mailbox.md',
      'docs/locks.md',
      'docs/lost-device.md',
      'docs/history.md',
      'docs/erasing.md',
    ],
  },
  Developers: {
    Start: ['docs/guides/developers.md'],
    Spaces: [
      ['docs/library.md', 'Documents and presence'],
      ['docs/store.md', 'The store'],
      ['docs/sagas.md', 'Work across spaces'],
      'docs/library-files.md',
      'docs/library-mailbox.md',
      'docs/library-access.md',
      ['docs/workspace.md', 'The app’s documents'],
      ['docs/yjs.md', 'Yjs'],
    ],
    'Building blocks': [
      ['src/crdt/README.md', 'CRDTs'],
      ['src/consensus/README.md', 'Consensus'],
      ['src/consensus/commit/README.md', 'Atomic commit'],
      ['src/replication/README.md', 'Replication'],
      ['docs/cluster.md', 'Clusters'],
      ['src/gossip/README.md', 'Gossip'],
      ['src/consistency/README.md', 'Consistency checkers'],
    ],
  },
  Hosts: {
    Start: ['docs/guides/hosts.md'],
    Servers: [
      'docs/hosting.md',
      'docs/hosting-mailboxes.md',
      'docs/always-on.md',
      ['docs/nats.md', 'Many processes with NATS'],
      ['docs/y-webrtc.md', 'Apps on y-webrtc'],
    ],
  },
  Teachers: {
    Start: ['docs/guides/teachers.md'],
    Material: ['docs/lab.md', 'docs/handbook.md', 'docs/check.md', 'docs/check-mutants.md'],
  },
  Reference: {
    'The project': [
      ['README.md', 'Overview'],
      'docs/glossary.md',
      'CHANGELOG.md',
      'ARCHITECTURE.md',
      'SECURITY.md',
      'CONTRIBUTING.md',
      'docs/testing.md',
      'docs/simulation.md',
      'bench/README.md',
      'docs/history-costs.md',
    ],
    Protocols: indexFirst('docs/protocols'),
    Rules: byFolder(pagesIn('src').filter(page => page.endsWith('/SPEC.md'))),
    Decisions: indexFirst('docs/adr'),
  },
};
const listed = listedPages();
CONTENTS.Reference['Source folders'] = byFolder(
  ['src', 'headless', 'signaling-server'].flatMap(pagesIn).filter(page => !listed.includes(page)),
);

function indexFirst(folder) {
  return [...new Set([`${folder}/README.md`, ...pagesIn(folder)])];
}

function byFolder(pages) {
  return pages.map(page => [page, page.replace(/^src\/|\/[^/]+$/g, '')]);
}

/** @returns {string[]} */
export function listedPages() {
  return Object.values(CONTENTS)
    .flatMap(groups => Object.values(groups).flat())
    .map(entry => (typeof entry === 'string' ? entry : entry[0]));
}
