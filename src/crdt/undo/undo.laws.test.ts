import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { share } from '../../../scripts/commit.mjs';
import { replicaId } from '../text/text.model.ts';
import { Text } from '../text/text.ts';
import { TextUndo, type TextReverted } from './text-undo.ts';
import { edits, names, play, positionsOf, relative, settle, steps, UndoPeer } from './undo-peer.testing.ts';
import type { Batch } from './undo-peer.testing.ts';

const peersOf = (count: number) => names.slice(0, count).map(name => new UndoPeer(name));

describe('marks and undo at random', () => {
  test(
    '[MARK3] [UNDO8] replicas that edit, mark, undo and redo show the same text and marks, as the model says',
    { tags: 'rest' },
    async () => {
      await fc.assert(
        fc.property(fc.integer({ min: 2, max: 4 }), steps, (count, plan) => {
          const peers = peersOf(count);
          play(peers, plan);
          for (const peer of peers) expect(peer.view()).toBe(peers[0]?.view());
        }),
        { numRuns: share(80) },
      );
    },
  );

  test(
    '[UNDO2] undoing everything gives the start, text and marks, and redoing it the end',
    { tags: 'rest' },
    async () => {
      await fc.assert(
        fc.property(steps, edits, (before, plan) => {
          const peers = peersOf(2);
          const batches = play(peers, before.slice(0, 15));
          const peer = new UndoPeer(names[2] as UndoPeer['id']);
          settle([peer], batches);
          const views = [peer.view()];
          for (const step of plan) peer.act(step, batches);
          const end = peer.view();
          const positions = positionsOf(peer, [
            [3, 1],
            [5, -1],
          ]);
          const indexes = positions.map(each => peer.text.indexOf(each));
          for (let round = 0; round < 3; round++) {
            while (peer.undo.canUndo) peer.act({ ...(plan[0] as (typeof plan)[0]), kind: 'undo' }, batches);
            expect(peer.view()).toBe(views[0]);
            while (peer.undo.canRedo) peer.act({ ...(plan[0] as (typeof plan)[0]), kind: 'redo' }, batches);
            expect(peer.view()).toBe(end);
            expect(positions.map(each => peer.text.indexOf(each))).toEqual(indexes);
          }
          settle(peers, batches);
          for (const other of peers) expect(other.view()).toBe(end);
        }),
        {
          numRuns: share(40),
          examples: [[[{ ...blank, kind: 'insert', text: 'a', peer: 0, pick: 0 }], swappedByRedo]],
        },
      );
    },
  );

  test(
    '[UNDO1] whatever is undone or redone, what others wrote stays, and what only they deleted stays gone',
    { tags: 'rest' },
    async () => {
      await fc.assert(
        fc.property(steps, plan => {
          const peers = peersOf(3);
          const batches = play(peers, plan);
          for (const peer of peers)
            for (const kind of ['undo', 'redo', 'undo', 'undo']) {
              const key = (id: { replicaId: string; counter: number }) =>
                `${id.replicaId}.${String(id.counter)}`;
              const mine = new Set(peer.shownIds().map(key));
              const others = peer.shownIds().filter(id => id.replicaId !== peer.id && !peer.restoresOwn(id));
              peer.act({ ...blank, kind }, batches);
              const now = new Set(peer.shownIds().map(key));
              for (const id of others) expect(now).toContain(key(id));
              for (const id of peer.shownIds()) if (!mine.has(key(id))) expect(id.replicaId).toBe(peer.id);
            }
          settle(peers, batches);
          for (const peer of peers) expect(peer.view()).toBe(peers[0]?.view());
        }),
        { numRuns: share(40) },
      );
    },
  );

  test(
    '[UNDO5] a relative position inside a deletion is at its character again once that is undone',
    { tags: 'rest' },
    async () => {
      await fc.assert(
        fc.property(
          steps,
          fc.nat(1000),
          fc.nat(9),
          fc.array(relative, { maxLength: 6 }),
          (plan, from, length, places) => {
            const peers = peersOf(2);
            const [one, two] = peers as [UndoPeer, UndoPeer];
            const batches: Batch[] = play(peers, plan.slice(0, 25));
            const positions = positionsOf(two, places);
            const indexes = positions.map(each => two.text.indexOf(each));
            const before = two.view();
            one.act({ ...blank, kind: 'delete', position: from, length, afterMs: 1000 }, batches);
            const undone = length > 0 && one.shown.length < two.shown.length;
            settle(peers, batches);
            if (undone) one.act({ ...blank, kind: 'undo' }, batches);
            settle(peers, batches);
            expect(two.view()).toBe(before);
            expect(positions.map(each => two.text.indexOf(each))).toEqual(indexes);
          },
        ),
        { numRuns: share(40) },
      );
    },
  );
});

