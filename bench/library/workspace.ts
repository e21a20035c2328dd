/** The documents of `peerloom/workspace`. Beside them, Yjs has a map of maps. */
import * as Y from 'yjs';
import type { DocumentHandles, DocumentKind, Time } from '../../src/workspace/index.ts';
import { inYjs, yjs, yRecord } from './peers.ts';
import { subject, type Device, type Ids } from './subject.ts';

/** Creates it on the first device. */
async function documentOf<Kind extends DocumentKind>(
  device: Device,
  kind: Kind,
): Promise<DocumentHandles[Kind]> {
  const workspace = await device.workspace();
  const exists = workspace.list().some(({ title }) => title === 'Bench');
  return exists ? workspace.open(kind, 'Bench') : workspace.create(kind, 'Bench');
}
const inHandle = (handle: { toJSON(): unknown; subscribe(notify: () => void): () => void }) => ({
  snapshot: () => handle.toJSON(),
  subscribe: (notify: () => void) => handle.subscribe(notify),
});

/** An id, and a title that stays. */
type Named = readonly [id: string, title: string];

function yRecords(doc: Y.Doc, ids: Ids<Named>, fieldsOf: (i: number) => object) {
  const records = doc.getMap<Y.Map<unknown>>('records');
  const { snapshot, subscribe } = inYjs(doc, () => records.toJSON());
  const at = (i: number) => records.get(ids.at(i)[0]) as Y.Map<unknown>;
  const add = (i: number) => {
    ids.push([`id${i}`, '']);
    records.set(`id${i}`, yRecord(fieldsOf(i)));
  };
  const remove = (i: number) => records.delete(ids.take(i)[0]);
  return { fixture: { snapshot, subscribe, add, remove }, at, edit: (i: number) => at(i).set('edited', i) };
}

const timeOf = (i: number): Time => ({
  start: new Date(Date.UTC(2040, 0, 1, i)).toISOString(),
  end: new Date(Date.UTC(2040, 0, 1, i + 1)).toISOString(),
  timeZone: 'Europe/Berlin',
});

const pages = subject({
  name: 'pages',
  peerLimit: 10,
  peer: yjs,
  calls: {
    'Workspace.create': 'add',
    'Workspace.open': 'read',
    'Workspace.open by title': 'read',
    'Workspace.list': 'whole',
    'Workspace.subscribe': 'read',
    'PageHandle.text with a keystroke': 'edit',
    'PageHandle.toMarkdown': 'read',
    'DocumentHandle.toJSON': 'read',
    'DocumentHandle.title': 'read',
    'DocumentHandle.deleted': 'read',
    'DocumentHandle.subscribe': 'read',
    'DocumentHandle.delete': 'removal',
    'DocumentHandle.restore after a deletion': 'edit',
    'DocumentHandle.rename': 'edit',
  },
  async open(device, ids: Ids<Named>) {
    const workspace = await device.workspace();
    const at = (i: number) => workspace.open('page', ids.at(i)[0]);
    const add = (i: number) => {
      const page = workspace.create('page', `Page ${i}`, { folder: [`Folder ${i % 10}`] });
      page.text.insert(0, `The text of page ${i}.`);
      ids.push([page.id, page.title]);
    };
    const remove = (i: number) => workspace.open('page', ids.take(i)[0]).delete();
    return {
      snapshot: () => workspace.list(),
      subscribe: notify => workspace.subscribe(notify),
      add,
      remove,
      calls: {
        'Workspace.create': add,
        'Workspace.open': at,
        'Workspace.open by title': i => workspace.open('page', ids.at(i)[1]),
        'Workspace.list': () => workspace.list(),
        'Workspace.subscribe': () => workspace.subscribe(() => undefined)(),
        'PageHandle.text with a keystroke': i => at(i).text.insert(0, 'x'),
        'PageHandle.toMarkdown': i => at(i).toMarkdown(),
        'DocumentHandle.toJSON': i => at(i).toJSON(),
        'DocumentHandle.title': i => at(i).title,
        'DocumentHandle.deleted': i => at(i).deleted,
        'DocumentHandle.subscribe': i => at(i).subscribe(() => undefined)(),
        'DocumentHandle.delete': remove,
        'DocumentHandle.restore after a deletion': i => {
          const page = at(i);
          page.delete();
          page.restore();
        },
        'DocumentHandle.rename': i => at(i).rename(`Renamed ${i}`),
      },
    };
  },
  openPeer(doc, ids) {
    const fieldsOf = (i: number) => ({
      title: `Page ${i}`,
      folder: `Folder ${i % 10}`,
      text: new Y.Text(`The text of page ${i}.`),
    });
    const { fixture, at, edit } = yRecords(doc, ids, fieldsOf);
    const calls = {
      'Workspace.create': fixture.add,
      'Workspace.open': at,
      'Workspace.list': fixture.snapshot,
      'PageHandle.text with a keystroke': (i: number) => (at(i).get('text') as Y.Text).insert(0, 'x'),
      'DocumentHandle.toJSON': (i: number) => at(i).toJSON(),
      'DocumentHandle.delete': fixture.remove,
      'DocumentHandle.rename': edit,
    };
    return { ...fixture, calls };
  },
});

