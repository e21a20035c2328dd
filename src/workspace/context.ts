/**
 * What all handles of one workspace share, and the only file that reaches into `Space`.
 *
 * This library is bundled apart from `peerloom/space`, so that one build serves Node and browsers.
 * Texts and errors such as `SpaceClosed` therefore come from the space, and are never constructed here.
 */
import { firstPageIdOf, type DocumentId } from '../base/ids.ts';
import { JournalCursor, type Journaled } from '../crdt/journal.ts';
import { KnownDecisions } from '../services/bookings/known-decisions.ts';
import { DecidedRequests } from '../services/bookings/decided-requests.ts';
import { DecisionRecord } from '../replica/raft-group/decision-record.ts';
import type { Replica } from '../replica/replica.ts';
import type { Changed, TextSession } from '../space/document-sessions.ts';
import { isolated, type Subscriber } from '../space/edits.ts';
import { BookingService } from '../space/services/bookings.ts';
import type { SpaceText } from '../space/space-text.ts';
import type { Space } from '../space/space.ts';
import { coalesced, type Watched } from '../space/until.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { isBlankTitle, relabel, type Renaming } from './editing/relabel.ts';
import { LinkIndex } from './link-index.ts';
import { foldersTree } from './model/folders.ts';
import { noteIdPrefix } from './model/note-ids.ts';
import { Directory, type PersonRef } from './model/people.ts';
import type { Values } from './model/session.ts';
import { SignedDirectory } from './model/signed-directory.ts';

/** The keys of the catalogue whose changes bear only on the list, and on the documents that they name. */
const listKeys = ['documents', 'order', foldersTree];

export class WorkspaceContext {
  readonly space: Space['internals'];
  readonly catalogue: Values;
  readonly firstPage: DocumentId;
  /** The texts that have changed. */
  readonly texts: Journaled<DocumentId> = { journal: undefined };
  readonly decisions: KnownDecisions;
  /** The document in which the decider records its decisions. */
  readonly recordId: DocumentId;
  /** For `space.until`: a program may wait for hundreds of bookings at once. */
  readonly steps: Watched;
  readonly #people: SignedDirectory;
  readonly #links = new LinkIndex(this);
  /** A transaction must meet each document and text as one participant. */
  readonly #values = new Map<DocumentId, Values>();
  readonly #texts = new Map<DocumentId, SpaceText>();
  /** By the start of a document's id, which its notes share, or under `list`. No set is empty. */
  readonly #watchers = new Map<string, Set<Subscriber>>();
  readonly #catalogueCursor = new JournalCursor<string>();
  readonly #entriesCursor = new JournalCursor<string>();
  #reportedDirectory = new Directory();
  #isStale = false;

