/** Pictures for experiments on whole replicas or consensus engines, read from what each device knows. */
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Badge, Cell, GraphBlock, Span, TableBlock } from '../../recording/picture.ts';
import type { Knowledge } from '../../recording/recording.ts';
import type { Timeline } from '../../recording/diagram/timeline.ts';
import type { View } from '../story.ts';

const nothing: Span = { text: '–', tone: 'muted' };

/** A row for each device. */
export function byDevice(
  timeline: Timeline,
  ms: number,
  table: Pick<TableBlock, 'title' | 'columns' | 'note'>,
  cellsOf: (known: Knowledge) => readonly Cell[],
): TableBlock {
  const rows = timeline.devices.map((head, device) => {
    const known = timeline.knowledge(device, ms);
    return { head, cells: known === undefined ? [nothing] : cellsOf(known) };
  });
  return { type: 'table', ...table, rows };
}

/** A text with what each device wrote into it in that device's colour. */
export function byAuthor({ recording }: Timeline, text = ''): readonly Span[] {
  let spans: readonly Span[] = [{ text }];
  for (const step of recording.experiment.steps) {
    if (step.type !== 'write' || step.insert === '') continue;
    spans = spans.flatMap((span): readonly Span[] => {
      const at = span.device === undefined ? span.text.indexOf(step.insert) : -1;
      if (at === -1) return [span];
      return [
        { text: span.text.slice(0, at) },
        { text: step.insert, device: step.device },
        { text: span.text.slice(at + step.insert.length) },
      ];
    });
  }
  return text === '' ? [{ text: 'empty', tone: 'muted' }] : spans;
}

/** Who has each place according to each device's state machine. Two different owners are marked. */
export function owners(timeline: Timeline, ms: number): TableBlock {
  const { places } = timeline.recording.experiment;
  const all = timeline.devices.map((_, device) => timeline.knowledge(device, ms)?.owners ?? {});
  const isDisputed = (place: string): boolean => new Set(all.flatMap(one => one[place] ?? [])).size > 1;
  const columns = places.map(place => (places.length > 2 ? place.slice(0, 3) : place));
  return byDevice(timeline, ms, { title: 'Who has it, by each device’s state', columns }, known =>
    places.map(place => {
      const text = known.owners?.[place];
      return text === undefined
        ? { text: 'free', tone: 'muted' }
        : { text, tone: isDisputed(place) ? 'broken' : undefined };
    }),
  );
}

/** The live voters on each side of a partition, against the majority. */
export const majorities: View = {
  kinds: ['vote', 'log'],
  panel: (timeline, ms) => {
    const { devices } = timeline;
    const majority = Math.floor(devices.length / 2) + 1;
    const sides = timeline.split(ms)?.groups ?? [devices.map((_, device) => device)];
    const rows = sides.map(side => {
      const to = side.filter(device => timeline.knowledge(device, ms)?.isUp === true).length;
      const label =
        side.length > 3
          ? `${timeline.nameOf(side[0])} and ${side.length - 1} more`
          : side.map(device => timeline.nameOf(device)).join(', ');
      return {
        label,
        to,
        text: `${to} of ${devices.length}`,
        tone: to >= majority ? ('safe' as const) : ('waiting' as const),
      };
    });
    const mark = { value: majority, label: `quorum: ${majority} of ${devices.length}` };
    return [
      { type: 'bars', title: 'Votes that each side can gather', range: [0, devices.length], mark, rows },
      devices.length > 5 ? { type: 'logs' } : owners(timeline, ms),
    ];
  },
};

export const logs: View = {
  kinds: ['vote', 'log'],
  panel: (timeline, ms) => [{ type: 'logs' }, owners(timeline, ms)],
};

