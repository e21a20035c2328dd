/**
 * An erasure empties the nodes in the trash. An absent member may have moved one out meanwhile, and then only that
 * member's old log has its content. The move writes it again, so that the merge is the one without an erasure (ERASE25).
 */
import type { DocumentId } from '../../base/ids.ts';
import { keys, pathsOf } from '../../base/stored-keys.ts';
import { compareHybridTime, type HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { compareOpIds, opKey, type OpId } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import { pathOf, type ContainerId } from '../../crdt/document/messages.ts';
import type { TextOp } from '../../crdt/text/messages.ts';
import { countersOf } from '../../crdt/text/op-log.ts';
import type { TreeOp } from '../../crdt/tree/messages.ts';
import type { Entry } from '../../crdt/tree/node.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import type { Documents } from '../../replica/documents/documents.ts';
import { containerAt, erasedNameOf } from '../../replica/documents/erased-names.ts';
import { hashOf, noteIdOf } from '../../replica/documents/note-id.ts';
import { keysOfDeletedFields } from './deleted-fields.ts';
import { containersAt, type Described } from './described.ts';
import { editsOf } from './offer.ts';
import { documentChange, type Change } from './operations.ts';
import { redo } from './redo.ts';
import { cellKeyOf } from '../../base/cell-keys.ts';

const treeAt = (document: Document, id: ContainerId): Tree | undefined =>
  [containerAt(document, id)?.loadedLeaf].find(leaf => leaf instanceof Tree);

const entriesOf = (tree: Tree | undefined, node: OpId): ReadonlyMap<string, Entry> =>
  tree?.entriesOf(node) ?? new Map();

/** A node's `set` that loses to a later one whose key has been erased must not win under the real key. */
export function withErasedNodeKeys(merged: Documents, change: Change): Change {
  if (change.type !== 'document') return change;
  const document = merged.document(change.carried.documentId);
  const lost: TreeOp[] = [];
  const entries = change.batch.entries.map(entry => {
    const tree = entry.type === 'edit' ? treeAt(document, entry.container) : undefined;
    if (entry.type !== 'edit' || tree === undefined) return entry;
    const ops = (entry.ops as readonly TreeOp[]).map((op): TreeOp => {
      if (op.type !== 'set') return op;
      const { value: _, ...removal } = { ...op, key: erasedNameOf(op.key) };
      const later = entriesOf(tree, op.node).get(removal.key);
      if (!later || (compareHybridTime(later.stamp, op.stamp) || compareOpIds(later.id, op.id)) < 0)
        return op;
      lost.push(op);
      return removal;
    });
    return { ...entry, ops };
  });
  return lost.length > 0 ? documentChange(change.carried, { ...change.batch, entries }) : change;
}

export interface Trashed {
  readonly id: DocumentId;
  readonly container: Container;
  readonly node: OpId;
}

export const trashedIn = (documents: Documents, ids: Iterable<DocumentId>): Trashed[] =>
  [...ids].flatMap(id =>
    [...documents.document(id).containers.presentLeaves()].flatMap(({ container }) =>
      container.loadedLeaf instanceof Tree
        ? [...container.loadedLeaf.walk('trash')].map(({ id: node }) => ({ id, container, node }))
        : [],
    ),
  );

interface Sides {
  /** What the old log shows. */
  readonly before: Documents;
  /** The new generation, with what is carried. */
  readonly merged: Documents;
  readonly space: Described;
  /** Of a document: the changes that both generations have, and those that only the new one has. */
  readonly changesOf: (id: DocumentId) => Record<'shared' | 'unseen', readonly Change[]>;
  readonly lengthAfter: (id: DocumentId, changes: readonly Change[]) => number;
  /** Runs `edit` with this stamp in place of the clock's. */
  readonly stamped: (stamp: HybridTime, edit: () => void) => void;
}

/** `trashed`: the trash of the new generation without what is carried. */
export function revive(sides: Sides, trashed: readonly Trashed[]): void {
  const { merged, space } = sides;
  for (const one of trashed) {
    const { id, container, node } = one;
    const tree = container.loadedLeaf as Tree;
    if (tree.isDeleted(node)) continue;
    const isBoard = space.kindOf(id) === 'board';
    const deletedFields = isBoard ? keysOfDeletedFields(merged.document(id)) : undefined;
    reviveValues(sides, one, key => deletedFields?.has(key) !== true);
    const fieldId = isBoard ? tree.get(node, keys.fieldId) : undefined;
    if (typeof fieldId === 'string') reviveCells(sides, id, cellKeyOf(fieldId));
    if (space.kindOf(id) !== undefined) reviveBelongings(sides, one);
  }
}

/** Of a field that is back, on every card. */
function reviveCells(sides: Sides, id: DocumentId, cellKey: string): void {
  for (const container of containersAt(sides.merged.document(id), [keys.board]))
    for (const { id: node } of container.loadedLeaf instanceof Tree ? [...container.loadedLeaf.walk()] : [])
      reviveValues(sides, { id, container, node }, key => key === cellKey);
}

function reviveValues(
  { before, merged, stamped }: Sides,
  { id, container, node }: Trashed,
  isWanted: (key: string) => boolean,
): void {
  const is = container.loadedLeaf as Tree;
  const isMerged = (note: string): boolean =>
    before.document(id).map(keys.notes).gSet(opKey(node)).has(hashOf(note));
  for (const [key, { value, stamp, id: write }] of entriesOf(
    treeAt(before.document(id), container.id),
    node,
  )) {
    if (value === undefined || !isWanted(key)) continue;
    const entries = entriesOf(is, node);
    const blank = entries.get(key) ?? entries.get(erasedNameOf(key));
    if (!blank || blank.value !== undefined || compareOpIds(blank.id, write) !== 0) continue;
    // The note's text has this copy already, and may have lost a part of it.
    if (key === keys.note && typeof value === 'string' && isMerged(value)) continue;
    // With its old stamp, it wins and loses against the same writes as before.
    stamped({ ...stamp, logical: stamp.logical + Number(entries.has(key)) }, () =>
      merged.transact(
        id,
        document =>
          void document.edit(
            container,
            () => is.localSet(node, key, value),
            () => [],
          ),
      ),
    );
  }
}

/** Only what nobody else has edited: this device cannot tell which part of the rest was deleted before the erasure. */
function reviveBelongings(
  { before, merged, space, changesOf, lengthAfter }: Sides,
  { id, container, node }: Trashed,
): void {
  const maps = pathsOf(space.kindOf(id)).flatMap(({ role, path }) =>
    role === 'node' && path.length === 1 ? path : [],
  );
  const key = opKey(node);
  const mapOf = (place: ContainerId) =>
    maps.find(map => map === pathOf(place)[0] && key === pathOf(place)[1]);
  const isTidying = (change: Change): boolean =>
    editsOf([change]).some(({ ops }) => ops.some(op => 'observed' in op && op.key === key));
  const { shared, unseen } = changesOf(id);
  const edited = new Set(editsOf(unseen.filter(one => !isTidying(one))).map(entry => mapOf(entry.container)));
  const isLost = (place: ContainerId): boolean => mapOf(place) !== undefined && !edited.has(mapOf(place));
  const lost = shared.flatMap(change => {
    const entries = editsOf([change]).filter(entry => isLost(entry.container));
    return change.type === 'document' && entries.length > 0
      ? { ...change, batch: { ...change.batch, entries } }
      : [];
  });
  if (unseen.some(isTidying)) redo(before, merged, lost);

  const noteId = noteIdOf(id, node);
  const note = changesOf(noteId);
  // A base joins an author's keystrokes, so one change may have operations of both sorts.
  const seen = new Map(note.shared.map(({ carried, end }) => [carried.author, end]));
  const isNoEdit = (op: TextOp): boolean =>
    op.type === 'delete' || op.id.counter + countersOf([op]) <= (seen.get(op.id.replicaId) ?? 0);
  const isOnlyCleared =
    note.unseen.every(change => change.type === 'text' && change.ops.every(isNoEdit)) &&
    (container.loadedLeaf as Tree).get(node, keys.erasedNote) === lengthAfter(noteId, note.shared);
  // The models read a note's text only while it has facts.
  if (before.document(id).map(keys.notes).has(key))
    merged.transact(id, document => void document.map(keys.notes).gSet(key).add(hashOf('')));
  if (isOnlyCleared)
    merged.edit(
      noteId,
      [{ from: 0, to: merged.text(noteId).length, insert: before.text(noteId).toString() }],
      0,
    );
}
