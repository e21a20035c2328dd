/** What a poll says. */
import { countOf, listOf } from '../../../ui/quantities.ts';

export const words = {
  pollName: 'Name of the poll',
  placeholder: 'Ask a question',
  untitled: 'Untitled',
  byVotes: 'One vote each. You can change yours.',
  byVotesSeveral: 'Choose as many as you like. You can change your votes.',
  byTally: 'Everyone can count up and down. Every tap counts.',
  answer: 'Answer',
  addAnswer: 'Add an answer',
  addFirst: 'Add the first answer',
  more: (title: string): string => `${title}: more`,
  rename: 'Rename',
  delete: 'Delete',
  answerWith: (title: string, votes: number, names: string): string =>
    `${title}, ${countOf(votes, 'vote')}${names === '' ? '' : `: ${names}`}`,
  less: (title: string): string => `One less: ${title}`,
  oneMore: (title: string): string => `One more: ${title}`,
  votes: (count: number): string => countOf(count, 'vote'),
  people: (count: number): string =>
    count === 0 ? 'No votes yet' : `${countOf(count, 'person', 'people')} voted`,
  /** In a spreadsheet. */
  tables: {
    result: { name: 'Result', head: ['Answer', 'Votes'] },
    votes: { name: 'Votes', head: ['Answer', 'Name'] },
  },
  options: 'Poll options',
  several: 'Allow several choices',
  single: 'Allow one choice only',
  tally: 'Use counters',
  byBallot: 'Use votes',
  ownUndecided: 'You voted differently in two tabs while offline. Vote again to make it count.',
  undecided: (names: readonly string[]): string =>
    `${listOf(names)} voted twice while offline. ${names.length === 1 ? 'That vote counts' : 'Those votes count'} once they vote again.`,
} as const;
