import type { DocumentId } from '../../../base/ids.ts';
import type { Part } from '../search-parts.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import type { ValuesSession } from '../../session/document-session.ts';
import { directoryOf } from '../../people/directory.ts';
import type { Table } from '../../../workspace/export/tables.ts';
import { addAnswer, beginPoll, readPoll, setSeveral, type Poll } from '../../../workspace/model/poll.ts';
import { spanAsJson } from '../dates/json.ts';
import { readRespondents } from '../../../workspace/model/date-poll.ts';
import { pollAsMarkdown, pollTables } from '../../../workspace/export/poll-export.ts';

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

export const asTables = (session: SpaceSession, documentId: DocumentId): readonly Table[] =>
  pollTables(pollOf(session, documentId));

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
