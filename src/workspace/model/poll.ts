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
import type { StoredKey } from '../../base/stored-keys.ts';
import { isId, type DeviceId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Tree } from '../../crdt/tree/tree.ts';
import type { Value } from '../../crdt/value.ts';
import { NodeIndex } from '../../crdt/views/name-index.ts';
import { perDocument } from '../../crdt/views/per-document.ts';
import { itemsOf, TreeView } from '../../crdt/views/tree-view.ts';
import { isEqual, shared } from '../../base/sharing.ts';
import {
  byTime,
  decodeSpan,
  encodeSpan,
  type Dated,
  type TimeSpan,
  identityOf,
} from '../../base/time-span.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import { decodePerson, Directory, encodePerson, type PersonRef } from './people.ts';
import { nodeOf, setMember, together, type Edit } from './edits.ts';

export const pollTree = 'answers' satisfies StoredKey<'poll'>;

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
export const chosenBy = (document: Document, deviceId: string): string[] =>
  ballotOf(deviceId)(document)
    .values()
    .filter(value => typeof value === 'string');

/** An answer without its votes. */
export type Option = Omit<Answer, 'voters' | 'count'>;

function readNode(tree: Tree, id: OpId): Option {
  const title = cleanTitle(tree.get(id, 'title'));
  const when = decodeSpan(tree.get(id, 'when'), title);
  return { id, key: keyOf(id), title, ...(when && { when }) };
}

const viewsOf = perDocument(() => ({
  nodes: new TreeView<Option>(),
  dates: new NodeIndex((tree, id) => {
    const { when } =
      tree.parentOf(id) === 'root' && tree.get(id, 'when') !== undefined ? readNode(tree, id) : {};
    return when ? [identityOf(when)] : [];
  }),
  options: [] as readonly Option[],
}));

/** The same date, added by two people concurrently, is one answer: the first of its group. */
function duplicateGroups(document: Document): (readonly [OpId, ...OpId[]])[] {
  const tree = nodes(document).crdt;
  const indexOf = (id: OpId): number => tree.spotOf(id)?.index ?? 0;
  const groups = viewsOf(document).dates.of(tree).groups();
  return groups.map(group => group.sort((a, b) => indexOf(a) - indexOf(b)) as [OpId, ...OpId[]]);
}
/** For the key of each hidden duplicate, that of the answer which shows. */
export const duplicateKeys = (document: Document): ReadonlyMap<string, string> =>
  new Map(
    duplicateGroups(document).flatMap(([first, ...duplicates]) =>
      duplicates.map(id => [keyOf(id), keyOf(first)] as const),
    ),
  );

/** The answer that shows for a child of the root. */
export function readOption(document: Document, id: OpId): Option {
  const group = duplicateGroups(document).find(ids => ids.some(one => keyOf(one) === keyOf(id)));
  const [first, ...duplicates] = group ?? [id];
  return { ...readNode(nodes(document).crdt, first), ...(group && { duplicates }) };
}

/** The answers that show, in their order. Those that have not changed, and have no duplicates, are the same objects. */
export function readOptions(document: Document): readonly Option[] {
  const views = viewsOf(document);
  const tree = nodes(document).crdt;
  const top = views.nodes.update(tree, ({ id, item }) => shared(item, readNode(tree, id)));
  if (top === undefined) return views.options;
  let options = itemsOf(top);
  const groups = new Map(
    duplicateGroups(document).map(([first, ...duplicates]) => [keyOf(first), duplicates]),
  );
  if (groups.size > 0) {
    const hidden = duplicateKeys(document);
    options = options
      .filter(({ key }) => !hidden.has(key))
      .map(option =>
        groups.has(option.key) ? { ...option, duplicates: groups.get(option.key) ?? [] } : option,
      );
  }
  views.options = options.sort(byTime);
  return views.options;
}

function isAnswer(tree: Tree, key: string): boolean {
  const node = nodeOf(key);
  return node !== undefined && tree.parentOf(node) === 'root' && keyOf(node) === key;
}

