/**
 * The space's group in this tab: it is loaded once people can write on the page; then the tab joins
 * it and listens to it.
 */
import { toHex } from '../../base/bytes.ts';
import type { DeviceId, SpaceId } from '../../base/ids.ts';
import type { GroupClient, WishState } from '../../replica/group/client.ts';
import type { GroupTold } from '../../replica/group/config.ts';
import { personAndReleaseKeys } from '../../replica/group/person-keys.ts';
import type { GroupView, RecoveryRefusal } from '../../replica/group/view.ts';
import type { ReplicaDriver } from '../../replica/replica-driver.ts';
import type { Replica } from '../../replica/replica.ts';
import type { GroupPlace } from '../../space/group/join.ts';
import { load } from '../chunks.ts';
import type { PersonBook, Signer } from '../people/person-book.ts';
import type { GroupSession } from '../session/space-session.ts';
import { DecidedWishes } from '../../bookings/decided-wishes.ts';
import type { openDesk } from '../documents/bookings/open-desk.ts';
import type { WishDesk } from '../../bookings/wish-desk.ts';
import type { RecordedBookings } from './recorded-bookings.ts';
import { storageManager } from '../../storage/indexeddb/storage-manager.ts';

interface Around {
  readonly session: Parameters<typeof openDesk>[0] & { readonly spaceId: SpaceId };
  changed(): void;
  founded(): void;
  readonly signer: Signer;
}

/**
 * If a chunk did not load, the tab asks for it again after this long, as a page that was opened
 * without a network does.
 */
const loadAgainMs = 10_000;
/** A place that takes longer to arrive is handed back (src/bookings/places-alike.ts). */
const takenWithinMs = 30_000;
/** A busy page may never be idle. */
const idleWaitMs = 2000;
/** A decision is on the disk a moment later. */
const storedSoonMs = 50;

export class LocalGroup implements GroupSession {
  readonly #driver: ReplicaDriver;
  readonly #around: Around;
  #place: GroupPlace;
  readonly #own: readonly DeviceId[];
  readonly #subscribers = new Set<() => void>();
  readonly #heldUntilMs = new Map<string, number>();
  readonly #decided: DecidedWishes;
  #client: GroupClient | undefined;
  #desk: WishDesk | undefined;
  #recorded: RecordedBookings | undefined;
  #seat: number | undefined;
  #persons: PersonBook | undefined;
  #isFounder = false;
  #isNotifying = false;
  #isFounded = false;
  #soon: ReturnType<typeof setTimeout> | undefined;
  #closing = new AbortController();
  /** Callers of `loadPersons` that came before the client was loaded. */
  readonly #awaitingClient: ((client: GroupClient) => void)[] = [];

