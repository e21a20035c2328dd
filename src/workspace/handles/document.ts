/** The base class of document handles. Every kind of document can be read, watched, renamed and deleted. */
import type { DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { NodeIndex } from '../../crdt/views/name-index.ts';
import { decodeSpan } from '../../base/time-span.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import type { DocumentKind } from '../../base/document-kinds.ts';
import { presentKeyOf } from '../../replica/documents/former-ids.ts';
import { checkText, comparableTitle, WorkspaceError } from '../arguments.ts';
import type { WorkspaceContext } from '../context.ts';
import {
  notices,
  notifyParties,
  recordAgreed,
  recordRename,
  type Notice,
  type Party,
} from '../model/agreed.ts';
import { removeDocument, renameDocument, restoreDocument, type CatalogueEntry } from '../model/catalogue.ts';
import { isLive, nodeOf, trashNode } from '../model/edits.ts';
import type { Target } from '../model/review.ts';
import { titleOfPage } from '../model/titles.ts';

/** @internal */
export function shownTitle(context: WorkspaceContext, { documentId, kind, title }: CatalogueEntry): string {
  if (title !== '' || kind !== 'page') return title;
  const draft = context.draftOf(documentId);
  return titleOfPage(
    draft === undefined ? context.pageOf(documentId) : { start: length => draft.slice(0, length) },
  );
}

/** @internal */
export interface Item {
  readonly duplicates?: readonly OpId[] | undefined;
  readonly id: OpId;
  readonly title: string;
}
/**
 * Who has voted or booked, and must be told about a change.
 * @internal
 */
export interface Commitments {
  readonly verb?: string;
  readonly parties: readonly Party[];
}

/** What the handles of all kinds of document share. */
export abstract class DocumentHandle<Snapshot> {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'DocumentHandle';
  abstract readonly kind: DocumentKind;
  /** @internal */
  protected readonly context: WorkspaceContext;
  /** @internal */
  protected readonly documentId: DocumentId;
  /** The names by which `pick` may find each item. */
  readonly #titles = new NodeIndex((tree, id) => {
    const title = cleanTitle(tree.get(id, 'title'));
    const label = decodeSpan(tree.get(id, 'when'), title)?.label;
    return (label === undefined ? [title] : [title, label]).map(comparableTitle);
  });
  #snapshot: Readonly<Record<string, unknown>> = {};

  /** @internal */
  constructor(context: WorkspaceContext, documentId: DocumentId) {
    this.context = context;
    this.documentId = documentId;
  }

  get id(): string {
    return this.documentId;
  }
  /** For a page without a title, its first line. */
  get title(): string {
    return shownTitle(this.context, {
      documentId: this.documentId,
      kind: this.kind,
      title: this.#storedTitle,
    });
  }
  /** It is in the app's trash. It can still be read. */
  get deleted(): boolean {
    return this.#entry.get('removed') === true;
  }
  get #entry() {
    return this.context.catalogue.document.map('documents').map(this.documentId);
  }
  get #storedTitle(): string {
    return cleanTitle(this.#entry.get('title'));
  }

  /** A frozen snapshot, and the same object until something changes. Parts that have not changed keep their identity. */
  toJSON(): Snapshot & { readonly title: string; readonly deleted: boolean } {
    const snapshot = { title: this.title, deleted: this.deleted, ...this.read() };
    const last = this.#snapshot;
    const fields = Object.entries(snapshot);
    const isSame =
      fields.length === Object.keys(last).length && fields.every(([key, value]) => value === last[key]);
    if (!isSame) this.#snapshot = Object.freeze(snapshot);
    return this.#snapshot as typeof snapshot;
  }
  /** As the app exports it. */
  abstract toMarkdown(): string;

  /** Calls `notify` when the snapshot has changed, also by own edits. Returns a function that stops it. */
  subscribe(
    notify: (snapshot: Snapshot & { readonly title: string; readonly deleted: boolean }) => void,
  ): () => void {
    return this.context.watch(this.documentId, () => this.toJSON(), notify);
  }

  /** People who have voted or booked in it are notified. Links whose label was its title get the new one. */
  rename(title: string): void {
    checkText('title', title);
    this.run(() => {
      const before = this.title;
      this.#reportRename(undefined, this.#storedTitle, cleanTitle(title));
      this.context.catalogue.transact(catalogue => renameDocument(catalogue, this.documentId, title));
      this.context.renamed({ documentId: this.documentId, before, after: this.title });
    });
  }
  /** Moves it to the app's trash. */
  delete(): void {
    const { catalogue, self, wallMs } = this.context;
    this.run(() =>
      catalogue.transact(document => removeDocument(document, this.documentId, { ...self, wallMs })),
    );
  }
  /** Takes it out of the trash. */
  restore(): void {
    const { catalogue, space } = this.context;
    space.edits.run(() => {
      this.#checkCreated();
      catalogue.transact(document => restoreDocument(document, this.documentId));
    });
  }
  #checkCreated(): void {
    if (!this.#entry.present && this.documentId !== this.context.firstPage)
      throw new WorkspaceError(
        'not-found',
        'this document does not exist; a transaction that throws creates none',
      );
  }

  /**
   * Each field is frozen, and the same object for as long as it is equal.
   * @internal
   */
  protected abstract read(): Snapshot;
  /**
   * To the item with this key or, without one, to any item.
   * @internal
   */
  protected commitments(_key: string | undefined): Commitments {
    return { parties: [] };
  }
  /** @internal */
  protected get document(): Document {
    return this.context.valuesOf(this.documentId).document;
  }

  /**
   * A program may hold an id from before a fork (SYNC55).
   * @internal
   */
  protected present(reference: string): string {
    return presentKeyOf(this.document, reference);
  }

  /**
   * The nodes among which `pick` would choose: the one with this id, or else those with such a title.
   * @internal
   */
  protected candidates(treeName: string, reference: string, isItem: (node: OpId) => boolean): OpId[] {
    const tree = this.document.tree(treeName);
    const counts = (node: OpId): boolean => isLive(tree, node) && isItem(node);
    const node = nodeOf(reference);
    if (node !== undefined && counts(node)) return [node];
    return this.#titles.of(tree.crdt).find(comparableTitle(reference)).filter(counts);
  }

  /**
   * Throws if nothing may be written. Subscribers are called once, after all of `edits`.
   * @internal
   */
  protected run<Result>(edits: () => Result): Result {
    return this.context.space.edits.run(() => {
      this.#checkCreated();
      if (this.deleted)
        throw new WorkspaceError('not-found', `"${this.title}" was deleted; restore() it first`);
      return edits();
    });
  }
  /** @internal */
  protected transact<Result>(edit: (document: Document) => Result): Result {
    let result: Result | undefined;
    this.run(() =>
      this.context.valuesOf(this.documentId).transact(document => void (result = edit(document))),
    );
    return result as Result;
  }

  /**
   * Records the titles under which a party votes or books. Call it in that transaction.
   * @internal
   */
  protected recordTitles({ id, title }: Item, partyId: string): void {
    recordAgreed(this.document, id, partyId, title);
    recordAgreed(this.document, undefined, partyId, this.#storedTitle);
  }
  /** @internal */
  protected renameItem(tree: string, { id, title: from, duplicates = [] }: Item, title: string): void {
    checkText('title', title);
    this.run(() => {
      for (const node of [id, ...duplicates])
        this.transact(document => document.tree(tree).set(node, 'title', cleanTitle(title)));
      this.#reportRename({ tree, id }, from, cleanTitle(title));
    });
  }
  /** @internal */
  protected deleteItem(tree: string, { id, title, duplicates = [] }: Item): void {
    const { parties, verb } = this.commitments(keyOf(id));
    this.run(() => {
      for (const node of [id, ...duplicates])
        this.transact(document => trashNode(document.tree(tree), node, this.context.self));
      this.#notify({ tree, id }, parties, notices.deleted(title, verb));
    });
  }

  #reportRename(node: Target['node'], from: string, to: string): void {
    const { parties, verb } = this.commitments(node && keyOf(node.id));
    if (parties.length === 0 || from === '' || from === to) return;
    const rename = { node: node?.id, from, to, by: this.context.self };
    this.transact(document => recordRename(document, rename, parties, this.context.directory()));
    this.#notify(node, parties, notices.renamed(from, to, verb));
  }
  #notify(node: Target['node'], parties: readonly Party[], notice: Notice): void {
    if (parties.length === 0) return;
    const [author, directory] = [this.context.self.deviceId, this.context.directory()];
    const others = parties.filter(({ deviceId }) => !directory.isSame(deviceId, author));
    const target = { documentId: this.documentId, ...(node && { node }) };
    this.context.catalogue.transact(catalogue =>
      notifyParties(catalogue, others, { ...notice, target, author }),
    );
  }
}
