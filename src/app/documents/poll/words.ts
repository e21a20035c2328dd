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
  voteAs: 'Vote under the name',
  verb: 'voted for',
  votesOf: (count: number, names: readonly string[]): string =>
    `${countOf(count, 'vote')}: ${names.join(', ')}`,
  counted: (count: number): string => `Counted: ${String(count)}`,

  /** For each change of the rules: its menu item, what it does to the votes, and its trace. */
  rules: {
    several: {
      label: 'Allow several choices',
      effect: 'All votes stay, and people can add more.',
      did: 'allowed several choices after voting began.',
    },
    single: {
      label: 'Allow one choice only',
      effect: 'A vote for several answers is kept, but doesn’t count until that person picks one.',
      did: 'allowed one choice only after voting began.',
    },
    tally: {
      label: 'Use counters',
      effect: 'The votes are kept, but don’t count until the poll uses votes again.',
      did: 'switched from votes to counters.',
    },
    votes: {
      label: 'Use votes',
      effect: 'The counts are kept, but aren’t shown until the poll uses counters again.',
      did: 'switched from counters to votes.',
    },
  },
  changeRules: { title: 'Change the rules?', no: 'Keep the rules', yes: 'Change them' },
  keptVotes: (count: number): string =>
    `${countOf(count, 'person', 'people')} voted earlier. Those votes count again if the poll uses votes.`,
  keptCounts: 'Earlier counts are kept. They show again if the poll uses counters.',
  undecided: (name: string | undefined, titles: readonly string[]): string =>
    `${name ?? 'You'} chose ${listOf(titles)}, and this poll now takes one choice. ${
      name === undefined ? 'Pick one to make your vote count.' : 'The vote counts once they pick one.'
    }`,
} as const;
