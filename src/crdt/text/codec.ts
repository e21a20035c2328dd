/**
 * Operations as bytes; docs/protocols/text-operations.md describes them.
 *
 * The operations of one section come from one replica and use its counters without gaps, so ids are
 * not written at all: the reader counts. A keystroke after the author's own last character takes
 * only a header and the character. A table before the operations names each other replica once.
 */
import { decodeTwice, isShortAscii, Writer } from '../../base/codec.ts';
import type { Decoded, Reader } from '../../base/codec.ts';
import { assert } from '../../base/assert.ts';
import { utf8 } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { counterMax } from '../../base/limits.ts';
import { opId } from '../context.ts';
import type { OpId } from '../context.ts';
import { readReplicaTable, writeReplicaTable, type ReplicaIds } from '../replica-table.ts';
import { decodeExtension, encodeExtension } from './extension-codec.ts';
import { deleteOp, insertOp } from './messages.ts';
import type { ExtensionOp, TextOp } from './messages.ts';
import { lengthOf } from './op-log.ts';

const textOpsVersion = 1;

/** Bit 0 of a header: the operation. */
const DELETE = 1;
/** Insert, bits 1 and 2: where the parent is. */
const PARENT_SHIFT = 1;
const PARENT_PREVIOUS = 0;
const PARENT_ROOT = 1;
const PARENT_OWN = 2;
const PARENT_FOREIGN = 3;
/** Insert, bit 3: the side. */
const LEFT = 8;
/** Insert, bits 4 to 7: bytes of text, or 0 if that follows as a varint. */
const TEXT_SHIFT = 4;
const textInlineMax = 15;
/** Delete, bit 1: the target belongs to another replica. */
const TARGET_FOREIGN = 2;
/** Delete, bits 2 to 7: how many characters, or 0 if that follows as a varint. */
const LENGTH_SHIFT = 2;
const lengthInlineMax = 63;

/** `ops` must belong to `replicaId` and use its counters from `firstCounter` on without gaps. */
export function encodeTextOps(
  ops: readonly TextOp[],
  replicaId: ReplicaId,
  firstCounter: number,
): Uint8Array<ArrayBuffer> {
  scratch.begin();
  writeTextOps(scratch, ops, replicaId, firstCounter);
  return scratch.piece();
}

/** Like `encodeTextOps`, but appends to what `writer` has. */
export function writeTextOps(
  writer: Writer,
  ops: readonly TextOp[],
  replicaId: ReplicaId,
  firstCounter: number,
): void {
  const table = foreignReplicas(ops, replicaId);
  writeReplicaTable(writer.byte(textOpsVersion), table);
  let counter = firstCounter;
  for (let i = 0; i < ops.length; i++) {
    const op = ops[i] as TextOp;
    assert(op.id.replicaId === replicaId && op.id.counter === counter, 'one replica, dense counters');
    if (op.type === 'insert') {
      const { parent, side, text } = op;
      const foreign = parent === null ? undefined : table.get(parent.replicaId);
      const back = parent === null ? 0 : counter - parent.counter;
      let kind = PARENT_OWN;
      if (parent === null) kind = PARENT_ROOT;
      else if (foreign !== undefined) kind = PARENT_FOREIGN;
      else if (back === 1 && side === 'right') kind = PARENT_PREVIOUS;
      const bytes = isShortAscii(text) ? undefined : utf8(text);
      const size = bytes?.length ?? text.length;
      const flags = (kind << PARENT_SHIFT) | (side === 'left' ? LEFT : 0);
      writer.byte(flags | (size <= textInlineMax ? size << TEXT_SHIFT : 0));
      if (parent !== null && foreign !== undefined) writer.varUint(foreign).varUint(parent.counter);
      else if (kind === PARENT_OWN) writer.varUint(back);
      if (size > textInlineMax) writer.varUint(size);
      if (bytes === undefined) writer.ascii(text);
      else writer.bytes(bytes);
      counter += text.length;
    } else if (op.type === 'delete') {
      const { target, length } = op;
      const foreign = table.get(target.replicaId);
      const inline = length <= lengthInlineMax ? length << LENGTH_SHIFT : 0;
      writer.byte(DELETE | (foreign === undefined ? 0 : TARGET_FOREIGN) | inline);
      if (length > lengthInlineMax) writer.varUint(length);
      if (foreign === undefined) writer.varUint(counter - target.counter);
      else writer.varUint(foreign).varUint(target.counter);
      counter += length;
    } else {
      writeExtension(writer, op);
      counter += lengthOf(op);
    }
  }
}

/**
 * Reads any bytes: operations of `replicaId` from `firstCounter` on, or the reason why they are
 * none.
 */
export function decodeTextOps(
  bytes: Uint8Array,
  replicaId: ReplicaId,
  firstCounter: number,
  counters?: number,
): Decoded<readonly TextOp[]> {
  return decodeTwice(bytes, reader => readTextOps(reader, replicaId, firstCounter, counters));
}

