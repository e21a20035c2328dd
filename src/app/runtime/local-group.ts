/** The space's group and its bookings, as the screens see them. Their code loads after the first page. */
import { toHex } from '../../base/bytes.ts';
import type { DeviceId } from '../../base/ids.ts';
import type { GroupClient, WishState } from '../../replica/group/client.ts';
import { personAndReleaseKeys } from '../../replica/group/person-keys.ts';
import type { GroupView, RecoveryRefusal } from '../../replica/group/view.ts';
import type { Replica } from '../../replica/replica.ts';
import { load, whenLoaded } from '../chunks.ts';
import type { PersonBook } from '../people/person-book.ts';
import type { GroupSession } from '../session/group-session.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import type { BookingService, DecidedWishes, GroupService, KnownDecisions, Takeover } from './agreement.ts';
import type { ValuesSession } from '../session/document-session.ts';

/** A place that takes longer to arrive is handed back (src/bookings/places-alike.ts). */
const takenWithinMs = 30_000;
/** A busy page may never be idle. */
const idleWaitMs = 2000;
/** A decision is on the disk a moment later. */
const storedSoonMs = 50;

export class LocalGroup implements GroupSession {
  readonly #runtime: SpaceRuntime;
  readonly #sessionChanged: () => void;
  readonly #catalogue: ValuesSession;
  readonly #own: readonly DeviceId[];
  readonly #subscribers = new Set<() => void>();
  readonly #heldUntilMs = new Map<string, number>();
  #decided: DecidedWishes | undefined;
  #known: KnownDecisions | undefined;
  #group: GroupService | undefined;
  #bookings: BookingService | undefined;
  #takeover: Takeover | undefined;
  #joining: Promise<GroupService> | undefined;
  #persons: PersonBook | undefined;
  #isFounder = false;
  #isNotifying = false;
  #soon: ReturnType<typeof setTimeout> | undefined;

  constructor(runtime: SpaceRuntime, catalogue: ValuesSession, sessionChanged: () => void) {
    this.#runtime = runtime;
    this.#catalogue = catalogue;
    this.#own = [runtime.replica.deviceId];
    this.#sessionChanged = sessionChanged;
    runtime.use({
      attach: () => {
        this.#persons = undefined;
        this.#notify();
      },
    });
  }

  get #replica(): Replica {
    return this.#runtime.replica;
  }

  /**
   * Loads and joins the group, at a moment when it does not hold up the page's drawing or its first
   * words. A reader is no member, and only reads the decider's record.
   */
  begin(): void {
    const loadNow = (): void => void this.#join();
    if ('requestIdleCallback' in globalThis) requestIdleCallback(loadNow, { timeout: idleWaitMs });
    else setTimeout(loadNow);
  }

  #join(): Promise<GroupService> {
    return (this.#joining ??= whenLoaded('agreement').then(code => {
      const runtime = this.#runtime;
      this.#decided = new code.DecidedWishes(
        () => this.#replica.group,
        () => this.#lookSoon(),
      );
      this.#known = new code.KnownDecisions({
        decided: this.#decided,
        group: () => this.#replica.group,
        record: () => this.#group?.decisions.record,
        desk: () => this.#bookings?.desk,
      });
      const group = (this.#group = new code.GroupService(runtime));
      this.#bookings = new code.BookingService(runtime, group);
      this.#takeover = new code.Takeover(runtime, group, this.#bookings, code.restoreMarkOf(runtime.spaceId));
      for (const source of [group, runtime.documents.valuesOf(group.decisions.record.documentId)])
        source.subscribe(() => this.#notify());
      this.#catalogue.subscribe(() => queueMicrotask(() => this.#lookForPersons()));
      this.#notify();
      return group;
    }));
  }

  /** The store, locks and bookings; undefined until the client is loaded. */
  get client(): GroupClient | undefined {
    return this.#replica.isReader ? undefined : this.#group?.client;
  }
  /**
   * Of the group's own state, returns only what this disk has too, so that a decision that was shown
   * outlives a crash.
   */
  wish(wish: string): WishState | undefined {
    return this.#known?.wish(wish);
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
    return this.#known?.owners(resource) ?? new Map();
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
    const written = this.client?.heldUntilMs(wish);
    if (written !== undefined) return written;
    const forMs = this.#replica.group?.machine?.reservedForMs(wish);
    if (forMs === undefined) return undefined;
    // Computed once: the time left arrives in steps, but a time that people see should stand still.
    const untilMs = this.#heldUntilMs.get(wish) ?? Date.now() + forMs;
    this.#heldUntilMs.set(wish, untilMs);
    return untilMs;
  }
  agreed(wish: string): number {
    return this.#decided?.agreed(wish) ?? 0;
  }
  view(): GroupView | undefined {
    return this.#replica.group?.view();
  }
  subscribe(notify: () => void): () => void {
    this.#subscribers.add(notify);
    return () => this.#subscribers.delete(notify);
  }

  #notify(): void {
    if (this.#isNotifying) return;
    this.#isNotifying = true;
    queueMicrotask(() => {
      this.#isNotifying = false;
      this.#lookForPersons();
      for (const subscriber of this.#subscribers) subscriber();
    });
  }

  get isRestored(): boolean {
    return this.#takeover?.isRestored === true;
  }
  /** The whole space has come from a backup or a vault. */
  async restored(): Promise<void> {
    (await load.agreement()).setRestored(this.#runtime.spaceId, true);
    this.#notify();
    this.#sessionChanged();
  }

  get persons(): PersonBook | undefined {
    return this.#persons;
  }
  async loadPersons(): Promise<PersonBook | undefined> {
    if (this.#replica.isReader) return undefined;
    const { client } = await this.#join();
    const { PersonBook } = await load.persons();
    const { platform, spaceId } = this.#runtime;
    this.#persons ??= new PersonBook(
      client,
      this.#catalogue,
      { randomBytes: platform.randomBytes, ...platform.device, spaceId },
      () => {
        this.#sessionChanged();
        this.#notify();
      },
    );
    await this.#persons.look(this.view()?.founderKey, this.#replica.gate?.access.writers);
    return this.#persons;
  }
  #lookForPersons(): void {
    const founderKey = this.view()?.founderKey;
    this.#isFounder = founderKey === toHex(this.#runtime.platform.device.deviceKey);
    if (this.#persons !== undefined) void this.#persons.look(founderKey, this.#replica.gate?.access.writers);
    else if (
      this.client?.peekRange(personAndReleaseKeys, 1).length === 1 ||
      this.#catalogue.document.keys().some(key => key.startsWith('person'))
    )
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
    return this.#group?.decisions.record.lastDecidedMs(Date.now());
  }
  quietDays(): number | undefined {
    return this.client?.quietDays();
  }
  recoverable(): RecoveryRefusal | undefined {
    return this.#takeover === undefined ? { reason: 'under-way' } : this.#takeover.recoverable();
  }
  recover(): RecoveryRefusal | undefined {
    return this.#takeover === undefined ? { reason: 'under-way' } : this.#takeover.recover();
  }
}
