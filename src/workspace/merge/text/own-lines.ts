/**
 * Keeps a line that one person wrote alone apart from what others wrote at the same position meanwhile. It
 * reads a weave: the lines with their deleted characters, and the edits that wrote and deleted each
 * (weave.ts).
 */
import { isBlank, runsOf, type Roles } from '../markup/roles.ts';
import { after, areConcurrent, isIn, linesIn, shownOf, viewOf, type Char, type Edit } from './weave.ts';

/** A character of content, by its index in the weave: the lines' characters, deleted ones included. */
interface Written {
  readonly at: number;
  readonly edit: Edit;
}

/** Whether it was written on a line that had no text in what both authors knew, and is no row. */
function isOnOwnLine(chars: readonly Char[], { at, edit }: Written, other: Edit, roles: Roles): boolean {
  const isCommon = (one: Edit): boolean => after(edit)(one) && after(other)(one);
  for (const step of [-1, 1])
    for (let n = at, char = chars[n]; char; n += step, char = chars[n]) {
      const isSeen = isIn(after(edit), char);
      if (isSeen && char.text === '\n') break;
      if ((isSeen && char.text === '|') || (!isBlank(char) && !roles.has(char) && isIn(isCommon, char)))
        return false;
    }
  return true;
}

function belongApart(chars: readonly Char[], a: Written, b: Written, roles: Roles): boolean {
  const knowsBoth = (edit: Edit): boolean => after(edit)(a.edit) && after(edit)(b.edit);
  return (
    areConcurrent(a.edit, b.edit) &&
    (isOnOwnLine(chars, a, b.edit, roles) || isOnOwnLine(chars, b, a.edit, roles)) &&
    !chars.slice(a.at, b.at).some(char =>
      // Someone has seen the two lines and joined them, or the second author wrote after text that is still
      // there.
      char.text === '\n'
        ? char.deletedBy.some(knowsBoth)
        : char.isShown && !isBlank(char) && !roles.has(char) && isIn(after(b.edit), char),
    )
  );
}

/**
 * Two lines are one only if someone joined them. Otherwise text that was written in a line while someone
 * deleted it would run into its neighbour, as would the lines around one whose two breaks different people
 * deleted.
 */
function startsOfGluedLines(chars: readonly Char[], roles: Roles): Set<Char> {
  const starts = new Set<Char>();
  const isWord = (char: Char): boolean => !isBlank(char) && !roles.has(char);
  for (const { chars: line } of linesIn(chars)) {
    const words = line.flatMap((char, n) => (char.isShown && isWord(char) ? n : []));
    if (words.some(n => line[n]?.text === '|')) continue;
    for (const [n, right] of words.entries()) {
      const left = words[n - 1] ?? right;
      const breaks = line.slice(left, right).filter(({ text }) => text === '\n');
      const last = breaks.at(-1);
      if (last === undefined) continue;
      const sides = [line.slice(0, left + 1).reverse(), line.slice(line.indexOf(last) + 1)];
      const between = line.slice(left, right + 1);
      // Text that was added at the very end of the line meanwhile must not run into the next line's first
      // word.
      const isAppended = !between.slice(1, -1).some(char => (char.isShown ? isBlank(char) : isWord(char)));
      const hasJoined = (edit: Edit): boolean =>
        viewOf(breaks, after(edit)).length === 0 &&
        !(isAppended && areConcurrent(between[0]?.insertedBy, edit)) &&
        sides.every(side =>
          viewOf(side, after(edit))
            .find(char => isWord(char) || char.text === '\n')
            ?.text.trim(),
        );
      // People type on before the repair, so what counts is how each side began.
      const beganApart = (side: readonly Char[]): boolean =>
        shownOf(side).some(
          char => isWord(char) && (!char.insertedBy || viewOf(breaks, after(char.insertedBy)).length > 0),
        );
      const start = line.find(char => char.isShown && char.at >= last.at);
      if (start && sides.every(beganApart) && !breaks.some(({ deletedBy }) => deletedBy.some(hasJoined)))
        starts.add(start);
    }
  }
  return starts;
}

/** The characters before which a line must begin. */
export function lineStartsIn(chars: readonly Char[], roles: Roles): Set<Char> {
  const starts = startsOfGluedLines(chars, roles);
  const words = chars.flatMap((char, at) =>
    char.isShown && (char.text === '\n' || !(isBlank(char) || roles.has(char))) ? { ...char, at } : [],
  );
  /**
   * The earliest character of each author's run in this line so far. People type on after they have seen each
   * other.
   */
  let earlier: Written[] = [];
  let end = 0;
  for (const run of runsOf(
    words,
    (a, b) => !isBlank(a) && !isBlank(b) && a.insertedBy?.clock.chain === b.insertedBy?.clock.chain,
  )) {
    const [first] = run
      .flatMap(({ at, insertedBy: edit }) => (edit ? { at, edit } : []))
      .sort((a, b) => a.edit.order - b.edit.order);
    if (run.some(isBlank)) earlier = [];
    else if (first) {
      const start = shownOf(chars.slice(end, first.at + 1)).find(
        char => char.insertedBy?.clock.chain === first.edit.clock.chain && roles.get(char)?.type !== 'close',
      );
      if (start && earlier.some(other => belongApart(chars, other, first, roles))) {
        starts.add(start);
        earlier = [];
      }
      earlier.push(first);
    }
    end = (run.at(-1)?.at ?? 0) + 1;
  }
  return starts;
}

/** Line breaks that several devices put before the same text at once, as each does that repairs it. The first stays. */
export function repeatedBreaks(chars: readonly Char[], roles: Roles): Char[] {
  const wroteText = new Set(chars.flatMap(char => (isBlank(char) || roles.has(char) ? [] : char.insertedBy)));
  const wroteBreak = new Set(chars.filter(({ text }) => text === '\n').map(({ insertedBy }) => insertedBy));
  const isPartOfBreak = ({ insertedBy: edit }: Char): boolean =>
    !!edit && wroteBreak.has(edit) && !wroteText.has(edit);
  // Each run is some line breaks with the markup that was inserted along with them, and the character after those.
  return runsOf(
    shownOf(chars),
    last => isPartOfBreak(last) && !/rule|fence/.test(roles.get(last)?.type ?? ''),
  ).flatMap(run => {
    const next = run.pop();
    if (next === undefined || next.text === '\n') return [];
    const known = run.filter(({ insertedBy }) => isIn(after(insertedBy), next));
    const first = known.find(({ text }) => text === '\n')?.insertedBy;
    return known.filter(
      char =>
        (char.text === '\n' || roles.get(char)?.type === 'prefix') && areConcurrent(char.insertedBy, first),
    );
  });
}
