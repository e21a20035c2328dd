/**
 * Consistency levels as axioms (Biswas and Enea 2019), with the four session guarantees of Terry et
 * al. (1994) in the same style. A level holds if the transactions have a total order in which every
 * read gets the last write among those that its transaction *sees*. Levels differ in what it sees.
 *
 * Where that does not depend on the order, each read forces some pairs, and the level holds if they
 * form no cycle. Otherwise the problem is NP-complete, and a search with a budget decides it.
 */
import { checkOneOf, fieldError, isTime } from '../fields.ts';
import { shortestCycle } from './cycles.ts';
import { show, type Element, type Key, type RecordedTransaction } from './history.ts';
import { refuseMisnamed } from './misnamed.ts';
import { validateTransactions } from './validate.ts';
import { committedOf, impossibleReads } from './committed.ts';
import { elementsOf, writesOf } from './writes.ts';

/** The levels that the axiomatic checker knows, strongest first. */
export const consistencyLevels = [
  'strict-serializable',
  'serializable',
  'snapshot-isolation',
  'prefix',
  'causal',
  'read-atomic',
  'read-committed',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
] as const;
/** One of `consistencyLevels`. */
export type ConsistencyLevel = (typeof consistencyLevels)[number];

/** Whether a history satisfies a consistency level. */
export type LevelVerdict =
  | { readonly type: 'holds' }
  | { readonly type: 'violated'; readonly explanation: readonly string[] }
  /** The budget ran out. This is no kind of yes. */
  | { readonly type: 'unknown' };

interface Read {
  readonly key: Key;
  readonly value: Element | null;
  readonly from: Node;
}
interface Node {
  readonly index: number;
  readonly id: string;
  readonly recorded: RecordedTransaction | undefined;
  readonly written: ReadonlySet<Key>;
  /** Without those of keys that it had written itself. */
  readonly reads: Read[];
  /** Earlier in its session. */
  readonly session: Node[];
}
interface Arrow {
  readonly from: number;
  readonly to: number;
  readonly why: string;
}

const sourcesOf = (node: Node, reads: readonly Read[]): Node[] =>
  reads.map(({ from }) => from).filter(from => from !== node);
const sources = (node: Node): Node[] => sourcesOf(node, node.reads);
const direct = (node: Node): Node[] => [...node.session, ...sources(node)];
const readSoFar = (node: Node): Node[] => [...node.session, node].flatMap(sources);
function causalPast(node: Node): Node[] {
  const past = new Set(direct(node));
  for (const earlier of past) for (const next of direct(earlier)) past.add(next);
  return [...past];
}

interface Axiom {
  /** Who must precede `node` in the order. */
  readonly after: (node: Node) => readonly Node[];
  /** Whom it sees in its read number `at`, whatever the order. */
  readonly sees: (node: Node, at: number) => readonly Node[];
  /** It also sees everything up to the latest of these, given who precedes it. */
  readonly seesUpTo?: (node: Node, before: readonly Node[]) => readonly Node[];
  readonly repeatsReads?: true;
}
const causal: Axiom = { after: direct, sees: causalPast };
const serializable: Axiom = { ...causal, seesUpTo: (_, before) => before };
const axioms: Readonly<Record<ConsistencyLevel, Axiom>> = {
  'strict-serializable': serializable,
  serializable,
  'snapshot-isolation': {
    ...causal,
    seesUpTo: (node, before) => [
      ...direct(node),
      ...before.filter(({ written }) => [...written].some(key => node.written.has(key))),
    ],
  },
  prefix: { ...causal, seesUpTo: direct },
  causal,
  'read-atomic': { after: direct, sees: direct },
  'read-committed': { after: direct, sees: (node, at) => sourcesOf(node, node.reads.slice(0, at)) },
  'read-your-writes': { after: () => [], sees: ({ session }) => session, repeatsReads: true },
  'monotonic-reads': { after: () => [], sees: ({ session }) => session.flatMap(sources), repeatsReads: true },
  'monotonic-writes': {
    after: ({ session }) => session,
    sees: node => sources(node).flatMap(({ session }) => session),
    repeatsReads: true,
  },
  'writes-follow-reads': {
    after: readSoFar,
    sees: node => sources(node).flatMap(readSoFar),
    repeatsReads: true,
  },
};

/**
 * Judges the committed transactions of a history on registers. A value that nobody wrote is the
 * initial one. `budget` counts the steps of a search; the default suffices for any nine transactions.
 */
export function checkLevel(
  history: readonly RecordedTransaction[],
  level: ConsistencyLevel,
  budget = 1_000_000,
): LevelVerdict {
  validateTransactions(history, 'register');
  checkOneOf('level', level, consistencyLevels);
  if (!isTime(budget)) throw fieldError('budget', 'a number', budget);
  const verdict = judge(history, level, budget);
  if (verdict.type === 'holds')
    refuseMisnamed(history, renamed => judge(renamed, level, budget).type === 'violated');
  return verdict;
}

