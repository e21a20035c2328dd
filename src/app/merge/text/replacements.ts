/** Finds words and numbers that several people replaced at once, and that now read as none of them wrote. */
import type { ReplicaId } from '../../../base/ids.ts';
import type { OpId } from '../../../crdt/context.ts';
import { readInline } from '../../editor/markup/read.ts';
import { runsOf } from '../../editor/markup/roles.ts';
import {
  after,
  editsOf,
  isBlank,
  isIn,
  roundsOf,
  shownOf,
  split,
  textOf,
  viewOf,
  unreadable,
  type Char,
  type Edit,
  type Repair,
  type Side,
  type Version,
} from './weave.ts';

export interface Replacement {
  /** The ends of the version that stays in the text. */
  readonly first: Char;
  readonly last: Char;
  /** The one that stays comes first. */
  readonly versions: readonly { readonly replicaId: ReplicaId; readonly text: string }[];
  /** Its letters, some of which other sides may have deleted. */
  readonly kept: readonly Char[];
  readonly dropped: readonly Char[];
}

/** Scripts without spaces have no cheap word boundary, so each untouched letter of theirs is one. */
const boundary = /[\s*_~[\]()、。，\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/u;
const wordsIn = (text: string): string[] =>
  text.match(/(?:[\p{L}\p{M}\p{N}]|(?<=\p{N})[.,:/-](?=\p{N}))+/gu) ?? [];
const numbersIn = (text: string): string[] => text.match(/\p{N}+(?:[.,:/-]\p{N}+)*/gu) ?? [];

/**
 * Each author's version is what they saw at their last deletion here, plus what they typed afterwards. So typing
 * on beside someone else's letters does not accept those, and a repair stands for the version that it left.
 */
function rivalsOf(round: readonly Edit[], letters: readonly Char[]): { base: Version; sides: Side[] } {
  const deletions = new Set(letters.flatMap(({ deletedBy }) => deletedBy));
  const authors = new Map<number, { readonly seen: Edit; readonly last: Edit }>();
  for (const edit of round) {
    const known = authors.get(edit.clock.chain);
    authors.set(edit.clock.chain, { seen: known && !deletions.has(edit) ? known.seen : edit, last: edit });
  }
  const all = [...authors.values()];
  const sides = all
    .filter(one => !all.some(other => other !== one && after(other.seen)(one.last)))
    .map(({ seen }): Side => ({
      replicaId: seen.replicaId,
      version: edit => edit.clock.chain === seen.clock.chain || after(seen)(edit),
    }));
  return { base: edit => sides.every(({ version }) => version(edit)), sides };
}

/** Two corrections of one word, with an untouched letter between them, add up. Those of a number do not. */
function areApart(letters: readonly Char[], base: Version, sides: readonly Side[]): boolean {
  const isUntouched = (char: Char): boolean => char.isShown && isIn(base, char);
  return (
    !/\p{N}/u.test(textOf(letters)) &&
    split(letters, isUntouched).every(
      ({ chars }) =>
        sides.filter(({ version }) => chars.some(char => isIn(version, char) !== isIn(base, char))).length <
        2,
    )
  );
}

/** One side has corrected a word whose other letters are gone: of "120" made "125", only the "5" would stay. */
function isOrphanedCorrection(letters: readonly Char[], base: Version, version: Version): boolean {
  const known = letters.filter(char => isIn(base, char) || isIn(version, char));
  return split(known, isBlank).some(
    ({ chars: word }) =>
      word.some(char => char.isShown && !isIn(base, char)) &&
      word.some(char => !isIn(version, char)) &&
      word.some(char => !char.isShown && isIn(version, char)),
  );
}

const typoLifeMsMax = 3000;

/**
 * Whether its author alone deleted it, right after typing it. Others may have typed beside it meanwhile, but they
 * did not build on it. That does not hold for a digit, without which a number is another number.
 */
export const isTypo = ({ insertedBy, deletedBy, isShown, text }: Char): boolean =>
  !isShown &&
  !/\p{N}/u.test(text) &&
  deletedBy.every(
    ({ replicaId, wallMs }) =>
      replicaId === insertedBy?.replicaId && wallMs - insertedBy.wallMs <= typoLifeMsMax,
  );

function isCompeting(
  letters: readonly Char[],
  base: Version,
  sides: readonly Side[],
  isCell: boolean,
): boolean {
  const old = viewOf(letters, base);
  const shown = shownOf(letters);
  const texts = sides.map(({ version }) => textOf(viewOf(letters, version)));
  const isInvented = (partsOf: (text: string) => string[]): boolean => {
    const written = new Set(texts.flatMap(partsOf));
    return partsOf(textOf(shown)).some(part => !written.has(part));
  };
  if (sides.some(({ version }) => isOrphanedCorrection(letters, base, version)) && old.some(isBlank))
    return true;
  if (old.some(isBlank) && texts.filter(text => text.trim() !== '').length < 2) return false;
  if (isInvented(numbersIn)) return true;
  // Deleting or replacing a passage competes with nothing that was merely typed in it or beside it.
  const replacers = sides.filter(
    ({ version }) =>
      old.some(char => !isBlank(char) && !isIn(version, char)) &&
      shown.some(char => !isIn(base, char) && isIn(version, char)),
  );
  if (old.some(({ text }) => text === '\n') || (replacers.length < 2 && old.some(isBlank))) return false;
  if ((!isCell && old.every(({ isShown }) => isShown)) || areApart(letters, base, sides)) return false;
  const writers = sides.filter(({ version }) => shown.some(char => !isIn(base, char) && isIn(version, char)));
  return (
    new Set(texts).size === 1 ||
    isInvented(wordsIn) ||
    (old.length === 0 && writers.length > 1) ||
    // One deletion that two sides have seen is not two replacements.
    old.some(
      char => char.deletedBy.length > 1 && writers.filter(({ version }) => !isIn(version, char)).length > 1,
    )
  );
}

/**
 * The version that stays needs the fewest deleted letters back, and among equals stands first. Devices that know
 * different rivals then never delete them all. A deletion stays only if undoing it would bring back several words.
 */
function replacementOf(
  token: readonly Char[],
  letters: readonly Char[],
  base: Version,
  sides: readonly Side[],
): Replacement[] {
  const ranked = sides
    .map(({ replicaId, version }) => {
      const kept = viewOf(letters, version);
      const missing = kept.filter(({ isShown }) => !isShown);
      const own = kept.find(char => !isIn(base, char) && !isBlank(char));
      return {
        replicaId: own?.insertedBy?.replicaId ?? replicaId,
        text: textOf(kept).trim(),
        styled: viewOf(token, version),
        kept,
        rank: missing.some(isBlank) ? 2 : Number(kept.every(isBlank)),
        missing: missing.length,
        at: own ? letters.indexOf(own) : letters.length,
      };
    })
    .sort((a, b) => a.rank - b.rank || a.missing - b.missing || a.at - b.at || (a.text < b.text ? -1 : 1));
  const kept = ranked[0]?.kept ?? [];
  const staying = new Set(kept);
  const dropped = shownOf(letters).filter(char => !staying.has(char));
  const first = kept.find(char => !isBlank(char)) ?? dropped[0] ?? letters[0];
  const last = kept.findLast(char => !isBlank(char)) ?? first;
  // A version has its marks only in pairs, and only if none stay in the text, with which they could pair instead.
  const versions = ranked.map(({ replicaId, text, styled, kept: words }) => {
    const { roles, spans } = readInline(styled);
    const hasOwnMarks =
      ranked[0]?.styled.length === kept.length &&
      styled.every(char => roles.has(char) || words.includes(char)) &&
      !spans.some(span => kept.some(char => span.words.includes(char)));
    return { replicaId, text: hasOwnMarks ? textOf(styled).trim() : text };
  });
  return first && last ? [{ first, last, versions, kept, dropped }] : [];
}

/**
 * The separators beside which other people began to edit only after they had seen them. Connected people who
 * type in one paragraph make all of it one round, and without these it would be one token.
 */
function sharedSeparators(chars: readonly Char[], isSeparator: (char: Char) => boolean): Set<Char> {
  const runs = runsOf(chars, (a, b) => a.insertedBy?.replicaId === b.insertedBy?.replicaId);
  // Typing on accepts nothing, so a letter counts from the beginning of its author's run.
  const runStarts = new Map(runs.flatMap(run => run.map(char => [char, run[0]?.insertedBy])));
  const words = split(chars, isSeparator);
  const shared = new Set<Char>();
  for (const [n, { lead, chars: word }] of words.entries()) {
    if (lead?.insertedBy === undefined) continue;
    const { insertedBy } = lead;
    const others = [...(words[n - 1]?.chars ?? []), ...word]
      .flatMap(char => char.deletedBy.concat(runStarts.get(char) ?? []))
      .filter(({ replicaId }) => replicaId !== insertedBy.replicaId);
    if (others.length > 0 && others.every(edit => after(edit)(insertedBy))) shared.add(lead);
  }
  return shared;
}

/**
 * `marks`: those of the characters that are formatting. `typos`: the very `id` objects of those that pass `isTypo`.
 * The same replacement by all is made to stand once.
 */
export function replacementsIn(
  chars: readonly Char[],
  marks: ReadonlySet<Char>,
  typos: ReadonlySet<OpId>,
  isCell: boolean,
  repair: Repair,
): Replacement[] {
  const contested = new Set(roundsOf(editsOf(chars.filter(char => !marks.has(char)))).flat());
  if (contested.size === 0) return [];
  // No version reaches across a line break that is still there, or a table's pipes and padding.
  const syntax = new Set(
    chars.filter(
      ({ text, isShown }, n) => (text === '\n' && isShown) || (text === '|' && chars[n - 1]?.text !== '\\'),
    ),
  );
  if (isCell)
    for (const char of [shownOf(chars)[0], shownOf(chars).at(-1)])
      if (char && isBlank(char)) syntax.add(char);
  const escaped = new Set(chars.filter((_, n) => chars[n - 1]?.text === '\\'));
  const isSeparator = (char: Char): boolean => char.isShown && !escaped.has(char) && boundary.test(char.text);
  const shared = sharedSeparators(chars, isSeparator);
  // Any other new separator is inside its author's version, which may have several words.
  const isBoundary = (char: Char): boolean =>
    syntax.has(char) ||
    shared.has(char) ||
    (isSeparator(char) && !(char.insertedBy && contested.has(char.insertedBy)));
  return split(chars, isBoundary).flatMap(({ chars: token }) => {
    const letters = token.filter(char => !marks.has(char));
    const round = roundsOf(editsOf(letters)).at(-1);
    if (round === undefined) return [];
    // Whoever deletes here after seeing all of it has decided. Typing on decides nothing.
    const end = round.at(-1)?.order ?? 0;
    if (letters.some(({ deletedBy }) => deletedBy.some(({ order }) => order > end))) return [];

    const { base, sides } = rivalsOf(round, letters);
    // What was typed after the round by someone who took no part in it belongs to no version, and stays.
    const disputed = letters.filter(
      char => !char.isShown || sides.some(({ version }) => isIn(version, char)),
    );
    const shown = shownOf(disputed);
    const texts = sides.map(({ version }) => textOf(viewOf(disputed, version)));
    if (sides.length < 2 || texts.includes(textOf(shown))) return [];
    const intended = disputed.filter(char => !typos.has(char.id));
    if (!isCompeting(intended, base, sides, isCell)) return [];
    if (texts.join().includes(unreadable)) return [];
    if (new Set(texts).size > 1) return replacementOf(token, disputed, base, sides);
    repair.rewrite(shown, texts[0] ?? '', letters[0]?.at ?? 0);
    return [];
  });
}