/** Each Paxos acceptor's state, for the place that was asked for last. */
export const acceptors: View = {
  panel: (timeline, ms) => {
    const { steps, places, rules } = timeline.recording.experiment;
    if (rules.group?.engine !== 'caspaxos') return [{ type: 'logs' }];
    const asked = steps.findLast(({ type, atMs }) => type === 'book' && atMs <= ms);
    const place = asked?.type === 'book' ? asked.place : (places[0] ?? '');
    const note =
      'A ballot is a round and its proposer. A value is chosen once a majority has accepted it in one ballot. Accepting also promises that proposer’s next round.';
    return [
      byDevice(
        timeline,
        ms,
        { title: `The acceptors, for ${place}`, columns: ['promised', 'accepted', 'value'], note },
        ({ own }) => {
          const {
            promised = 'none',
            accepted = 'none',
            value = '',
          } = own?.registers?.find(register => register.place === place) ?? {};
          return [promised, accepted, value].map(text =>
            text === 'none' || text === '' ? nothing : { text, tone: text === value ? 'lit' : undefined },
          );
        },
      ),
    ];
  },
};

/** Two devices' Merkle trees, root to root, with the branches that differ highlighted. */
export function merkleTrees(
  timeline: Timeline,
  ms: number,
  devices: readonly [DeviceIndex, DeviceIndex],
): GraphBlock {
  const trees = devices.map(
    device => timeline.knowledge(device, ms)?.merkle ?? { root: '', children: [], leaves: [] },
  );
  const toneOf = (hashOf: (tree: (typeof trees)[number]) => string | undefined) =>
    new Set(trees.map(hashOf)).size > 1 ? ('broken' as const) : ('muted' as const);
  const branchOf = (leaf: string): number => Number.parseInt(leaf.charAt(0), 16);
  const isShared = (leaf: string): number => Number(trees.every(({ leaves }) => leaves.includes(leaf)));
  /** The edits in the branches that differ. Eight fit, and those that one side lacks go first. */
  const opened = [...new Set(trees.flatMap(({ leaves }) => leaves))]
    .filter(leaf => toneOf(tree => tree.children[branchOf(leaf)]) === 'broken')
    .sort((a, b) => isShared(a) - isShared(b))
    .slice(0, 8)
    .sort();
  const leftmost = Math.min(20 + 18.5 * branchOf(opened[0] ?? '0'), 317 - 37 * opened.length);
  const nodes: GraphBlock['nodes'][number][] = [];
  const edges: GraphBlock['edges'][number][] = [];
  for (const [at, { root, children, leaves }] of trees.entries()) {
    const [rootY, childY, leafY] = at === 0 ? [12, 54, 94] : [206, 164, 124];
    const from =
      nodes.push({
        text: `${timeline.nameOf(devices[at])}: root ${root}`,
        x: 150,
        y: rootY,
        tone: toneOf(tree => tree.root),
      }) - 1;
    for (const digit of children.keys()) {
      const tone = toneOf(tree => tree.children[digit]);
      edges.push({
        from,
        to: nodes.push({ text: digit.toString(16), x: 11 + 18.5 * digit, y: childY, tone }) - 1,
        tone,
      });
    }
    for (const [column, text] of opened.entries()) {
      if (!leaves.includes(text)) continue;
      const tone = toneOf(tree => tree.leaves.find(leaf => leaf === text));
      const to = nodes.push({ text, x: leftmost + 37 * column, y: leafY, tone }) - 1;
      edges.push({ from: children.length > 0 ? from + 1 + branchOf(text) : from, to, tone });
    }
  }
  return {
    type: 'graph',
    title: 'Merkle trees',
    height: 218,
    nodes,
    edges,
    note: 'Red: the hashes differ. Only those branches are opened, and up to eight of their edits shown. A small tree has no branches. An edit enters the tree once it is on disk, a moment after the vector counts it.',
  };
}

/** The latest event of this kind at a device, as a warning. */
export function alertOf(
  timeline: Timeline,
  ms: number,
  device: DeviceIndex,
  pattern: RegExp,
  text: string,
): readonly Badge[] {
  const isSo = timeline.recording.knots.some(
    knot => knot.device === device && knot.atMs <= ms && pattern.test(knot.words),
  );
  return isSo ? [{ text, tone: 'broken' }] : [];
}
