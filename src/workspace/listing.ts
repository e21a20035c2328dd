/** The documents of a workspace under the titles that they show, kept up to date for `list` and `open`. */
import type { DocumentKind } from '../base/document-kinds.ts';
import type { DocumentId } from '../base/ids.ts';
import { sameOr, shared } from '../base/sharing.ts';
import { JournalCursor } from '../crdt/journal.ts';
import type { TreeChange } from '../crdt/tree/messages.ts';
import type { Value } from '../crdt/value.ts';
import { NameIndex } from '../crdt/views/name-index.ts';
import { comparableTitle, pick } from './arguments.ts';
import type { WorkspaceContext } from './context.ts';
import { shownTitle } from './handles/document.ts';
import { findEntry, readCatalogue, type CatalogueEntry } from './model/catalogue.ts';
import { folderOf, foldersTree, rowsOf } from './model/folders.ts';

/** A document in the workspace's list. */
export interface DocumentEntry {
  readonly id: string;
  /** `unknown`: a newer version created it, and it cannot be opened. */
  readonly kind: DocumentKind | 'unknown';
  /** For a page without a title, its first line. */
  readonly title: string;
  /** The names of its folders, outermost first. */
  readonly folder: readonly string[];
}

/** A folder, or the top. */
interface Place {
  readonly path: readonly string[];
  /** While the list is being put together. */
  entries: DocumentEntry[];
}

interface Listed {
  isDeleted: boolean;
  stored: CatalogueEntry;
  title: string;
  /** As it is stored. */
  folder: Value | undefined;
  /** As it was last listed. */
  entry: DocumentEntry | undefined;
  /** Undefined if `entry` may be out of date. */
  place: Place | undefined;
}

/** @internal */
export class Listing {
  readonly #context: WorkspaceContext;
  readonly #entriesCursor = new JournalCursor<string>();
  readonly #textsCursor = new JournalCursor<DocumentId>();
  readonly #foldersCursor = new JournalCursor<TreeChange>();
  /** An id keeps its object, also while its document is deleted. */
  readonly #listed = new Map<DocumentId, Listed>();
  readonly #titles = new NameIndex<DocumentId>();
  /** Those whose title `#titles` lacks. Most programs never open a document by its title. */
  readonly #unindexed = new Set<DocumentId>();
  /** By the key of a folder, undefined for the top, in the order in which their documents are listed. */
  #places = new Map<Value | undefined, Place>();
  /** What `#list` was made of. */
  #documents: readonly CatalogueEntry[] = [];
  /** One for each of `#documents`. */
  #inOrder: readonly Listed[] = [];
  #list: readonly DocumentEntry[] | undefined;
  #isStale = true;

  constructor(context: WorkspaceContext) {
    this.#context = context;
  }

  list(): readonly DocumentEntry[] {
    this.#update();
    this.#updatePlaces();
    const { documents } = readCatalogue(this.#context.catalogue.document, this.#context.firstPage);
    if (this.#list !== undefined && documents === this.#documents && !this.#isStale) return this.#list;
    this.#updateOrder(documents);
    const places = [...this.#places.values()];
    for (const place of places) place.entries = [];
    for (const listed of this.#inOrder)
      (listed.place ?? this.#place(listed)).entries.push(listed.entry as DocumentEntry);
    const list: DocumentEntry[] = [];
    for (const { entries } of places) for (const entry of entries) list.push(entry);
    this.#isStale = false;
    return (this.#list = sameOr(this.#list, list));
  }

  /** Throws unless exactly one document of this kind has this id or title. */
  find(kind: DocumentKind, idOrTitle: string): DocumentId {
    const byId = this.#entryOf(idOrTitle);
    if (byId?.kind === kind) return byId.documentId;
    this.#update();
    for (const id of this.#unindexed) {
      const listed = this.#listed.get(id);
      this.#titles.set(
        id,
        id,
        listed?.isDeleted === false ? [`${listed.stored.kind} ${comparableTitle(listed.title)}`] : [],
      );
    }
    this.#unindexed.clear();
    const ids = this.#titles.find(`${kind} ${comparableTitle(idOrTitle)}`);
    return pick(
      kind,
      ids.map(key => ({ key, title: this.#listed.get(key)?.title ?? '' })),
      idOrTitle,
    ).key;
  }

  #entryOf(id: string): CatalogueEntry | undefined {
    const found = findEntry(this.#context.catalogue.document, this.#context.firstPage, id);
    return found?.isRemoved === false ? found.entry : undefined;
  }

  #update(): void {
    const known = this.#context.catalogue.document.map('documents');
    const entries = this.#entriesCursor.take(known.crdt);
    const texts = this.#textsCursor.take(this.#context.texts) ?? [...this.#listed.keys()];
    const changed = entries ?? [this.#context.firstPage, ...known.keys(), ...this.#listed.keys()];
    // A page without a title is listed by its first line.
    const written = texts.filter(id => this.#listed.get(id)?.stored.title === '');
    for (const id of new Set([...(changed as DocumentId[]), ...written]))
      if (this.#refresh(id)) {
        this.#isStale = true;
        this.#unindexed.add(id);
      }
  }

  /** Returns whether anything has changed. */
  #refresh(id: DocumentId): boolean {
    const stored = this.#entryOf(id);
    const listed = this.#listed.get(id);
    if (stored === undefined) {
      if (listed?.isDeleted !== false) return false;
      listed.isDeleted = true;
      return true;
    }
    const title = shownTitle(this.#context, stored);
    const folder = folderOf(this.#context.catalogue.document, id);
    if (
      listed?.isDeleted === false &&
      listed.stored === stored &&
      listed.title === title &&
      listed.folder === folder
    )
      return false;
    const next = { isDeleted: false, stored, title, folder, entry: listed?.entry, place: undefined };
    this.#listed.set(id, listed === undefined ? next : Object.assign(listed, next));
    return true;
  }

  #updatePlaces(): void {
    const { document } = this.#context.catalogue;
    if (!this.#foldersCursor.hasChanged(document.tree(foldersTree).crdt)) return;
    const last = this.#places;
    const placeOf = (key: string | undefined, path: string[]): [string | undefined, Place] => [
      key,
      { path: shared(last.get(key)?.path, path), entries: [] },
    ];
    // A folder's own documents come after those of its folders.
    const open = [placeOf(undefined, [])];
    const closed: typeof open = [];
    for (const { folder, depth } of rowsOf(document, [])) {
      closed.push(...open.splice(depth + 1).reverse());
      open.push(placeOf(folder?.key, [...(open.at(-1)?.[1].path ?? []), folder?.title ?? '']));
    }
    this.#places = new Map([...closed, ...open.reverse()]);
    for (const listed of this.#listed.values()) listed.place = undefined;
    this.#isStale = true;
  }

  /** Most documents are where they were, or all moved by as much, and need no look-up. */
  #updateOrder(documents: readonly CatalogueEntry[]): void {
    const last = this.#documents;
    const inOrder = this.#inOrder;
    const shift = last.length - documents.length;
    this.#inOrder = documents.map((stored, at) => {
      const from = stored === last[at] ? at : at + shift;
      return (stored === last[from] ? inOrder[from] : this.#listed.get(stored.documentId)) as Listed;
    });
    this.#documents = documents;
  }

  #place(listed: Listed): Place {
    const { stored, title, folder } = listed;
    const place = (this.#places.get(folder) ?? this.#places.get(undefined)) as Place;
    listed.entry = shared(listed.entry, {
      id: stored.documentId,
      kind: stored.kind,
      title,
      folder: place.path,
    });
    listed.place = place;
    return place;
  }
}
