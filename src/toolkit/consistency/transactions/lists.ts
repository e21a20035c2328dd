/**
 * Dependencies between transactions that append to lists. The longest read of a list shows the
 * order of its versions, and every other read is a prefix of it (Kingsbury and Alvaro 2020, *Elle*).
 */
import {
  directAnomaly,
  entryOf,
  show,
  type Dependency,
  type Element,
  type Inferred,
  type Key,
  type RecordedTransaction,
} from './history.ts';
import { elementsOf, type Write, type Writes } from './writes.ts';

interface Read {
  readonly by: number;
  readonly reader: RecordedTransaction;
  readonly elements: readonly Element[];
}

export function inferFromLists(history: readonly RecordedTransaction[], writes: Writes): Inferred {
  const reads = new Map<Key, Read[]>();
  for (const [by, reader] of history.entries())
    for (const [type, key, seen] of reader.status === 'ok' ? reader.ops : [])
      if (type === 'r')
        entryOf(reads, key, () => []).push({ by, reader, elements: [...new Set(elementsOf(seen))] });
  const inferred: Inferred = { dependencies: [], anomalies: [] };
  for (const [key, ofKey] of reads) inferFromList(key, ofKey, writes.get(key) ?? new Map(), inferred);
  return inferred;
}

function inferFromList(
  key: Key,
  reads: readonly Read[],
  writes: ReadonlyMap<Element, Write>,
  { dependencies, anomalies }: Inferred,
): void {
  const longest = reads.reduce((a, b) => (b.elements.length > a.elements.length ? b : a));
  const order = longest.elements;
  const seen = new Set(reads.flatMap(({ elements }) => elements));
  // Committed and never read: these come after all that was read, in an unknown order.
  const unseen = [...writes].flatMap(([element, { writer }]) =>
    writer.status === 'ok' && !seen.has(element) ? [element] : [],
  );
  const writeOf = (element: Element | undefined): Write | undefined => {
    const write = element === undefined ? undefined : writes.get(element);
    return write?.writer.status === 'fail' ? undefined : write;
  };
  /** The appends that come next after the first `length` elements. */
  const after = (length: number): (readonly [Element, Write])[] =>
    (length < order.length ? order.slice(length, length + 1) : unseen).flatMap(element => {
      const write = writeOf(element);
      return write ? [[element, write] as const] : [];
    });
  const depend = (from: number, to: number, kind: Dependency['kind'], why: () => string): void => {
    if (from !== to) dependencies.push({ from, to, kind, why });
  };

  let aborted: RecordedTransaction | undefined;
  for (const [at, element] of order.entries()) {
    const write = writes.get(element);
    if (write?.writer.status === 'fail') aborted = write.writer;
    else if (write !== undefined) {
      const { id, status } = write.writer;
      if (aborted !== undefined && status === 'ok') {
        const sentence = `${id} appended ${element} to ${key} after an element of ${aborted.id}, which did not commit.`;
        anomalies.push(directAnomaly('dirty-update', [write.writer, aborted], sentence));
        aborted = undefined;
      }
      for (const [next, { by, writer }] of after(at + 1))
        depend(
          write.by,
          by,
          'ww',
          () => `${id} appended ${element} to ${key} before ${writer.id} appended ${next}.`,
        );
    }
  }

  for (const { by, reader, elements } of reads) {
    const read = (): string => `${reader.id} read ${show(elements)} from ${key}`;
    const last = writeOf(elements.at(-1));
    if (last !== undefined)
      depend(last.by, by, 'wr', () => `${read()}, and so saw the append of ${last.writer.id}.`);
    if (elements.some((element, at) => element !== order[at])) {
      const sentence = `${read()} and ${longest.reader.id} read ${show(order)}; neither is a prefix of the other.`;
      anomalies.push(directAnomaly('incompatible-order', [reader, longest.reader], sentence));
    } else if (last?.by !== by)
      for (const [next, write] of after(elements.length))
        depend(by, write.by, 'rw', () => `${read()}, without the ${next} that ${write.writer.id} appended.`);
  }
}
