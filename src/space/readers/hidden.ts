/**
 * Finds the deleted content that a space's documents still hold, and takes it out of a copy (READER3). An erasure
 * deletes much of it by edits (../erasure/tidy.ts). That would not do here: readers go on applying the writers'
 * operations, so their documents must not contain any that the writers lack.
 */
import { toHex } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { DocumentId } from '../../base/ids.ts';
import { describeNodeKey, isDescribed, keys, pathsOf } from '../../base/stored-keys.ts';
import { opKey } from '../../crdt/context.ts';
import { blankValue } from '../../crdt/document/blank.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import { FixedBinding } from '../../crdt/document/handles/handle.ts';
import { DocumentMap } from '../../crdt/document/handles/map.ts';
import { mapCode } from '../../crdt/document/kinds.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import { List } from '../../crdt/list/list.ts';
import { ClearableRegister } from '../../crdt/registers/clearable-register.ts';
import { GSet } from '../../crdt/sets/g-set.ts';
import { TwoPhaseSet } from '../../crdt/sets/two-phase-set.ts';
import { Text } from '../../crdt/text/text.ts';
import { hiddenKeyPrefix } from '../../crdt/tree/node.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import { valueKey, type Value } from '../../crdt/value.ts';
import { erasedNameOf, isErasedName } from '../../replica/documents/erased-names.ts';
import { noteIdOf } from '../../replica/documents/note-id.ts';
import { withoutPlainReplies } from '../../services/guest-links/records.ts';
import { blankYjs } from '../erasure/blank-yjs.ts';
import { idsIn, isSame, shownMarksOf, treesOf } from '../erasure/contents.ts';
import { containersAt, isCurrentFactOf, ofDeletedNodes, type Described } from '../erasure/described.ts';
import { conflictType } from '../pages/conflicts.ts';
import { cellIn, cellOf, writesIn, type Cell } from '../values/cells.ts';
import { collectionKeys, isCollection, isRandomId, liveIds, partsOf } from '../values/collection-layout.ts';
import { isReplaced } from '../values/slots.ts';
import { hiddenName } from './omissions.ts';
import { keptValue, shownText, unmergedCellOf } from '../erasure/kept-values.ts';
import { authorOf } from '../values/seeds.ts';
import { keysOfDeletedFields } from '../erasure/deleted-fields.ts';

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

/** Competing versions that no page shows. An undo can bring them back. */
export const settledIn = (space: Described, id: DocumentId): Container[] =>
  (id === space.catalogueId ? space.outdatedCopies(id) : [])
    .map(({ container }) => container)
    .filter(entry => [cellOf(entry)?.value as unknown].flat()[0] === conflictType);

/** The result holds until the document, its kind, `settledIn` or `filesOfTrash` changes. */
export function findHidden(space: Described, id: DocumentId, filesOfTrash: readonly string[]): Findings {
  const { documents } = space;
  const [document, kind] = [documents.document(id), space.kindOf(id)];
  const undescribed = containersAt(document, ['*']).filter(one => kind && !isDescribed(kind, one.id.key));
  const files = id === space.listId ? deletedFilesIn(document, filesOfTrash) : [];
  const removed = id === space.catalogueId ? space.listed.filter(one => space.isRemoved(one)) : [];
  const titles = removed.flatMap(one => containersAt(document, [keys.documents, one, keys.title]));
  const hidden = [
    ...marksIn(documents.text(id), ''),
    ...hiddenInMap(document, document.containers, kind === undefined),
    ...(kind === 'board' ? cellsOfDeletedFields(document) : []),
    ...[...ofDeletedNodes(document, kind), ...files, ...undescribed].map(one => dropped(document, one)),
    ...[...titles, ...settledIn(space, id)].map(one => ({
      name: nameOf(one),
      content: '',
      hide: () => blank(one),
    })),
  ];
  for (const described of pathsOf(kind))
    if ('isReply' in described)
      hidden.push(...containersAt(document, described.path).flatMap(plainRepliesIn));
    else if ('of' in described && described.of === 'heading')
      hidden.push(...containersAt(document, [...described.path, '*']).flatMap(plainKeyOf));
  const notes = treesOf(document).flatMap(([, tree]) =>
    [...tree.walk('trash')].map(node => noteIdOf(id, node.id)),
  );
  return { hidden, deleted: [...notes, ...removed] };
}

