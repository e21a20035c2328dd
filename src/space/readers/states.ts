/**
 * Computes the states that readers get, and notices when they no longer do (READER3, READER4). Writers record a
 * keyed digest of everything that a state leaves out. Once such a thing is back, or was edited, the document
 * is published again.
 */
import { assert } from '../../base/assert.ts';
import { concatBytes, fromHex, toHex, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { DocumentId, ReplicaId, SpaceId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import { Documents, type SavedDocuments } from '../../replica/documents/documents.ts';
import { idsIn, mentionsIn } from '../erasure/contents.ts';
import type { Editor } from '../erasure/tidy.ts';
import { hideCopies } from './copies.ts';
import { findHidden, whollyHidden, type Findings, type Hidden } from './hidden.ts';

type Source = Editor['documents'];

/** In hex: four bytes for the name of something hidden, and four for its content. */
type Digest = string;
const nameOf = (digest: Digest): string => digest.slice(0, 8);
/** Stands for a document that is hidden as a whole. */
const whole: Digest = '0'.repeat(16);
/** One transaction holds these. */
const digestsAtOnce = 32_768;

/** By document id: what its published states leave out. Concurrent publications both count. */
export type Omissions = ReadonlyMap<DocumentId, readonly Digest[]>;

/** `index`: the document that the floor's hash names. Its keys are `DOCUMENT-ID NUMBER`. */
export function readOmissions(index: Document): Omissions {
  const omissions = new Map<DocumentId, Digest[]>();
  for (const key of index.map('omitted').keys()) {
    const id = key.split(' ')[0] as DocumentId;
    const values = index.map('omitted').mvRegister(key).values();
    const digests = values.flatMap(one =>
      one instanceof Uint8Array ? (toHex(one).match(/.{16}/g) ?? []) : [],
    );
    omissions.set(id, [...(omissions.get(id) ?? []), ...digests]);
  }
  return omissions;
}

/** The transactions that record them. */
export function writeOmissions(index: Document, omissions: Omissions): ((index: Document) => void)[] {
  return [...omissions].flatMap(([id, digests]) => {
    const edits: ((index: Document) => void)[] = [];
    for (let at = 0; ; at++) {
      const key = `${id} ${String(at)}`;
      const some = digests.slice(at * digestsAtOnce, (at + 1) * digestsAtOnce);
      if (some.length === 0 && !index.map('omitted').has(key)) return edits;
      edits.push(
        document =>
          void document
            .map('omitted')
            .mvRegister(key)
            .set(fromHex(some.join(''))),
      );
    }
  });
}

interface Entry {
  /** How many operations the id had then. */
  readonly operations: number;
  readonly findings: Findings;
  digests?: readonly Digest[];
  mentions?: readonly string[];
}

/** What is hidden in some documents. Each is searched again only after it has changed. */
export class Survey {
  readonly #spaceId: SpaceId;
  /** The writers' storage key: readers get the digests too. */
  readonly #key: Uint8Array;
  readonly #entries = new Map<DocumentId, Entry>();
  readonly documents: Source;

  constructor(documents: Source, spaceId: SpaceId, key: Uint8Array) {
    this.documents = documents;
    this.#spaceId = spaceId;
    this.#key = key;
  }

  /** For `inSlices`. It makes the other calls quick. */
  *prepare(): Generator<void, void> {
    for (const id of idsIn(this.documents)) {
      this.#digestsOf(id);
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
      hideCopies(documents, id, this.#spaceId);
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
    return whollyHidden(
      this.documents,
      this.#spaceId,
      id => this.#entryOf(id).findings,
      id => (this.#entryOf(id).mentions ??= mentionsIn(this.documents, id)),
    );
  }

  #entryOf(id: DocumentId): Entry {
    const { documents } = this;
    const operations = sum(documents.document(id).version.values()) + operationsIn(documents.text(id));
    const known = this.#entries.get(id);
    if (known?.operations === operations) return known;
    const entry = { operations, findings: findHidden(documents, id, this.#spaceId) };
    this.#entries.set(id, entry);
    return entry;
  }

  #digestsOf(id: DocumentId): readonly Digest[] {
    const entry = this.#entryOf(id);
    const hash = (text: string): string =>
      toHex(nobleCrypto.sha256(concatBytes(this.#key, utf8(text))).subarray(0, 4));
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
