/**
 * Turns a record's plain string into a text. If each device typed the string into the text, it would be there once
 * for each. So the string is a shared insert, its **seed**, and the field's cell records it (FIELD2).
 *
 * A device that has not seen the conversion may still write a plain string. Its difference from the seed is merged in
 * the same way, so any number of devices can do that. Readers do it in a copy, and the next edit stores it.
 */
import { opId, type OpId } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import { Document } from '../../crdt/document/document.ts';
import { FixedBinding } from '../../crdt/document/handles/handle.ts';
import { DocumentText } from '../../crdt/document/handles/text.ts';
import { textKind } from '../../crdt/document/kinds.ts';
import { logContext } from '../../crdt/log-context.ts';
import { insertOp, type IdRange } from '../../crdt/text/messages.ts';
import { sharedInsertOp } from '../../crdt/text/shared-insert.ts';
import { shownPositions } from '../../crdt/text/shown-positions.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Cell } from './cells.ts';
import { splicesOf } from './patches.ts';
import { seedIn, type Seed } from './seeds.ts';

/**
 * Deletes those of these characters that are shown.
 * @internal
 */
export function deleteShown(document: Document, container: Container, range: IdRange): void {
  if (range.length === 0) return;
  const handle = new DocumentText(new FixedBinding(document, container));
  const positions = shownPositions(container.leaf(document.context) as Text, [range]);
  for (const { from, to } of positions.toSorted((a, b) => b.from - a.from)) handle.delete(from, to - from);
}

/**
 * Inserts `seed`, before the character `next` or else after `last`.
 * @internal
 */
export function insertShared(
  document: Document,
  container: Container,
  [author, seed]: Seed,
  next?: OpId,
  last?: OpId,
): void {
  const { context } = document;
  const insert = insertOp(opId(author, 0), next ?? last ?? null, next ? 'left' : 'right', seed);
  const text = container.leaf(context) as Text;
  const applied = text.tree.agents.get(author)?.end ? undefined : text.apply([insert]);
  if (applied?.ok !== true) return;
  document.edit(
    container,
    () => [sharedInsertOp(opId(context.replicaId, context.counter.next++), insert)],
    () => applied.changes,
  );
}

/**
 * Merges what was written beside the conversion `cell` into its text. Without `inserts`, only what that has deleted.
 * @internal
 */
export function mergeRivals(document: Document, container: Container, { value, rivals = [] }: Cell, inserts = true): void {
  const text = container.leaf(document.context) as Text;
  const [author, seed] = seedIn(text, value);
  const idAt = (at: number) => (at >= 0 && at < seed.length ? opId(author, at) : undefined);
  for (const rival of rivals) {
    if (typeof rival.value !== 'string') {
      // The seed of a string that has lost. What was typed into it stays.
      const [other, { length }] = seedIn(text, rival.value);
      deleteShown(document, container, { target: opId(other, 0), length });
      continue;
    }
    for (const [from, to, ...inserted] of splicesOf(text, [author, seed], rival)) {
      if (inserts) insertShared(document, container, inserted, idAt(to), idAt(to - 1));
      deleteShown(document, container, { target: opId(author, from), length: to - from });
    }
  }
}

/**
 * A copy of the text in `stored`, after `edit`.
 * @internal
 */
export function editedCopy(
  stored: Container | undefined,
  edit: (document: Document, copy: Container) => void,
  replicaId = 'f'.repeat(32),
): Container {
  const document = new Document(
    logContext(replicaId, () => 0),
    { history: false },
  );
  const copy = document.containers.ensureChild('', textKind.code);
  const text = stored?.loadedLeaf as Text | undefined;
  const loaded = text && textKind.decode(textKind.encode(text), document.context);
  if (loaded?.ok) copy.setLeaf(loaded.value);
  edit(document, copy);
  return copy;
}
