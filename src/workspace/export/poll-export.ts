/** A poll as Markdown and as tables. */
import { literal, literalLines } from './literal.ts';
import { markdownTable, type Table } from './tables.ts';
import { answerFacts, replies, replyNames, type PollResult } from '../model/date-poll.ts';
import { answerFields, columnsOf } from '../model/fields.ts';
import type { CardComment } from '../model/card-comments.ts';
import type { Answer } from '../model/poll.ts';

const hasReplies = ({ by, answers }: PollResult): boolean =>
  by === 'votes' && answers.some(({ when }) => when !== undefined);

/** What follows the poll's Markdown. */
export const commentsAsMarkdown = (comments: readonly CardComment[]): string =>
  comments.map(({ by, text }) => `\n${literalLines(`${by.name}: ${text}`).join('\n')}\n`).join('');

/** Paper is in the app's language. Exports use `stored`. */
interface Wording {
  readonly titleOf: (answer: Answer) => string;
  readonly label: (english: string) => string;
  readonly cell: (label: string, text: string) => string;
  readonly closedBy: (name: string) => string;
  readonly chosen: (title: string) => string;
}
const stored: Wording = {
  titleOf: ({ title }) => title,
  label: english => english,
  cell: (_label, text) => text,
  closedBy: name => `Closed by ${name}.`,
  chosen: title => `Chosen: ${title}`,
};

function withHead(
  name: string,
  { description, closedBy, winner }: PollResult,
  lines: readonly string[],
  wording = stored,
): string {
  const about = [description, closedBy && wording.closedBy(closedBy), winner && wording.chosen(winner.title)];
  return `${[`# ${literal(name)}`, '', ...about.flatMap(text => (text ? [...literalLines(text), ''] : [])), ...lines].join('\n')}\n`;
}

function resultOf(poll: PollResult, { titleOf, label, cell } = stored): Table {
  const facts = poll.answers.map(answer => ({ answer, ...answerFacts(poll, answer) }));
  if (poll.by === 'tally')
    return {
      name: 'Result',
      head: ['Answer', 'Votes'].map(label),
      rows: facts.map(({ answer, count }) => [titleOf(answer), count]),
    };
  const { head, cells } = columnsOf(
    answerFields,
    facts,
    hasReplies(poll) ? Object.values(replyNames) : ['Yes'],
  );
  return {
    name: 'Result',
    head: ['Answer', hasReplies(poll) ? 'Can come' : 'Votes', ...head].map(label),
    rows: facts.map(one => [
      titleOf(one.answer),
      one.yes.length + one.maybe.length,
      ...cells(one).map((text, at) => cell(head[at] ?? '', text)),
    ]),
  };
}

/** A row for each answer, and a column for each sort of reply: that fits a page however many reply. */
export const pollAsGrid = (name: string, poll: PollResult, wording = stored): string =>
  withHead(name, poll, markdownTable(resultOf(poll, wording)), wording);

export function pollAsMarkdown(name: string, poll: PollResult): string {
  if (hasReplies(poll)) return pollAsGrid(name, poll);
  const lines = poll.answers.map(({ title: written, voters, count }) => {
    const title = literal(written) || 'Untitled';
    if (poll.by === 'tally') return `- ${title}: ${String(count)}`;
    const names = voters.map(voter => literal(voter.name)).join(', ');
    return `- ${title}: ${String(voters.length)}${names === '' ? '' : ` (${names})`}`;
  });
  return withHead(name, poll, lines);
}

/** The result, and every reply. */
export function pollTables(
  poll: PollResult,
): readonly [result: Table] | readonly [result: Table, votes: Table] {
  if (poll.by === 'tally') return [resultOf(poll)];
  const width = poll.winner ? 4 : hasReplies(poll) ? 3 : 2;
  const rows = poll.answers.flatMap(answer => {
    const facts = answerFacts(poll, answer);
    const given = replies.flatMap(reply => facts[reply].map(name => [name, replyNames[reply]]));
    // An answer that nobody chose is there, too.
    return (given.length === 0 ? [[]] : given).map(([name, reply]) =>
      [answer.title, name, reply, answerFields.Chosen(facts)].slice(0, width),
    );
  });
  return [
    resultOf(poll),
    { name: 'Votes', head: ['Answer', 'Name', 'Reply', 'Chosen'].slice(0, width), rows },
  ];
}
