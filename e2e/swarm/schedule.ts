/** What a seed decides: who does what when, and which faults happen. Times are from the start of the run. */
import { SeededRandom } from '../../src/base/random.ts';

const networkKinds = ['switch', 'partition', 'bridge', 'one-way', 'slow'] as const;
/** These never overlap each other: a page cannot load while its server is down. */
export const processKinds = ['reload', 'crash', 'freeze', 'server'] as const;
export const faultKinds = [...networkKinds, ...processKinds] as const;
export type FaultKind = (typeof faultKinds)[number];

export const cards = ['Lantern', 'Rope', 'Charts', 'Anchor'];
export const columns = ['To do', 'Doing', 'Done'];
export const answers = ['North', 'South', 'West'];
export const counters = ['Apples', 'Pears'];
const tags = ['', 'deck', 'safety', 'deck, safety'];

export interface Plan {
  readonly peers: number;
  readonly seconds: number;
  readonly seed: number;
  readonly faults: readonly FaultKind[];
}

export type Action =
  | { readonly type: 'type'; readonly word: string; readonly at: 'Home' | 'End' }
  | { readonly type: 'move'; readonly card: string; readonly column: string }
  | { readonly type: 'tag'; readonly card: string; readonly tags: string }
  | { readonly type: 'vote'; readonly answer: string }
  | { readonly type: 'count'; readonly counter: string; readonly amount: 1 | -1 }
  | { readonly type: 'book'; readonly slot: string };

export interface Step {
  readonly atMs: number;
  readonly peer: number;
  readonly action: Action;
}

export interface Fault {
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

export interface Schedule {
  readonly steps: readonly Step[];
  readonly faults: readonly Fault[];
  readonly slots: readonly string[];
}

/** A larger swarm does not act more often in all, since the machine is what limits it. */
const actionEveryMs = 500;
const peerActsEveryMsMin = 2500;
const contestsMax = 40;

export const nameOf = (peer: number): string => `Peer ${String(peer + 1)}`;

class Dice extends SeededRandom {
  pick<Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)] as Item;
  }
  shuffled<Item>(items: readonly Item[]): Item[] {
    const ranked = items.map(item => ({ item, rank: this.fraction() }));
    return ranked.sort((a, b) => a.rank - b.rank).map(({ item }) => item);
  }
}

export function scheduleOf(plan: Plan): Schedule {
  const dice = (label: string): Dice => new Dice(`${String(plan.seed)}/${label}`);
  const faults = [
    ...faultsOf(plan, networkKinds, dice('network')),
    ...faultsOf(plan, processKinds, dice('process')),
  ].sort((a, b) => a.fromMs - b.fromMs);
  const contests = contestsOf(plan, dice('contests'));
  const steps = [...editsOf(plan, dice('edits')), ...contests.flat()].sort((a, b) => a.atMs - b.atMs);
  return { steps, faults, slots: contests.map((_steps, at) => slotOf(at)) };
}

const everyone = ({ peers }: Plan): number[] => Array.from({ length: peers }, (_, peer) => peer);
const slotOf = (at: number): string => `Boat ${String(at + 1).padStart(2, '0')}`;

function editsOf(plan: Plan, dice: Dice): Step[] {
  const everyMs = Math.max(peerActsEveryMsMin, actionEveryMs * plan.peers);
  return everyone(plan).flatMap(peer => {
    const steps: Step[] = [];
    for (
      let atMs = dice.below(everyMs);
      atMs < plan.seconds * 1000;
      atMs += everyMs / 2 + dice.below(everyMs)
    ) {
      const word = `p${String(peer + 1)}w${String(steps.length)}`;
      const typing: Action = { type: 'type', word, at: dice.pick(['Home', 'End'] as const) };
      const counting: Action = {
        type: 'count',
        counter: dice.pick(counters),
        amount: dice.pick([1, 1, -1] as const),
      };
      const action = dice.pick<Action>([
        typing,
        typing,
        counting,
        counting,
        { type: 'move', card: dice.pick(cards), column: dice.pick(columns) },
        { type: 'tag', card: dice.pick(cards), tags: dice.pick(tags) },
        { type: 'vote', answer: dice.pick(answers) },
      ]);
      steps.push({ atMs, peer, action });
    }
    return steps;
  });
}

/** Three peers want one place at once. */
function contestsOf(plan: Plan, dice: Dice): Step[][] {
  const count = Math.min(contestsMax, Math.floor(plan.seconds / 4));
  return Array.from({ length: count }, (_, at) => {
    const atMs = Math.floor(((at + 0.5) * plan.seconds * 1000) / count);
    const action = { type: 'book', slot: slotOf(at) } as const;
    return dice
      .shuffled(everyone(plan))
      .slice(0, 3)
      .map(peer => ({ atMs, peer, action }));
  });
}

/** One after another, with a calm between them. Every kind has its turn before one repeats. */
function faultsOf(plan: Plan, family: readonly FaultKind[], dice: Dice): Fault[] {
  const kinds = family.filter(kind => plan.faults.includes(kind));
  const faults: Fault[] = [];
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
export function aimed(fault: Fault, leader: number | undefined): Fault {
  const { hitsLeader, peers, bridge } = fault;
  if (!hitsLeader || leader === undefined || leader === bridge || peers.includes(leader)) return fault;
  return { ...fault, peers: peers.map((peer, at) => (at === 0 ? leader : peer)) };
}

export function describeFault({ kind, peers, bridge }: Fault): string {
  const names = peers.map(nameOf).join(', ');
  const sentences: Record<FaultKind, string> = {
    switch: `${names} is switched off`,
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

export function describeAction(action: Action): string {
  switch (action.type) {
    case 'type':
      return `types ${action.word}`;
    case 'move':
      return `moves ${action.card} to ${action.column}`;
    case 'tag':
      return `sets the tags of ${action.card} to "${action.tags}"`;
    case 'vote':
      return `presses ${action.answer}`;
    case 'count':
      return `counts ${action.counter} ${action.amount > 0 ? 'up' : 'down'}`;
    case 'book':
      return `books ${action.slot}`;
  }
}
