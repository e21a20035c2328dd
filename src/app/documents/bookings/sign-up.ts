/** A sheet's question and its closing, on the members' screen. */
import { html, nothing, type TemplateResult } from 'lit';
import type { Wish } from '../../../bookings/booking-sheet.ts';
import {
  closingKey,
  closingOf,
  closingValue,
  questionLengthMax,
  questionOf,
} from '../../../bookings/sign-up.ts';
import { guestLimits } from '../../../guests/limits.ts';
import { isLate, replyOf } from '../../../guests/members/guest-requests.ts';
import { askFor } from '../../../ui/ask.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import { setValue } from '../../../workspace/model/edits.ts';
import type { Editing } from '../editing.ts';
import { words } from './words.ts';

export function replyField({ values }: Editing): TemplateResult | typeof nothing {
  const question = questionOf(values.document);
  if (question === '') return nothing;
  return html`<label class="whole"
    >${question}<input name="reply" dir="auto" autocomplete="off" maxlength=${guestLimits.replyLength}
  /></label>`;
}
export const replyIn = (form: FormData): string => (form.get('reply') as string | null) ?? '';

/** Calls `book` at once if the sheet has no question, and not at all if the person goes back. */
export function withReply(editing: Editing, book: (reply: string) => void): void {
  const field = replyField(editing);
  if (field === nothing) book('');
  else void askFor(words.question.asking, field).then(form => form && book(replyIn(form)));
}

async function askQuestion(editing: Editing): Promise<void> {
  const { setting, field, example } = words.question;
  const form = await askFor(
    setting,
    html`<label class="whole"
      >${field}<input
        name="question"
        dir="auto"
        autocomplete="off"
        maxlength=${questionLengthMax}
        placeholder=${example}
        value=${questionOf(editing.values.document)}
    /></label>`,
  );
  if (form !== undefined) editing.apply(setValue(undefined, 'question', form.get('question') as string));
}

export function signUpItems(editing: Editing): MenuItem[] {
  const isClosed = closingOf(editing.values.document) !== undefined;
  const toggle = (): void =>
    editing.apply(
      setValue(undefined, closingKey, isClosed ? null : closingValue(editing.values.document, Date.now())),
    );
  return [
    { label: isClosed ? words.closing.reopen : words.closing.close, run: toggle },
    { label: words.question.menu, run: () => void askQuestion(editing) },
  ];
}

/** A request's reply, and whether it came late. */
export function notesOn({ values: { document } }: Editing, { name, who }: Wish): string[] {
  const reply = replyOf(document, name);
  return [
    ...(reply === '' ? [] : [words.question.reply(who, reply)]),
    ...(isLate(document, closingOf(document), name) ? [words.closing.late(who)] : []),
  ];
}
