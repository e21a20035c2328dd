/**
 * Changes of a text in the two forms that the editor and a page use. CodeMirror gives all changes of a
 * transaction at positions of the old text. A page wants each change in the text after the ones before it,
 * and gives its own in that form, too.
 */
import { ChangeSet, type Text } from '@codemirror/state';
import type { TextChange } from '../../crdt/text/messages.ts';

const lineBreak = '\n';

/** Whether `position` lies between the two halves of a surrogate pair. */
function splitsPair(text: Text, position: number): boolean {
  if (position === 0 || position === text.length) return false;
  return /^[\ud800-\udbff][\udc00-\udfff]$/.test(text.sliceString(position - 1, position + 1, lineBreak));
}

/**
 * The changes one after the other. A change may begin or end inside a surrogate pair: CodeMirror
 * reads 😀 → 😁 from the DOM as a change of the second half. It is then widened to the whole pair,
 * so no operation ever carries half a character. The resulting text is the same.
 */
export function sequentialChanges(changes: ChangeSet, before: Text, after: Text): TextChange[] {
  const list: TextChange[] = [];
  changes.iterChanges((fromA, toA, fromB, toB) => {
    const atStart = splitsPair(before, fromA) || splitsPair(after, fromB) ? 1 : 0;
    const atEnd = splitsPair(before, toA) || splitsPair(after, toB) ? 1 : 0;
    const insert = after.sliceString(fromB - atStart, toB + atEnd, lineBreak);
    list.push({ from: fromB - atStart, to: fromB + (toA - fromA) + atEnd, insert });
  });
  return list;
}

/**
 * The same changes as one set for a text of `length`. It composes them in halves, since there may
 * be thousands.
 */
export function composedChanges(changes: readonly TextChange[], length: number): ChangeSet {
  let now = length;
  let sets = changes.map(({ from, to, insert }) => {
    const set = ChangeSet.of({ from, to, insert }, now, lineBreak);
    now = set.newLength;
    return set;
  });
  while (sets.length > 1) {
    const halves: ChangeSet[] = [];
    for (let i = 0; i < sets.length; i += 2) {
      const [first, second] = sets.slice(i, i + 2);
      if (first !== undefined) halves.push(second === undefined ? first : first.compose(second));
    }
    sets = halves;
  }
  return sets[0] ?? ChangeSet.empty(length);
}
