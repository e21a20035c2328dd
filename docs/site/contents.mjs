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
      'docs/records.md',
      'docs/offline.md',
      'docs/guest-links.md',
      'docs/notifications.md',
      'docs/languages.md',
      'docs/files.md',
      'docs/importing.md',
      'docs/export.md',
      'docs/limits.md',
    ],
    'Looking after a space': ['docs/access.md', 'docs/keeping-safe.md'],
  },
  Developers: {
    Start: ['docs/guides/developers.md'],
    Spaces: [
      ['docs/library.md', 'Documents and presence'],
      ['docs/store.md', 'The store'],
      ['docs/sagas.md', 'Work across spaces'],
      'docs/changing-data.md',
      'docs/library-files.md',
      'docs/library-access.md',
      ['docs/workspace.md', 'The app’s documents'],
      ['docs/yjs.md', 'Yjs'],
      ['docs/playwright.md', 'Tests with Playwright'],
    ],
    'Building blocks': [
      ['src/crdt/README.md', 'CRDTs'],
      ['src/consensus/README.md', 'Consensus'],
      ['src/consensus/commit/README.md', 'Atomic commit'],
      ['src/toolkit/replication/README.md', 'Replication'],
      ['docs/cluster.md', 'Clusters'],
      ['src/toolkit/gossip/README.md', 'Gossip'],
      ['src/toolkit/consistency/README.md', 'Consistency checkers'],
    ],
  },
  Hosts: {
    Start: ['docs/guides/hosts.md'],
    Servers: [
      'docs/hosting.md',
      'docs/mailboxes.md',
      'docs/always-on.md',
      'docs/upgrading.md',
      'docs/deadlines.md',
      ['docs/nats.md', 'Many processes with NATS'],
      ['docs/y-webrtc.md', 'Apps on y-webrtc'],
    ],
  },
  Teachers: {
    Start: ['docs/guides/teachers.md'],
    Material: [
      'docs/playground.md',
      'docs/swarm.md',
      'docs/lab.md',
      'docs/handbook.md',
      'docs/check.md',
      'docs/check-mutants.md',
    ],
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
      'bench/age/README.md',
    ],
    Protocols: indexFirst('docs/protocols'),
  },
};

/** Contributors read these in a clone. The site serves those that it links to as plain text. */
export const isOffSite = page =>
  /^(?:src|headless|signaling-server|docs\/adr)\//.test(page) && !listedPages().includes(page);

function indexFirst(folder) {
  return [...new Set([`${folder}/README.md`, ...pagesIn(folder)])];
}

/** @returns {string[]} */
export function listedPages() {
  return Object.values(CONTENTS)
    .flatMap(groups => Object.values(groups).flat())
    .map(entry => (typeof entry === 'string' ? entry : entry[0]));
}