const cardOf = (i: number) => ({
  title: `Card ${i}`,
  tags: [`tag${i % 9}`],
  people: [`Person ${i % 7}`],
  due: '2040-01-02',
});

const board = subject({
  name: 'board',
  peerLimit: 10,
  snapshotLimit: { call: 'BoardHandle.updateCard', limit: 0.25 },
  peer: yjs,
  calls: {
    'BoardHandle.updateCard': 'edit',
    'BoardHandle.updateCard with tags and people': 'edit',
    'BoardHandle.addCard': 'add',
    'BoardHandle.deleteCard': 'removal',
    'BoardHandle.moveCard': 'edit',
    'BoardHandle.moveCard by title': 'edit',
    'BoardHandle.addComment': 'edit',
    'BoardHandle.renameColumn': 'edit',
    'BoardHandle.moveColumn': 'edit',
    'BoardHandle.addColumn with BoardHandle.deleteColumn': 'edit',
    'BoardHandle.updateCard with a value': 'edit',
    'BoardHandle.updateField': 'edit',
    'BoardHandle.moveField': 'edit',
    'BoardHandle.addField with BoardHandle.deleteField': 'edit',
    'DocumentHandle.toJSON of a board': 'whole',
    'BoardHandle.toMarkdown': 'whole',
    'BoardHandle.toCSV': 'whole',
  },
  async open(device, ids: Ids<Named>) {
    const handle = await documentOf(device, 'board');
    const add = (i: number) => ids.push([handle.addCard('To do', cardOf(i)), `Card ${i}`]);
    const remove = (i: number) => handle.deleteCard(ids.take(i)[0]);
    const done = handle.toJSON().columns[2]?.id ?? '';
    const fieldOf = (name: string) =>
      handle.toJSON().fields.find(one => one.name.startsWith(name))?.id ??
      handle.addField(name, { type: 'number' });
    const [count, weight] = [fieldOf('Count'), fieldOf('Weight')];
    return {
      ...inHandle(handle),
      add,
      remove,
      calls: {
        'BoardHandle.updateCard': i => handle.updateCard(ids.at(i)[0], { due: `${2041 + (i % 7001)}-01-02` }),
        'BoardHandle.updateCard with tags and people': i =>
          handle.updateCard(ids.at(i)[0], { tags: [`new${i}`], people: [`New ${i}`] }),
        'BoardHandle.addCard': add,
        'BoardHandle.deleteCard': remove,
        'BoardHandle.moveCard': i => handle.moveCard(ids.at(i)[0], 'Doing', 0),
        'BoardHandle.moveCard by title': i => handle.moveCard(ids.at(i)[1], 'To do', 0),
        'BoardHandle.addComment': i => handle.addComment(ids.at(i)[0], `Comment ${i}`),
        'BoardHandle.renameColumn': i => handle.renameColumn(done, `Done ${i}`),
        'BoardHandle.moveColumn': i => handle.moveColumn('To do', i % 3),
        'BoardHandle.addColumn with BoardHandle.deleteColumn': i =>
          handle.deleteColumn(handle.addColumn(`Column ${i}`)),
        'BoardHandle.updateCard with a value': i =>
          handle.updateCard(ids.at(i)[0], { values: { [count]: i } }),
        'BoardHandle.updateField': i => handle.updateField(weight, { name: `Weight ${i}` }),
        'BoardHandle.moveField': i => handle.moveField(weight, i % 2),
        'BoardHandle.addField with BoardHandle.deleteField': i =>
          handle.deleteField(handle.addField(`Field ${i}`)),
        'DocumentHandle.toJSON of a board': () => handle.toJSON(),
        'BoardHandle.toMarkdown': () => handle.toMarkdown(),
        'BoardHandle.toCSV': () => handle.toCSV(),
      },
    };
  },
  openPeer(doc, ids) {
    const { fixture, edit } = yRecords(doc, ids, i => ({ ...cardOf(i), column: 'To do' }));
    const calls = {
      'BoardHandle.updateCard': edit,
      'BoardHandle.addCard': fixture.add,
      'BoardHandle.deleteCard': fixture.remove,
      'BoardHandle.moveCard': edit,
      'BoardHandle.addComment': edit,
      'DocumentHandle.toJSON of a board': fixture.snapshot,
    };
    return { ...fixture, calls };
  },
});

