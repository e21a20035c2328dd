/**
 * Which texts each segment of a long log changes, so that a page's history skips the others. A segment is
 * `size` consecutive log indexes. This is a cache: a segment that it does not know is read, and known from
 * then on.
 */
import { Writer, decode, readSome } from '../../base/codec.ts';
import { idBytes, type DocumentId } from '../../base/ids.ts';
import { type Batch, documentSection } from '../../sync/batch.ts';

export class Segments {
  readonly size: number;
  readonly #documents = new Map<number, ReadonlySet<DocumentId>>();

  constructor(size: number) {
    this.size = size;
  }

  /** Undefined if that is not known. */
  changes(segment: number, documentId: DocumentId): boolean | undefined {
    return this.#documents.get(segment)?.has(documentId);
  }

  /** Does nothing unless `batches` are all of the segment. */
  learn(segment: number, batches: readonly (Batch | undefined)[]): void {
    if (batches.length !== this.size || this.#documents.has(segment)) return;
    const documents = new Set<DocumentId>();
    for (const batch of batches) {
      if (batch === undefined) return;
      if (batch.body.type === 'operations')
        for (const { documentId, kind } of batch.body.sections)
          if (kind !== documentSection) documents.add(documentId);
    }
    this.#documents.set(segment, documents);
  }

  encode(): Uint8Array {
    const numbers = new Map<DocumentId, number>();
    const writer = new Writer().varUint(this.size);
    for (const [segment, documents] of this.#documents) {
      writer.varUint(segment).varUint(documents.size);
      for (const documentId of documents) {
        writer.varUint(numbers.get(documentId) ?? numbers.size);
        if (numbers.has(documentId)) continue;
        numbers.set(documentId, numbers.size);
        writer.id(documentId);
      }
    }
    return writer.finish();
  }

  restore(bytes: Uint8Array = new Uint8Array()): void {
    decode(bytes, reader => {
      if (reader.varUint() !== this.size) reader.fail('another size');
      const ids: DocumentId[] = [];
      const readId = (): DocumentId => (ids[reader.varUint(ids.length)] ??= reader.id(idBytes) as DocumentId);
      while (reader.left > 0)
        this.#documents.set(reader.varUint(), new Set(readSome(reader, reader.left, readId)));
    });
  }
}