// No letter occurs twice and the text is short, so edits often touch and a wrong order shows.
describe('undo in a text of distinct letters', () => {
  const keys = fc.array(
    fc.record({
      position: fc.nat(1000),
      isDeletion: fc.constantFrom(false, false, false, true),
      endsGroup: fc.constantFrom(false, false, false, false, true),
    }),
    { maxLength: 24, size: 'max' },
  );

  /** Types `plan`. `states` has the text at the start and at the end of each group that changed it. */
  function typed(plan: readonly { position: number; isDeletion: boolean; endsGroup: boolean }[]) {
    const text = new Text(replicaId('a'), { next: 0 });
    const undo = new TextUndo(text);
    text.localInsert(0, 'xy');
    const states = new Set([text.toString()]);
    for (const [i, { position, isDeletion, endsGroup }] of plan.entries()) {
      if (isDeletion && text.length > 0) undo.localDelete(position % text.length, 1, 0);
      else undo.localInsert(position % (text.length + 1), String.fromCharCode(65 + i), 0);
      if (endsGroup) undo.closeGroup();
      if (endsGroup || i === plan.length - 1) states.add(text.toString());
    }
    return { text, undo, states };
  }

  /** Calls `revert`, and checks that the changes it reports lead to the text. */
  function expectReported(text: Text, revert: () => TextReverted | undefined): void {
    let view = text.toString();
    for (const { from, to, insert } of revert()?.changes ?? [])
      view = view.slice(0, from) + insert + view.slice(to);
    expect(view).toBe(text.toString());
  }

  test('[UNDO2] each undo and redo gives a text that was there before', { tags: 'rest' }, async () => {
    await fc.assert(
      fc.property(keys, plan => {
        const { text, undo, states } = typed(plan);
        const end = text.toString();
        for (const kind of ['undo', 'redo', 'undo', 'redo'] as const) {
          while (kind === 'undo' ? undo.canUndo : undo.canRedo) {
            expectReported(text, () => undo[kind]());
            expect(states).toContain(text.toString());
          }
          expect(text.toString()).toBe(kind === 'undo' ? 'xy' : end);
        }
      }),
      { numRuns: share(1200) },
    );
  });

  test(
    '[RESTORE4] a redo keeps the order of its letters, whatever others typed since the undo',
    { tags: 'rest' },
    async () => {
      await fc.assert(
        fc.property(keys, fc.array(fc.nat(1000)), (plan, positions) => {
          const { text, undo } = typed(plan);
          const end = text.toString();
          undo.undo();
          for (const position of positions) text.localInsert(position % (text.length + 1), '.');
          expectReported(text, () => undo.redo());
          expect(text.toString().replaceAll('.', '')).toBe(end);
        }),
        { numRuns: share(1200) },
      );
    },
  );
});

const blank = {
  position: 0,
  length: 0,
  text: '',
  name: 'bold',
  value: null,
  expand: 'none',
  afterMs: 0,
} as const;

/** Shrunk from seed -448253312: a redo swapped the letters typed at 4 and 6, and reported wrong indexes. */
const swappedByRedo = (
  [
    { kind: 'paste', text: 'a' },
    { kind: 'paste', text: 'word' },
    { kind: 'paste', text: 'xy' },
    { afterMs: 1000 },
    { position: 4 },
    { position: 0 },
    { position: 6 },
    { position: 6, afterMs: 1000 },
    { position: 0 },
  ] as const
).map(step => ({ ...blank, kind: 'insert', text: 'a', value: true, ...step }) as const);
