/** Erasing history through the libraries, on real folders. */
import { once } from 'node:events';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { catalogueIdOf } from '../base/ids.ts';
import { soon } from '../space/spaces.testing.ts';
import { TestNetwork } from '../space/testing.ts';
import { nobleCrypto } from '../sync/crypto.ts';
import { openWorkspace } from './index.ts';
import { readReview } from './model/review.ts';
import { eraseAndMeet, hasSecret, options, secret } from '../space/erasure/spaces.testing.ts';

let network: TestNetwork;
beforeEach(() => void (network = new TestNetwork()));
afterEach(() => network.close());

test(
  '[ERASE2] [ERASE6] cards, comments, votes and bookings stay, the trash goes, and hidden edits are in Review',
  { ...soon, tags: 'rest' },
  async () => {
    const [anas, bos] = [await network.open('Ana', options), await network.open('Bo', options)];
    const [ana, bo] = [await openWorkspace(anas), await openWorkspace(bos)];
    const [board, poll, sheet, page] = [
      ana.create('board', 'Jobs'),
      ana.create('poll', 'When?'),
      ana.create('bookings', 'Boats'),
      ana.create('page', secret),
    ];
    const column = board.addColumn('Open');
    const [kept, gone] = [
      board.addCard(column, { title: secret, note: secret }),
      board.addCard(column, { title: secret, note: secret, tags: [secret] }),
    ];
    board.updateCard(gone, { note: `${secret}!` });
    board.addComment(gone, secret);
    board.addComment(kept, 'Soon');
    page.text.set(secret);
    const [answer, slot] = [poll.addAnswer(secret), sheet.addSlot('Dinghy')];
    await network.sync(anas, bos);
    bo.open('poll', 'When?').vote(answer);
    expect(await bo.open('bookings', 'Boats').book(slot)).toMatchObject({ status: 'confirmed' });
    await network.sync(anas, bos);

    network.partition(['Bo']);
    bo.open('board', 'Jobs').updateCard(kept, { title: 'Varnish' });
    bo.open('board', 'Jobs').addComment(gone, 'Mine');
    bo.open('page', secret).text.insert(0, 'Away');
    await bos.token();
    board.updateCard(kept, { title: 'Paint', note: 'Blue' });
    board.deleteCard(gone);
    poll.renameAnswer(answer, 'Friday');
    page.delete();
    const before = [board, poll, sheet].map(one => one.toJSON());
    await eraseAndMeet(network, anas, bos);

    expect([board, poll, sheet].map(one => one.toJSON())).toEqual(before);
    expect(bo.open('bookings', 'Boats').toJSON().slots[0]?.bookings).toMatchObject([
      { status: 'confirmed', mine: true },
    ]);
    expect(await sheet.book(sheet.addSlot('Canoe'))).toMatchObject({ status: 'confirmed' });
    const review = readReview(
      anas.runtime.replica.document(catalogueIdOf(nobleCrypto, anas.runtime.spaceId)),
    );
    expect(review.map(({ type, text }) => type + text).sort()).toEqual([
      'deletion',
      'deletion',
      'titleVarnish',
    ]);
    page.restore();
    expect(page.text.toString()).toBe('Away');
  },
);

test(
  'without autoReopen, a program erases and then opens the space again',
  { ...soon, tags: 'rest' },
  async () => {
    const space = await network.open('Ana');
    space.page.set(secret);
    space.page.set('Log');
    expect(await space.locks.eraseHistory('Ana')).toEqual({ ok: true });
    expect(space.status.mustReopen).toBe(true);
    await space.close();
    const again = await network.open('Ana');
    expect([again.page.toString(), await hasSecret(again)]).toEqual(['Log', false]);
  },
);

test(
  '[ERASE9] a saga that is half done continues, and a message in the outbox is delivered',
  { ...soon, tags: 'rest' },
  async () => {
    const [ana, bo] = [await network.open('Ana', options), await network.open('Bo', options)];
    await ana.store.transact(tx => {
      tx.put('password', secret);
      tx.publish('mail', 'hello');
    });
    await ana.store.transact(tx => tx.put('password', 'changed'));
    const [steps, payment] = [[] as string[], new EventTarget()];
    const paid = once(payment, 'paid').then(() => 'receipt');
    const trips = ana.store.saga('trip', [
      { name: 'boat', run: () => steps.push('boat'), undo: () => steps.push('undo') },
      { name: 'pay', run: () => (steps.push('pay'), paid), pivot: true },
    ]);
    await trips.start('saturday', {});
    await expect.poll(() => steps, soon).toEqual(['boat', 'pay']);
    await expect.poll(() => hasSecret(bo), soon).toBe(true);
    await eraseAndMeet(network, ana, bo);
    payment.dispatchEvent(new Event('paid'));
    expect(await trips.result('saturday')).toMatchObject({ status: 'completed' });
    expect(steps.filter(step => step !== 'pay')).toEqual(['boat']);
    expect(await new Promise(resolve => bo.store.relay('mail', ({ body }) => resolve(body)))).toBe('hello');
  },
);
