/** What a seed decides: who does what in the app, and when. Times are from the start of the run. */
import { diceOf, everyone, turnsOf, type Dice, type Plan } from '../../src/playwright/chaos/schedule.ts';

export const cards = ['Lantern', 'Rope', 'Charts', 'Anchor'];
export const columns = ['To do', 'Doing', 'Done'];
export const answers = ['North', 'South', 'West'];
export const counters = ['Apples', 'Pears'];
const tags = ['', 'deck', 'safety', 'deck, safety'];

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

export interface Schedule {
  readonly steps: readonly Step[];
  readonly slots: readonly string[];
}

const contestsMax = 40;

export function scheduleOf(plan: Plan): Schedule {
  const contests = contestsOf(plan, diceOf(plan, 'contests'));
  const steps = [...editsOf(plan, diceOf(plan, 'edits')), ...contests.flat()].sort((a, b) => a.atMs - b.atMs);
  return { steps, slots: contests.map((_steps, at) => slotOf(at)) };
}

const slotOf = (at: number): string => `Boat ${String(at + 1).padStart(2, '0')}`;

function editsOf(plan: Plan, dice: Dice): Step[] {
  return turnsOf(plan).map(({ atMs, peer, step }) => {
    const word = `p${String(peer + 1)}w${String(step)}`;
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
    return { atMs, peer, action };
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
