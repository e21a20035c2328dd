/**
 * Finds the dates and times in a line of text (../SPEC.md).
 *
 * A number can have several meanings: the 9 of "3 April 9-12" is a day in "April 9-12". Taking the first
 * match, as a chain of patterns does, misreads such lines. So the rules offer every reading of every range of
 * tokens, and the scan picks the set of readings that explains the most words and has each role once. It does
 * so for each language, and the language that explains the most wins.
 */
import { daysAt, distanceAt, lastDayAt } from './days.ts';
import { leftoversOf, type Leftovers } from './leftovers.ts';
import { lexicons } from './lexicon.ts';
import { Line } from './line.ts';
import type { Candidate, Parts, Role } from './parts.ts';
import { frequencyAt, weekdaysAt } from './repeats.ts';
import { cityAt, dayPartsAt, endAt, hoursAt, lengthsAt, timestampAt } from './times.ts';
import { tokensOf } from './tokens.ts';

/** A longer line is prose. */
const lineLengthMax = 400;

export type Placed = Candidate & { readonly from: number };

export interface Scan extends Leftovers {
  readonly line: Line;
  readonly parts: Parts;
  /** The readings that make up `parts`, in the order of the line. */
  readonly chosen: readonly Placed[];
  /** English explains as much of the line as any language. */
  readonly mayBeEnglish: boolean;
}

/** Of two readings that explain as much, the earlier one here wins. */
function candidatesAt(line: Line, at: number, isTimeColumn: boolean): Placed[] {
  if (!line.isBoundary(at)) return [];
  return [
    ...timestampAt(line, at),
    ...dayPartsAt(line, at),
    ...daysAt(line, at),
    ...weekdaysAt(line, at),
    ...frequencyAt(line, at),
    ...hoursAt(line, at, isTimeColumn),
    ...endAt(line, at),
    ...lastDayAt(line, at),
    ...lengthsAt(line, at),
    ...distanceAt(line, at),
    ...cityAt(line, at),
  ].flatMap(candidate => (line.isBoundary(candidate.end) ? { ...candidate, from: at } : []));
}

/** A role that means nothing without one of some others. */
const needs: Partial<Record<Role, readonly Role[]>> = {
  lastDay: ['days', 'weekdays', 'frequency'],
  end: ['start'],
  lengthMinutes: ['start'],
  zone: ['start'],
};

interface Cover {
  /** The count of words and numbers that it explains. A weak reading counts a little less. */
  readonly score: number;
  readonly chosen: readonly Placed[];
}

function bestCover(line: Line, candidates: readonly (readonly Placed[])[]): Cover {
  const known = new Map<string, Cover>();
  const coverFrom = (at: number, taken: readonly Role[]): Cover => {
    if (at >= candidates.length) {
      const isWhole = taken.every(role => needs[role]?.some(other => taken.includes(other)) ?? true);
      return { score: isWhole ? 0 : -Infinity, chosen: [] };
    }
    const key = `${String(at)} ${taken.join()}`;
    let best = known.get(key);
    if (best) return best;
    for (const candidate of candidates[at] ?? []) {
      const roles = Object.keys(candidate.parts) as Role[];
      if (roles.some(role => taken.includes(role))) continue;
      const rest = coverFrom(candidate.end, [...taken, ...roles].sort());
      const explained = line.tokens
        .slice(at, candidate.end)
        .filter(({ type, key: sign }) => type !== 'sign' || sign === '@');
      const score = rest.score + explained.length - (candidate.isWeak ? 0.5 : 0);
      if (best === undefined || score > best.score) best = { score, chosen: [candidate, ...rest.chosen] };
    }
    const skipping = coverFrom(at + 1, taken);
    if (best === undefined || skipping.score > best.score) best = skipping;
    known.set(key, best);
    return best;
  };
  return coverFrom(0, []);
}

/** `isTimeColumn`: the text is known to hold times, so a number alone is one. */
export function scan(text: string, isTimeColumn = false): Scan {
  const tokens = text.length > lineLengthMax ? [] : tokensOf(text);
  const readings = lexicons().map(lexicon => {
    const line = new Line(text, tokens, lexicon);
    const exception = tokens.findIndex((_, at) => at > 0 && line.find('except', at));
    const readable = exception < 0 ? tokens : tokens.slice(0, exception);
    const candidates = readable.map((_, at) => candidatesAt(line, at, isTimeColumn));
    const unknown = tokens.filter((_, at) => line.isName(at)).length;
    const cover = bestCover(line, candidates);
    const hasDay = cover.chosen.some(({ parts, isWeak }) => {
      const { day, month } = parts.days?.[0] ?? parts.lastDay ?? {};
      return !isWeak && day !== undefined && month !== undefined;
    });
    return { line, candidates, unknown, hasDay, ...cover };
  });
  // A language that finds a day comes first. Of two that explain as much, the line's knows more of the other words.
  const best = readings.reduce((leader, other) => {
    const lead =
      Number(other.hasDay) - Number(leader.hasDay) ||
      other.score - leader.score ||
      leader.unknown - other.unknown;
    return lead > 0 ? other : leader;
  });
  const { line, chosen } = best;
  return {
    line,
    chosen,
    parts: chosen.reduce<Parts>((all, { parts }) => ({ ...all, ...parts }), {}),
    mayBeEnglish: readings.some(one => one.score >= best.score && one.line.vocabulary.locales[0] === 'en'),
    ...leftoversOf(line, chosen, readings),
  };
}

/** The reading that has this role. */
export const readingOf = ({ chosen }: Scan, role: Role): Placed | undefined =>
  chosen.find(({ parts }) => role in parts);

/** The words that gave this role. */
export function textOf(found: Scan, role: Role): string {
  const reading = readingOf(found, role);
  return reading ? found.line.slice(reading.from, reading.end) : '';
}
