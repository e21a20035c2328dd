/** Rules that the pictures of every run obey, whatever its steps and settings. */
import { roleText } from '../../recording/diagram/label-text.ts';
import { Timeline } from '../../recording/diagram/timeline.ts';
import type { Knowledge, Recording } from '../../recording/recording.ts';
import type { View } from '../story.ts';

/** The numbers at a device that may only grow: those in its role and badges, its commit index and its vector. */
function countersOf(known: Knowledge, timeline: Timeline, view: View): ReadonlyMap<string, number> {
  const badges = view.badges?.(timeline, known.atMs, known.device) ?? known.own?.badges ?? [];
  const text = [roleText(known, () => ''), ...badges.map(badge => badge.text)].join(' ');
  const named = [...text.matchAll(/\b(term|epoch|view|height|ballot|incarnation|Lamport) (\d+)/g)];
  const vector = /\[([\d ]+)\]/.exec(text)?.[1]?.split(' ') ?? [];
  return new Map([
    ...named.map(([, name = '', value]) => [name, Number(value)] as const),
    ...vector.map((value, at) => [`vector entry ${at}`, Number(value)] as const),
    ...known.clock.slice(0, timeline.devices.length).map((value, at) => [`edits by ${at}`, value] as const),
    ['commit index', known.committed],
  ]);
}

/** Describes each number that runs backwards at a device, unless that device has crashed or lost its disk since. */
export function fallsIn(recording: Recording, view: View = {}): readonly string[] {
  const timeline = new Timeline(recording);
  const highest = timeline.devices.map(() => new Map<string, number>());
  const falls: string[] = [];
  for (const known of recording.knowledge) {
    const own = highest[known.device]!;
    if (
      recording.knots.some(
        ({ kind, device, atMs }) => kind === 'stops' && device === known.device && atMs === known.atMs,
      )
    )
      own.clear();
    if (known.isUp)
      for (const [name, value] of countersOf(known, timeline, view)) {
        if (value < (own.get(name) ?? 0))
          falls.push(`${name} falls to ${value} at ${timeline.nameOf(known.device)}, ${known.atMs} ms`);
        own.set(name, value);
      }
  }
  return falls;
}

/** The labels of the messages that would open without fields, or as bytes alone. */
export const opaqueIn = ({ messages }: Recording): readonly string[] => [
  ...new Set(
    messages
      .filter(
        ({ fields = {} }) => Object.keys(fields).length === 0 || /^\d+ bytes$/.test(fields.content ?? ''),
      )
      .map(({ words }) => words),
  ),
];