/** Takes out what only repeats earlier content, or is for writers. Nobody has to watch for it to come back. */
export function hideCopies(space: Described, id: DocumentId): void {
  const document = space.documents.document(id);
  hideInValues(document.containers, blankYjs(document));
  const settled = new Set(settledIn(space, id));
  for (const { container } of space.outdatedCopies(id)) if (!settled.has(container)) blank(container);
  for (const { tree, node } of space.kindOf(id) ? space.nodesOf(id) : []) {
    const leaf = containersAt(document, tree.path)
      .map(one => one.loadedLeaf)
      .find(one => one instanceof Tree);
    const agent = leaf?.slots.known(node.replicaId);
    const note = agent && leaf?.nodes.get(agent, node.counter)?.entries?.get(keys.note);
    if (note && space.hasOutdatedNote(id, tree, node)) Object.assign(note, { value: '' });
  }
  const isCurrent = isCurrentFactOf(document, true);
  for (const described of pathsOf(space.kindOf(id)))
    if (described.role === 'writers' && !described.isReply)
      containersAt(document, described.path).forEach(blank);
    else if ('of' in described && described.of === 'note')
      for (const { loadedLeaf: facts } of containersAt(document, described.path))
        if (facts instanceof GSet)
          for (const fact of facts.values()) if (!isCurrent(fact)) facts.elements.delete(valueKey(fact));
}

/** `yjs`: the entries of its update lists, blanked. */
function hideInValues(container: Container, yjs: ReadonlyMap<string, Value>): void {
  const leaf = container.loadedLeaf;
  if (leaf instanceof TwoPhaseSet)
    for (const value of leaf.removed.values()) leaf.removed.delete(valueKey(value));
  for (let at = 0; leaf instanceof List && yjs.size > 0 && at < leaf.length; at++) {
    const entry = yjs.get(opKey(leaf.idAt(at)));
    if (entry !== undefined) blankValue(leaf, leaf.idAt(at), entry);
  }
  for (const child of container.sortedChildren()) hideInValues(child, yjs);
}

/** The ids that readers get nothing of: what is in the trash, its notes, and pictures that nothing else shows. */
export function whollyHidden(
  space: Described,
  findingsOf: (id: DocumentId) => Findings,
  mentionsOf: (id: DocumentId) => readonly string[],
): Set<DocumentId> {
  const ids = idsIn(space.documents);
  const deleted = new Set(ids.flatMap(id => findingsOf(id).deleted));
  // A note's id begins as that of its document.
  const trash = new Set(space.listed.flatMap(id => (space.isRemoved(id) ? id.slice(0, 16) : [])));
  const hidden = new Set(ids.filter(id => deleted.has(id) || trash.has(id.slice(0, 16))));
  const pictures = ids.filter(id => space.documents.document(id).root.has(keys.bytes));
  if (pictures.length === 0) return hidden;
  const used = new Set(ids.flatMap(id => (hidden.has(id) ? [] : mentionsOf(id))));
  for (const id of pictures) if (!used.has(id) && space.isPicture(id)) hidden.add(id);
  return hidden;
}

/** Takes the values out of the registers in there. They keep what later writes refer to. */
function blank(container: Container): void {
  for (const { dot } of writesIn(container)) blankValue(container.loadedLeaf, dot);
  for (const child of container.sortedChildren()) blank(child);
}

const nameOf = ({ id }: Container, ...more: string[]): string => hiddenName(pathOf(id), id.kind, ...more);

function dropped(document: Document, container: Container): Hidden {
  const { id, parent } = container;
  const hide = (): void => parent?.discard(id.key, id.kind);
  return { name: nameOf(container), content: stateOf(document, container), hide };
}

function stateOf(document: Document, container: Container): string {
  const { kind } = container;
  if (kind !== undefined)
    return container.edited ? toHex(nobleCrypto.sha256(kind.encode(container.leaf(document.context)))) : '';
  return [...container.sortedChildren()].map(child => stateOf(document, child)).join('');
}

/** Versions up to 2.0 stored private replies unencrypted. */
function plainRepliesIn(container: Container): Hidden[] {
  const { loadedLeaf: leaf } = container;
  const value = withoutPlainReplies(container);
  const hide = (): void => writesIn(container).forEach(({ dot }) => blankValue(leaf, dot, value));
  return value === undefined
    ? []
    : [{ name: nameOf(container, 'plain'), content: '', isAlwaysHidden: true, hide }];
}

/** Versions up to 2.0 stored a former heading as the key itself. */
function plainKeyOf(container: Container): Hidden[] {
  const { id, parent, loadedLeaf, live } = container;
  const hide = (): void => {
    parent?.discard(id.key, id.kind);
    const hashed = parent?.ensureChild(erasedNameOf(id.key), id.kind);
    if (hashed === undefined || hashed.edited) return;
    hashed.setLeaf(loadedLeaf);
    hashed.edited = true;
    for (const [replicaId, counter] of live) hashed.live.set(replicaId, counter);
  };
  return isErasedName(id.key)
    ? []
    : [{ name: nameOf(container, 'plain'), content: '', isAlwaysHidden: true, hide }];
}

