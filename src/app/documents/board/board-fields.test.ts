/** A board's own fields on real replicas: merges, Review, moves and copies. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DocumentId } from '../../../base/ids.ts';
import { keyOf } from '../../../base/values.ts';
import type { OpId } from '../../../crdt/context.ts';
import type { Value } from '../../../crdt/value.ts';
import { addCard, beginTable, boardTree, readBoard, setCardValue } from '../../../workspace/model/board.ts';
import {
  addField,
  changeField,
  fieldsTree,
  isBuiltIn,
  moveField,
  newFieldId,
  readFields,
  type Field,
} from '../../../workspace/model/board-fields.ts';
import { contentOf } from '../../../workspace/model/card-moves.ts';
import { addDocument } from '../../../workspace/model/catalogue.ts';
import { fieldTypes, type FieldType } from '../../../workspace/model/cells.ts';
import { Directory } from '../../../workspace/model/people.ts';
import { lostValueOf } from '../../merge/lost-value.ts';
import { entriesFor } from '../../merge/own-entries.ts';
import type { ContentSession } from '../../session/space-session.ts';
import { threeDevices } from '../../testing/three-devices.ts';
import { twoDevices } from '../../testing/two-devices.ts';
import { writeContent } from '../document-writer.ts';
import { editingOf, type Editing } from '../editing.ts';
import { readDocument } from '../exported-data.ts';
import type { BoardContent } from '../incoming.ts';
import * as board from './content.ts';
import { moveToBoard } from './move-to-board.ts';
import { enterValue, tableFieldOf } from './table-field.ts';

const [id, otherId] = ['b0', 'c0'].map(start => start.repeat(16)) as [DocumentId, DocumentId];
const on = (session: ContentSession) => editingOf(session, id, board.items);
const documentOf = (session: ContentSession, which = id) => session.valuesOf(which).document;
const ownFields = (session: ContentSession, which = id): Field[] =>
  readFields(documentOf(session, which)).filter(field => !isBuiltIn(field));
const cardsOf = (session: ContentSession, which = id) =>
  readBoard(documentOf(session, which)).columns.flatMap(({ cards }) => cards);
const rowsOf = (session: ContentSession, which = id) => {
  const [{ head, rows } = { head: [], rows: [] }] = board.asTables(session, which);
  return [head, ...rows];
};

function addTable(
  session: ContentSession,
  which: DocumentId,
  fields: Record<string, FieldType>,
  titles: string[] = [],
) {
  session.catalogue.transact(catalogue => addDocument(catalogue, which, 'board', 'Sightings'));
  session.valuesOf(which).transact(document => {
    beginTable(document, ['Rows']);
    for (const [name, type] of Object.entries(fields)) addField(document, { id: newFieldId(), name, type });
    for (const title of titles) addCard(document, document.tree(boardTree).children()[0]!, title);
  });
}

function survey() {
  const devices = twoDevices();
  const { ana } = devices;
  addTable(ana, id, { Count: 'number', Site: 'choice', Photo: 'file' }, ['Curlew']);
  devices.meet();
  const [count, site, photo] = ownFields(ana) as [Field, Field, Field];
  const card = cardsOf(ana)[0]!.id;
  const set = (session: ContentSession, field: Field, value: Value) =>
    on(session).apply(setCardValue(card, field.key, value));
  return { ...devices, count, site, photo, card, set };
}

const steps = fc.array(
  fc.record({
    device: fc.nat(2),
    action: fc.constantFrom(
      ...(['write', 'write', 'write', 'write', 'write', 'clear', 'meet', 'meet'] as const),
      ...([
        'addField',
        'retype',
        'rename',
        'move',
        'deleteField',
        'addCard',
        'deleteCard',
        'restore',
      ] as const),
    ),
    first: fc.nat(5),
    second: fc.nat(6),
  }),
  { minLength: 10, maxLength: 40 },
);

test(
  'among three devices with partitions, no value is lost without an entry in Review',
  { tags: 'rest', timeout: 120_000 },
  async () => {
    await fc.assert(
      fc.property(steps, all => {
        const { sessions, meet } = threeDevices();
        const ana = sessions[0]!;
        addTable(ana, id, { A: 'number', B: 'text' }, ['One', 'Two']);
        meet(0, 1, 2);
        /** By their JSON: the values that nobody has replaced or deleted while seeing them. */
        const owed = new Map<string, { card: OpId; field: Field }>();
        for (const [n, { device, action, first, second }] of all.entries()) {
          const session = sessions[device]!;
          const [editing, fields, cards] = [on(session), ownFields(session), cardsOf(session)];
          const [field, card] = [fields[first % fields.length], cards[second % cards.length]?.id];
          const tree = documentOf(session).tree(boardTree);
          const giveUp = (one: OpId, { key }: Field) => owed.delete(JSON.stringify(tree.get(one, key)));
          if (action === 'meet') meet(device, (device + 1 + (first % 2)) % 3);
          else if (action === 'addField')
            editing.add(now => addField(now, { id: newFieldId(), name: 'C', type: 'date' }));
          else if (action === 'addCard') editing.add(now => addCard(now, tree.children()[0]!, 'More'));
          else if (action === 'restore')
            editing
              .deleted()
              .slice(first % 2)
              .slice(0, 1)
              .forEach(node => editing.restore(node));
          else if (field === undefined || card === undefined) continue;
          else if (action === 'retype') editing.apply(changeField(field.id, { type: fieldTypes[second]! }));
          else if (action === 'rename') editing.apply(changeField(field.id, { name: `Name ${String(n)}` }));
          else if (action === 'move') editing.apply(moveField(field.id, fields[second]?.id));
          else if (action === 'deleteField') {
            for (const one of cards) giveUp(one.id, field);
            editing.remove(field.nodes);
          } else if (action === 'deleteCard') {
            for (const one of fields) giveUp(card, one);
            editing.remove([card]);
          } else {
            const photo = ['image.jpg', `peerloom:${String(n).padStart(32, '0')}`];
            const value =
              action === 'clear' ? null : [n + 1, `Text ${String(n + 100)}`, photo][(first + second) % 3]!;
            giveUp(card, field);
            editing.apply(setCardValue(card, field.key, value));
            if (value !== null) owed.set(JSON.stringify(value), { card, field });
          }
        }
        meet(0, 1, 2);
        meet(0, 1, 2);
        for (const session of sessions) {
          expect(rowsOf(session)).toEqual(rowsOf(ana));
          const entries = entriesFor(session);
          const lost = entries.flatMap(({ type, text }) =>
            type === 'value' ? JSON.stringify((JSON.parse(text) as Value[])[1]) : [],
          );
          const offered = entries.flatMap(({ type, target }) =>
            type === 'deletion' && target.node ? keyOf(target.node.id) : [],
          );
          const [cards, fields] = [documentOf(session).tree(boardTree), documentOf(session).tree(fieldsTree)];
          for (const [value, { card, field }] of owed) {
            const deleted = [
              cards.isDeleted(card) ? card : [],
              field.nodes.filter(node => fields.isDeleted(node)),
            ].flat();
            const isStored = JSON.stringify(cards.get(card, field.key)) === value;
            const isReachable = deleted.length === 0 || deleted.some(node => offered.includes(keyOf(node)));
            expect(lost.includes(value) || (isStored && isReachable), value).toBe(true);
          }
        }
      }),
      { numRuns: 25 },
    );
  },
);

