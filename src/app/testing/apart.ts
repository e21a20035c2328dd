/** A page that several people edited while partitioned, as the first of them has it after the merge. */
import type { ReplicaId } from '../../base/ids.ts';
import { TextHistory, type TextVersion } from '../../crdt/text/history.ts';
import type { TextOp } from '../../crdt/text/messages.ts';
import { Text } from '../../crdt/text/text.ts';
import { TextVersions } from '../../crdt/text/versions.ts';
import type { ApartRange } from '../../replica/documents/text-timeline.ts';
import { PlainPage, stamp } from './plain-page.ts';
import { replica } from './plain-status.ts';

export interface ApartEdit {
  readonly at: number;
  readonly remove: number;
  readonly insert: string;
}

/**
 * `edits`: the edits of each writer, ourselves first. They follow one another, at positions in the text as
 * their writer has it then.
 */
export function writtenApart(
  before: string,
  ...edits: readonly (readonly ApartEdit[])[]
): { readonly page: PlainPage; readonly text: readonly ApartRange[]; readonly alone: readonly string[] } {
  const history = new TextHistory();
  const texts = edits.map((_edits, n) => new Text(replica(n), { next: 0 }, { stamp }));
  const [own] = texts;
  if (own === undefined) throw new RangeError('nobody wrote');
  const begun = own.localInsert(0, before);
  history.append(begun);
  for (const text of texts) text.apply(begun);
  const fork = history.version();
  const written = texts.map((text, n): readonly TextOp[] =>
    (edits[n] ?? []).flatMap(({ at, remove, insert }) => {
      const from = at % (text.length + 1);
      const removed = text.localDelete(from, Math.min(remove, text.length - from));
      // Half an emoji is removed as a whole, and then the text before the position may be shorter than
      // `from`.
      const position = Math.min(from, text.length);
      return [...removed, ...(insert === '' ? [] : text.localInsert(position, insert))];
    }),
  );
  const alone = texts.map(text => text.toString());
  for (const ops of written) history.append(ops);
  for (const ops of written.slice(1)) own.apply(ops);
  const joined = history.version();
  const versionOf = (writers: readonly ReplicaId[]): TextVersion =>
    new Map([...joined].map(([id, end]) => [id, writers.includes(id) ? end : (fork.get(id) ?? 0)]));
  const others = texts.slice(1).map((_text, n) => replica(n + 1));
  const compared = new TextVersions(own, history).compare([
    fork,
    versionOf([replica(0)]),
    versionOf(others),
    ...others.map(writer => versionOf([writer])),
  ]);
  if (!compared.ok) throw new Error(compared.reason);
  const text = compared.stretches.map(({ shownIn, ...known }) => {
    const [was = false, mine = false, theirs = false, ...each] = shownIn;
    return { ...known, before: was, mine, theirs, writers: others.filter((_writer, n) => each[n] !== was) };
  });
  return { page: new PlainPage(own), text, alone };
}
