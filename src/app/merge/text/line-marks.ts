/** Leaves each merged line with one set of the marks that begin a line: `## `, `- [x] `, `> `. */
import { isIn, linesOf, shownOf, textOf, viewOf, type Char, type Repair, type Version } from './weave.ts';

const marksPattern = /^(?:> ?)*(?:[ \t]*(?:[-*+]|\d{1,9}[.)]) (?:\[[ xX]\] )?|#{1,6} )?/;
const lengthOfMarks = (chars: readonly Char[]): number => marksPattern.exec(textOf(chars))?.[0].length ?? 0;

/** Returns the characters that are such marks in some version. */
export function repairLineMarks(
  chars: readonly Char[],
  base: Version,
  sides: readonly Version[],
  repair: Repair,
): Set<Char> {
  const linesIn = (version: Version) =>
    linesOf(viewOf(chars, version)).map(({ chars: line }) => {
      const length = lengthOfMarks(line);
      return { marks: line.slice(0, length), words: line.slice(length) };
    });
  const ofSides = sides.map(linesIn);
  const written = [...ofSides.flat(), ...linesIn(base)];
  // The base may be an unrepaired merge, in which a word's `9` before `1. ` reads as the mark `91. `.
  const wordsOfSides = ofSides.map(lines => new Set(lines.flatMap(({ words }) => words)));
  const isWord = (char: Char): boolean => wordsOfSides.every(words => words.has(char));
  const all = new Set(written.flatMap(({ marks }) => marks).filter(char => !isWord(char)));
  const isOld = (char: Char): boolean => isIn(base, char);
  // What two people wrote into an empty page is kept apart by src/replica/documents/seams.ts.
  if (chars[0]?.at === 0 && !chars.some(isOld) && written.some(({ words }) => words.length > 0)) return all;

  for (const { chars: line } of linesOf(shownOf(chars))) {
    const here = new Set(line);
    const isHere = (char: Char): boolean => here.has(char);
    const [present, words] = [line.filter(char => all.has(char)), line.filter(char => !all.has(char))];
    if (present.every(isOld)) continue;
    const start = line[0]?.at ?? 0;
    const firstNew = ({ marks }: (typeof written)[number]): number =>
      marks.find(char => !isOld(char))?.at ?? Infinity;
    const candidates = written
      .filter(({ marks }) => marks.some(isHere))
      .sort((a, b) => firstNew(a) - firstNew(b) || 0);
    // Marks whose line was deleted end up on a neighbour, or alone.
    const isReplaced = words.length > 0 && !words.some(isOld);
    const alive = candidates.filter(one => one.words.length === 0 || one.words.some(isHere) || isReplaced);
    const whole = alive.filter(({ marks }) => marks.every(isHere));

    // Two people each wrote a line of their own here.
    const starts = whole
      .filter(one => one.words.length > 0 && ![...one.marks, ...one.words].some(isOld))
      .map(firstNew);
    const breaks = new Set(starts.filter(at => at > (words[0]?.at ?? Infinity)));
    for (const at of breaks) repair.insert(at, '\n');
    if (breaks.size > 0) continue;

    // Different changes may add up, such as indenting and ticking.
    const changed = alive.filter(one => firstNew(one) < Infinity).map(({ marks }) => textOf(marks));
    const addsUp =
      alive.length === candidates.length &&
      new Set(changed).size === changed.length &&
      lengthOfMarks(present) === present.length;
    const chosen = addsUp ? present : (whole[0]?.marks ?? []);
    const isInPlace = (chosen.at(-1)?.at ?? -1) < (words[0]?.at ?? Infinity);
    repair.delete(present.filter(char => !isInPlace || !chosen.includes(char)));
    if (!isInPlace) repair.insert(start, textOf(chosen));
  }
  return all;
}
