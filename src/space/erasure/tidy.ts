/**
 * Deletes old content that documents still hold as values: the trash, quotes, earlier titles (ERASE2). These are
 * ordinary edits, so every device agrees on what is deleted. docs/protocols/app-documents.md has the paths.
 */
import { toHex } from '../../base/bytes.ts';
import { catalogueIdOf, firstPageIdOf, isId, type DocumentId, type SpaceId } from '../../base/ids.ts';
import { knownKinds } from '../../base/document-kinds.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import type { DocumentTree } from '../../crdt/document/handles/tree.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import { ClearableRegister } from '../../crdt/registers/clearable-register.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import type { Value } from '../../crdt/value.ts';
import type { ErasurePort } from '../../replica/erasure-port.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { fileListIdOf } from '../files/list-id.ts';
import { cellOf, writeCell } from '../values/cells.ts';
import { storedKeyOf } from '../values/slots.ts';
import { hashOf, noteIdOf } from '../../replica/documents/note-id.ts';
import { idsIn, isSame, mentionsIn, treesOf } from './contents.ts';
import { filesOfTrash } from './files-of-trash.ts';
import { tidyCollections } from './tidy-collections.ts';
import { emptyMap, tidyGenerations } from './tidy-generations.ts';
import { tidyGuests } from './tidy-guests.ts';
import { tidySubdocuments } from './yjs-subdocuments.ts';

/** `lock`: the kind of `noticeEntryIds`. The first page has no stored kind. */
const erasableKinds: readonly unknown[] = [...knownKinds, 'lock', undefined];
/** Without these, a card that has moved to another board could be there twice, and a seat be used again. */
export const keptInTrash = new Set(['movedTo', 'wasMoved', 'isPool', 'pool', 'seat']);
/** The maps of a document that hold only earlier titles and names of versions. */
export const earlierTitleMaps = ['versions', 'agreed', 'renamed'];
/** In place of the time of a file's deletion. */
export const erasedFile = 0;

export const noteHashesOf = (document: Document): Set<Value> =>
  new Set(
    treesOf(document)
      .flatMap(([, tree]) => [...tree.walk(), ...tree.walk('trash')].map(({ id }) => tree.get(id, 'note')))
      .flatMap(note => (typeof note === 'string' ? hashOf(note) : [])),
  );

export function hasUnknownKind(catalogue: Document): boolean {
  const entries = catalogue.map('documents');
  return entries.keys().some(id => !erasableKinds.includes(entries.map(id).get('kind')));
}

export interface Editor {
  readonly documents: ErasurePort['documents'];
  /** Each is small, since a transaction's size has a limit. */
  transact(id: DocumentId, edit: (document: Document) => void): void;
  clearText(id: DocumentId): void;
}

export function tidy(editor: Editor, spaceId: SpaceId): void {
  const { documents } = editor;
  const catalogueId = catalogueIdOf(nobleCrypto, spaceId);
  const entries = documents.document(catalogueId).map('documents');
  for (const file of filesOfTrash(documents, spaceId))
    editor.transact(fileListIdOf(spaceId), list => void list.map('deleted').set(file, erasedFile));
  for (const id of new Set([
    firstPageIdOf(nobleCrypto, spaceId),
    ...(entries.keys().filter(isId) as DocumentId[]),
  ])) {
    const entry = entries.map(id);
    if (entry.get('removed') === true) {
      emptyDocument(editor, id);
      editor.transact(catalogueId, () => {
        entry.delete('title');
        entry.set('purged', JSON.stringify(entry.get('remover') ?? null));
      });
    } else {
      tidyNodes(editor, id);
      tidyThreads(editor, id);
      for (const key of earlierTitleMaps) emptyMap(editor, id, documents.document(id).map(key));
    }
  }
  emptyMap(editor, catalogueId, documents.document(catalogueId).map('review'));
  tidyFiles(editor, fileListIdOf(spaceId));
  // A recovery code's pointer (its encrypted link to the space) has the name that the space had then. It is
  // written anew under the access list.
  const pointers = documents.document(catalogueId).map('recoveryPointers');
  for (const code of pointers.keys()) editor.transact(catalogueId, () => void pointers.set(code, []));
  tidyGuests(editor, catalogueId);
  for (const id of [...documents.documentIds()]) {
    tidyCollections(editor, id);
    tidyGenerations(editor, id, documents.document(id).containers);
    tidyValues(editor, id, documents.document(id).containers);
  }
  tidySubdocuments(editor, spaceId);
  tidyPictures(editor);
}

function emptyDocument(editor: Editor, id: DocumentId): void {
  for (const text of [...editor.documents.textIds()])
    if (text.startsWith(id.slice(0, 16))) editor.clearText(text);
  emptyMap(editor, id, editor.documents.document(id).root);
}

