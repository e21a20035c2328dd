/**
 * Keeps a line that one person wrote alone apart from what others wrote at the same position meanwhile. It
 * reads a weave: the lines with their deleted characters, and the edits that wrote and deleted each
 * (weave.ts). A prefix is the markup that begins a line.
 */
import { isBlank, runsOf, type Roles } from '../markup/roles.ts';
import {
  after,
  areConcurrent,
  editsOf,
  isIn,
  shownOf,
  split,
  textOf,
  viewOf,
  type Char,
  type Edit,
} from './weave.ts';
import { prefixOf, wholePrefix } from '../../text/line-marks.ts';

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

/** What the line began with for the author of `edit`, unless `start` brings a prefix of its own. */
function prefixBefore(chars: readonly Char[], start: Char, edit: Edit, roles: Roles): string {
  const seen = textOf(viewOf(chars.slice(0, chars.indexOf(start)), after(edit)));
  const lead = seen.slice(seen.lastIndexOf('\n') + 1);
  return roles.get(start)?.type !== 'prefix' && prefixOf(lead) === lead ? lead : '';
}

/**
 * Two lines are one only if someone joined them. Otherwise text that was written in a line while someone
 * deleted it would run into its neighbour, as would the lines around one whose two breaks different people
 * deleted.
 */
function startsOfGluedLines(chars: readonly Char[], roles: Roles): Map<Char, string> {
  const starts = new Map<Char, string>();
  const isWord = (char: Char): boolean => !isBlank(char) && !roles.has(char);
  for (const { chars: line } of split(chars, ({ text, isShown }) => isShown && text === '\n')) {
    const words = line.flatMap((char, n) => (char.isShown && isWord(char) ? n : []));
    if (words.some(n => line[n]?.text === '|')) continue;
    for (const [n, right] of words.entries()) {
      const left = words[n - 1] ?? right;
      const breaks = line.slice(left, right).filter(({ text }) => text === '\n');
      const last = breaks.at(-1);
      const deletion = last?.deletedBy[0];
      if (last === undefined || deletion === undefined) continue;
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
      const beganLine = ({ insertedBy }: Char): boolean =>
        areConcurrent(insertedBy, between[0]?.insertedBy) &&
        !viewOf(sides[0] ?? [], after(insertedBy)).some(isWord);
      // People type on before the repair, so what counts is how each side began.
      const beganApart = (side: readonly Char[]): boolean =>
        shownOf(side).some(
          char =>
            isWord(char) &&
            (!char.insertedBy || viewOf(breaks, after(char.insertedBy)).length > 0 || beganLine(char)),
        );
      const start = line.find(char => char.isShown && char.at >= last.at);
      if (!start || !sides.every(beganApart) || breaks.some(({ deletedBy }) => deletedBy.some(hasJoined)))
        continue;
      // A join has deleted the line's prefix with its break.
      const former = between
        .slice(between.indexOf(last) + 1)
        .filter(({ deletedBy }) => deletedBy.includes(deletion));
      const prefix = roles.get(start)?.type === 'prefix' ? '' : prefixOf(textOf(former));
      starts.set(start, prefixBefore(chars, start, deletion, roles) || prefix);
    }
  }
  return starts;
}

/** Markdown counts a line without marks to the item above it. A paragraph whose author saw no item there stays one. */
function startsBelowNewItems(chars: readonly Char[], roles: Roles): Char[] {
  const lines = split(shownOf(chars), ({ text }) => text === '\n');
  const isPlain = (first: Char | undefined): boolean =>
    first !== undefined && roles.get(first)?.type !== 'prefix';
  return lines.flatMap(({ lead, chars: [first] }, n) => {
    let above = n - 1;
    while (isPlain(lines[above]?.chars[0]) && areConcurrent(lines[above]?.lead?.insertedBy, lead?.insertedBy))
      above--;
    const prefix = lines[above]?.chars.filter(char => roles.get(char)?.type === 'prefix') ?? [];
    const sign = prefix.findLast(({ text }) => /[-*+.)]/.test(text));
    if (!first || isBlank(first) || /prefix|rule|fence/.test(roles.get(first)?.type ?? '')) return [];
    return areConcurrent(sign?.insertedBy, lead?.insertedBy) && first.text !== '|' ? first : [];
  });
}

