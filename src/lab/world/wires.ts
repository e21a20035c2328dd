/**
 * The state of the links after a visitor's steps: the partition, and what each link does in each direction.
 * The simulator counts overlapping faults; here the last step on a link wins.
 */
import type { LinkId, TransportEvent } from '../../net/transport.ts';
import type { SyncChecker } from '../../sim/checker.ts';
import type { Shape } from '../../sim/sync/plan.ts';
import type { World } from '../../sim/sync/world.ts';
import type { Action, DeviceIndex, LinkState } from '../../recording/experiment.ts';
import type { LinkChange } from '../../recording/recording.ts';
import type { Cast } from './cast.ts';

/** On top of the base latency: enough to be seen, and less than what counts as gone. */
const shapes: Readonly<Record<'slow' | 'lossy', Shape>> = {
  slow: { delayMs: 500, jitterMs: 300 },
  lossy: { loss: 0.4 },
};

interface Wire {
  readonly from: DeviceIndex;
  readonly to: DeviceIndex;
  /** The state that was set for this link alone. */
  state: LinkState;
  isPartitioned: boolean;
  /** The links that `from` considers up: for a moment there may be an old one beside the new. */
  readonly links: Set<LinkId>;
  /** The state that was applied to the network. */
  applied: LinkState;
  shown: LinkChange['state'];
}

type LinkAction = Extract<Action, { type: 'link' }>;

export const waysOf = ({
  from,
  to,
  bothWays,
}: Pick<LinkAction, 'from' | 'to' | 'bothWays'>): readonly (readonly [DeviceIndex, DeviceIndex])[] =>
  bothWays
    ? [
        [from, to],
        [to, from],
      ]
    : [[from, to]];

/** What this module needs of a node. */
interface OnDevice {
  readonly node: { readonly index: DeviceIndex };
}

export class Wires implements SyncChecker {
  readonly invariant = 'the links of an experiment';
  readonly changes: LinkChange[] = [];
  readonly #world: Pick<World, 'network' | 'nowMs'>;
  readonly #cast: Pick<Cast, 'names' | 'atEnd'>;
  readonly #wires: readonly Wire[];
  /** The condition of a link that no step has changed. */
  #weather: Shape | undefined;

  constructor(world: Pick<World, 'network' | 'nowMs'>, cast: Pick<Cast, 'names' | 'atEnd'>) {
    this.#world = world;
    this.#cast = cast;
    const devices = cast.names.map((_, device) => device);
    this.#wires = devices.flatMap(from =>
      devices.flatMap((to): Wire[] =>
        from === to
          ? []
          : [
              {
                from,
                to,
                state: 'whole',
                isPartitioned: false,
                links: new Set(),
                applied: 'whole',
                shown: 'none',
              },
            ],
      ),
    );
  }

  weather(shape: Shape): void {
    this.#weather = shape;
    for (const wire of this.#wires) this.#world.network.shape(wire.from, wire.to, shape, wire);
  }

  // ── What a visitor does ───────────────────────────────────────────────────────────────────────────────────

  part(groups: readonly (readonly DeviceIndex[])[]): void {
    const groupOf = (device: DeviceIndex) => groups.findIndex(group => group.includes(device));
    for (const wire of this.#wires) {
      const [mine, theirs] = [groupOf(wire.from), groupOf(wire.to)];
      wire.isPartitioned = mine !== -1 && theirs !== -1 && mine !== theirs;
      this.#apply(wire);
    }
  }
  set(from: DeviceIndex, to: DeviceIndex, state: LinkState): void {
    const wire = this.#wire(from, to);
    if (wire === undefined) return;
    wire.state = state;
    this.#apply(wire);
  }
  heal(): void {
    for (const wire of this.#wires) {
      wire.isPartitioned = false;
      wire.state = 'whole';
      this.#apply(wire);
    }
  }

  /**
   * Makes `device` Byzantine: towards these devices a second node, `twin`, acts in its name; towards all
   * others it acts itself.
   */
  deceive(device: DeviceIndex, twin: number, believers: readonly DeviceIndex[]): void {
    const { network } = this.#world;
    const cut = (a: number, b: number): void => {
      network.cut(a, b);
      network.cut(b, a);
    };
    cut(device, twin);
    for (const { from, to } of this.#wires)
      if (from === device) cut(to, believers.includes(to) ? device : twin);
  }

  #wire(from: DeviceIndex, to: DeviceIndex | undefined): Wire | undefined {
    return this.#wires.find(wire => wire.from === from && wire.to === to);
  }
  #apply(wire: Wire): void {
    const { from, to, applied } = wire;
    const { network } = this.#world;
    const wanted = wire.isPartitioned ? 'cut' : wire.state;
    if (wanted !== applied) {
      if (applied === 'cut') network.mend(from, to);
      else if (applied === 'held') network.unclog(from, to);
      else if (applied !== 'whole') network.unshape(from, to, wire);
      if (wanted === 'cut') network.cut(from, to);
      else if (wanted === 'held') network.clog(from, to);
      else if (wanted !== 'whole') network.shape(from, to, { ...this.#weather, ...shapes[wanted] }, wire);
      else if (this.#weather !== undefined) network.shape(from, to, this.#weather, wire);
      wire.applied = wanted;
    }
    this.#show(wire);
  }

  // ── What becomes of the links ─────────────────────────────────────────────────────────────────────────────

  received({ node }: OnDevice, event: TransportEvent): void {
    if (event.type !== 'link-up' && event.type !== 'link-down') return;
    const wire = this.#wire(node.index, this.#cast.atEnd(event.linkId));
    if (wire === undefined) return;
    if (event.type === 'link-up') wire.links.add(event.linkId);
    else wire.links.delete(event.linkId);
    this.#show(wire);
  }
  stopped({ node }: OnDevice): void {
    for (const wire of this.#wires)
      if (wire.from === node.index) {
        wire.links.clear();
        this.#show(wire);
      }
  }
  #show(wire: Wire): void {
    const { from, to, applied, links } = wire;
    const state = applied === 'cut' || links.size > 0 ? applied : 'none';
    if (state === wire.shown) return;
    wire.shown = state;
    this.changes.push({ from, to, atMs: this.#world.nowMs, state });
  }
}
