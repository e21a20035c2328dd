/** The lists, maps, sets and counters of `peerloom/space`. */
import * as Y from 'yjs';
import { inLoro, inYjs, loro, newLoroCounter, yjs, type LoroCounter } from './peers.ts';
import { documentOf, inDocument, recordOf, subject, type Ids } from './subject.ts';
import { lineLength, lineOf } from './texts.ts';

const list = subject({
  name: 'list',
  peerLimit: 3,
  snapshotLimit: { call: 'DocumentList.set', limit: 0.25 },
  peer: yjs,
  calls: {
    'DocumentList.set': 'edit',
    'DocumentList.push': 'add',
    'DocumentList.insert': 'add',
    'DocumentList.delete': 'removal',
    'DocumentList.move': 'edit',
    'DocumentList.get': 'read',
    'DocumentList.length': 'read',
    'DocumentList.idAt': 'read',
    'DocumentList.indexOf': 'read',
    'DocumentList.toArray': 'whole',
    'DocumentList.toJSON': 'whole',
    'SpaceDocument.list': 'read',
  },
  open(device, ids: Ids<string>) {
    const document = documentOf(device);
    const items = document.list('items');
    const add = (i: number) => {
      ids.push('');
      items.push(recordOf(i));
    };
    const remove = (i: number) => {
      items.delete(ids.spot(i));
      ids.take(i);
    };
    return {
      ...inDocument(document),
      add,
      remove,
      calls: {
        'DocumentList.set': i => items.set(ids.spot(i), recordOf(-i)),
        'DocumentList.push': add,
        'DocumentList.insert': i => {
          ids.push('');
          items.insert(ids.spot(i), recordOf(i));
        },
        'DocumentList.delete': remove,
        'DocumentList.move': i => items.move(ids.spot(i), ids.spot(3 * i + 1)),
        'DocumentList.get': i => items.get(ids.spot(i)),
        'DocumentList.length': () => items.length,
        'DocumentList.idAt': i => items.idAt(ids.spot(i)),
        'DocumentList.indexOf': i => items.indexOf(items.idAt(ids.spot(i))),
        'DocumentList.toArray': () => items.toArray(),
        'DocumentList.toJSON': () => items.toJSON(),
        'SpaceDocument.list': () => document.list('items'),
      },
    };
  },
  openPeer(doc, ids) {
    const items = doc.getArray('items');
    const add = (i: number) => {
      ids.push('');
      items.push([recordOf(i)]);
    };
    const remove = (i: number) => {
      items.delete(ids.spot(i));
      ids.take(i);
    };
    const replace = (from: number, to: number, item: unknown) =>
      doc.transact(() => {
        items.delete(from);
        items.insert(to, [item]);
      });
    return {
      ...inYjs(doc, (): unknown => items.toJSON()),
      add,
      remove,
      calls: {
        'DocumentList.set': i => replace(ids.spot(i), ids.spot(i), recordOf(-i)),
        'DocumentList.push': add,
        'DocumentList.insert': i => {
          ids.push('');
          items.insert(ids.spot(i), [recordOf(i)]);
        },
        'DocumentList.delete': remove,
        'DocumentList.move': i => replace(ids.spot(i), ids.spot(3 * i + 1), items.get(ids.spot(i))),
        'DocumentList.get': i => items.get(ids.spot(i)),
        'DocumentList.toArray': () => items.toArray(),
        'DocumentList.toJSON': (): unknown => items.toJSON(),
      },
    };
  },
});

interface Keyed {
  set(key: string, value: ReturnType<typeof recordOf>): unknown;
  get(key: string): unknown;
  has(key: string): boolean;
  delete(key: string): unknown;
  keys(): Iterable<string>;
  toJSON(): unknown;
}
function keyed(items: Keyed, ids: Ids<string>) {
  const add = (i: number) => {
    ids.push(`key${i}`);
    items.set(`key${i}`, recordOf(i));
  };
  const remove = (i: number) => items.delete(ids.take(i));
  const calls = {
    'DocumentMap.set': (i: number) => items.set(ids.at(i), recordOf(-i)),
    'DocumentMap.set of a new key': add,
    'DocumentMap.delete': remove,
    'DocumentMap.get': (i: number) => items.get(ids.at(i)),
    'DocumentMap.has': (i: number) => items.has(ids.at(i)),
    'DocumentMap.keys': () => [...items.keys()],
    'DocumentMap.toJSON': () => items.toJSON(),
  };
  return { add, remove, calls };
}

