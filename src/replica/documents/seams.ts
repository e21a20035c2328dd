/**
 * Several people may each write into a page that was empty for them. When their replicas sync, the CRDT puts
 * their texts side by side (`crdt/text/beginnings.ts`), so the last word of one would run into the first word
 * of the next: `A wrote this.quick`. That boundary is a **seam**.
 *
 * So an empty line is inserted at each seam. It is an ordinary edit, so replicas of every version have it. It
 * is made once, at the merge, and never again: if somebody joins the paragraphs later, they mean it. One
 * replica makes it: the author of the text after the seam. If that one does not, because it has gone,
 * the author of the text before the seam does so a little later.
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import { beginningsOf } from '../../crdt/text/beginnings.ts';
import type { Replica } from '../replica.ts';

/** How long the author of the text after a seam has to close it: several round trips on a slow line. */
export const seamPatienceMs = 3000;

export interface Seam {
  readonly documentId: DocumentId;
  readonly at: number;
  /** The character that the seam stands before. */
  readonly before: OpId;
  /** The line breaks that are missing there. */
  readonly insert: string;
}

interface Merge {
  /** The authors whose beginnings have come. */
  readonly authors: Set<ReplicaId>;
  readonly sinceMs: number;
}

export class Seams {
  readonly #replica: Replica;
  readonly #merges = new Map<DocumentId, Merge>();

  constructor(replica: Replica) {
    this.#replica = replica;
  }

  /** Effect `beginning-came`. */
  came(documentId: DocumentId, author: ReplicaId, nowMs: number): void {
    const merge = this.#merges.get(documentId);
    if (merge === undefined) this.#merges.set(documentId, { authors: new Set([author]), sinceMs: nowMs });
    else merge.authors.add(author);
  }

  /**
   * The seams that this replica closes now, each in the text after the ones before it. Ask again
   * after every step.
   */
  due(nowMs: number): readonly Seam[] {
    if (this.#merges.size === 0 || this.#isReading) return [];
    return [...this.#merges].flatMap(([documentId, merge]) => {
      const { seams, isOver } = this.#seamsOf(documentId, merge, nowMs);
      if (isOver) this.#merges.delete(documentId);
      return seams;
    });
  }

  /** The text before a seam may still be on its way. */
  get #isReading(): boolean {
    return this.#replica.status().peers.some(({ state, ahead }) => state === 'connected' && ahead > 0);
  }

  #seamsOf(
    documentId: DocumentId,
    { authors, sinceMs }: Merge,
    nowMs: number,
  ): { readonly seams: readonly Seam[]; readonly isOver: boolean } {
    const text = this.#replica.text(documentId);
    const { replicaId: self } = this.#replica;
    const beginnings = beginningsOf(text);
    const seams: Seam[] = [];
    let isOver = true;
    let added = 0;
    let before = { words: '', author: self };
    for (const [n, { author, from, first }] of beginnings.entries()) {
      const words = text.slice(from, beginnings[n + 1]?.from ?? text.length);
      if (words.trim() === '') {
        before = { ...before, words: before.words + words };
        continue;
      }
      const isNew = authors.has(author) || authors.has(before.author);
      const insert = isNew
        ? missingBreaks(before.words, words, author === self && this.#isWrittenAt(documentId, from))
        : '';
      if (insert !== '' && (author === self || before.author === self)) {
        if (author === self || nowMs - sinceMs >= seamPatienceMs) {
          seams.push({ documentId, at: from + added, before: first, insert });
          added += insert.length;
        } else isOver = false;
      }
      before = { words, author };
    }
    return { seams, isOver };
  }

  /** Whether somebody else's caret stands there: what they type next would run into what follows. */
  #isWrittenAt(documentId: DocumentId, at: number): boolean {
    return [...this.#replica.peerIds()].some(peer => {
      const selection = this.#replica.presenceOf(peer)?.selection;
      return (
        selection?.documentId === documentId && this.#replica.text(documentId).indexOf(selection.head) === at
      );
    });
  }
}

/**
 * The line breaks needed for an empty line between the two. `isWritten`: somebody is writing the
 * line that `before` ends with, even if it is empty.
 */
function missingBreaks(before: string, after: string, isWritten: boolean): string {
  if (before.trim() === '') return '';
  const end = isWritten ? '' : before.slice(before.trimEnd().length);
  const gap = end + after.slice(0, after.length - after.trimStart().length);
  return '\n'.repeat(Math.max(0, 2 - (gap.split('\n').length - 1)));
}
