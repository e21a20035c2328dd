/** The list of a space's documents, as the app's sidebar shows it. */
import { newDocumentId, type DocumentId } from '../base/ids.ts';
import { setOfflineSignUp } from '../services/bookings/held-tickets.ts';
import type { OpId } from '../crdt/context.ts';
import type { Document } from '../crdt/document/document.ts';
import { NodeIndex } from '../crdt/views/name-index.ts';
import { perDocument } from '../crdt/views/per-document.ts';
import type { Space } from '../space/space.ts';
import { cleanTitle } from '../base/values.ts';
import { knownKinds, type DocumentKind } from '../base/document-kinds.ts';
import { checkKeys, checkOneOf, checkText, checkTexts, comparableTitle } from './arguments.ts';
import { WorkspaceContext } from './context.ts';
import { BoardHandle } from './handles/board.ts';
import { PageHandle } from './handles/page.ts';
import { PollHandle } from './handles/poll.ts';
import { SheetHandle } from './handles/sheet.ts';
import { Listing, type DocumentEntry } from './listing.ts';
import { repairWhenNeeded } from './merge/repair-when-needed.ts';
import { beginBoard, beginTable, defaultColumns } from './model/board.ts';
import { addDocument } from './model/catalogue.ts';
import { parentKey } from './model/edits.ts';
import { addFolder, foldersTree, moveInto } from './model/folders.ts';
import { beginPoll } from './model/poll.ts';

/** The handle type of each kind of document. */
export interface DocumentHandles {
  readonly page: PageHandle;
  readonly board: BoardHandle;
  readonly poll: PollHandle;
  readonly bookings: SheetHandle;
}

/** The options of `workspace.create`. */
export interface CreateOptions {
  /** Folder names, outermost first. Missing folders are created. */
  readonly folder?: readonly string[];
  /** For a board. By default To do, Doing and Done. */
  readonly columns?: readonly string[];
  /** For a board: the app opens it as a table. By default it then has one column, Rows. */
  readonly table?: boolean;
  /**
   * For a booking sheet: each device holds a few tickets, which nobody else can book while it is offline.
   * False by default.
   */
  readonly offlineSignUp?: boolean;
}

interface KindEntry<Kind extends DocumentKind> {
  readonly Handle: new (context: WorkspaceContext, id: DocumentId) => DocumentHandles[Kind];
  /** The options that `create` takes beside `folder`. */
  readonly options?: readonly (keyof CreateOptions)[];
  /** Fills a new document. */
  readonly begin?: (document: Document, options: Required<CreateOptions>) => void;
}

const kinds: { readonly [Kind in DocumentKind]: KindEntry<Kind> } = {
  page: { Handle: PageHandle },
  board: {
    Handle: BoardHandle,
    options: ['columns', 'table'],
    begin: (document, { columns, table }) => (table ? beginTable : beginBoard)(document, columns),
  },
  poll: { Handle: PollHandle, begin: document => beginPoll(document, 'votes', []) },
  bookings: {
    Handle: SheetHandle,
    options: ['offlineSignUp'],
    begin: (document, { offlineSignUp }) => setOfflineSignUp(document, offlineSignUp),
  },
};

/** Lists, opens and creates the app's documents in a space. */
export class Workspace {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'Workspace';
  readonly #context: WorkspaceContext;
  readonly #handles = new Map<string, DocumentHandles[DocumentKind]>();
  readonly #listing: Listing;

  /** @internal */
  constructor(context: WorkspaceContext) {
    this.#context = context;
    this.#listing = new Listing(context);
  }

  /** The documents in the app's order, without deleted ones. The same array until something changes. */
  list(): readonly DocumentEntry[] {
    return this.#listing.list();
  }

  /** Calls `notify` when the list has changed. Returns a function that stops it. */
  subscribe(notify: (documents: readonly DocumentEntry[]) => void): () => void {
    return this.#context.watch('list', () => this.list(), notify);
  }

  /** The document with this id or title. Throws `WorkspaceError` unless there is exactly one. */
  open<Kind extends DocumentKind>(kind: Kind, idOrTitle: string): DocumentHandles[Kind] {
    checkOneOf('kind', kind, knownKinds);
    return this.#handleOf(kind, this.#listing.find(kind, idOrTitle));
  }

