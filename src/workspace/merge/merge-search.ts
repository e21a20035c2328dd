/**
 * Background work in a space with several authors, whatever is on the screen: it searches the log for what a
 * merge hid, adds that to the Review panel, and keeps the copies of who owns which device. A separate chunk.
 */
import type { BatchId, DocumentId, ReplicaId } from '../../base/ids.ts';
import { personKeys } from '../../replica/raft-group/person-keys.ts';
import { personRecordsMax } from '../../replica/raft-group/persons.ts';
import { loggedEditsOf } from '../../replica/documents/concurrent-edits.ts';
import { heldBatches, windowOf, type Checkpoint } from '../../replica/log/concurrent-batches.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { repairAfterMerge } from '../../app/documents/repairs.ts';
import { addToReview, closeEntry, readReview } from '../model/review.ts';
import { lossesIn, untypedKeyOf } from './losses.ts';
import { openEntries } from './open-entries.ts';
import { PersonCopies } from '../../space/persons/person-copies.ts';
import type { Replica } from '../../replica/replica.ts';
import { Visitors } from '../../app/people/visitors.ts';
import type { SpaceSession } from '../../app/session/space-session.ts';
import type { LocalRaftGroup } from '../../app/runtime/local-raft-group.ts';
import { cutOf } from '../../space/access/rotation-context.ts';
import { mergeTexts } from './text/merge-texts.ts';
import { keepTidy, tidyPage } from './tables/tidying.ts';
import { textOpsIn, textsIn, type Batches } from '../../replica/documents/text-ops.ts';
import { ContinuedValues } from './continued-values.ts';
import { TypedLines, typingPauseMs } from './typed-lines.ts';
import { rejoinLineEnd } from './markup/line-ends.ts';
import { idAt } from '../../crdt/text/id-range.ts';

/** The log is searched once it has been quiet for this long, … */
const quietMs = 500;
/** … or at the latest this long after it grew. With the pause in typing and a slow link, that is under ten seconds. */
const patienceMs = 6000;
/** While a repair waits, each search reads all batches since it was found. After this many it waits no longer. */
const deferredBatchesMax = 2000;
/** While history arrives in packs, the search waits for a pause this long. */
const packsQuietMs = 3000;

type Session = SpaceSession & { readonly replica: Replica; readonly group: LocalRaftGroup };

/** An open editor does this as the edits arrive. Where someone types, only it knows whether a word is being composed. */
function rejoinLineEnds(session: Session, window: Batches, typedLines: TypedLines): void {
  const { replica } = session;
  const typedHere = [...textsIn(window)].filter(id => typedLines.isTypedHere(id));
  for (const [documentId, ops] of window.flatMap(batch => [...textOpsIn(batch, replica)]))
    for (const op of ops)
      if (op.type === 'insert' && op.text.includes('\n') && !typedHere.includes(documentId))
        rejoinLineEnd(session.pageOf(documentId), idAt(op.id, op.text.indexOf('\n')));
}

export class Upkeep {
  readonly persons: PersonCopies;
  readonly visitors: Visitors | undefined;
  readonly #session: Session;
  readonly #catalogueId: DocumentId;
  readonly #changed: () => void;
  /** What has been searched. It is stored, so a reload misses nothing. */
  #searched: Checkpoint;
  #searchedLength = 0;
  #length = 0;
  #grownMs = 0;
  #waitingSinceMs: number | undefined;
  /** Where memory began when the search last needed more of the log. */
  #lackedBefore: number | undefined;
  #personsInputs = '';
  readonly #typedLines: TypedLines;
  readonly #continuedValues: ContinuedValues;
  /** Set while a repair waits for typists: the log's length when it was found. `#searched` stays before it. */
  #deferredAt: number | undefined;

  /** `changed`: called when `persons` may answer differently. */
  constructor(session: Session, catalogueId: DocumentId, changed: () => void) {
    this.#session = session;
    this.#catalogueId = catalogueId;
    this.#changed = changed;
    this.persons = new PersonCopies(session.catalogue, session.spaceId);
    this.visitors = session.runtime && new Visitors(session, session.runtime, changed);
    const stored = storedPreference(this.#searchedKey) ?? '[[], []]';
    const [clock, frontier] = JSON.parse(stored) as [[ReplicaId, number][], BatchId[]];
    this.#searched = { clock: new Map(clock), frontier };
    this.#typedLines = new TypedLines(session.replica);
    this.#continuedValues = new ContinuedValues(session);
    keepTidy(session);
  }

  get #searchedKey(): string {
    return `peerloom/searched/${this.#session.spaceId}`;
  }

