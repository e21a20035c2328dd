/**
 * Finds the lines for which a repair has to decide breaks or marks, close to where someone moved, joined or deleted a
 * line (MERGE11). All words are there, but it can misjudge a line's kind, depth or place, so Review points to them.
 */
import type { Roles } from '../markup/roles.ts';
import type { OpId } from '../../../crdt/context.ts';
import type { MovedLine } from '../../../space/pages/moves.ts';
import type { Text } from '../../../crdt/text/text.ts';
import { lineAt } from '../../../space/tables/syntax.ts';
import { bestOf, type Lineage } from './lineage.ts';
import type { Followed } from './moved-text.ts';
import { areConcurrent, editsOf, isBlank, linesIn, type Char, type Edit, type Repair } from './weave.ts';

/** A moved line passes its neighbour, which may have children. */
const reachInLines = 3;

/** The first letter of each. Call it once `repair` is complete. Edits before `since` have been examined. */
export function rebuiltLines(chars: readonly Char[], roles: Roles, since: number, repair: Repair): Char[] {
  const isRecent = ({ order }: Edit): boolean => order >= since;
  const lines = linesIn(chars).map(({ lead, chars: line }) => {
    const letter = line.find(char => char.isShown && !isBlank(char) && !roles.has(char));
    const breaks = line.concat(lead ?? []).filter(({ text }) => text === '\n');
    // A tick that follows its line decides nothing.
    const marks = line.filter(char => roles.get(char)?.type === 'prefix' && !/[ x]/i.test(char.text));
    const isRebuilt =
      editsOf(breaks).some(edit => edit.isAutomatic && isRecent(edit)) ||
      [...breaks, ...marks].some(({ isShown, at }) => isShown && repair.deleted.has(at)) ||
      line.some(({ at }) => (at <= (letter?.at ?? -1) ? /./s : /\n/).test(repair.inserted.get(at) ?? ''));
    const isCut = breaks.some(({ deletedBy }) => deletedBy.some(edit => !edit.isAutomatic && isRecent(edit)));
    return { letter, isRebuilt, isCut };
  });
  return lines.flatMap(({ isRebuilt }, n) => {
    const near = [
      ...lines.slice(n, n + reachInLines + 1),
      ...lines.slice(Math.max(0, n - reachInLines), n).reverse(),
    ];
    const letter = near.find(line => line.letter)?.letter;
    return isRebuilt && letter && letter.text !== '|' && near.some(({ isCut }) => isCut) ? letter : [];
  });
}

/**
 * The last character of each line that one person moved while another moved a passage around it. One of the two
 * orders is dropped, and what was written at the edges of that line can land beside the wrong neighbour.
 */
export function linesMovedTwice(lineage: Lineage): OpId[] {
  const familiesOf = ({ chars }: MovedLine) => chars.slice(-1).map(({ copy }) => lineage.of(copy).family);
  return lineage.moves.flatMap(inner =>
    lineage.moves
      .filter(outer => outer.lines.length > inner.lines.length && areConcurrent(inner.edit, outer.edit))
      .flatMap(outer => {
        const around = new Set(
          outer.lines.flatMap(({ chars }) => chars.map(({ copy }) => lineage.of(copy).family)),
        );
        const shared = inner.lines.flatMap(familiesOf).find(family => around.has(family));
        return (shared && bestOf(shared)?.id) ?? [];
      }),
  );
}

/**
 * The last character of each moved line to which others' indentation or list marks are carried without a line break. They
 * were written for the line's old neighbours, and can give it or the carried words the wrong depth.
 */
export function linesGivenMarks(text: Text, followed: readonly Followed[]): OpId[] {
  const markdown = text.toString();
  return followed
    .flatMap(({ carries }) => carries)
    .flatMap(({ chars, anchor, side }) => {
      const carried = chars.map(({ at }) => markdown.charAt(at)).join('');
      const isMarks =
        side === 'line-end'
          ? /^ *(?:[-*+]|\d+[.)]) /.test(carried)
          : side === 'line-start' && carried.startsWith(' ');
      return (isMarks ? text.relativePosition(lineAt(markdown, anchor.at).to, -1).id : null) ?? [];
    });
}
