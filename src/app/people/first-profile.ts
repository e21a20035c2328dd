/** A name and a colour are chosen already when one arrives, and can be changed in place. */
import type { Profile } from '../../replica/peers/profile.ts';

const first = [
  'Amber',
  'Birch',
  'Cedar',
  'Clover',
  'Coral',
  'Fern',
  'Hazel',
  'Heron',
  'Iris',
  'Juniper',
  'Lark',
  'Linden',
];
const second = [
  'Brook',
  'Cove',
  'Dale',
  'Field',
  'Harbour',
  'Hill',
  'Lane',
  'Meadow',
  'Pier',
  'Ridge',
  'Shore',
  'Wood',
];

/** Nobody has chosen it: it is made of the words above. */
export function isDrawnName(name: string): boolean {
  const [a = '', b = '', ...more] = name.split(' ');
  return more.length === 0 && first.includes(a) && second.includes(b);
}

export function firstProfile(): Profile {
  const [a = 0, b = 0, c = 0] = crypto.getRandomValues(new Uint8Array(3));
  const name = `${first[a % first.length] ?? ''} ${second[b % second.length] ?? ''}`;
  return { name, colour: 1 + (c % hueDegrees.length) };
}

/** Where the twelve hues stand on the colour wheel (ui/tokens.css). */
export const hueDegrees = [245, 35, 155, 335, 85, 200, 295, 10, 125, 265, 60, 180] as const;

/** Hues that are closer look like one in a small circle. */
const alikeDegrees = 30;

/** How far the nearest of those that are taken is on the colour wheel. */
function farFrom(colour: number, taken: ReadonlySet<number>): number {
  const degrees = hueDegrees[colour - 1] ?? 0;
  return Math.min(
    180,
    ...hueDegrees
      .filter((_, at) => taken.has(at + 1))
      .map(other => 180 - Math.abs(180 - Math.abs(other - degrees))),
  );
}

/** In place of a colour that others have or nearly have; undefined: it is as good as any. */
export function clearerColour(colour: number, taken: ReadonlySet<number>): number | undefined {
  if (farFrom(colour, taken) >= alikeDegrees) return undefined;
  const other = freeColour(taken);
  if (other === undefined || taken.has(colour)) return other;
  return farFrom(other, taken) >= alikeDegrees ? other : undefined;
}

/**
 * One that nobody has, and that looks like none of those. Drawn among the best: two who arrive
 * together see the same. Undefined: all are taken.
 */
export function freeColour(taken: ReadonlySet<number>): number | undefined {
  const free = hueDegrees.flatMap((_, at) =>
    taken.has(at + 1) ? [] : [{ colour: at + 1, far: farFrom(at + 1, taken) }],
  );
  const farthest = Math.max(...free.map(({ far }) => far));
  const best = free.filter(({ far }) => far >= 0.6 * farthest);
  const [drawn = 0] = crypto.getRandomValues(new Uint8Array(1));
  return best[drawn % best.length]?.colour;
}
