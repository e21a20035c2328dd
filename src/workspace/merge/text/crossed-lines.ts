/**
 * Finds where people have rearranged the same few lines at once (MERGE11). The repairs keep all words there, but can
 * misjudge a line's kind, depth or place, so Review points to it.
 */
import type { Roles } from '../markup/roles.ts';
import type { Weave } from './read-weaves.ts';
import { areConcurrent, editsOf, isBlank, split, type Char } from './weave.ts';

/** A move passes a neighbour, whose own neighbours it then touches. */
const reachInLines = 2;

/**
 * The first letter of each line whose break or marks someone changed, if that line has moved, or someone else deleted a
 * break near it meanwhile.
 */
export function crossedLines({ chars, recent }: Weave, roles: Roles): Char[] {
  const moved = new Set(chars.flatMap(({ id, isMoved }) => (isMoved ? id : [])));
  const types = new Map(chars.map(char => [char.id, roles.get(char)?.type]));
  const lines = split(recent, ({ text, isShown }) => isShown && text === '\n').map(
    ({ lead, chars: line }) => {
      const breaks = line.concat(lead ?? []).filter(({ text }) => text === '\n');
      const marks = line.filter(({ id }) => types.get(id) === 'prefix');
      const ticks = editsOf(marks.filter(({ text }) => /x/i.test(text)));
      const edits = [...editsOf(breaks), ...editsOf(marks).filter(edit => !ticks.includes(edit))];
      return {
        letter: line.find(char => char.isShown && !isBlank(char) && !types.get(char.id)),
        edits: edits.filter(({ isAutomatic }) => !isAutomatic),
        removals: breaks.flatMap(({ deletedBy }) => deletedBy).filter(({ isAutomatic }) => !isAutomatic),
      };
    },
  );
  return lines.flatMap(({ edits, letter: own }, n) => {
    const near = lines.slice(Math.max(0, n - reachInLines), n + reachInLines + 1);
    const isCrossed =
      (own && moved.has(own.id) && edits.length > 0) ||
      near.some(({ removals }) => removals.some(one => edits.some(edit => areConcurrent(edit, one))));
    const letter = [...lines.slice(n, n + reachInLines + 1), ...near].find(line => line.letter)?.letter;
    return isCrossed && letter && letter.text !== '|' ? letter : [];
  });
}
