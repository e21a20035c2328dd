/**
 * What all handles of one workspace share, and the only file that reaches into `Space`.
 *
 * This library is bundled apart from `peerloom/space`, so that one build serves Node and browsers.
 * Texts and errors such as `SpaceClosed` therefore come from the space, and are never constructed here.
 */
import { catalogueIdOf, firstPageIdOf, type DocumentId } from '../base/ids.ts';
import { Listeners } from '../base/listeners.ts';
import { KnownDecisions } from '../services/bookings/known-decisions.ts';
import { DecidedRequests } from '../services/bookings/decided-requests.ts';
import { DecisionRecord } from '../replica/raft-group/decision-record.ts';
import type { Replica } from '../replica/replica.ts';
import type { TextSession, ValuesSession } from '../space/document-sessions.ts';
import { isolated } from '../space/edits.ts';
import { BookingService } from '../space/services/bookings.ts';
import type { Space } from '../space/space.ts';
import { coalesced, type Watched } from '../space/until.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { LiveCatalogue } from './model/live-catalogue.ts';
import { Directory, type PersonRef } from './model/people.ts';
import { SignedDirectory } from './model/signed-directory.ts';

export class WorkspaceContext {
  readonly space: Space['internals'];
  readonly catalogue: ValuesSession;
  readonly entries: LiveCatalogue;
  readonly decisions: KnownDecisions;
  /** The document in which the decider records its decisions. */
  readonly recordId: DocumentId;
  /** For `space.until`: a program may wait for hundreds of bookings at once. */
  readonly steps: Watched;
  readonly #people: SignedDirectory;
  /** Called for changes outside documents: of names, of persons and of the Raft group's state. */
  readonly #watchers = new Listeners();
  #reportedDirectory = new Directory();
  #isStale = false;

  constructor(space: Space) {
    this.space = space.internals;
    const { runtime, group } = this.space;
    const { spaceId, driver } = runtime;
    this.steps = coalesced(driver, runtime.platform);
    this.catalogue = this.valuesOf(catalogueIdOf(nobleCrypto, spaceId));
    this.entries = new LiveCatalogue(this.catalogue, firstPageIdOf(nobleCrypto, spaceId));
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
  valuesOf(documentId: DocumentId): ValuesSession {
    return this.space.runtime.documents.valuesOf(documentId);
  }
  subscribeDocuments(notify: (documentId: DocumentId) => void): () => void {
    return this.space.runtime.documents.subscribe(notify);
  }

  /** Verifies the signed statements about which devices belong to one person. */
  readPersons(): Promise<void> {
    return this.#people.verify();
  }
  directory(): Directory {
    return this.#people.read();
  }

  /** Calls `notify` whenever `read` returns another object. `isFor` selects the documents that it reads. */
  watch<Snapshot>(
    isFor: (documentId: DocumentId) => boolean,
    read: () => Snapshot,
    notify: (snapshot: Snapshot) => void,
  ): () => void {
    if (typeof notify !== 'function')
      throw new TypeError(`subscribe() takes a function; got ${typeof notify}`);
    let last = read();
    const check = (): void => {
      const snapshot = read();
      if (snapshot !== last) notify((last = snapshot));
    };
    const unsubscribe = this.space.edits.subscribe(
      id => id === this.catalogue.documentId || isFor(id),
      check,
    );
    const unwatch = this.#watchers.subscribe(check);
    return () => {
      unwatch();
      unsubscribe();
    };
  }

  #tick(): void {
    void this.readPersons();
    if (this.#watchers.size === 0 || this.space.edits.isClosed) return;
    const directory = this.directory();
    if (!this.#isStale && directory.equals(this.#reportedDirectory)) return;
    this.#isStale = false;
    this.#reportedDirectory = directory;
    isolated(() => this.#watchers.notify());
  }
}
