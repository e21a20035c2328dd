/** UI strings for a poll. */
import { listOf, wholeListOf } from '../../../ui/format.ts';
import { t } from '../../../ui/messages.ts';
import { nameOf } from '../../../ui/names.ts';
import { withLocalDates } from '../../../ui/wall-dates.ts';

export const strings = {
  pollName: t('poll.pollName', 'Name of the poll'),
  placeholder: t('poll.placeholder', 'Ask a question'),
  untitled: t('poll.untitled', 'Untitled'),
  byVotes: t('poll.byVotes', 'One vote each. You can change yours.'),
  byVotesSeveral: t('poll.byVotesSeveral', 'Choose as many as you like. You can change your votes.'),
  byTally: t('poll.byTally', 'Everyone can count up and down. Every tap counts.'),
  answer: t('poll.answer', 'Answer'),
  addAnswer: t('poll.addAnswer', 'Add an answer'),
  addFirst: t('poll.addFirst', 'Add the first answer'),
  more: (title: string): string => t('poll.more', '{title}: more', { title }),

  answerWith: (title: string, votes: number, names: string) =>
    names === ''
      ? t(
          'poll.answerWithVotes',
          '{votes, plural, one {{title}, {votes} vote} other {{title}, {votes} votes}}',
          { votes, title },
        )
      : t(
          'poll.answerWithNames',
          '{votes, plural, one {{title}, {votes} vote: {names}} other {{title}, {votes} votes: {names}}}',
          { votes, title, names },
        ),
  whoVoted: (title: string): string => t('poll.whoVoted', 'Who voted for {title}', { title }),
  less: (title: string): string => t('poll.less', 'One less: {title}', { title }),
  oneMore: (title: string): string => t('poll.oneMore', 'One more: {title}', { title }),
  votes: (count: number): string =>
    t('poll.votes', '{count, plural, one {{count} vote} other {{count} votes}}', { count }),
  people: (count: number) =>
    t(
      'poll.people',
      '{count, plural, =0 {No votes yet} one {{count} person voted} other {{count} people voted}}',
      { count },
    ),
  dates: {
    add: t('poll.dates.add', 'Dates…'),
    promise: t(
      'poll.dates.promise',
      'Say for each date: yes, if need be, or no. You can change your answers.',
    ),
    grid: t('poll.dates.grid', 'Who can make which date'),
    you: t('poll.dates.you', 'You'),
    replies: {
      yes: t('poll.dates.replies.yes', 'Yes'),
      maybe: t('poll.dates.replies.maybe', 'If need be'),
      no: t('poll.dates.replies.no', 'No'),
    },
    count: {
      yes: (yes: number): string => t('poll.dates.sum.yes', '{yes} yes', { yes }),
      maybe: (maybe: number): string => t('poll.dates.sum.maybe', '{maybe} if need be', { maybe }),
      no: (no: number): string => t('poll.dates.sum.no', '{no} no', { no }),
    },
    best: t('poll.dates.best', 'Best'),
    noAnswers: t('poll.dates.noAnswers', 'No answers yet'),
    byDate: t('poll.dates.byDate', 'In order of date'),
    bestFirst: t('poll.dates.bestFirst', 'Best date first'),
    sort: t('poll.dates.sort', 'Change the order'),
    yourAnswer: t('poll.dates.yourAnswer', 'Your answer'),
    unanswered: t('poll.dates.unanswered', 'Answer'),
    tapToChange: t('poll.dates.tapToChange', 'Each tap gives the next answer: yes, if need be, no, none.'),
    answered: (count: number): string =>
      t(
        'poll.dates.answered',
        '{count, plural, one {{count} person answered} other {{count} people answered}}',
        { count },
      ),
    tooMany: (most: number): string =>
      t('poll.dates.tooMany', 'More than {most} dates are hard to answer. Consider fewer.', { most }),
    calendar: t('poll.dates.calendar', 'Add to calendar'),
    toSlot: t('poll.dates.toSlot', 'Open sign-up…'),
  },
  toSlot: {
    question: {
      title: t('poll.toSlot.question.title', 'Open sign-up'),
      no: t('poll.toSlot.question.no', 'Cancel'),
      yes: t('poll.toSlot.question.yes', 'Add slot'),
    },
    sheet: t('poll.toSlot.sheet', 'Booking sheet'),
    newSheet: t('poll.toSlot.newSheet', 'A new sheet'),
    places: t('poll.toSlot.places', 'Places'),
  },
  closing: {
    winnerDeleted: t(
      'poll.closing.winnerDeleted',
      'The chosen answer was deleted, and no other is chosen yet.',
    ),
    close: t('poll.closing.close', 'Close poll'),
    reopen: t('poll.closing.reopen', 'Reopen poll'),
    result: t('poll.closing.result', 'Result'),
    choose: t('poll.closing.choose', 'Choose as the result'),
    chosen: t('poll.closing.chosen', 'Chosen'),
    tie: t('poll.closing.tie', 'It’s a tie, and none is chosen yet.'),
    counting: t(
      'poll.closing.counting',
      'The result follows once the guests’ last answers have been fetched from the server.',
    ),
    closedBy: (name: string): string =>
      t('poll.closing.closedBy', '{name} closed this poll.', { name: nameOf(name) }),
    late: (names: readonly string[]): string =>
      t('poll.closing.late', 'Answers of {names} arrived after that, and are counted.', {
        names: listOf(names),
      }),
  },
  missing: (names: readonly string[]): string =>
    t('poll.missing', 'Not answered yet: {names}', { names: wholeListOf(names.map(nameOf), 'comma') }),
  options: t('poll.options', 'Poll options'),
  forSomeone: {
    open: t('poll.forSomeone.open', 'Answer for someone…'),
    question: {
      title: t('poll.forSomeone.question.title', 'Answer for someone'),
      text: t(
        'poll.forSomeone.question.text',
        'They are listed as a guest. With nothing chosen, their answer is “None of these”.',
      ),
      no: t('poll.forSomeone.question.no', 'Cancel'),
      yes: t('poll.forSomeone.question.yes', 'Save'),
    },
    replaces: (name: string): string =>
      t('poll.forSomeone.replaces', 'This replaces the answer that was entered for {name}.', {
        name: nameOf(name),
      }),
  },
  none: (names: readonly string[]): string =>
    t('poll.none', 'None of these: {names}', { names: wholeListOf(names.map(nameOf), 'comma') }),
  movedFrom: (title: string): string => t('poll.movedFrom', 'Moved from {title}.', { title }),
  unanswered: t('poll.unanswered', 'Waiting for your answer'),

  changeRules: {
    title: t('poll.changeRules.title', 'Change the rules?'),
    no: t('poll.changeRules.no', 'Keep the rules'),
    yes: t('poll.changeRules.yes', 'Change them'),
  },
  keptVotes: (count: number): string =>
    t(
      'poll.keptVotes',
      '{count, plural, one {{count} person voted earlier. Those votes count again if the poll uses votes.} other {{count} people voted earlier. Those votes count again if the poll uses votes.}}',
      { count },
    ),
  keptCounts: t('poll.keptCounts', 'Earlier counts are kept. They show again if the poll uses counters.'),
  undecided: (name: string | undefined, titles: readonly string[]) =>
    name === undefined
      ? t(
          'poll.undecided.own',
          'You chose {titles}, and this poll now takes one choice. Pick one to make your vote count.',
          { titles: listOf(titles) },
        )
      : t(
          'poll.undecided.other',
          '{name} chose {titles}, and this poll now takes one choice. The vote counts once they pick one.',
          { name: nameOf(name), titles: listOf(titles) },
        ),
  paper: {
    closedBy: (name: string) => t('poll.paper.closedBy', 'Closed by {name}.', { name: nameOf(name) }),
    chosen: (title: string) => t('poll.paper.chosen', 'Chosen: {title}', { title: withLocalDates(title) }),
  },
} as const;
