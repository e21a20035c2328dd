/**
 * Repairs the markup of merged lines, by the same rules as typing in the editor (../markup): each
 * character keeps the role (markup or content) that its author gave it. A prefix is the markup that begins a
 * line.
 */
import { changesTo, restoreMarkup } from '../markup/restore.ts';
import { runsOf, spanOf, textOf, unitsOf } from '../markup/roles.ts';
import type { Roles, Span, Unit } from '../markup/roles.ts';
import { repeatedBreaks } from './own-lines.ts';
import { withOwnMarks } from './own-marks.ts';
import { shownOf, type Char, type Merged } from './weave.ts';

const editOf = (unit: Unit | undefined) => (unit as Partial<Char> | undefined)?.insertedBy;

/**
 * A style that someone gave in one edit survives the loss of one delimiter, which another's undo or an
 * automatic repair may delete.
 */
const survives = ({ open, close }: Span): boolean =>
  editOf(open[0]) !== undefined && editOf(open[0]) === editOf(close[0]);

/** The positions of delimiters whose partner is on a later line, and of that partner. */
const pairsAcrossLines = (shown: readonly Char[], roles: Roles): [number, number][] =>
  shown.flatMap((char, n): [number, number][] => {
    const role = roles.get(char);
    const end = role?.type === 'open' ? (role.span.close[0] as Char).at : char.at;
    return textOf(shown.slice(n, n + end - char.at)).includes('\n') ? [[char.at, end]] : [];
  });

/** Text can have only one link. The author of an address that has lost to another gets a notice. */
function noteLostLinks({ chars, roles, repair }: Merged, restored: readonly Unit[]): void {
  const text = textOf(restored);
  const kept = new Set(restored);
  for (const run of runsOf(shownOf(chars), (a, b) => roles.get(a) === roles.get(b))) {
    const [char] = run;
    const span = spanOf(roles.get(char));
    if (
      char?.text === ']' &&
      span &&
      survives(span) &&
      span.content.some(unit => kept.has(unit)) &&
      !text.includes(textOf(run))
    )
      repair.displaced.push({ char, text: textOf(run).slice(2, -1) });
  }
}

/** Adds to what `repair` has for these characters. `starts`: from `lineStartsIn`. `leaving`: the positions of those that go by other means. */
export function repairMarkup(merged: Merged, starts: ReadonlySet<Char>, leaving: ReadonlySet<number>): void {
  const { chars, roles, repair } = merged;
  const shown = shownOf(chars);
  const from = shown[0]?.at;
  if (from === undefined) return;
  const planned = (at: number, isStart = false): Unit[] => {
    const units = unitsOf((isStart ? '\n' : '') + (repair.inserted.get(at) ?? ''));
    repair.inserted.delete(at);
    return units;
  };
  const deleted = new Set([
    ...chars.filter(({ isShown, at }) => !isShown || leaving.has(at) || repair.deleted.has(at)),
    ...repeatedBreaks(chars, roles),
  ]);
  const units = [
    ...chars.flatMap(char => (char.isShown ? [...planned(char.at, starts.has(char)), char] : char)),
    ...planned(from + shown.length),
  ];
  const splitPairs = pairsAcrossLines(shown, roles);
  const restored = withOwnMarks(restoreMarkup({ units, deleted, roles, survives }), merged);
  noteLostLinks(merged, restored);
  for (const change of changesTo(shown, restored, from)) {
    for (const [open, close] of splitPairs)
      if (open <= change.from && change.from <= close) repair.linkedLines.push([open, change.from, close]);
    const replaced = shown.slice(change.from - from, change.to - from).filter(({ at }) => !leaving.has(at));
    // A competing version that moves to Review keeps its position, on the line before a new break.
    const at = change.insert.startsWith('\n') && leaving.has(change.to - 1) ? change.to : change.from;
    // By deletions if possible. Devices that each replaced doubled markup by a new copy would never converge.
    repair.rewrite(replaced, change.insert, at);
  }
}
