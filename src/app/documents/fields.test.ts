/** Walks the declared fields. A new one fails here until it has a sample that shows everywhere. */
import { expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { readBookings } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest } from '../../services/bookings/sheet-edits.ts';
import { joinWaitingList } from '../../services/bookings/waiting-list.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import { datedTitle, encodeSpan } from '../../base/time-span.ts';
import { keyOf } from '../../base/values.ts';
import { addCard, addColumn, assign, fillCard } from '../../workspace/model/board.ts';
import { addComment } from '../../workspace/model/card-comments.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { chooseWinner, readResult, reply, type Reply } from '../../workspace/model/date-poll.ts';
import { setValue, valueOf } from '../../workspace/model/edits.ts';
import { answerFields, cardFields, registerFields, slotFields } from '../../workspace/model/fields.ts';
import { Directory } from '../../workspace/model/people.ts';
import { addAnswer, count } from '../../workspace/model/poll.ts';
import { lostValueOf } from '../merge/lost-value.ts';
import { entriesFor } from '../merge/own-entries.ts';
import { News } from '../news/news.ts';
import { selfOf } from '../people/directory.ts';
import type { ContentSession } from '../session/space-session.ts';
import { twoDevices } from '../testing/two-devices.ts';
import * as board from './board/content.ts';
import * as bookings from './bookings/content.ts';
import { editingOf } from './editing.ts';
import type { Content } from './kind.ts';
import * as poll from './poll/content.ts';
import { mapSlotValues } from '../../services/bookings/slot-values.ts';

const id = 'b0'.repeat(16) as DocumentId;
const directory = new Directory();
const at = (hour: number) => ({
  startMs: hour * 3.6e6,
  endMs: (hour + 1) * 3.6e6,
  zone: 'UTC',
  isAllDay: false,
  label: '',
});
const contents = { board, poll, bookings };
const adders = {
  board: (document: Document) => addCard(document, addColumn(document, 'Jobs'), 'Oars')!,
  poll: (document: Document) => addAnswer(document, datedTitle(at(1)), at(1)),
  bookings: (document: Document) =>
    addSlotNode(document, { title: datedTitle(at(1)), when: at(1), kind: 'tickets', places: 37 }),
};
type Kind = keyof typeof adders;

function club(kind: Kind) {
  const { ana, bo, meet } = twoDevices();
  const news = new News(bo);
  bo.setProfile({ name: 'Boris', colour: 1 });
  let node!: OpId;
  ana.catalogue.transact(catalogue => addDocument(catalogue, id, kind, 'Club'));
  ana.valuesOf(id).transact(document => (node = adders[kind](document)));
  meet();
  const newsOfBo = () => {
    meet();
    news.scan();
    return news.entries.map(({ type }) => type);
  };
  return {
    ana,
    bo,
    meet,
    node,
    news,
    newsOfBo,
    on: (session: ContentSession) => editingOf(session, id, contents[kind].items),
  };
}

type Sample = readonly [
  RegExp,
  (document: Document, node: OpId, bo: ContentSession, ana: ContentSession) => unknown,
];
const card = (shown: RegExp, fields: object): Sample => [
  shown,
  (document, node) => fillCard(document, node, { note: '', tags: [], people: [], ...fields }),
];
const replied = (given: Reply): Sample => [
  /Boris/,
  (document, node, bo) => reply(selfOf(bo), keyOf(node), given, directory)(document),
];
const request = (document: Document, { deviceId }: ContentSession) => ({
  deviceId,
  who: 'Boris',
  colour: 1,
  wallMs: 1,
  place: 0,
  random: new Uint8Array(8),
  slot: readBookings(document, id).slots[0]!,
});
const samples: Record<string, Sample> = {
  Note: card(/varnish/, { note: 'varnish' }),
  Tags: card(/sea/, { tags: ['sea'] }),
  People: card(/Cleo/, { people: [{ name: 'Cleo', colour: 1 }] }),
  Due: card(/2038-01-02/, { due: '2038-01-02' }),
  Done: card(/done/i, { isDone: true }),
  Archived: card(/archived/i, { isArchived: true }),
  Comments: [
    /shed/,
    (document, node, bo) => addComment(node, { by: selfOf(bo), wallMs: 1, text: 'shed' })(document),
  ],
  Yes: replied('yes'),
  'If need be': replied('maybe'),
  No: replied('no'),
  Counted: [/-1/, (document, node) => [document.root.set('by', 'tally'), count(keyOf(node), -1)(document)]],
  Chosen: [
    /chosen/i,
    (document, node, bo) =>
      chooseWinner(selfOf(bo), keyOf(node), directory, { awaitsGuests: false })(document),
  ],
  ...mapSlotValues('label', ({ key }): Sample => [
    /jetty/,
    (document, node) => setValue({ tree: bookings.items.tree, id: node }, key, 'jetty')(document),
  ]),
  Places: [/37/, () => undefined],
  'Booked by': [
    /Boris/,
    (document, _node, bo, ana) => {
      const name = addRequest(document, request(document, bo));
      Object.assign(ana.group, {
        decisionOf: () => ({ type: 'confirmed', place: 1 }),
        owners: () => new Map([[1, name]]),
      });
    },
  ],
  'Requested by': [/Boris/, (document, _node, bo) => addRequest(document, request(document, bo))],
  'Waiting list': [
    /Boris/,
    (document, _node, bo) =>
      joinWaitingList(document, request(document, bo).slot, request(document, bo), new Uint8Array(7)),
  ],
};

