/**
 * Background work in a space with several authors, whatever is on the screen: it puts what a merge
 * hid into Review, and keeps the copies of who owns which device. A separate chunk.
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { personKeys } from '../../replica/group/person-keys.ts';
import { personRecordsMax } from '../../replica/group/persons.ts';
import { loggedEditsOf } from '../../replica/documents/concurrent-edits.ts';
import { windowOf } from '../../replica/log/concurrent-batches.ts';
import { keepChoice, keptChoice } from '../../ui/kept-choice.ts';
import { addToReview, closeEntry, readReview } from '../documents/review.ts';
import { lossesIn } from '../merge/losses.ts';
import { openEntries } from '../merge/open-entries.ts';
import { PersonCopies } from '../people/person-copies.ts';
import type { Replica } from '../../replica/replica.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { LocalGroup } from './local-group.ts';

/** The log is searched once it has been quiet for this long, … */
const quietMs = 500;
/** … or at the latest this long after it grew. */
const patienceMs = 10_000;

type Session = SpaceSession & { readonly replica: Replica; readonly group: LocalGroup };

export class Upkeep {
  readonly persons: PersonCopies;
  readonly #session: Session;
  readonly #catalogueId: DocumentId;
  readonly #changed: () => void;
  /** How many batches of each log have been searched. It is stored, so a reload misses none. */
  #searched: ReadonlyMap<ReplicaId, number>;
  #searchedLength = 0;
  #length = 0;
  #grownMs = 0;
  #waitingSinceMs: number | undefined;
  #personsInputs = '';

  /** `changed`: called when `persons` may answer differently. */
  constructor(session: Session, catalogueId: DocumentId, changed: () => void) {
    this.#session = session;
    this.#catalogueId = catalogueId;
    this.#changed = changed;
    this.persons = new PersonCopies(session.catalogue, session.spaceId);
    this.#searched = new Map(JSON.parse(keptChoice(this.#searchedKey) ?? '[]') as [ReplicaId, number][]);
  }

  get #searchedKey(): string {
    return `peerloom/searched/${this.#session.spaceId}`;
  }

  tick(nowMs: number): void {
    this.#keepPersons();
    const { replica, isReader } = this.#session;
    const { length } = replica.delivered;
    if (isReader || length === this.#searchedLength) return;
    if (length !== this.#length) [this.#length, this.#grownMs] = [length, nowMs];
    this.#waitingSinceMs ??= nowMs;
    const isQuiet =
      nowMs - this.#grownMs >= quietMs &&
      replica.status().peers.every(({ state, ahead }) => state !== 'connected' || ahead === 0);
    if ((!isQuiet && nowMs - this.#waitingSinceMs < patienceMs) || !this.#search()) return;
    this.#searchedLength = length;
    this.#waitingSinceMs = undefined;
  }

  /** False if older batches must be read from the disk first. */
  #search(): boolean {
    const session = this.#session;
    const { replica, catalogue } = session;
    const clock = new Map(replica.clock);
    const searchedOf = (replicaId: ReplicaId): number => this.#searched.get(replicaId) ?? 0;
    const count = [...clock].reduce((sum, [id, length]) => sum + Math.max(0, length - searchedOf(id)), 0);
    if (count === 0) return true;
    const window = windowOf(
      replica.delivered,
      replica.frontier,
      count,
      batch => batch.sequence >= searchedOf(batch.replicaId),
    );
    if (window === undefined) {
      replica.past();
      return false;
    }
    const found = lossesIn(loggedEditsOf(window), {
      catalogueId: this.#catalogueId,
      document: documentId => replica.document(documentId),
      deviceOf: replicaId => replica.deviceOf(replicaId),
    });
    for (const entry of openEntries(session, found))
      catalogue.transact(document => addToReview(document, entry));
    // An entry that is void now must not come back after the next rename.
    const entries = readReview(catalogue.document);
    const open = new Set(openEntries(session, entries));
    for (const entry of entries)
      if (!open.has(entry)) catalogue.transact(document => closeEntry(document, entry));
    this.#searched = clock;
    keepChoice(this.#searchedKey, JSON.stringify([...clock]));
    return true;
  }

  #keepPersons(): void {
    const { replica, group } = this.#session;
    const view = group.view();
    const inputs = `${String(replica.delivered.length)} ${String(view?.applied)}`;
    if (inputs === this.#personsInputs) return;
    this.#personsInputs = inputs;
    this.persons.copy(group.client?.peekRange(personKeys, personRecordsMax) ?? []);
    const access = replica.gate?.access;
    void this.persons.read(view?.founderKey ?? access?.locks[0]?.signer, access?.writers).then(isChanged => {
      if (isChanged) this.#changed();
    });
  }
}
