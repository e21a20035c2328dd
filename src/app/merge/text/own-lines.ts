/** Keeps a line that one person wrote alone apart from what others wrote at the same place meanwhile. */
import { isBlank, runsOf, type Roles } from '../../editor/markup/roles.ts';
import { after, areConcurrent, isIn, shownOf, split, textOf, viewOf, type Char, type Edit } from './weave.ts';
import { prefixOf } from '../../../workspace/text/line-marks.ts';

/** A character of content, by its index in the weave. */
interface Written {
  readonly at: number;
  readonly edit: Edit;
}

/** Whether it was written on a line that had no words in what both authors knew, and is no row. */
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
      // Someone has seen the two lines and joined them, or the second author wrote behind words that are still there.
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

/** Words that were written in a line while someone deleted it must not run into the line below. */
function startsBelowDeletedLines(chars: readonly Char[], roles: Roles): Map<Char, string> {
  const starts = new Map<Char, string>();
  for (const { chars: line } of split(chars, ({ text, isShown }) => isShown && text === '\n')) {
    const words = shownOf(line).filter(char => !isBlank(char) && !roles.has(char));
    const written = words[0]?.insertedBy;
    if (written === undefined || words.some(({ text }) => text === '|')) continue;
    const breaks = line.filter(
      ({ text, at }) => text === '\n' && (words[0]?.at ?? 0) < at && at <= (words.at(-1)?.at ?? 0),
    );
    const last = breaks.at(-1);
    const deletion = last?.deletedBy[0];
    if (last === undefined || deletion === undefined || !isIn(after(written), last)) continue;
    // Whoever saw one of these words and deleted a break behind it has joined the lines on purpose.
    const isJoined = breaks.some(({ deletedBy }) =>
      deletedBy.some(edit => words.some(char => char.at < last.at && isIn(after(edit), char))),
    );
    const start = line.find(char => char.isShown && char.at >= last.at);
    if (start && !isJoined) starts.set(start, prefixBefore(chars, start, deletion, roles));
  }
  return starts;
}

/** The characters before which a line must begin, each with the prefix that its author wrote behind. */
export function lineStartsIn(chars: readonly Char[], roles: Roles): Map<Char, string> {
  const starts = startsBelowDeletedLines(chars, roles);
  const words = chars.flatMap((char, at) =>
    char.isShown && (char.text === '\n' || !(isBlank(char) || roles.has(char))) ? { ...char, at } : [],
  );
  /** The earliest character of each author's stretch of this line so far. People type on after they have seen each other. */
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

/** Line breaks that several devices put before the same text at once, as each does that repairs it. The first stays. */
export function repeatedBreaks(chars: readonly Char[], roles: Roles): Char[] {
  const wroteWords = new Set(
    chars.flatMap(char => (isBlank(char) || roles.has(char) ? [] : char.insertedBy)),
  );
  // Each run is some line breaks with the markup that was inserted along with them, and the character after those.
  const wroteBreak = new Set(
    chars.flatMap(({ text, insertedBy }) =>
      text === '\n' && insertedBy && !wroteWords.has(insertedBy) ? insertedBy : [],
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
