/**
 * The **catalogue** lists what a space holds: its documents, their names and their order, and what the space
 * is called.
 *
 * A simple list of documents would have the first page twice, since two people who open a new space
 * concurrently would each add it. So a map names documents by their ids. Everybody knows the first page's id,
 * and that page exists unless someone removed it. Any other id is random, so two people who make a page at
 * once have made two. The order is a list with moves, which has each document's id once. If an id is there
 * twice all the same, the first one counts, and documents in no list come first.
 *
 * Removing a document only sets a mark, which can be removed again: nobody loses text because someone else
 * tidied up.
 */
import { isId, noticeEntryIds, type DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import { JournalCursor } from '../../crdt/journal.ts';
import type { Value } from '../../crdt/value.ts';
import { IdListView } from '../../crdt/views/id-list-view.ts';
import { perDocument } from '../../crdt/views/per-document.ts';
import { sameOr, shared } from '../../base/sharing.ts';
import { cleanTitle } from '../../base/values.ts';
import { isKnownKind, type DocumentKind } from '../../base/document-kinds.ts';

export interface CatalogueEntry {
  readonly documentId: DocumentId;
  /** `unknown`: a newer version made it. It is kept and listed, but cannot be opened. */
  readonly kind: DocumentKind | 'unknown';
  /** Its title. If it is empty, a page shows its first line instead. */
  readonly title: string;
}

/**
 * Who removed a document, by the name they gave themselves, and when by their clock (ms since
 * 1970).
 */
export interface Remover {
  readonly name: string;
  readonly wallMs: number;
}

export interface RemovedEntry extends CatalogueEntry {
  /** Missing if an older version removed it. */
  readonly remover?: Remover;
}

export interface Catalogue {
  /** The name of the space; empty if nobody has named it. */
  readonly name: string;
  readonly documents: readonly CatalogueEntry[];
  /** In the order in which they would be shown. */
  readonly removed: readonly RemovedEntry[];
}

export function kindOf(value: Value | undefined): CatalogueEntry['kind'] {
  return isKnownKind(value) ? value : 'unknown';
}

/** An entry as it was read, and the list that it is in. */
export interface ReadEntry {
  readonly entry: RemovedEntry;
  readonly isRemoved: boolean;
}

/** Undefined if the catalogue has no such document. */
function readEntry(document: Document, firstPage: DocumentId, id: DocumentId): ReadEntry | undefined {
  const known = document.map('documents');
  if (id !== firstPage && (!isId(id) || noticeEntryIds.includes(id) || !known.has(id))) return undefined;
  const entry = known.map(id);
  const kind = id === firstPage ? 'page' : kindOf(entry.get('kind'));
  const listed = { documentId: id, kind, title: cleanTitle(entry.get('title')) };
  const isRemoved = entry.get('removed') === true;
  return { entry: isRemoved ? { ...listed, ...removerOf(entry.get('remover')) } : listed, isRemoved };
}

/** A newcomer receives thousands of documents one by one, so only the entries that have changed are read again. */
class CatalogueView {
  readonly #document: Document;
  readonly #firstPage: DocumentId;
  readonly #rootCursor = new JournalCursor<string>();
  readonly #cursor = new JournalCursor<string>();
  readonly #entries = new Map<string, ReadEntry>();
  readonly #documents = this.#placedWhere(false);
  readonly #removed = this.#placedWhere(true);
  #unplaced: readonly DocumentId[] = [];
  #catalogue: Catalogue | undefined;
  #isStale = true;

  constructor(document: Document, firstPage: DocumentId) {
    this.#document = document;
    this.#firstPage = firstPage;
  }

  /** The documents that are in no list. */
  get unplaced(): readonly DocumentId[] {
    this.#update();
    return this.#unplaced;
  }

  get(id: string): ReadEntry | undefined {
    this.#update();
    return this.#entries.get(id);
  }

  read(): Catalogue {
    this.#update();
    const last = this.#catalogue;
    if (last !== undefined && !this.#isStale) return last;
    this.#isStale = false;
    const unplaced = this.#unplaced.map(id => this.#entries.get(id) as ReadEntry);
    const unplacedWhere = (is: boolean) =>
      unplaced.flatMap(({ entry, isRemoved }) => (isRemoved === is ? entry : []));
    const next = {
      name: cleanTitle(this.#document.root.get('name')),
      documents: sameOr(last?.documents, [...unplacedWhere(false), ...this.#documents.items()]),
      removed: sameOr(last?.removed, [...unplacedWhere(true), ...this.#removed.items()]),
    };
    const isSame =
      last?.name === next.name && last.documents === next.documents && last.removed === next.removed;
    return (this.#catalogue = isSame ? last : Object.freeze(next));
  }

  #placedWhere(isRemoved: boolean): IdListView<RemovedEntry> {
    return new IdListView(
      id => this.#entries.get(id)?.isRemoved === isRemoved,
      id => this.#entries.get(id)?.entry as RemovedEntry,
    );
  }

  #update(): void {
    const document = this.#document;
    if (this.#rootCursor.take(document.root.crdt)?.some(key => catalogueKeys.includes(key)) === false) return;
    this.#isStale = true;
    const entries = this.#entries;
    const known = document.map('documents');
    const changed = this.#cursor.take(known.crdt);
    for (const id of new Set(changed ?? [this.#firstPage, ...known.keys(), ...entries.keys()])) {
      const entry = readEntry(document, this.#firstPage, id as DocumentId);
      if (entry === undefined) entries.delete(id);
      else entries.set(id, shared(entries.get(id), entry));
    }
    for (const view of [this.#documents, this.#removed]) view.update(document.list('order').crdt, changed);
    const isUnplaced = (id: string): id is DocumentId => entries.has(id) && !this.#documents.has(id);
    const count = entries.size - this.#documents.length - this.#removed.length;
    if (this.#unplaced.length === count && this.#unplaced.every(isUnplaced)) return;
    const others = [...entries.keys()].filter(id => id !== this.#firstPage && isUnplaced(id));
    this.#unplaced = [this.#firstPage, ...others.sort()].filter(isUnplaced);
  }
}

const catalogueKeys = ['name', 'documents', 'order'];
const viewOf = perDocument((document, firstPage: DocumentId) => new CatalogueView(document, firstPage));

/** Frozen. It is the same object until something in it changes, and so is each list and each entry. */
export const readCatalogue = (document: Document, firstPage: DocumentId): Catalogue =>
  viewOf(document, firstPage).read();

/** One document, which may be removed. Undefined if there is none with this id. */
export const findEntry = (document: Document, firstPage: DocumentId, id: string): ReadEntry | undefined =>
  viewOf(document, firstPage).get(id);

function removerOf(value: Value | undefined): Pick<RemovedEntry, 'remover'> {
  const [name, wallMs] = Array.isArray(value) ? (value as readonly Value[]) : [];
  return typeof wallMs === 'number' && Number.isFinite(wallMs)
    ? { remover: { name: cleanTitle(name), wallMs } }
    : {};
}

export function addDocument(
  document: Document,
  documentId: DocumentId,
  kind: DocumentKind,
  title: string,
): void {
  const entry = document.map('documents').map(documentId);
  entry.set('kind', kind);
  if (title !== '') entry.set('title', cleanTitle(title));
  document.list('order').push(documentId);
}

export function renameDocument(document: Document, documentId: DocumentId, title: string): void {
  document.map('documents').map(documentId).set('title', cleanTitle(title));
}

export function removeDocument(document: Document, documentId: DocumentId, { name, wallMs }: Remover): void {
  const entry = document.map('documents').map(documentId);
  entry.set('remover', [name, wallMs]);
  entry.set('removed', true);
}
export function restoreDocument(document: Document, documentId: DocumentId): void {
  document.map('documents').map(documentId).set('removed', false);
}

/** Puts a document before `before`, or last. If it is in no list yet, it is first added to one. */
export function placeDocument(
  document: Document,
  firstPage: DocumentId,
  documentId: DocumentId,
  before: DocumentId | undefined,
): void {
  const list = document.list('order');
  const { unplaced } = viewOf(document, firstPage);
  if (unplaced.length > 0) list.insert(0, ...unplaced);
  const all = list.toArray();
  const from = all.indexOf(documentId);
  // If two people added it at once, it is there twice. The next move leaves only one.
  for (let at = all.length - 1; at > from; at--) if (all[at] === documentId) list.delete(at);
  const ids = all.filter((id, at) => id !== documentId || at === from);
  const target = before === undefined ? ids.length : ids.indexOf(before);
  if (from === -1 || target === -1) return;
  const to = target > from ? target - 1 : target;
  if (to !== from) list.move(from, to);
}

export function nameSpace(document: Document, name: string): void {
  document.root.set('name', cleanTitle(name));
}
