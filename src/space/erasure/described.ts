/** Applies the table of stored keys (base/stored-keys.ts) to a space's documents, for erasing and for readers alike. */
import { toHex } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { isKnownKind } from '../../base/document-kinds.ts';
import { catalogueIdOf, firstPageIdOf, isId, type DocumentId, type SpaceId } from '../../base/ids.ts';
import { keys, pathsOf, type DescribedKind, type Source } from '../../base/stored-keys.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { DocumentTree } from '../../crdt/document/handles/tree.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { hashOf, noteIdOf } from '../../replica/documents/note-id.ts';
import type { ErasurePort } from '../../replica/erasure-port.ts';
import { fileListIdOf } from '../files/list-id.ts';
import { isDrawable, openConflicts, storedConflicts } from '../pages/conflicts.ts';
import { cellOf } from '../values/cells.ts';
import { treesOf } from './contents.ts';

type Documents = ErasurePort['documents'];

/** The containers at a path of the table. */
export const containersAt = (document: Document, path: readonly string[]): Container[] =>
  path.reduce(
    (maps, key) =>
      maps
        .flatMap(map => (key === '*' ? [...map.sortedChildren()] : map.under(key)))
        .filter(one => one.edited),
    [document.containers],
  );

/** The values that belong to deleted nodes. A pooled slot is named by its pool and its seat. */
export function ofDeletedNodes(document: Document, kind: DescribedKind | undefined): Container[] {
  const namesIn = (parent: 'root' | 'trash'): string[] =>
    treesOf(document).flatMap(([, tree]) =>
      [...tree.walk(parent)].flatMap(({ id }) => [
        opKey(id),
        JSON.stringify([tree.get(id, keys.pool), tree.get(id, keys.seat)]),
      ]),
    );
  const deleted = new Set(kind && namesIn('trash'));
  if (deleted.size === 0) return [];
  for (const name of namesIn('root')) deleted.delete(name);
  return pathsOf(kind).flatMap(described => {
    if (described.role !== 'node') return [];
    const { path, via } = described;
    if (via === undefined)
      return containersAt(document, [...path, '*']).filter(({ id }) => deleted.has(id.key));
    return containersAt(document, path).filter(({ parent }) => {
      const [node, seat] = [via, keys.place].map(key => cellOf(parent?.under(key)[0])?.value);
      return typeof node === 'string' && (deleted.has(node) || deleted.has(JSON.stringify([node, seat])));
    });
  });
}

/** Which of the hashes among a note's facts give nothing away. Each earlier one would, a few keystrokes at a time. */
export function isCurrentFactOf(document: Document, withTrash: boolean): (fact: Value) => boolean {
  const notes = treesOf(document).flatMap(([, tree]) =>
    [...tree.walk(), ...(withTrash ? tree.walk('trash') : [])].map(({ id }) => tree.get(id, keys.note)),
  );
  const current = new Set(['', ...notes].flatMap(note => (typeof note === 'string' ? hashOf(note) : [])));
  return fact => typeof fact !== 'string' || !/^[0-9a-f]{16}$/.test(fact) || current.has(fact);
}

export class Described {
  readonly documents: Documents;
  readonly spaceId: SpaceId;
  readonly catalogueId: DocumentId;
  readonly listId: DocumentId;
  readonly #firstPage: DocumentId;

  constructor(documents: Documents, spaceId: SpaceId) {
    this.documents = documents;
    this.spaceId = spaceId;
    this.catalogueId = catalogueIdOf(nobleCrypto, spaceId);
    this.listId = fileListIdOf(spaceId);
    this.#firstPage = firstPageIdOf(nobleCrypto, spaceId);
  }

