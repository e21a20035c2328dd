/**
 * Describes every key that the app stores, by kind of document. Erasing history, readers' states and undoing a person
 * derive what they do from this table, so a new key needs one line here and none there. A top-level key that is missing
 * reaches no reader, and fails `stored-keys.test.ts`. Programs' documents have no table: all their keys are content.
 *
 * A path's segments are separated by `/`, and `*` stands for any key. Models name their keys with `satisfies StoredKey`,
 * which keeps the table out of the first page. docs/protocols/app-documents.md has the values.
 */
import type { DocumentKind } from './document-kinds.ts';

/** Where a copy comes from. It is erased, and hidden from readers, once the source no longer shows it. */
export type Source =
  /** An earlier state, which never shows. */
  | 'past'
  /** The title of the node that the second segment names, or else of the document. */
  | 'title'
  /** The document's text. */
  | 'text'
  /** A hash of a node's note. */
  | 'note'
  /** A guest's answer, of which the last revision counts. */
  | 'answer'
  | 'guest-name'
  /** What a merge has hidden. Only competing versions are part of a page. */
  | 'merge'
  /** The key itself repeats a former heading, so it is stored as a hash. */
  | 'heading';

export type KeyDescription = (
  | { readonly role: 'content' | 'bookkeeping' }
  /** It goes with the deleted tree node that the second segment names, or that the sibling key `via` does. */
  | { readonly role: 'node'; readonly via?: 'for' }
  | { readonly role: 'copy'; readonly of: Source }
  /** `isReply`: only the replies in it that their authors have not agreed to share. */
  | { readonly role: 'writers'; readonly isReply?: true }
) & {
  /** People edit it, so it is listed among a person's changes, and undone with them. */
  readonly isPersonal?: true;
  /** A tree whose nodes people vote for or book. */
  readonly hasChoices?: true;
};
type Table = Readonly<Record<string, KeyDescription | readonly KeyDescription[]>>;

const content = { role: 'content' } as const;
const personal = { ...content, isPersonal: true } as const;
const choices = { ...personal, hasChoices: true } as const;
const bookkeeping = { role: 'bookkeeping' } as const;
const writers = { role: 'writers' } as const;
const reply = { ...writers, isReply: true } as const;
const ofNode = { role: 'node' } as const;
const ofSlot = { ...ofNode, via: 'for' } as const;
const copyOf = (of: Source) => ({ role: 'copy', of }) as const;

/** Of every document with a tree. */
const items = {
  notes: ofNode,
  'notes/*': copyOf('note'),
  agreed: ofNode,
  'agreed/*/*': copyOf('title'),
  renamed: copyOf('past'),
} as const;
const answerable = {
  ...items,
  description: personal,
  guests: content,
  'guests/*/*': [copyOf('answer'), reply],
  guestsClosed: bookkeeping,
  hasGuests: bookkeeping,
} as const;

