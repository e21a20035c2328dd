/**
 * The network view's fault controls ("levers") for this tab's links, and the links' traffic statistics. A
 * control is set per peer. A peer that returns in a new session has a new link, and keeps its setting.
 */
import type { ReplicaId } from '../../base/ids.ts';
import { Listeners } from '../../base/listeners.ts';
import type { TraceRing } from '../../base/trace.ts';
import type { LinkId } from '../../net/transport.ts';
import type { Replica } from '../../replica/replica.ts';
import type {
  LastMinute,
  LinkReading,
  NetworkReading,
  NetworkSession,
  PassedBatch,
} from '../session/network-session.ts';
import type { LazyMesh } from './lazy-mesh.ts';

type Levers = Pick<
  LazyMesh,
  'subscribe' | 'conditions' | 'traffic' | 'routeOf' | 'servers' | 'iceServers' | 'tape'
>;
type Known = Pick<
  Replica,
  | 'replicaId'
  | 'clock'
  | 'fingerprint'
  | 'linkOf'
  | 'peerClocks'
  | 'peerRoots'
  | 'durableRoot'
  | 'members'
  | 'tabIndex'
>;

export class NetworkLevers implements NetworkSession {
  readonly #session: { readonly replica: Known };
  readonly #mesh: Levers;
  readonly #trace: Pick<TraceRing, 'subscribe' | 'events'>;
  readonly #cut = new Set<ReplicaId>();
  /** While a lecture's room is partitioned: the only peers whose links pass traffic. */
  #company: ReadonlySet<ReplicaId> | undefined;
  /** Each peer's last link, under whose name the tape has its switches. */
  readonly #linkIds = new Map<ReplicaId, LinkId>();
  readonly #ends = new Map<LinkId, ReplicaId>();
  readonly #tickSubscribers = new Listeners();
  readonly #delays = new Map<ReplicaId, number>();

  /** Create it before the object that sends on the mesh starts to listen. */
  constructor(
    session: { readonly replica: Known },
    mesh: Levers,
    trace: Pick<TraceRing, 'subscribe' | 'events'>,
  ) {
    this.#session = session;
    this.#mesh = mesh;
    this.#trace = trace;
    mesh.conditions.switchesOf = peer => ({ cut: !this.#isOn(peer), delayMs: this.#delays.get(peer) ?? 0 });
    mesh.subscribe(event => {
      if (event.type === 'link-up' && event.replicaId !== undefined)
        this.#linkUp(event.linkId, event.replicaId);
    });
  }

  setLink(peer: ReplicaId, on: boolean): void {
    if (on) this.#cut.delete(peer);
    else this.#cut.add(peer);
    const linkId = this.#linkIds.get(peer);
    this.#mesh.conditions.changed();
    if (linkId !== undefined) this.#mesh.tape.switched(linkId, this.#isOn(peer));
  }

  /** Returns the peers whose links it has switched. */
  keepTo(company: ReadonlySet<ReplicaId> | undefined): readonly { peer: ReplicaId; on: boolean }[] {
    const linked = [...this.#linkIds];
    const before = linked.map(([peer]) => this.#isOn(peer));
    this.#company = company;
    this.#mesh.conditions.changed();
    return linked.flatMap(([peer, linkId], at) => {
      const on = this.#isOn(peer);
      if (on === before[at]) return [];
      this.#mesh.tape.switched(linkId, on);
      return [{ peer, on }];
    });
  }
  /** The peers whose links are cut or delayed here. */
  get faultyLinks(): ReplicaId[] {
    return [...new Set([...this.#cut, ...this.#delays.keys()])];
  }
  get hasCutLink(): boolean {
    return this.#cut.size > 0 || this.#company !== undefined;
  }
  #isOn(peer: ReplicaId): boolean {
    return !this.#cut.has(peer) && this.#company?.has(peer) !== false;
  }

  setDelay(peer: ReplicaId, delayMs: number): void {
    if (delayMs === 0) this.#delays.delete(peer);
    else this.#delays.set(peer, delayMs);
    this.#mesh.conditions.changed();
  }

  /** The replica knows a link only once it has received from the peer, which never happens on a cut one. */
  #linkUp(linkId: LinkId, peer: ReplicaId): void {
    this.#linkIds.set(peer, linkId);
    this.#ends.set(linkId, peer);
    if (!this.#isOn(peer)) this.#mesh.tape.switched(linkId, false);
  }

  read(): NetworkReading {
    const { replica } = this.#session;
    const clocks = new Map(replica.peerClocks());
    const links = new Map<ReplicaId, LinkReading>();
    for (const peer of clocks.keys()) {
      const linkId = replica.linkOf(peer);
      const route = linkId === undefined ? undefined : this.#mesh.routeOf(linkId);
      const traffic = linkId === undefined ? undefined : this.#mesh.traffic(linkId);
      // A link across a cut proves itself like any other, and then delivers nothing.
      if (route === undefined || traffic === undefined || traffic.inBytes === 0) continue;
      links.set(peer, {
        ...(route === 'direct' ? {} : { relayed: route }),
        ...traffic,
        delayMs: this.#delays.get(peer) ?? 0,
      });
    }
    const members = [...replica.members()];
    const ids = members.map(({ replicaId }) => replicaId);
    return {
      ...{ fingerprint: replica.fingerprint(), clock: replica.clock, clocks, links },
      roots: new Map(replica.peerRoots()).set(replica.replicaId, replica.durableRoot),
      neighbours: new Map(
        members.map(({ replicaId, neighbours }) => [
          replicaId,
          ids.filter(id => neighbours.some(prefix => id.startsWith(prefix))),
        ]),
      ),
      tabIndexes: new Map([replica, ...members].map(({ replicaId, tabIndex }) => [replicaId, tabIndex])),
    };
  }

  lastMinute(): LastMinute {
    return { passed: this.#mesh.tape.entries(), traced: this.#trace.events(), ends: this.#ends };
  }

  iceServers(): readonly RTCIceServer[] {
    return this.#mesh.iceServers();
  }

  servers(): readonly string[] {
    return this.#mesh.servers();
  }

  subscribeTicks(notify: () => void): () => void {
    return this.#tickSubscribers.subscribe(notify);
  }
  tick(): void {
    this.#tickSubscribers.notify();
  }

  subscribeBatches(notify: (passed: PassedBatch) => void): () => void {
    return this.#trace.subscribe(({ event }) => {
      if (event.type === 'batch-sent') notify({ type: 'out', peer: event.to, author: event.replicaId });
      if (event.type === 'batch-received') notify({ type: 'in', peer: event.from, author: event.replicaId });
    });
  }
}
