/**
 * Finds the deleted content that a space's documents still hold, and takes it out of a copy (READER3). An erasure
 * deletes the same by edits (../erasure/tidy.ts). That would not do here: readers go on applying the writers'
 * operations, so their documents must not contain any that the writers lack.
 */
import { toHex } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { catalogueIdOf, firstPageIdOf, isId, type DocumentId, type SpaceId } from '../../base/ids.ts';
import { opKey } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import { FixedBinding } from '../../crdt/document/handles/handle.ts';
import { DocumentMap } from '../../crdt/document/handles/map.ts';
import { mapCode, registerKind } from '../../crdt/document/kinds.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import { ClearableRegister } from '../../crdt/registers/clearable-register.ts';
import { Text } from '../../crdt/text/text.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import { valueKey, type Value } from '../../crdt/value.ts';
import { noteIdOf } from '../../replica/documents/note-id.ts';
import { idsIn, isSame, shownMarksOf, treesOf } from '../erasure/contents.ts';
import { isPicture, keptInTrash, type Editor } from '../erasure/tidy.ts';
import { fileListIdOf } from '../files/list-id.ts';
import { cellOf } from '../values/cells.ts';
import { collectionKeys, isCollection, liveIds, partsOf } from '../values/collection-layout.ts';
import { keyOf, remainingValue, slotOf } from '../values/slots.ts';
import { hiddenName } from './omissions.ts';

type Documents = Editor['documents'];

/** Deleted content that a writer can bring back. */
export interface Hidden {
  /** Unique within its document id. */
  readonly name: string;
  /** Changes with every edit that a reader could not apply without it. */
  readonly content: string;
  /** Other hidden things rely on it, so it is left out even if readers have seen it. */
  readonly isAlwaysHidden?: true;
  hide(): void;
}

/** What one document id, which names a text and a document, contributes. */
export interface Findings {
  readonly hidden: readonly Hidden[];
  /** The documents that it has deleted. */
  readonly deleted: readonly DocumentId[];
}

/** It reads nothing of other documents, so the result holds until this one or `filesOfTrash` changes. */
export function findHidden(
  documents: Documents,
  id: DocumentId,
  spaceId: SpaceId,
  filesOfTrash: readonly string[],
): Findings {
  const document = documents.document(id);
  const hidden = [...marksIn(documents.text(id), ''), ...hiddenInMap(document, document.containers)];
  const deleted: DocumentId[] = [];
  // The app keeps a node's comments, tags and votes in top-level maps, under the node's key.
  for (const [, tree] of treesOf(document))
    for (const { id: node } of tree.walk('trash')) {
      deleted.push(noteIdOf(id, node));
      for (const map of document.containers.sortedChildren())
        hidden.push(...map.under(opKey(node)).map(one => dropped(document, one)));
    }
  if (id === fileListIdOf(spaceId)) hidden.push(...deletedFilesIn(document, filesOfTrash));
  if (id !== catalogueIdOf(nobleCrypto, spaceId)) return { hidden, deleted };
  const entries = document.map('documents');
  for (const key of new Set([firstPageIdOf(nobleCrypto, spaceId), ...entries.keys().filter(isId)])) {
    if (entries.map(key).get('removed') !== true) continue;
    deleted.push(key as DocumentId);
    const title = containerAt(document, 'documents', key)?.child('title', registerKind.code);
    if (title !== undefined) hidden.push({ name: nameOf(title), content: '', hide: () => blank(title) });
  }
  return { hidden, deleted };
}

/** The ids that readers get nothing of: what is in the trash, its notes, and pictures that nothing else shows. */
export function whollyHidden(
  documents: Documents,
  spaceId: SpaceId,
  findingsOf: (id: DocumentId) => Findings,
  mentionsOf: (id: DocumentId) => readonly string[],
): Set<DocumentId> {
  const ids = idsIn(documents);
  const deleted = new Set(ids.flatMap(id => findingsOf(id).deleted));
  // A note's id begins as that of its document.
  const trash = new Set(findingsOf(catalogueIdOf(nobleCrypto, spaceId)).deleted.map(id => id.slice(0, 16)));
  const hidden = new Set(ids.filter(id => deleted.has(id) || trash.has(id.slice(0, 16))));
  const pictures = ids.filter(id => documents.document(id).root.has('bytes'));
  if (pictures.length === 0) return hidden;
  const used = new Set(ids.flatMap(id => (hidden.has(id) ? [] : mentionsOf(id))));
  for (const id of pictures) if (!used.has(id) && isPicture(documents, id)) hidden.add(id);
  return hidden;
}

export function containerAt(document: Document, ...path: string[]): Container | undefined {
  return path.reduce<Container | undefined>((map, key) => map?.child(key, mapCode), document.containers);
}

/** Takes the values out of the registers in there. They keep what later writes refer to. */
export function blank(container: Container | undefined): void {
  const leaf = container?.loadedLeaf;
  if (leaf instanceof ClearableRegister)
    for (const sibling of leaf.register.siblings.siblings()) Object.assign(sibling, { value: null });
  for (const child of container?.sortedChildren() ?? []) blank(child);
}