export const storedKeys = {
  page: {
    comments: personal,
    'comments/*/words': content,
    'comments/*/quote': copyOf('text'),
    'comments/*/context': copyOf('text'),
    versions: { ...copyOf('past'), isPersonal: true },
    'former-slugs': copyOf('heading'),
  },
  board: {
    ...items,
    board: personal,
    fields: personal,
    layout: personal,
    tags: { ...ofNode, isPersonal: true },
    people: { ...ofNode, isPersonal: true },
    'card-comments': { ...ofNode, isPersonal: true },
  },
  poll: {
    ...answerable,
    answers: choices,
    by: personal,
    several: personal,
    closed: personal,
    winner: personal,
    counted: bookkeeping,
    ballots: content,
    replies: content,
    counts: ofNode,
    names: content,
    'names/*': copyOf('guest-name'),
    'rule-changes': content,
    'poll-comments': personal,
  },
  bookings: {
    ...answerable,
    bookables: choices,
    limit: personal,
    offlineSignUp: personal,
    question: personal,
    sharedQuestion: personal,
    sharedLaterQuestion: personal,
    questionWordings: personal,
    signUpClosed: personal,
    wishes: bookkeeping,
    'wishes/*/for': bookkeeping,
    'wishes/*/place': bookkeeping,
    'wishes/*/member': bookkeeping,
    'wishes/*/who': [ofSlot, copyOf('guest-name')],
    'wishes/*/reply': [ofSlot, reply],
    waiting: bookkeeping,
    'waiting/*/who': [ofSlot, copyOf('guest-name')],
    'waiting/*/reply': [ofSlot, reply],
    answers: bookkeeping,
    conflicts: bookkeeping,
    bookedAs: ofNode,
    releasedTickets: bookkeeping,
  },
  catalogue: {
    name: personal,
    order: personal,
    folders: personal,
    documents: content,
    'documents/*/kind': personal,
    'documents/*/title': personal,
    'documents/*/folder': personal,
    'documents/*/removed': personal,
    'documents/*/purged': personal,
    'documents/*/remover': bookkeeping,
    review: content,
    'review/*': copyOf('merge'),
    reviewed: bookkeeping,
    'card-moves': bookkeeping,
    undos: bookkeeping,
    guestLinks: writers,
    sealingKeys: bookkeeping,
    recovery: bookkeeping,
    recoveryEnded: bookkeeping,
    recoveryPointers: writers,
    persons: bookkeeping,
    personQuestions: bookkeeping,
    personRecords: bookkeeping,
    grants: bookkeeping,
    lineage: bookkeeping,
    removedAt: bookkeeping,
    accessStatements: bookkeeping,
    erasures: bookkeeping,
    servers: bookkeeping,
    mailbox: bookkeeping,
    mailboxOverrules: bookkeeping,
    mailboxDeclined: bookkeeping,
    vault: bookkeeping,
    bells: bookkeeping,
    confirmer: bookkeeping,
    confirmerFollowed: bookkeeping,
    confirmerVoters: bookkeeping,
    confirmerVotersFollowed: bookkeeping,
  },
  /** The list of files. The keys in its maps begin with a file's id. */
  files: {
    files: content,
    deleted: content,
    folders: bookkeeping,
    claims: bookkeeping,
    devices: bookkeeping,
    mailbox: bookkeeping,
    copies: bookkeeping,
    safe: bookkeeping,
  },
  picture: { bytes: content },
} as const satisfies Record<DocumentKind | 'catalogue' | 'files' | 'picture', Table>;

/**
 * The values of tree nodes that are more than content. One that `outlivesNode` is not erased with it: a card that has
 * moved to another board could be there twice, a seat be used again, and a field's cells be left behind. One that
 * `isDerived` is no person's edit.
 */
export const nodeKeys = {
  title: {},
  when: {},
  note: { isDerived: true },
  by: { isDerived: true },
  was: { isDerived: true },
  deleter: { isDerived: true },
  from: { isDerived: true },
  wasMoved: { isDerived: true, outlivesNode: true },
  erasedNote: { isDerived: true, outlivesNode: true },
  movedTo: { outlivesNode: true },
  fieldId: { outlivesNode: true },
  isPool: { outlivesNode: true },
  pool: { outlivesNode: true },
  seat: { outlivesNode: true },
} as const satisfies Record<string, NodeKeyDescription>;
interface NodeKeyDescription {
  readonly isDerived?: true;
  readonly outlivesNode?: true;
}
export const describeNodeKey = (key: string): NodeKeyDescription =>
  Object.hasOwn(nodeKeys, key) ? nodeKeys[key as keyof typeof nodeKeys] : {};

/** What has a table. */
export type DescribedKind = keyof typeof storedKeys;
type LastSegment<Path> = Path extends `${string}/${infer Rest}` ? LastSegment<Rest> : Exclude<Path, '*'>;
export type StoredKey<Kind extends DescribedKind = DescribedKind> = Kind extends unknown
  ? LastSegment<keyof (typeof storedKeys)[Kind]>
  : never;

/** Each key under its own name, for code that serves all kinds. */
export const keys = /* @__PURE__ */ (() =>
  Object.fromEntries(
    [...Object.values(storedKeys), nodeKeys]
      .flatMap(table => Object.keys(table).flatMap(path => path.split('/')))
      .map(key => [key, key]),
  ) as { readonly [Key in StoredKey | keyof typeof nodeKeys]: Key })();

export type DescribedPath = KeyDescription & { readonly path: readonly string[] };

/** One for each role of each path. None without a kind. */
export const pathsOf = (kind: DescribedKind | undefined): DescribedPath[] =>
  Object.entries<Table[string]>(kind === undefined ? {} : storedKeys[kind]).flatMap(([path, roles]) =>
    [roles].flat().map(role => ({ ...role, path: path.split('/') })),
  );

export const isDescribed = (kind: DescribedKind, topLevelKey: string): boolean =>
  Object.hasOwn(storedKeys[kind], topLevelKey);

/** Whether `path` is `pattern`, or lies below it. */
export const isBelow = (path: readonly string[], pattern: readonly string[]): boolean =>
  pattern.length <= path.length && pattern.every((key, at) => key === '*' || key === path[at]);
