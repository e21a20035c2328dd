/** What the space-time diagram shows, and its layout. Pure. */
import type { DeviceIndex } from '../experiment.ts';
import type { Knot, MessageKind } from '../recording.ts';
import type { Colours } from './colours.ts';
import { DiagramScale } from './scale.ts';
import type { PreviousRun } from './timeline.ts';
import type { Happening, Timeline } from './timeline.ts';

export interface DiagramScene {
  readonly timeline: Timeline;
  readonly ms: number;
  readonly seenMs: number;
  readonly kinds: ReadonlySet<MessageKind>;
  /** What is related to the chosen event; all else fades. */
  readonly lit: ReadonlySet<unknown> | undefined;
  readonly hovered: Happening | undefined;
  readonly other: PreviousRun | undefined;
  /** No lens: at real speed nobody could follow it. */
  readonly isFlat?: boolean;
  /** Strengthens the lens, for messages that take less than the usual 40 ms. 1 by default. */
  readonly zoom?: number;
  readonly width: number;
  readonly height: number;
  readonly colours: Colours;
}

const labelPx = 84;
const narrowLabelPx = 52;
const topPx = 34;
const crowdedTopPx = 22;
/** Rows that are closer than this give up the margins, or their names would overlap. */
const rowGapMinPx = 12;
const smallDownPx = 13;
/** Room under the last row, for its small events. */
const lowestPx = 16;
/** Room at the bottom, for the time axis. */
export const axisPx = 26;

/** The kinds of messages with which an event is shown. Other events, and labelled ones, always are. */
const shownWith: Partial<Record<Knot['kind'], readonly MessageKind[]>> = {
  'asks-for-votes': ['vote'],
  leads: ['vote', 'log'],
  follows: ['heartbeat'],
  suspects: ['heartbeat', 'members'],
  trusts: ['heartbeat', 'members'],
  merges: ['text'],
};
export const isKnotShown = ({ kind, label }: Knot, { kinds }: Pick<DiagramScene, 'kinds'>): boolean =>
  label !== undefined || (shownWith[kind]?.some(one => kinds.has(one)) ?? true);

export function scaleOf({
  timeline,
  ms,
  width,
  isFlat,
  zoom,
}: Pick<DiagramScene, 'timeline' | 'ms' | 'width' | 'isFlat' | 'zoom'>): DiagramScale {
  const { beginsMs, endsMs } = timeline.recording;
  const left = width < 700 ? narrowLabelPx : labelPx;
  return new DiagramScale({ beginsMs, endsMs, left, right: width - 20 }, ms, isFlat, zoom);
}

export function rowOf(
  device: DeviceIndex,
  { timeline, height }: Pick<DiagramScene, 'timeline' | 'height'>,
): number {
  const rows = Math.max(1, timeline.devices.length - 1);
  const roomPx = height - topPx - axisPx - lowestPx;
  if (roomPx >= rows * rowGapMinPx) return topPx + (device * roomPx) / rows;
  return crowdedTopPx + (device * (height - crowdedTopPx - axisPx)) / rows;
}

export const rowGapOf = (scene: Pick<DiagramScene, 'timeline' | 'height'>): number =>
  rowOf(1, scene) - rowOf(0, scene);

/** A small event is drawn under its row, where no bar covers it, unless it would then be nearer to the next row. */
export const smallRowOf = (device: DeviceIndex, scene: Pick<DiagramScene, 'timeline' | 'height'>): number =>
  rowOf(device, scene) + (rowGapOf(scene) > 2 * smallDownPx ? smallDownPx : 0);
