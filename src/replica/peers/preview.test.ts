import { describe, expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { lookBytesMax } from '../../base/limits.ts';
import { recordKinds, type Batch } from '../../sync/batch.ts';
import { lookedAtBatchesMin, wordsAloneMs } from './preview.ts';
import { Author, Lone, page } from '../lone.testing.ts';

const elsewhere = 'e0'.repeat(16) as DocumentId;
const words = 'High water at six.';

/** A newcomer with a link to an author who has written `words`. It has heard the author's clock. */
function newcomer(): { lone: Lone; author: Author; batches: Batch[] } {
  const lone = new Lone();
  const author = new Author(1);
  lone.requestPreview();
  const batches = [author.certificate(), author.write(words)];
  lone.meet('link', author.replicaId);
  lone.clockOf('link', author.clock());
  return { lone, author, batches };
}
const shown = (text: string, documentId = page) => ({ type: 'shown' as const, documentId, text });

describe('a newcomer', () => {
  test('[SYNC78] asks the first it meets, and no second while that one is there', () => {
    const { lone } = newcomer();
    lone.meet('second', new Author(2).replicaId);
    expect(lone.sentOf('look').map(({ documentId }) => documentId)).toEqual([page]);
    lone.step({ type: 'link-down', linkId: 'link', reason: 'lost' });
    expect(lone.sent.filter(({ message }) => message.type === 'look').map(({ linkId }) => linkId)).toEqual([
      'link',
      'second',
    ]);
  });

  test('[SYNC78] asks nobody once there is anything here, or when nobody wants to look', () => {
    const { lone, author, batches } = newcomer();
    lone.batches('link', ...batches);
    lone.requestPreview();
    lone.meet('second', new Author(2).replicaId);
    expect(lone.sentOf('look').length).toBe(1);
    const other = new Lone();
    other.meet('link', author.replicaId);
    expect(other.sentOf('look')).toEqual([]);
  });

  test('[SYNC81] asks for a long log a little later, and for a short one at once', () => {
    const short = newcomer().lone;
    expect(short.sentOf('request').length).toBe(1);
    const long = new Lone();
    const author = new Author(1);
    const batches = [author.certificate()];
    while (batches.length < lookedAtBatchesMin) batches.push(author.write(words));
    long.requestPreview();
    long.meet('link', author.replicaId);
    long.clockOf('link', author.clock());
    long.pass(wordsAloneMs - 20);
    expect(long.sentOf('request')).toEqual([]);
    // Another clock does not hurry it.
    long.clockOf('link', author.clock());
    expect(long.sentOf('request')).toEqual([]);
    long.pass(40);
    expect(long.sentOf('request').length).toBeGreaterThan(0);
    long.batches('link', ...batches);
    expect(long.replica.status().verification).toEqual({ type: 'verified' });
  });

  test('[SYNC79] is shown words even if it has written its name meanwhile', () => {
    const { lone } = newcomer();
    lone.replica.record({ type: 'record', kind: recordKinds.name, bytes: Uint8Array.of(0, 0) });
    expect(lone.replica.delivered.length).toBe(2);
    lone.hear('link', shown(words));
    expect(lone.replica.look?.text).toBe(words);
  });

  test('[SYNC79] is shown words, not yet verified, until all is here that their sender has', () => {
    const { lone, author, batches } = newcomer();
    lone.hear('link', shown('Low water at six.'));
    expect(lone.replica.look).toEqual({
      documentId: page,
      text: 'Low water at six.',
      from: author.replicaId,
    });
    expect(lone.replica.status().verification).toEqual({ type: 'looking', from: author.replicaId });
    expect(lone.replica.text(page).toString()).toBe('');
    lone.batches('link', ...batches.slice(0, 1));
    expect(lone.replica.look).toBeDefined();
    lone.batches('link', ...batches.slice(1));
    expect(lone.replica.look).toBeUndefined();
    // The log has the last word.
    expect(lone.replica.text(page).toString()).toBe(words);
    expect(lone.replica.status().verification).toEqual({ type: 'verified' });
    expect(lone.looks).toEqual([page, page]);
  });

  test('[SYNC79] is not kept looking: a lost link ends it, and so does a peer that sends no more', () => {
    const one = newcomer();
    one.lone.hear('link', shown(words));
    one.lone.step({ type: 'link-down', linkId: 'link', reason: 'lost' });
    expect(one.lone.replica.look).toBeUndefined();
    const other = newcomer();
    other.lone.hear('link', shown(words));
    other.lone.pass(4000);
    other.lone.batches('link', ...other.batches.slice(0, 1));
    other.lone.pass(4000);
    expect(other.lone.replica.look).toBeDefined();
    other.lone.pass(2000);
    expect(other.lone.replica.look).toBeUndefined();
  });

  test('[SYNC79] takes nothing that it did not ask for, and nothing late', () => {
    const { lone, batches } = newcomer();
    lone.hear('link', shown(words, elsewhere));
    lone.meet('second', new Author(2).replicaId);
    lone.hear('second', shown(words));
    expect(lone.refused('shown: not asked')).toBe(2);
    lone.batches('link', ...batches.slice(0, 1));
    lone.hear('link', shown(words), shown(words));
    expect(lone.replica.look).toBeUndefined();
    expect(lone.refused('shown: not asked')).toBe(3);
  });
});

describe('the peer that is asked', () => {
  /** A replica whose log has `count` batches of one author. */
  function reader(count: number, text = 'a'): { lone: Lone; author: Author } {
    const lone = new Lone();
    const author = new Author(1);
    lone.meet('author', author.replicaId);
    const batches = [author.certificate()];
    while (batches.length < count) batches.push(author.write(text));
    lone.batches('author', ...batches);
    lone.meet('newcomer', new Author(2).replicaId);
    return { lone, author };
  }

  test('[SYNC80] shows what its text says, once to each link', () => {
    const { lone } = reader(lookedAtBatchesMin);
    lone.hear('newcomer', { type: 'look', documentId: page }, { type: 'look', documentId: page });
    expect(lone.sentOf('shown')).toEqual([shown('a'.repeat(lookedAtBatchesMin - 1))]);
    expect(lone.refused('look: again')).toBe(1);
  });

  test('[SYNC80] shows no short log, and nothing of what is not here', () => {
    const short = reader(8).lone;
    short.hear('newcomer', { type: 'look', documentId: page });
    const long = reader(lookedAtBatchesMin).lone;
    long.hear('newcomer', { type: 'look', documentId: elsewhere });
    expect([...short.sentOf('shown'), ...long.sentOf('shown')]).toEqual([]);
  });

  test(
    '[SYNC80] shows the beginning of a text that is too long, and never half a character',
    { tags: 'rest' },
    () => {
      const { lone } = reader(lookedAtBatchesMin, `a${'😀'.repeat(800)}`);
      lone.hear('newcomer', { type: 'look', documentId: page });
      const [{ text } = { text: '' }] = lone.sentOf('shown');
      expect(text.length).toBeGreaterThan(lookBytesMax / 3 - 3);
      expect(text.isWellFormed()).toBe(true);
    },
  );
});
