/**
 * A patch is the difference of a plain string from a seed. An erasure or a floor blanks the deleted characters of both,
 * after which they cannot be compared. So it stores their patch (FIELD4).
 */
import type { ReplicaId } from '../../base/ids.ts';
import { sharedAuthorPrefix } from '../../crdt/text/shared-insert.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Value } from '../../crdt/value.ts';
import { diffText } from '../text-diff.ts';
import type { Cell } from './cells.ts';
import { authorOf, type Seed } from './seeds.ts';

/**
 * The positions are in the seed.
 * @internal
 */
export type Splice = readonly [from: number, to: number, author: ReplicaId, insert: string];

function splicesBetween([author, seed]: Seed, string: string): Splice[] {
  let grown = 0;
  return diffText(seed, string).map(({ from, to, insert }) => {
    const [start, end] = [from - grown, to - grown];
    grown += insert.length - (to - from);
    return [start, end, authorOf(author, end, insert), insert];
  });
}

/** Any writer can store anything. */
function isSplice(value: Value, seed: string): value is Splice {
  const [from, to, author, insert] = [value].flat();
  const isPosition = (at: unknown): at is number =>
    Number.isInteger(at) && (at as number) >= 0 && (at as number) <= seed.length;
  return (
    isPosition(from) &&
    isPosition(to) &&
    from <= to &&
    typeof insert === 'string' &&
    typeof author === 'string' &&
    /^[0-9a-f]{32}$/.test(author) &&
    author.startsWith(sharedAuthorPrefix)
  );
}

/** The seed with its blanks filled from `string`, if the author's hash confirms that. */
function unblanked({ tree }: Text, [author, seed]: Seed, string: string): Seed {
  if (authorOf(seed) === author) return [author, seed];
  const gaps = new Map<number, number>();
  let known = '';
  for (const { 0: character, index } of seed.matchAll(/./gsu))
    if (' \u{e0020}'.includes(character) && tree.runs.visible[tree.agents.find(author, index)] === 0)
      gaps.set(known.length, (gaps.get(known.length) ?? 0) + character.length);
    else known += character;
  const splices = splicesBetween([author, known], string);
  let [filled, last] = ['', 0];
  for (const [at, length] of gaps) {
    // The diff may put the space beside a word on its other side.
    const grown = splices.reduce(
      (sum, [from, to, , insert]) => (to < at - 1 ? sum + insert.length - (to - from) : sum),
      0,
    );
    filled += known.slice(last, at) + string.slice(at + grown, at + grown + length);
    last = at;
  }
  filled += known.slice(last);
  return [author, authorOf(filled) === author ? filled : seed];
}

/**
 * What the plain string `rival` has changed in `seed`, with which `text` began.
 * @internal
 */
export function splicesOf(text: Text, seed: Seed, { value, patch }: Pick<Cell, 'value' | 'patch'>): Splice[] {
  const [author, , , ...splices] = patch ?? [];
  if (author === seed[0]) return splices.filter(one => isSplice(one, seed[1]));
  return splicesBetween(unblanked(text, seed, value as string), value as string);
}
