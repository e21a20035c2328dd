/**
 * The links of an open space, as one object for its whole life. The mesh behind it is created when
 * the space first goes online, and again for each key. While there is none, nobody is linked. If its
 * code does not load, the servers count as unreachable until a retry succeeds.
 */
import { Listeners } from '../../base/listeners.ts';
import { Counters } from '../../base/trace.ts';
import type { Lane, LinkId, SendResult, Transport, TransportEvent } from '../../net/transport.ts';
import type { Mesh, Route } from '../../net/webrtc/mesh.ts';
import { Jobs, type JobSystem } from './jobs.ts';
import { PeerConditions } from './peer-conditions.ts';
import { TransientFailure } from './failures.ts';

/** The links in one room. */
export type RoomMesh = Transport &
  Pick<Mesh, 'tick' | 'routeOf' | 'sendNote' | 'setOnline' | 'setLink' | 'refusals'> &
  Partial<Pick<Mesh, 'isClear' | 'leftOnOutbox' | 'checkLinks' | 'setLocal' | 'askMailbox' | 'conditioner'>>;

interface Stay<Inner> {
  readonly create: () => Promise<Inner>;
  readonly jobs: Jobs;
  creating?: Promise<Inner> | undefined;
  isRetrying?: true;
}

export class RenewableMesh<Inner extends RoomMesh = RoomMesh> implements Transport {
  protected inner: Inner | undefined;
  protected isOnline = false;
  readonly conditions = new PeerConditions();
  #isLocalOn = false;
  readonly #system: JobSystem;
  readonly #subscribers = new Listeners<[event: TransportEvent]>();
  readonly #failures = new Counters();
  readonly #present = new Set<LinkId>();
  #stay: Stay<Inner> | undefined;

  constructor(system: JobSystem) {
    this.#system = system;
  }

  get refusals(): Counters {
    return this.inner?.refusals ?? this.#failures;
  }
  /** The other sessions in the room, linked or not. */
  get present(): ReadonlySet<LinkId> {
    return this.#present;
  }

  send(linkId: LinkId, lane: Lane, bytes: Uint8Array): SendResult {
    return this.inner?.send(linkId, lane, bytes) ?? { ok: false, reason: 'closed' };
  }
  isClear(linkId: LinkId): boolean {
    return this.inner?.isClear?.(linkId) === true;
  }
  leftOnOutbox(linkId: LinkId, frame: Uint8Array): void {
    this.inner?.leftOnOutbox?.(linkId, frame);
  }
  drop(linkId: LinkId, reason: string): void {
    this.inner?.drop(linkId, reason);
  }
  dial(session: LinkId): void {
    this.inner?.dial(session);
  }
  sendNote(to: LinkId, text: string): void {
    if (!this.conditions.stops(to)) this.inner?.sendNote(to, text);
  }
  async askMailbox(server: string, request: Uint8Array): Promise<Uint8Array | undefined> {
    return this.conditions.stops() ? undefined : this.inner?.askMailbox?.(server, request);
  }
  routeOf(linkId: LinkId): Route | undefined {
    return this.inner?.routeOf(linkId);
  }
  setLink(linkId: LinkId, on: boolean): void {
    this.inner?.setLink(linkId, on);
  }
  checkLinks(): void {
    this.inner?.checkLinks?.();
  }
  tick(): void {
    this.inner?.tick();
  }
  subscribe(notify: (event: TransportEvent) => void): () => void {
    return this.#subscribers.subscribe(notify);
  }

  /** As `Mesh.setLocal`. */
  setLocal(isOn: boolean): void {
    this.#isLocalOn = isOn;
    this.inner?.setLocal?.(isOn);
  }
  setOnline(online: boolean): void {
    const stay = this.#stay;
    this.isOnline = online;
    this.inner?.setOnline(online);
    if (!(online || this.#isLocalOn) || stay === undefined) return;
    // Back online is a good moment to try, regardless of the backoff.
    if (stay.isRetrying) void stay.jobs.attempt('loading the links', () => this.created());
    else void stay.jobs.retry('loading the links', () => this.created());
    stay.isRetrying = true;
  }

  /** The next `setOnline` creates another mesh. */
  renew(create: () => Promise<Inner>): void {
    this.leave();
    this.#stay = { create, jobs: new Jobs(this.#system) };
  }
  /** Ends every link and leaves the room. Subscribers stay. */
  leave(): void {
    this.inner?.close();
    this.#stay?.jobs.cancel();
    this.#stay = this.inner = undefined;
    this.#present.clear();
    this.conditions.forgetLinks();
  }
  close(): void {
    this.leave();
    this.#subscribers.clear();
  }

  /** The mesh of the present room, once its code has loaded. */
  created(): Promise<Inner> {
    const stay = this.#stay;
    if (stay === undefined) return Promise.reject(new TransientFailure('this replica has left the room'));
    return (stay.creating ??= stay.create().then(
      inner => {
        if (stay === this.#stay) this.#adopt(inner, stay);
        else inner.close();
        return inner;
      },
      (error: unknown) => {
        stay.creating = undefined;
        this.#failures.add('links did not load');
        if (stay === this.#stay) this.notify({ type: 'signaling', state: 'unreachable' });
        throw error;
      },
    ));
  }
  #adopt(inner: Inner, stay: Stay<Inner>): void {
    this.inner = inner;
    inner.subscribe(event => {
      // Late events of an earlier room must not reach the replica of the next.
      if ((this.#stay ?? stay) !== stay) return;
      if (event.type === 'met') this.#present[event.isMet ? 'add' : 'delete'](event.session);
      // Before any subscriber learns of the link, and so before a greeting leaves on it.
      if (event.type === 'link-up' && event.replicaId !== undefined)
        this.conditions.linkUp(inner, event.replicaId, event.linkId);
      this.notify(event);
    });
    inner.setLocal?.(this.#isLocalOn);
    inner.setOnline(this.isOnline);
  }

  protected notify(event: TransportEvent): void {
    this.#subscribers.notify(event);
  }
}
