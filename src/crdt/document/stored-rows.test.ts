import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { logContext } from '../log-context.ts';
import { Document } from './document.ts';
import { editAt, editorCount, viewOf } from './edits.testing.ts';
import { replicaIdOf } from './shared.testing.ts';
import { encodeDocument, encodeDocumentInSteps, openDocument } from './state-codec.ts';
import { atOnce } from '../../base/steps.ts';

const contextOf = (name: string) => logContext(replicaIdOf(name), () => 1);
const fail = (reason: string): never => {
  throw new Error(reason);
};
const opened = (document: Document) => openDocument(encodeDocument(document), contextOf('f'), {}, fail);

const step = fc.record({
  author: fc.nat(2),
  editor: fc.nat(editorCount - 1),
  draws: fc.tuple(fc.nat(3), fc.nat(3), fc.nat(999), fc.nat(999)),
  next: fc.constantFrom('nothing', 'nothing', 'reopens', 'reads', 'shrinks'),
});

test('a document that is built on first use or shrunk, equals the others, also when new replicas write', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), steps => {
      const authors = ['c', 'a', 'b'].map(name => new Document(contextOf(name)));
      const plain = new Document(contextOf('e'));
      let lazy = opened(authors[0]!);
      for (const { author, editor, draws, next } of steps) {
        const writer = authors[author]!;
        const batch = writer.transact(() => editAt(writer, editor, draws));
        for (const other of batch ? [...authors, lazy, plain] : []) expect(other.apply(batch!).ok).toBe(true);
        expect(encodeDocument(lazy)).toEqual(encodeDocument(writer));
        expect(encodeDocument(plain)).toEqual(encodeDocument(writer));
        if (next === 'reopens') lazy = opened(lazy);
        if (next === 'shrinks') for (const one of [lazy, writer]) atOnce(encodeDocumentInSteps(one, fail, 0));
        if (next === 'reads') expect(viewOf(lazy.root)).toEqual(viewOf(writer.root));
      }
    }),
  );
});

test('[PACK13] [PACK14] editing one of many maps builds no other, and saving takes many steps', () => {
  const original = new Document(contextOf('a'));
  const keys = Array.from({ length: 3000 }, (_, n) => `${'é'.repeat(n % 90)}${String(n)}`);
  original.transact(() => keys.forEach(key => original.map('records').map(key).set('title', key)));
  const lazy = opened(original);
  lazy.apply(original.transact(() => original.map('records').map('0').set('title', 'Changed'))!);
  expect(encodeDocument(lazy)).toEqual(encodeDocument(original));
  const records = [...lazy.containers.under('records')[0]!.sortedChildren()];
  expect(records.filter(({ isAsStored }) => !isAsStored).map(({ id }) => id.key)).toEqual(['0']);
  for (const one of [lazy, original]) expect([...encodeDocumentInSteps(one)].length).toBeGreaterThan(20);
});
