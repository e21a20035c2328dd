import { afterEach, beforeEach, expect, test } from 'vitest';
import { Doc, XmlElement, XmlText } from 'yjs';
import type { Space } from '../space.ts';
import { soon } from '../spaces.testing.ts';
import { TestNetwork } from '../testing.ts';
import { PeerloomProvider } from '../yjs.ts';
import { eraseAndSync, options, secret } from '../erasure/spaces.testing.ts';

let network: TestNetwork;
beforeEach(() => void (network = new TestNetwork()));
afterEach(() => network.close());

test(
  '[ERASE4] erasing history removes a Yjs document’s deleted content, and merges offline edits',
  { ...soon, tags: 'rest' },
  async () => {
    const [ana, bo] = [await network.open('Ana', options), await network.open('Bo', options)];
    const docOf = (space: Space) => new PeerloomProvider('room', new Doc(), { space }).doc;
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