  tick(nowMs: number): void {
    this.#storePersons();
    const { replica, isReader } = this.#session;
    const { length } = replica.delivered;
    const isDeferred = this.#deferredAt !== undefined;
    this.#typedLines.tick(nowMs);
    if (isReader || (length === this.#searchedLength && !isDeferred)) return;
    if (length !== this.#length) [this.#length, this.#grownMs] = [length, nowMs];
    if (replica.delivered.at(-1)?.pack !== undefined && nowMs - this.#grownMs < packsQuietMs) return;
    if (this.#lackedBefore === replica.delivered.heldFrom && replica.readFurther()) return;
    this.#waitingSinceMs ??= nowMs;
    const isQuiet =
      nowMs - this.#grownMs >= (isDeferred ? typingPauseMs : quietMs) &&
      replica.status().peers.every(({ state, ahead }) => state !== 'connected' || ahead === 0);
    if (!isQuiet && nowMs - this.#waitingSinceMs < patienceMs) return;
    if (!replica.automatically(() => this.#search())) return;
    this.#searchedLength = length;
    void this.#session.runtime?.jobs.attempt('reviewing late edits', () => this.#reviewLateEdits());
    this.#waitingSinceMs = this.#lackedBefore = undefined;
  }

  /** False if older batches must be read from the disk first. */
  #search(): boolean {
    const session = this.#session;
    const { replica, catalogue } = session;
    const now = { clock: new Map(replica.clock), frontier: [...replica.frontier] };
    const isFirst = this.#searched.clock.size === 0;
    // A newcomer does not read old history from the disk: its authors' devices have searched it.
    const concurrent = isFirst ? undefined : windowOf(replica.delivered, now.clock, this.#searched, replica);
    if (!isFirst && concurrent === undefined && replica.readFurther()) {
      this.#lackedBefore = replica.delivered.heldFrom;
      return false;
    }
    const window = concurrent ?? heldBatches(replica.delivered);
    const { length } = replica.delivered;
    for (const documentId of textsIn(window)) {
      tidyPage(session, documentId);
      this.#continuedValues.restore(documentId);
    }
    rejoinLineEnds(session, window, this.#typedLines);
    // The window lacks what that wrote.
    if (replica.delivered.length > length) return false;
    const mayWait = length - (this.#deferredAt ?? length) < deferredBatchesMax;
    const outcome = mergeTexts(session, window, concurrent === undefined, id =>
      mayWait ? this.#typedLines.in(id) : () => false,
    );
    if (outcome === 'not-ready') return false;
    const found = lossesIn(loggedEditsOf(window), {
      catalogueId: this.#catalogueId,
      document: documentId => replica.document(documentId),
      deviceOf: replicaId => replica.deviceOf(replicaId),
    });
    repairAfterMerge(session);
    const reviewed = catalogue.document.root.gSet('reviewed');
    for (const entry of openEntries(session, found)) {
      // A first search also finds old losses, which an earlier version may have closed.
      if (isFirst && reviewed.has(untypedKeyOf(entry))) continue;
      catalogue.transact(document => addToReview(document, entry));
    }
    // An entry that is void now must not come back after the next rename.
    const entries = readReview(catalogue.document);
    const open = new Set(openEntries(session, entries));
    for (const entry of entries)
      if (!open.has(entry)) catalogue.transact(document => closeEntry(document, entry));
    this.#deferredAt = outcome === 'deferred' ? (this.#deferredAt ?? length) : undefined;
    if (outcome === 'deferred') return true;
    this.#searched = now;
    keepChoice(this.#searchedKey, JSON.stringify([[...now.clock], now.frontier]));
    return true;
  }

  async #reviewLateEdits(): Promise<void> {
    const { replica, catalogue } = this.#session;
    for (const device of replica.removedDevices) {
      const late = cutOf(replica, catalogue.document, device)?.late ?? 0;
      // Only one device need read the whole log for them.
      const key = `late/${device}/${String(late)}`;
      if (!(late > 0) || catalogue.document.root.gSet('reviewed').has(key)) continue;
      await (await import('./late-edits.ts')).reviewLateEdits(this.#session, device, late);
      catalogue.transact(({ root }) => root.gSet('reviewed').add(key));
    }
  }

  #storePersons(): void {
    const { replica, group } = this.#session;
    const inputs = `${String(replica.delivered.length)} ${String(replica.group?.machine?.index)}`;
    if (inputs === this.#personsInputs) return;
    this.#personsInputs = inputs;
    this.persons.copy(group.client?.peekRange(personKeys, personRecordsMax) ?? []);
    const access = replica.gate?.access;
    void this.persons
      .read(
        group.view()?.founderKey ?? access?.accessLists[0]?.signer,
        access?.writers,
        this.#session.runtime?.locks.storedPersons,
      )
      .then(isChanged => {
        if (isChanged) this.#changed();
        if (isChanged)
          void this.#session.runtime?.jobs.retry('sharing admin rights', () => this.#shareRights());
      });
  }
  /** An admin's own devices are admins. */
  async #shareRights(): Promise<void> {
    for (const device of this.persons.pairedWith(this.#session.deviceId))
      await (await this.#session.locks()).addAdmin(device);
  }
}
