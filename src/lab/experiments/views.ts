/** Pictures for experiments on whole replicas or consensus engines, read from what each device knows. */
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Badge, Cell, Span, TableBlock } from '../../recording/picture.ts';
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

/** Where the logs are too many to show their entries. */
const progress = (timeline: Timeline, ms: number): TableBlock =>
  byDevice(
    timeline,
    ms,
    { title: 'Logs', columns: ['term', 'last index', 'commit index'] },
    ({ term, firstIndex, entries, committed }) =>
      [term, firstIndex + entries.length - 1, committed].map(String),
  );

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
      devices.length > 5 ? progress(timeline, ms) : owners(timeline, ms),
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
