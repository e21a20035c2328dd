/**
 * Finds words and numbers that several people replaced at once, and that now read as none of them wrote. One
 * author's version stays in the text, and the others **compete** with it in Review. A **round** is a set of
 * concurrent edits (weave.ts). A repair is an automatic edit after a merge, such as the one that this file
 * plans.
 */
import type { ReplicaId } from '../../../base/ids.ts';
import type { OpId } from '../../../crdt/context.ts';
import { readInline } from '../markup/read.ts';
import { runsOf } from '../markup/roles.ts';
import { isShortValue } from '../short-value.ts';
import { after, editsOf, isBlank, isIn, isUndo, roundsOf, shownOf, split, textOf, viewOf } from './weave.ts';
import { pipesAmong, unreadable, type Char, type Edit, type Repair, type Version } from './weave.ts';

export interface Replacement {
  /** The ends of the version that stays in the text. */
  readonly first: Char;
  readonly last: Char;
  /** The one that stays comes first. */
  readonly versions: readonly { readonly replicaId: ReplicaId; readonly text: string }[];
  /** Its letters, some of which other sides may have deleted. */
  readonly kept: readonly Char[];
  readonly dropped: readonly Char[];
  /** Each side's letters, if all typed a word of their own, which they may go on with. */
  readonly typed?: readonly (readonly Char[])[];
}

/**
 * One author in a round. Their version has what they knew when they began here, and their own edits since.
 */
interface Side {
  readonly replicaId: ReplicaId;
  readonly version: Version;
}

