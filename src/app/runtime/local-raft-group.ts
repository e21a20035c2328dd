/**
 * The screens' access to the space's Raft group, which orders bookings. It loads the Raft code after the
 * first page is shown, and answers from the replicated record of decisions until then.
 */
import type { DeviceId } from '../../base/ids.ts';
import { Listeners } from '../../base/listeners.ts';
import type { RaftGroupClient, WishState } from '../../replica/raft-group/client.ts';
import type { RaftGroupView, RecoveryRefusal } from '../../replica/raft-group/view.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { whenLoaded } from '../chunks.ts';
import type { ValuesSession } from '../session/document-session.ts';
import type { PersonSession, RaftGroupSession } from '../session/raft-group-session.ts';
import type { RaftGroupServices } from './raft-group-services.ts';

/** A busy page may never be idle. */
const idleWaitMs = 2000;

export class LocalRaftGroup implements RaftGroupSession {
  readonly #runtime: SpaceRuntime;
  readonly #own: readonly DeviceId[];
  readonly #subscribers = new Listeners();
  readonly #join: () => Promise<RaftGroupServices>;
  readonly #nameOf: (deviceId: DeviceId) => string;
  #joined: RaftGroupServices | undefined;

  constructor(
    runtime: SpaceRuntime,
    catalogue: ValuesSession,
    sessionChanged: () => void,
    nameOf: (deviceId: DeviceId) => string,
  ) {
    this.#nameOf = nameOf;
    this.#runtime = runtime;
    this.#own = [runtime.replica.deviceId];
    this.#join = async () => {
      const code = await whenLoaded('raftGroup');
      return (this.#joined ??= new code.RaftGroupServices(
        runtime,
        catalogue,
        this.#subscribers,
        sessionChanged,
      ));
    };
  }

  /**
   * Loads and joins the Raft group, at a moment when that does not delay the page's drawing or its first
   * text. A reader is no member, and only reads the record of decisions.
   */
  begin(): void {
    const loadNow = (): void => void this.#join();
    if ('requestIdleCallback' in globalThis) requestIdleCallback(loadNow, { timeout: idleWaitMs });
    else setTimeout(loadNow);
  }

  /** Resolves once the services are loaded. Until then `decisionOf` knows no decision. */
  async decisions(): Promise<RaftGroupServices['known']> {
    return (await this.#join()).known;
  }

  /** The replicated store, lease locks and bookings; undefined until the client is loaded. */
  get client(): RaftGroupClient | undefined {
    return this.#joined?.client;
  }
  /**
   * Of the Raft group's own state, returns only what this disk has too, so that a decision that was shown
   * outlives a crash.
   */
  decisionOf(requestId: string): WishState | undefined {
    return this.#joined?.known.decisionOf(requestId);
  }
  hasRoom(resource: string): boolean {
    return this.#runtime.replica.group?.machine?.hasRoom(resource) ?? true;
  }
  owners(resource: string): ReadonlyMap<number, string> {
    return this.#joined?.known.owners(resource) ?? new Map();
  }
  takeTicket(resource: string, done: (requestId: string | undefined) => void): void {
    if (this.#joined?.client === undefined) done(undefined);
    else this.#joined.takeTicket(resource, done);
  }
  heldUntilMs(requestId: string): number | undefined {
    return this.#joined?.heldUntilMs(requestId);
  }
  agreed(requestId: string): number {
    return this.#joined?.decided.agreed(requestId) ?? 0;
  }
  view(): RaftGroupView | undefined {
    return this.#runtime.replica.group?.view();
  }
  subscribe(notify: () => void): () => void {
    return this.#subscribers.subscribe(notify);
  }

  get confirmers(): RaftGroupSession['confirmers'] {
    return this.#joined?.group.confirmers;
  }
  get tabInTheWay(): RaftGroupSession['tabInTheWay'] {
    return this.#joined?.group.tabInTheWay;
  }
  get isRestored(): boolean {
    return this.#joined?.takeover.isRestored === true;
  }
  /** The whole space has come from a backup or a vault. */
  async restored(): Promise<void> {
    (await this.#join()).restored();
  }

  get persons(): PersonSession | undefined {
    return this.#joined?.persons;
  }
  async loadPersons(): Promise<PersonSession | undefined> {
    return (await this.#join()).loadPersons();
  }
  get ours(): readonly DeviceId[] {
    return this.persons?.ours ?? this.#own;
  }
  canRelease(device: DeviceId | undefined): boolean {
    return device !== undefined && !this.ours.includes(device) && this.#joined?.canRelease(device) === true;
  }
  tracesOf(requests: Parameters<RaftGroupSession['tracesOf']>[0]): readonly string[] {
    return this.persons?.tracesOf(requests, this.#nameOf) ?? [];
  }

  recoverable(): RecoveryRefusal | undefined {
    return this.#joined === undefined ? { reason: 'under-way' } : this.#joined.takeover.recoverable();
  }
  async takeOver(lost?: readonly DeviceId[]): Promise<RecoveryRefusal | undefined> {
    return (await this.#join()).takeover.takeOver(lost);
  }
}
