/** The same edits are made in two worlds, of which one erases its history while two members are away. */
import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import { editKinds, editWith, fillWorkspace, shownBy } from '../../sim/year/marked-words.ts';
import { withPrograms, type Program } from '../../sim/year/programs.ts';
import type { SpaceDocument } from '../space-document.ts';
import { hasSecret, secret } from './spaces.testing.ts';

type Edit = (map: DocumentMap, n: number, document: SpaceDocument) => unknown;

const one = <Item>(items: readonly Item[], n: number): Item[] => items.slice(n % items.length).slice(0, 1);
const nodesOf = (map: DocumentMap, n: number) => one([...map.tree('tree').walk()], n).map(({ id }) => id);
const recordsOf = (document: SpaceDocument, n: number) => one(document.collection('records').toJSON(), n);

/** Each key has one kind, so that no edit is refused. */
const edits: Record<string, Edit> = {
  set: (map, n) => map.set('value', n),
  replace: (map, n) => map.set('object', { n, 'field 0': n }),
  field: (map, n) => map.map('object').set(`field ${n % 2}`, n),
  deleteField: (map, n) => map.map('object').delete(`field ${n % 2}`),
  count: (map, n) => map.counter('counter').add(n % 2 === 0 ? n : -n),
  grow: (map, n) => map.gCounter('grown').increment(n),
  insert: (map, n) => map.list('list').insert(n % (map.list('list').length + 1), n),
  overwrite: (map, n) => map.list('list').length > 0 && map.list('list').set(0, n),
  move: (map, n) => map.list('list').length > 0 && map.list('list').move(0, n % map.list('list').length),
  remove: map => map.list('list').length > 0 && map.list('list').delete(0),
  type: (map, n) => map.text('text').insert(n % (map.text('text').length + 1), String(n)),
  cut: map => map.text('text').length > 0 && map.text('text').delete(0, 1),
  add: (map, n) => map.orSet('set').add(n % 3),
  take: (map, n) => map.orSet('set').remove(n % 3),
  collect: (map, n) => map.gSet('all').add(n % 3),
  addOnce: (map, n) => map.twoPhaseSet('once').add(n % 5),
  takeOnce: (map, n) => map.twoPhaseSet('once').remove(n % 5),
  versions: (map, n) => map.mvRegister('versions').set(n),
  addNode: (map, n) => map.tree('tree').create({ parent: nodesOf(map, n)[0] ?? 'root', index: 0 }, { n }),
  setNode: (map, n) =>
    nodesOf(map, n).map(node => map.tree('tree').set(node, 'n', n % 3 > 0 ? n : undefined)),
  moveNode: (map, n) =>
    nodesOf(map, n).map(node => map.tree('tree').move(node, { parent: 'root', index: 0 })),
  deleteNode: (map, n) => nodesOf(map, n).map(node => map.tree('tree').delete(node)),
  addRecord: (_, n, document) => document.collection('records').add({ n }),
  editRecord: (_, n, document) =>
    recordsOf(document, n).map(({ id }) => document.collection('records').update(id, { n })),
  moveRecord: (_, n, document) =>
    recordsOf(document, n).map(({ id }) => document.collection('records').move(id, 0)),
  deleteRecord: (_, n, document) =>
    recordsOf(document, n).map(({ id }) => document.collection('records').delete(id)),
  deleteKey: (map, n) => one(map.keys(), n).map(key => map.delete(key)),
  deleteAll: (_, n, document) => n % 3 === 0 && document.map('root').delete('item'),
  undo: (_, __, document) => document.undo(),
};
/** A document uses one of these, so that edits meet. */
const groups = [
  /^(?:set|replace|field|deleteField|deleteKey|undo)$/,
  /Node|undo/,
  /Record|undo/,
  /^(?!.*(?:Node|Record))/,
].map(pattern => Object.keys(edits).filter(name => pattern.test(name)));

/**
 * Ana knows all that was done in the first two rounds. In the last, only `bringsBack` lets the others undo, and revive
 * nodes whose values they have not seen: that is what an erasure may change.
 */
