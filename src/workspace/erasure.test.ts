/** Erasing history through the libraries, on real folders. */
import { once } from 'node:events';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { catalogueIdOf, firstPageIdOf, type DocumentId } from '../base/ids.ts';
import { markedInFolder } from '../space/erasure/marked.testing.ts';
import { soon } from '../space/spaces.testing.ts';
import { TestNetwork } from '../space/testing.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { keyOf } from '../base/values.ts';
import { knownKinds } from '../base/document-kinds.ts';
import { openWorkspace } from './index.ts';
import type { cardFields } from './model/fields.ts';
import { HeadingLinks } from './model/heading-links.ts';
import { readReview } from './model/review.ts';
import { eraseAndSync, hasSecret, options, secret } from '../space/erasure/spaces.testing.ts';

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
    await eraseAndSync(network, anas, bos);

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

test.each(knownKinds)(
  '[ERASE1] history is erased beside a document of the kind %s, which stays as it is',
  { ...soon, tags: 'rest' },
  async kind => {
    const space = await network.open('Ana');
    const created = (await openWorkspace(space)).create(kind, secret);
    created.rename('Kept');
    const before = created.toJSON();
    expect(await space.locks.eraseHistory('Ana')).toEqual({ ok: true });
    await space.close();
    const again = await network.open('Ana');
    expect((await openWorkspace(again)).open(kind, 'Kept').toJSON()).toEqual(before);
    expect(await hasSecret(again)).toBe(false);
  },
);

test(
  'with autoReopen off, a program erases and then opens the space again',
  { ...soon, tags: 'rest' },
  async () => {
    const space = await network.open('Ana', { autoReopen: false });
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
  { ...soon, tags: 'slow' },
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
    await eraseAndSync(network, ana, bo);
    payment.dispatchEvent(new Event('paid'));
    expect(await trips.result('saturday')).toMatchObject({ status: 'completed' });
    expect(steps.filter(step => step !== 'pay')).toEqual(['boat']);
    expect(await new Promise(resolve => bo.store.relay('mail', ({ body }) => resolve(body)))).toBe('hello');
  },
);

test(
  '[ERASE20] [ERASE21] a word from every field, and every copy that an absent member made, leaves all folders',
  { ...soon, tags: 'slow' },
  async () => {
    const anas = await network.open('Ana', options);
    const bos = await network.open('Bo', options);
    const ana = await openWorkspace(anas);
    const bo = await openWorkspace(bos);
    const board = ana.create('board', 'Jobs');
    const poll = ana.create('poll', 'zebraPOLL');
    const sheet = ana.create('bookings', 'zebraSHEE');
    const page = ana.create('page', 'zebraPAGE');
    const column = board.addColumn('zebraCOLU');
    // A new field must be added here. Those without a word hold a date, a number, a flag or members' names.
    const words = {
      Note: 'zebraNOTE',
      Tags: 'zebraTAGS',
      People: 'zebraPEOP',
      Comments: 'zebraCOMM',
      Due: '',
      Done: '',
      Archived: '',
    } satisfies Record<keyof typeof cardFields, string>;
    const fields = {
      title: 'zebraCARD',
      note: `Use ${words.Note} 🔑 today.`,
      tags: [words.Tags],
      people: [words.People],
    };
    const edited = board.addCard(column, fields);
    const deleted = board.addCard(column, fields);
    const typed = board.addCard(column, { title: 'Typed' });
    const untouched = board.addCard(column, { title: 'Untouched', note: 'Stays.' });
    board.updateCard(typed, { note: 'Use zebraTYPE today.' });
    board.addComment(deleted, words.Comments);
    const describe = (text: string) =>
      anas.runtime.documents
        .valuesOf(poll.id as DocumentId)
        .transact(({ root }) => root.set('description', text));
    describe('zebraDESC');
    const answer = poll.addAnswer('zebraANSW');
    const rival = poll.addAnswer('zebraRIVA');
    poll.vote(rival);
    const slot = sheet.addSlot('zebraSLOT');
    page.text.set('zebraTEXT');
    const file = await anas.files.add(new Blob(['zebraFILE']), { name: 'zebraNAME.txt' });
    await anas.store.transact(tx => tx.put('key', 'zebraSTOR'));
    await anas.store.transact(tx => tx.put('key', ''));
    anas.page.set(secret);
    await network.sync(anas, bos);
    await bos.files.get(file.id)?.blob();
    const marked = ({ runtime }: typeof anas) => markedInFolder(runtime.platform.disk.dataDir!);
    await expect.poll(() => marked(bos), soon).toHaveLength(18);

    network.partition(['Bo']);
    const notesOf = ({ columns }: ReturnType<typeof board.toJSON>) => columns.flatMap(({ cards }) => cards);
    for (const { id, note } of notesOf(board.toJSON()))
      bo.open('board', 'Jobs').updateCard(id, { note: `${note} Done.` });
    bo.open('poll', 'zebraPOLL').vote(answer);
    bo.open('poll', 'zebraPOLL').deleteAnswer(rival);
    await bo.open('bookings', 'zebraSHEE').request(slot);
    await bos.token();

    board.updateCard(edited, { title: 'Edited', note: 'Use today.', tags: [], people: [] });
    board.updateCard(typed, { note: 'Use today.' });
    board.deleteCard(deleted);
    board.renameColumn(column, 'Open');
    describe('');
    for (const one of [answer, rival]) poll.renameAnswer(one, 'Friday');
    sheet.deleteSlot(slot);
    for (const one of [poll, sheet]) one.rename('Plain');
    page.delete();
    file.delete();
    anas.page.set('');
    await eraseAndSync(network, anas, bos);

    const reader = await network.open('Reader', { link: anas.locks.link('read')! });
    await network.sync(anas, reader);
    for (const space of [anas, bos, reader])
      await expect.poll(() => marked(space), { timeout: 10_000 }).toEqual([]);
    expect(notesOf(board.toJSON())).toMatchObject([
      { note: 'Use today. Done.' },
      { note: 'Use today. Done.' },
      { id: untouched, note: 'Stays. Done.' },
    ]);
    expect(bo.open('board', 'Jobs').toJSON()).toEqual(board.toJSON());
  },
);

