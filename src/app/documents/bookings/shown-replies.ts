/** Replies as members read them. One to an earlier question says so, wherever it is shown (GUEST29). */
import type { SheetReply } from '../../../base/sheet-reply.ts';
import type { Document } from '../../../crdt/document/document.ts';
import { earlierQuestionOf } from '../../../services/bookings/sign-up.ts';
import { strings } from './strings.ts';

/** With `who`, it is quoted after their name. Empty if there is no reply. */
export function shownReply(document: Document, reply: SheetReply, who?: string): string {
  if (reply.text === '') return '';
  const shown = who === undefined ? reply.text : strings.question.reply(who, reply.text);
  const earlier = earlierQuestionOf(document, reply);
  if (earlier === undefined) return shown;
  return earlier === '' ? strings.question.toEarlier(shown) : strings.question.toQuestion(shown, earlier);
}