test.each(
  Object.entries({ board: cardFields, poll: answerFields, bookings: slotFields }).flatMap(([kind, fields]) =>
    Object.keys(fields).map(label => [kind as Kind, label] as const),
  ),
)('%s: “%s” is searched, printed, exported, and described before and after deleting', (kind, label) => {
  const { ana, bo, meet, node, on, newsOfBo } = club(kind);
  const [shown, write] = samples[label]!;
  bo.valuesOf(id).transact(document => void write(document, node, bo, ana));
  meet();
  const content: Content = contents[kind];
  const outputs = {
    search: content.partsOf(ana, id).map(({ text }) => text),
    paper: content.asPaper?.(ana, id, '') ?? content.asMarkdown(ana, id, ''),
    markdown: content.asMarkdown(ana, id, ''),
    tables: content.asTables?.(ana, id),
    json: content.asJson(ana, id),
    review: content.items?.contents(ana, id, node),
  };
  for (const [name, output] of Object.entries(outputs)) expect(JSON.stringify(output), name).toMatch(shown);
  const isCommitment = shown.test('Boris');
  expect(on(ana).question(node, { title: '', text: '', yes: '', no: '' }) !== undefined).toBe(isCommitment);
  on(ana).remove([node]);
  expect(newsOfBo().includes('notice')).toBe(isCommitment);
});

const rivals: Record<string, (node: OpId) => readonly [Value, Value]> = {
  due: () => ['2038-01-01', '2038-01-02'],
  done: () => [true, false],
  archived: () => [true, false],
  when: () => [encodeSpan(at(2)), encodeSpan(at(3))],
  places: () => [40, 50],
  ...mapSlotValues('key', () => () => ['Jetty', 'Shed'] as const),
  limit: () => [1, 2],
  description: () => ['Indoors', 'Outdoors'],
  winner: node => [keyOf(node), ''],
};

test.each([...registerFields.keys()])(
  'a value of “%s” that lost a merge conflict is offered in Review',
  key => {
    const { ana, bo, meet, node, on } = club('poll');
    const target = ['limit', 'description', 'winner'].includes(key)
      ? undefined
      : { tree: poll.items.tree, id: node };
    const values = rivals[key]!(node);
    for (const [n, session] of [ana, bo].entries())
      if (key === 'when') on(session).retitle(node, datedTitle(at(2 + n)), values[n]);
      else on(session).apply(setValue(target, key, values[n]!));
    meet();
    const present = () => valueOf(bo.valuesOf(id).document, target, key);
    const winner = present();
    expect(entriesFor(bo)).toMatchObject([{ type: 'value' }]);
    lostValueOf(bo, entriesFor(bo)[0]!)?.restore(on(bo));
    expect([new Set([winner, present()]), entriesFor(bo)]).toEqual([new Set(values), []]);
  },
);

test('a new due date of one’s card is news, and is coming up', () => {
  const { ana, bo, node, on, newsOfBo } = club('board');
  on(bo).apply(assign(node, selfOf(bo), true, directory));
  on(ana).apply(setValue({ tree: board.items.tree, id: node }, 'due', '2038-01-02'));
  expect([newsOfBo(), board.upcoming(bo, id).length, board.upcoming(ana, id)]).toEqual([['changed'], 1, []]);
});

test('a date that two people added is one answer, with the replies of both', () => {
  const { ana, bo, meet, on } = club('poll');
  for (const [session, zone] of [
    [ana, 'UTC'],
    [bo, 'Asia/Tokyo'],
  ] as const) {
    const when = { ...at(5), zone };
    on(session).apply(document =>
      reply(selfOf(session), keyOf(addAnswer(document, datedTitle(when), when)), 'yes', directory)(document),
    );
  }
  meet();
  const answers = () => readResult(ana.valuesOf(id).document, directory).answers;
  expect(answers().map(({ voters }) => voters.length)).toEqual([0, 2]);
  for (const session of [ana, bo])
    on(session).apply(reply(selfOf(session), answers()[1]!.key, 'no', directory));
  meet();
  expect(answers()[1]?.voters).toEqual([]);
});