test('of two values of one cell the loser is in Review, by its field’s name, and can be restored', () => {
  const { ana, bo, meet, count, set } = survey();
  set(ana, count, 1240);
  set(bo, count, 0);
  meet();
  const lost = lostValueOf(bo, entriesFor(bo)[0]!)!;
  expect([lost.fieldName, [lost.lost, lost.now].sort()]).toEqual(['Count', ['0', '1,240']]);
  lost.restore(on(bo));
  expect([rowsOf(bo)[1]![1], entriesFor(bo)]).toEqual([Number(lost.lost.replace(',', '')), []]);
});

test('a value that arrives while a person types in its cell goes to Review', () => {
  const { ana, bo, meet, count, card, set } = survey();
  set(bo, count, 65);
  meet();
  const editing = on(ana) as Editing;
  enterValue(editing, tableFieldOf(editing, count, new Directory()), card, { value: 56, seen: undefined });
  expect(lostValueOf(ana, entriesFor(ana)[0]!)).toMatchObject({ lost: '65', now: '56' });
  expect(entriesFor(ana)[0]?.author).toBe(bo.deviceId);
});

test('a field that is deleted while somebody fills it in is in Review, and comes back with its values', () => {
  const { ana, bo, meet, count, set } = survey();
  on(ana).remove(count.nodes);
  set(bo, count, 7);
  meet();
  expect([rowsOf(ana)[0], entriesFor(ana).map(({ type }) => type)]).toEqual([
    ['Title', 'Site', 'Photo'],
    ['deletion'],
  ]);
  expect(board.items.contents(ana, id, count.nodes[0]!)).toEqual(['A field with 1 value']);
  on(ana).restore(count.nodes[0]!);
  expect([rowsOf(ana)[1], entriesFor(ana)]).toEqual([['Curlew', 7, '', ''], []]);
});

