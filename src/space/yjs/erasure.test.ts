import { afterEach, beforeEach, expect, test } from 'vitest';
import { applyUpdate, Doc, encodeStateAsUpdate, Map as YMap, XmlElement, XmlText } from 'yjs';
import { nobleCrypto } from '../../base/crypto.ts';
import { SeededRandom } from '../../base/random.ts';
import { readYjs } from '../erasure/blank-yjs.ts';
import { namedDocumentIdOf } from '../names.ts';
import type { Space } from '../space.ts';
import { soon } from '../spaces.testing.ts';
import { TestNetwork } from '../testing.ts';
import { PeerloomProvider } from '../yjs.ts';
import { eraseAndSync, hasSecret, options, secret } from '../erasure/spaces.testing.ts';
import { UpdateLog } from './update-log.ts';

let network: TestNetwork;
beforeEach(() => void (network = new TestNetwork()));
afterEach(() => network.close());

test(
  '[ERASE4] erasing history removes a Yjs document’s deleted content, and merges offline edits',
  { ...soon, tags: 'rest' },
  async () => {
    const [ana, bo] = [await network.open('Ana', options), await network.open('Bo', options)];
    const [anas, bos, paragraph] = [docOf(ana), docOf(bo), new XmlElement('p')];
    anas.getText('text').insert(0, `é😀${secret}€😀${'x'.repeat(300_000)}${secret}end`);
    anas.getText('text').format(3, 3, { link: secret });
    anas.getText('text').insertEmbed(4, { image: secret });
    anas.getMap('map').set('key', { [secret]: [secret, -70_000, 0.1, 0.5, null] });
    anas.getArray('array').push([1, secret, 'kept', new TextEncoder().encode(secret)]);
    paragraph.insert(0, [new XmlText(secret)]);
    anas.getXmlFragment('xml').push([paragraph]);
    await expect.poll(() => bos.getXmlFragment('xml').length, soon).toBe(1);
    await ana.whenDelivered();
    network.partition(['Bo']);
    bos.getText('text').insert(9, 'away');
    anas.getText('text').delete(3, anas.getText('text').length - 6);
    anas.getMap('map').set('key', 7);
    for (const at of [3, 1]) anas.getArray('array').delete(at);
    anas.getXmlFragment('xml').delete(0);
    await eraseAndSync(network, ana, bo);
    const reader = await network.open('Reader', { link: ana.locks.link('read') ?? '' });
    await network.sync(ana, reader);
    for (const doc of [anas, bos, docOf(reader)])
      expect(
        [doc.getText('text'), doc.getMap('map'), doc.getArray('array'), doc.getXmlFragment('xml')].map(
          (type): unknown => type.toJSON(),
        ),
      ).toEqual(['é😀awayend', { key: 7 }, [1, 'kept'], '']);
  },
);

test(
  '[ERASE26] a deleted key leaves every disk, and a later or an absent member’s set still lands under it',
  { ...soon, tags: 'rest' },
  async () => {
    const [ana, bo] = [await network.open('Ana', options), await network.open('Bo', options)];
    const membersOf = (space: Space, clientID: number) => docOf(space, clientID).getMap('members');
    const [anas, bos] = [membersOf(ana, 5), membersOf(bo, 9)];
    const keys = [secret, 'by Ana', 'by Bo', 'by Cy'];
    for (const key of [...keys, 'kept']) anas.set(key, 0);
    await expect.poll(() => bos.size, soon).toBe(5);
    await ana.whenDelivered();
    network.partition(['Bo']);
    bos.set('by Bo', 1);
    for (const key of keys) anas.delete(key);
    await bo.token();
    await eraseAndSync(network, ana, bo);
    // As a first entry, his would lose to that of a higher client.
    const cy = await network.open('Cy', { link: ana.locks.link('edit') ?? '' });
    const reader = await network.open('Reader', { link: ana.locks.link('read') ?? '' });
    const [cys, readers] = [membersOf(cy, 1), membersOf(reader, 2)];
    await expect.poll(() => [cys.size, readers.size], soon).toEqual([2, 2]);
    anas.set('by Ana', 2);
    cys.set('by Cy', 3);
    const all = { kept: 0, 'by Bo': 1, 'by Ana': 2, 'by Cy': 3 };
    for (const map of [anas, bos, cys, readers]) await expect.poll(() => map.toJSON(), soon).toEqual(all);
    expect(membersOf(cy, 3).toJSON()).toEqual(all);
    expect([await hasSecret(cy), await hasSecret(reader)]).toEqual([false, false]);
  },
);

