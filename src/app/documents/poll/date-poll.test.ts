import { expect, test } from 'vitest';
import type { DocumentId } from '../../../base/ids.ts';
import { keyOf } from '../../../base/values.ts';
import { Directory } from '../../../workspace/model/people.ts';
import { selfOf } from '../../people/directory.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { twoDevices } from '../../testing/two-devices.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import {
  bestOf,
  readClosing,
  readRespondents,
  reply,
  setClosed,
  type Reply,
} from '../../../workspace/model/date-poll.ts';
import { addAnswer, readPoll, setSeveral, vote } from '../../../workspace/model/poll.ts';
import { declinesAll } from './outcome.ts';

const pollId = 'd'.repeat(32) as DocumentId;
const directory = new Directory();

function poll() {
  const devices = twoDevices();
  const keys: string[] = [];
  const apply = (session: SpaceSession, edit: Edit) => {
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
    say: (session: SpaceSession, ...given: Reply[]) =>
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
  expect(bestOf(answers, people()).map(({ title }) => title)).toEqual(['Tue']);
  expect(bestOf(answers, [])).toEqual([]);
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
  const reopen = apply(ana, setClosed(selfOf(ana), true, directory));
  expect(readClosing(document, people(), directory)).toEqual({ by: 'Ana', late: [] });
  say(bo, 'no');
  meet();
  expect(readClosing(document, people(), directory)).toEqual({ by: 'Ana', late: ['Bo'] });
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
