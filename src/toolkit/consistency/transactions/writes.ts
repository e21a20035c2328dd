/** Who wrote what, and the anomalies that a single transaction's reads show without any graph. */
import {
  directAnomaly,
  entryOf,
  show,
  type Anomaly,
  type Element,
  type Key,
  type RecordedTransaction,
} from './history.ts';

export interface Write {
  /** The writer's index in the history. */
  readonly by: number;
  readonly writer: RecordedTransaction;
  /** Its index among the writer's operations. */
  readonly at: number;
  /** The writer does not write this key again. */
  readonly isFinal: boolean;
}
export type Writes = ReadonlyMap<Key, ReadonlyMap<Element, Write>>;

/** Throws if an element is written twice: no read of it could name its writer. */
export function writesOf(history: readonly RecordedTransaction[]): Writes {
  const writes = new Map<Key, Map<Element, Write>>();
  for (const [by, writer] of history.entries())
    for (const [at, [type, key, element]] of writer.ops.entries()) {
      if (type === 'r') continue;
      const ofKey = entryOf(writes, key, () => new Map<Element, Write>());
      const other = ofKey.get(element)?.writer;
      if (other !== undefined)
        throw new RangeError(
          `${other.id} and ${writer.id} both write ${element} to ${key}; each write must be unique`,
        );
      const isFinal = writer.ops.findLastIndex(op => op[0] !== 'r' && op[1] === key) === at;
      ofKey.set(element, { by, writer, at, isFinal });
    }
  return writes;
}

/** A register's value counts as a list of one element. */
export const elementsOf = (seen: readonly Element[] | Element | null): readonly Element[] =>
  seen === null ? [] : typeof seen === 'object' ? seen : [seen];

export function badReads(history: readonly RecordedTransaction[], writes: Writes): Anomaly[] {
  const anomalies: Anomaly[] = [];
  /** By key and version: who read it and then wrote the key. */
  const updaters = new Map<string, RecordedTransaction>();
  for (const reader of history) {
    if (reader.status !== 'ok') continue;
    anomalies.push(...internalAnomalies(reader));
    for (const [at, [type, key, seen]] of reader.ops.entries()) {
      if (type !== 'r') continue;
      const elements = elementsOf(seen);
      const found = (
        anomaly: Anomaly['type'],
        other: RecordedTransaction | undefined,
        clause: string,
      ): void => {
        const sentence = `${reader.id} read ${show(seen)} from ${key}, ${clause}.`;
        anomalies.push(directAnomaly(anomaly, other ? [reader, other] : [reader], sentence));
      };
      if (new Set(elements).size < elements.length)
        found('duplicate-elements', undefined, 'which has an element twice');
      for (const element of elements) {
        const write = writes.get(key)?.get(element);
        if (write === undefined) found('garbage-read', undefined, `but nobody wrote ${element}`);
        else if (write.writer === reader) {
          if (write.at > at) found('future-read', undefined, `before it wrote ${element} itself`);
        } else if (write.writer.status === 'fail')
          found('G1a', write.writer, `but ${write.writer.id}, which wrote ${element}, did not commit`);
        if (write && write.writer !== reader && !write.isFinal && element === elements.at(-1))
          found('G1b', write.writer, `which was not the last that ${write.writer.id} wrote there`);
      }
      const own = reader.ops.filter(op => op[1] === key);
      if (own[0] !== reader.ops[at] || own.every(op => op[0] === 'r')) continue;
      const rival = entryOf(updaters, JSON.stringify([key, elements]), () => reader);
      if (rival !== reader)
        found('lost-update', rival, `as ${rival.id} did, and both then wrote ${key} and committed`);
    }
  }
  return anomalies;
}

/** A transaction's reads must agree with its own earlier reads and writes. */
function internalAnomalies(transaction: RecordedTransaction): Anomaly[] {
  const known = new Map<Key, { readonly elements: readonly Element[]; readonly isWhole: boolean }>();
  for (const [type, key, value] of transaction.ops) {
    const before = known.get(key);
    const elements = elementsOf(value);
    if (type === 'append') {
      known.set(key, { elements: [...(before?.elements ?? []), value], isWhole: before?.isWhole === true });
      continue;
    }
    known.set(key, { elements, isWhole: true });
    if (type === 'w' || before === undefined) continue;
    const compared = before.isWhole ? elements : elements.slice(-before.elements.length);
    if (JSON.stringify(compared) === JSON.stringify(before.elements)) continue;
    const expected = `${before.isWhole ? '' : 'a list that ends in '}${show(before.elements)}`;
    const sentence = `${transaction.id} read ${show(value)} from ${key}, but its own operations imply ${expected}.`;
    return [directAnomaly('internal', [transaction], sentence)];
  }
  return [];
}
