/**
 * Edits of every kind of document and value. Each writes new **marked** words, such as `zebra12z`, or deletes or
 * restores some, so that a search of a disk shows what it has got.
 */
import { nobleCrypto } from '../../base/crypto.ts';
import { catalogueIdOf, type DocumentId } from '../../base/ids.ts';
import type { DocumentKind } from '../../base/document-kinds.ts';
import { bookFor } from '../../guests/members/on-behalf.ts';
import { readBookings, type Decisions } from '../../services/bookings/booking-sheet.ts';
import type { Program } from './programs.ts';

type Word = () => string;
type Edit = (
  program: Program,
  one: <Item>(items: readonly Item[]) => Item | undefined,
  word: Word,
) => unknown;

export const markedIn = (text: string): string[] => [...new Set(text.match(/zebra\d+z/g))];

const data = ({ space }: Program) => space.document('data');
const first = <Kind extends 'board' | 'poll' | 'bookings'>({ workspace }: Program, kind: Kind) =>
  workspace.open(kind, workspace.list().find(entry => entry.kind === kind)?.id ?? '');
const cardsOf = (program: Program) =>
  first(program, 'board')
    .toJSON()
    .columns.flatMap(({ cards }) => cards);
const fieldsOf = (program: Program) => first(program, 'board').toJSON().fields;
const pagesOf = ({ workspace }: Program) =>
  workspace.list().flatMap(({ kind, id }) => (kind === 'page' ? workspace.open(kind, id) : []));
const catalogueOf = ({ space: { runtime } }: Program) =>
  runtime.documents.valuesOf(catalogueIdOf(nobleCrypto, runtime.spaceId));
/** Calls `edit` if there is such an item. */
const on = <Item>(item: Item | undefined, edit: (item: Item) => unknown): unknown =>
  item === undefined ? undefined : edit(item);

/** Enters a guest's request with a private reply, and returns its id. */
export function enterReply(program: Program, slotId: string, text: string): string {
  const { runtime } = program.space;
  const documentId = first(program, 'bookings').id as DocumentId;
  const values = runtime.documents.valuesOf(documentId);
  const { document } = values;
  const transact = (edit: () => unknown) => values.transact(() => void edit());
  const target = {
    kind: 'bookings',
    documentId,
    document,
    transact,
    decisions: noDecisions,
    nowMs: runtime.platform.clock.wallMs(),
  } as const;
  const entry = { name: 'Guest', by: runtime.replica.deviceId, random: runtime.platform.randomBytes(20) };
  const slot = readBookings(document, documentId).slots.find(({ key }) => key === slotId);
  return (slot && bookFor(target, entry, slot, 0, { text, isShared: false })) ?? '';
}
const noDecisions: Decisions = { decisionOf: () => undefined, owners: () => new Map() };

/** No reader may ever have a word that begins so. */
export const privateMark = 'private reply';

