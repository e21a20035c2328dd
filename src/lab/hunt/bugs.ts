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
];

export const bugOf = (name: string | undefined): Bug | undefined => bugs.find(bug => bug.name === name);
