/** Divides the words that the scan did not use into a name, and what was not understood (DATE4 of ../SPEC.md). */
import type { Line } from './line.ts';
import type { Candidate } from './parts.ts';

export interface Leftovers {
  readonly label: string;
  /** Each runs from a number or a word of time that was not understood to the next words that were. */
  readonly unread: readonly string[];
}

interface Reading {
  readonly line: Line;
  /** By position. */
  readonly candidates: readonly (readonly Candidate[])[];
}
type Stretch = readonly [from: number, to: number];

const hourMax = 24;

const tidy = (text: string): string =>
  text
    .replace(/\(\s*\)/g, '')
    .replace(/\s+/g, ' ')
    .replace(/^[ ,.:;·|/@–—-]+|[ ,.:;·|/@(–—-]+$|^[ )!?]+/g, '');

/** Whether the number at `at` belongs to a word beside it, as in "Court 2", "U12" and "12 people". */
function isInName(line: Line, at: number, [from, to]: Stretch, hasTime: boolean): boolean {
  let before = at - 1;
  while (before >= from && (line.sign('.#-/°€$£', before) || line.digits(before) !== undefined)) {
    // Two numbers with only a space between them are not one.
    if (line.digits(before) !== undefined && !line.isJoined(before + 1)) return false;
    if (line.sign('#€$£', before)) return true;
    before--;
  }
  const isWordBefore = before >= from && line.tokens[before]?.type === 'word';
  const isAfterParticle = (['at', 'from', 'to', 'and', 'on'] as const).some(kind =>
    line.follows(kind, before + 1),
  );
  if (isWordBefore && !isAfterParticle) return true;
  // "Boum des 6e".
  const isOrdinal = line.isJoined(at + 1) && line.find('ordinalSuffix', at + 1) !== undefined;
  if (isOrdinal && line.isName(from) && hasTime) return true;
  let after = at + 1;
  while (after < to && line.isJoined(after) && !line.isName(after) && !line.sign(',;€$£%', after)) after++;
  if (after >= to || !(line.isName(after) || line.sign('€$£%', after))) return false;
  if (at === 0 || after > at + 1 || line.isJoined(after) || line.tokens[after]?.type === 'sign') return true;
  // It may be the minutes of "18 Uhr 20 Plätze", or the hour of "3 April 18 Choir".
  const mayBeMinutes = line.follows('hourSuffix', at) && line.digits(at, 2) !== undefined;
  return !mayBeMinutes && (hasTime || (line.digits(at) ?? 0) > hourMax);
}

/** "Every three weeks", "for 6 weeks", "next month". A unit alone may be a name: "Open day". */
function isCountedUnit(line: Line, from: number): boolean {
  const at = line.skip(from, 'lasting', 'ahead', 'on');
  let end = line.skip(at, 'every', 'next', 'current', 'other', 'number');
  if (line.digits(end) !== undefined) end = line.skipSign('.-', end + 1);
  else if (end > at) end = line.skip(end, 'ordinal');
  return end > at && line.find('unit', end) !== undefined;
}

export function leftoversOf(
  line: Line,
  chosen: readonly (Candidate & { readonly from: number })[],
  readings: readonly Reading[],
): Leftovers {
  const hasTime = chosen.some(({ parts }) => parts.start ?? parts.allDay);
  const isUnread = (at: number, stretch: Stretch): boolean => {
    const [from, to] = stretch;
    // A second date or time, or one in another language than the rest of the line.
    const isStray = readings.some(({ line: other, candidates }) =>
      candidates[at]?.some(
        ({ parts, end, isWeak }) =>
          end <= to &&
          !parts.zone &&
          (!isWeak || (other === line && parts.days?.[0]?.daysAhead !== undefined)),
      ),
    );
    if (isStray || readings.some(({ line: other }) => other.find('unsupported', at))) return true;
    if (line.find('except', at) || line.find('nextWeek', at) || isCountedUnit(line, at)) return true;
    const qualifier = line.find('qualifiers', at);
    const isAfterReading = at === from && from > 0;
    const beforeReading = (end: number | undefined) =>
      to < line.tokens.length && end !== undefined && line.skip(end, 'on', 'at') >= to;
    if (beforeReading(qualifier?.end) || beforeReading(line.find('to', at)?.end)) return true;
    if (line.digits(at - 1) !== undefined && at > from && beforeReading(line.find('and', at)?.end))
      return true;
    const adjacent =
      qualifier ?? line.find('number', at) ?? line.find('afterHour', at) ?? line.find('dayPart', at);
    if (isAfterReading && adjacent && !line.isName(line.skip(adjacent.end, 'on', 'at', 'of'))) return true;
    return line.digits(at) !== undefined && !isInName(line, at, stretch, hasTime);
  };

  const names: string[] = [];
  const unread: string[] = [];
  const starts = [0, ...chosen.map(({ end }) => end)];
  for (const [index, from] of starts.entries()) {
    const to = chosen[index]?.from ?? line.tokens.length;
    let cut = from;
    while (cut < to && !isUnread(cut, [from, to])) cut++;
    // "or 19:00" is quoted whole.
    if (
      cut < to &&
      from > 0 &&
      cut === line.skipSign(',', from) + 1 &&
      line.tokens[cut - 1]?.type === 'word' &&
      line.slice(cut - 1, cut).length < 5
    )
      cut--;
    const isFiller = line.skip(line.skipSign(',', from), 'on', 'at', 'from', 'of', 'and') >= cut;
    if (from === 0 || !isFiller) names.push(tidy(line.slice(from, cut)));
    unread.push(tidy(line.slice(cut, to)));
  }
  return { label: names.filter(name => /[^\p{P}\s]/u.test(name)).join(' '), unread: unread.filter(Boolean) };
}
