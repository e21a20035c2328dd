/** The values of `peerloom/space` whose items have ids and fields. */
import type * as Y from 'yjs';
import * as z from 'zod';
import type { OpId } from '../../src/space/node.ts';
import { inLoro, inYjs, loro, yjs, yRecord } from './peers.ts';
import { documentOf, inDocument, recordOf, subject, type Ids } from './subject.ts';

const topNodes = 20;

const tree = subject({
  name: 'tree',
  peerLimit: 3,
  snapshotLimit: { call: 'DocumentTree.set', limit: 0.25 },
  peer: loro,
  calls: {
    'DocumentTree.set': 'edit',
    'DocumentTree.create': 'add',
    'DocumentTree.delete': 'removal',
    'DocumentTree.move': 'edit',
    'DocumentTree.get': 'read',
    'DocumentTree.values': 'read',
    'DocumentTree.writeOf': 'read',
    'DocumentTree.spotOf': 'read',
    'DocumentTree.isDeleted': 'read',
    'DocumentTree.canMove': 'read',
    'DocumentTree.countIn': 'read',
    'DocumentTree.children': 'read',
    'DocumentTree.walk': 'whole',
    'DocumentTree.toJSON': 'whole',
  },
  open(device, ids: Ids<OpId | string>) {
    const nodes = documentOf(device).tree('nodes');
    while (nodes.countIn('root') < topNodes) nodes.create({ parent: 'root', index: 0 });
    const top = nodes.children();
    const parentOf = (i: number) => top[i % topNodes] as OpId;
    const at = (i: number) => ids.at(i) as OpId;
    const add = (i: number) =>
      ids.push(nodes.create({ parent: parentOf(i), index: nodes.countIn(parentOf(i)) }, recordOf(i)));
    const remove = (i: number) => nodes.delete(ids.take(i) as OpId);
    return {
      ...inDocument(documentOf(device)),
      add,
      remove,
      calls: {
        'DocumentTree.set': i => nodes.set(at(i), 'rank', -i),
        'DocumentTree.create': add,
        'DocumentTree.delete': remove,
        'DocumentTree.move': i => nodes.move(at(i), { parent: parentOf(i), index: 0 }),
        'DocumentTree.get': i => nodes.get(at(i), 'title'),
        'DocumentTree.values': i => nodes.values(at(i)),
        'DocumentTree.writeOf': i => nodes.writeOf(at(i), 'title'),
        'DocumentTree.spotOf': i => nodes.spotOf(at(i)),
        'DocumentTree.isDeleted': i => nodes.isDeleted(at(i)),
        'DocumentTree.canMove': i => nodes.canMove(at(i), parentOf(i)),
        'DocumentTree.countIn': i => nodes.countIn(parentOf(i)),
        'DocumentTree.children': () => nodes.children(),
        'DocumentTree.walk': () => [...nodes.walk()],
        'DocumentTree.toJSON': () => nodes.toJSON(),
      },
    };
  },
  openPeer(doc, ids) {
    const nodes = doc.getTree('nodes');
    const { common, committed } = inLoro(doc, () => nodes.toJSON());
    while (nodes.roots().length < topNodes) nodes.createNode();
    doc.commit();
    const top = nodes.roots().map(({ id }) => id);
    const at = (i: number) => nodes.getNodeByID(ids.at(i) as string);
    const add = committed(i => {
      const { id, data } = nodes.createNode(top[i % topNodes]);
      for (const [key, value] of Object.entries(recordOf(i))) data.set(key, value);
      ids.push(id);
    });
    const remove = committed(i => nodes.delete(ids.take(i) as string));
    return {
      ...common,
      add,
      remove,
      calls: {
        'DocumentTree.set': committed(i => at(i).data.set('rank', -i)),
        'DocumentTree.create': add,
        'DocumentTree.delete': remove,
        'DocumentTree.move': committed(i => nodes.move(ids.at(i) as string, top[i % topNodes], 0)),
        'DocumentTree.get': i => at(i).data.get('title'),
        'DocumentTree.values': i => at(i).data.toJSON(),
        'DocumentTree.spotOf': i => at(i).index(),
        'DocumentTree.isDeleted': i => nodes.isNodeDeleted(ids.at(i) as string),
        'DocumentTree.toJSON': common.snapshot,
      },
    };
  },
});

