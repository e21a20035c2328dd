/**
 * The network view's fault controls ("levers") for this tab's links, and the links' traffic statistics. A
 * control is set per peer. A peer that returns in a new session has a new link, and keeps its setting.
 */
import type { ReplicaId } from '../../base/ids.ts';
import { Listeners } from '../../base/listeners.ts';
import type { TraceRing } from '../../base/trace.ts';
import type { Condition } from '../../net/condition.ts';
import type { Direction } from '../../net/conditioner.ts';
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
  'subscribe' | 'setCondition' | 'setLink' | 'traffic' | 'routeOf' | 'servers' | 'iceServers' | 'tape'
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

export type LinkConditions = Readonly<Record<Direction, Pick<Condition, 'cut' | 'delayMs' | 'loss'>>>;

export class NetworkLevers implements NetworkSession {
  readonly #session: { readonly replica: Known };
  readonly #mesh: Levers;
  readonly #trace: Pick<TraceRing, 'subscribe' | 'events'>;
  readonly #cut = new Set<ReplicaId>();
  /** While a lecture's room is partitioned: the only peers whose links pass traffic. */
  #company: ReadonlySet<ReplicaId> | undefined;
  /** Each peer's last link. A link that is down can be switched too, and that dials it. */
  readonly #linkIds = new Map<ReplicaId, LinkId>();
  readonly #ends = new Map<LinkId, ReplicaId>();
  readonly #tickSubscribers = new Listeners();
  readonly #delays = new Map<ReplicaId, number>();
  readonly #conditions = new Map<ReplicaId, LinkConditions>();

  /** Create it before the object that sends on the mesh starts to listen. */
  constructor(
    session: { readonly replica: Known },
    mesh: Levers,
    trace: Pick<TraceRing, 'subscribe' | 'events'>,
  ) {
    this.#session = session;
    this.#mesh = mesh;
    this.#trace = trace;
    mesh.subscribe(event => {
      if (event.type === 'link-up' && event.replicaId !== undefined)
        this.#linkUp(event.linkId, event.replicaId);
    });
  }

  setLink(peer: ReplicaId, on: boolean): void {
    if (on) this.#cut.delete(peer);
    else this.#cut.add(peer);
    const linkId = this.#linkIds.get(peer);
    if (linkId === undefined) return;
    this.#mesh.setLink(linkId, this.#isOn(peer));
    this.#applyConditions(peer, linkId);
  }

  /** Returns the peers whose links it has switched. */
  keepTo(company: ReadonlySet<ReplicaId> | undefined): readonly { peer: ReplicaId; on: boolean }[] {
    const linked = [...this.#linkIds];
    const before = linked.map(([peer]) => this.#isOn(peer));
    this.#company = company;
    return linked.flatMap(([peer, linkId], at) => {
      const on = this.#isOn(peer);
      if (on === before[at]) return [];
      this.#mesh.setLink(linkId, on);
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
    const linkId = this.#linkIds.get(peer);
    if (linkId !== undefined) this.#applyConditions(peer, linkId);
  }

  /** Faults of the network itself, as the playground makes them. Unlike a switch, they are not shown as ours. */
  setConditions(peer: ReplicaId, conditions: LinkConditions): void {
    const before = this.#conditions.get(peer);
    this.#conditions.set(peer, conditions);
    const linkId = this.#linkIds.get(peer);
    if (linkId === undefined) return;
    const isCut = (link: LinkConditions | undefined): boolean =>
      link !== undefined && (link.in.cut || link.out.cut);
    // This also dials a link that was given up.
    if (isCut(before) && !isCut(conditions)) this.#mesh.setLink(linkId, this.#isOn(peer));
    this.#applyConditions(peer, linkId);
  }
  /** The network's faults and our own controls add up. */
  #applyConditions(peer: ReplicaId, linkId: LinkId): void {
    for (const direction of ['in', 'out'] as const) {
      const { cut = false, delayMs = 0, loss = 0 } = this.#conditions.get(peer)?.[direction] ?? {};
      const sum = { cut: cut || !this.#isOn(peer), delayMs: delayMs + (this.#delays.get(peer) ?? 0), loss };
      this.#mesh.setCondition(linkId, sum, direction);
    }
  }

  /**
   * Runs before anything is sent on the link: a hello on a link that is cut here would make it look up at the
   * other end. The controls know the link from the handshake on. The replica knows it only once it has
   * received from the peer, which never happens on a cut link.
   */
  #linkUp(linkId: LinkId, peer: ReplicaId): void {
    this.#linkIds.set(peer, linkId);
    this.#ends.set(linkId, peer);
    if (!this.#isOn(peer)) this.#mesh.setLink(linkId, false);
    this.#applyConditions(peer, linkId);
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