const nameOf = ({ id }: Container, ...more: string[]): string => hiddenName(pathOf(id), id.kind, ...more);

function dropped(document: Document, container: Container): Hidden {
  const { id, parent } = container;
  return {
    name: nameOf(container),
    content: stateOf(document, container),
    hide: () => parent?.discard(id.key, id.kind),
  };
}

function stateOf(document: Document, container: Container): string {
  const { kind } = container;
  if (kind !== undefined)
    return container.edited ? toHex(nobleCrypto.sha256(kind.encode(container.leaf(document.context)))) : '';
  return [...container.sortedChildren()].map(child => stateOf(document, child)).join('');
}

/** Also what lies inside deleted content: that stays hidden when the rest comes back. */
function* hiddenInMap(document: Document, container: Container): Iterable<Hidden> {
  const map = new DocumentMap(new FixedBinding(document, container));
  if (isCollection(map)) yield* deletedRecordsIn(document, map, container);
  for (const child of container.sortedChildren()) {
    if (!child.edited) continue;
    if (!child.present || isReplaced(container, child)) yield dropped(document, child);
    const leaf = child.leaf(document.context);
    if (child.id.kind === mapCode) yield* hiddenInMap(document, child);
    else if (leaf instanceof Text) yield* marksIn(leaf, nameOf(child));
    else if (leaf instanceof Tree) yield* trashIn(leaf, child);
    else if (leaf instanceof ClearableRegister) yield* overwrittenIn(leaf, child);
  }
}

/** A program's `set` and `delete` only point away from what they replace (../values/SPEC.md). */
function isReplaced(map: Container, { id }: Container): boolean {
  const key = keyOf(id.key);
  if (key === undefined) return false;
  const slot = slotOf({ container: map, fields: undefined }, key);
  if (slot.storedKey === id.key) return false;
  if (id.key !== key) return true;
  // Kinds beside an untagged value are not replaced: handles of those kinds may be all that uses them.
  return slot.cell?.type !== 'shared' && (id.kind !== registerKind.code || slot.kind === undefined);
}

function deletedRecordsIn(document: Document, map: DocumentMap, container: Container): Hidden[] {
  const { order, deleted } = partsOf(map);
  const live = new Set(liveIds(order.toArray(), deleted.values()));
  const records = container.child(collectionKeys.records, mapCode)?.sortedChildren() ?? [];
  return [...records]
    .filter(({ id, edited }) => edited && !live.has(id.key))
    .map(one => dropped(document, one));
}

/** Every map of the list has keys that begin with a file's id, which is the key to its contents. */
function deletedFilesIn(list: Document, filesOfTrash: readonly string[]): Hidden[] {
  const deleted = new Set([...list.map('deleted').keys(), ...filesOfTrash]);
  return [...list.containers.sortedChildren()]
    .flatMap(map => [...map.sortedChildren()])
    .filter(({ id, edited }) => edited && deleted.has(id.key.split('/')[0] ?? ''))
    .map(one => dropped(list, one));
}

function* trashIn(tree: Tree, container: Container): Iterable<Hidden> {
  const trash = new Set([...tree.walk('trash')].map(({ id }) => opKey(id)));
  if (trash.size === 0) return;
  for (const node of tree.nodes.all()) {
    if (typeof node.name === 'string' || !trash.has(opKey(node.name))) continue;
    const hide = (): void => {
      const kept = [...(node.entries ?? [])].filter(([key]) => keptInTrash.has(key));
      node.entries = kept.length > 0 ? new Map(kept) : undefined;
    };
    yield { name: nameOf(container, opKey(node.name)), content: '', hide };
  }
}

/**
 * Writes that lost to a concurrent one, and the fields of a stored object that were set or deleted since. Such a
 * field would show again once its deletion is left out.
 */
function* overwrittenIn({ register }: ClearableRegister, container: Container): Iterable<Hidden> {
  const cell = cellOf(container);
  const remaining = remainingValue(container) ?? null;
  for (const sibling of cell === undefined ? [] : register.siblings.siblings()) {
    const held = sibling.value as readonly Value[] | null;
    if (held === null) continue;
    const value = isSame(held[2], cell?.value) ? remaining : null;
    if (isSame(held[2], value)) continue;
    const hide = (): void => void Object.assign(sibling, { value: held.with(2, value) });
    yield {
      name: nameOf(container, opKey(sibling.dot)),
      content: valueKey(value),
      isAlwaysHidden: true,
      hide,
    };
  }
}

/** Such as the target of a link whose text is deleted. */
function marksIn(text: Text, name: string): Hidden[] {
  const marks = text.extras?.marks.ops().filter(({ value }) => value !== null && typeof value !== 'boolean');
  if (marks === undefined || marks.length === 0) return [];
  const shown = shownMarksOf(text);
  return marks
    .filter(op => !shown.has(valueKey([op.name, op.value])))
    .map(op => ({ name: name + opKey(op.id), content: '', hide: () => Object.assign(op, { value: null }) }));
}
