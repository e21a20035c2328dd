/**
 * The contents of a **carrier**: a log that brings old operations, with deleted content blanked, across an
 * erasure of history. Each erasure begins a new **generation** of logs. The carrier of the device that signed
 * the access list is a **base**. docs/protocols/erasure.md has the bytes.
 */
import { decode, readSome, Writer, type Reader } from '../../base/codec.ts';
import { idBytes, type ReplicaId } from '../../base/ids.ts';
import { branchesMax, counterMax } from '../../base/limits.ts';
import type { BatchLog } from '../batch-log.ts';
import { generationOf } from '../generation.ts';
import { recordKinds, type Batch, type RecordBody, type Section } from '../batch.ts';

const version = 1;
export const carriedSection = 3;

/** A section of an old batch, with what that batch and its log recorded about it. */
export interface Carried extends Section {
  readonly author: ReplicaId;
  /** As `Context.forebears`, if the author's log had forked. */
  readonly forebears: readonly ReplicaId[];
  readonly firstCounter: number;
}

/** `all`: of one document, in causal order. */
export function encodeCarried(all: readonly [Carried, ...Carried[]]): Section {
  const writer = new Writer().byte(version);
  for (const { author, forebears, kind, firstCounter, counters, operations } of all) {
    writer.id(author).varUint(forebears.length);
    for (const forebear of forebears) writer.id(forebear);
    writer.varUint(kind).varUint(firstCounter).varUint(counters).varBytes(operations);
  }
  return { documentId: all[0].documentId, kind: carriedSection, counters: 0, operations: writer.finish() };
}

/** Empty for a section of another kind, and for a malformed one. */
export function decodeCarried({ documentId, kind, operations }: Section): Carried[] {
  if (kind !== carriedSection) return [];
  return itemsIn(operations, reader => ({
    documentId,
    author: reader.id(idBytes) as ReplicaId,
    forebears: readSome(reader, branchesMax, () => reader.id(idBytes) as ReplicaId),
    kind: reader.varUint(0xffff),
    firstCounter: reader.varUint(counterMax),
    counters: reader.varUint(counterMax),
    operations: reader.varBytes(reader.left),
  }));
}

/** Without what `carrier` claims in the name of a log of its own generation, which signs for itself (ERASE11). */
export function carriedBy(carrier: Batch, section: Section, log: BatchLog | undefined): Carried[] {
  return decodeCarried(section).filter(({ author }) => {
    const logIndex = log?.branchNamed(author)?.logIndexes.at(0);
    const first = logIndex === undefined ? undefined : log?.at(logIndex);
    return (first === undefined ? 0 : generationOf(first)) < generationOf(carrier);
  });
}

/**
 * `carried`: signed access lists and names of earlier generations. `base`: the requests that a base honours.
 */
type ListKind = 'carried' | 'base';

export function encodeList(kind: ListKind, items: readonly Uint8Array[]): RecordBody {
  const writer = new Writer().byte(version);
  for (const item of items) writer.varBytes(item);
  return { type: 'record', kind: recordKinds[kind], bytes: writer.finish() };
}

/** Undefined unless the batch is a record of this kind. */
export function decodeList(kind: ListKind, { body }: Batch): Uint8Array[] | undefined {
  if (body.type !== 'record' || body.kind !== recordKinds[kind]) return undefined;
  return itemsIn(body.bytes, reader => reader.varBytes(reader.left));
}

function itemsIn<Item>(bytes: Uint8Array, readItem: (reader: Reader) => Item): Item[] {
  const read = decode(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version');
    const items: Item[] = [];
    while (reader.left > 0) items.push(readItem(reader));
    return items;
  });
  return read.ok ? read.value : [];
}
