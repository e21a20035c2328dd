/** Fills and reopens a space or, with `?y-indexeddb`, a `Y.Doc`. `bench/size/main.ts` calls these. */
import { IndexeddbPersistence } from 'y-indexeddb';
import { Doc, Map as YMap } from 'yjs';
import { openSpace } from '../../../src/space/index.ts';

const sleep = ms => new Promise(resolve => setTimeout(resolve, ms));
const recordOf = n => ({ title: `Item number ${n}`, rank: n, done: false });

async function open() {
  const space = await openSpace({ link: localStorage.link });
  localStorage.link = space.link;
  return (globalThis.held = space);
}
const itemsOf = space => space.document('stock').collection('items');

async function fill(count, add) {
  const space = await open();
  for (let n = 0; n < count; n++) {
    add(space, n);
    if (n % 50 === 49) await space.token();
  }
  await space.compact();
  await space.close();
}

const peerloom = {
  fillRecords: count => fill(count, (space, n) => itemsOf(space).add(recordOf(n))),
  readRecords: async () => itemsOf(await open()).toJSON().length,
  fillDocuments: count =>
    fill(count, (space, n) => {
      const document = space.document(`note ${n}`);
      document.text('body').insert(0, `Note number ${n}. `.repeat(10));
      document.map('fields').set('rank', n);
    }),
  readDocument: async () => (await open()).document('note 7').text('body').length,

  /** The longest gap of a timer, from the first of 600 edits until the checkpoint after them. */
  async editRecord() {
    const space = await open();
    const items = itemsOf(space);
    const { id } = items.toJSON()[0];
    await sleep(3000);
    let [last, longest] = [performance.now(), 0];
    setInterval(() => {
      longest = Math.max(longest, performance.now() - last);
      last = performance.now();
    });
    for (let n = 0; n < 600; n++) {
      items.update(id, { rank: Math.random() });
      await space.token();
    }
    await sleep(6000);
    return longest;
  },
};

async function openDoc() {
  const doc = new Doc();
  globalThis.held = await new IndexeddbPersistence('room', doc).whenSynced;
  return doc;
}
const yIndexedDb = {
  async fillRecords(count) {
    const records = Array.from({ length: count }, (_, n) => new YMap(Object.entries(recordOf(n))));
    (await openDoc()).getArray('items').push(records);
    await globalThis.held.set('written', 1);
  },
  readRecords: async () => (await openDoc()).getArray('items').toJSON().length,
};

globalThis.subject = location.search === '?y-indexeddb' ? yIndexedDb : peerloom;
