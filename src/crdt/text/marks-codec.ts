/**
 * What a text has beside its characters, as the last part of its state: restores (which copy replaces which
 * deleted character), marks, operations of newer versions. docs/protocols/text-state.md describes the bytes.
 * They are canonical: everything is sorted by ids, exactly the replicas that are referred to are named, and a
 * reader refuses any other form.
 */
import { decode, Writer } from '../../base/codec.ts';
import type { Decoded, Reader } from '../../base/codec.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { counterMax } from '../../base/limits.ts';
import { isLastHybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { compareOpIds, opId } from '../context.ts';
import type { OpId } from '../context.ts';
import { indexesOf, readReplicaIds, writeReplicaTable } from '../replica-table.ts';
import { decodeExtension, readMark, writeMark } from './extension-codec.ts';
import { Extras } from './extras.ts';
import { idAt } from './id-range.ts';
import type { MarkOp, RestoreOp, UnknownOp } from './messages.ts';
import { MarkOrder } from './mark-order.ts';
import type { RunTree } from './run-tree.ts';
import { Validator } from './validate.ts';

interface Parts {
  /**
   * One for each piece, from the replica that restored it. Its id is the counter after its new
   * characters.
   */
  readonly restored: readonly RestoreOp[];
  readonly marks: readonly MarkOp[];
  readonly unknown: readonly UnknownOp[];
}

/** No bytes if there is nothing to write. */
export function encodeExtras(extras: Extras | undefined): Uint8Array {
  if (extras === undefined) return new Uint8Array();
  const restored: RestoreOp[] = [];
  for (const { replicaId, restored: pieces } of extras.restores.all())
    for (const { start, end, to } of pieces) {
      const target = opId(replicaId, start);
      restored.push(restoreOf(target, end - start, to));
    }
  return encodeParts({ restored, marks: extras.marks.ops(), unknown: extras.unknown() });
}

/** `tree` has the characters that the bytes refer to. */
export function decodeExtras(bytes: Uint8Array, tree: RunTree): Decoded<Extras> {
  const parts = decode(bytes, readParts);
  if (!parts.ok) return parts;
  const canonical = encodeParts(parts.value);
  if (canonical.length !== bytes.length || canonical.some((byte, at) => byte !== bytes[at]))
    return { ok: false, reason: 'not in canonical form' };
  const { restored, marks, unknown } = parts.value;
  // Marks are sorted by id, so one may follow a mark that comes later.
  const order = new MarkOrder();
  for (const op of marks) if (isLastHybridTime(op.stamp)) order.add(op);
  const hasLastMark = (id: OpId) => order.has(id);
  const reason = new Validator(tree.agents, hasLastMark).refuse([...restored, ...marks, ...unknown]);
  if (reason !== undefined) return { ok: false, reason };
  if (marks.some(op => isLastHybridTime(op.stamp) && Number.isNaN(order.rankOf(op))))
    return { ok: false, reason: 'marks that follow each other' };
  const extras = new Extras(tree);
  for (const op of [...restored, ...marks]) extras.apply(op);
  if (extras.restores.size !== restored.length || extras.marks.size !== marks.length)
    return { ok: false, reason: 'not in canonical form' };
  for (const op of unknown) {
    // The author of these bytes may not have known this type, but this version may.
    const known = decodeExtension(op.id, op);
    if (!known.ok) return known;
    const refused = new Validator(tree.agents, hasLastMark).refuse([known.value]);
    if (refused !== undefined) return { ok: false, reason: refused };
    extras.apply(known.value);
  }
  return { ok: true, value: extras };
}

function restoreOf(target: OpId, length: number, to: OpId): RestoreOp {
  return { type: 'restore', id: idAt(to, length), ranges: [{ target, length }] };
}

function encodeParts({ restored, marks, unknown }: Parts): Uint8Array {
  if (restored.length + marks.length + unknown.length === 0) return new Uint8Array();
  const writer = new Writer();
  const named = new Set<ReplicaId>();
  for (const { id, ranges } of restored) {
    named.add(id.replicaId);
    for (const { target } of ranges) named.add(target.replicaId);
  }
  for (const { id, start, end, follows = null } of marks)
    for (const each of [id, start.id, end.id, follows]) if (each !== null) named.add(each.replicaId);
  for (const { id } of unknown) named.add(id.replicaId);
  const table = indexesOf(named);
  writeReplicaTable(writer, table);
  const writeId = ({ replicaId, counter }: OpId): void => {
    writer.varUint(table.get(replicaId) as number).varUint(counter);
  };
  writer.varUint(restored.length);
  for (const { id, ranges } of restored)
    for (const { target, length } of ranges) {
      writeId(target);
      writer.varUint(length);
      writeId(idAt(id, -length));
    }
  writer.varUint(marks.length);
  for (const op of marks) {
    writeId(op.id);
    writeMark(writer, op, writeId);
  }
  writer.varUint(unknown.length);
  for (const { id, kind, counters, bytes } of unknown) {
    writeId(id);
    writer.varUint(kind).varUint(counters).varBytes(bytes);
  }
  return writer.finish();
}

function readParts(reader: Reader): Parts {
  if (reader.left === 0) return { restored: [], marks: [], unknown: [] };
  const table = readReplicaIds(reader);
  const readId = (): OpId => {
    const replicaId = table[reader.varUint()];
    if (replicaId === undefined) return reader.fail('unknown replica');
    return opId(replicaId, reader.varUint(counterMax));
  };
  const list = <T>(read: () => T): T[] => {
    const items: T[] = [];
    for (let left = reader.varUint(reader.left); left > 0; left--) items.push(read());
    return items;
  };
  const restored = list(() => restoreOf(readId(), reader.varUint(counterMax), readId()));
  const marks = list(() => readMark(reader, readId(), readId));
  const unknown = list((): UnknownOp => {
    const head = { id: readId(), kind: reader.varUint(), counters: reader.varUint(counterMax) };
    return { type: 'unknown', ...head, bytes: reader.varBytes(reader.left).slice() };
  });
  const firsts = restored.map(({ ranges }) => (ranges[0] as RestoreOp['ranges'][0]).target);
  if (!rises(firsts) || !rises(marks.map(op => op.id)) || !rises(unknown.map(op => op.id)))
    reader.fail('not sorted');
  return { restored, marks, unknown };
}

function rises(ids: readonly OpId[]): boolean {
  return ids.every((id, at) => at === 0 || compareOpIds(ids[at - 1] as OpId, id) < 0);
}
