import type { TextChange } from '../../crdt/text/messages.ts';

/**
 * Joins each change with the one before if they touch. An editor then gets a pack's text in runs, not
 * keystroke by keystroke.
 */
export function joinChanges(changes: readonly TextChange[]): TextChange[] {
  const joined: TextChange[] = [];
  for (const change of changes) {
    const { from, to, insert } = change;
    const last = joined.at(-1);
    if (last === undefined || to < last.from || from > last.from + last.insert.length) joined.push(change);
    else
      joined[joined.length - 1] = {
        from: Math.min(last.from, from),
        to: last.to + Math.max(0, to - last.from - last.insert.length),
        insert:
          last.insert.slice(0, Math.max(0, from - last.from)) + insert + last.insert.slice(to - last.from),
      };
  }
  return joined;
}
