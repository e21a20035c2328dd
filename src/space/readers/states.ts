/**
 * Computes the states that readers get, and notices when they no longer do (READER3, READER4). Writers record a
 * keyed digest of everything that a state leaves out. Once such a thing is back, or was edited, the document
 * is published again.
 */
import { keys } from '../../base/stored-keys.ts';
import { assert } from '../../base/assert.ts';
import type { DocumentId, ReplicaId, SpaceId } from '../../base/ids.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import { Documents, type SavedDocuments } from '../../replica/documents/documents.ts';
import { readYjs, type Subdocuments } from '../erasure/blank-yjs.ts';
import { idsIn, mentionsIn } from '../erasure/contents.ts';
import { filesOfTrash } from '../erasure/files-of-trash.ts';
import { Described } from '../erasure/described.ts';
import { removedSubdocuments } from '../erasure/yjs-subdocuments.ts';
import { findHidden, hideCopies, settledIn, whollyHidden, type Findings, type Hidden } from './hidden.ts';
import { keyedHash, nameOf, type Digest, type Omissions } from './omissions.ts';

type Source = Described['documents'];

/** Stands for a document that is hidden as a whole. */
const whole: Digest = '0'.repeat(16);

interface Entry {
  /** How many operations the id had then, and what `findHidden` has read of other documents. */
  readonly version: string;
  readonly findings: Findings;
  digests?: readonly Digest[];
  mentions?: readonly string[];
  subdocuments?: Subdocuments;
}

/** What is hidden in some documents. Each is searched again only after it has changed. */
export class Survey {
  readonly space: Described;
  /** The writers' storage key. */
  readonly #key: Uint8Array;
  readonly #entries = new Map<DocumentId, Entry>();
  readonly documents: Source;

  constructor(documents: Source, spaceId: SpaceId, key: Uint8Array) {
    this.documents = documents;
    this.space = new Described(documents, spaceId);
    this.#key = key;
  }

  /** For `inSlices`. It makes the other calls quick. */
  *prepare(): Generator<void, void> {
    const hasFiles = this.documents.document(this.space.listId).root.has(keys.files);
    for (const id of idsIn(this.documents).filter(one => one !== this.space.listId)) {
      this.#digestsOf(id);
      if (hasFiles) this.#mentionsOf(id);
      yield;
    }
  }

  /** The documents whose published states lack something that they show, or that edits refer to. */
  outdated(omissions: Omissions): DocumentId[] {
    const hidden = this.#whollyHidden();
    return [...omissions]
      .filter(([id, omitted]) => {
        if (hidden.has(id) && omitted.includes(whole)) return false;
        const digests = new Set(this.#digestsOf(id));
        return !omitted.every(digest => digests.has(digest));
      })
      .map(([id]) => id);
  }

  /** Whether something is hidden now that the published states do not leave out. */
  hidesMoreThan(omissions: Omissions): boolean {
    const hidden = this.#whollyHidden();
    return idsIn(this.documents).some(id => {
      const names = new Set(omissions.get(id)?.map(nameOf));
      const digests = hidden.has(id) ? [whole] : this.#digestsOf(id);
      return digests.some(digest => !names.has(nameOf(digest)));
    });
  }

  /**
   * Changes the documents, so they must be a copy. With `before`, only for those ids, and only what was
   * hidden before: readers have seen the rest.
   */
  *hide(before?: Omissions): Generator<void, { states: SavedDocuments; omissions: Omissions }> {
    const { documents } = this;
    yield* this.prepare();
    const hidden = this.#whollyHidden();
    const ids = [...(before?.keys() ?? idsIn(documents))];
    const omissions = new Map<DocumentId, Digest[]>();
    const chosen: Hidden[] = [];
    for (const id of ids) {
      const names = before && new Set(before.get(id)?.map(nameOf));
      const isChosen = (digest: Digest): boolean => names?.has(nameOf(digest)) !== false;
      const digests = this.#digestsOf(id);
      for (const [at, one] of this.#entryOf(id).findings.hidden.entries()) {
        const digest = digests[at] as Digest;
        if (one.isAlwaysHidden) names?.add(nameOf(digest));
        if (isChosen(digest)) chosen.push(one);
      }
      omissions.set(id, [...digests, ...(hidden.has(id) ? [whole] : [])].filter(isChosen));
    }
    const shown = ids.filter(id => omissions.get(id)?.includes(whole) !== true);
    for (const id of shown) {
      hideCopies(this.space, id);
      yield;
    }
    for (const one of chosen) one.hide();
    const states = { texts: new Map<DocumentId, Uint8Array>(), documents: new Map<DocumentId, Uint8Array>() };
    for (const id of shown) {
      const [text, document] = [documents.text(id), documents.document(id)];
      if (operationsIn(text) > 0) states.texts.set(id, documentEngine.saveText(text));
      if (document.version.size > 0) states.documents.set(id, documentEngine.save(document));
      yield;
    }
    return { states, omissions };
  }

  #whollyHidden(): Set<DocumentId> {
    const { documents } = this;
    const subdocuments = removedSubdocuments(
      documents,
      this.space.spaceId,
      id => (this.#entryOf(id).subdocuments ??= readYjs(documents.document(id)).subdocuments),
    );
    const others = whollyHidden(this.space, id => this.#entryOf(id).findings, this.#mentionsOf);
    return new Set([...others, ...subdocuments]);
  }

  readonly #mentionsOf = (id: DocumentId): readonly string[] =>
    (this.#entryOf(id).mentions ??= mentionsIn(this.documents, id));

  #entryOf(id: DocumentId): Entry {
    const { documents } = this;
    const operations = sum(documents.document(id).version.values()) + operationsIn(documents.text(id));
    const files =
      id === this.space.listId ? filesOfTrash(documents, this.space.spaceId, this.#mentionsOf) : [];
    const settled = settledIn(this.space, id).map(entry => entry.id.key);
    const version = [operations, this.space.kindOf(id), ...files, ...settled].join();
    const known = this.#entries.get(id);
    if (known?.version === version) return known;
    const entry = { version, findings: findHidden(this.space, id, files) };
    this.#entries.set(id, entry);
    return entry;
  }

  #digestsOf(id: DocumentId): readonly Digest[] {
    const entry = this.#entryOf(id);
    const hash = (text: string): string => keyedHash(this.#key, text);
    entry.digests ??= entry.findings.hidden.map(({ name, content }) => hash(name) + hash(name + content));
    return entry.digests;
  }
}

const sum = (numbers: Iterable<number>): number => [...numbers].reduce((total, one) => total + one, 0);
const operationsIn = ({ tree }: ReturnType<Source['text']>): number =>
  sum([...tree.agents.all()].map(({ end }) => end));

/** For `inSlices`. */
export function* copyOf(
  { texts, documents }: SavedDocuments,
  replicaId: ReplicaId,
): Generator<void, Documents> {
  const copy = new Documents(replicaId, documentEngine, { stamp: () => ({ wallMs: 0, logical: 0 }) });
  const only = (saved: SavedDocuments['texts'], id: DocumentId) =>
    new Map(saved.has(id) ? [[id, saved.get(id) as Uint8Array]] : []);
  for (const id of new Set([...texts.keys(), ...documents.keys()])) {
    const refusal = copy.restore({ texts: only(texts, id), documents: only(documents, id) });
    assert(refusal === undefined, `saved documents can be restored: ${String(refusal)}`);
    yield;
  }
  return copy;
}
