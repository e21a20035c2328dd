import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { logContext } from '../log-context.ts';
import { encodeDocumentBatch } from './batch-codec.ts';
import { Document } from './document.ts';
import { editAt, editorCount, type Draws } from './edits.testing.ts';
import { listKind } from './kinds.ts';
import { documentOf, replicaIdOf, syncAll } from './shared.testing.ts';
import { encodeDocument } from './state-codec.ts';

const failure = new Error('a bug in the program');
function failing(document: Document, edits: () => void): void {
  expect(() =>
    document.atomically(() => {
      edits();
      throw failure;
    }),
  ).toThrow(failure);
}

type Step =
  | { readonly editor: number; readonly draws: Draws }
  | { readonly how: 'transact' | 'atomically' | 'failing'; readonly steps: readonly Step[] };
const { step } = fc.letrec<{ step: Step }>(tie => ({
  step: fc.oneof(
    { maxDepth: 3 },
    fc.record({
      editor: fc.nat(editorCount - 1),
      draws: fc.tuple(fc.nat(1), fc.nat(1), fc.nat(999), fc.nat(999)),
    }),
    fc.record({
      how: fc.constantFrom('transact', 'atomically', 'failing'),
      steps: fc.array(tie('step'), { maxLength: 6 }),
    }),
  ),
}));

/** Two replicas, their events and their final bytes. */
function outcomeOf(plan: readonly (readonly [number, Step])[], { skipsFailing }: { skipsFailing: boolean }) {
  const events: unknown[] = [];
  const [ana, bo] = ['a', 'b'].map(name => {
    const contextOf = () => logContext(replicaIdOf(name), () => 1);
    // A clock without memory, since a rollback does not set clocks back.
    const document = new Document({ ...contextOf(), stamp: over => contextOf().stamp(over) });
    // A removal reports values in the order in which they were first looked at, so changes are sorted.
    document.subscribe(({ batch, changes }) => {
      const each = changes.flatMap(({ path, changes }) => changes.map(one => JSON.stringify([path, one])));
      events.push(encodeDocumentBatch(batch).join(), ...each.sort());
    });
    return document;
  }) as [Document, Document];
  // Large enough to keep their checkpoints for several transactions.
  const large = 'large'.repeat(300);
  ana.text('a').insert(0, large);
  ana.list('a').push(large);
  ana.orSet('a').add(large);
  ana.tree('a').create({ parent: 'root', index: 0 }, { large });
  const run = (document: Document, one: Step): void => {
    if ('editor' in one) {
      editAt(document, one.editor, one.draws);
      return;
    }
    const edits = () => one.steps.forEach(inner => run(document, inner));
    if (one.how !== 'failing') document[one.how](edits);
    else if (!skipsFailing) failing(document, edits);
  };
  for (const [who, one] of plan) {
    run(who % 2 === 0 ? ana : bo, one);
    if (who > 1) syncAll(ana, bo);
  }
  syncAll(ana, bo);
  return { events, bytes: [ana, bo].map(document => encodeDocument(document).join()) };
}

test(
  '[DOC15] transactions that throw leave the same batches, events and bytes as if they had never run',
  { tags: 'slow' },
  async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(3), step), { minLength: 30, maxLength: 60 }), plan => {
        expect(outcomeOf(plan, { skipsFailing: false })).toEqual(outcomeOf(plan, { skipsFailing: true }));
      }),
      { numRuns: 60, endOnFailure: true },
    );
  },
);

test('[DOC15] a large value is not copied for each transaction', () => {
  const [ana, bo] = [documentOf('a'), documentOf('b')];
  ana.list('l').push(...Array.from({ length: 5000 }, (_, at) => `item ${at}`));
  const encode = vi.spyOn(listKind, 'encode');
  for (let at = 0; at < 100; at++) {
    ana.atomically(() => ana.list('l').push(at));
    bo.list('l').push(at);
    syncAll(ana, bo);
  }
  failing(ana, () => ana.root.delete('l'));
  expect(encode).toHaveBeenCalledOnce();
  encode.mockRestore();
  expect(ana.list('l').toArray()).toEqual(bo.list('l').toArray());
});

test('[DOC15] an undoable text goes on after a rollback, with an empty history', () => {
  const ana = documentOf('a');
  const text = ana.text('t').undoable();
  text.insert(0, 'one', 0);
  failing(ana, () => text.insert(0, 'lost', 0));
  expect(text.canUndo).toBe(false);
  text.insert(3, ' two', 0);
  expect(String(ana.text('t'))).toBe('one two');
});
