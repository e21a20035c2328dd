/** A story names stamps and says how they compare; a table gives inputs and outputs of one function. */
import { errorMessage } from '../../../src/base/errors.ts';
import {
  eventNode,
  fill,
  grow,
  idNode,
  IntervalTreeClock,
  joinEvents,
  leq,
  maxOf,
  minOf,
  split,
  sum,
  type EventTree,
  type IdTree,
} from '../../../src/clocks/interval-tree-clock.ts';
import { decodeIntervalTreeClock, encodeIntervalTreeClock } from '../../../src/clocks/interval-tree-codec.ts';
import { compare, lineOf, type Difference } from '../stories.ts';

interface Story {
  readonly kind: 'story';
  readonly steps: readonly (readonly string[])[];
  readonly stamps?: Readonly<Record<string, unknown>>;
  readonly leq?: readonly (readonly [string, string, boolean])[];
  readonly joinFails?: readonly (readonly [string, string])[];
}
interface Table {
  readonly kind: 'function';
  readonly function: string;
  readonly cases: readonly (readonly [input: never, output: unknown])[];
}
type Pair<A, B = A> = readonly [A, B];

/** Inputs need not be in normal form. */
const id = (tree: IdTree): IdTree => (typeof tree === 'number' ? tree : idNode(id(tree[0]), id(tree[1])));
const events = (tree: EventTree): EventTree =>
  typeof tree === 'number' ? tree : eventNode(tree[0], events(tree[1]), events(tree[2]));

/** By name, in which "-id" or "-event" may be left out where the paper has only one such function. */
const functions = new Map<string, (input: never) => unknown>([
  ['normal-id', id],
  ['normal-event', events],
  ['split', (tree: IdTree) => split(id(tree))],
  ['sum', ([a, b]: Pair<IdTree>) => sum(id(a), id(b))],
  ['leq', ([a, b]: Pair<EventTree>) => leq(events(a), events(b))],
  ['join', ([a, b]: Pair<EventTree>) => joinEvents(events(a), events(b))],
  ['min', (tree: EventTree) => minOf(events(tree))],
  ['max', (tree: EventTree) => maxOf(events(tree))],
  ['fill', ([a, b]: Pair<IdTree, EventTree>) => fill(id(a), events(b))],
  ['grow', ([a, b]: Pair<IdTree, EventTree>) => grow(id(a), events(b)).events],
]);

export function play(text: string): Difference | undefined {
  const file = JSON.parse(text) as Story | Table;
  let current: unknown = file.kind;
  try {
    for (const [part, expected, actual] of file.kind === 'function' ? runTable(file) : runStory(file)) {
      const difference = compare(text, (current = part), expected, actual());
      if (difference !== undefined) return difference;
    }
    return undefined;
  } catch (error) {
    return { line: lineOf(text, current), expected: 'no error', actual: errorMessage(error) };
  }
}

type Check = readonly [part: unknown, expected: unknown, actual: () => unknown];

function* runTable({ function: name, cases }: Table): Iterable<Check> {
  const run = functions.get(name) ?? functions.get(name.replace(/-(id|event)s?$|^(id|event)s?-/, ''));
  if (run === undefined) throw new Error(`there is no function called ${name}`);
  for (const row of cases) yield [row, row[1], () => run(row[0])];
}

function* runStory(story: Story): Iterable<Check> {
  const stamps = new Map<string, IntervalTreeClock>();
  const get = (name = ''): IntervalTreeClock => {
    const stamp = stamps.get(name);
    if (stamp === undefined) throw new Error(`there is no stamp called ${name}`);
    return stamp;
  };
  const operations: Record<string, (a?: string, b?: string) => readonly (IntervalTreeClock | undefined)[]> = {
    seed: () => [new IntervalTreeClock()],
    fork: a => get(a).fork(),
    event: a => [get(a).event()],
    peek: a => [get(a).peek()],
    join: (a, b) => [get(a).join(get(b))],
  };
  for (const step of story.steps) {
    const [operation = '', ...inputs] = step.slice(0, step.indexOf('>'));
    const names = step.slice(step.indexOf('>') + 1);
    // Every stamp goes through the codec.
    const run = (): string[] =>
      (operations[operation]?.(...inputs) ?? []).flatMap((stamp, at) => {
        const [name = '', decoded] = [
          names[at],
          stamp && decodeIntervalTreeClock(encodeIntervalTreeClock(stamp)),
        ];
        if (!decoded?.ok) return [];
        stamps.set(name, decoded.value);
        return [name];
      });
    yield [step, names, run];
  }
  for (const [name, stamp] of Object.entries(story.stamps ?? {}))
    yield [stamp, stamp, () => [get(name).id, get(name).events]];
  for (const row of story.leq ?? []) yield [row, row[2], () => get(row[0]).leq(get(row[1]))];
  for (const row of story.joinFails ?? []) yield [row, undefined, () => get(row[0]).join(get(row[1]))];
}