/** Also what lies inside deleted content: that stays hidden when the rest comes back. */
function* hiddenInMap(document: Document, container: Container, isProgram: boolean): Iterable<Hidden> {
  const map = new DocumentMap(new FixedBinding(document, container));
  if (isCollection(container)) {
    const { order, deleted } = partsOf(map);
    const ids = order.toArray();
    const live = new Set(liveIds(ids, deleted.values()));
    // An id that a program chose is content. Its flag is a hash.
    for (const [index, id] of ids.entries()) {
      if (typeof id !== 'string' || live.has(id) || isRandomId(id)) continue;
      const [list, element] = [order.crdt, order.idAt(index)];
      yield { name: nameOf(container, opKey(element)), content: '', hide: () => blankValue(list, element) };
    }
    for (const record of container.child(collectionKeys.records, mapCode)?.sortedChildren() ?? [])
      if (record.edited && !live.has(record.id.key)) yield dropped(document, record);
  }
  for (const child of container.sortedChildren()) {
    if (!child.edited) continue;
    if (!child.present || isReplaced(child)) yield dropped(document, child);
    const leaf = child.leaf(document.context);
    if (child.id.kind === mapCode) yield* hiddenInMap(document, child, isProgram);
    else if (leaf instanceof Text) yield* [...marksIn(leaf, nameOf(child)), ...unmergedIn(child)];
    else if (leaf instanceof Tree) yield* hiddenInTree(leaf, child, isProgram);
    else if (leaf instanceof ClearableRegister) yield* overwrittenIn(child);
  }
}

/** Every map of the list has keys that begin with a file's id, which is the key to its contents. */
function deletedFilesIn(list: Document, filesOfTrash: readonly string[]): Container[] {
  const deleted = new Set([...list.map(keys.deleted).keys(), ...filesOfTrash]);
  return containersAt(list, ['*', '*']).filter(({ id }) => deleted.has(id.key.split('/')[0] ?? ''));
}

/** One for each field, whatever the number of cards. */
function cellsOfDeletedFields(document: Document): Hidden[] {
  return containersAt(document, [keys.board]).flatMap(container =>
    Array.from(keysOfDeletedFields(document), key => {
      const tree = container.leaf(document.context);
      const hide = (): void => {
        for (const card of tree instanceof Tree ? tree.nodes.all() : []) card.entries?.delete(key);
      };
      return { name: nameOf(container, key), content: '', hide };
    }),
  );
}

/** The values of nodes in the trash, and the keys that a program has removed from other nodes. */
function* hiddenInTree(tree: Tree, container: Container, isProgram: boolean): Iterable<Hidden> {
  const trash = new Set([...tree.walk('trash')].map(({ id }) => opKey(id)));
  for (const node of trash.size > 0 || isProgram ? tree.nodes.all() : []) {
    const name = typeof node.name === 'string' ? node.name : opKey(node.name);
    const entries = [...(node.entries ?? [])];
    const hideValues = (): void => {
      const kept = entries.filter(([key]) => !isProgram && describeNodeKey(key).outlivesNode === true);
      node.entries = kept.length > 0 ? new Map(kept) : undefined;
    };
    if (trash.has(name)) yield { name: nameOf(container, name), content: '', hide: hideValues };
    for (const [key, entry] of isProgram ? entries : []) {
      const hide = (): void => {
        if (node.entries?.delete(key) === true) node.entries.set(hiddenKeyPrefix + erasedNameOf(key), entry);
      };
      if (entry.value === undefined) yield { name: nameOf(container, name, key), content: '', hide };
    }
  }
}

/**
 * Writes that lost to a concurrent one, and the fields of a stored object that were set or deleted since. Such a
 * field would show again once its deletion is left out.
 */
function* overwrittenIn(container: Container): Iterable<Hidden> {
  const cell = cellOf(container);
  for (const { dot, value: held } of cell === undefined ? [] : writesIn(container)) {
    if (held === null) continue;
    const written = (held as readonly Value[])[2];
    const value = keptValue(container, cellIn(held)) ?? null;
    if (isSame(written, value)) continue;
    const hide = (): void => blankValue(container.loadedLeaf, dot, value);
    // Deleting more of a text's seed gives readers nothing that they lack. Another rival needs another patch.
    const content = cell?.type === 'text' ? rivalsOf(cell) : valueKey(value);
    yield { name: nameOf(container, opKey(dot)), content, isAlwaysHidden: true, hide };
  }
}

const rivalsOf = ({ rivals = [] }: Cell): string =>
  rivals.map(({ stamp }) => `${String(stamp.wallMs)}.${String(stamp.logical)}`).join();

/** What a write beside a converted text has deleted from it, while the merge is not stored. */
function* unmergedIn(text: Container): Iterable<Hidden> {
  const cell = unmergedCellOf(text);
  if (cell === undefined) return;
  const merged = (): void => text.setLeaf(shownText(text, authorOf('reader', rivalsOf(cell))));
  yield { name: nameOf(text, 'rivals'), content: rivalsOf(cell), isAlwaysHidden: true, hide: merged };
}

/** Such as the target of a link whose text is deleted. */
function marksIn(text: Text, name: string): Hidden[] {
  const marks = text.extras?.marks.ops().filter(({ value }) => value !== null && typeof value !== 'boolean');
  if (marks === undefined || marks.length === 0) return [];
  const shown = shownMarksOf(text);
  return marks
    .filter(op => !shown.has(valueKey([op.name, op.value])))
    .map(op => ({ name: name + opKey(op.id), content: '', hide: () => blankValue(text, op.id) }));
}
