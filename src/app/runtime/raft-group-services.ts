/**
 * The lazy chunk behind `LocalRaftGroup`. It starts this tab's member of the Raft group and the submitter of
 * booking requests, and tells the screens what has been decided.
 */
import { toHex } from '../../base/bytes.ts';
import type { DeviceId } from '../../base/ids.ts';
import type { Listeners } from '../../base/listeners.ts';
import { DecidedRequests } from '../../services/bookings/decided-requests.ts';
import type { KnownDecisions } from '../../services/bookings/known-decisions.ts';
import type { RaftGroupClient } from '../../replica/raft-group/client.ts';
import { personAndReleaseKeys } from '../../replica/raft-group/person-keys.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { useBookings } from '../../space/services/bookings.ts';
import type { RaftGroupService } from '../../space/services/raft-group.ts';
import { Takeover } from '../../space/services/takeover.ts';
import { load } from '../chunks.ts';
import type { PersonBook } from '../people/person-book.ts';
import type { ValuesSession } from '../session/document-session.ts';
import { restoreMarkOf, setRestored } from '../session/restored.ts';

/** A place that takes longer to arrive is released (src/services/bookings/places-alike.ts). */
const claimedWithinMs = 30_000;
/** A decision is on the disk a moment later. */
const storedSoonMs = 50;

export class RaftGroupServices {
  readonly group: RaftGroupService;
  readonly decided: DecidedRequests;
  readonly known: KnownDecisions;
  readonly takeover: Takeover;
  persons: PersonBook | undefined;
  readonly #runtime: SpaceRuntime;
  readonly #catalogue: ValuesSession;
  readonly #subscribers: Listeners;
  readonly #sessionChanged: () => void;
  readonly #heldUntilMs = new Map<string, number>();
  #founderKey: string | undefined;
  #isNotifying = false;
  #soon: ReturnType<typeof setTimeout> | undefined;

  constructor(
    runtime: SpaceRuntime,
    catalogue: ValuesSession,
    subscribers: Listeners,
    sessionChanged: () => void,
  ) {
    this.#runtime = runtime;
    this.#catalogue = catalogue;
    this.#subscribers = subscribers;
    this.#sessionChanged = sessionChanged;
    const bookings = useBookings(runtime);
    const { group } = bookings;
    const { record } = group.decisions;
    this.group = group;
    this.decided = new DecidedRequests(
      () => runtime.replica.group,
      () => this.#notifySoon(),
    );
    this.known = bookings.knownDecisions(this.decided);
    this.takeover = new Takeover(runtime, group, bookings, restoreMarkOf(runtime.spaceId));
    for (const source of [group, runtime.documents.valuesOf(record.documentId)])
      source.subscribe(() => this.#notify());
    catalogue.subscribe(() => queueMicrotask(() => this.#refreshPersons()));
    runtime.use({
      attach: () => {
        this.persons = undefined;
        this.#notify();
      },
    });
    this.#notify();
  }

  /** Undefined on a reader. */
  get client(): RaftGroupClient | undefined {
    return this.#runtime.replica.isReader ? undefined : this.group.client;
  }
  takeTicket(resource: string, done: (requestId: string | undefined) => void): void {
    const startedMs = performance.now();
    this.group.client.claim(resource, requestId =>
      done(performance.now() - startedMs < claimedWithinMs ? requestId : undefined),
    );
  }
  heldUntilMs(requestId: string): number | undefined {
    const written = this.client?.heldUntilMs(requestId);
    if (written !== undefined) return written;
    const forMs = this.#runtime.replica.group?.machine?.reservedForMs(requestId);
    if (forMs === undefined) return undefined;
    // Computed once: the time left arrives in steps, but a time that people see should stand still.
    const untilMs = this.#heldUntilMs.get(requestId) ?? Date.now() + forMs;
    this.#heldUntilMs.set(requestId, untilMs);
    return untilMs;
  }
  restored(): void {
    setRestored(this.#runtime.spaceId, true);
    this.#changed();
  }

  async loadPersons(): Promise<PersonBook | undefined> {
    const [{ client }, { platform, spaceId }] = [this, this.#runtime];
    if (client === undefined) return undefined;
    const { PersonBook } = await load.persons();
    this.persons ??= new PersonBook(
      client,
      this.#catalogue,
      { ...platform.device, randomBytes: platform.randomBytes, spaceId },
      () => this.#changed(),
    );
    await this.persons.refresh(
      this.#founderKey,
      this.#runtime.replica.gate?.access.writers,
      this.#runtime.locks.storedPersons,
    );
    return this.persons;
  }
  #refreshPersons(): void {
    const { gate, group } = this.#runtime.replica;
    const { root } = this.#catalogue.document;
    this.#founderKey = group?.view().founderKey;
    if (this.persons !== undefined)
      void this.persons.refresh(this.#founderKey, gate?.access.writers, this.#runtime.locks.storedPersons);
    else if (
      root.has('persons') ||
      root.has('personQuestions') ||
      this.client?.peekRange(personAndReleaseKeys, 1).length === 1
    )
      // If the chunk does not load, devices are shown without persons; the next change retries.
      void this.#runtime.jobs.attempt('loading persons', () => this.loadPersons());
  }
  /** Where no devices have been paired, the founder may cancel others' bookings. */
  canRelease(device: DeviceId): boolean {
    return (
      this.persons?.canRelease(device) ?? this.#founderKey === toHex(this.#runtime.platform.device.deviceKey)
    );
  }

  #changed(): void {
    this.#sessionChanged();
    this.#notify();
  }
  #notifySoon(): void {
    this.#soon ??= setTimeout(() => {
      this.#soon = undefined;
      this.#notify();
    }, storedSoonMs);
  }
  #notify(): void {
    if (this.#isNotifying) return;
    this.#isNotifying = true;
    queueMicrotask(() => {
      this.#isNotifying = false;
      this.#refreshPersons();
      this.#subscribers.notify();
    });
  }
}
