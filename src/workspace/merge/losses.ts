/**
 * Finds in the log what a merge hid: a title that lost to a concurrent one, and work on something
 * that was deleted concurrently. The state cannot tell: a tree keeps only the winning value (TREE6),
 * and a later rename clears a register's siblings. The log can, whichever version wrote it.
 */
import type { DeviceId, DocumentId, ReplicaId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { registerKind, treeKind } from '../../crdt/document/kinds.ts';
import { pathOf, type EditEntry } from '../../crdt/document/messages.ts';
import type { MVSetOp } from '../../crdt/registers/messages.ts';
import type { TreeOp } from '../../crdt/tree/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { keyOf } from '../../base/values.ts';
import { noteIdPrefix } from '../model/note-ids.ts';
import { noteIdOf } from '../../replica/documents/note-id.ts';
import { targetKey, type ReviewEntry, type Target } from '../model/review.ts';
import { isPartOf } from '../model/is-part-of.ts';
import {
  areConcurrent,
  outcomeOf,
  type LoggedEdit,
  type Origin,
  type RegisterWrite,
} from '../../replica/documents/concurrent-edits.ts';
import { isRegisterKey, registerFields } from '../model/fields.ts';
import { isCellKey } from '../../base/cell-keys.ts';
import { fieldAt, fieldsTree } from '../model/board-fields.ts';

export interface LogContext {
  readonly catalogueId: DocumentId;
  document(documentId: DocumentId): Document;
  deviceOf(replicaId: ReplicaId): DeviceId | undefined;
}

interface Write extends RegisterWrite {
  readonly text: string;
}
interface Register {
  readonly target: Target;
  readonly type: 'title' | 'note' | 'value';
  /** In the order of delivery. */
  readonly writes: Write[];
}
interface Deletion extends Origin {
  readonly id: OpId;
  readonly target: Target & { readonly documentId: DocumentId };
}
/** One section of a batch (its operations on one document) that is not a deletion. */
interface Work extends Origin {
  readonly documentId: DocumentId;
  /** Every name in it that could be the key of a node, or of a field's cells. */
  readonly keys: Set<string>;
}

export function lossesIn(logged: readonly LoggedEdit[], context: LogContext): readonly ReviewEntry[] {
  const edits = new Edits(context.catalogueId);
  for (const edit of logged) edits.read(edit);
  // A document's notes share the start of its id.
  const work = Map.groupBy(edits.work, ({ documentId }) => noteIdPrefix(documentId));
  return [
    ...[...edits.registers.values()].flatMap(register => overwritten(register, context)),
    ...edits.deletions.flatMap(deletion => swallowed(deletion, work, context)),
  ];
}

/**
 * An operation's id is unique only within its document. A document's title and deletion are operations
 * of the catalogue, and its other fields are its own, so their keys need the type to differ.
 */
function entryKey(target: Target, id: OpId, type: Register['type'] | 'deletion'): string {
  const key = `${targetKey(target)} ${keyOf(id)}`;
  const isWholeDocument = target.documentId !== undefined && target.node === undefined;
  return isWholeDocument ? `${key} ${type}` : key;
}

/** The key that versions up to 1.0 give an entry of `lossesIn`. It has no type, and so may be another entry's too. */
export const untypedKeyOf = ({ key }: ReviewEntry): string => key.split(' ', 2).join(' ');

function overwritten({ target, type, writes }: Register, context: LogContext): ReviewEntry[] {
  const { winner, losers } = outcomeOf(writes);
  return losers
    .filter(({ text }) => text !== '')
    .map(({ id, text, replicaId }) => ({
      key: entryKey(target, id, type),
      // Review hides a losing title that the winner contains, as a step in typing the winner. Another
      // replica's title was no such step, and gets a type that is shown.
      type:
        type === 'title' && winner?.replicaId !== replicaId && isPartOf(text, winner?.text ?? '')
          ? 'shortened-title'
          : type,
      target,
      text,
      author: context.deviceOf(replicaId),
    }));
}

function swallowed(deletion: Deletion, work: Map<string, Work[]>, context: LogContext): ReviewEntry[] {
  const { id, target } = deletion;
  const { documentId, node } = target;
  const concurrent = work.get(noteIdPrefix(documentId))?.filter(one => areConcurrent(one, deletion)) ?? [];
  if (concurrent.length === 0) return [];
  const tree = node && context.document(documentId).tree(node.tree);
  if (node !== undefined && tree?.spotOf(node.id) === undefined) return [];
  const nodes = node && tree ? [node.id, ...[...tree.walk(node.id)].map(inner => inner.id)] : [];
  const keys = new Set(nodes.flatMap(one => [keyOf(one), noteIdOf(documentId, one)]));
  const field = node?.tree === fieldsTree ? fieldAt(context.document(documentId), node.id) : undefined;
  if (field !== undefined) keys.add(field.key);
  const hidden = concurrent.find(one => node === undefined || [...one.keys].some(key => keys.has(key)));
  if (hidden === undefined) return [];
  const author = context.deviceOf(hidden.replicaId);
  return [{ key: entryKey(target, id, 'deletion'), type: 'deletion', target, text: '', author }];
}

/** Sorts the operations of the log into writes of titles, deletions, and other work. */
class Edits {
  readonly registers = new Map<string, Register>();
  readonly deletions: Deletion[] = [];
  readonly work: Work[] = [];
  readonly #catalogueId: DocumentId;

  constructor(catalogueId: DocumentId) {
    this.#catalogueId = catalogueId;
  }

  read({ documentId, entries, ...origin }: LoggedEdit): void {
    const work = { ...origin, documentId, keys: new Set<string>([documentId]) };
    const deletions = this.deletions.length;
    for (const entry of entries) {
      if (documentId === this.#catalogueId) this.#readCatalogue(entry, origin);
      else if (entry.container.kind === treeKind.code) this.#readTree(entry, work);
      else {
        readKeys(entry, work.keys);
        this.#readRoot(entry, work);
      }
    }
    if (this.deletions.length === deletions) this.work.push(work);
  }

  #readTree({ container, ops }: EditEntry, work: Work): void {
    const { documentId, keys } = work;
    const setOf = (node: OpId, key: string) =>
      (ops as readonly TreeOp[])
        .filter(op => op.type === 'set')
        .findLast(op => op.key === key && keyOf(op.node) === keyOf(node));
    for (const op of ops as readonly TreeOp[]) {
      if (op.type !== 'set' && typeof op.parent !== 'string') keys.add(keyOf(op.parent));
      if (op.type === 'create') continue;
      keys.add(keyOf(op.node));
      if (op.type === 'set' && isCellKey(op.key)) keys.add(op.key);
      const target = { documentId, node: { tree: container.key, id: op.node } };
      if (op.type === 'move') {
        if (op.parent === 'trash') this.deletions.push({ ...work, id: op.id, target });
      } else if (isRegisterKey(op.key)) {
        const title = op.key === 'when' ? setOf(op.node, 'title')?.value : null;
        this.#write(target, 'value', work, op, JSON.stringify([op.key, op.value, title]), op.key);
      } else if (op.key === 'title' || op.key === 'note')
        // If a title was written together with a time, Review offers both.
        this.#write(target, op.key, work, op, setOf(op.node, 'when') ? '' : op.value);
    }
  }

  #readRoot({ container, ops }: EditEntry, work: Work): void {
    const [key = ''] = pathOf(container);
    if (container.kind !== registerKind.code || !registerFields.has(key)) return;
    for (const op of stampedWrites(ops))
      this.#write({ documentId: work.documentId }, 'value', work, op, JSON.stringify([key, op.value]), key);
  }

  #readCatalogue({ container, ops }: EditEntry, origin: Origin): void {
    // The names of folders. Deleting a folder hides nothing.
    for (const op of container.kind === treeKind.code ? (ops as readonly TreeOp[]) : []) {
      if (op.type !== 'set') continue;
      const target = { documentId: this.#catalogueId, node: { tree: container.key, id: op.node } };
      this.#write(target, 'title', origin, op, op.value);
    }
    if (container.kind !== registerKind.code) return;
    const [first, documentId, key] = pathOf(container) as [string, DocumentId?, string?];
    const target = first === 'documents' && documentId !== undefined ? { documentId } : undefined;
    for (const op of stampedWrites(ops)) {
      const { id, value } = op;
      if (first === 'name') this.#write({}, 'title', origin, op, value);
      if (target === undefined) continue;
      if (key === 'title') {
        this.#write(target, 'title', origin, op, value);
        this.work.push({ ...origin, ...target, keys: new Set() });
      } else if (key === 'purged' || (key === 'removed' && value === true))
        this.deletions.push({ ...origin, id, target });
    }
  }

  #write(
    target: Target,
    type: Register['type'],
    { clock, replicaId }: Origin,
    { id, stamp }: Pick<Write, 'id' | 'stamp'>,
    value: Value | undefined,
    field: string = type,
  ): void {
    const key = `${targetKey(target)} ${field}`;
    const register = this.registers.get(key) ?? { target, type, writes: [] };
    this.registers.set(key, register);
    register.writes.push({ clock, replicaId, id, stamp, text: typeof value === 'string' ? value : '' });
  }
}

const stampedWrites = (ops: EditEntry['ops']) =>
  (ops as readonly MVSetOp[]).flatMap(({ id, value: stamped }) => {
    const [wallMs, logical, value] = Array.isArray(stamped) ? (stamped as readonly Value[]) : [];
    return typeof wallMs === 'number' && typeof logical === 'number'
      ? [{ id, stamp: { wallMs, logical }, value }]
      : [];
  });

/** Tags, people and counts are stored under a node's key; ballots and booking requests have it as a value. */
function readKeys({ container, ops }: EditEntry, keys: Set<string>): void {
  for (const key of pathOf(container)) keys.add(key);
  for (const op of ops)
    for (const value of 'value' in op ? [op.value].flat() : [])
      if (typeof value === 'string') keys.add(value);
}
