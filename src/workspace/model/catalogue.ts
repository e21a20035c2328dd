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
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import type { Value } from '../../crdt/value.ts';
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

/** `read`: entries that are known to be unchanged. Entries that had to be read are added to it. */
export function readCatalogue(
  document: Document,
  firstPage: DocumentId,
  read = new Map<DocumentId, ReadEntry>(),
): Catalogue {
  const known = document.map('documents');
  const documents: CatalogueEntry[] = [];
  const removed: RemovedEntry[] = [];
  const { unplaced, placed } = idsIn(document, firstPage);
  for (const id of [...unplaced, ...placed]) {
    let one = read.get(id);
    if (one === undefined) read.set(id, (one = readEntry(known.map(id), id, firstPage)));
    (one.isRemoved ? removed : documents).push(one.entry);
  }
  return { name: cleanTitle(document.root.get('name')), documents, removed };
}

/** All existing ids, once each. `unplaced`: those that are in no list. */
function idsIn(
  document: Document,
  firstPage: DocumentId,
): Readonly<Record<'unplaced' | 'placed', readonly DocumentId[]>> {
  const known = new Set<Value>([firstPage, ...document.map('documents').keys().filter(isId)]);
  for (const id of noticeEntryIds) known.delete(id);
  const ordered = new Set(document.list('order').toArray());
  const only = (ids: ReadonlySet<Value>, holds: (id: Value) => boolean) =>
    [...ids].filter(holds) as DocumentId[];
  return { unplaced: only(known, id => !ordered.has(id)), placed: only(ordered, id => known.has(id)) };
}

function readEntry(entry: DocumentMap, documentId: DocumentId, firstPage: DocumentId): ReadEntry {
  const kind = documentId === firstPage ? 'page' : kindOf(entry.get('kind'));
  const listed = { documentId, kind, title: cleanTitle(entry.get('title')) };
  const isRemoved = entry.get('removed') === true;
  return { entry: isRemoved ? { ...listed, ...removerOf(entry.get('remover')) } : listed, isRemoved };
}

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
  const { unplaced } = idsIn(document, firstPage);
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
