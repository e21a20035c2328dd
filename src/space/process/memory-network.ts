/**
 * A network between the members of one process. Members of one topic have a link to each other unless
 * a partition or a switch is in the way. A link delivers in order, in a later task; when it is cut,
 * both ends learn that at once and what was under way is lost.
 */
import { Listeners } from '../../base/listeners.ts';
import { Counters } from '../../base/trace.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { LinkId, TransportEvent } from '../../net/transport.ts';
import type { Room } from '../runtime/platform.ts';
import type { RoomMesh } from '../runtime/renewable-mesh.ts';
import { fullMeshMax } from '../../base/limits.ts';

interface End {
  readonly device: string;
  readonly topic: string;
  readonly session: LinkId;
  readonly replicaId: ReplicaId;
  readonly listeners: Listeners<[event: TransportEvent]>;
  /** Each link has a token, by which a message of an earlier link is recognised. */
  readonly links: Map<End, object>;
  readonly cut: Set<LinkId>;
  /** A link that was dropped is made again when either end dials, or in a full mesh at its next tick. */
  readonly dropped: Set<LinkId>;
  isOnline: boolean;
}

export class MemoryNetwork {
  readonly #ends = new Map<LinkId, End>();
  readonly #later: (task: () => void) => unknown;
  #groups: readonly (readonly string[])[] = [];

  /** `later` runs tasks in order, each in a turn of its own. */
  constructor(later: (task: () => void) => unknown) {
    this.#later = later;
  }

  /** Devices reach only those of their group. All that are in no group form one more. */
  partition(groups: readonly (readonly string[])[]): void {
    this.#groups = groups;
    this.#update();
  }

  connect(device: string, { keys: { topic }, session, replicaId }: Room): RoomMesh {
    const end: End = {
      topic,
      session,
      replicaId,
      device,
      listeners: new Listeners(),
      links: new Map(),
      cut: new Set(),
      dropped: new Set(),
      isOnline: false,
    };
    this.#ends.set(end.session, end);
    const change = (run: () => unknown): void => {
      run();
      this.#update();
    };
    return {
      send: (linkId, lane, bytes) => {
        const to = this.#ends.get(linkId);
        const link = to && end.links.get(to);
        if (to === undefined || link === undefined) return { ok: false, reason: 'closed' };
        const event = { type: 'message', linkId: end.session, lane, bytes: bytes.slice() } as const;
        this.#deliver(to, event, () => end.links.get(to) === link || !this.#ends.has(end.session));
        return { ok: true };
      },
      subscribe: notify => end.listeners.subscribe(notify),
      drop: linkId => change(() => end.dropped.add(linkId)),
      dial: linkId =>
        change(() => [end.dropped.delete(linkId), this.#ends.get(linkId)?.dropped.delete(session)]),
      tick: () => {
        const room = () => [...this.#ends.values()].filter(one => one.topic === topic && one.isOnline);
        if (end.dropped.size > 0 && (end.links.size === 0 || room().length <= fullMeshMax))
          change(() => end.dropped.clear());
      },
      setOnline: online => change(() => (end.isOnline = online)),
      setLink: (linkId, on) => change(() => (on ? end.cut.delete(linkId) : end.cut.add(linkId))),
      close: () => {
        change(() => (end.isOnline = false));
        this.#ends.delete(end.session);
      },
      refusals: new Counters(),
      routeOf: () => 'direct',
      // Notes go through signaling servers, and there are none.
      sendNote: () => undefined,
    };
  }

  #update(): void {
    const groupOf = ({ device }: End): number => this.#groups.findIndex(group => group.includes(device));
    const admits = (a: End, b: End): boolean =>
      a.isOnline && !a.cut.has(b.session) && !a.dropped.has(b.session);
    for (const a of this.#ends.values())
      for (const b of this.#ends.values()) {
        const isUp =
          a !== b && a.topic === b.topic && groupOf(a) === groupOf(b) && admits(a, b) && admits(b, a);
        if (isUp === a.links.has(b)) continue;
        if (isUp) a.links.set(b, {});
        else a.links.delete(b);
        const { session: linkId, replicaId } = b;
        this.#deliver(
          a,
          isUp ? { type: 'link-up', linkId, replicaId } : { type: 'link-down', linkId, reason: 'cut' },
        );
      }
  }

  #deliver(end: End, event: TransportEvent, isDue = (): boolean => true): void {
    this.#later(() => {
      if (isDue()) end.listeners.notify(event);
    });
  }
}