  constructor(space: Space) {
    this.space = space.internals;
    const { runtime, group } = this.space;
    const { spaceId, driver } = runtime;
    this.steps = coalesced(driver, runtime.platform);
    this.catalogue = this.valuesOf(this.space.edits.catalogueId);
    this.firstPage = firstPageIdOf(nobleCrypto, spaceId);
    this.#people = new SignedDirectory(runtime, this.space.names, this.catalogue);
    const record = group?.decisions.record ?? new DecisionRecord(nobleCrypto, spaceId, driver);
    const bookings = group && new BookingService(runtime, group);
    const invalidate = (): void => void (this.#isStale = true);
    const member = () => this.replica.group;
    this.recordId = record.documentId;
    this.decisions = new KnownDecisions({
      group: member,
      decided: new DecidedRequests(member, invalidate),
      record: () => record,
      submitter: () => bookings?.submitter,
    });
    group?.subscribe(invalidate);
    this.space.edits.follow('all', (changed, documentId) => this.#watchersOf(changed, documentId));
    runtime.use({ tick: () => this.#tick() });
  }

  get replica(): Replica {
    return this.space.runtime.replica;
  }
  get wallMs(): number {
    return this.space.runtime.platform.clock.wallMs();
  }
  get self(): PersonRef {
    return { ...this.space.runtime.profile, deviceId: this.replica.deviceId };
  }

  pageOf(documentId: DocumentId): TextSession {
    return this.space.runtime.documents.textOf(documentId);
  }
  /** Unlike those through `pageOf`, its edits join the program's open transaction. */
  textOf(documentId: DocumentId): SpaceText {
    const known = this.#texts.get(documentId);
    if (known !== undefined) return known;
    const text = this.space.textOf(documentId);
    text.onDraft = () => this.texts.journal?.record(documentId);
    this.#texts.set(documentId, text);
    return text;
  }
  draftOf(documentId: DocumentId): string | undefined {
    return this.#texts.get(documentId)?.draft;
  }
  /** Its edits join the program's open transaction. */
  valuesOf(documentId: DocumentId): Values {
    const known = this.#values.get(documentId);
    if (known !== undefined) return known;
    const { documents, transactions } = this.space.edits;
    const session = documents.valuesOf(documentId);
    const held = this.space.heldValuesOf(session);
    const values: Values = {
      get document() {
        return session.document;
      },
      transact(edits) {
        if (!transactions.isOpen) {
          session.transact(edits);
          return;
        }
        transactions.join(held);
        session.document.atomically(() => edits(session.document));
      },
    };
    this.#values.set(documentId, values);
    return values;
  }
  subscribeDocuments(notify: (documentId: DocumentId) => void): () => void {
    return this.space.runtime.documents.subscribe(notify);
  }

  /** Lets the labels of links follow. Inside a transaction they do at its end, when texts have their edits. */
  renamed(renaming: Renaming): void {
    if (renaming.before === renaming.after || isBlankTitle(renaming.after)) return;
    this.space.edits.transactions.defer(() =>
      relabel(this, renaming, this.#links.mayBeLinked(renaming) ? undefined : []),
    );
  }

  /** Verifies the signed statements about which devices belong to one person. */
  readPersons(): Promise<void> {
    return this.#people.verify();
  }
  directory(): Directory {
    return this.#people.read();
  }

  /** Calls `notify` whenever `read` returns another object. */
  watch<Snapshot>(
    watched: DocumentId | 'list',
    read: () => Snapshot,
    notify: (snapshot: Snapshot) => void,
  ): () => void {
    if (typeof notify !== 'function')
      throw new TypeError(`subscribe() takes a function; got ${typeof notify}`);
    let last = read();
    const topic = watched === 'list' ? watched : noteIdPrefix(watched);
    const watchers = this.#watchers.get(topic) ?? new Set();
    const watcher: Subscriber = {
      notify: () => {
        const snapshot = watchers.has(watcher) ? read() : last;
        if (snapshot !== last) notify((last = snapshot));
      },
    };
    this.#watchers.set(topic, watchers.add(watcher));
    return () => {
      if (watchers.delete(watcher) && watchers.size === 0) this.#watchers.delete(topic);
    };
  }

  /** Those whose snapshot this change may have changed. */
  #watchersOf({ type }: Changed, documentId: DocumentId): Subscriber[] {
    if (type === 'text') this.texts.journal?.record(documentId);
    if (this.#watchers.size === 0) return [];
    if (documentId === this.recordId) return this.#watchersUnder(this.#watchers.keys());
    // A page without a title is listed by its first line.
    if (documentId !== this.space.edits.catalogueId)
      return this.#watchersUnder([noteIdPrefix(documentId), ...(type === 'text' ? ['list'] : [])]);
    const { root } = this.catalogue.document;
    const keys = this.#catalogueCursor.take(root.crdt);
    const entries = this.#entriesCursor.take(root.map('documents').crdt) as readonly DocumentId[] | undefined;
    const isConfined = entries !== undefined && keys?.every(key => listKeys.includes(key)) === true;
    return this.#watchersUnder(isConfined ? ['list', ...entries.map(noteIdPrefix)] : this.#watchers.keys());
  }
  #watchersUnder(topics: Iterable<string>): Subscriber[] {
    return [...topics].flatMap(topic => [...(this.#watchers.get(topic) ?? [])]);
  }

  /** Reports changes outside documents: of names, of persons and of the Raft group's state. */
  #tick(): void {
    void this.readPersons();
    if (this.#watchers.size === 0 || this.space.edits.isClosed) return;
    const directory = this.directory();
    if (!this.#isStale && directory.equals(this.#reportedDirectory)) return;
    this.#isStale = false;
    this.#reportedDirectory = directory;
    for (const { notify } of this.#watchersUnder(this.#watchers.keys())) isolated(notify);
  }
}
