/** Shortest cycles in a directed graph whose nodes are the numbers below `size`. */

export interface Edge {
  readonly from: number;
  readonly to: number;
}

export interface CycleShape<E> {
  /** The cycle has an edge of this kind. It is the last of the result. By default any. */
  readonly closing?: (edge: E) => boolean;
  /** What its other edges may be. By default any. */
  readonly others?: (edge: E) => boolean;
  /** No two edges of the closing kind follow each other. */
  readonly isNonadjacent?: boolean;
}

/** One breadth-first search from each node that a closing edge enters, within its strongly connected component. */
export function shortestCycle<E extends Edge>(
  size: number,
  all: readonly E[],
  { closing = () => true, others = () => true, isNonadjacent = false }: CycleShape<E> = {},
): readonly E[] | undefined {
  const usable = all.filter(edge => closing(edge) || others(edge));
  const component = components(size, usable);
  const edges = usable.filter(({ from, to }) => component[from] === component[to]);
  const outgoing = Map.groupBy(edges.filter(others), ({ from }) => from);
  const entering = Map.groupBy(edges.filter(closing), ({ to }) => to);
  // A state is 2 * node, plus 1 if a closing edge led there and the next must be of another kind.
  const searchedFrom = new Int32Array(2 * size).fill(-1);
  let best: readonly E[] | undefined;
  for (const [start, closers] of [...entering].sort(([a], [b]) => a - b)) {
    const closerFrom = new Map(closers.map(edge => [edge.from, edge]));
    const queue: Step<E>[] = [{ state: 2 * start + Number(isNonadjacent), length: 1 }];
    searchedFrom[2 * start] = searchedFrom[2 * start + 1] = start;
    for (const step of queue) {
      if (best !== undefined && step.length >= best.length) break;
      const [node, isAfterClosing] = [step.state >> 1, step.state % 2 === 1];
      const closer = isAfterClosing ? undefined : closerFrom.get(node);
      const cycle = closer && [...pathTo(step), closer];
      // A walk that repeats a node contains a shorter cycle, which another search finds.
      if (cycle !== undefined && new Set(cycle.map(({ to }) => to)).size === cycle.length) best = cycle;
      for (const edge of outgoing.get(node) ?? []) {
        const isClosing = isNonadjacent && closing(edge);
        const state = 2 * edge.to + Number(isClosing);
        if ((isClosing && isAfterClosing) || searchedFrom[state] === start) continue;
        searchedFrom[state] = start;
        queue.push({ state, length: step.length + 1, edge, before: step });
      }
    }
  }
  return best;
}

interface Step<E> {
  readonly state: number;
  /** The length of the cycle that would close here. */
  readonly length: number;
  readonly edge?: E;
  readonly before?: Step<E>;
}

function pathTo<E>(last: Step<E>): E[] {
  const path: E[] = [];
  for (let step: Step<E> | undefined = last; step?.edge !== undefined; step = step.before)
    path.push(step.edge);
  return path.reverse();
}

/** Each node's strongly connected component (Kosaraju). Iterative, since paths have thousands of nodes. */
function components(size: number, edges: readonly Edge[]): Int32Array {
  const [outgoing, entering] = [Map.groupBy(edges, ({ from }) => from), Map.groupBy(edges, ({ to }) => to)];
  const isVisited = new Uint8Array(size);
  const finished: number[] = [];
  for (let root = 0; root < size; root++) {
    const stack = isVisited[root] === 1 ? [] : [root];
    isVisited[root] = 1;
    for (let node = stack.at(-1); node !== undefined; node = stack.at(-1)) {
      const next = outgoing.get(node)?.pop()?.to;
      if (next === undefined) finished.push(...stack.splice(-1));
      else if (isVisited[next] === 0) {
        isVisited[next] = 1;
        stack.push(next);
      }
    }
  }
  const component = new Int32Array(size).fill(-1);
  for (const root of finished.reverse()) {
    const stack = [root];
    for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
      if (component[node] !== -1) continue;
      component[node] = root;
      for (const { from } of entering.get(node) ?? []) stack.push(from);
    }
  }
  return component;
}