const docOf = (space: Space, clientID?: number): Doc =>
  new PeerloomProvider('room', Object.assign(new Doc(), clientID && { clientID }), { space }).doc;
function loaded(doc: Doc, key: string): Doc {
  const subdocument = doc.getMap<Doc>('pages').get(key)!;
  subdocument.load();
  return subdocument;
}

/** In any stored update. A reader's disk has them inside its states. */
function holdsSecret({ runtime }: Space): boolean {
  const { documents } = runtime.replica.erasurePort;
  return [...documents.documentIds()]
    .flatMap(id => readYjs(documents.document(id)).updates)
    .some(({ bytes }) => Buffer.from(bytes).includes(secret));
}

/** Each leaves the secret in the stored updates, and nothing of it in the merged document. Bo is offline. */
const hidings: Record<string, (ana: Doc, bo: Doc) => unknown> = {
  'a value that lost to a concurrent one': (ana, bo) => {
    ana.getMap('map').set('key', secret);
    bo.getMap('map').set('key', 'won');
  },
  'a type that lost to a concurrent one': (ana, bo) => {
    ana.getMap('map').set('key', new YMap([[secret, secret]]));
    bo.getMap('map').set('key', 'won');
  },
  'what was written into a type that another deleted': (ana, bo) => {
    (bo.getMap('map').get('nested') as YMap<string>).set(secret, secret);
    ana.getMap('map').delete('nested');
  },
  'the keys and names in a deleted type': async ana => {
    const element = new XmlElement(secret);
    const text = new XmlText();
    ana.getXmlFragment('xml').push([element]);
    element.setAttribute(secret, 'value');
    element.push([text]);
    text.insert(0, 'text', { [secret]: true });
    await Promise.resolve();
    ana.getXmlFragment('xml').delete(0);
  },
  'a removed subdocument, and one inside it': async ana => {
    const outer = ana.getMap('pages').set('removed', new Doc({ meta: secret }));
    outer.getText('text').insert(0, secret);
    outer.getMap('pages').set('inner', new Doc()).getText('text').insert(0, secret);
    await Promise.resolve();
    ana.getMap('pages').delete('removed');
  },
};

test.each(Object.entries(hidings))(
  '[ERASE24] [READER3] neither a reader nor an erased history has %s',
  { ...soon, tags: 'rest' },
  async (_, hide) => {
    const [ana, bo] = [await network.open('Ana', options), await network.open('Bo', options)];
    const [anas, bos] = [docOf(ana, 1), docOf(bo, 2)];
    anas.getMap('map').set('nested', new YMap());
    anas
      .getMap('pages')
      .set('old', new Doc({ guid: 'moved' }))
      .getText('text')
      .insert(0, 'kept');
    await Promise.resolve();
    anas.getMap('pages').delete('old');
    anas.getMap('pages').set('kept', new Doc({ guid: 'moved' }));
    await expect.poll(() => bos.getMap('pages').has('kept'), soon).toBe(true);
    network.partition(['Bo']);
    await hide(anas, bos);
    network.heal();
    await network.sync(ana, bo);
    const shownBy = (doc: Doc): unknown => [
      doc.getMap('map').toJSON(),
      loaded(doc, 'kept').getText('text').toJSON(),
    ];
    const shown = [anas.getMap('map').toJSON(), 'kept'];

    expect(await ana.locks.lock({ name: 'Ana', stay: [bo.runtime.replica.deviceId] })).toEqual({ ok: true });
    (await bo.runtime.locks.load()).receive(
      ana.runtime.replica.gate?.records.map(({ batch }) => batch.bytes) ?? [],
    );
    await expect
      .poll(() => [ana, bo].map(({ locks }) => locks.state.lock && !locks.state.isMoving), soon)
      .toEqual([true, true]);
    const reader = await network.open('Reader', { link: ana.locks.link('read') ?? '' });
    const readers = docOf(reader);
    await expect.poll(() => readers.getMap('pages').has('kept'), soon).toBe(true);
    expect([shownBy(readers), holdsSecret(reader), holdsSecret(ana)]).toEqual([shown, false, true]);
    await reader.close();

    await eraseAndSync(network, ana, bo);
    for (const doc of [anas, bos, docOf(ana)]) expect(shownBy(doc)).toEqual(shown);
  },
);

