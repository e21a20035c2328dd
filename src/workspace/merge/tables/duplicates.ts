/**
 * Deletes duplicates of restored text. A restore, as by an undo, inserts a copy of deleted characters and
 * records which is which. Two devices that restore the same text at once each insert a copy. Every replica
 * agrees on which copy counts (src/crdt/text/restores.ts), so any of them can delete the others.
 */
import type { OpId } from '../../../crdt/context.ts';
import { shownPositions } from '../../../crdt/text/shown-positions.ts';
import type { Text } from '../../../crdt/text/text.ts';
import type { TextTransaction } from '../../../crdt/undo/text-transaction.ts';
import { pipesOf } from '../../../space/tables/labels.ts';
import { labelGone, labelRestored, maskOf, spansIn } from './labelling.ts';

/**
 * Older versions left both copies, and people may have kept either. So a replica tags the first character that
 * it restores, and only its copies from there on are ever deleted.
 */
const consentTag = 'restore1';

function consentsIn(text: Text): (copy: OpId) => boolean {
  const firsts = (text.extras?.marks.ops() ?? []).filter(({ name }) => name === consentTag);
  return ({ replicaId, counter }) =>
    firsts.some(({ start: { id } }) => id?.replicaId === replicaId && id.counter <= counter);
}

/** Call it after restoring text. `tableOf`: the table that a table's restored cells now belong to. */
export function recordRestores(transaction: TextTransaction, tableOf?: (table: string) => string): void {
  const { ops, text } = transaction;
  const first = ops.find(({ type }) => type === 'insert');
  if (first === undefined || !ops.some(({ type }) => type === 'restore')) return;
  if (!consentsIn(text)(first.id)) transaction.tag(first.id, consentTag);
  labelRestored(transaction, tableOf);
}

export function deleteDuplicates(transaction: TextTransaction): void {
  const { text } = transaction;
  const duplicates = text.extras?.restores.duplicates ?? [];
  if (shownPositions(text, duplicates).length === 0) return;
  const consents = consentsIn(text);
  const consented = duplicates.filter(({ target }) => consents(target));
  const mask = maskOf(text.length, shownPositions(text, consented));
  const pipes = pipesOf(text).filter(({ at, isShown }) => isShown && mask[at] === 1);
  labelGone(transaction, pipes);
  for (const { from, to } of spansIn(mask).reverse()) transaction.replace(from, to);
}
