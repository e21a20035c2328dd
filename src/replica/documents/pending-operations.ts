/** Local operations that no batch holds yet, and how they are divided into batches. */
import { assertNever } from '../../base/assert.ts';
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { batchSectionsMax } from '../../base/limits.ts';
import { encodeTextOps } from '../../crdt/text/codec.ts';
import { encodeExtension } from '../../crdt/text/extension-codec.ts';
import type { TextOp } from '../../crdt/text/messages.ts';
import { countersOf, mergeOps } from '../../crdt/text/op-log.ts';
import { textSection, type Operations, type Section } from '../../sync/batch.ts';
import { markerFor } from './automatic-edits.ts';

/**
 * Bytes of operations per batch, as `bytesAtMost` counts them; the rest of `batchBodyBytesMax` is
 * for sections.
 */
export const batchOpsBytesMax = 400 * 1024;

type Pending = { readonly isAutomatic: boolean } & (
  | { readonly type: 'text'; readonly documentId: DocumentId; readonly ops: TextOp[] }
  /** One encoded transaction on a document. Everyone applies it whole, so it travels whole. */
  | { readonly type: 'document'; readonly section: Section }
);

export class PendingOperations {
  /** The counter of the first operation on a text. */
  firstCounter = 0;
  readonly #replicaId: ReplicaId;
  /** In the order of their counters. */
  #pending: Pending[] = [];

  constructor(replicaId: ReplicaId) {
    this.#replicaId = replicaId;
  }

  get isEmpty(): boolean {
    return this.#pending.length === 0;
  }

  addSection(section: Section, isAutomatic: boolean): void {
    this.#pending.push({ type: 'document', section, isAutomatic });
  }

  addText(documentId: DocumentId, ops: readonly TextOp[], isAutomatic: boolean): void {
    if (ops.length === 0) return;
    const last = this.#pending.at(-1);
    if (last?.type === 'text' && last.documentId === documentId && last.isAutomatic === isAutomatic)
      for (const op of ops) last.ops.push(op);
    else this.#pending.push({ type: 'text', documentId, ops: [...ops], isAutomatic });
  }

  /** The bodies of the batches that all pending work would fill. It stays pending. */
  peek(): Operations[] {
    const copy = new PendingOperations(this.#replicaId);
    copy.firstCounter = this.firstCounter;
    copy.#pending = this.#pending.map(one => (one.type === 'text' ? { ...one, ops: [...one.ops] } : one));
    const bodies: Operations[] = [];
    while (!copy.isEmpty) bodies.push(copy.drain());
    return bodies;
  }

  /** Removes and returns as much pending work as one batch may hold. */
  drain(): Operations {
    const sections: Section[] = [];
    const firstCounter = this.firstCounter;
    let room = batchOpsBytesMax;
    let next = this.#pending[0];
    while (next !== undefined && room > 0 && sections.length + Number(next.isAutomatic) < batchSectionsMax) {
      if (next.type === 'document') {
        const { operations } = next.section;
        if (sections.length > 0 && operations.length > room) break;
        if (next.isAutomatic) sections.push(markerFor(next.section.documentId, this.#replicaId));
        sections.push(next.section);
        room -= operations.length;
        this.#pending.shift();
        next = this.#pending[0];
        continue;
      }
      const taken: TextOp[] = [];
      let at = 0;
      for (; at < next.ops.length && room > 0; at++) {
        const op = next.ops[at];
        if (op === undefined) break;
        const cost = bytesAtMost(op);
        if (cost > room) break;
        taken.push(op);
        room -= cost;
      }
      if (taken.length === 0) break;
      const counters = countersOf(taken);
      const operations = encodeTextOps(mergeOps(taken), this.#replicaId, this.firstCounter);
      if (next.isAutomatic) sections.push(markerFor(next.documentId, this.#replicaId));
      sections.push({ documentId: next.documentId, kind: textSection, counters, operations });
      this.firstCounter += counters;
      if (at < next.ops.length) {
        next.ops.splice(0, at);
        break;
      }
      this.#pending.shift();
      next = this.#pending[0];
    }
    return { type: 'operations', firstCounter, sections };
  }
}

/**
 * The size of an encoded operation: its header, lengths and position and, once per section, its replica's
 * name, with room to spare.
 */
function bytesAtMost(op: TextOp): number {
  switch (op.type) {
    case 'insert':
      return 48 + 3 * op.text.length;
    case 'delete':
      return 48;
    case 'mark':
    case 'restore':
    case 'unknown':
      return 48 + encodeExtension(op).bytes.length;
    default:
      return assertNever(op);
  }
}