const editsByKind = {
  page: {
    type: ({ space: { page } }, _, word) => page.insert(page.length, `${word()} `),
    cut: ({ space: { page } }, one) =>
      on(one(markedIn(page.toString())), word => page.delete(page.toString().indexOf(word), word.length)),
    undoText: ({ space }) => space.page.undo(),
    addPage: ({ workspace }, _, word) => workspace.create('page', 'Page').text.set(`${word()}\n\n${word()}`),
    editPage: (program, one, word) =>
      on(one(pagesOf(program)), ({ text }) => text.insert(text.length, ` ${word()}`)),
    deletePage: (program, one) => on(one(pagesOf(program).slice(1)), page => page.delete()),
    restorePage: (program, one) =>
      catalogueOf(program).transact(catalogue => {
        const entries = catalogue.map('documents');
        const trash = entries.keys().filter(id => entries.map(id).get('removed') === true);
        on(one(trash), id => entries.map(id).set('removed', false));
      }),
  },
  board: {
    addCard: (program, _, word) => {
      const board = first(program, 'board');
      const column = board.toJSON().columns[0]?.id ?? '';
      board.addComment(board.addCard(column, { title: word(), note: word(), tags: [word()] }), word());
    },
    editCard: (program, one, word) =>
      on(one(cardsOf(program)), ({ id }) =>
        first(program, 'board').updateCard(id, { title: word(), note: word() }),
      ),
    deleteCard: (program, one) =>
      on(one(cardsOf(program)), ({ id }) => first(program, 'board').deleteCard(id)),
    addBoardField: (program, _, word) => {
      const board = first(program, 'board');
      const field = board.addField(word(), { type: 'choice', choices: [word()] });
      for (const { id } of cardsOf(program).slice(-2)) board.updateCard(id, { values: { [field]: word() } });
    },
    editCardCell: (program, one, word) =>
      on(one(cardsOf(program)), ({ id }) =>
        on(one(fieldsOf(program)), field =>
          first(program, 'board').updateCard(id, { values: { [field.id]: word() } }),
        ),
      ),
    deleteBoardField: (program, one) =>
      on(one(fieldsOf(program)), ({ id }) => first(program, 'board').deleteField(id)),
    restoreBoardField: (program, one) =>
      program.space.runtime.documents
        .valuesOf(first(program, 'board').id as DocumentId)
        .transact(document => {
          const tree = document.tree('fields');
          on(one(tree.children('trash')), node => tree.move(node, { parent: 'root', index: 0 }));
        }),
    restoreCard: (program, one) =>
      program.space.runtime.documents
        .valuesOf(first(program, 'board').id as DocumentId)
        .transact(document => {
          const name = document.keys().find(key => document.root.kinds(key).includes('tree')) ?? '';
          const tree = document.tree(name);
          const [parent] = tree.children();
          on(one(tree.children('trash')), node => parent && tree.move(node, { parent, index: 0 }));
        }),
  },
  poll: {
    addAnswer: (program, _, word) => first(program, 'poll').vote(first(program, 'poll').addAnswer(word())),
    renameAnswer: (program, one, word) =>
      on(one(first(program, 'poll').toJSON().answers), ({ id }) =>
        first(program, 'poll').renameAnswer(id, word()),
      ),
    deleteAnswer: (program, one) =>
      on(one(first(program, 'poll').toJSON().answers), ({ id }) => first(program, 'poll').deleteAnswer(id)),
  },
  bookings: {
    addSlot: (program, _, word) => first(program, 'bookings').addSlot(word()),
    deleteSlot: (program, one) =>
      on(one(first(program, 'bookings').toJSON().slots), ({ id }) =>
        first(program, 'bookings').deleteSlot(id),
      ),
    addReply: (program, one) =>
      on(one(first(program, 'bookings').toJSON().slots), ({ id }) => enterReply(program, id, privateMark)),
  },
} satisfies Record<DocumentKind, Record<string, Edit>>;

