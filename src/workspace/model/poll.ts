/**
 * A poll has a question, its answers, and one vote per person. Beside these there are tallies, which anybody
 * can count up and down.
 *
 * One counter per answer would count a person who votes twice as two people, and a changed mind as two votes.
 * So a ballot is a set of answers under the voter's device (OR-Set), and a person's vote is the union of
 * their devices' ballots. Voting again changes all of those. In a tally every tap counts, so tallies are
 * counters (PN-Counter). Answers are nodes of a tree, because they have an order, and because their names may
 * change.
 */
import { isId, type DeviceId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import {
  byTime,
  decodeSpan,
  encodeSpan,
  type Dated,
  type TimeSpan,
  groupDuplicates,
} from '../../base/time-span.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import { decodePerson, Directory, encodePerson, type PersonRef } from './people.ts';
import { setMember, together, type Edit } from './edits.ts';

export const pollTree = 'answers';

export interface Answer {
  readonly id: OpId;
  readonly key: string;
  readonly title: string;
  /** Undefined: it is only text. */
  readonly when?: Dated | undefined;
  /** Hidden nodes with the same date. Their votes count here. */
  readonly duplicates?: readonly OpId[];
  /** Those whose vote counts. */
  readonly voters: readonly PersonRef[];
  /** The count of the tally. */
  readonly count: number;
}

export interface Poll {
  /** `votes`: one ballot per person. `tally`: everyone counts. */
  readonly by: 'votes' | 'tally';
  /** Whether a ballot may have several answers. */
  readonly several: boolean;
  readonly answers: readonly Answer[];
  /** How many people have a vote that counts. */
  readonly voted: number;
  /** People with several answers where one is allowed. They count once they choose again. */
  readonly undecided: readonly Ballot[];
}

export const isDatePoll = ({ by, several, answers }: Poll): boolean =>
  by === 'votes' && several && answers.some(({ when }) => when !== undefined);

export interface Ballot {
  readonly voter: PersonRef;
  /** The keys of the chosen answers, deleted ones included. */
  readonly chosen: readonly string[];
}

const nodes = (document: Document) => document.tree(pollTree);
export const ballotOf = (deviceId: string) => (document: Document) => document.map('ballots').orSet(deviceId);
const chosenBy = (document: Document, deviceId: string): string[] =>
  ballotOf(deviceId)(document)
    .values()
    .filter(value => typeof value === 'string');

/** The same date, added by two people concurrently, is one answer: the first of its group. */
function answerGroups(document: Document) {
  const tree = nodes(document);
  return groupDuplicates(
    tree.children().map(id => {
      const title = cleanTitle(tree.get(id, 'title'));
      const when = decodeSpan(tree.get(id, 'when'), title);
      return { id, key: keyOf(id), title, ...(when && { when }) };
    }),
  );
}
/** For the key of each hidden duplicate, that of the answer which shows. */
export const duplicateKeys = (document: Document): ReadonlyMap<string, string> =>
  new Map(
    answerGroups(document).flatMap(([first, ...duplicates]) =>
      duplicates.map(({ key }) => [key, first.key] as const),
    ),
  );

/** One for each device that has chosen something. */
export function readBallots(document: Document, directory: Directory): Ballot[] {
  const shown = duplicateKeys(document);
  return (document.map('ballots').keys().filter(isId) as DeviceId[]).flatMap(deviceId => {
    const chosen = [...new Set(chosenBy(document, deviceId).map(key => shown.get(key) ?? key))];
    const { name, colour } = decodePerson(document.map('names').get(deviceId));
    const voter = directory.resolve({ deviceId, name: name || 'Someone', colour });
    return chosen.length === 0 ? [] : [{ voter, chosen }];
  });
}

export function readPoll(document: Document, directory = new Directory()): Poll {
  const tree = nodes(document);
  const several = document.root.get('several') === true;
  const ids = tree.children();
  const voters = new Map(ids.map((id): [string, PersonRef[]] => [keyOf(id), []]));
  const byPerson = new Map<DeviceId, Ballot>();
  for (const { voter, chosen } of readBallots(document, directory)) {
    const person = directory.personOf(voter.deviceId);
    const all = new Set([...(byPerson.get(person)?.chosen ?? []), ...chosen.filter(key => voters.has(key))]);
    if (all.size > 0) byPerson.set(person, { voter, chosen: [...all] });
  }
  const undecided = several ? [] : [...byPerson.values()].filter(({ chosen }) => chosen.length > 1);
  for (const { voter, chosen } of byPerson.values())
    if (several || chosen.length === 1) for (const key of chosen) voters.get(key)?.push(voter);
  const counts = document.map('counts');
  const counted = new Set(counts.keys());
  const answers = answerGroups(document).map(([first, ...duplicates]): Answer => ({
    ...first,
    ...(duplicates.length > 0 && { duplicates: duplicates.map(({ id }) => id) }),
    voters: voters.get(first.key) ?? [],
    count: [first, ...duplicates].reduce(
      (sum, { key }) => sum + (counted.has(key) ? counts.counter(key).value : 0),
      0,
    ),
  }));
  const by = document.root.get('by') === 'tally' ? 'tally' : 'votes';
  return { by, several, answers: answers.sort(byTime), voted: byPerson.size - undecided.length, undecided };
}

export function beginPoll(document: Document, by: Poll['by'], answers: readonly string[]): void {
  document.root.set('by', by);
  for (const answer of answers) addAnswer(document, answer);
}

export function setSeveral(document: Document, several: boolean): void {
  document.root.set('several', several);
}

export function addAnswer(document: Document, title: string, when?: TimeSpan): OpId {
  const tree = nodes(document);
  return tree.create(
    { parent: 'root', index: tree.countIn('root') },
    { title: cleanTitle(title), ...(when && { when: encodeSpan(when) }) },
  );
}

/** Each change of the rules, and the one that reverts it. */
export const ruleChanges = { several: 'single', single: 'several', tally: 'votes', votes: 'tally' } as const;
export type RuleChange = keyof typeof ruleChanges;

/** No ballot and no count is touched. If there are any, the change is recorded. False if it is in force. */
export function changeRules(document: Document, change: RuleChange, by: PersonRef): boolean {
  const { by: counting, several, voted, undecided, answers } = readPoll(document);
  if (change === counting || change === (several ? 'several' : 'single')) return false;
  if (change === 'tally' || change === 'votes') document.root.set('by', change);
  else setSeveral(document, change === 'several');
  if (voted + undecided.length > 0 || answers.some(answer => answer.count !== 0))
    document.list('rule-changes').push([change, encodePerson(by)]);
  return true;
}

/** The changes that were made after voting began, the earliest first. */
export function readRuleChanges(
  document: Document,
  directory: Directory,
): readonly { readonly change: RuleChange; readonly name: string }[] {
  return document
    .list('rule-changes')
    .toArray()
    .flatMap((value, at) => {
      const [change, by] = Array.isArray(value) ? (value as readonly Value[]) : [];
      return typeof change === 'string' && Object.hasOwn(ruleChanges, change)
        ? [
            {
              change: change as RuleChange,
              name: directory.authorOf(document.list('rule-changes').idAt(at), by),
            },
          ]
        : [];
    });
}

/**
 * Gives `answer` the person's vote, or withdraws it. If only one answer is allowed, the others lose
 * the vote.
 */
export const vote =
  (voter: PersonRef, answer: string, directory = new Directory()): Edit =>
  document => {
    const several = document.root.get('several') === true;
    const live = new Set(nodes(document).children().map(keyOf));
    const shown = duplicateKeys(document);
    const held = directory
      .devicesOf(voter.deviceId)
      .flatMap(device =>
        chosenBy(document, device).map(stored => ({ device, stored, key: shown.get(stored) ?? stored })),
      );
    const has = held.some(({ key }) => key === answer);
    const takesBack = has && (several || held.every(({ key }) => key === answer || !live.has(key)));
    const removed = held.filter(({ key }) => (takesBack ? key === answer : !several && key !== answer));
    const name: Value = [voter.name, voter.colour];
    if (JSON.stringify(document.map('names').get(voter.deviceId)) !== JSON.stringify(name))
      document.map('names').set(voter.deviceId, name);
    return together([
      ...removed.map(({ device, stored }) => setMember(ballotOf(device), stored, false)),
      ...(has ? [] : [setMember(ballotOf(voter.deviceId), answer, true)]),
    ])(document);
  };

export const count =
  (answer: string, amount: 1 | -1): Edit =>
  document => {
    const counter = document.map('counts').counter(answer);
    if ((amount > 0 ? counter.room.increments : counter.room.decrements) === 0) return undefined;
    counter.add(amount);
    return count(answer, amount > 0 ? -1 : 1);
  };