/** Notes, comments and tags of deleted nodes, and outdated copies of notes. */
function tidyNodes(editor: Editor, id: DocumentId): void {
  const document = editor.documents.document(id);
  for (const [, tree] of treesOf(document)) {
    for (const { id: node } of tree.walk('trash')) {
      editor.clearText(noteIdOf(id, node));
      editor.transact(id, () => {
        for (const key of document.keys()) document.map(key).delete(opKey(node));
      });
    }
    for (const { id: node } of [...tree.walk()]) tidyNote(editor, id, tree, node);
  }
}

type ValueEditor = Omit<Editor, 'clearText'>;

type Source = Editor['documents'];

/** Whether the node's copy of its note was merged into the note's text, which has lost some of it since. */
export function hasOutdatedNote(documents: Source, id: DocumentId, tree: DocumentTree, node: OpId): boolean {
  const copy = tree.get(node, 'note');
  const facts = documents.document(id).map('notes').gSet(opKey(node));
  if (typeof copy !== 'string' || !facts.has(hashOf(copy))) return false;
  return documents.contentsOf(noteIdOf(id, node))?.includes(copy) === false;
}

export function tidyNote(editor: ValueEditor, id: DocumentId, tree: DocumentTree, node: OpId): void {
  if (hasOutdatedNote(editor.documents, id, tree, node))
    editor.transact(id, () => void tree.set(node, 'note', ''));
}

function tidyThreads(editor: Editor, id: DocumentId): void {
  for (const key of editor.documents.document(id).map('comments').keys()) tidyThread(editor, id, key);
}

/** A thread quotes its text, and what stood around it. Returns the fields that the text no longer has. */
export function outdatedQuotesOf(documents: Source, id: DocumentId, key: string): string[] {
  const text = documents.contentsOf(id) ?? '';
  const thread = documents.document(id).map('comments').map(key);
  const isGone = (value: unknown): boolean => typeof value === 'string' && !text.includes(value);
  const isOutdated = (field: string): boolean =>
    (field === 'quote' && thread.list('words').length === 0) ||
    [thread.get(field) as unknown].flat().some(isGone);
  return ['quote', 'context'].filter(isOutdated);
}

export function tidyThread(editor: ValueEditor, id: DocumentId, key: string): void {
  const fields = outdatedQuotesOf(editor.documents, id, key);
  editor.transact(id, document => {
    for (const field of fields) document.map('comments').map(key).delete(field);
  });
}

function tidyFiles(editor: Editor, id: DocumentId): void {
  const list = editor.documents.document(id);
  for (const file of list
    .map('deleted')
    .keys()
    .filter(one => list.map('files').has(one)))
    editor.transact(id, () => {
      list.map('files').delete(file);
      list.map('deleted').set(file, erasedFile);
    });
}

/** In any document: the values of nodes in a tree's trash, and writes that lost to concurrent ones. */
function tidyValues(editor: Editor, id: DocumentId, container: Container): void {
  for (const child of container.sortedChildren()) if (child.edited) tidyValues(editor, id, child);
  const { root, context } = editor.documents.document(id);
  const leaf = container.leaf(context);
  const mapAround = (inner: Container): DocumentMap =>
    pathOf(inner.id)
      .slice(0, -1)
      .reduce((map, name) => map.map(name), root);
  const cell = leaf instanceof ClearableRegister ? cellOf(container) : undefined;
  if (leaf instanceof ClearableRegister && cell !== undefined) {
    const { key } = container.id;
    const isLoser = (held: Value): boolean =>
      held !== null && !isSame((held as readonly Value[])[2], cell.value);
    if (leaf.register.values().some(isLoser))
      editor.transact(id, document => {
        const map = mapAround(container);
        // The app's values stay untagged. A program's must keep the generation that has its edits.
        if (cell.type === 'shared' && !map.has(storedKeyOf(key, cell.generation))) map.set(key, cell.value);
        else writeCell(document, container, cell);
      });
  }
  if (!(leaf instanceof Tree)) return;
  let outermost = container;
  while (outermost.parent?.present === false) outermost = outermost.parent;
  const [tree, wasDeleted] = [
    mapAround(container).tree(container.id.key),
    !mapAround(outermost).has(outermost.id.key),
  ];
  for (const { id: node } of [...tree.walk('trash')])
    editor.transact(id, () => {
      for (const name of tree.values(node).keys()) if (!keptInTrash.has(name)) tree.set(node, name);
    });
  // Those edits have made its key present again.
  if (wasDeleted) editor.transact(id, () => void mapAround(outermost).delete(outermost.id.key));
}

/** A picture is a document that is named by its hash (ADR 20). */
export function isPicture(documents: Source, id: DocumentId): boolean {
  const bytes = documents.document(id).root.get('bytes');
  return (
    bytes instanceof Uint8Array && toHex(nobleCrypto.hashParts('peerloom image', [bytes])).startsWith(id)
  );
}

function tidyPictures(editor: Editor): void {
  const { documents } = editor;
  const ids = idsIn(documents);
  const used = new Set(ids.flatMap(id => mentionsIn(documents, id)));
  for (const id of ids)
    if (!used.has(id) && isPicture(documents, id))
      editor.transact(id, ({ root }) => void root.delete('bytes'));
}