/**
 * Like `decodeTextOps`, from the reader's position to its end. A caller that reads a header first
 * need not cut the bytes.
 */
export function readTextOps(
  reader: Reader,
  replicaId: ReplicaId,
  firstCounter: number,
  counters?: number,
): readonly TextOp[] {
  if (reader.byte() !== textOpsVersion) reader.fail('unknown version');
  const table = readReplicaTable(reader, replicaId);
  // Most sections are one keystroke. An empty array would make room for seventeen operations when
  // it gets its first.
  let ops: TextOp[] | undefined;
  let counter = firstCounter;
  while (reader.left > 0) {
    const header = reader.byte();
    const id = opId(replicaId, counter);
    let op: TextOp;
    if ((header & DELETE) === 0) {
      const kind = (header >> PARENT_SHIFT) & 3;
      const side = (header & LEFT) === 0 ? 'right' : 'left';
      // Each has one form: the previous id on the right has its own kind, and the root has no left
      // side.
      if (side === 'left' && (kind === PARENT_PREVIOUS || kind === PARENT_ROOT))
        reader.fail('malformed header');
      let parent: OpId | null = null;
      if (kind === PARENT_PREVIOUS)
        parent =
          lastRead.counter === counter - 1 && lastRead.replicaId === replicaId
            ? lastRead
            : ownId(reader, id, 1);
      else if (kind === PARENT_FOREIGN) parent = foreignId(reader, table);
      else if (kind === PARENT_OWN) parent = ownId(reader, id, reader.varUint());
      const size = header >> TEXT_SHIFT || reader.varUint(reader.left);
      if (size === 0) reader.fail('empty text');
      const text = reader.text(size);
      op = insertOp(id, parent, side, text);
      counter += text.length;
    } else {
      const length = header >> LENGTH_SHIFT || reader.varUint(counterMax);
      if (length > 0) {
        const own = (header & TARGET_FOREIGN) === 0;
        op = deleteOp(id, own ? ownId(reader, id, reader.varUint()) : foreignId(reader, table), length);
        counter += length;
      } else {
        op = header === DELETE ? readExtension(reader, id) : reader.fail('empty delete');
        counter += lengthOf(op);
      }
    }
    lastRead = id;
    if (counter > counterMax) reader.fail('counter out of range');
    if (reader.looks) continue;
    if (ops === undefined) ops = [op];
    else ops.push(op);
  }
  if (counters !== undefined && counter !== firstCounter + counters) reader.fail('counters do not add up');
  return ops ?? [];
}

/**
 * The last id read. People who go on typing refer to the id that came just before, so it need not
 * be made again.
 */
let lastRead = opId('' as ReplicaId, -1);

/** Encoding is one synchronous call, so all texts can share one buffer. */
const scratch = new Writer();

/** The replicas other than the author that `ops` refer to, each with its index in the table. */
function foreignReplicas(ops: readonly TextOp[], replicaId: ReplicaId): ReadonlyMap<ReplicaId, number> {
  let table = noReplicas;
  for (let i = 0; i < ops.length; i++) {
    const op = ops[i] as TextOp;
    if (op.type !== 'insert' && op.type !== 'delete') continue;
    const reference = op.type === 'insert' ? op.parent : op.target;
    const foreign = reference?.replicaId ?? replicaId;
    if (foreign === replicaId || table.has(foreign)) continue;
    if (table === noReplicas) table = new Map<ReplicaId, number>();
    table.set(foreign, table.size);
  }
  return table;
}
/** Used if a section names nobody else, as most do. Never written to. */
const noReplicas = new Map<ReplicaId, number>();

/** A delete of no characters announces another kind of operation. */
function writeExtension(writer: Writer, op: ExtensionOp): void {
  const { kind, counters, bytes } = encodeExtension(op);
  writer.byte(DELETE).varUint(0).varUint(kind).varUint(counters).varBytes(bytes);
}

function readExtension(reader: Reader, id: OpId): ExtensionOp {
  const kind = reader.varUint();
  const counters = reader.varUint(counterMax);
  if (counters === 0) reader.fail('no counters');
  const op = decodeExtension(id, { kind, counters, bytes: reader.varBytes(reader.left) });
  return op.ok ? op.value : reader.fail(op.reason);
}

/** The author's id `back` counters before `id`. */
function ownId(reader: Reader, id: OpId, back: number): OpId {
  if (back === 0 || back > id.counter) reader.fail('counter out of range');
  return opId(id.replicaId, id.counter - back);
}

function foreignId(reader: Reader, table: ReplicaIds): OpId {
  const replicaId = table.at(reader.varUint());
  if (replicaId === undefined) return reader.fail('unknown replica');
  return opId(replicaId, reader.varUint(counterMax));
}