const edits = {
  ...editsByKind.page,
  ...editsByKind.board,
  ...editsByKind.poll,
  ...editsByKind.bookings,
  setKey: (program, _, word) =>
    data(program)
      .map('members')
      .set(word(), { phone: word(), [word()]: 1 }),
  replaceValue: (program, one, word) =>
    on(one(data(program).map('members').keys()), key =>
      data(program).map('members').set(key, { phone: word() }),
    ),
  setField: (program, one, word) =>
    on(one(data(program).map('members').keys()), key =>
      data(program).map('members').map(key).set('phone', word()),
    ),
  deleteField: (program, one) =>
    on(one(data(program).map('members').keys()), key => {
      const member = data(program).map('members').map(key);
      on(one(member.keys()), field => member.delete(field));
    }),
  deleteKey: (program, one) =>
    on(one(data(program).map('members').keys()), key => data(program).map('members').delete(key)),
  fillKinds: (program, _, word) => {
    const kinds = data(program).map('kinds').map(word());
    kinds.text('text').insert(0, word());
    kinds.list('list').push(word());
    kinds.orSet('or-set').add(word());
    kinds.gSet('g-set').add(word());
    kinds.mvRegister('mv-register').set(word());
    kinds.counter(word()).add(1);
  },
  editKinds: (program, one, word) =>
    on(one(data(program).map('kinds').keys()), key =>
      data(program).map('kinds').map(key).text('text').insert(0, `${word()} `),
    ),
  deleteKinds: (program, one) =>
    on(one(data(program).map('kinds').keys()), key => data(program).map('kinds').delete(key)),
  addNode: (program, _, word) =>
    data(program)
      .tree('tree')
      .create({ parent: 'root', index: 0 }, { [word()]: word(), [word()]: 1 }),
  removeNode: (program, one) =>
    on(one(data(program).tree('tree').children()), node => data(program).tree('tree').delete(node)),
  removeNodeKey: (program, one) => {
    const tree = data(program).tree('tree');
    on(one(tree.children()), node => on(one([...tree.values(node).keys()]), key => tree.set(node, key)));
  },
  addMembers: (program, _, word) => {
    data(program).list('list').push(word());
    data(program).set('set').add(word());
    data(program).map('sets').twoPhaseSet('2p-set').add(word());
  },
  removeMembers: (program, one) => {
    const [list, set] = [data(program).list('list'), data(program).set('set')];
    const twoPhase = data(program).map('sets').twoPhaseSet('2p-set');
    if (list.length > 0) list.delete(0);
    on(one(set.values()), value => set.remove(value));
    on(one(twoPhase.values()), value => twoPhase.remove(value));
  },
  addRecord: (program, _, word) => data(program).collection('records').add({ title: word() }),
  ensureRecord: (program, _, word) => data(program).collection('records').ensure(word(), { title: word() }),
  retypeRecord: (program, one, word) => {
    const records = data(program).collection('records', { texts: ['title'] });
    on(one(records.toJSON()), ({ id }) => records.update(id, { title: word() }));
  },
  deleteRecord: (program, one) =>
    on(one(data(program).collection('records').toJSON()), ({ id }) =>
      data(program).collection('records').delete(id),
    ),
  undo: program => data(program).undo(),
} satisfies Record<string, Edit>;

export type EditKind = keyof typeof edits;
export const editKinds = Object.keys(edits) as EditKind[];

export function editWith(program: Program, kind: EditKind, choice: number, word: Word): void {
  // It has just joined, or is behind an erasure.
  if (program.workspace.list().filter(entry => entry.kind !== 'page').length < 3) return;
  edits[kind](program, items => items[choice % items.length], word);
}

/** Writes two of everything, and deletes one of each. */
export function fillWorkspace(program: Program, word: Word): void {
  program.workspace.create('board', 'Board').addColumn('Open');
  program.workspace.create('poll', 'Poll');
  program.workspace.create('bookings', 'Sheet');
  const all = (pattern: RegExp): void => {
    for (const kind of editKinds.filter(one => pattern.test(one))) editWith(program, kind, 0, word);
  };
  for (let round = 0; round < 3; round++) all(/^(?:type|add|setKey|fill)/);
  all(/^(?:cut|delete(?!Field)|remove)/);
  all(/^(?:rename|setField|editCard|deleteField)/);
}

/** All that a screen or a program shows. */
export function shownBy(program: Program): string {
  const { space, workspace } = program;
  const documents = workspace
    .list()
    .map(({ kind, id }) => (kind === 'unknown' ? '' : workspace.open(kind, id).toMarkdown()));
  const hasBoard = workspace.list().some(({ kind }) => kind === 'board');
  const [cards, fields] = hasBoard ? [cardsOf(program), fieldsOf(program)] : [[], []];
  const comments = cards.map(({ comments: some }) => some.map(({ text }) => text));
  return JSON.stringify([
    space.page.toString(),
    documents,
    comments,
    fields.map(({ name, choices }) => [name, choices]),
    data(program).toJSON(),
  ]);
}