/** The characters before which a line must begin, each with the prefix after which its author wrote it. */
export function lineStartsIn(chars: readonly Char[], roles: Roles): Map<Char, string> {
  const starts = startsOfGluedLines(chars, roles);
  for (const start of startsBelowNewItems(chars, roles)) starts.set(start, '');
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
        starts.set(start, prefixBefore(chars, start, first.edit, roles));
        earlier = [];
      }
      earlier.push(first);
    }
    end = (run.at(-1)?.at ?? 0) + 1;
  }
  return starts;
}

/**
 * Words that were written into a line while someone deleted it get the prefix that their author saw. A prefix
 * that the deleter then gave to the next line has landed before them, and goes to that line. This updates
 * `starts`, and returns the prefixes to insert and to delete in lines that need no break.
 */
export function ownPrefixes(
  chars: readonly Char[],
  roles: Roles,
  starts: Map<Char, string>,
  leaving: ReadonlySet<number>,
): { added: Map<Char, string>; dropped: Char[] } {
  const added = new Map<Char, string>();
  const dropped: Char[] = [];
  const isWord = (char: Char): boolean => !isBlank(char) && !roles.has(char);
  const isPrefix = (char: Char): boolean => roles.get(char)?.type === 'prefix';
  const lines = runsOf(shownOf(chars), (last, next) => last.text !== '\n' && !starts.has(next));
  for (const [n, line] of lines.entries()) {
    const word = line.find(char => isWord(char) && !leaving.has(char.at));
    const edit = word?.insertedBy;
    if (!word || !edit || edit.isAutomatic || word.text === '|') continue;
    const at = chars.indexOf(word);
    const lead = chars.slice(
      chars.findLastIndex((char, m) => m < at && char.text === '\n' && isIn(after(edit), char)) + 1,
      at,
    );
    const seen = viewOf(lead, after(edit));
    const deletion = seen.find(isWord)?.deletedBy.find(one => !one.isAutomatic && areConcurrent(one, edit));
    if (deletion === undefined) continue;
    const knowsBoth = (one: Edit | undefined): boolean => after(one)(edit) && after(one)(deletion);
    const isLate = (char: Char): boolean =>
      areConcurrent(char.insertedBy, deletion) || knowsBoth(char.insertedBy);
    if (!line.filter(isWord).every(isLate)) continue;
    const shown = line.slice(0, line.indexOf(word));
    // Someone has seen the merged line, and has chosen its marks.
    if (editsOf([...shown, ...lead].filter(isPrefix)).some(knowsBoth)) continue;
    const own = prefixOf(textOf(seen));
    const present = shown.filter(isPrefix);
    const start = shown.find(char => !isPrefix(char)) ?? word;
    const next = lines[n + 1]?.[0];
    const foreign = present.filter(({ insertedBy }) => after(insertedBy)(deletion));
    if (next && starts.has(next) && foreign.length > 0 && !starts.get(next)?.includes(textOf(foreign)))
      starts.set(next, textOf(foreign));
    if (line[0] && starts.has(line[0])) starts.set(line[0], '');
    if (foreign.length === 0 && wholePrefix.test(textOf(present))) continue;
    dropped.push(...present);
    added.set(start, own);
  }
  return { added, dropped };
}

/** Line breaks that several devices put before the same text at once, as each does that repairs it. The first stays. */
export function repeatedBreaks(chars: readonly Char[], roles: Roles): Char[] {
  const wroteText = new Set(chars.flatMap(char => (isBlank(char) || roles.has(char) ? [] : char.insertedBy)));
  // Each run is some line breaks with the markup that was inserted along with them, and the character after those.
  const wroteBreak = new Set(
    chars.flatMap(({ text, insertedBy }) =>
      text === '\n' && insertedBy && !wroteText.has(insertedBy) ? insertedBy : [],
    ),
  );
  const isPartOfBreak = ({ insertedBy }: Char): boolean =>
    insertedBy !== undefined && wroteBreak.has(insertedBy);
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
