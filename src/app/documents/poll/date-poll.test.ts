import { expect, test } from 'vitest';
import type { DocumentId } from '../../../base/ids.ts';
import { keyOf } from '../../../base/values.ts';
import { Directory } from '../../../workspace/model/people.ts';
import { selfOf } from '../../people/directory.ts';
import type { ContentSession } from '../../session/space-session.ts';
import { twoDevices } from '../../testing/two-devices.ts';
import { trashNode, type Edit } from '../../../workspace/model/edits.ts';
import {
  bestOf,
  isWinnerDeleted,
  readClosing,
  readRespondents,
  readResult,
  reply,
  setClosed,
  type Reply,
} from '../../../workspace/model/date-poll.ts';
import { addAnswer, pollTree, readPoll, setSeveral, vote } from '../../../workspace/model/poll.ts';
import { declinesAll } from './outcome.ts';
import { addComment } from '../../../workspace/model/card-comments.ts';
import { asJson, asMarkdown } from './content.ts';
import { readDocument } from '../exported-data.ts';

const pollId = 'd'.repeat(32) as DocumentId;
const directory = new Directory();

function poll() {
  const devices = twoDevices();
  const keys: string[] = [];
  const apply = (session: ContentSession, edit: Edit) => {
    let inverse: Edit | undefined;
    session.valuesOf(pollId).transact(document => (inverse = edit(document)));
    return inverse;
  };
  devices.ana.valuesOf(pollId).transact(document => {
    setSeveral(document, true);
    for (const title of ['Mon', 'Tue', 'Wed']) keys.push(keyOf(addAnswer(document, title)));
  });
  devices.meet();
  const { document } = devices.ana.valuesOf(pollId);
  const people = () => readRespondents(document, directory);
  return {
    ...devices,
    apply,
    keys,
    document,
    people,
    say: (session: ContentSession, ...given: Reply[]) =>
      given.map((one, at) => apply(session, reply(selfOf(session), keys[at]!, one, directory))),
    grid: () => people().map(({ name, replies }) => [name, ...keys.map(key => replies.get(key))]),
  };
}

test('replies given while apart merge, and older versions count each yes as a vote', () => {
  const { ana, bo, meet, say, grid, document, people } = poll();
  say(ana, 'yes', 'yes', 'maybe');
  say(bo, 'no', 'maybe', 'maybe');
  meet();
  expect(grid()).toEqual([
    ['Ana', 'yes', 'yes', 'maybe'],
    ['Bo', 'no', 'maybe', 'maybe'],
  ]);
  const { answers } = readPoll(document);
  expect(answers.map(({ voters }) => voters.length)).toEqual([1, 1, 0]);
  expect(bestOf(answers, people(), 0).map(({ title }) => title)).toEqual(['Tue']);
  expect(bestOf(answers, [], 0)).toEqual([]);
});

test('a changed reply can be undone, and a vote from an older tab outranks a no', () => {
  const { ana, say, grid, apply, keys } = poll();
  say(ana, 'yes', 'no');
  apply(ana, say(ana, 'maybe')[0]!);
  apply(ana, vote(selfOf(ana), keys[1]!));
  expect(grid()).toEqual([['Ana', 'yes', 'yes', undefined]]);
});

test('a reply that races with closing counts, and the poll says that it came late', () => {
  const { ana, bo, meet, say, apply, document, people } = poll();
  say(ana, 'yes');
  const reopen = apply(ana, setClosed(selfOf(ana), true, directory, { awaitsGuests: false }));
  expect(readClosing(document, people(), directory)).toMatchObject({ by: 'Ana', late: [] });
  say(bo, 'no');
  meet();
  expect(readClosing(document, people(), directory)).toMatchObject({ by: 'Ana', late: ['Bo'] });
  apply(ana, reopen!);
  expect(readClosing(document, people(), directory)).toBeUndefined();
});

test('"None of these" leaves out a person who can come if need be', () => {
  const { ana, bo, meet, say, people } = poll();
  say(ana, 'no', 'maybe', 'no');
  say(bo, 'no', 'no', 'no');
  meet();
  expect(people().filter(declinesAll)).toMatchObject([{ deviceId: bo.deviceId }]);
});

function datedPoll(...replies: Reply[]) {
  const { ana, apply } = poll();
  const { document } = ana.valuesOf(pollId);
  ana.valuesOf(pollId).transact(() => {
    for (const [at, given] of replies.entries()) {
      const when = { startMs: 1000 * (at + 1), endMs: 1000 * (at + 1) + 500, zone: 'UTC', isAllDay: false };
      reply(selfOf(ana), keyOf(addAnswer(document, `Day ${at + 1}`, when)), given, directory)(document);
    }
  });
  return {
    document,
    apply: (edit: Edit) => apply(ana, edit),
    close: (atMs: number, isClosed = true) =>
      apply(ana, setClosed(selfOf(ana), isClosed, directory, { awaitsGuests: false, atMs })),
    winner: () => readResult(document, directory).winner?.title,
  };
}

test('a date that is over is not the best, and closing stores the winner among the others', () => {
  const { document, close, winner, apply } = datedPoll('yes', 'maybe');
  const { answers, people } = readResult(document, directory);
  expect([1499, 1500, 2500].map(atMs => bestOf(answers, people, atMs).map(({ title }) => title))).toEqual([
    ['Day 1'],
    ['Day 2'],
    [],
  ]);
  close(1500);
  expect([winner(), document.root.get('winner')]).toEqual(['Day 2', answers.at(-1)!.key]);
  const undo = close(9000, false)!;
  expect(winner()).toBeUndefined();
  apply(undo);
  expect(winner()).toBe('Day 2');
});

test('a tie among the coming dates has no winner, although a past date has more votes', () => {
  const { close, winner } = datedPoll('yes', 'maybe', 'maybe');
  close(1500);
  expect(winner()).toBeUndefined();
});

test('a poll that an earlier version closed keeps its result', () => {
  const { apply, winner } = datedPoll('yes', 'maybe');
  apply(({ root }) => void root.set('closed', [['Ana', 1]]));
  expect(winner()).toBe('Day 1');
});

test('a chosen date that is deleted has no successor until somebody chooses one', () => {
  const { document, close, winner, apply } = datedPoll('yes', 'maybe');
  close(0);
  const { id } = readResult(document, directory).winner!;
  apply(() => void trashNode(document.tree(pollTree), id, selfOf(twoDevices().ana)));
  expect([winner(), isWinnerDeleted(document, readResult(document, directory))]).toEqual([undefined, true]);
});

test('comments written while apart are all kept, exported and read back', () => {
  const { ana, bo, meet, apply } = poll();
  apply(ana, addComment('poll', { by: selfOf(ana), wallMs: 1, text: '# Evenings' }));
  apply(bo, addComment('poll', { by: selfOf(bo), wallMs: 2, text: 'Not Monday' }));
  meet();
  expect(asMarkdown(bo, pollId, 'When?')).toContain('\nBo: Not Monday\n');
  const [read] = readDocument({ kind: 'poll', title: 'When?', ...asJson(bo, pollId) });
  expect(read?.content).toHaveProperty(
    'comments',
    expect.arrayContaining([
      { name: 'Ana', wallMs: 1, text: '# Evenings' },
      { name: 'Bo', wallMs: 2, text: 'Not Monday' },
    ]),
  );
});