function programsAfter(seed: number, count: number, erases: boolean, bringsBack = false): Promise<string[]> {
  return withPrograms(40, async (open, world) => {
    const random = new SeededRandom(seed);
    const spaces = [(await open('Ana')).space, (await open('Bo')).space, (await open('Cy')).space];
    const names = Array.from({ length: count }, (_, n) => String(n));
    await world.sleep(10_000);
    for (let round = 0; round < 3; round++) {
      for (const space of spaces) space.network.setOnline(false);
      for (let turn = 0; turn < 9; turn++) {
        const who = random.below(3);
        for (const [at, name] of names.entries()) {
          const group = groups[at % groups.length]!;
          const [kind, n] = [group[random.below(group.length)]!, 1 + random.below(100)];
          const isExcepted =
            kind === 'undo' ? who > 0 || group === groups[1] : who === 0 && /^(?:add|set)Node/.test(kind);
          const document = spaces[who]!.document(name);
          if (round < 2 || bringsBack || !isExcepted)
            edits[kind]!(document.map('root').map('item'), n, document);
        }
        await world.sleep(50);
      }
      if (round === 2 && erases) expect(await spaces[0]!.locks.eraseHistory('Ana')).toEqual({ ok: true });
      for (const space of spaces) space.network.setOnline(true);
      await world.sleep(15_000);
    }
    const [first, ...others] = spaces.map(space => names.map(name => space.document(name).toJSON()));
    expect(others).toEqual([first, first]);
    if (erases)
      expect(spaces.flatMap(space => names.filter(name => space.document(name).canUndo))).toEqual([]);
    // The ids of records are random.
    return first!.map(json => JSON.stringify(json).replace(/"id":"[0-9a-f]{16}"/g, ''));
  });
}

test.each([1])(
  '[ERASE25] an erasure changes no merge of any kind of value (seed %i)',
  { tags: 'rest' },
  async seed => {
    expect(await programsAfter(seed, 60, true)).toEqual(await programsAfter(seed, 60, false));
  },
);

test('[ERASE25] a concurrent undo of erased content shows no blank', { tags: 'rest' }, async () => {
  const shown = await programsAfter(3, 60, true, true);
  expect(shown.filter(json => /null|\\u0000|" | "| {2}/.test(json))).toEqual([]);
});

/** The absent member restores nothing, and makes no copies of what is erased meanwhile. */
const ordinaryEdits = editKinds.filter(kind => !/undo|restore/.test(kind));

test('[ERASE25] an erasure changes no merge of any kind of document', { tags: 'rest' }, async () => {
  const after = (erases: boolean) =>
    withPrograms(40, async (open, world) => {
      let words = 0;
      const word = () => `zebra${String(words++)}z`;
      const [ana, bo] = [await open('Ana'), await open('Bo')];
      fillWorkspace(ana, word);
      await world.sleep(10_000);
      for (const round of [0, 1]) {
        bo.space.network.setOnline(false);
        for (const program of [ana, bo])
          for (const kind of ordinaryEdits.filter(name => round > 0 || !/delete|cut|remove/.test(name))) {
            editWith(program, kind, round, word);
            await world.sleep(5);
          }
        if (round > 0 && erases) expect(await ana.space.locks.eraseHistory('Ana')).toEqual({ ok: true });
        bo.space.network.setOnline(true);
        await world.sleep(15_000);
      }
      expect(shownBy(bo)).toBe(shownBy(ana));
      return shownBy(ana).replace(/"id":"[0-9a-f]{16}"/g, '');
    });
  expect(await after(true)).toBe(await after(false));
});

test(
  '[ERASE25] a card that an absent member has moved out of a deleted column keeps all that was not deleted',
  { tags: 'rest' },
  () =>
    withPrograms(40, async (open, world) => {
      const [ana, bo] = [await open('Ana'), await open('Bo')];
      const board = ana.workspace.create('board', 'Jobs');
      const [gone, kept] = [board.addColumn('Gone'), board.addColumn('Kept')];
      const [whole, edited] = [secret, 'Edited'].map(title => {
        const card = board.addCard(gone, { title, tags: [`${title} tag`] });
        board.updateCard(card, { note: `${title} note` });
        board.addComment(card, `${title} comment`);
        return card;
      }) as [string, string];
      await world.sleep(10_000);
      bo.space.network.setOnline(false);
      board.updateCard(edited, { note: 'note', tags: [] });
      board.deleteColumn(gone);
      await world.sleep(100);
      for (const card of [edited, whole]) bo.workspace.open('board', 'Jobs').moveCard(card, kept, 0);
      expect(await ana.space.locks.eraseHistory('Ana')).toEqual({ ok: true });
      expect(await hasSecret(ana.space)).toBe(false);
      bo.space.network.setOnline(true);
      await world.sleep(15_000);
      const cardsOf = ({ workspace }: Program) =>
        workspace
          .open('board', 'Jobs')
          .toJSON()
          .columns.flatMap(({ cards }) => cards);
      expect(cardsOf(bo)).toEqual(cardsOf(ana));
      expect(cardsOf(ana)).toMatchObject([
        {
          title: secret,
          note: `${secret} note`,
          tags: [`${secret} tag`],
          comments: [{ text: `${secret} comment` }],
        },
        { title: 'Edited', note: '', tags: [], comments: [{ text: 'Edited comment' }] },
      ]);
    }),
);
