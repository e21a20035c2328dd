/**
 * The states from which a reader's documents begin (src/space/readers/SPEC.md). A writer publishes them in
 * pieces, as sections of its log that only readers apply.
 */
import { concatBytes } from '../../base/bytes.ts';
import { decode, readSome, Writer, type Reader } from '../../base/codec.ts';
import { idBytes, type DocumentId, type ReplicaId } from '../../base/ids.ts';
import { clockEntriesMax, counterMax } from '../../base/limits.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Floor } from '../../sync/access/floor.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import { statesSection, type Batch, type Section } from '../../sync/batch.ts';
import { span } from '../../sync/numbers.ts';
import type { SavedDocuments } from '../documents/documents.ts';
import { readKeptStates, withKeptStates, writeKeptStates, type KeptStates } from './state-logs.ts';

/** Leaves room for the rest of a batch. */
export const pieceBytes = 384 * 1024;

export function inPieces(bytes: Uint8Array, size = pieceBytes): Uint8Array[] {
  return span(0, Math.ceil(bytes.length / size)).map(piece =>
    bytes.subarray(piece * size, (piece + 1) * size),
  );
}

/** `clock`: the logs that have grown above the floor. `states` include all of those batches. */
export function encodeStates(
  floor: DocumentId,
  clock: ReadonlyVectorClock,
  states: SavedDocuments,
  kept: readonly KeptStates[] = [],
): Section[] {
  const writer = new Writer().varUint(clock.size);
  for (const [name, count] of clock) writer.id(name).varUint(count);
  for (const saved of [states.texts, states.documents]) {
    writer.varUint(saved.size);
    for (const [documentId, bytes] of saved) writer.id(documentId).varBytes(bytes);
  }
  writeKeptStates(writer, kept);
  return inPieces(writer.finish()).map((bytes, piece, { length }) => ({
    documentId: floor,
    kind: statesSection,
    counters: 0,
    operations: new Writer().varUint(piece).varUint(length).bytes(bytes).finish(),
  }));
}

export interface PublishedStates {
  readonly states: SavedDocuments;
  /** The delivered batches that they may lack. */
  readonly later: readonly Batch[];
}

/**
 * For each publication that this delivered batch completes. `lacking`: memory no longer has a batch that it
 * needs, so the log must be replayed.
 */
export function statesIn(batch: Batch, log: BatchLog): (PublishedStates | 'lacking' | 'malformed')[] {
  return piecesIn(batch, log.floor).flatMap(({ piece, pieces }, at, all) =>
    piece + 1 === pieces ? assemble(batch, all.slice(0, at + 1), pieces, log) : [],
  );
}

export const hasStates = (batch: Batch, floor: Floor): boolean => piecesIn(batch, floor).length > 0;

/** The first publication in these batches, which is the one of all documents. Undefined unless it is whole. */
export function firstPublicationIn(batches: readonly Batch[], floor: Floor) {
  const own = batches.filter(({ replicaId }) => replicaId === batches[0]?.replicaId);
  const found = own.flatMap(batch => piecesIn(batch, floor));
  if (found.length < (found[0]?.pieces ?? 1)) return undefined;
  const read = decode(concatBytes(...found.slice(0, found[0]?.pieces).map(({ bytes }) => bytes)), readStates);
  return read.ok ? read.value : undefined;
}

interface Piece {
  readonly piece: number;
  readonly pieces: number;
  readonly bytes: Uint8Array;
}

function piecesIn({ body }: Batch, floor: Floor | undefined): Piece[] {
  return (body.type === 'operations' ? body.sections : []).flatMap(({ kind, documentId, operations }) => {
    if (kind !== statesSection || documentId !== floor?.hash) return [];
    const read = decode(operations, reader => ({
      piece: reader.varUint(),
      pieces: reader.varUint(),
      bytes: reader.bytes(reader.left),
    }));
    return read.ok ? read.value : [];
  });
}

/** The pieces of one publication follow each other in their author's log. */
function assemble(last: Batch, found: Piece[], count: number, log: BatchLog): ReturnType<typeof statesIn>[0] {
  for (let batch: Batch | undefined = last; found.length < count;) {
    if (batch.sequence <= (log.floor?.clock.get(batch.replicaId) ?? 0)) return 'malformed';
    batch = batch.previous && log.get(batch.previous);
    if (batch === undefined) return 'lacking';
    found.unshift(...piecesIn(batch, log.floor));
  }
  const read = decode(concatBytes(...found.slice(-count).map(({ bytes }) => bytes)), readStates);
  if (!read.ok) return 'malformed';
  const { grown, kept } = read.value;
  const from = log.firstBeyond(grown);
  if (from < log.delivered.heldFrom) return 'lacking';
  const later = span(from, log.delivered.length)
    .map(logIndex => log.delivered.at(logIndex) as Batch)
    .filter(({ replicaId, sequence }) => sequence >= (grown.get(replicaId) ?? 0));
  // Only a first publication keeps states, and all batches come later than that.
  const states = withKeptStates(read.value.states, kept, name => later.filter(one => one.replicaId === name));
  return states === undefined ? 'malformed' : { states, later };
}

function readStates(reader: Reader) {
  const readMap = <Key, Value>(most: number, read: () => Value) =>
    new Map(readSome(reader, most, () => [reader.id(idBytes) as Key, read()] as const));
  const grown = readMap<ReplicaId, number>(clockEntriesMax, () => reader.varUint(counterMax));
  const readSaved = () => readMap<DocumentId, Uint8Array>(reader.left, () => reader.varBytes(reader.left));
  const states = { texts: readSaved(), documents: readSaved() };
  return { grown, states, kept: reader.left > 0 ? readKeptStates(reader) : [] };
}
