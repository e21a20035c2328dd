/**
 * What is wrong with the link to each peer: the sum of this tab's own switches, and of the faults that a test
 * or the playground has put into the network. It belongs to the peer, so it also holds for the link of that
 * peer's next session, from before the first greeting.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { Condition } from '../../net/condition.ts';
import type { Conditioner, Direction } from '../../net/conditioner.ts';
import type { LinkId } from '../../net/transport.ts';

type Impairment = Pick<Condition, 'cut' | 'delayMs' | 'loss'>;
export type LinkConditions = Readonly<Record<Direction, Partial<Impairment>>>;

export interface ConditionedMesh {
  setLink(linkId: LinkId, on: boolean): void;
  /** A network in memory can only cut. */
  readonly conditioner?: Pick<Conditioner, 'set'>;
}

interface KnownLink {
  readonly linkId: LinkId;
  readonly mesh: ConditionedMesh;
  applied: Readonly<Record<Direction, Impairment>>;
}

const clear = { cut: false, delayMs: 0, loss: 0 };

export class PeerConditions {
  /** This tab's own. Call `changed` when either of these answers differently. */
  switchesOf = (_peer: ReplicaId): Partial<Omit<Impairment, 'loss'>> | undefined => undefined;
  /** Without a peer: for the server's mailbox, and for sessions that have never had a link. */
  faultsOf = (_peer: ReplicaId | undefined): LinkConditions | undefined => undefined;
  /** Each peer's last link. One that is down is restored too, and that dials it. */
  readonly #links = new Map<ReplicaId, KnownLink>();

  changed(): void {
    for (const [peer, link] of this.#links) this.#apply(peer, link);
  }

  linkUp(mesh: ConditionedMesh, peer: ReplicaId, linkId: LinkId): void {
    const known = this.#links.get(peer);
    const link = known?.linkId === linkId ? known : { linkId, mesh, applied: { in: clear, out: clear } };
    this.#links.set(peer, link);
    this.#apply(peer, link);
  }
  /** Their mesh has closed. */
  forgetLinks(): void {
    this.#links.clear();
  }

  /** Whether a fault stops what is sent through the server to this session, or else to its mailbox. */
  stops(session?: LinkId): boolean {
    const [peer] = [...this.#links].find(([, { linkId }]) => linkId === session) ?? [];
    return this.faultsOf(peer)?.out.cut === true;
  }

  #sum(peer: ReplicaId, direction: Direction): Impairment {
    const own = { ...clear, ...this.switchesOf(peer) };
    const { cut, delayMs, loss } = { ...clear, ...this.faultsOf(peer)?.[direction] };
    return { cut: cut || own.cut, delayMs: delayMs + own.delayMs, loss };
  }

  #apply(peer: ReplicaId, link: KnownLink): void {
    const { linkId, mesh, applied: before } = link;
    const now = { in: this.#sum(peer, 'in'), out: this.#sum(peer, 'out') };
    if (JSON.stringify(now) === JSON.stringify(before)) return;
    link.applied = now;
    // The switch also discards what waits, or dials a link that was given up.
    if (now.in.cut && now.out.cut) mesh.setLink(linkId, false);
    else if (!now.in.cut && !now.out.cut && (before.in.cut || before.out.cut)) mesh.setLink(linkId, true);
    for (const direction of ['in', 'out'] as const) mesh.conditioner?.set(linkId, direction, now[direction]);
  }
}
