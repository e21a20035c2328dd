/** Erasing history under the maps that programs use, whose deleted keys become hashes. */
import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import { withPrograms } from '../../sim/year/programs.ts';

/** Each key has one kind, so that no edit is refused. */
const edits: readonly ((map: DocumentMap, n: number) => unknown)[] = [
  (map, n) => map.set('plain', { n }),
  (map, n) => map.map('plain').set(`field ${n % 2}`, n),
  (map, n) => map.counter('counter').add(n % 2 === 0 ? n : -n),
  (map, n) => map.list('list').insert(n % (map.list('list').length + 1), n),
  map => map.list('list').length > 0 && map.list('list').delete(0),
  (map, n) => map.text('text').insert(n % (map.text('text').length + 1), String(n)),
  (map, n) => map.orSet('set').add(n % 3),
  (map, n) => map.orSet('set').remove(n % 3),
  (map, n) => map.twoPhaseSet('once').add(n % 5),
  (map, n) => map.twoPhaseSet('once').remove(n % 5),
  (map, n) => map.tree('tree').create({ parent: 'root', index: 0 }, { n }),
  (map, n) => {
    for (const node of map.tree('tree').children().slice(-1)) map.tree('tree').set(node, 'n', n);
  },
  ...['plain', 'counter', 'list', 'text', 'set', 'once', 'tree'].map(
    key => (map: DocumentMap) => map.delete(key),
  ),
];

test.each([1, 9])(
  '[ERASE23] programs that edit and delete keys while apart converge through three erasures (seed %i)',
  { tags: 'rest' },
  seed =>
    withPrograms(40, async (open, world) => {
      const random = new SeededRandom(seed);
      const spaces = [(await open('Ana')).space, (await open('Bo')).space, (await open('Cy')).space];
      const names = ['a', 'b', 'c', 'd'];
      await world.sleep(10_000);
      for (let round = 0; round < 4; round++) {
        for (const space of spaces) {
          space.network.setOnline(false);
          for (const name of names)
            for (let left = random.below(24); left > 0; left--) {
              const all = space.document(name).map('all');
              const key = `item ${random.below(2)}`;
              if (random.below(20) === 0) all.delete(key);
              else edits[random.below(edits.length)]!(all.map(key), random.below(100));
            }
          for (const name of names) space.document(name).counter('visits').add(1);
        }
        if (round > 0) expect(await spaces[0]!.locks.eraseHistory('Ana')).toEqual({ ok: true });
        for (const space of spaces) space.network.setOnline(true);
        await world.sleep(20_000);
        const [first, ...others] = spaces.map(space => names.map(name => space.document(name).toJSON()));
        expect(others).toEqual([first, first]);
        // No edit under an erased key holds back those after it.
        expect(first).toMatchObject(names.map(() => ({ visits: 3 * (round + 1) })));
      }
      expect(spaces[0]!.locks.state.lock?.erasure?.unmoved).toEqual([]);
    }),
);

test(
  '[ERASE6] a deleted counter that was decremented does not cost an absent program its later edits',
  { tags: 'rest' },
  () =>
    withPrograms(40, async (open, world) => {
      const [ana, bo] = [(await open('Ana')).space, (await open('Bo')).space];
      bo.document('a').map('all').counter('stock').add(-1);
      bo.document('a').map('all').set('title', 'Old');
      await world.sleep(10_000);
      bo.network.setOnline(false);
      bo.document('a').map('all').set('title', 'New');
      bo.document('a').map('all').text('note').insert(0, 'Hello');
      ana.document('a').map('all').delete('stock');
      expect(await ana.locks.eraseHistory('Ana')).toEqual({ ok: true });
      bo.network.setOnline(true);
      await world.sleep(20_000);
      expect(ana.document('a').toJSON()).toEqual({ all: { title: 'New', note: 'Hello' } });
    }),
);
