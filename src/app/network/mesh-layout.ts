/**
 * Lays out the peers of the mesh map on an ellipse, this tab first, then the others in the order of their
 * ids. So the same peers always make the same picture. In a mesh everybody is linked with everybody; a force
 * layout would pull it into the same circle, and let it drift while people look.
 *
 * Pure.
 */
import { shorten } from '../../base/shorten.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface PlacedPeer extends Point {
  /** Where its name stands, seen from here. */
  readonly name: Point & { readonly anchor: 'start' | 'middle' | 'end' };
}

/** A map for so many peers. */
export interface MeshMap {
  readonly width: number;
  readonly height: number;
  /** The radius of a peer's disc. */
  readonly radius: number;
  /** Letters for which a name has room. */
  readonly lettersMax: number;
  /** Room for a node, and for what is written at it. */
  readonly margin: { readonly x: number; readonly top: number; readonly bottom: number };
  /** Names stand around the ring, where no link runs; else below each peer. */
  readonly isRing: boolean;
}

const few: MeshMap = {
  width: 250,
  height: 190,
  radius: 13,
  lettersMax: 12,
  margin: { x: 44, top: 21, bottom: 42 },
  isRing: false,
};
const many: MeshMap = {
  width: 400,
  height: 220,
  radius: 13,
  lettersMax: 11,
  margin: { x: 90, top: 32, bottom: 32 },
  isRing: true,
};
/** A crowd has a higher ring, so that its discs and names keep their distance. */
const crowd: MeshMap = { ...many, height: 300 };
const manyMax = 8;
/** With more, names below the peers would cover each other. */
const fewMax = 5;

export const mapOf = (count: number): MeshMap => (count > manyMax ? crowd : count > fewMax ? many : few);

/** `count` positions, the first on the left: names are wide, and so are pictures. */
export function positionsOf(count: number): readonly PlacedPeer[] {
  const { width, height, radius, margin, isRing } = mapOf(count);
  const centre = { x: width / 2, y: (margin.top + height - margin.bottom) / 2 };
  const below = { x: 0, y: radius + 14, anchor: 'middle' } as const;
  if (count === 1) return [{ ...centre, name: below }];
  const rx = width / 2 - margin.x;
  const ry = (height - margin.top - margin.bottom) / 2;
  return Array.from({ length: count }, (_, index) => {
    const angle = Math.PI + (index * 2 * Math.PI) / count;
    const [across, down] = [round(Math.cos(angle)), round(Math.sin(angle))];
    return {
      x: round(centre.x + rx * Math.cos(angle)),
      y: round(centre.y + ry * Math.sin(angle)),
      name: isRing ? around(radius, across, down) : below,
    };
  });
}

/** A name outside the ring: beside its peer, and at the ring's top and bottom above and below it. */
function around(radius: number, across: number, down: number): PlacedPeer['name'] {
  const side = Math.sign(across);
  const anchor = side === 0 ? 'middle' : side < 0 ? 'end' : 'start';
  if (Math.abs(across) >= 0.4) return { x: side * (radius + 8), y: 4, anchor };
  return { x: side * -4, y: down < 0 ? -radius - 6 : radius + 14, anchor };
}

/**
 * Thin is idle, thick is busy: each further stroke width stands for four times the bytes per
 * second.
 */
export function strokeOf(bytesPerS: number): number {
  return round(Math.min(6, 1.5 + Math.max(0, Math.log(Math.max(1, bytesPerS) / 100) / Math.log(4))));
}

const noteLettersMax = 17;

/** The line below a name. The term or duration at its end is never cut. */
export function shortenedNote(note: string): string {
  const end = /\s\d.*$/.exec(note)?.[0] ?? '';
  return shorten(note.slice(0, note.length - end.length), noteLettersMax - end.length) + end;
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
