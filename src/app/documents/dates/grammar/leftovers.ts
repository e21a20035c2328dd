/** Divides the words that the scan did not use into a name, and what was not understood (DATE4 of ../SPEC.md). */
import { ordinalAt } from './days.ts';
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
type Range = readonly [from: number, to: number];

const hourMax = 24;

const tidy = (text: string): string =>
  text
    .replace(/\(\s*\)/g, '')
    .replace(/\s+/g, ' ')
    .replace(/^[ ,.:;·|/@–—-]+|[ ,.:;·|/@(–—-]+$|^[ )!?]+/g, '');

/** Whether the number at `at` follows a word of the name, as in "Court 2", "U12" and "Room 2.10". */
function followsName(line: Line, at: number, from: number): boolean {
  let start = at;
  for (; start > from; start--) {
    if (line.sign('#€$£', start - 1)) return true;
    const isSameNumber = line.digits(start - 1) !== undefined && line.isJoined(start);
    if (!isSameNumber && !line.sign('.-/°', start - 1)) break;
  }
  const followsParticle = (['at', 'from', 'to', 'and', 'on'] as const).some(kind =>
    line.follows(kind, start),
  );
  return start > from && line.tokens[start - 1]?.type === 'word' && !followsParticle;
}

/** Whether the number at `at` counts a word of the name, as in "12 people" and "5-a-side". */
function precedesName(line: Line, at: number, [from, to]: Range, hasTime: boolean): boolean {
  // "Boum des 6e".
  if (line.isJoined(at + 1) && line.find('ordinalSuffix', at + 1))
    return line.isName(from) || line.isName(at + 2);
  let next = at + 1;
  while (next < to && line.isJoined(next) && !line.isName(next) && !line.sign(',;€$£%', next)) next++;
  if (next >= to) return false;
  if (!line.isName(next)) return line.sign('€$£%', next);
  if (at === 0 || next > at + 1) return true;
  // It may be the minutes of "18 Uhr 20 Plätze", or the hour of "3 April 18 Choir".
  const mayBeMinutes = line.follows('hourSuffix', at) && line.digits(at, 2) !== undefined;
  return !mayBeMinutes && (hasTime || (line.digits(at) ?? 0) > hourMax);
}

/** "Every three weeks", "for 6 weeks", "next month". A unit alone may be a name: "Open day". */
function countsTime(line: Line, from: number): boolean {
  const every = line.find('on', from) ? undefined : line.find('every', from);
  if (every && (ordinalAt(line, every.end) ?? line.find('unit', every.end + 1))) return true;
  const at = line.skip(from, 'lasting', 'ahead', 'on');
  const afterWords = line.skip(at, 'every', 'next', 'current', 'other', 'number');
  const end = line.digits(afterWords) === undefined ? afterWords : line.skipSign('.-', afterWords + 1);
  return end > at && line.find('unit', end) !== undefined;
}

/** Whether a word at the edge of a range changes the date or time beside it: "after 6pm", "6pm or later". */
function qualifies(line: Line, at: number, [from, to]: Range): boolean {
  const qualifier = line.find('qualifiers', at);
  const joinsNumber = at > from && line.digits(at - 1) !== undefined ? line.find('and', at) : undefined;
  const before = [qualifier, line.find('to', at), joinsNumber];
  if (to < line.tokens.length && before.some(word => word && line.skip(word.end, 'on', 'at') >= to))
    return true;
  const after =
    qualifier ?? line.find('number', at) ?? line.find('afterHour', at) ?? line.find('dayPart', at);
  return (
    at === from && from > 0 && after !== undefined && !line.isName(line.skip(after.end, 'on', 'at', 'of'))
  );
}

/** A second date or time, or one in another language than the rest of the line. */
function isStray(line: Line, at: number, to: number, readings: readonly Reading[]): boolean {
  return readings.some(({ line: other, candidates }) => {
    const isSure = ({ parts, isWeak }: Candidate): boolean =>
      isWeak ? other === line && parts.days?.[0]?.daysAhead !== undefined : parts.zone === undefined;
    return other.find('unsupported', at) ?? candidates[at]?.some(one => one.end <= to && isSure(one));
  });
}

export function leftoversOf(
  line: Line,
  chosen: readonly (Candidate & { readonly from: number })[],
  readings: readonly Reading[],
): Leftovers {
  const hasTime = chosen.some(({ parts }) => parts.start ?? parts.allDay);
  const isUnread = (at: number, range: Range): boolean => {
    const [from, to] = range;
    if (isStray(line, at, to, readings) || countsTime(line, at) || qualifies(line, at, range)) return true;
    if (line.find('except', at) ?? line.find('nextWeek', at)) return true;
    // "Gegen Mittag" asks for a time. "Quiz night" is a name.
    const noun = line.joined('-', at - 1) ? undefined : line.find('dayPartNoun', at);
    const followsOwnWord = at > from && line.isName(line.sign("'", at - 1) ? at - 2 : at - 1);
    if (noun && !hasTime && !line.isName(noun.end) && !followsOwnWord) return true;
    if (line.digits(at) === undefined) return false;
    return !followsName(line, at, from) && !precedesName(line, at, range, hasTime);
  };

  const names: string[] = [];
  const unread: string[] = [];
  const starts = [0, ...chosen.map(({ end }) => end)];
  for (const [index, from] of starts.entries()) {
    const to = chosen[index]?.from ?? line.tokens.length;
    let cut = from;
    while (cut < to && !isUnread(cut, [from, to])) cut++;
    // The particles before it are quoted too: "and 14-17".
    while (cut < to && cut > from && line.tokens[cut - 1]?.type === 'word' && !line.isName(cut - 1)) cut--;
    const isFiller = from > 0 && line.skip(line.skipSign(',', from), 'on', 'at', 'from', 'of', 'and') >= cut;
    if (!isFiller) names.push(tidy(line.slice(from, cut)));
    unread.push(tidy(line.slice(cut, to)));
  }
  return { label: names.filter(name => /[^\p{P}\s]/u.test(name)).join(' '), unread: unread.filter(Boolean) };
}
