/**
 * The positions of the devices on the map, and which of them a drawn line partitions. They are on an ellipse
 * in their order, the first at the upper left, so that neighbours in the list are neighbours here, and a
 * partition between neighbours can be drawn as one line. Pure.
 */
import type { DeviceIndex } from '../../recording/experiment.ts';
import { Labels, type Box } from '../../recording/diagram/labels.ts';
import { between, distance, type Point, type Size } from '../../recording/diagram/geometry.ts';

/** A device, and where its label goes: outside the ring, where no link runs, or above or below it. */
export interface PlacedDevice extends Point {
  readonly side: 'left' | 'right' | 'above' | 'below';
  readonly height: 'upper' | 'middle' | 'lower';
}

/** Room for a device and its label, and for the tools over the map, in pixels. */
const wide = { x: 206, top: 92, bottom: 84 };
const narrow = { x: 72, top: 134, bottom: 88 };
/** A crowd has short labels, and needs the room for its ring. */
const crowdPx = 130;
export const crowdMin = 6;
const narrowBelowPx = 580;
/** What the tools take of `top`. */
const toolsPx = 48;
const radiusMaxPx = 300;

/** `count` positions in a picture of this size. */
export function positionsOf(
  count: number,
  { width, height }: Size,
  hasTools = true,
): readonly PlacedDevice[] {
  const isNarrow = width < narrowBelowPx;
  const { top, ...sides } = isNarrow ? narrow : wide;
  const room = { ...sides, top: hasTools ? top : top - toolsPx };
  const centre = { x: width / 2, y: (room.top + height - room.bottom) / 2 };
  const rx =
    count === 1
      ? 0
      : Math.min(radiusMaxPx, Math.max(60, width / 2 - (count > crowdMin && !isNarrow ? crowdPx : room.x)));
  const ry = count === 1 ? 0 : Math.max(60, (height - room.top - room.bottom) / 2);
  // The first two of five are on the left, one above the other; two are side by side.
  const first = count === 2 ? Math.PI : Math.PI + Math.PI / count;
  return Array.from({ length: count }, (_, index) => {
    const angle = first - (index * 2 * Math.PI) / count;
    const [across, down] = [Math.cos(angle), Math.sin(angle)];
    return {
      x: centre.x + rx * across,
      y: centre.y + ry * down,
      side: isNarrow ? (down < -0.3 ? 'above' : 'below') : across < -0.01 ? 'left' : 'right',
      height: down < -0.3 ? 'upper' : down > 0.3 ? 'lower' : 'middle',
    };
  });
}

/** The average width of a letter in a message's label, and the height of its line. */
const letterPx = 6;
const linePx = 14;

/** A device with the first two lines of its label, relative to its centre. */
const deviceBoxes: Readonly<Record<PlacedDevice['side'], Box>> = {
  left: { left: -130, right: 29, top: -29, bottom: 29 },
  right: { left: -29, right: 130, top: -29, bottom: 29 },
  above: { left: -40, right: 40, top: -62, bottom: 22 },
  below: { left: -40, right: 40, top: -22, bottom: 62 },
};

/**
 * Which of these labels have room at their positions: within the picture, not over a device, nor over an
 * earlier label. Messages that travel together often have the same label.
 */
export function haveRoom(
  texts: readonly (Point & { readonly text: string })[],
  positions: readonly PlacedDevice[],
  { width }: Size,
): readonly boolean[] {
  const labels = new Labels(
    positions.map(({ x, y, side }): Box => {
      const { left, right, top, bottom } = deviceBoxes[side];
      return { left: x + left, right: x + right, top: y + top, bottom: y + bottom };
    }),
  );
  return texts.map(({ x, y, text }) => {
    const box = { left: x, right: x + letterPx * text.length, top: y - linePx, bottom: y };
    return box.right <= width && labels.claim(box);
  });
}

const turn = (a: Point, b: Point, c: Point): number => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
const cross = (a: Point, b: Point, c: Point, d: Point): boolean =>
  turn(a, b, c) > 0 !== turn(a, b, d) > 0 && turn(c, d, a) > 0 !== turn(c, d, b) > 0;

/** This share of its length may be missing between a ring's end and its beginning. */
const ringGap = 0.2;
/** Farther than any picture is wide. */
const farPx = 10_000;

/** Interprets the stroke: a ring around some devices, or else a line that extends for ever at both ends. */
function boundaryOf(stroke: readonly Point[]): readonly Point[] {
  const [first, last] = [stroke[0], stroke.at(-1)];
  if (first === undefined || last === undefined) return [];
  const length = stroke.reduce((sum, point, at) => sum + distance(point, stroke[at - 1] ?? point), 0);
  if (distance(first, last) < ringGap * length) return [...stroke, first];
  const on = (from: Point, to: Point): Point => between(from, to, farPx / Math.max(1, distance(from, to)));
  return [on(last, first), ...stroke, on(first, last)];
}

/** The devices on each side of `stroke`, given their positions. Undefined if all are on one side. */
export function partitionBy(
  stroke: readonly Point[],
  positions: readonly Point[],
): readonly [readonly DeviceIndex[], readonly DeviceIndex[]] | undefined {
  const line = boundaryOf(stroke);
  const [origin] = positions;
  if (origin === undefined) return undefined;
  // A device is on the other side if the way to it crosses the line an odd number of times.
  const isBeyond = positions.map(position => {
    const crossings = line.filter((point, at) => {
      const before = line[at - 1];
      return before !== undefined && cross(origin, position, before, point);
    });
    return crossings.length % 2 === 1;
  });
  const sideOf = (beyond: boolean): readonly DeviceIndex[] =>
    positions.flatMap((_, device) => (isBeyond[device] === beyond ? [device] : []));
  const [here, there] = [sideOf(false), sideOf(true)];
  return there.length === 0 ? undefined : [here, there];
}

/**
 * A line between two groups of neighbours, from edge to edge of the picture. Undefined if a group is not
 * contiguous, so that no line could separate them. It runs through the device `astride`, which is on both
 * sides.
 */
export function cutBetween(
  group: readonly DeviceIndex[],
  positions: readonly Point[],
  { width, height }: Size,
  astride?: DeviceIndex,
): readonly [Point, Point] | undefined {
  const isIn = positions.map((_, device) => group.includes(device));
  const gaps = positions.flatMap((position, device) => {
    const next = (device + 1) % positions.length;
    const share = device === astride ? 0 : next === astride ? 1 : 0.5;
    return isIn[device] === isIn[next] ? [] : [between(position, positions[next] ?? position, share)];
  });
  const [a, b] = gaps;
  if (a === undefined || b === undefined || gaps.length !== 2) return undefined;
  if (distance(a, b) < 1)
    return [
      { x: a.x, y: 52 },
      { x: a.x, y: height - 8 },
    ];
  const [top, bottom] = a.y < b.y ? [a, b] : [b, a];
  const isUpright = Math.abs(top.y - bottom.y) * width > Math.abs(top.x - bottom.x) * height;
  const beyond = (from: Point, to: Point): Point => {
    const share = isUpright
      ? ((to.y > from.y ? height - 8 : 52) - from.y) / (to.y - from.y)
      : ((to.x > from.x ? width - 8 : 8) - from.x) / (to.x - from.x);
    return between(from, to, Math.max(1, share));
  };
  return [beyond(bottom, top), beyond(top, bottom)];
}