  /** Adds a document at the end of the list. Two devices that do so at once get two documents. */
  create<Kind extends DocumentKind>(
    kind: Kind,
    title: string,
    options: CreateOptions = {},
  ): DocumentHandles[Kind] {
    checkOneOf('kind', kind, knownKinds);
    checkText('title', title);
    const { options: allowed = [], begin } = kinds[kind];
    checkKeys('options', options, ['folder', ...allowed]);
    const { folder = [], table = false, offlineSignUp = false } = options;
    const { columns = table ? ['Rows'] : defaultColumns } = options;
    checkOneOf('table', table, [true, false]);
    checkOneOf('offlineSignUp', offlineSignUp, [true, false]);
    checkTexts('folder', folder);
    checkTexts('columns', columns);
    const context = this.#context;
    const id = newDocumentId(crypto.getRandomValues(new Uint8Array(16)));
    context.space.edits.run(() => {
      if (begin)
        context.valuesOf(id).transact(document => begin(document, { folder, columns, table, offlineSignUp }));
      context.catalogue.transact(catalogue => {
        addDocument(catalogue, id, kind, title);
        moveInto(catalogue, id, ensureFolder(catalogue, folder));
      });
    });
    return this.#handleOf(kind, id);
  }

  #handleOf<Kind extends DocumentKind>(kind: Kind, id: DocumentId): DocumentHandles[Kind] {
    const known = this.#handles.get(id);
    const handle = known?.kind === kind ? known : new kinds[kind].Handle(this.#context, id);
    if (handle !== known) this.#handles.set(id, handle);
    return handle as DocumentHandles[Kind];
  }
}

const folderIndexOf = perDocument(
  () =>
    new NodeIndex((tree, id) => [
      `${parentKey(tree.parentOf(id) ?? 'root')} ${comparableTitle(cleanTitle(tree.get(id, 'title')))}`,
    ]),
);

/** Of several folders with one name, the first. */
function ensureFolder(catalogue: Document, path: readonly string[]): OpId | undefined {
  const tree = catalogue.tree(foldersTree).crdt;
  const indexOf = (id: OpId): number => tree.spotOf(id)?.index ?? 0;
  let folder: OpId | undefined;
  for (const title of path.map(cleanTitle)) {
    const named = folderIndexOf(catalogue)
      .of(tree)
      .find(`${parentKey(folder ?? 'root')} ${comparableTitle(title)}`);
    folder = named.sort((a, b) => indexOf(a) - indexOf(b))[0] ?? addFolder(catalogue, title, folder);
  }
  return folder;
}

const opened = new WeakMap<Space, readonly [Workspace, WorkspaceContext]>();

/**
 * The app's documents in `space`, as far as this copy has them: a newcomer awaits `space.whenSynced()`
 * first. It is the same object at each call, and ends with the space.
 *
 * @group Start here
 * @example
 * ```ts
 * import { openSpace } from 'peerloom/space';
 * import { openWorkspace } from 'peerloom/workspace';
 *
 * const space = await openSpace({ folder: 'bot-data', name: 'club' });
 * const workspace = await openWorkspace(space);
 * const board = workspace.create('board', 'Regatta', { columns: ['To do', 'Done'] });
 * board.addCard('To do', { title: 'Paint the boat' });
 * console.log(board.toJSON().columns[0]?.cards[0]?.title); // Paint the boat
 * await space.close();
 * ```
 */
export async function openWorkspace(
  space: Space,
  options: {
    /** Whether this program repairs what concurrent edits have damaged, as the app does. True by default; the first call decides. */
    readonly repair?: boolean;
  } = {},
): Promise<Workspace> {
  if ((space as Partial<Space> | undefined)?.internals === undefined)
    throw new TypeError('openWorkspace() takes the result of `await openSpace()`');
  checkKeys('the options of openWorkspace()', options, ['repair']);
  const { repair = true } = options;
  if (typeof repair !== 'boolean')
    throw new TypeError(`openWorkspace() takes true or false as repair; got ${typeof repair}`);
  let pair = opened.get(space);
  if (pair === undefined) {
    const context = new WorkspaceContext(space);
    pair = [new Workspace(context), context];
    opened.set(space, pair);
    if (repair) repairWhenNeeded(space.internals.runtime);
  }
  await pair[1].readPersons();
  return pair[0];
}