  constructor(driver: ReplicaDriver, place: GroupPlace, around: Around) {
    this.#driver = driver;
    this.#own = [driver.replica.deviceId];
    this.#place = place;
    this.#around = around;
    this.#decided = new DecidedWishes(
      () => this.#replica.group,
      () => this.#lookSoon(),
    );
  }

  get #replica(): Replica {
    return this.#driver.replica;
  }

  /** The driver has another replica, whose member begins from these rows. */
  rejoin(stored: GroupPlace['stored']): void {
    this.close();
    this.#closing = new AbortController();
    this.#place = { ...this.#place, stored, isFounder: this.#place.isFounder && !this.#isFounded };
    this.#client = this.#desk = this.#persons = this.#soon = undefined;
    void this.#load();
  }

  /**
   * Loads and joins the group, at a moment when it does not hold up the page's drawing or its first
   * words. A reader is no member, and only reads the decider's record.
   */
  begin(): void {
    const loadNow = (): void => void this.#load();
    if ('requestIdleCallback' in globalThis) requestIdleCallback(loadNow, { timeout: idleWaitMs });
    else setTimeout(loadNow);
  }

  async #load(): Promise<void> {
    if (this.#closing.signal.aborted) return;
    try {
      const [loaded, isPersisted] = await Promise.all([load.agreement(), storageManager().persisted()]);
      this.#recorded ??= this.#openRecord(loaded.RecordedBookings);
      if (this.#replica.isReader) this.#notify();
      else this.#join(loaded, isPersisted);
    } catch (error) {
      console.warn('Bookings cannot be decided here yet:', error);
      setTimeout(() => void this.#load(), loadAgainMs);
    }
  }
  #openRecord(Recorded: typeof RecordedBookings): RecordedBookings {
    const { session } = this.#around;
    const recorded = new Recorded(this.#driver, session.spaceId, () => this.#desk);
    session.valuesOf(recorded.record.documentId).subscribe(() => this.#notify());
    return recorded;
  }
  #join(
    { joinGroup, groupTuning, tabTraits, openDesk }: Awaited<ReturnType<typeof load.agreement>>,
    isPersisted: boolean,
  ): void {
    const { signal } = this.#closing;
    if (signal.aborted || this.#client !== undefined) return;
    this.#client = joinGroup(this.#driver, this.#place, {
      traits: () => tabTraits(isPersisted),
      seated: seat => (this.#seat = seat),
      signal,
    });
    for (const resolve of this.#awaitingClient.splice(0)) resolve(this.#client);
    this.#desk = openDesk(this.#around.session, () => this.#client, groupTuning().holdMs, {
      placeBefore: wish => this.#recorded?.record.placeBefore(wish),
      removed: () => {
        const replica = this.#replica;
        const hasLocks = replica.gate?.access.locks.every(({ batch }) => replica.has(batch.id));
        return hasLocks === true ? replica.removedDevices : [];
      },
      // One tab acts for the device.
      withoutGroup: () => this.#seat === 0 && this.#recorded?.takeOverIfAwaited(),
    });
    this.#notify();
  }

  /** The store, locks and bookings; undefined until the client is loaded. */
  get client(): GroupClient | undefined {
    return this.#client;
  }
  /**
   * Of the group's own state, returns only what this disk has too, so that a decision that was shown
   * outlives a crash.
   */
  wish(wish: string): WishState | undefined {
    const state = this.#recorded?.record.wish(wish) ?? this.#decided.wish(wish) ?? this.#desk?.answer(wish);
    if (state !== undefined) return state;
    const place = this.#replica.group?.confirmedBefore.find(booked => booked.wish === wish)?.place;
    return place === undefined ? undefined : { type: 'confirmed', place };
  }
  #lookSoon(): void {
    this.#soon ??= setTimeout(() => {
      this.#soon = undefined;
      this.#notify();
    }, storedSoonMs);
  }
  hasRoom(resource: string): boolean {
    return this.#replica.group?.machine?.hasRoom(resource) ?? true;
  }
  owners(resource: string): ReadonlyMap<number, string> {
    const { group } = this.#replica;
    const before = group?.confirmedBefore.filter(booked => booked.resource === resource) ?? [];
    const owners = before.length === 0 ? group?.machine?.owners(resource) : undefined;
    const known = owners ?? new Map(before.map(({ place, wish }) => [place, wish]));
    return this.#recorded?.record.owners(resource, known) ?? known;
  }
  take(resource: string, done: (wish: string | undefined) => void): void {
    const { client } = this;
    if (client === undefined) {
      done(undefined);
      return;
    }
    const startedMs = performance.now();
    client.take(resource, wish => {
      done(performance.now() - startedMs < takenWithinMs ? wish : undefined);
    });
  }
  heldUntilMs(wish: string): number | undefined {
    const written = this.#client?.heldUntilMs(wish);
    if (written !== undefined) return written;
    const forMs = this.#replica.group?.machine?.reservedForMs(wish);
    if (forMs === undefined) return undefined;
    // Computed once: the time left arrives in steps, but a time that people see should stand still.
    const untilMs = this.#heldUntilMs.get(wish) ?? Date.now() + forMs;
    this.#heldUntilMs.set(wish, untilMs);
    return untilMs;
  }
  agreed(wish: string): number {
    return this.#decided.agreed(wish);
  }
  view(): GroupView | undefined {
    return this.#replica.group?.view();
  }
  subscribe(notify: () => void): () => void {
    this.#subscribers.add(notify);
    return () => this.#subscribers.delete(notify);
  }

  /** Effect `group`. */
  told(told: GroupTold): void {
    // Runs after the event that brought this: the listeners may ask for more.
    queueMicrotask(() => {
      this.#client?.told(told);
      this.#notify();
    });
    if (this.#isFounded || told.type !== 'changed' || this.view()?.state === 'none') return;
    this.#isFounded = true;
    this.#around.founded();
  }
  #notify(): void {
    if (this.#isNotifying) return;
    this.#isNotifying = true;
    queueMicrotask(() => {
      this.#isNotifying = false;
      this.#recorded?.write();
      this.#desk?.look();
      this.#lookForPersons();
      for (const subscriber of this.#subscribers) subscriber();
    });
  }

  get isRestored(): boolean {
    return this.#recorded?.isRestored === true;
  }
  /** The whole space has come from a backup or a vault. */
  async restored(): Promise<void> {
    (await load.agreement()).setRestored(this.#around.session.spaceId, true);
    this.#notify();
    this.#around.changed();
  }

  get persons(): PersonBook | undefined {
    return this.#persons;
  }
  async loadPersons(): Promise<PersonBook | undefined> {
    if (this.#replica.isReader) return undefined;
    const client =
      this.#client ?? (await new Promise<GroupClient>(resolve => this.#awaitingClient.push(resolve)));
    const { PersonBook } = await load.persons();
    this.#persons ??= new PersonBook(client, this.#around.signer, () => {
      this.#around.changed();
      this.#notify();
    });
    await this.#persons.look(this.view()?.founderKey, this.#replica.gate?.access.writers);
    return this.#persons;
  }
  #lookForPersons(): void {
    const founderKey = this.view()?.founderKey;
    this.#isFounder = founderKey === toHex(this.#around.signer.deviceKey);
    if (this.#persons !== undefined) void this.#persons.look(founderKey, this.#replica.gate?.access.writers);
    else if (this.#client?.peekRange(personAndReleaseKeys, 1).length === 1)
      // If the chunk does not load, devices are shown without persons; the next change retries.
      this.loadPersons().catch(() => undefined);
  }
  get ours(): readonly DeviceId[] {
    return this.#persons?.ours ?? this.#own;
  }
  canRelease(device: DeviceId | undefined): boolean {
    if (device === undefined || this.ours.includes(device)) return false;
    if (this.#persons !== undefined) return this.#persons.canRelease(device);
    // Where nobody has said whose devices are whose, the founder may release what others have.
    return this.#isFounder;
  }
  tracesOf(wishes: Parameters<GroupSession['tracesOf']>[0]): readonly string[] {
    return this.#persons?.tracesOf(wishes) ?? [];
  }

  get decidedMs(): number | undefined {
    return this.#recorded?.record.lastDecidedMs(Date.now());
  }
  quietDays(): number | undefined {
    return this.#client?.quietDays();
  }
  recoverable(): RecoveryRefusal | undefined {
    return this.#recorded === undefined ? { reason: 'under-way' } : this.#recorded.recoverable();
  }
  recover(): RecoveryRefusal | undefined {
    return this.#recorded === undefined ? { reason: 'under-way' } : this.#recorded.recover();
  }
  freezing(): void {
    this.#driver.withGroup(group => group.freezing());
  }
  close(): void {
    this.#closing.abort();
    clearTimeout(this.#soon);
    this.#desk?.close();
  }
}
