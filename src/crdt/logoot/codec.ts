/**
 * Logoot's operations and state as bytes (docs/protocols/logoot.md). Equal states have equal bytes. Decoding
 * runs twice: a validation pass that keeps nothing (`reader.looks`), so that invalid input cannot fill the
 * memory, and then the real one.
 */
import { decodeTwice, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { readClock, writeClock } from '../../clocks/vector-clock.ts';
import type { Context, OpId } from '../context.ts';
import { assertDense, readOps, readVersion } from '../ops-codec.ts';
import {
  indexesOf,
  readReference,
  readReplicaTable,
  replicaTable,
  writeReference,
  writeReplicaTable,
} from '../replica-table.ts';
import { readValue, writeValue } from '../value.ts';
import { Logoot, type LogootOp } from './logoot.ts';
import { comparePositions, digitBase, type Identifier, type Position } from './position.ts';

const version = 1;
/** Operations of version 2 have `skipped`. */
const opsVersion = 2;

/** Encodes operations of a `Logoot`. */
export function encodeLogootOps(
  ops: readonly LogootOp[],
  replicaId: ReplicaId,
  firstCounter: number,
): Uint8Array<ArrayBuffer> {
  const skipped = ops[0]?.skipped;
  const writer = new Writer();
  if (skipped === undefined) writer.byte(version);
  else writer.byte(opsVersion).varUint(skipped);
  const table = replicaTable(
    ops.flatMap(({ position }) => position),
    replicaId,
  );
  writeReplicaTable(writer, table);
  for (const [at, op] of ops.entries()) {
    assertDense(op.id, replicaId, firstCounter + at);
    writer.byte(op.type === 'insert' ? 0 : 1).varUint(op.position.length);
    for (const [level, identifier] of op.position.entries()) {
      writer.varUint(identifier.digit);
      if (op.type === 'delete' || level < op.position.length - 1)
        writeReference(writer, identifier, op.id, table);
    }
    if (op.type === 'insert') writeValue(writer, op.value);
  }
  return writer.finish();
}

/** Decodes operations of a `Logoot`, or says why the bytes are invalid. */
export function decodeLogootOps(
  bytes: Uint8Array,
  replicaId: ReplicaId,
  firstCounter: number,
): Decoded<readonly LogootOp[]> {
  return decodeTwice(bytes, reader => {
    const hasSkipped = bytes[0] === opsVersion;
    readVersion(reader, hasSkipped ? opsVersion : version);
    const skipped = hasSkipped ? reader.varUint(firstCounter) : 0;
    const table = readReplicaTable(reader, replicaId);
    return readOps(reader, replicaId, firstCounter, undefined, (id): LogootOp => {
      const isInsert = reader.varUint(1) === 0;
      const position = readPosition(reader, isLast =>
        isInsert && isLast ? id : readReference(reader, id, table),
      );
      const common = {
        id,
        position,
        ...(hasSkipped && { skipped: id.counter === firstCounter ? skipped : 0 }),
      };
      return isInsert
        ? { type: 'insert', ...common, value: readValue(reader) }
        : { type: 'delete', ...common };
    });
  });
}

/** Encodes a `Logoot`. */
export function encodeLogoot({ seen, elements }: Logoot): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte(version);
  writeClock(writer, seen);
  const places = indexesOf([...seen.keys()].sort());
  for (const { position, value } of elements) {
    writer.varUint(position.length);
    for (const { digit, replicaId, counter } of position)
      writer
        .varUint(digit)
        .varUint(places.get(replicaId) ?? 0)
        .varUint(counter);
    writeValue(writer, value);
  }
  return writer.finish();
}

/** Decodes a `Logoot`, or says why the bytes are invalid. */
export function decodeLogoot(bytes: Uint8Array, context: Context): Decoded<Logoot> {
  return decodeTwice(bytes, reader => {
    readVersion(reader, version);
    const list = new Logoot(context);
    const seen = [...readClock(reader)];
    for (const [replicaId, count] of seen) list.seen.set(replicaId, count);
    const readId = (): OpId => {
      const [place, counter] = [reader.varUint(), reader.varUint()];
      // The validation pass keeps no clock to check against.
      if (reader.looks) return { replicaId: context.replicaId, counter };
      const [replicaId, count] = seen[place] ?? reader.fail('unknown replica');
      return counter < count ? { replicaId, counter } : reader.fail('an id that was not seen');
    };
    for (let last: Position = []; reader.left > 0;) {
      const [position, value] = [readPosition(reader, readId), readValue(reader)];
      if (reader.looks) continue;
      if (comparePositions(last, position) >= 0) reader.fail('positions not sorted');
      list.elements.add({ position: (last = position), value });
    }
    return list;
  });
}

function readPosition(reader: Reader, readId: (isLast: boolean) => OpId): Position {
  const position: Identifier[] = [];
  for (let left = reader.varUint(reader.left) || reader.fail('empty position'); left > 0; left--) {
    const digit = reader.varUint(digitBase - 1);
    if (left === 1 && digit === 0) reader.fail('a position that ends with 0');
    const { replicaId, counter } = readId(left === 1);
    if (!reader.looks) position.push({ digit, replicaId, counter });
  }
  return position;
}