export const collection = subject({
  name: 'collection',
  peerLimit: 3,
  snapshotLimit: { call: 'Collection.update', limit: 0.25 },
  peer: yjs,
  calls: {
    'Collection.update': 'edit',
    'Collection.get with an update': 'edit',
    'Collection.get': 'read',
    'Collection.add': 'add',
    'Collection.add at the start': 'add',
    'Collection.delete': 'removal',
    'Collection.move': 'edit',
    'Collection.text with an insertion': 'edit',
    'Collection.toJSON': 'whole',
    'SpaceDocument.collection with a get': 'read',
  },
  open(device, ids: Ids<string>) {
    const document = documentOf(device);
    const items = document.collection('items', { texts: ['note'] });
    const add = (i: number) => ids.push(items.add(recordOf(i)));
    const remove = (i: number) => items.delete(ids.take(i));
    return {
      ...inDocument(document),
      add,
      remove,
      calls: {
        'Collection.update': i => items.update(ids.at(i), { rank: -i }),
        'Collection.get with an update': i =>
          items.update(ids.at(i), { done: items.get(ids.at(i))?.done !== true }),
        'Collection.get': i => items.get(ids.at(i)),
        'Collection.add': add,
        'Collection.add at the start': i => ids.push(items.add(recordOf(i), 0)),
        'Collection.delete': remove,
        'Collection.move': i => items.move(ids.at(i), ids.spot(3 * i + 1)),
        'Collection.text with an insertion': i => items.text(ids.at(i), 'note').insert(0, 'x'),
        'Collection.toJSON': () => items.toJSON(),
        'SpaceDocument.collection with a get': i => document.collection('items').get(ids.at(i)),
      },
    };
  },
  /** A map of maps, and an array of ids. */
  openPeer(doc, ids) {
    const [records, order] = [doc.getMap<Y.Map<unknown>>('records'), doc.getArray<string>('order')];
    const at = (i: number) => records.get(ids.at(i)) as Y.Map<unknown>;
    const addAt = (i: number, index: number) =>
      doc.transact(() => {
        ids.push(`id${i}`);
        records.set(`id${i}`, yRecord(recordOf(i)));
        order.insert(index, [`id${i}`]);
      });
    const takeOut = (id: string) => order.delete(order.toArray().indexOf(id));
    const add = (i: number) => addAt(i, order.length);
    const remove = (i: number) =>
      doc.transact(() => {
        takeOut(ids.at(i));
        records.delete(ids.take(i));
      });
    const snapshot = () => order.toArray().map(id => ({ id, ...records.get(id)?.toJSON() }));
    return {
      ...inYjs(doc, snapshot),
      add,
      remove,
      calls: {
        'Collection.update': i => at(i).set('rank', -i),
        'Collection.get with an update': i => at(i).set('done', at(i).toJSON().done !== true),
        'Collection.get': i => at(i).toJSON(),
        'Collection.add': add,
        'Collection.add at the start': i => addAt(i, 0),
        'Collection.delete': remove,
        'Collection.move': i =>
          doc.transact(() => {
            takeOut(ids.at(i));
            order.insert(ids.spot(3 * i + 1), [ids.at(i)]);
          }),
        'Collection.toJSON': snapshot,
      },
    };
  },
});

const Item = z.object({
  title: z.string(),
  done: z.boolean(),
  order: z.number(),
  tags: z.array(z.string()).default([]),
});

/** Records that an earlier version wrote, as a later one sees them. */
const evolving = subject({
  name: 'schema',
  firstCall: 'Collection.history of three changes',
  calls: {
    'Collection.history of three changes': 'wait',
    'Collection.at': 'wait',
    'Collection.update': 'edit',
    'Collection.update that converts a string': 'edit',
    'Collection.get': 'read',
    'Collection.ensure of a new record': 'add',
    'Collection.ensure of a known record': 'read',
    'Collection.invalid': 'whole',
    'Collection.toJSON': 'whole',
  },
  open(device, ids: Ids<string>) {
    const document = documentOf(device);
    const items = document.collection('items', {
      schema: Item,
      storedAs: { order: 'rank' },
      texts: ['title'],
    });
    const fieldsOf = (i: number) => ({ title: `Item ${i}`, done: false, order: i });
    if (items.ensure('first', fieldsOf(0))) for (const order of [1, 2]) items.update('first', { order });
    const add = (i: number) => {
      items.ensure(`id${i}`, fieldsOf(i));
      ids.push(`id${i}`);
    };
    let version: string | undefined;
    return {
      ...inDocument(document),
      add,
      remove: i => items.delete(ids.take(i)),
      calls: {
        'Collection.history of three changes': () => items.history('first'),
        'Collection.at': async () =>
          items.at('first', (version ??= String((await items.history('first'))[1]?.version))),
        'Collection.update': i => items.update(ids.at(i), { order: -i }),
        'Collection.update that converts a string': i => items.update(ids.at(i), { title: `Item ${-i}` }),
        'Collection.get': i => items.get(ids.at(i)),
        'Collection.ensure of a new record': add,
        'Collection.ensure of a known record': i => items.ensure(ids.at(i), fieldsOf(i)),
        'Collection.invalid': () => items.invalid(),
        'Collection.toJSON': () => items.toJSON(),
      },
    };
  },
});

export const recordSubjects = [tree, collection, evolving];
