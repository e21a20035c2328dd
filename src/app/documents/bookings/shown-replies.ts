/** Replies as members read them. One to an earlier question says so, wherever it is shown (GUEST29). */
import type { SheetReply } from '../../../base/sheet-reply.ts';
import type { Document } from '../../../crdt/document/document.ts';
import { earlierQuestionOf } from '../../../services/bookings/sign-up.ts';
import { nameOf } from '../../../ui/names.ts';
import { strings } from './strings.ts';

export interface ShownReply {
  readonly text: string;
  /** Undefined if it answers the present question. Empty if the earlier question is not known. */
  readonly earlierQuestion: string | undefined;
}

/** Undefined if there is no reply. */
export const showReply = (document: Document, reply: SheetReply): ShownReply | undefined =>
  reply.text === '' ? undefined : { text: reply.text, earlierQuestion: earlierQuestionOf(document, reply) };

function withQuestion(text: string, { earlierQuestion }: ShownReply): string {
  if (earlierQuestion === undefined) return text;
  return earlierQuestion === ''
    ? strings.question.toEarlier(text)
    : strings.question.toQuestion(text, earlierQuestion);
}

/** `person` is a shown text that names someone. Their reply, if any, is quoted after it. */
export const withReply = (person: string, reply: ShownReply | undefined): string =>
  reply === undefined ? person : withQuestion(strings.question.reply(person, reply.text), reply);

/** With `who`, it is quoted after their name. Empty if there is no reply. */
export function shownReply(document: Document, reply: SheetReply, who?: string): string {
  const shown = showReply(document, reply);
  if (shown === undefined) return '';
  return who === undefined ? withQuestion(shown.text, shown) : withReply(nameOf(who), shown);
}