export const map = subject({
  name: 'map',
  peerLimit: 3,
  snapshotLimit: { call: 'DocumentMap.set', limit: 1.5 },
  peer: yjs,
  calls: {
    'DocumentMap.set': 'edit',
    'DocumentMap.set of a new key': 'add',
    'DocumentMap.delete': 'removal',
    'DocumentMap.get': 'read',
    'DocumentMap.has': 'read',
    'DocumentMap.keys': 'whole',
    'DocumentMap.toJSON': 'whole',
    'DocumentMap.kinds': 'read',
    'DocumentMap.map with a set': 'edit',
    'DocumentMap.touch': 'edit',
    'DocumentRegister.set': 'edit',
    'DocumentRegister.value': 'read',
    'Handle.present': 'read',
    'SpaceDocument.map': 'read',
    'SpaceDocument.toJSON': 'whole',
    'SpaceDocument.transact': 'edit',
    'SpaceDocument.atomically': 'edit',
    'SpaceDocument.withoutUndo': 'edit',
    'SpaceDocument.beginUndoStep': 'read',
    'SpaceDocument.subscribe': 'read',
    'Space.document': 'read',
    'Space.status': 'read',
    'Space.members': 'read',
    'Presence.others': 'read',
    'Presence.setState': 'read',
  },
  open(device, ids: Ids<string>) {
    const { space } = device;
    const document = documentOf(device);
    const items = document.map('items');
    const { calls, ...rest } = keyed(items, ids);
    const set = calls['DocumentMap.set'];
    return {
      ...inDocument(document),
      ...rest,
      calls: {
        ...calls,
        'DocumentMap.kinds': i => items.kinds(ids.at(i)),
        'DocumentMap.map with a set': i => items.map(ids.at(i)).set('rank', -i),
        'DocumentMap.touch': i => items.touch(ids.at(i)),
        'DocumentRegister.set': i => items.register(ids.at(i)).set(recordOf(-i)),
        'DocumentRegister.value': i => items.register(ids.at(i)).value,
        'Handle.present': () => items.present,
        'SpaceDocument.map': () => document.map('items'),
        'SpaceDocument.toJSON': () => document.toJSON(),
        'SpaceDocument.transact': i => document.transact(() => void set(i)),
        'SpaceDocument.atomically': i => document.atomically(() => set(i)),
        'SpaceDocument.withoutUndo': i => document.withoutUndo(() => set(i)),
        'SpaceDocument.beginUndoStep': () => document.beginUndoStep()(),
        'SpaceDocument.subscribe': () => document.subscribe(() => undefined)(),
        'Space.document': () => space.document('bench'),
        'Space.status': () => space.status,
        'Space.members': () => space.members,
        'Presence.others': () => space.presence.others(),
        'Presence.setState': i => space.presence.setState(i),
      },
    };
  },
  openPeer(doc, ids) {
    const items = doc.getMap('items');
    return { ...inYjs(doc, () => items.toJSON()), ...keyed(items, ids) };
  },
});

const undo = subject({
  name: 'undo',
  peerLimit: 3,
  peer: yjs,
  calls: {
    'SpaceDocument.undo with its edit': 'edit',
    'SpaceDocument.redo with its undo': 'edit',
    'SpaceText.undo with its edit': 'edit',
    'SpaceText.redo with its undo': 'edit',
  },
  open(device, ids: Ids<string>) {
    const document = documentOf(device);
    const [items, body] = [document.map('items'), document.text('body')];
    const { add, remove } = keyed(items, ids);
    const { snapshot, subscribe } = inDocument(document);
    const typeAndUndo = (i: number) => {
      body.insert(ids.spot(i) * lineLength, 'x');
      body.undo();
    };
    return {
      snapshot,
      subscribe,
      add: i => {
        add(i);
        body.insert(ids.spot(i) * lineLength, lineOf(i));
      },
      remove,
      calls: {
        'SpaceDocument.undo with its edit': i => {
          items.set(ids.at(i), i);
          document.undo();
        },
        'SpaceDocument.redo with its undo': () => {
          document.redo();
          document.undo();
        },
        'SpaceText.undo with its edit': typeAndUndo,
        'SpaceText.redo with its undo': () => {
          body.redo();
          body.undo();
        },
      },
    };
  },
  openPeer(doc, ids) {
    const items = doc.getMap('items');
    const manager = new Y.UndoManager(items, { captureTimeout: 0 });
    const { snapshot, subscribe } = inYjs(doc, () => items.toJSON());
    const calls = {
      'SpaceDocument.undo with its edit': (i: number) => {
        items.set(ids.at(i), i);
        manager.undo();
      },
      'SpaceDocument.redo with its undo': () => {
        manager.redo();
        manager.undo();
      },
    };
    return { ...keyed(items, ids), snapshot, subscribe, calls };
  },
});

