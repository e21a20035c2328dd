/**
 * Everything that Peerloom stores in a browser. Removing a space (`forget-space.ts`) and erasing its history
 * (`src/app/access/erased-caches.ts`) go by this table, and a test fails if the code uses a store that it lacks.
 */

export interface BrowserStore {
  /** `rows`: one table of a database that all spaces share, whose keys are or begin with the space's id. */
  readonly kind: 'database' | 'rows' | 'localStorage' | 'sessionStorage' | 'cache';
  /** What its names or keys begin with. In a space's or a document's scope, the id follows. */
  readonly prefix: string;
  readonly table?: string;
  /** The owner with which it is deleted. */
  readonly scope: 'device' | 'space' | 'document';
  /** Set if it can hold erased text. `log`: the erasure's own transaction deletes that. */
  readonly quotes?: 'log' | 'undo' | 'news' | 'drafts' | 'filters';
}

export const browserStores: readonly BrowserStore[] = [
  // The space's record goes first, so that a removal which is interrupted leaves no half space in the list.
  { kind: 'rows', prefix: 'peerloom', table: 'spaces', scope: 'space' },
  { kind: 'database', prefix: 'peerloom-space-', scope: 'space', quotes: 'log' },
  { kind: 'database', prefix: 'peerloom-files-', scope: 'space', quotes: 'log' },
  { kind: 'database', prefix: 'peerloom-cluster-', scope: 'space' },
  { kind: 'rows', prefix: 'peerloom-mailboxes', table: 'notes', scope: 'space' },
  { kind: 'rows', prefix: 'peerloom-met', table: 'met', scope: 'space' },

  { kind: 'localStorage', prefix: 'peerloom/draft/', scope: 'document', quotes: 'drafts' },
  { kind: 'localStorage', prefix: 'peerloom/apart/', scope: 'space' },
  { kind: 'localStorage', prefix: 'peerloom/news/', scope: 'space', quotes: 'news' },
  { kind: 'localStorage', prefix: 'peerloom/view/', scope: 'space', quotes: 'filters' },
  { kind: 'sessionStorage', prefix: 'peerloom/undo/', scope: 'space', quotes: 'undo' },
  { kind: 'sessionStorage', prefix: 'peerloom/seen/', scope: 'space' },
  { kind: 'sessionStorage', prefix: 'peerloom/off/', scope: 'space' },
  ...[
    'peerloom/answerable/',
    'peerloom/carried/',
    'peerloom/closed/',
    'peerloom/compaction-offered/',
    'peerloom/edit/',
    'peerloom/erased/',
    'peerloom/folders/',
    'peerloom/layout/',
    'peerloom/lock-sent/',
    'peerloom/pinned/',
    'peerloom/searched/',
    'peerloom/space/',
    'peerloom-lock-',
    'peerloom-offer-',
    'peerloom mailbox ',
    'peerloom news ',
    'peerloom restored ',
    'peerloom vault ',
  ].map(prefix => ({ kind: 'localStorage', prefix, scope: 'space' }) as const),

  // The device's keys and its person's name.
  { kind: 'database', prefix: 'peerloom', scope: 'device' },
  { kind: 'database', prefix: 'peerloom-reserve', scope: 'device' },
  // It names a space, and has to outlast it (`forgetSpace`).
  { kind: 'localStorage', prefix: 'peerloom/removed/', scope: 'device' },
  ...[
    'peerloom/carried/profile',
    'peerloom/guest/',
    'peerloom-bells',
    'peerloom:language',
    'peerloom-look',
    'peerloom-notifications',
    'peerloom-people',
    'peerloom-push-refusal',
    'peerloom-safari-warned',
    'peerloom-sidebar-width',
    'peerloom-name-skipped',
    'peerloom person 1',
    'peerloom recovery ',
  ].map(prefix => ({ kind: 'localStorage', prefix, scope: 'device' }) as const),
  { kind: 'sessionStorage', prefix: 'peerloom:new-version', scope: 'device' },
  // A backup on its way into a space, until the next page has loaded.
  { kind: 'sessionStorage', prefix: 'peerloom carried', scope: 'device' },
  { kind: 'cache', prefix: 'peerloom-carried', scope: 'device' },
  // The offline copies of the Lab and the app.
  { kind: 'cache', prefix: 'peerloom-lab-', scope: 'device' },
  { kind: 'cache', prefix: 'workbox-precache-', scope: 'device' },
  { kind: 'cache', prefix: 'fonts', scope: 'device' },
  { kind: 'cache', prefix: 'peerloom-language', scope: 'device' },
  // They hold nothing, and exist for a moment, to make the browser rewrite its files.
  { kind: 'database', prefix: 'peerloom-new-log', scope: 'device' },
  { kind: 'database', prefix: 'peerloom-scratch', scope: 'device' },
];

/** Removes the keys that a local or session store has for one space or document. */
export function removeKeys(
  { kind, prefix }: BrowserStore,
  id: string,
  isKept?: (key: string) => boolean,
): void {
  const storage = kind === 'sessionStorage' ? sessionStorage : localStorage;
  for (const key of Object.keys(storage))
    if (key.startsWith(prefix + id) && isKept?.(key) !== true) storage.removeItem(key);
}