  get entries() {
    return this.documents.document(this.catalogueId).map(keys.documents);
  }
  /** With those in the trash. */
  get listed(): DocumentId[] {
    return [...new Set([this.#firstPage, ...(this.entries.keys().filter(isId) as DocumentId[])])];
  }
  isRemoved(id: DocumentId): boolean {
    return this.entries.map(id).get(keys.removed) === true;
  }
  /** `lock`: the kind of `noticeEntryIds`. The first page has no stored kind. */
  get hasUnknownKind(): boolean {
    const kinds = this.entries.keys().map(id => this.entries.map(id).get(keys.kind));
    return kinds.some(kind => !isKnownKind(kind) && kind !== 'lock' && kind !== undefined);
  }

  /** Undefined for a program's document, and for a kind that only a newer version knows. */
  kindOf(id: DocumentId): DescribedKind | undefined {
    if (id === this.catalogueId) return 'catalogue';
    if (id === this.listId) return keys.files;
    const kind = id === this.#firstPage ? 'page' : this.entries.map(id).get(keys.kind);
    return isKnownKind(kind) ? kind : undefined;
  }

  /** A picture is a document that is named by its hash (ADR 20). */
  isPicture(id: DocumentId): boolean {
    const bytes = this.documents.document(id).root.get(keys.bytes);
    return (
      bytes instanceof Uint8Array && toHex(nobleCrypto.hashParts('peerloom image', [bytes])).startsWith(id)
    );
  }

  /** The copies in a document whose source no longer shows them. */
  outdatedCopies(id: DocumentId): { readonly container: Container; readonly of: Source }[] {
    const document = this.documents.document(id);
    return pathsOf(this.kindOf(id)).flatMap(described => {
      if (described.role !== 'copy') return [];
      const copies = containersAt(document, described.path).filter(({ present }) => present);
      const isOutdated = copies.length > 0 ? this.#testOf(id, described.of) : () => false;
      return copies.filter(isOutdated).map(container => ({ container, of: described.of }));
    });
  }

  #testOf(id: DocumentId, source: Source): (copy: Container) => boolean {
    const { documents } = this;
    const document = documents.document(id);
    switch (source) {
      case 'past':
        return () => true;
      case 'title': {
        const titles = new Map(
          this.nodesOf(id).map(({ tree, node }) => [opKey(node), tree.get(node, keys.title)]),
        );
        const own = this.entries.map(id).get(keys.title);
        return copy => cellOf(copy)?.value !== (titles.get(copy.parent?.id.key ?? '') ?? own);
      }
      case 'text': {
        const text = documents.contentsOf(id) ?? '';
        const isGone = (value: unknown): boolean => typeof value === 'string' && !text.includes(value);
        return copy => {
          const [top = '', thread = '', field] = pathOf(copy.id);
          const isEmpty = field === keys.quote && document.map(top).map(thread).list(keys.words).length === 0;
          return isEmpty || [cellOf(copy)?.value as unknown].flat().some(isGone);
        };
      }
      case 'answer':
        return copy => [...(copy.parent?.sortedChildren() ?? [])].findLast(one => one.present) !== copy;
      case 'merge': {
        const session = {
          catalogue: { document },
          pageOf: (page: DocumentId) => ({ crdt: () => documents.text(page) }),
        };
        const open = new Set(openConflicts(session).flatMap(conflict => conflict.keys));
        // An entry also quotes the version that the text held.
        const drawn = storedConflicts(session).filter(conflict => {
          const { key, documentId, from, to, versions, isSplice } = conflict;
          const text = documents.text(documentId);
          const isIntact = !isSplice && text.slice(from, to).includes(versions[0]?.text ?? '');
          return open.has(key) && isIntact && isDrawable(text, conflict) && !this.isRemoved(documentId);
        });
        const shown = new Set(drawn.map(({ key }) => key));
        return copy => !shown.has(copy.id.key);
      }
      // Only a part of these is outdated: a fact, a name that has a successor, a key.
      case 'note':
      case 'guest-name':
      case 'heading':
        return () => false;
    }
  }

  /** With those in the trash. */
  nodesOf(id: DocumentId): { readonly tree: DocumentTree; readonly node: OpId }[] {
    return treesOf(this.documents.document(id)).flatMap(([, tree]) =>
      [...tree.walk(), ...tree.walk('trash')].map(({ id: node }) => ({ tree, node })),
    );
  }

  /** Whether the node's copy of its note was merged into the note's text, which has lost some of it since. */
  hasOutdatedNote(id: DocumentId, tree: DocumentTree, node: OpId): boolean {
    const copy = tree.get(node, keys.note);
    const facts = this.documents.document(id).map(keys.notes).gSet(opKey(node));
    if (typeof copy !== 'string' || !facts.has(hashOf(copy))) return false;
    return this.documents.contentsOf(noteIdOf(id, node))?.includes(copy) === false;
  }
}
