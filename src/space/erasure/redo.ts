/**
 * Makes the edits of a copied profile again under new ids, since the new generation has other edits under theirs
 * (ERASE6, `clashesWith` in forks.ts). Only what that copy still showed is written, and nothing is overwritten.
 */
import { keys as storedKeys } from '../../base/stored-keys.ts';
import { AssertionError } from '../../base/assert.ts';
import type { DocumentId } from '../../base/ids.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { counterKind, listKind, registerKind, setKind, treeKind } from '../../crdt/document/kinds.ts';
import { pathOf, type EditEntry } from '../../crdt/document/messages.ts';
import type { ListOp } from '../../crdt/list/messages.ts';
import type { ORSetOp } from '../../crdt/sets/messages.ts';
import type { Parent, TreeOp } from '../../crdt/tree/messages.ts';
import type { Value } from '../../crdt/value.ts';
import type { Documents } from '../../replica/documents/documents.ts';
import { noteIdOf } from '../../replica/documents/note-id.ts';
import { isSame } from './contents.ts';
import { editsOf } from './offer.ts';
import type { Change } from './operations.ts';

type Ops = EditEntry['ops'];

class Redo {
  readonly #before: Documents;
  readonly #documentId: DocumentId;
  /** By the key of each node that the copy has created: the new one, unless the copy has deleted it. */
  readonly #nodes = new Map<string, OpId | undefined>();

  constructor(before: Documents, documentId: DocumentId) {
    this.#before = before;
    this.#documentId = documentId;
  }

  /** Values and keys name nodes, as a vote names an answer. */
  #renamed<T extends Value>(value: T): T | string | undefined {
    if (typeof value !== 'string' || !this.#nodes.has(value)) return value;
    const node = this.#nodes.get(value);
    return node && opKey(node);
  }
  #parentOf(parent: Parent | undefined): Parent | undefined {
    return typeof parent === 'object' && this.#nodes.has(opKey(parent))
      ? this.#nodes.get(opKey(parent))
      : parent;
  }

  /** Returns the operations that it has not made again. */
  entry(document: Document, { container, ops }: EditEntry): Ops {
    const path = pathOf(container);
    const renamed = path.map(key => this.#renamed(key));
    if (!renamed.every(key => key !== undefined)) return [];
    const mapIn = ({ root }: Document, keys: readonly string[]) =>
      keys.slice(0, -1).reduce((map, key) => map.map(key), root);
    const was = mapIn(this.#before.document(this.#documentId), path);
    const is = mapIn(document, renamed);
    const from = path.at(-1) ?? '';
    const to = renamed.at(-1) ?? '';
    switch (container.kind) {
      case treeKind.code:
        return (ops as readonly TreeOp[]).filter(op => !this.#treeOp(was.tree(from), is.tree(to), op));
      case registerKind.code: {
        const stored = was.get(from);
        const value = stored === undefined ? stored : this.#renamed(stored);
        if (value === undefined || isSame(is.get(to), value)) return [];
        if ((is.get(to) ?? null) !== null) return ops.filter(op => 'value' in op && isSame(op.value, stored));
        is.set(to, value);
        return [];
      }
      case setKind.code:
        for (const op of ops as readonly ORSetOp[]) {
          const value =
            op.type === 'add' && was.orSet(from).has(op.value) ? this.#renamed(op.value) : undefined;
          if (value !== undefined) is.orSet(to).add(value);
        }
        return [];
      case listKind.code:
        for (const op of ops as readonly ListOp[])
          for (const n of op.type === 'insert' ? op.values.keys() : []) {
            const list = was.list(from);
            const value = list.get(list.indexOf({ ...op.id, counter: op.id.counter + n }) ?? list.length);
            if (value !== undefined) is.list(to).push(value);
          }
        return [];
      case counterKind.code:
        for (const op of ops)
          if ('amount' in op) is.counter(to).add(op.type === 'decrement' ? -op.amount : op.amount);
        return [];
      default:
        return ops;
    }
  }

  /** False if the node has another value by now. */
  #treeOp(was: ReturnType<Document['tree']>, is: typeof was, op: TreeOp): boolean {
    const node = op.type === 'create' ? op.id : op.node;
    if (this.#nodes.has(opKey(node))) return true;
    const wanted = this.#parentOf(was.spotOf(node)?.parent);
    const parent = typeof wanted === 'object' && is.spotOf(wanted) === undefined ? undefined : wanted;
    if (op.type === 'create') {
      const isLive = was.spotOf(node) !== undefined && !was.isDeleted(node);
      const under = parent ?? this.#parentOf(op.parent) ?? 'root';
      const note = this.#before.text(noteIdOf(this.#documentId, node)).toString();
      const values = [...was.values(node)].map(
        ([key, value]) => [key, this.#renamed(value) ?? null] as const,
      );
      const all = { ...Object.fromEntries(values), ...(note !== '' && { [storedKeys.note]: note }) };
      this.#nodes.set(
        opKey(node),
        isLive ? is.create({ parent: under, index: is.countIn(under) }, all) : undefined,
      );
    } else if (is.spotOf(node) === undefined) return true;
    else if (op.type === 'set') {
      if (!isSame(was.get(node, op.key), op.value)) return true;
      if ((is.get(node, op.key) ?? null) !== null) return false;
      is.set(node, op.key, op.value);
    } else if (parent === 'trash') is.delete(node);
    else if (parent !== undefined && !is.isDeleted(node) && is.canMove(node, parent))
      is.move(node, {
        parent,
        index: Math.min(was.spotOf(node)?.index ?? 0, Math.max(0, is.countIn(parent) - 1)),
      });
    return true;
  }
}

/** `before`: as the copy has seen the documents. Returns `changes` with only what it could not make again. */
export function redo(before: Documents, merged: Documents, changes: readonly Change[]): Change[] {
  const redos = new Map<DocumentId, Redo>();
  return changes.flatMap(change => {
    if (change.type !== 'document') return [];
    const { documentId } = change.carried;
    const one = redos.get(documentId) ?? new Redo(before, documentId);
    redos.set(documentId, one);
    const entries = editsOf([change]).flatMap(entry => {
      let { ops } = entry;
      try {
        merged.transact(documentId, document => void (ops = one.entry(document, entry)));
      } catch (error) {
        if (error instanceof AssertionError) throw error;
        // The key holds another kind by now, or the edit is too large. That must not stop the move.
        return entry;
      }
      return ops.length === 0 ? [] : { ...entry, ops };
    });
    return entries.length === 0 ? [] : { ...change, batch: { ...change.batch, entries } };
  });
}