/** Scripts without spaces have no cheap word boundary, so each untouched letter of theirs is one. */
const boundary = /[\s*_~[\]()、。，\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/u;
const word = /(?:[\p{L}\p{M}\p{N}]|(?<=\p{N})[.,:/-](?=\p{N}))+/gu;
const digits = /\p{N}+(?:[.,:/-]\p{N}+)*/gu;
/** Words that hyphens or other signs join. */
const compound = /[\p{L}\p{M}\p{N}](?:[^\s、。，]*[\p{L}\p{M}\p{N}])?/gu;
const matchesIn = (chars: readonly Char[], pattern: RegExp): Char[][] =>
  [...textOf(chars).matchAll(pattern)].map(({ index, 0: { length } }) => chars.slice(index, index + length));
const wordsIn = (chars: readonly Char[]): Char[][] => matchesIn(chars, word);
const numbersIn = (chars: readonly Char[]): string[] =>
  wordsIn(chars)
    .map(textOf)
    .filter(text => /\p{N}/u.test(text));

/**
 * Each author's version is what they saw when they last deleted another's letter here, plus what they typed afterwards.
 * So typing on beside someone else's letters does not accept those, and a repair stands for the version that it left.
 */
function sidesOf(letters: readonly Char[]): Side[] {
  const deletions = new Set(
    letters.flatMap(({ insertedBy, deletedBy }) =>
      deletedBy.some(edit => edit.replicaId !== insertedBy?.replicaId) ? deletedBy : [],
    ),
  );
  const edits = editsOf(letters);
  const decision = edits.findLast(edit => deletions.has(edit) || isUndo(edit));
  // Whoever deletes or restores here after seeing all of it has decided, and is in no round.
  const round = roundsOf(edits).find(one => decision === undefined || one.includes(decision)) ?? [];
  const authors = new Map<number, { readonly seen: Edit; readonly last: Edit }>();
  for (const edit of round) {
    const known = authors.get(edit.clock.chain);
    authors.set(edit.clock.chain, { seen: known && !deletions.has(edit) ? known.seen : edit, last: edit });
  }
  const all = [...authors.values()];
  return all
    .filter(one => !all.some(other => other !== one && after(other.seen)(one.last)))
    .map(({ seen }): Side => ({
      replicaId: seen.replicaId,
      version: edit => edit.clock.chain === seen.clock.chain || after(seen)(edit),
    }));
}

/**
 * Whether it is a copy of a deleted character, inserted by an undo or a repair. Devices delete each other's
 * duplicates of those, which is no correction.
 */
export const isRestored = ({ insertedBy }: Char): boolean => insertedBy !== undefined && isUndo(insertedBy);

const typoLifeMsMax = 3000;

/**
 * Whether its author alone deleted it at once, or moved it. Nobody built on it, unless it is a digit of a
 * number.
 */
export const isTypo = ({ insertedBy, deletedBy, isShown, text }: Char): boolean =>
  !isShown &&
  deletedBy.every(
    edit =>
      edit.replicaId === insertedBy?.replicaId &&
      (isUndo(edit) || (edit.wallMs - insertedBy.wallMs <= typoLifeMsMax && !/\p{N}/u.test(text))),
  );

/** Whether the merge shows a number that nobody wrote, or a correction without the rest of its word. */
function isGarbled(letters: readonly Char[], base: Version, sides: readonly Side[]): boolean {
  const views = sides.map(({ version }) => viewOf(letters, version));
  const written = views.flatMap(numbersIn);
  const isStranded = (chars: readonly Char[]): boolean =>
    chars.some(char => isIn(base, char)) &&
    chars.some(char => char.isShown) &&
    !viewOf(shownOf(chars), base).length;
  return (
    numbersIn(shownOf(letters)).some(one => !written.includes(one)) || views.flatMap(wordsIn).some(isStranded)
  );
}

/**
 * The version that stays needs the fewest deleted letters back, and among equals stands first. Devices that know
 * different rivals then never delete them all. A deletion stays only if undoing it would bring back several words,
 * or run into someone's prose.
 */
function replacementOf(
  token: readonly Char[],
  letters: readonly Char[],
  base: Version,
  sides: readonly Side[],
): Replacement[] {
  const prose = shownOf(token).filter(char => isBlank(char) && !letters.includes(char));
  const proseEnds = new Set(
    wordsIn(shownOf(token))
      .flat()
      .flatMap(char => (letters.includes(char) ? [] : char.at + 1)),
  );
  const ranked = sides
    .map(({ replicaId, version }) => {
      const kept = viewOf(letters, version);
      const missing = kept.filter(({ isShown }) => !isShown);
      const isInterrupted = prose.some(({ at }) => (kept[0]?.at ?? at) < at && at < (kept.at(-1)?.at ?? at));
      const wouldJoin = kept[0]?.isShown === false && proseEnds.has(kept[0].at);
      const own = kept.find(char => !isIn(base, char) && !isBlank(char));
      return {
        replicaId: own?.insertedBy?.replicaId ?? replicaId,
        text: textOf(kept).trim(),
        styled: viewOf(token, version),
        kept,
        rank: isInterrupted || wouldJoin || missing.some(isBlank) ? 2 : Number(kept.every(isBlank)),
        missing: missing.length,
        at: own ? letters.indexOf(own) : letters.length,
      };
    })
    .sort((a, b) => a.rank - b.rank || a.missing - b.missing || a.at - b.at || (a.text < b.text ? -1 : 1));
  const kept = ranked[0]?.kept ?? [];
  // No line that someone has joined is split again.
  if (textOf(kept).includes('\n')) return [];
  const dropped = shownOf(letters).filter(char => !kept.includes(char));
  const first = kept.find(char => !isBlank(char)) ?? dropped[0] ?? letters[0];
  const last = kept.findLast(char => !isBlank(char)) ?? first;
  // A version has its marks only in pairs, and only if none stay in the text, with which they could pair instead.
  const versions = ranked.map(({ replicaId, text, styled, kept: words }) => {
    const { roles } = readInline(styled);
    const { spans } = readInline(token.filter(char => styled.includes(char) || kept.includes(char)));
    const hasOwnMarks =
      ranked[0]?.styled.length === kept.length &&
      styled.every(char => roles.has(char) || words.includes(char)) &&
      !spans.some(span => kept.some(char => span.content.includes(char)));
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
  // Typing on does not accept another's edit, so a letter dates from the beginning of its author's run.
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
 * `marks`: those of the characters that are formatting. `typos`, `restored`: the very `id` objects of those
 * that pass `isTypo` and `isRestored`. If all made the same replacement, one copy of it stays.
 */
export function replacementsIn(
  chars: readonly Char[],
  { marks, typos, restored }: { marks: Set<Char>; typos: Set<OpId>; restored: Set<OpId> },
  isCell: boolean,
  repair: Repair,
): Replacement[] {
  const contested = roundsOf(editsOf(chars.filter(char => !marks.has(char))))[0]?.[0];
  if (contested === undefined) return [];
  // No version reaches across a line break that is still there, or a table's pipes and padding.
  const syntax = new Set([...pipesAmong(chars), ...shownOf(chars).filter(({ text }) => text === '\n')]);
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
    (isSeparator(char) && (char.insertedBy?.order ?? -1) < contested.order);
  return split(chars, isBoundary).flatMap(({ chars: token }) => {
    const sides = sidesOf(token.filter(char => !marks.has(char)));
    const base: Version = edit => sides.every(({ version }) => version(edit));
    // What was typed later by someone who took no part belongs to no version, and stays.
    const letters = token.filter(
      char =>
        !marks.has(char) &&
        !typos.has(char.id) &&
        (!char.isShown || sides.some(({ version }) => isIn(version, char))),
    );
    const views = sides.map(({ version }) => viewOf(letters, version));
    const texts = views.map(textOf);
    if (sides.length < 2 || texts.includes(textOf(shownOf(letters))) || texts.join().includes(unreadable))
      return [];

    const old = viewOf(letters, base);
    const isNew = (char: Char): boolean => char.isShown && !isIn(base, char);
    const writers = views.filter(view => view.some(isNew));
    const areRivals =
      (isCell && old.length === 0 && writers.length > 1) ||
      // One deletion that two sides have seen is not two replacements.
      old.some(
        char =>
          !isBlank(char) &&
          char.deletedBy.length > 1 &&
          writers.filter(view => !view.includes(char)).length > 1,
      );
    if (new Set(texts).size === 1) {
      if (areRivals || isGarbled(letters, base, sides))
        repair.rewrite(shownOf(letters), texts[0] ?? '', letters[0]?.at ?? 0);
      return [];
    }
    const typed = writers.map(view => view.filter(isNew)).sort(([a], [b]) => (a?.at ?? 0) - (b?.at ?? 0));
    const corrected = views
      .flatMap(wordsIn)
      .filter(one => one.some(isNew) && one.some(char => old.includes(char)));
    // What someone wrote apart from another's unfinished word is not one value with it.
    const isMixed = (own: Char[]): boolean =>
      own.some(isBlank) && new Set(own.map(({ id }) => id.replicaId)).size > 1;
    if (texts.every(isShortValue) && !typed.some(isMixed) && (areRivals || isGarbled(letters, base, sides)))
      return replacementOf(token, letters, base, sides).map(one =>
        corrected.length > 0 ? one : { ...one, typed },
      );
    // Prose stays. Of its letters, only those that correct an old word can compete.
    const correctedChars = new Set(corrected.flat());
    const isCorrection = (one: Char[]): boolean =>
      one.some(char => isNew(char) && correctedChars.has(char)) && isShortValue(textOf(one));
    // A correction deletes part of the old word. Prose that only touches it can still lengthen a number.
    const correctors = views.filter(view =>
      matchesIn(old, compound)
        .filter(one => one.some(char => correctedChars.has(char) && view.includes(char)))
        .some(one => one.some(char => !view.includes(char) && !restored.has(char.id))),
    );
    const isProse = (view: Char[]): boolean =>
      !correctors.includes(view) && !isShortValue(textOf(view.filter(isNew)));
    const corrections = new Set(
      views
        .flatMap(view => matchesIn(view, isProse(view) ? digits : compound))
        .filter(one => isCorrection(one) && one.some(char => old.includes(char)))
        .flat(),
    );
    const value = letters.filter(char => !isNew(char) || corrections.has(char));
    if (correctors.length > 0 && corrections.size > 0 && isGarbled(value, base, sides))
      return replacementOf(letters, value, base, sides);
    for (const own of areRivals ? typed : []) {
      const first = typed.find(other => textOf(other) === textOf(own)) ?? own;
      repair.delete(own.filter(char => !first.includes(char)));
      repair.rivals.push(...first.slice(0, 1).filter(char => !correctedChars.has(char)));
    }
    return [];
  });
}
