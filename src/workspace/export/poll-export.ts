/** A poll as Markdown and as tables. */
import { literal } from './literal.ts';
import type { Table } from './tables.ts';
import type { Poll } from '../model/poll.ts';

export function pollAsMarkdown(name: string, { by, answers }: Poll): string {
  const lines = answers.map(({ title: written, voters, count }) => {
    const title = literal(written) || 'Untitled';
    if (by === 'tally') return `- ${title}: ${String(count)}`;
    const names = voters.map(voter => literal(voter.name)).join(', ');
    return `- ${title}: ${String(voters.length)}${names === '' ? '' : ` (${names})`}`;
  });
  return `${[`# ${literal(name)}`, '', ...lines].join('\n')}\n`;
}

/** The result, and every vote. */
export function pollTables({
  by,
  answers,
}: Poll): readonly [result: Table] | readonly [result: Table, votes: Table] {
  const isTally = by === 'tally';
  const result = answers.map(({ title, count, voters }) => [title, isTally ? count : voters.length]);
  const about = { name: 'Result', head: ['Answer', 'Votes'] };
  if (isTally) return [{ ...about, rows: result }];
  // An answer that nobody chose is there, too.
  const rows = answers.flatMap(({ title, voters }) =>
    voters.length === 0 ? [[title, undefined]] : voters.map(({ name }) => [title, name]),
  );
  return [
    { ...about, rows: result },
    { name: 'Votes', head: ['Answer', 'Name'], rows },
  ];
}
