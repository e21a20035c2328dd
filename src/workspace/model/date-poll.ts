/**
 * What a poll needs to find a date: the replies *if need be* and *no*, closing, and who is missing.
 *
 * A date poll is a poll with several choices whose answers have a time. *Yes* is an ordinary vote.
 * The other two replies are stored beside the ballots, and
 * a vote outranks them.
 */
import { utf8 } from '../../base/bytes.ts';
import { isGuestId, isId, type DeviceId, type DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import { hasSecret, readGuestLinks } from '../../services/guest-links/links.ts';
import { descriptionOf } from './description.ts';
import { encodePerson, type Directory, type PersonRef } from './people.ts';
import { setMember, together, type Edit, setValue } from './edits.ts';
import {
  ballotOf,
  chosenBy,
  voterOf,
  readBallots,
  type Answer,
  duplicateKeys,
  readPoll,
  type Poll,
} from './poll.ts';
import type { AnswerFacts } from './fields.ts';
import type { Party } from './agreed.ts';
import { textValue } from '../../base/values.ts';

export const replies = ['yes', 'maybe', 'no'] as const;
export type Reply = (typeof replies)[number];
export const replyNames = { yes: 'Yes', maybe: 'If need be', no: 'No' } as const;

/** One person's replies. */
export interface Respondent extends PersonRef {
  /** By the key of an answer. */
  readonly replies: ReadonlyMap<string, Reply>;
}

const repliesOf = (document: Document, deviceId: string) => document.map('replies').map(deviceId);

/**
 * If a person's devices disagree, the more willing reply counts. With `only`, the key of an answer, people and
 * replies that have nothing to do with it may be missing.
 */
export function readRespondents(
  document: Document,
  directory: Directory,
  only?: string,
): readonly Respondent[] {
  const people = new Map<DeviceId, PersonRef & { replies: Map<string, Reply> }>();
  const shown = duplicateKeys(document);
  const note = (voter: PersonRef, key: string, reply: Reply): void => {
    const id = directory.personOf(voter.deviceId);
    const person = people.get(id) ?? { ...voter, replies: new Map<string, Reply>() };
    people.set(id, person);
    if (replies.indexOf(reply) <= replies.indexOf(person.replies.get(key) ?? 'no'))
      person.replies.set(key, reply);
  };
  const stored =
    only === undefined ? [] : [only, ...[...shown.keys()].filter(key => shown.get(key) === only)];
  // A person with several devices goes by the first that has replied to anything.
  const isReadWhole = (deviceId: DeviceId): boolean =>
    only === undefined || directory.devicesOf(deviceId).length > 1;
  const storedBy = (deviceId: DeviceId): readonly string[] =>
    isReadWhole(deviceId)
      ? chosenBy(document, deviceId)
      : stored.filter(key => ballotOf(deviceId)(document).has(key));
  for (const { voter, chosen } of readBallots(document, directory, storedBy))
    for (const key of chosen) note(voter, key, 'yes');
  for (const deviceId of document.map('replies').keys().filter(isId) as DeviceId[]) {
    const voter = voterOf(document, deviceId, directory);
    for (const key of isReadWhole(deviceId) ? repliesOf(document, deviceId).keys() : stored) {
      const reply = repliesOf(document, deviceId).get(key);
      if (reply === 'maybe' || reply === 'no') note(voter, shown.get(key) ?? key, reply);
    }
  }
  return [...people.values()].sort((a, b) => a.name.localeCompare(b.name));
}

const setReply =
  (deviceId: DeviceId, answer: string, reply: Value): Edit =>
  document => {
    const before = repliesOf(document, deviceId).get(answer) ?? null;
    if (before === reply) return undefined;
    repliesOf(document, deviceId).set(answer, reply);
    return setReply(deviceId, answer, before);
  };

/** Replaces what any of the person's devices has replied. Undefined withdraws the reply. */
export const reply =
  (voter: PersonRef, answer: string, given: Reply | undefined, directory: Directory): Edit =>
  document => {
    document.map('names').set(voter.deviceId, [voter.name, voter.colour]);
    const duplicates = [...duplicateKeys(document)].flatMap(([duplicate, shown]) =>
      shown === answer ? duplicate : [],
    );
    return together(
      directory.devicesOf(voter.deviceId).flatMap(device => {
        const own = device === voter.deviceId ? given : undefined;
        return [
          ...duplicates.flatMap(duplicate => [
            setMember(ballotOf(device), duplicate, false),
            setReply(device, duplicate, null),
          ]),
          setMember(ballotOf(device), answer, own === 'yes'),
          setReply(device, answer, own === 'yes' ? null : (own ?? null)),
        ];
      }),
    )(document);
  };

export const countOfReply = (people: readonly Respondent[], { key }: Answer, wanted: Reply): number =>
  people.filter(person => person.replies.get(key) === wanted).length;

/** Higher for a date that more people can make, and among equals for more *yes*. */
export function scoreOf(answer: Answer, people: readonly Respondent[]): number {
  const yes = countOfReply(people, answer, 'yes');
  return (yes + countOfReply(people, answer, 'maybe')) * (people.length + 1) + yes;
}

/** The dates with the highest score among those that are not over at `atMs`. None if nobody can make any. */
export function bestOf(
  answers: readonly Answer[],
  people: readonly Respondent[],
  atMs: number,
): readonly Answer[] {
  const scores = answers.map(answer =>
    (answer.when?.endMs ?? Infinity) <= atMs ? 0 : scoreOf(answer, people),
  );
  const top = Math.max(1, ...scores);
  return answers.filter((_, at) => scores[at] === top);
}

/** Changes whenever one of the person's replies does. */
const signatureOf = ({ replies: given }: Respondent): string =>
  String(utf8([...given].sort().join()).reduce((hash, byte) => (Math.imul(hash, 31) + byte) | 0, 0));

/** Whether guests' answers to this poll may wait on the server. */
export const hasInbox = (catalogue: Document, documentId: DocumentId): boolean =>
  readGuestLinks(catalogue).some(link => link.documentId === documentId && hasSecret(link, catalogue));

/** In a closing: the winner is chosen once the guests' last answers are in. */
const awaitsGuestsMark = 'guests';

export interface ClosingOptions {
  /** `hasInbox` of the poll. */
  readonly awaitsGuests: boolean;
  readonly atMs?: number;
}

/**
 * Closing is a note in the document, not a lock: a device that is offline can still vote. Such a vote counts, and the
 * poll says that it came late. The winner is stored, so it stays when its day passes; a tie has none.
 */
export const setClosed =
  (
    by: PersonRef,
    isClosed: boolean,
    directory: Directory,
    { awaitsGuests, atMs = Date.now() }: ClosingOptions,
  ): Edit =>
  document => {
    if (Array.isArray(document.root.get('closed')) === isClosed) return undefined;
    if (!isClosed) {
      const close = setClosed(by, true, directory, {
        awaitsGuests: awaitedGuests(document),
        atMs: closedAtMsOf(document),
      });
      const winner = document.root.get('winner') ?? null;
      document.root.set('closed', null);
      setValue(undefined, 'winner', null)(document);
      return together([close, setValue(undefined, 'winner', winner)]);
    }
    const seen = readRespondents(document, directory).map(one => `${one.deviceId} ${signatureOf(one)}`);
    document.root.set('closed', [
      encodePerson(by),
      ...seen,
      ...(awaitsGuests ? [awaitsGuestsMark] : []),
      atMs,
    ]);
    setValue(undefined, 'winner', awaitsGuests ? null : onlyLeaderOf(document, directory, atMs))(document);
    return setClosed(by, false, directory, { awaitsGuests });
  };

function onlyLeaderOf(document: Document, directory: Directory, atMs: number): string | null {
  const [best, ...tied] = leadersOf(
    { ...readPoll(document, directory), people: readRespondents(document, directory) },
    atMs,
  );
  return best !== undefined && tied.length === 0 ? best.key : null;
}

const itemsAt = ({ root }: Document, key: string): readonly Value[] => {
  const value = root.get(key);
  return Array.isArray(value) ? (value as readonly Value[]) : [];
};
const awaitedGuests = (document: Document): boolean => itemsAt(document, 'closed').includes(awaitsGuestsMark);

/** The winner's key, or null for a tie. Undefined until the guests' answers to this closing are in. */
function countedOf(document: Document): Value | undefined {
  const [closedAtMs, winner] = itemsAt(document, 'counted');
  return closedAtMs === closedAtMsOf(document) ? winner : undefined;
}

/** The poll is closed, and the server may have guests' answers that it lacks (GUEST6). */
export const isCounting = (document: Document): boolean =>
  awaitedGuests(document) && document.root.get('by') !== 'tally' && countedOf(document) === undefined;

/** Call it once those answers are in. It has a key of its own, so it never overwrites a person's choice. */
export function finishCounting(document: Document, directory: Directory): void {
  const atMs = closedAtMsOf(document);
  document.root.set('counted', [atMs, onlyLeaderOf(document, directory, atMs)]);
}

/** Versions up to 1.4 store no time, and in the polls that they closed every date counts. */
function closedAtMsOf(document: Document): number {
  const last = itemsAt(document, 'closed').at(-1);
  return typeof last === 'number' ? last : 0;
}

export const isPollClosed = ({ root }: Document): boolean => Array.isArray(root.get('closed'));

export interface Closing {
  /** Dates that were over by then cannot win. */
  readonly atMs: number;
  readonly by: string;
  /** The names of those whose replies the person who closed it had not seen. */
  readonly late: readonly string[];
  readonly isCounting: boolean;
}

export function readClosing(
  document: Document,
  people: readonly Respondent[],
  directory: Directory,
): Closing | undefined {
  const closed = document.root.get('closed');
  if (!Array.isArray(closed)) return undefined;
  const [by, ...seen] = closed as readonly Value[];
  const late = people.filter(
    one =>
      !(isGuestId(one.deviceId) && seen.includes(awaitsGuestsMark)) &&
      !directory.devicesOf(one.deviceId).some(device => seen.includes(`${device} ${signatureOf(one)}`)),
  );
  return {
    atMs: closedAtMsOf(document),
    by: directory.authorOf(document.register('closed').write, by),
    late: late.map(({ name }) => name),
    isCounting: isCounting(document),
  };
}

/** Also closes the poll. */
export const chooseWinner = (
  by: PersonRef,
  answer: string,
  directory: Directory,
  options: ClosingOptions,
): Edit => together([setClosed(by, true, directory, options), setValue(undefined, 'winner', answer)]);

/** A poll with all its replies and its outcome. */
export interface PollResult extends Poll {
  readonly description?: string;
  readonly people?: readonly Respondent[];
  readonly closedBy?: string | undefined;
  /** In a closed poll, the answer that was chosen, or else the only best one. */
  readonly winner?: Answer | undefined;
}

const storedWinnerOf = (document: Document): string =>
  textValue(document.root.get('winner') ?? countedOf(document), 100);

export const isWinnerDeleted = (document: Document, { closedBy, winner }: PollResult): boolean =>
  closedBy !== undefined && winner === undefined && storedWinnerOf(document) !== '';

export function readResult(document: Document, directory: Directory): Required<PollResult> {
  const [poll, people] = [readPoll(document, directory), readRespondents(document, directory)];
  const closedBy = readClosing(document, [], directory)?.by;
  const description = descriptionOf(document);
  if (closedBy === undefined) return { ...poll, description, people, closedBy, winner: undefined };
  const stored = storedWinnerOf(document);
  const chosen = duplicateKeys(document).get(stored) ?? stored;
  // A deleted winner is not replaced unasked.
  const best =
    isCounting(document) || stored !== '' ? [] : leadersOf({ ...poll, people }, closedAtMsOf(document));
  return {
    ...poll,
    description,
    people,
    closedBy,
    winner: poll.answers.find(({ key }) => key === chosen) ?? (best.length === 1 ? best[0] : undefined),
  };
}

/** The best answers, by the votes that count. Dates that are over at `atMs` are left out. */
export const leadersOf = (
  { by, answers, undecided, people = [] }: PollResult,
  atMs: number,
): readonly Answer[] =>
  by === 'tally'
    ? []
    : bestOf(
        answers,
        undecided.length === 0
          ? people
          : people.filter(one => [...one.replies.values()].filter(given => given === 'yes').length < 2),
        atMs,
      );

/** Without `voters`, as for a deleted answer, every yes counts. */
export function answerFacts(
  { people = [], winner }: PollResult,
  { key, count, voters }: Pick<Answer, 'key' | 'count'> & Partial<Answer>,
): AnswerFacts {
  const namesOf = (given: Reply): string[] =>
    people.filter(one => one.replies.get(key) === given).map(({ name }) => name);
  return {
    yes: voters?.map(({ name }) => name) ?? namesOf('yes'),
    maybe: namesOf('maybe'),
    no: namesOf('no'),
    count,
    isWinner: winner?.key === key,
  };
}

/** Those who gave any reply to the answer with this key or, without one, to any answer. */
export const partiesOf = (people: readonly Respondent[], key: string | undefined): Party[] =>
  people
    .filter(one => key === undefined || one.replies.has(key))
    .map(({ deviceId, name }) => ({ id: deviceId, deviceId, name }));