const set = subject({
  name: 'set',
  peerLimit: 3,
  snapshotLimit: { call: 'DocumentSet.add', limit: 1.5 },
  peer: yjs,
  calls: {
    'DocumentSet.add': 'add',
    'DocumentSet.remove': 'removal',
    'ReadableSet.has': 'read',
    'ReadableSet.size': 'read',
    'ReadableSet.values': 'whole',
    'ReadableSet.toJSON': 'whole',
    'SpaceDocument.set': 'read',
  },
  open(device, ids: Ids<string>) {
    const document = documentOf(device);
    const tags = document.set('tags');
    const add = (i: number) => {
      ids.push(`tag${i}`);
      tags.add(`tag${i}`);
    };
    const remove = (i: number) => tags.remove(ids.take(i));
    return {
      ...inDocument(document),
      add,
      remove,
      calls: {
        'DocumentSet.add': add,
        'DocumentSet.remove': remove,
        'ReadableSet.has': i => tags.has(ids.at(i)),
        'ReadableSet.size': () => tags.size,
        'ReadableSet.values': () => tags.values(),
        'ReadableSet.toJSON': () => tags.toJSON(),
        'SpaceDocument.set': () => document.set('tags'),
      },
    };
  },
  openPeer(doc, ids) {
    const tags = doc.getMap('tags');
    const add = (i: number) => {
      ids.push(`tag${i}`);
      tags.set(`tag${i}`, true);
    };
    const remove = (i: number) => tags.delete(ids.take(i));
    const snapshot = () => [...tags.keys()];
    const calls = {
      'DocumentSet.add': add,
      'DocumentSet.remove': remove,
      'ReadableSet.has': (i: number) => tags.has(ids.at(i)),
      'ReadableSet.values': snapshot,
    };
    return { ...inYjs(doc, snapshot), add, remove, calls };
  },
});

const growing = subject({
  name: 'other kinds',
  calls: {
    'DocumentGSet.add': 'edit',
    'DocumentTwoPhaseSet.add': 'add',
    'DocumentTwoPhaseSet.remove': 'removal',
    'DocumentTwoPhaseSet.wasRemoved': 'read',
    'DocumentGCounter.increment': 'edit',
    'DocumentGCounter.value': 'read',
    'DocumentMVRegister.set': 'edit',
    'DocumentMVRegister.values': 'read',
  },
  open(device, ids: Ids<string>) {
    const kinds = documentOf(device).map('kinds');
    const [all, once] = [kinds.gSet('all'), kinds.twoPhaseSet('once')];
    const add = (i: number) => {
      ids.push(`tag${i}`);
      once.add(`tag${i}`);
    };
    const remove = (i: number) => once.remove(ids.take(i));
    return {
      ...inDocument(documentOf(device)),
      add: i => {
        add(i);
        all.add(i);
      },
      remove,
      calls: {
        'DocumentGSet.add': i => all.add(i),
        'DocumentTwoPhaseSet.add': add,
        'DocumentTwoPhaseSet.remove': remove,
        'DocumentTwoPhaseSet.wasRemoved': i => once.wasRemoved(ids.at(i)),
        'DocumentGCounter.increment': () => kinds.gCounter('count').increment(),
        'DocumentGCounter.value': () => kinds.gCounter('count').value,
        'DocumentMVRegister.set': i => kinds.mvRegister('choice').set(i),
        'DocumentMVRegister.values': () => kinds.mvRegister('choice').values(),
      },
    };
  },
});

const counters = subject({
  name: 'counters',
  peerLimit: 3,
  snapshotLimit: { call: 'DocumentCounter.add', limit: 1.5 },
  peer: loro,
  calls: { 'DocumentCounter.add': 'edit', 'DocumentCounter.value': 'read' },
  open(device, ids: Ids<string>) {
    const votes = documentOf(device).map('votes');
    return {
      ...inDocument(documentOf(device)),
      add: i => {
        ids.push(`key${i}`);
        votes.counter(`key${i}`).add(1);
      },
      remove: i => votes.delete(ids.take(i)),
      calls: {
        'DocumentCounter.add': i => votes.counter(ids.at(i)).add(1),
        'DocumentCounter.value': i => votes.counter(ids.at(i)).value,
      },
    };
  },
  openPeer(doc, ids) {
    const votes = doc.getMap('votes');
    const { common, committed } = inLoro(doc, () => votes.toJSON());
    const counterAt = (i: number) => votes.get(ids.at(i)) as LoroCounter;
    return {
      ...common,
      add: committed(i => {
        ids.push(`key${i}`);
        votes.setContainer(`key${i}`, newLoroCounter()).increment(1);
      }),
      remove: committed(i => votes.delete(ids.take(i))),
      calls: {
        'DocumentCounter.add': committed(i => counterAt(i).increment(1)),
        'DocumentCounter.value': i => counterAt(i).value,
      },
    };
  },
});

export const valueSubjects = [list, map, undo, set, growing, counters];
