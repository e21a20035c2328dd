/**
 * The bugs that a visitor can plant in the production code. Each changes one spot of it, in a Worker of its
 * own (see scripts/lab/planting.ts). Others have shipped these bugs, or papers warn of them.
 */
import type { Prose } from '../../recording/experiment.ts';

export interface Bug {
  /** Its name in the simulator's tests: scripts/plants/by-scenario.mjs. */
  readonly name: string;
  readonly title: string;
  /** What the code does wrong. The consequence is for the visitor to find. */
  readonly says: Prose;
  /** For a visitor who searches by hand. */
  readonly hint: Prose;
  /** The protocol on which it is hunted. Undefined: whole replicas. */
  readonly protocol?: 'paxos' | 'raft-log';
}

export const bugs: readonly Bug[] = [
  {
    name: 'commits-by-one-too-few',
    title: 'One copy too few',
    says: 'An entry of the log counts as decided when *one* of three devices has it. It should be two.',
    hint: 'Now one device can decide alone. When would another one do so, too?',
  },
  {
    name: 'place-twice',
    title: 'A place for two',
    says: 'All agree on the list of bookings. But who reads it gives a place away again.',
    hint: 'It takes no broken network, only two who want the same.',
  },
  {
    name: 'wish-forgotten',
    title: 'The same wish, twice',
    says: 'A booking that arrives a second time is taken for a new one.',
    hint: 'A device asks again when it has not heard an answer. Make sure that it does not.',
  },
  {
    name: 'siblings-by-arrival',
    title: 'First come, first placed',
    says: 'Words that two people write at one place stand in the order in which they *arrive*.',
    hint: 'Whose words arrive first, and where?',
  },
  {
    name: 'delivery-before-dependencies',
    title: 'The answer before the question',
    says: 'An edit is shown as soon as it comes, also when what it builds on is still missing.',
    hint: 'Ana writes, Bo writes into her words, and Cleo hears Bo first.',
  },
  {
    name: 'copies-of-own-words-alone',
    title: 'A copy that is none',
    says: 'A device counts as a full copy when it has what was written *here*, whatever it lacks of others.',
    hint: 'Cut one off, and let another write.',
  },
  {
    name: 'gap-accepted',
    title: 'A page torn out',
    says: 'An edit is taken although the one before it, by the same writer, is missing.',
    hint: 'Let one device miss the first of two edits, and then hear the second.',
  },
  {
    name: 'tombstone-collected-early',
    title: 'Forgotten too soon',
    says: 'Words that were deleted are forgotten at once, with the place where they stood.',
    hint: 'What if someone was just writing in the middle of them?',
  },
  {
    name: 'value-of-first-promise',
    protocol: 'paxos',
    title: 'Paxos: adopting any value',
    says: 'A proposer adopts the *first* value that a promise reports. It should take that of the highest ballot.',
    hint: 'Leave one value at a single acceptor, and get another chosen without that one. Then ask that acceptor first.',
  },
  {
    name: 'accepts-below-promise',
    protocol: 'paxos',
    title: 'Paxos: ignoring a promise',
    says: 'An acceptor accepts a ballot although it has promised a higher one.',
    hint: 'Let two proposers gather their promises before either sends accept.',
  },
  {
    name: 'figure-8',
    protocol: 'raft-log',
    title: 'Raft: counting entries of old terms',
    says: 'A leader commits any entry that a majority has. It should count only entries of its *own* term.',
    hint: 'Let two leaders each append #2 alone. Elect the first again, and cut it off once it has copied only that entry.',
  },
  {
    name: 'vote-not-saved',
    protocol: 'raft-log',
    title: 'Raft: an unsaved vote',
    says: 'A server writes its term to disk, but not whom it voted for.',
    hint: 'Restart a voter between the requests of two candidates who cannot hear each other.',
  },
  {
    name: 'votes-by-length',
    protocol: 'raft-log',
    title: 'Raft: voting by length',
    says: 'A server votes for any log that is as long as its own. It should compare the *last terms* first.',
    hint: 'A leader that is cut off can make its log as long as it likes.',
  },
];

export const bugOf = (name: string | undefined): Bug | undefined => bugs.find(bug => bug.name === name);
