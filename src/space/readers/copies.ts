/**
 * Takes out of a copy of a document what only repeats earlier content: quotes, names of versions, Review
 * (READER3). None of it comes back, so nobody has to watch for that. docs/protocols/app-documents.md has the
 * paths.
 */
import { nobleCrypto } from '../../base/crypto.ts';
import { catalogueIdOf, firstPageIdOf, type DocumentId, type SpaceId } from '../../base/ids.ts';
import { opKey } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import { List } from '../../crdt/list/list.ts';
import { GSet } from '../../crdt/sets/g-set.ts';
import { TwoPhaseSet } from '../../crdt/sets/two-phase-set.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import { valueKey } from '../../crdt/value.ts';
import { guestLinksMap } from '../../services/guest-links/links.ts';
import { blankYjs } from '../erasure/blank-yjs.ts';
import { hashOf } from '../../replica/documents/note-id.ts';
import {
  earlierTitleMaps,
  hasOutdatedNote,
  noteHashesOf,
  outdatedQuotesOf,
  type Editor,
} from '../erasure/tidy.ts';
import { blank, containerAt } from './hidden.ts';

type Documents = Editor['documents'];

export function hideCopies(documents: Documents, id: DocumentId, spaceId: SpaceId): void {
  const document = documents.document(id);
  const catalogueId = catalogueIdOf(nobleCrypto, spaceId);
  const entries = documents.document(catalogueId).map('documents');
  hideInValues(document.containers, blankYjs(document));
  if (id === catalogueId)
    for (const key of ['review', 'recoveryPointers', guestLinksMap]) blank(containerAt(document, key));
  if (!entries.has(id) && id !== firstPageIdOf(nobleCrypto, spaceId)) return;
  for (const key of earlierTitleMaps) blank(containerAt(document, key));
  for (const thread of childrenOf(document, 'comments'))
    for (const field of outdatedQuotesOf(documents, id, thread.id.key)) thread.under(field).forEach(blank);
  for (const revisions of childrenOf(document, 'guests'))
    [...revisions.sortedChildren()].slice(0, -1).forEach(blank);
  hideEarlierNotes(documents, id);
}

const childrenOf = (document: Document, key: string): Container[] => [
  ...(containerAt(document, key)?.sortedChildren() ?? []),
];

/** `yjs`: the entries of its update lists, blanked. */
function hideInValues(container: Container, yjs: ReadonlyMap<string, Uint8Array>): void {
  const leaf = container.loadedLeaf;
  if (leaf instanceof TwoPhaseSet)
    for (const value of leaf.removed.values()) leaf.removed.delete(valueKey(value));
  if (leaf instanceof List && yjs.size > 0)
    for (const [at, entry] of leaf.toArray().entries())
      if (entry instanceof Uint8Array) entry.set(yjs.get(opKey(leaf.idAt(at))) ?? entry);
  for (const child of container.sortedChildren()) hideInValues(child, yjs);
}

function hideEarlierNotes(documents: Documents, id: DocumentId): void {
  const document = documents.document(id);
  for (const { id: place, loadedLeaf: tree } of document.containers.sortedChildren())
    for (const { name, entries } of tree instanceof Tree ? tree.nodes.all() : []) {
      const note = entries?.get('note');
      if (note && typeof name !== 'string' && hasOutdatedNote(documents, id, document.tree(place.key), name))
        entries?.set('note', { ...note, value: '' });
    }
  // A hash of each earlier state of a note would give its text away, a few keystrokes at a time.
  const current = noteHashesOf(document).add(hashOf(''));
  for (const { loadedLeaf: facts } of childrenOf(document, 'notes'))
    if (facts instanceof GSet)
      for (const fact of facts.values())
        if (typeof fact === 'string' && /^[0-9a-f]{16}$/.test(fact) && !current.has(fact))
          facts.elements.delete(valueKey(fact));
}
