/**
 * Renames what refers to a tree node from outside its tree, after a log has forked (SYNC55).
 *
 * A card's tags are stored under its **node key**, `replicaId.counter`, a vote holds the key of its answer, and the
 * id of a note is a hash of it. A fork gives the node another id, so these must follow it. Both branches may have
 * made a node with that key. As for ids in operations, the batch's causal past says which one is meant.
 */
import { isId, type DocumentId } from '../../base/ids.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { treeKind } from '../../crdt/document/kinds.ts';
import type { ContainerId, DocumentBatch, EditEntry } from '../../crdt/document/messages.ts';
import { JournalCursor } from '../../crdt/journal.ts';
import { parseOpId } from '../../crdt/parse-op-id.ts';
import type { TreeChange } from '../../crdt/tree/messages.ts';
import type { Tree } from '../../crdt/tree/tree.ts';
import type { Value } from '../../crdt/value.ts';
import type { Names, Reading } from '../../sync/pasts.ts';
import { idOf } from '../log/renaming.ts';
import { noteIdOf } from './note-id.ts';

function treesOf({ containers, context }: Document): Tree[] {
  return [...containers.children.keys()].flatMap(
    key => (containers.child(key, treeKind.code)?.leaf(context) as Tree | undefined) ?? [],
  );
}
export const hasNode = (document: Document, id: OpId): boolean =>
  treesOf(document).some(tree => tree.parentOf(id) !== undefined);

/** `batch` has its new ids already. `document` has everything that came before it. */
export function withRenamedKeys(batch: DocumentBatch, document: Document, names: Names): DocumentBatch {
  const created = new Set<string>();
  for (const entry of batch.entries)
    if (entry.type === 'edit' && entry.container.kind === treeKind.code)
      for (const op of entry.ops) if (op.type === 'create') created.add(opKey(op.id));

  // Anything else that looks like a node key is somebody's text, or belongs to another document.
  const renameKey = (key: string): string => {
    const written = parseOpId(key);
    const meant = written && idOf(written, names);
    if (meant === undefined || meant.replicaId === written?.replicaId) return key;
    return created.has(opKey(meant)) || hasNode(document, meant) ? opKey(meant) : key;
  };
  const renameValue = (value: Value): Value => {
    if (typeof value === 'string') return renameKey(value);
    const items = Array.isArray(value) ? (value as readonly Value[]) : undefined;
    // An array with a document's id is about that document's nodes.
    if (items === undefined || items.some(item => typeof item === 'string' && isId(item))) return value;
    return items.map(renameValue);
  };
  const renameContainer = ({ parent, key, kind }: ContainerId): ContainerId => ({
    parent: parent && renameContainer(parent),
    key: renameKey(key),
    kind,
  });
  const renameOp = (op: EditEntry['ops'][number]) =>
    ({
      ...op,
      ...('key' in op && { key: renameKey(op.key) }),
      ...('value' in op && { value: renameValue(op.value) }),
      ...('values' in op && { values: op.values.map(renameValue) }),
    }) as typeof op;
  const entries = batch.entries.map(entry =>
    entry.type === 'edit'
      ? { ...entry, container: renameContainer(entry.container), ops: entry.ops.map(renameOp) }
      : entry,
  );
  return { ...batch, entries };
}

/** The nodes of one tree that were made on branches, by the ids that their notes had before. */
class FormerNotes {
  readonly #cursor = new JournalCursor<TreeChange>();
  readonly #nodes = new Map<DocumentId, OpId>();

  /** The node under the id that the note's writer knew. */
  find(textId: DocumentId, documentId: DocumentId, tree: Tree, reading: Reading): OpId | undefined {
    const changed = this.#cursor.take(tree)?.map(({ node }) => node);
    for (const node of changed ?? [...tree.walk(), ...tree.walk('trash')].map(({ id }) => id))
      for (const replicaId of reading.forebearsOf(node.replicaId)) {
        const former = { replicaId, counter: node.counter };
        this.#nodes.set(noteIdOf(documentId, former), former);
      }
    return this.#nodes.get(textId);
  }
}
/** Every fork rebuilds the documents, so a node's forebears do not change while its tree exists. */
const formerNotes = new WeakMap<Tree, FormerNotes>();

export interface KnownDocuments {
  documentIds(): Iterable<DocumentId>;
  document(documentId: DocumentId): Document;
}

/** The id that a batch's text has here: another one if it is the note of a renamed node. */
export function renamedTextId(textId: DocumentId, documents: KnownDocuments, reading: Reading): DocumentId {
  const prefix = textId.slice(0, 16);
  for (const documentId of documents.documentIds()) {
    if (documentId === textId || !documentId.startsWith(prefix)) continue;
    const document = documents.document(documentId);
    const names = reading.counting(name => document.version.get(name));
    for (const tree of treesOf(document)) {
      const notes = formerNotes.get(tree) ?? new FormerNotes();
      formerNotes.set(tree, notes);
      const written = notes.find(textId, documentId, tree, reading);
      const meant = written && idOf(written, names);
      if (meant !== undefined) return noteIdOf(documentId, meant);
    }
  }
  return textId;
}