function judge(
  history: readonly RecordedTransaction[],
  level: ConsistencyLevel,
  budget: number,
): LevelVerdict {
  const committed = committedOf(history);
  const impossible = impossibleReads(history, committed);
  if (impossible.length > 0) return { type: 'violated', explanation: impossible };
  const axiom = axioms[level];
  const nodes = nodesOf(committed);
  const unrepeated = axiom.repeatsReads && nodes.flatMap(unrepeatedReads);
  if (unrepeated !== undefined && unrepeated.length > 0) return { type: 'violated', explanation: unrepeated };
  const arrows = nodes.slice(1).flatMap(node => arrowsOf(node, axiom));
  if (level === 'strict-serializable') arrows.push(...realtimeArrows(nodes));
  const cycle = shortestCycle(nodes.length, arrows);
  if (cycle !== undefined) return { type: 'violated', explanation: cycle.map(({ why }) => why) };
  return axiom.seesUpTo === undefined ? { type: 'holds' } : search(nodes, arrows, axiom.seesUpTo, budget);
}

/** Node 0 is the initial state. */
function nodesOf(history: readonly RecordedTransaction[]): Node[] {
  const writes = writesOf(history);
  const nodes = [undefined, ...history].map((recorded, index): Node => ({
    index,
    id: recorded?.id ?? 'the initial state',
    recorded,
    written: new Set(recorded?.ops.flatMap(([type, key]) => (type === 'r' ? [] : [key]))),
    reads: [],
    session: [],
  }));
  for (const { recorded, reads, session, index } of nodes) {
    if (recorded?.process !== undefined)
      session.push(...nodes.slice(1, index).filter(other => other.recorded?.process === recorded.process));
    const own = new Set<Key>();
    for (const [type, key, seen] of recorded?.ops ?? []) {
      if (type !== 'r') own.add(key);
      if (own.has(key)) continue;
      const value = elementsOf(seen)[0] ?? null;
      const by = value === null ? undefined : writes.get(key)?.get(value)?.by;
      reads.push({ key, value, from: nodes[by === undefined ? 0 : by + 1] as Node });
    }
  }
  return nodes;
}

function unrepeatedReads({ id, reads }: Node): string[] {
  return reads.flatMap(({ key, value }) => {
    const first = reads.find(read => read.key === key)?.value ?? null;
    return first === value ? [] : [`${id} read ${show(first)} from ${key}, and then ${show(value)}.`];
  });
}

function arrowsOf(node: Node, { after, sees }: Axiom): Arrow[] {
  const { id, index, session, reads } = node;
  const arrows: Arrow[] = [{ from: 0, to: index, why: `The initial state precedes ${id}.` }];
  for (const earlier of new Set(after(node))) {
    const how = session.includes(earlier)
      ? 'came after it in one session'
      : `${sources(node).includes(earlier) ? 'read' : 'is in a session that had read'} from it`;
    arrows.push({ from: earlier.index, to: index, why: `${earlier.id} precedes ${id}, which ${how}.` });
  }
  for (const [at, { key, value, from }] of reads.entries())
    for (const seen of new Set(sees(node, at))) {
      if (seen === node || seen === from || !seen.written.has(key)) continue;
      const why = `${id} must see the write of ${seen.id} to ${key} and read ${show(value)}, so ${seen.id} precedes ${from.id}.`;
      arrows.push({ from: seen.index, to: from.index, why });
    }
  return arrows;
}

function realtimeArrows(nodes: readonly Node[]): Arrow[] {
  return nodes.flatMap(a =>
    nodes
      .filter(b => (a.recorded?.returned ?? Infinity) < (b.recorded?.invoked ?? -Infinity))
      .map(b => ({ from: a.index, to: b.index, why: `${a.id} returned before ${b.id} began.` })),
  );
}

/** Builds the order from its start. Whether a transaction's reads are right depends only on who precedes it. */
function search(
  nodes: readonly Node[],
  arrows: readonly Arrow[],
  seesUpTo: NonNullable<Axiom['seesUpTo']>,
  budget: number,
): LevelVerdict {
  const predecessors = nodes.map(({ index }) =>
    arrows.filter(({ to }) => to === index).map(({ from }) => from),
  );
  const order: Node[] = [];
  const positions = nodes.map(() => -1);
  const positionOf = ({ index }: Node): number => positions[index] ?? -1;
  let steps = 0;
  let deepest = { length: 0, why: '' };
  const fits = (node: Node): boolean => {
    const seen = order.slice(0, 1 + Math.max(0, ...seesUpTo(node, order).map(positionOf)));
    for (const { key, value, from } of node.reads) {
      const later =
        from === node ? undefined : seen.slice(positionOf(from) + 1).find(({ written }) => written.has(key));
      if (later === undefined) continue;
      if (order.length > deepest.length) {
        const after = order
          .slice(1)
          .map(({ id }) => id)
          .join(', ');
        const why = `After ${after}, ${node.id} must see the write of ${later.id} to ${key}, but it read ${show(value)}.`;
        deepest = { length: order.length, why };
      }
      return false;
    }
    return true;
  };
  const extend = (): boolean =>
    order.length === nodes.length ||
    nodes.some(node => {
      const isReady = positionOf(node) < 0 && predecessors[node.index]?.every(from => positions[from] !== -1);
      if (isReady !== true || ++steps > budget || !fits(node)) return false;
      positions[node.index] = order.push(node) - 1;
      if (extend()) return true;
      order.pop();
      positions[node.index] = -1;
      return false;
    });
  if (extend()) return { type: 'holds' };
  if (steps > budget) return { type: 'unknown' };
  return {
    type: 'violated',
    explanation: ['No order of the transactions explains every read.', deepest.why],
  };
}
