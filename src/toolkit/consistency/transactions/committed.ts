/** What the axioms of all levels take for granted: each read gets a committed, final write of a register. */
import { entryOf, show, type Key, type MicroOperation, type RecordedTransaction } from './history.ts';
import { writesOf } from './writes.ts';

type History = readonly RecordedTransaction[];

const versionOf = ([, key, value]: MicroOperation): string => JSON.stringify([key, value]);

/** One in doubt counts once a write of it was read. Its reads, its end and its place in its session are unknown. */
export function committedOf(history: History): History {
  const ops = history.flatMap(({ status, ops }) => (status === 'ok' ? ops : []));
  const unexplained = new Set(ops.map(versionOf));
  for (const op of ops) if (op[0] === 'w') unexplained.delete(versionOf(op));
  return history.flatMap(transaction => {
    const { id, status, invoked } = transaction;
    if (status === 'ok') return [transaction];
    const writes = transaction.ops.filter(([type]) => type === 'w');
    return status === 'info' && writes.some(op => unexplained.has(versionOf(op)))
      ? [{ id, status, invoked, ops: writes }]
      : [];
  });
}

/** A sentence for each read that no level allows. */
export function impossibleReads(history: History, committed: History): string[] {
  const writes = writesOf(committed);
  const attempted = new Set(
    history.flatMap(({ ops }) => ops.filter(([type]) => type === 'w').map(versionOf)),
  );
  const initial = new Map<Key, MicroOperation[2]>();
  function objection(reader: RecordedTransaction, read: MicroOperation, at: number): string | undefined {
    const [, key, value] = read;
    const own = reader.ops.findLast((op, index) => index < at && op[0] === 'w' && op[1] === key);
    if (own) return own[2] === value ? undefined : `after it wrote ${show(own[2])} there`;
    const write = typeof value === 'object' ? undefined : writes.get(key)?.get(value);
    if (write?.writer === reader) return 'before it wrote that itself';
    if (write)
      return write.isFinal ? undefined : `which was not the last that ${write.writer.id} wrote there`;
    if (attempted.has(versionOf(read))) return 'whose writer did not commit';
    const first = entryOf(initial, key, () => value);
    return first === value ? undefined : `which nobody wrote, and it began as ${show(first)}`;
  }
  return committed.flatMap(reader =>
    reader.ops.flatMap((op, at) => {
      const why = op[0] === 'r' && objection(reader, op, at);
      return why ? [`${reader.id} read ${show(op[2])} from ${op[1]}, ${why}.`] : [];
    }),
  );
}
