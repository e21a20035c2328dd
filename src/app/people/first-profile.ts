/** A newcomer is a numbered member until they give a name, and gets a colour that others do not have. */
import type { Profile } from '../../replica/peers/profile.ts';
import { isNumberedName } from '../../base/stored-names.ts';

/** Earlier versions made up names, and stored profiles still have them. */
const madeUp =
  /^(?:Amber|Birch|Cedar|Clover|Coral|Fern|Hazel|Heron|Iris|Juniper|Lark|Linden) (?:Brook|Cove|Dale|Field|Harbour|Hill|Lane|Meadow|Pier|Ridge|Shore|Wood)$/;

/** Nobody has chosen it, so the app asks for a name. */
export const isDrawnName = (name: string): boolean => isNumberedName(name) || madeUp.test(name);

export function firstProfile(): Profile {
  const [number = 0, hue = 0] = crypto.getRandomValues(new Uint16Array(2));
  return { name: `Member ${String(100 + (number % 900))}`, colour: 1 + (hue % hueDegrees.length) };
}

/** Where the twelve hues lie on the colour wheel (ui/tokens.css). */
export const hueDegrees = [245, 35, 155, 335, 85, 200, 295, 10, 125, 265, 60, 180] as const;

/** Hues that are closer look like one in a small circle. */
const alikeDegrees = 30;

/** The distance on the colour wheel to the nearest taken colour. */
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
 * A colour that nobody has, and that resembles none that is taken. It is picked at random among the best,
 * because two who join together see the same taken colours. Undefined if all are taken.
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
