/** A poll as Markdown and as tables. */
import { literal, literalLines } from './literal.ts';
import { markdownTable, type Table } from './tables.ts';
import { answerFacts, replies, replyNames, type PollResult } from '../model/date-poll.ts';
import { answerFields, columnsOf } from '../model/fields.ts';
import type { Answer } from '../model/poll.ts';

const hasReplies = ({ by, answers }: PollResult): boolean =>
  by === 'votes' && answers.some(({ when }) => when !== undefined);

function withHead(
  name: string,
  { description, closedBy, winner }: PollResult,
  lines: readonly string[],
): string {
  const about = [description, closedBy && `Closed by ${closedBy}.`, winner && `Chosen: ${winner.title}`];
  return `${[`# ${literal(name)}`, '', ...about.flatMap(text => (text ? [...literalLines(text), ''] : [])), ...lines].join('\n')}\n`;
}

function resultOf(poll: PollResult, titleOf = ({ title }: Answer): string => title): Table {
  const facts = poll.answers.map(answer => ({ answer, ...answerFacts(poll, answer) }));
  if (poll.by === 'tally')
    return {
      name: 'Result',
      head: ['Answer', 'Votes'],
      rows: facts.map(({ answer, count }) => [titleOf(answer), count]),
    };
  const { head, cells } = columnsOf(
    answerFields,
    facts,
    hasReplies(poll) ? Object.values(replyNames) : ['Yes'],
  );
  return {
    name: 'Result',
    head: ['Answer', hasReplies(poll) ? 'Can come' : 'Votes', ...head],
    rows: facts.map(one => [titleOf(one.answer), one.yes.length + one.maybe.length, ...cells(one)]),
  };
}

/** A row for each answer, and a column for each sort of reply: that fits a page however many reply. */
export const pollAsGrid = (name: string, poll: PollResult, titleOf?: (answer: Answer) => string): string =>
  withHead(name, poll, markdownTable(resultOf(poll, titleOf)));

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