const poll = subject({
  name: 'poll',
  peerLimit: 10,
  peer: yjs,
  calls: {
    'PollHandle.vote': 'edit',
    'PollHandle.vote by title': 'edit',
    'PollHandle.addAnswer': 'add',
    'PollHandle.deleteAnswer': 'removal',
    'PollHandle.renameAnswer': 'edit',
    'PollHandle.setRules': 'edit',
    'PollHandle.addAnswer with a time': 'add',
    'DocumentHandle.toJSON of a poll': 'whole',
    'PollHandle.toMarkdown': 'whole',
    'PollHandle.toCSV': 'whole',
  },
  async open(device, ids: Ids<Named>) {
    const handle = await documentOf(device, 'poll');
    const add = (i: number) => ids.push([handle.addAnswer(`Answer ${i}`), `Answer ${i}`]);
    const remove = (i: number) => handle.deleteAnswer(ids.take(i)[0]);
    return {
      ...inHandle(handle),
      add,
      remove,
      calls: {
        'PollHandle.vote': i => handle.vote(ids.at(i)[0]),
        'PollHandle.vote by title': i => handle.vote(ids.at(i)[1]),
        'PollHandle.addAnswer': add,
        'PollHandle.deleteAnswer': remove,
        'PollHandle.renameAnswer': i => handle.renameAnswer(ids.at(i)[0], `Renamed ${i}`),
        'PollHandle.setRules': i => handle.setRules({ several: i % 2 === 0 }),
        'PollHandle.addAnswer with a time': i => ids.push([handle.addAnswer('', timeOf(i)), '']),
        'DocumentHandle.toJSON of a poll': () => handle.toJSON(),
        'PollHandle.toMarkdown': () => handle.toMarkdown(),
        'PollHandle.toCSV': () => handle.toCSV(),
      },
    };
  },
  openPeer(doc, ids) {
    const { fixture, edit } = yRecords(doc, ids, i => ({ title: `Answer ${i}` }));
    const calls = {
      'PollHandle.vote': edit,
      'PollHandle.addAnswer': fixture.add,
      'PollHandle.deleteAnswer': fixture.remove,
      'PollHandle.renameAnswer': edit,
      'DocumentHandle.toJSON of a poll': fixture.snapshot,
    };
    return { ...fixture, calls };
  },
});

const tally = subject({
  name: 'tally',
  peerLimit: 10,
  peer: yjs,
  calls: { 'PollHandle.count': 'edit' },
  async open(device, ids: Ids<Named>) {
    const handle = await documentOf(device, 'poll');
    handle.setRules({ by: 'tally' });
    return {
      ...inHandle(handle),
      add: i => ids.push([handle.addAnswer(`Answer ${i}`), '']),
      remove: i => handle.deleteAnswer(ids.take(i)[0]),
      calls: { 'PollHandle.count': i => handle.count(ids.at(i)[0]) },
    };
  },
  openPeer(doc, ids) {
    const { fixture, edit } = yRecords(doc, ids, i => ({ title: `Answer ${i}` }));
    return { ...fixture, calls: { 'PollHandle.count': edit } };
  },
});

const sheet = subject({
  name: 'sheet',
  // A space decides 1,024 slots, and those that were requested count for ever.
  sizeMax: 800,
  hasStore: true,
  calls: {
    'SheetHandle.addSlot': 'add',
    'SheetHandle.deleteSlot': 'removal',
    'SheetHandle.renameSlot': 'edit',
    'SheetHandle.setLimit': 'edit',
    'SheetHandle.request with SheetHandle.cancel': 'wait',
    'SheetHandle.book with a cancellation': 'wait',
    'DocumentHandle.toJSON of a sheet': 'whole',
    'SheetHandle.toMarkdown': 'whole',
    'SheetHandle.toCSV': 'whole',
  },
  async open(device, ids: Ids<Named>) {
    const handle = await documentOf(device, 'bookings');
    const add = (i: number) => ids.push([handle.addSlot('Court', { time: timeOf(i) }), '']);
    const remove = (i: number) => handle.deleteSlot(ids.take(i)[0]);
    return {
      ...inHandle(handle),
      add,
      remove,
      calls: {
        'SheetHandle.addSlot': add,
        'SheetHandle.deleteSlot': remove,
        'SheetHandle.renameSlot': i => handle.renameSlot(ids.at(i)[0], `Renamed ${i}`),
        'SheetHandle.setLimit': i => handle.setLimit(1000 + i),
        'SheetHandle.request with SheetHandle.cancel': async i =>
          handle.cancel(await handle.request(ids.at(i)[0])),
        'SheetHandle.book with a cancellation': async i =>
          handle.cancel((await handle.book(ids.at(i)[0])).id),
        'DocumentHandle.toJSON of a sheet': () => handle.toJSON(),
        'SheetHandle.toMarkdown': () => handle.toMarkdown(),
        'SheetHandle.toCSV': () => handle.toCSV(),
      },
    };
  },
});

export const workspaceSubjects = [pages, board, poll, tally, sheet];
