import { describe, expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { previewBytesMax } from '../../base/limits.ts';
import { previewBatchesMin } from './preview.ts';
import { Author, Lone, page } from '../lone.testing.ts';

const elsewhere = 'e0'.repeat(16) as DocumentId;
const shown = (text: string) => ({ type: 'shown', documentId: page, text });

describe('a peer that is asked for a preview', () => {
  /** A replica whose log has `count` batches of one author. */
  function reader(count: number, text = 'a'): { lone: Lone; author: Author } {
    const lone = new Lone();
    const author = new Author(1);
    lone.attachNetwork('author', author.replicaId);
    const batches = [author.certificate()];
    while (batches.length < count) batches.push(author.write(text));
    lone.batches('author', ...batches);
    lone.attachNetwork('newcomer', new Author(2).replicaId);
    return { lone, author };
  }

  test('[SYNC80] shows what its text says, once to each link', () => {
    const { lone } = reader(previewBatchesMin);
    lone.receive('newcomer', { type: 'look', documentId: page }, { type: 'look', documentId: page });
    expect(lone.sentOf('shown')).toEqual([shown('a'.repeat(previewBatchesMin - 1))]);
    expect(lone.refused('look: again')).toBe(1);
  });

  test('[SYNC80] sends no preview for a short log, or for a document that it lacks', () => {
    const short = reader(8).lone;
    short.receive('newcomer', { type: 'look', documentId: page });
    const long = reader(previewBatchesMin).lone;
    long.receive('newcomer', { type: 'look', documentId: elsewhere });
    expect([...short.sentOf('shown'), ...long.sentOf('shown')]).toEqual([]);
  });

  test(
    '[SYNC80] shows the beginning of a text that is too long, and never half a character',
    { tags: 'rest' },
    () => {
      const { lone } = reader(previewBatchesMin, `a${'😀'.repeat(800)}`);
      lone.receive('newcomer', { type: 'look', documentId: page });
      const [{ text } = { text: '' }] = lone.sentOf('shown');
      expect(text.length).toBeGreaterThan(previewBytesMax / 3 - 3);
      expect(text).not.toMatch(/\p{Surrogate}/u);
    },
  );
});
