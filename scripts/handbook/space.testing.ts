/** The examples of the rows that `peerloom/space` exports, on real folders and links. */
import { afterEach, expect, vi } from 'vitest';
import { StepRefused, type openSpace, type Space } from '../../src/space/node.ts';
import { soon, useSpaces } from '../../src/space/spaces.testing.ts';
import type { Examples } from './network.testing.ts';

type Open = typeof openSpace;
type Store = Space['store'];

export function spaceExamples(): Examples {
  const spaces = useSpaces();
  const opened: Space[] = [];
  afterEach(() => Promise.all(opened.splice(0).map(space => space.close())));
  async function device(open: Open, name: string, link?: string): Promise<Space> {
    const space = await open({
      folder: spaces.folderOf(name),
      signaling: spaces.signaling(),
      store: true,
      ...(link && { link }),
    });
    opened.push(space);
    return space;
  }
  async function pair(open: Open): Promise<readonly [Space, Space]> {
    const ana = await device(open, 'ana');
    await ana.store.transact(tx => tx.put('count', 0));
    const bo = await device(open, 'bo', ana.link);
    await bo.store.get('count');
    return [ana, bo];
  }
  const increment = (store: Store, options?: Parameters<Store['transact']>[1]) =>
    store.transact(tx => {
      const count = tx.get<number>('count')! + 1;
      tx.put('count', count);
      return count;
    }, options);

  return {
    async 'Lock service'(open: Open) {
      const [ana, bo] = await pair(open);
      const first = await ana.store.lock('printer');
      const waiting = bo.store.lock('printer').then(lock => ({ lock, wasFree: !first.isHeld }));
      await bo.store.get('count');
      await first.release();
      const { lock, wasFree } = await waiting;
      expect([wasFree, lock.fencingToken > first.fencingToken]).toEqual([true, true]);
    },
    async 'Strict serializable'(open: Open) {
      const [ana, bo] = await pair(open);
      for (const [at, { store }] of [ana, bo, ana, bo].entries()) expect(await increment(store)).toBe(at + 1);
    },
    async Linearizable(open: Open) {
      const [ana, bo] = await pair(open);
      await increment(ana.store);
      expect(await bo.store.get('count')).toBe(1);
    },
    async Serializable(open: Open) {
      // Each leaves only if the other stays.
      const leave = ({ store }: Space, at: number) =>
        store.transact(tx => {
          if (tx.get(`left/${1 - at}`) === undefined) tx.put(`left/${at}`, true);
        });
      const both = await pair(open);
      await Promise.all(both.map(leave));
      expect((await both[0].store.list('left/')).size).toBe(1);
    },
    async 'Snapshot isolation'(open: Open) {
      // The second committer conflicts and runs again, so no update is lost.
      const counts = (await pair(open)).map(({ store }) => increment(store, { isolation: 'snapshot' }));
      expect(new Set(await Promise.all(counts))).toEqual(new Set([1, 2]));
    },
    async 'Sequential consistency'(open: Open) {
      const [ana, bo] = await pair(open);
      const seen: number[] = [];
      for (let n = 0; n < 3; n++) {
        await increment(ana.store);
        seen.push((await bo.store.get<number>('count', { consistency: 'sequential' }))!);
      }
      expect(seen).toEqual(seen.toSorted((a, b) => a - b));
      await vi.waitFor(
        async () => expect(await bo.store.get('count', { consistency: 'sequential' })).toBe(3),
        soon,
      );
    },
    async 'Causal consistency'(open: Open) {
      const [ana, bo] = await pair(open);
      const chatOf = (space: Space) => space.document('chat').map('lines');
      chatOf(ana).set('question', 'Bread?');
      await bo.reach(await ana.token());
      chatOf(bo).set('answer', 'Yes.');
      await ana.close();
      // Cleo never meets Ana.
      const cleo = await device(open, 'cleo', bo.link);
      await vi.waitFor(() => expect(chatOf(cleo).get('answer')).toBe('Yes.'), soon);
      expect(chatOf(cleo).get('question')).toBe('Bread?');
    },
    async 'Session guarantees'(open: Open) {
      const [ana, bo] = await pair(open);
      await increment(ana.store);
      expect(await bo.store.get('count', { after: ana.store.token })).toBe(1);
    },
    async Saga(open: Open) {
      const { store } = await device(open, 'ana');
      const refuse = (): never => {
        throw new StepRefused('no money');
      };
      const trips = store.saga('trip', [
        {
          name: 'boat',
          run: () => store.transact(tx => tx.put('boat', 'Ana')),
          undo: () => store.transact(tx => tx.delete('boat')),
        },
        { name: 'pay', run: refuse },
      ]);
      await trips.start('Saturday', null);
      expect([(await trips.result('Saturday'))?.status, await store.get('boat')]).toEqual([
        'compensated',
        undefined,
      ]);
    },
    async 'Try-confirm-cancel'(open: Open) {
      const { store } = await device(open, 'ana');
      const calendar = (name: string) =>
        store.participant<string>(name, {
          try(tx, day) {
            const isFree = tx.get(`${name}/${day}`) === undefined;
            if (isFree) tx.put(`${name}/${day}`, 'held');
            return isFree;
          },
          confirm: (tx, day) => tx.put(`${name}/${day}`, 'Ana'),
          cancel: (tx, day) => tx.delete(`${name}/${day}`),
        });
      const trips = store.tcc('trip', { boat: calendar('boat'), cabin: calendar('cabin') });
      await store.transact(tx => tx.put('cabin/Sunday', 'Cleo'));
      for (const day of ['Saturday', 'Sunday']) {
        await trips.start(day, day);
        await trips.result(day);
      }
      expect(Object.fromEntries(await store.list())).toEqual({
        'boat/Saturday': 'Ana',
        'cabin/Saturday': 'Ana',
        'cabin/Sunday': 'Cleo',
      });
    },
    async 'Transactional outbox'(open: Open) {
      const { store } = await device(open, 'ana');
      const aborted = store.transact(tx => {
        tx.publish('orders', 'never');
        throw new Error('no');
      });
      await expect(aborted).rejects.toThrow('no');
      await store.transact(tx => tx.publish('orders', 'milk'));
      const first = await new Promise(resolve => store.relay('orders', ({ body }) => resolve(body)));
      expect(first).toBe('milk');
    },
  };
}
