import { expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import { editAt, editorCount, viewOf } from '../../crdt/document/edits.testing.ts';
import { diskOf } from '../../sim/year/erasures.ts';
import type { Member } from '../../sim/year/member.ts';
import { inClub } from '../services/club.testing.ts';

const valuesOf = ({ runtime }: Member, n = 0) =>
  runtime.documents.valuesOf(String(n).padStart(32, 'a') as DocumentId);

test('[ERASE4] what is deleted from any kind of value leaves the disk', { tags: 'rest' }, () =>
  inClub(async ({ ana }) => {
    valuesOf(ana).transact(({ root }) => {
      for (const register of [root.register('a'), root.mvRegister('a')])
        for (const value of ['gone', 'kept']) register.set(value);
      root.list('a').push('gone', { nested: 'gone' });
      root.list('a').delete(0);
      root.list('a').set(0, 'kept');
      for (const value of ['gone', 'kept', 'gone', null]) root.orSet('a').add(value);
      root.orSet('a').remove('gone');
      root.text('a').insert(0, 'gone😀kept');
      root.text('a').mark(0, 4, 'link', 'gone');
      root.text('a').delete(0, 6);
      root.map('b').tree('c').create({ parent: 'root', index: 0 }, { title: 'gone' });
      root.delete('b');
    });
    const view = viewOf(valuesOf(ana).document.root);
    expect(await ana.runtime.locks.eraseHistory('Ana')).toEqual({ ok: true });
    expect(viewOf(valuesOf(ana).document.root)).toEqual(view);
    expect(await diskOf(ana)).not.toContain('gone');
  }),
);

test.each([1, 2, 9, 22])(
  '[ERASE4] [ERASE6] random edits by three devices, two of them offline, converge through two erasures of history (seed %i)',
  { timeout: 120_000, tags: 'slow' },
  seed =>
    inClub(async ({ ana, bo, eli }, world) => {
      const [random, all, documents] = [new SeededRandom(seed), [ana, bo, eli], [...Array(12).keys()]];
      const draw = (): number => random.below(2 ** 30);
      const views = (member: Member) => documents.map(n => viewOf(valuesOf(member, n).document.root));
      for (const member of all) await member.visit();
      for (let round = 0; round < 4; round++) {
        for (const member of all) {
          member.runtime.setOnline(false);
          for (const n of documents)
            for (let edits = 0; edits < 25; edits++)
              // Few keys and no depth, so that edits meet.
              valuesOf(member, n).transact(document =>
                editAt(document, random.below(editorCount), [
                  n % 2 === 0 ? 0 : draw(),
                  random.below(2),
                  draw(),
                  draw(),
                ]),
              );
        }
        if (round % 2 === 1) expect(await ana.runtime.locks.eraseHistory('Ana')).toEqual({ ok: true });
        for (const member of all) member.runtime.setOnline(true);
        await world.sleep(20_000);
        expect([views(bo), views(eli)]).toEqual([views(ana), views(ana)]);
      }
      expect(ana.runtime.locks.state.lock?.erasure?.unmoved).toEqual([]);
      expect(ana.catalogue.document.list('order').length).toBe(0);
    }),
);
