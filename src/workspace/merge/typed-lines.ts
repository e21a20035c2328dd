/**
 * Tracks the lines in which someone is typing. Automatic repairs of markup that a merge has broken skip those
 * lines until the typing pauses (MERGE5 of text/SPEC.md).
 */
import type { DocumentId } from '../../base/ids.ts';
import { idAt } from '../../crdt/text/id-range.ts';
import { textOpsIn, textsIn, type Batches } from '../../replica/documents/text-ops.ts';
import type { Replica } from '../../replica/replica.ts';
import { positionOfCharacter } from '../../space/tables/labels.ts';
import { lineAt } from '../../space/tables/syntax.ts';

/** A line counts as typed in for this long after an edit of it has arrived. Others' clocks are not trusted. */
export const typingPauseMs = 2000;
/**
 * More batches than a classroom of people types in that time. Earlier ones are history that has just arrived.
 */
const batchesMax = 500;

export class TypedLines {
  readonly #replica: Replica;
  /** When the log grew within the last pause, and from which length. */
  #growth: { readonly atMs: number; readonly from: number }[] = [];
  #length = 0;

  constructor(replica: Replica) {
    this.#replica = replica;
  }

  tick(nowMs: number): void {
    const { length } = this.#replica.delivered;
    if (length > this.#length) this.#growth.push({ atMs: nowMs, from: this.#length });
    this.#length = length;
    this.#growth = this.#growth.filter(({ atMs }) => nowMs - atMs < typingPauseMs);
  }

  /** Whether this tab has edited the text within the last pause. What it has read from its disk does not count. */
  isTypedHere(documentId: DocumentId): boolean {
    const own = this.#batchesSince(this.#growth.find(({ from }) => from > 0)?.from).filter(
      ({ replicaId }) => replicaId === this.#replica.replicaId,
    );
    return textsIn(own).has(documentId);
  }

  #batchesSince(length = this.#length): Batches {
    const from = Math.max(length, this.#length - batchesMax);
    return Array.from(
      { length: this.#length - from },
      (_, n) => this.#replica.delivered.at(from + n) ?? [],
    ).flat();
  }

  /** Returns a test for positions in the text as it is now. */
  in(documentId: DocumentId): (at: number) => boolean {
    const replica = this.#replica;
    const text = replica.text(documentId);
    const markdown = text.toString();
    const starts = new Set<number>();
    for (const batch of this.#batchesSince(this.#growth[0]?.from)) {
      for (const op of textOpsIn(batch, replica).get(documentId) ?? []) {
        const id = op.type === 'insert' ? idAt(op.id, op.text.length - 1) : op.type === 'delete' && op.target;
        const position = id && positionOfCharacter(text, id);
        if (position) starts.add(lineAt(markdown, position.at).from);
      }
    }
    return at => starts.has(lineAt(markdown, at).from);
  }
}