test('choices that two people add are all kept, and undo takes back only one’s own', () => {
  const { ana, bo, meet, site } = survey();
  on(ana).apply(changeField(site.id, { choices: ['Sluice'] }));
  on(bo).apply(changeField(site.id, { choices: ['Saltings'] }));
  meet();
  expect(ownFields(ana)[1]?.choices.toSorted()).toEqual(['Saltings', 'Sluice']);
  on(ana).revert('undo');
  expect(ownFields(ana)[1]?.choices).toEqual(['Saltings']);
});

test('a card that two people move brings every value, and makes each missing field once', () => {
  const { ana, bo, meet, count, site, card, set } = survey();
  const plainHash = contentOf(ana, { documentId: id, id: card }).hash;
  // As 2.0.0 computes it for a card with only this title.
  expect(plainHash).toBe('0b17d8c143a329c1');
  addTable(ana, otherId, { site: 'text' });
  set(ana, count, 7);
  set(ana, site, 'Sluice');
  meet();
  expect(contentOf(ana, { documentId: id, id: card }).hash).not.toBe(plainHash);
  for (const session of [ana, bo]) moveToBoard(session, { documentId: id, id: card }, otherId);
  meet();
  expect([rowsOf(bo, otherId), entriesFor(bo)]).toEqual([
    [
      ['Title', 'site', 'Count'],
      ['Curlew', 'Sluice', 7],
    ],
    [],
  ]);
});

test('a copy, and an export as JSON, have the fields and every value, and search finds them', async () => {
  const { ana, count, site, photo, set } = survey();
  on(ana).apply(changeField('title', { name: 'Species' }));
  on(ana).apply(changeField(site.id, { choices: ['Sluice', 'Saltings'] }));
  set(ana, count, 'about 50');
  set(ana, site, 'Sluice');
  set(ana, photo, ['ring.pdf', `peerloom:file/${'ab'.repeat(32)}`]);
  const withoutKeys = (which: DocumentId) =>
    JSON.stringify(board.asJson(ana, which), (key, value: unknown) => (key === 'key' ? undefined : value));
  board.copy(ana, id, otherId);
  const imported = 'd0'.repeat(16) as DocumentId;
  const [read] = readDocument({ kind: 'board', ...(JSON.parse(withoutKeys(id)) as object) });
  await writeContent(ana, imported, read!.content as BoardContent);
  expect([withoutKeys(otherId), withoutKeys(imported)]).toEqual([withoutKeys(id), withoutKeys(id)]);
  expect(board.partsOf(ana, id).map(({ text }) => text)).toEqual(['Curlew · about 50 · Sluice · ring.pdf']);
  expect(board.asMarkdown(ana, id, 'Sightings')).toContain(
    '| Curlew | about 50 | Sluice | [ring.pdf](peerloom:file/abab',
  );
});