/** The person who has voted or replied with this device. */
export function voterOf(document: Document, deviceId: DeviceId, directory: Directory): PersonRef {
  const { name, colour } = decodePerson(document.map('names').get(deviceId));
  return directory.resolve({ deviceId, name: name || 'Someone', colour });
}

/** One for each device that has chosen something. `storedBy`: the keys in a device's ballot that are of interest. */
export function readBallots(
  document: Document,
  directory: Directory,
  storedBy = (deviceId: DeviceId): readonly string[] => chosenBy(document, deviceId),
): Ballot[] {
  const shown = duplicateKeys(document);
  return (document.map('ballots').keys().filter(isId) as DeviceId[]).flatMap(deviceId => {
    const chosen = [...new Set(storedBy(deviceId).map(key => shown.get(key) ?? key))];
    return chosen.length === 0 ? [] : [{ voter: voterOf(document, deviceId, directory), chosen }];
  });
}

export const readRules = ({ root }: Document): Pick<Poll, 'by' | 'several'> => ({
  by: root.get('by') === 'tally' ? 'tally' : 'votes',
  several: root.get('several') === true,
});

/** `voters`: by the key of each answer that has any. */
export function readVotes(
  document: Document,
  directory: Directory,
): Pick<Poll, 'voted' | 'undecided'> & { readonly voters: ReadonlyMap<string, readonly PersonRef[]> } {
  const tree = nodes(document).crdt;
  const { several } = readRules(document);
  const byPerson = new Map<DeviceId, Ballot>();
  for (const { voter, chosen } of readBallots(document, directory)) {
    const person = directory.personOf(voter.deviceId);
    const all = new Set([
      ...(byPerson.get(person)?.chosen ?? []),
      ...chosen.filter(key => isAnswer(tree, key)),
    ]);
    if (all.size > 0) byPerson.set(person, { voter, chosen: [...all] });
  }
  const undecided = several ? [] : [...byPerson.values()].filter(({ chosen }) => chosen.length > 1);
  const voters = new Map<string, PersonRef[]>();
  for (const { voter, chosen } of byPerson.values())
    if (several || chosen.length === 1)
      for (const key of chosen) if (voters.get(key)?.push(voter) === undefined) voters.set(key, [voter]);
  return { voters, voted: byPerson.size - undecided.length, undecided };
}

/** The count of an answer's tally. */
export function countOf(document: Document, { key, duplicates = [] }: Option): number {
  const counts = document.map('counts');
  return [key, ...duplicates.map(keyOf)].reduce(
    (sum, one) => sum + (counts.has(one) ? counts.counter(one).value : 0),
    0,
  );
}

export function readPoll(document: Document, directory = new Directory()): Poll {
  const { voters, voted, undecided } = readVotes(document, directory);
  const answers = readOptions(document).map((option): Answer => ({
    voters: voters.get(option.key) ?? [],
    count: countOf(document, option),
    ...option,
  }));
  return { ...readRules(document), answers, voted, undecided };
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
  const { by: counting, several } = readRules(document);
  if (change === counting || change === (several ? 'several' : 'single')) return false;
  const { voted, undecided } = readVotes(document, new Directory());
  const isCounted = (): boolean =>
    document.map('counts').present && readOptions(document).some(option => countOf(document, option) !== 0);
  if (change === 'tally' || change === 'votes') document.root.set('by', change);
  else setSeveral(document, change === 'several');
  if (voted + undecided.length > 0 || isCounted())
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
    const tree = nodes(document).crdt;
    const shown = duplicateKeys(document);
    const held = directory
      .devicesOf(voter.deviceId)
      .flatMap(device =>
        chosenBy(document, device).map(stored => ({ device, stored, key: shown.get(stored) ?? stored })),
      );
    const has = held.some(({ key }) => key === answer);
    const takesBack = has && (several || held.every(({ key }) => key === answer || !isAnswer(tree, key)));
    const removed = held.filter(({ key }) => (takesBack ? key === answer : !several && key !== answer));
    const name: Value = [voter.name, voter.colour];
    if (!isEqual(document.map('names').get(voter.deviceId), name))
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
