/** What a seed decides: when each peer acts, and which faults happen. Times are from the start of the run. */
import { SeededRandom } from '../../base/random.ts';
import { nameOf } from '../peer.ts';

const networkKinds = ['offline', 'partition', 'bridge', 'one-way', 'slow'] as const;
/** These never overlap each other: a page may need the server to load. */
export const processKinds = ['reload', 'crash', 'freeze', 'server'] as const;
export const faultKinds = [...networkKinds, ...processKinds] as const;
/** The faults of a schedule. `bridge` is a partition with one peer on both sides, and `server` the server's death. */
export type FaultKind = (typeof faultKinds)[number];

export interface Plan {
  readonly peers: number;
  readonly seconds: number;
  readonly seed: number;
  readonly faults: readonly FaultKind[];
}

export interface PlannedFault {
  readonly kind: FaultKind;
  readonly fromMs: number;
  readonly toMs: number;
  /** Who is hit: one peer, or one side of a partition. Nobody for `server`. */
  readonly peers: readonly number[];
  /** The peer that reaches both sides of a `bridge`. */
  readonly bridge?: number;
  /** The leader at its start replaces the first of `peers`. Chance alone would seldom cause an election. */
  readonly hitsLeader: boolean;
}

/** A peer acts. `step` counts its turns from 0. */
export interface Turn {
  readonly atMs: number;
  readonly peer: number;
  readonly step: number;
}

/** More peers do not act more often in all, since the machine is what limits them. */
const actionEveryMs = 500;
const peerActsEveryMsMin = 2500;

export class Dice extends SeededRandom {
  pick<Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)] as Item;
  }
  shuffled<Item>(items: readonly Item[]): Item[] {
    const ranked = items.map(item => ({ item, rank: this.fraction() }));
    return ranked.sort((a, b) => a.rank - b.rank).map(({ item }) => item);
  }
}

export const diceOf = ({ seed }: Plan, label: string): Dice => new Dice(`${String(seed)}/${label}`);

export const everyone = ({ peers }: Plan): number[] => Array.from({ length: peers }, (_, peer) => peer);

export function turnsOf(plan: Plan): Turn[] {
  const dice = diceOf(plan, 'turns');
  const everyMs = Math.max(peerActsEveryMsMin, actionEveryMs * plan.peers);
  return everyone(plan).flatMap(peer => {
    const turns: Turn[] = [];
    for (
      let atMs = dice.below(everyMs);
      atMs < plan.seconds * 1000;
      atMs += everyMs / 2 + dice.below(everyMs)
    )
      turns.push({ atMs, peer, step: turns.length });
    return turns;
  });
}

export function faultsOf(plan: Plan): PlannedFault[] {
  return [
    ...familyOf(plan, networkKinds, diceOf(plan, 'network')),
    ...familyOf(plan, processKinds, diceOf(plan, 'process')),
  ].sort((a, b) => a.fromMs - b.fromMs);
}

/** One after another, with a calm between them. Every kind has its turn before one repeats. */
function familyOf(plan: Plan, family: readonly FaultKind[], dice: Dice): PlannedFault[] {
  const kinds = family.filter(kind => plan.faults.includes(kind));
  const faults: PlannedFault[] = [];
  let waiting: FaultKind[] = [];
  let fromMs = 1000 + dice.below(3000);
  while (fromMs < plan.seconds * 1000 - 3000) {
    if (waiting.length === 0) waiting = dice.shuffled(kinds);
    const kind = waiting.pop();
    if (kind === undefined) break;
    // Links are given up after 10 s, so some faults outlast them.
    const lastsMs = kind === 'reload' ? 0 : 3000 + dice.below(10_000);
    const toMs = Math.min(plan.seconds * 1000, fromMs + lastsMs);
    const [first = 0, ...others] = dice.shuffled(everyone(plan));
    const side = others.slice(0, 1 + dice.below(Math.floor(plan.peers / 2)));
    const hit = kind === 'partition' || kind === 'bridge' ? side.sort((a, b) => a - b) : [first];
    faults.push({
      kind,
      fromMs,
      toMs,
      peers: kind === 'server' ? [] : hit,
      hitsLeader: dice.below(3) === 0,
      ...(kind === 'bridge' && { bridge: first }),
    });
    fromMs = toMs + 3000 + dice.below(4000);
  }
  return faults;
}

/** The fault as it is made while `leader` leads. */
export function aimed(fault: PlannedFault, leader: number | undefined): PlannedFault {
  const { hitsLeader, peers, bridge } = fault;
  if (!hitsLeader || leader === undefined || leader === bridge || peers.includes(leader)) return fault;
  return { ...fault, peers: peers.map((peer, at) => (at === 0 ? leader : peer)) };
}

export function describeFault({ kind, peers, bridge }: PlannedFault): string {
  const names = peers.map(nameOf).join(', ');
  const sentences: Record<FaultKind, string> = {
    offline: `${names} is offline`,
    partition: `partition: ${names} | the others`,
    bridge: `only ${nameOf(bridge ?? 0)} links ${names} with the others`,
    'one-way': `nobody hears ${names}`,
    slow: `the links of ${names} are slow`,
    reload: `${names} reloads`,
    crash: `${names} crashes`,
    freeze: `${names} is frozen`,
    server: 'the server is down',
  };
  return sentences[kind];
}