test(
  '[ERASE24] an absent device keeps its edits of a subdocument that it has moved, and of a key that was deleted',
  { ...soon, tags: 'rest' },
  async () => {
    const [ana, bo] = [await network.open('Ana', options), await network.open('Bo', options)];
    const [anas, bos] = [docOf(ana), docOf(bo)];
    anas
      .getMap('pages')
      .set('old', new Doc({ guid: 'moved' }))
      .getText('text')
      .insert(0, secret);
    anas.getMap('map').set('key', 1);
    await expect.poll(() => bos.getMap('map').has('key'), soon).toBe(true);
    await network.sync(ana, bo);
    network.partition(['Bo']);
    bos.getMap('pages').delete('old');
    bos
      .getMap('pages')
      .set('new', new Doc({ guid: 'moved' }))
      .getText('text')
      .insert(3, 'away');
    bos.getMap('map').set('key', 2);
    anas.getMap('pages').delete('old');
    anas.getMap('map').delete('key');
    await eraseAndSync(network, ana, bo);
    for (const doc of [anas, bos, docOf(ana)])
      expect([loaded(doc, 'new').getText('text').toJSON(), doc.getMap('map').toJSON()]).toEqual([
        'away',
        { key: 2 },
      ]);
  },
);

test('[ERASE24] the items that count as deleted are those that Yjs deletes, after any concurrent edits', async () => {
  const space = await network.open('Ana');
  for (let seed = 1; seed <= 20; seed++) {
    const random = new SeededRandom(seed);
    const stored = space.document(String(seed));
    const log = new UpdateLog(stored);
    const merged = new Doc({ gc: false });
    const docs = [1, 2, 3].map(clientID => Object.assign(new Doc(), { clientID }));
    const store = (update: Uint8Array, origin?: unknown): void => {
      if (origin === 'peer') return;
      log.append(update, []);
      applyUpdate(merged, update);
    };
    for (const doc of docs) doc.on('update', store);
    for (let step = 0; step < 40; step++) {
      const [doc, other] = [docs[random.below(3)]!, docs[random.below(3)]!];
      const key = String(random.below(2));
      let map = doc.getMap('map');
      while (map.get(key) instanceof YMap && random.below(3) > 0) map = map.get(key) as YMap<unknown>;
      const actions = [
        () => map.set(key, step),
        () => doc.transact(() => [map.set(key, 0), map.set(key, step)]),
        () => map.set(key, new YMap()),
        () => map.set(key, new YMap()),
        () => map.delete(key),
        () => applyUpdate(doc, encodeStateAsUpdate(other), 'peer'),
        // Overlaps what is stored, with merged and collected structs.
        () => step % 4 === 0 && store(encodeStateAsUpdate(doc)),
      ];
      actions[random.below(actions.length)]!();
    }
    const id = namedDocumentIdOf(nobleCrypto, space.runtime.spaceId, stored.name);
    const { isDeleted } = readYjs(space.runtime.replica.document(id));
    const items = [...merged.store.clients.values()].flat();
    const wrong = items.filter(
      ({ id: { client, clock }, length, deleted }) => isDeleted([client, clock + length - 1]) !== deleted,
    );
    expect(wrong.map(item => [seed, item.id])).toEqual([]);
  }
});
