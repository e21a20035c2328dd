/**
 * Says which character of a text's later state each one of its earlier state has become. Comparing ids is not
 * enough: a move and an undo write copies, which would read as a deletion beside an insertion.
 */
import { lastWhere } from '../../../base/search.ts';
import type { OpId } from '../../../crdt/context.ts';
import { idAt } from '../../../crdt/text/id-range.ts';
import { isRow } from '../../merge/markup/layout.ts';
import { marksOf } from '../../text/line-marks.ts';
import type { TextRange } from '../../text/positions.ts';
import type { State, States } from './states.ts';

/** Characters that both states have, at `was` in the earlier and at `is` in the later one. */
export interface Match {
  readonly was: number;
  readonly is: number;
  length: number;
  /** They have changed their place among the others. */
  readonly isMoved: boolean;
}

const unmatched = -1;

/** For each position of one state, that of the same character in the other. */
interface Pairs {
  readonly was: Int32Array;
  readonly is: Int32Array;
}

function pair(pairs: Pairs, was: number, is: number, length: number): void {
  for (let n = 0; n < length; n++) {
    pairs.was[was + n] = is + n;
    pairs.is[is + n] = was + n;
  }
}

function* changedIn({ stretches }: State<unknown>): Generator<readonly [OpId, number]> {
  for (const { id, text, at, was, is } of stretches)
    for (let n = 0; was !== is && n < text.length; n++) yield [idAt(id, n), at + n];
}

function pairCopies({ was, is }: States<unknown>, pairs: Pairs, keyOf: (id: OpId) => string): void {
  const removed = new Map(changedIn(was).map(([id, at]) => [keyOf(id), at]));
  for (const [id, at] of removed.size === 0 ? [] : changedIn(is)) {
    const source = removed.get(keyOf(id));
    if (source !== undefined && pairs.was[source] === unmatched) pair(pairs, source, at, 1);
  }
}

/** Blocks or lines with words, of which nothing is paired yet. */
function* unpaired(text: string, partners: Int32Array, pattern: RegExp): Generator<TextRange> {
  for (const { index, 0: unit } of text.matchAll(pattern)) {
    const isLine = !unit.includes('\n');
    const [from, to] = [
      index + (isLine ? unit.length - marksOf(unit).content.length : 0),
      index + unit.length,
    ];
    // A row alone says nothing about its table.
    if (
      partners[from] !== unmatched ||
      (isLine && isRow(unit)) ||
      !/[\p{L}\p{N}]/u.test(text.slice(from, to))
    )
      continue;
    if (partners.subarray(from, to).every((other, n) => other === unmatched || text[from + n] === '\n'))
      yield { from, to };
  }
}

/** What was copied and then deleted, or moved without a record, is known by its text. */
function pairEqualText({ was, is }: States<unknown>, pairs: Pairs): void {
  for (const pattern of [/[^\n]+(?:\n[^\n]+)+/g, /[^\n]+/g]) {
    const removed = Map.groupBy(unpaired(was.text, pairs.was, pattern), range => was.slice(range));
    for (const range of removed.size === 0 ? [] : unpaired(is.text, pairs.is, pattern)) {
      const text = is.slice(range);
      const source = removed.get(text)?.shift();
      if (source === undefined) continue;
      for (const { index, 0: line } of text.matchAll(/[^\n]+/g))
        pair(pairs, source.from + index, range.from + index, line.length);
      // Its marks, as far as they are the same.
      for (let [a, b] = [source.from - 1, range.from - 1]; was.charAt(a) !== '\n'; a--, b--) {
        if (was.charAt(a) !== is.charAt(b) || pairs.was[a] !== unmatched || pairs.is[b] !== unmatched) break;
        pair(pairs, a, b, 1);
      }
    }
  }
}

/** The longest rising subsequence, by patience sorting. */
function longestRising(values: readonly number[]): number[] {
  const tops: number[] = [];
  const before = values.map((value, n) => {
    const pile = lastWhere(tops.length, at => (values[tops[at] as number] as number) < value) + 1;
    tops[pile] = n;
    return tops[pile - 1];
  });
  const rising: number[] = [];
  for (let n = tops.at(-1); n !== undefined; n = before[n]) rising.push(values[n] as number);
  return rising;
}

/** By position in the earlier state: 1 if the character stands between the same unchanged ones as it did. */
function inPlace({ was, is }: States<unknown>, pairs: Pairs): Uint8Array {
  const stays = new Uint8Array(was.text.length);
  let end = { was: 0, is: 0 };
  const kept = is.stretches.filter(stretch => stretch.was);
  for (const { at, otherAt, text } of [...kept, { at: is.text.length, otherAt: was.text.length, text: '' }]) {
    const between = [...pairs.is.subarray(end.is, at)].filter(
      source => end.was <= source && source < otherAt,
    );
    for (const source of longestRising(between)) stays[source] = 1;
    stays.fill(1, otherAt, otherAt + text.length);
    end = { was: otherAt + text.length, is: at + text.length };
  }
  return stays;
}

/** In the order of the later state. `keyOf` is equal for a character and its copies. */
export function align(states: States<unknown>, keyOf: (id: OpId) => string): Match[] {
  const { was, is } = states;
  const pairs = {
    was: new Int32Array(was.text.length).fill(unmatched),
    is: new Int32Array(is.text.length).fill(unmatched),
  };
  for (const { at, otherAt, text, is: isKept } of was.stretches)
    if (isKept) pair(pairs, at, otherAt, text.length);
  if (pairs.was.includes(unmatched) && pairs.is.includes(unmatched)) {
    pairCopies(states, pairs, keyOf);
    pairEqualText(states, pairs);
  }
  const stays = inPlace(states, pairs);
  const matches: Match[] = [];
  let last: Match | undefined;
  for (let at = 0; at < pairs.is.length; at++) {
    const source = pairs.is[at] as number;
    if (source === unmatched) continue;
    const isMoved = stays[source] === 0;
    if (last?.isMoved === isMoved && last.is + last.length === at && last.was + last.length === source)
      last.length++;
    else matches.push((last = { was: source, is: at, length: 1, isMoved }));
  }
  return matches;
}
