/**
 * Lists in Review this device's edits that are hidden once they are merged with the new generation, the logs
 * that follow an erasure (ERASE6). Review normally finds them by comparing concurrent batches, and those are
 * about to be deleted.
 */
import { keys } from '../../base/stored-keys.ts';
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import { treeKind } from '../../crdt/document/kinds.ts';
import { pathOf, type EditEntry } from '../../crdt/document/messages.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { TreeOp } from '../../crdt/tree/messages.ts';
import type { Documents } from '../../replica/documents/documents.ts';
import { hashOf, noteIdOf } from '../../replica/documents/note-id.ts';
import { isSame, treesOf } from './contents.ts';
import { byDocument, type Change } from './operations.ts';
import { isShown } from '../../crdt/text/is-shown.ts';

interface Sides {
  /** What the old log shows. */
  readonly before: Documents;
  /** The new generation, with what is carried. Entries are written here. */
  readonly merged: Documents;
  readonly catalogueId: DocumentId;
  readonly device: DeviceId;
}

export const editsOf = (changes: readonly Change[] = []): EditEntry[] =>
  changes.flatMap(change =>
    change.type === 'document' ? change.batch.entries.filter(entry => entry.type === 'edit') : [],
  );

/** `own`: this device's changes that the new generation lacked. */
export function offerHidden({ before, merged, catalogueId, device }: Sides, own: readonly Change[]): void {
  const add = (
    type: string,
    text: string,
    id: string | null,
    tree: string | null = null,
    node?: OpId,
  ): void => {
    const entry = [type, id, tree, node ? opKey(node) : null, text, device, null];
    const key = hashOf(merged.document(catalogueId).context.replicaId + JSON.stringify(entry));
    merged.transact(catalogueId, catalogue => {
      if (!catalogue.map(keys.review).has(key)) catalogue.map(keys.review).set(key, entry);
    });
  };
  const changes = byDocument(own);
  const entryIn = (side: Documents, id: string) => side.document(catalogueId).map(keys.documents).map(id);

  for (const { container } of editsOf(changes.get(catalogueId))) {
    const [top, id = null, key] = pathOf(container);
    if (top !== keys.name && (top !== keys.documents || key !== keys.title)) continue;
    const [was, is] = [before, merged].map(side =>
      id === null ? side.document(catalogueId).root.get(keys.name) : entryIn(side, id).get(keys.title),
    );
    if (typeof was === 'string' && was !== is) add('title', was, id);
  }

  for (const id of merged.document(catalogueId).map(keys.documents).keys() as DocumentId[]) {
    if (![...changes.keys()].some(edited => edited.startsWith(id.slice(0, 16)))) continue;
    if (entryIn(merged, id).get(keys.removed) === true && entryIn(before, id).get(keys.removed) !== true)
      add('deletion', '', id);
    const edits = editsOf(changes.get(id));
    for (const [name, was] of treesOf(before.document(id))) {
      const is = merged.document(id).tree(name);
      const touched = new Set(edits.flatMap(({ container }) => pathOf(container)));
      const ops = edits.flatMap(({ container, ops: all }) =>
        container.kind === treeKind.code && container.key === name ? (all as readonly TreeOp[]) : [],
      );
      for (const op of ops) {
        if (op.type !== 'set' || was.spotOf(op.node) === undefined || was.isDeleted(op.node)) continue;
        const { node, key, value } = op;
        touched.add(opKey(node));
        // A note is merged as a text.
        if (key === keys.note || !isSame(was.get(node, key), value) || isSame(is.get(node, key), value))
          continue;
        if (key === keys.title && typeof value === 'string') add('title', value, id, name, node);
        else
          add(
            'value',
            JSON.stringify([key, value, key === keys.when ? was.get(node, keys.title) : '']),
            id,
            name,
            node,
          );
      }
      const isTouched = (node: OpId): boolean =>
        (touched.has(opKey(node)) || changes.has(noteIdOf(id, node))) &&
        was.spotOf(node) !== undefined &&
        !was.isDeleted(node);
      for (const node of is.children('trash'))
        if (isTouched(node) || [...is.walk(node)].some(inner => isTouched(inner.id)))
          add('deletion', '', id, name, node);
    }
  }
}

function characterOf(text: Text, id: OpId): string {
  const at = text.indexOf({ id, assoc: 1 }) ?? 0;
  return text.slice(at, at + 2);
}

/**
 * Puts on a new page what could not be merged: it builds on a damaged record, or a copy of this device's
 * profile has used the same ids for other text. `own`: all old changes of this device.
 */
export function storeUnmerged(
  { before, merged, catalogueId }: Sides,
  own: readonly Change[],
  refused: ReadonlySet<Change>,
  pageId: DocumentId,
): void {
  const lostOf = (change: Change): string => {
    if (change.type !== 'text') return refused.has(change) ? stringsIn(editsOf([change])) : '';
    const [was, is] = [before.text(change.carried.documentId), merged.text(change.carried.documentId)];
    let [typed, isLost] = ['', refused.has(change)];
    for (const op of change.ops)
      for (const { 0: character, index } of op.type === 'insert' ? op.text.matchAll(/./gsu) : []) {
        const id = { ...op.id, counter: op.id.counter + index };
        if (isShown(was, id) === false || isShown(is, id) === false) continue;
        typed += character;
        isLost ||= isShown(is, id) === undefined || !characterOf(is, id).startsWith(character);
      }
    return isLost ? typed : '';
  };
  const insert = [...byDocument(own).values()]
    .map(changes => changes.map(lostOf).join(''))
    .filter(Boolean)
    .join('\n\n');
  if (insert === '') return;
  merged.edit(pageId, [{ from: 0, to: 0, insert }], 0);
  merged.transact(catalogueId, catalogue => {
    const entry = catalogue.map(keys.documents).map(pageId);
    entry.set(keys.kind, 'page');
    entry.set(keys.title, 'Edits that could not be merged');
    catalogue.list(keys.order).push(pageId);
  });
}

export function stringsIn(edits: readonly EditEntry[]): string {
  const values = edits.flatMap(({ ops }) =>
    ops.map((op): unknown =>
      'value' in op ? op.value : 'values' in op ? op.values : 'text' in op && op.text,
    ),
  );
  return values
    .flat(3)
    .map(value => (typeof value === 'string' ? `${value}\n` : ''))
    .join('');
}
