/**
 * Turns a record's plain string into a text. If each device typed the string into the text, it would be there once
 * for each. So the string is a shared insert, its **seed**, and the field's cell records it (FIELD2).
 *
 * A device that has not seen the conversion may still write a plain string. Its difference from the seed is merged in
 * the same way, so any number of devices can do that. Readers do it in a copy, and the next edit stores it.
 */
import type { ReplicaId } from '../../base/ids.ts';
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
import { diffText } from '../text-diff.ts';
import { cellOf, type Cell } from './cells.ts';
import { splicesOf } from './patches.ts';
import { seedIn, type Seed } from './seeds.ts';
import { storedKeyOf } from './slots.ts';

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
export function mergeRivals(
  document: Document,
  container: Container,
  { value, rivals = [] }: Cell,
  inserts = true,
): void {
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
 * Takes back the plain write of `written` over `before`, if that has since become part of the text under `register`.
 * @internal
 */
export function retractFromText(
  document: Document,
  register: Container,
  written?: Cell,
  before?: Cell,
): void {
  const cell = cellOf(register);
  if (cell?.type !== 'text' || typeof written?.value !== 'string' || before?.type === 'text') return;
  const container = register.parent?.child(storedKeyOf(register.id.key, cell.generation), textKind.code);
  if (container === undefined) return;
  const text = container.leaf(document.context) as Text;
  const [author, seed] = seedIn(text, cell.value);
  const rangeOf = (by: ReplicaId, from: number, to: number): IdRange => ({
    target: opId(by, from),
    length: to - from,
  });
  const positionsOf = (ranges: IdRange[]) =>
    shownPositions(
      text,
      ranges.filter(({ length }) => length > 0),
    );
  /** The characters of `written`, in order. */
  const parts: IdRange[] = [];
  let last = 0;
  for (const [from, to, by, insert] of splicesOf(text, [author, seed], written)) {
    const isMerged =
      insert === '' ? positionsOf([rangeOf(author, from, to)]).length === 0 : text.tree.agents.get(by)?.end;
    if (!isMerged) return;
    parts.push(rangeOf(author, last, from), rangeOf(by, 0, insert.length));
    last = to;
  }
  parts.push(rangeOf(author, last, seed.length));
  /** Where the text shows this stretch of `written`. */
  const shownOf = (from: number, to: number) => {
    let end = 0;
    return positionsOf(
      parts.map(({ target: { replicaId, counter }, length }) => {
        const start = end;
        end += length;
        return rangeOf(
          replicaId,
          counter + Math.max(from, start) - start,
          counter + Math.min(to, end) - start,
        );
      }),
    );
  };
  const handle = new DocumentText(new FixedBinding(document, container));
  let grown = 0;
  for (const { from, to, insert } of diffText(
    written.value,
    typeof before?.value === 'string' ? before.value : '',
  )) {
    const shown = shownOf(from - grown, to - grown).toSorted((a, b) => b.from - a.from);
    const at = shown.at(-1)?.from ?? shownOf(0, from - grown).at(-1)?.to ?? 0;
    for (const run of shown) handle.delete(run.from, run.to - run.from);
    if (insert !== '') handle.insert(at, insert);
    grown += insert.length - (to - from);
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
