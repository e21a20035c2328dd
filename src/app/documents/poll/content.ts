/** The content operations of a poll (../kind.ts): creating, copying, exporting and searching it. */
import type { DocumentId } from '../../../base/ids.ts';
import type { Part } from '../search-parts.ts';
import type { ContentSession } from '../../session/space-session.ts';
import type { ValuesSession } from '../../session/document-session.ts';
import { directoryOf } from '../../people/directory.ts';
import type { Table } from '../../../workspace/export/tables.ts';
import { addAnswer, beginPoll, setSeveral } from '../../../workspace/model/poll.ts';
import { spanAsJson } from '../dates/json.ts';
import { readResult, answerFacts } from '../../../workspace/model/date-poll.ts';
import { pollCommentsList, readComments } from '../../../workspace/model/card-comments.ts';
import { withLinksAsLabels } from '../../../workspace/text/address.ts';
import {
  commentsAsMarkdown,
  pollAsMarkdown,
  pollTables,
  pollAsGrid,
} from '../../../workspace/export/poll-export.ts';
import { answerFields, searchable } from '../../../workspace/model/fields.ts';
import { shownTitle, fullTitle } from '../dates/local-dates.ts';
import type { DayShift, Upcoming } from '../kind.ts';
import { daysAmong, shifted } from '../shifted.ts';
import { strings } from './strings.ts';
import { fieldStrings } from '../field-strings.ts';
import { shownCell, shownFields } from '../shown-fields.ts';

export { items } from './items.ts';

const pollOf = (session: ContentSession, documentId: DocumentId) =>
  readResult(session.valuesOf(documentId).document, directoryOf(session));

const commentsOf = (session: ContentSession, documentId: DocumentId) =>
  readComments(session.valuesOf(documentId).document, 'poll', directoryOf(session));

export function begin(values: ValuesSession): void {
  values.transact(document => beginPoll(document, 'votes', []));
}

export const daysOf = (session: ContentSession, documentId: DocumentId): readonly string[] =>
  daysAmong(pollOf(session, documentId).answers);

export function copy(session: ContentSession, from: DocumentId, to: DocumentId, shift?: DayShift): void {
  const { by, several, answers, description } = pollOf(session, from);
  session.valuesOf(to).transact(document => {
    beginPoll(document, by, []);
    for (const { title, when } of answers.map(answer => shifted(answer, shift)))
      addAnswer(document, title, when);
    if (description !== '') document.root.set('description', description);
    if (several) setSeveral(document, true);
  });
}

export function asMarkdown(session: ContentSession, documentId: DocumentId, title: string): string {
  return (
    pollAsMarkdown(title, pollOf(session, documentId)) + commentsAsMarkdown(commentsOf(session, documentId))
  );
}

export const asTables = (session: ContentSession, documentId: DocumentId): readonly Table[] =>
  pollTables(pollOf(session, documentId));

export function asJson(session: ContentSession, documentId: DocumentId): Readonly<Record<string, unknown>> {
  const { by, several, answers, people, description, closedBy, winner } = pollOf(session, documentId);
  const those = (key: string, reply: string) =>
    people.filter(one => one.replies.get(key) === reply).map(({ name }) => name);
  const comments = commentsOf(session, documentId).map(one => ({
    name: one.by.name,
    at: new Date(one.wallMs).toISOString(),
    text: one.text,
  }));
  return {
    by,
    several,
    ...(description !== '' && { description }),
    ...(closedBy !== undefined && { closedBy }),
    ...(comments.length > 0 && { comments }),
    answers: answers.map(({ key, title, when, voters, count }) => ({
      title,
      ...spanAsJson(when),
      ...(key === winner?.key && { chosen: true }),
      ...(by === 'tally' ? { count } : { votes: voters.map(({ name }) => name) }),
      ...(when && { ifNeedBe: those(key, 'maybe'), no: those(key, 'no') }),
    })),
  };
}

export function partsOf(session: ContentSession, documentId: DocumentId): Part[] {
  const poll = pollOf(session, documentId);
  const parts = poll.answers.map(answer => ({
    key: answer.key,
    from: 0,
    text: [fullTitle(answer), ...searchable(shownFields(answerFields), answerFacts(poll, answer))].join(
      ' · ',
    ),
  }));
  for (const { text } of commentsOf(session, documentId))
    parts.push({ key: pollCommentsList, from: 0, text: withLinksAsLabels(text) });
  return poll.description === '' ? parts : [{ key: '', from: 0, text: poll.description }, ...parts];
}

export const asPaper = (session: ContentSession, documentId: DocumentId, title: string): string =>
  pollAsGrid(title, pollOf(session, documentId), {
    ...strings.paper,
    titleOf: shownTitle,
    label: fieldStrings.label,
    cell: shownCell,
  }) + commentsAsMarkdown(commentsOf(session, documentId));

/** The poll while it lacks this person's answer, and then its chosen date. */
export function upcoming(session: ContentSession, documentId: DocumentId): Upcoming[] {
  const { by, several, answers, people, closedBy, winner } = pollOf(session, documentId);
  if (winner?.when && winner.when.endMs > Date.now())
    return [
      {
        key: winner.key,
        title: shownTitle(winner),
        state: strings.closing.chosen,
        atMs: winner.when.startMs,
      },
    ];
  const own = people.find(({ deviceId }) => session.devicesOfPerson(session.deviceId).includes(deviceId));
  const open = answers.filter(({ when }) => (when?.endMs ?? Infinity) > Date.now());
  const isAsked = by === 'votes' && closedBy === undefined && !session.isReader && open.length > 0;
  // Each date has a reply of its own, so one that was added or moved asks again.
  const unanswered = open.filter(({ key }) => own?.replies.has(key) !== true);
  const lacksReply = unanswered.length === open.length || (several && unanswered.some(({ when }) => when));
  return isAsked && lacksReply ? [{ key: '', title: '', state: strings.unanswered, atMs: 0 }] : [];
}
