import { describe, expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { batchBodyBytesMax, batchSectionsMax } from '../../base/limits.ts';
import { decodeBatch, type Batch } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { documentEngine, type DocumentEngine } from './document-engine.ts';
import { Documents } from './documents.ts';
import { Author, documentsOf, sign } from '../lone.testing.ts';

const documentOf = (n: number) => n.toString(16).padStart(32, '0') as DocumentId;

/** Closes batches until nothing is pending, as they would travel. Each of them must be readable. */
function batchesOf(documents: Documents, author: Author): Batch[] {
  const batches: Batch[] = [];
  while (documents.hasPending) {
    const signed = author.goOn(sign(author.header(), documents.drainPending(), author.device.deviceKey));
    const decoded = decodeBatch(nobleCrypto, signed.bytes);
    if (!decoded.ok) throw new Error(`batch ${String(batches.length)}: ${decoded.reason}`);
    expect(decoded.value.bytes.length).toBeLessThan(batchBodyBytesMax);
    batches.push(decoded.value);
  }
  return batches;
}
function scene(): { author: Author; mine: Documents; theirs: Documents } {
  const author = new Author(1);
  author.certificate();
  return { author, mine: documentsOf(author.replicaId), theirs: documentsOf(new Author(2).replicaId) };
}
function expectSame(
  batches: readonly Batch[],
  mine: Documents,
  theirs: Documents,
  documents: readonly DocumentId[],
): void {
  for (const batch of batches)
    theirs.apply(
      batch,
      () => undefined,
      reason => expect.fail(reason),
    );
  for (const id of documents) expect(theirs.text(id).toString() === mine.text(id).toString()).toBe(true);
}

describe('a batch never outgrows its limit, whatever is pending', () => {
  test('a paste of megabytes, of characters of three bytes', () => {
    const { author, mine, theirs } = scene();
    mine.edit(documentOf(0), [{ from: 0, to: 0, insert: '語'.repeat(400_000) }], 0);
    const batches = batchesOf(mine, author);
    expect(batches.length).toBe(4);
    expectSame(batches, mine, theirs, [documentOf(0)]);
  });

  test('a paste is never cut inside a surrogate pair', () => {
    const { author, mine, theirs } = scene();
    mine.edit(documentOf(0), [{ from: 0, to: 0, insert: `x${'🧵'.repeat(100_000)}` }], 0);
    expectSame(batchesOf(mine, author), mine, theirs, [documentOf(0)]);
  });

  test('two long pastes into two documents', () => {
    const { author, mine, theirs } = scene();
    mine.edit(documentOf(0), [{ from: 0, to: 0, insert: '語'.repeat(128 * 1024 - 1) }], 0);
    mine.edit(documentOf(1), [{ from: 0, to: 0, insert: '語'.repeat(128 * 1024) }], 0);
    expectSame(batchesOf(mine, author), mine, theirs, [documentOf(0), documentOf(1)]);
  });

  test('many small inserts all over a text that others wrote', { tags: 'slow' }, () => {
    const { author, mine, theirs } = scene();
    const writer = documentsOf(new Author(3).replicaId);
    const other = new Author(3);
    other.certificate();
    writer.edit(documentOf(0), [{ from: 0, to: 0, insert: 'abcdefgh'.repeat(8_000) }], 0);
    const base = batchesOf(writer, other);
    for (const batch of base)
      for (const reader of [mine, theirs]) reader.apply(batch, () => undefined, expect.fail);
    const changes = Array.from({ length: 60_000 }, (_, i) => ({ from: 2 * i, to: 2 * i, insert: ',' }));
    mine.edit(documentOf(0), changes, 0);
    const batches = batchesOf(mine, author);
    expect(batches.length).toBeGreaterThan(1);
    expectSame(batches, mine, theirs, [documentOf(0)]);
  });

  test('more documents than a batch has sections for', () => {
    const { author, mine, theirs } = scene();
    const documents = Array.from({ length: batchSectionsMax + 5 }, (_, n) => documentOf(n));
    for (const id of documents) mine.edit(id, [{ from: 0, to: 0, insert: id }], 0);
    const batches = batchesOf(mine, author);
    expect(batches.length).toBe(2);
    expectSame(batches, mine, theirs, documents);
  });
});

test('many documents are made ready to be saved some at a time, and each once until it changes', () => {
  let made = 0;
  const counting: DocumentEngine = {
    ...documentEngine,
    saveText: text => {
      made++;
      return documentEngine.saveText(text);
    },
  };
  const { replicaId } = new Author(1);
  const documents = new Documents(replicaId, counting, { stamp: () => ({ wallMs: 1, logical: 0 }) });
  for (let n = 0; n < 25; n++) documents.edit(documentOf(n), [{ from: 0, to: 0, insert: String(n) }], 0);
  const steps = Array.from(documents.saveInSteps(), () => made);
  expect([steps, documents.isSaved]).toEqual([Array.from({ length: 25 }, (_, n) => n + 1), true]);
  documents.edit(documentOf(7), [{ from: 0, to: 0, insert: 'Again ' }], 0);
  expect(documents.save().texts.size).toBe(25);
  // That one, and an empty one to compare with.
  expect(made).toBe(27);
});