test(
  '[ERASE20] an absent member’s entries of Review keep new words, and bring no erased ones back',
  { ...soon, tags: 'rest' },
  async () => {
    const ana = await network.open('Ana', options);
    const bo = await network.open('Bo', options);
    ana.page.set(`120 ${secret}`);
    await network.sync(ana, bo);
    network.partition(['Bo']);
    const { documents, spaceId } = bo.runtime;
    const page = firstPageIdOf(nobleCrypto, spaceId);
    const catalogue = catalogueIdOf(nobleCrypto, spaceId);
    bo.page.set(`120 ${secret} paid`);
    const idAt = (at: number) => keyOf(bo.runtime.replica.text(page).relativePosition(at, 1).id!);
    const versions = (first: number, last: number, ...texts: string[]) => [
      'versions',
      page,
      idAt(first),
      idAt(last),
      '',
      texts.map(text => [null, text]),
    ];
    const kept = {
      [`${page} t r c ${idAt(12)} 4`]: ['cell', page, null, null, 'paid'],
      intact: versions(0, 2, '120', '125'),
    };
    const erased = {
      [`${page} t r c ${idAt(4)} 7`]: ['cell', page, null, null, secret],
      deleted: versions(4, 10, secret, `${secret}!`),
    };
    bo.page.set(`120 ${secret}`);
    for (const [key, entry] of Object.entries({ ...kept, ...erased }))
      documents.valuesOf(catalogue).transact(document => document.map('review').set(key, entry));
    await bo.token();
    ana.page.set('120');
    await eraseAndSync(network, ana, bo);
    expect(ana.runtime.replica.document(catalogue).map('review').keys()).toEqual(Object.keys(kept));
  },
);

test(
  'links lead to the headings that a program has reworded, repeated and moved, also after an erasure',
  { ...soon, tags: 'rest' },
  async () => {
    const [anas, bos] = [await network.open('Ana', options), await network.open('Bo', options)];
    const page = (await openWorkspace(anas)).create('page', 'Minutes');
    const [march, april, fees] = ['## Votes\n\nForty.', '## Votes\n\nFifty.', '## Fees\n\nDue.'];
    for (const sections of [
      [march, fees, `## ${secret}`],
      [march, fees],
      [april, march, fees],
      [april, march, fees.replace('Fees', 'Dues')],
      [fees.replace('Fees', 'Dues'), april, march],
    ])
      page.text.set(['# Minutes', ...sections, 'End'].join('\n\n'));
    await network.sync(anas, bos);
    await expect.poll(() => hasSecret(bos), soon).toBe(true);
    await eraseAndSync(network, anas, bos);
    const { documents } = bos.runtime;
    const session = {
      pageOf: (id: DocumentId) => documents.textOf(id),
      valuesOf: (id: DocumentId) => documents.valuesOf(id),
    };
    const links = new HeadingLinks(session, page.id as DocumentId);
    const below = (part: string): string => page.text.toString().slice(links.headingOf(part)?.to).trim();
    expect([below('votes'), below('fees')]).toEqual([
      expect.stringMatching(/^Forty/),
      expect.stringMatching(/^Due/),
    ]);
  },
);
