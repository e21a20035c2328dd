/** What a poll says. */
import { countOf } from '../../../ui/quantities.ts';
import { listOf } from '../../../ui/format.ts';
import { replyNames } from '../../../workspace/model/date-poll.ts';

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

  answerWith: (title: string, votes: number, names: string): string =>
    `${title}, ${countOf(votes, 'vote')}${names === '' ? '' : `: ${names}`}`,
  less: (title: string): string => `One less: ${title}`,
  oneMore: (title: string): string => `One more: ${title}`,
  votes: (count: number): string => countOf(count, 'vote'),
  people: (count: number): string =>
    count === 0 ? 'No votes yet' : `${countOf(count, 'person', 'people')} voted`,
  dates: {
    add: 'Dates…',
    promise: 'Say for each date: yes, if need be, or no. You can change your answers.',
    grid: 'Who can make which date',
    date: 'Date',
    you: 'You',
    replies: replyNames,
    sum: (yes: number, maybe: number, isBest: boolean): string =>
      `${isBest ? 'Best: ' : ''}${[yes > 0 && `${String(yes)} yes`, maybe > 0 && `${String(maybe)} if need be`].filter(Boolean).join(', ')}`,
    swipe: (count: number): string =>
      `Swipe the table for the answers of ${countOf(count, 'person', 'people')} →`,
    answered: (count: number): string => `${countOf(count, 'person', 'people')} answered`,
    tooMany: (most: number): string => `More than ${String(most)} dates are hard to answer. Consider fewer.`,
    calendar: 'Add to calendar',
    toSlot: 'Open sign-up…',
  },
  toSlot: {
    question: { title: 'Open sign-up', no: 'Cancel', yes: 'Add slot' },
    sheet: 'Booking sheet',
    newSheet: 'A new sheet',
    places: 'Places',
  },
  closing: {
    close: 'Close poll',
    reopen: 'Reopen poll',
    result: 'Result',
    choose: 'Choose as the result',
    chosen: 'Chosen',
    tie: 'It’s a tie, and none is chosen yet.',
    closedBy: (name: string): string => `${name} closed this poll.`,
    late: (names: readonly string[]): string =>
      `Answers of ${listOf(names)} arrived after that, and are counted.`,
  },
  missing: (names: readonly string[]): string => `Not answered yet: ${names.join(', ')}`,
  options: 'Poll options',
  forSomeone: {
    open: 'Answer for someone…',
    question: {
      title: 'Answer for someone',
      text: 'They are listed as a guest. With nothing chosen, their answer is “None of these”.',
      no: 'Cancel',
      yes: 'Save',
    },
    replaces: (name: string): string => `This replaces the answer that was entered for ${name}.`,
  },
  none: (names: readonly string[]): string => `None of these: ${names.join(', ')}`,
  verb: 'voted for',
  movedFrom: (title: string): string => `Moved from ${title}.`,
  unanswered: 'Waiting for your answer',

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
