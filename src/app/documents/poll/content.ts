import type { DocumentId } from '../../../base/ids.ts';
import type { Part } from '../search-parts.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import type { ValuesSession } from '../../session/document-session.ts';
import { directoryOf } from '../../people/directory.ts';
import { literal } from '../literal.ts';
import type { Table } from '../tables.ts';
import { addAnswer, beginPoll, readPoll, setSeveral, type Poll } from './poll.ts';
import { spanAsJson } from '../dates/json.ts';
import { readRespondents } from './date-poll.ts';
import { words } from './words.ts';

export { items } from './items.ts';

const pollOf = (session: SpaceSession, documentId: DocumentId): Poll =>
  readPoll(session.valuesOf(documentId).document, directoryOf(session));

export function begin(values: ValuesSession): void {
  values.transact(document => beginPoll(document, 'votes', []));
}

export function copy(session: SpaceSession, from: DocumentId, to: DocumentId): void {
  const { by, several, answers } = pollOf(session, from);
  session.valuesOf(to).transact(document => {
    beginPoll(document, by, []);
    for (const { title, when } of answers) addAnswer(document, title, when);
    if (several) setSeveral(document, true);
  });
}

export function asMarkdown(session: SpaceSession, documentId: DocumentId, title: string): string {
  return pollAsMarkdown(title, pollOf(session, documentId));
}
export function pollAsMarkdown(name: string, { by, answers }: Poll): string {
  const lines = answers.map(({ title: written, voters, count }) => {
    const title = literal(written) || words.untitled;
    if (by === 'tally') return `- ${title}: ${String(count)}`;
    const names = voters.map(voter => literal(voter.name)).join(', ');
    return `- ${title}: ${String(voters.length)}${names === '' ? '' : ` (${names})`}`;
  });
  return `${[`# ${literal(name)}`, '', ...lines].join('\n')}\n`;
}

/** The result, and every vote. */
export function asTables(session: SpaceSession, documentId: DocumentId): readonly Table[] {
  const { by, answers } = pollOf(session, documentId);
  const isTally = by === 'tally';
  const result = answers.map(({ title, count, voters }) => [title, isTally ? count : voters.length]);
  const { result: about, votes } = words.tables;
  if (isTally) return [{ ...about, rows: result }];
  // An answer that nobody chose is there, too.
  const rows = answers.flatMap(({ title, voters }) =>
    voters.length === 0 ? [[title, undefined]] : voters.map(({ name }) => [title, name]),
  );
  return [
    { ...about, rows: result },
    { ...votes, rows },
  ];
}

export function asJson(session: SpaceSession, documentId: DocumentId): Readonly<Record<string, unknown>> {
  const { by, several, answers } = pollOf(session, documentId);
  const people = readRespondents(session.valuesOf(documentId).document, directoryOf(session));
  const those = (key: string, reply: string) =>
    people.filter(one => one.replies.get(key) === reply).map(({ name }) => name);
  return {
    by,
    several,
    answers: answers.map(({ key, title, when, voters, count }) => ({
      title,
      ...spanAsJson(when),
      ...(by === 'tally' ? { count } : { votes: voters.map(({ name }) => name) }),
      ...(when && { ifNeedBe: those(key, 'maybe'), no: those(key, 'no') }),
    })),
  };
}

export function partsOf(session: SpaceSession, documentId: DocumentId): Part[] {
  return pollOf(session, documentId).answers.map(({ key, title }) => ({ key, from: 0, text: title }));
}
