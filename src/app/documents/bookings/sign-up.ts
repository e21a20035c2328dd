/** A sheet's sign-up question and closing time, on the members' screen. */
import { html, nothing, type TemplateResult } from 'lit';
import { noReply, questionTagOf, type SheetReply } from '../../../base/sheet-reply.ts';
import { isOverlapping } from '../../../base/time-span.ts';
import type { SheetSlot, BookingRequest } from '../../../services/bookings/booking-sheet.ts';
import {
  closingKey,
  closingOf,
  closingValue,
  questionLengthMax,
  questionOf,
  questionValues,
  sharesReplies,
} from '../../../services/bookings/sign-up.ts';
import type { Value } from '../../../crdt/value.ts';
import { guestLimits } from '../../../services/guest-links/limits.ts';
import { isLate } from '../../../guests/members/guest-requests.ts';
import { ask, askFor, type Question } from '../../../ui/ask.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import { setValue, type Edit } from '../../../workspace/model/edits.ts';
import { fullTitle } from '../dates/local-dates.ts';
import type { Editing } from '../editing.ts';
import { strings } from './strings.ts';

export function replyField({ values: { document } }: Editing, text = ''): TemplateResult | typeof nothing {
  const question = questionOf(document);
  if (question === '') return nothing;
  // The hidden fields record the question and the notice that this form showed, even if the sheet changes
  // before it is submitted.
  const notice = html`<input type="hidden" name="told" />
    <p id="told" class="whole">${strings.question.told}</p>`;
  const isShared = sharesReplies(document);
  return html`<input type="hidden" name="asked" value=${questionTagOf(question)} /><label class="whole"
      >${question}<input
        name="reply"
        value=${text}
        dir="auto"
        autocomplete="off"
        aria-describedby=${isShared ? 'told' : nothing}
        maxlength=${guestLimits.replyLength} /></label
    >${isShared ? notice : nothing}`;
}
export const replyIn = (form: FormData): SheetReply => ({
  text: (form.get('reply') as string | null) ?? '',
  isShared: form.has('told'),
  question: (form.get('asked') as string | null) ?? undefined,
});

/** Warnings about booking `chosen`, for a person who has already requested `own`. */
export function warningsFor(chosen: readonly SheetSlot[], own: readonly SheetSlot[]): string[] {
  const warnings = chosen.flatMap(slot =>
    own.flatMap(other => {
      if (other.resource === slot.resource) return strings.warning.secondPlace(fullTitle(other));
      return isOverlapping(other.when, slot.when) ? strings.warning.overlap(fullTitle(other)) : [];
    }),
  );
  return [...new Set(warnings)];
}

const warningOf = (warnings: readonly string[], yes = strings.warning.yes): Question => ({
  title: strings.warning.title,
  text: warnings.join(' '),
  no: strings.question.asking.no,
  yes,
});

/** Calls `book` at once if there is no question and no warning, and not at all if the person goes back. */
export function askBeforeBooking(
  editing: Editing,
  warnings: readonly string[],
  book: (reply: SheetReply) => void,
  yes?: string,
): void {
  const field = replyField(editing);
  const question =
    warnings.length > 0 ? warningOf(warnings, yes) : { ...strings.question.asking, ...(yes && { yes }) };
  if (field !== nothing) void askFor(question, field).then(form => form && book(replyIn(form)));
  else if (warnings.length > 0) void ask(question).then(isAgreed => isAgreed && book(noReply));
  else book(noReply);
}

const settingAll =
  (values: Readonly<Record<string, Value>>): Edit =>
  ({ root }) => {
    const before = Object.fromEntries(Object.keys(values).map(key => [key, root.get(key) ?? null]));
    const changed = Object.entries(values).filter(
      ([key, value]) => JSON.stringify(value) !== JSON.stringify(before[key]),
    );
    for (const [key, value] of changed) root.set(key, value);
    return changed.length > 0 ? settingAll(before) : undefined;
  };

async function askQuestion(editing: Editing): Promise<void> {
  const { setting, field, example, share, meaning, isNew, correction } = strings.question;
  const { document } = editing.values;
  const before = questionOf(document);
  const askIfChanged = ({ currentTarget }: Event): void => {
    const { form, value } = currentTarget as HTMLInputElement;
    const isReplaced = before !== '' && ![before, ''].includes(value.trim());
    form?.querySelector('[role=radiogroup]')?.toggleAttribute('hidden', !isReplaced);
  };
  const form = await askFor(
    setting,
    html`<label class="whole"
        >${field}<input
          name="question"
          dir="auto"
          autocomplete="off"
          maxlength=${questionLengthMax}
          placeholder=${example}
          value=${before}
          @input=${askIfChanged}
      /></label>
      <div class="whole" role="radiogroup" aria-label=${meaning} hidden>
        <label><input type="radio" name="meaning" value="new" checked />${isNew}</label>
        <label><input type="radio" name="meaning" value="correction" />${correction}</label>
      </div>
      <label class="tick whole"
        ><input type="checkbox" name="shared" ?checked=${sharesReplies(document)} />${share}</label
      >`,
  );
  if (form === undefined) return;
  const change = {
    question: form.get('question') as string,
    isShared: form.has('shared'),
    isCorrection: form.get('meaning') === 'correction',
  };
  editing.apply(settingAll(questionValues(document, change)));
}

export function signUpItems(editing: Editing): MenuItem[] {
  const isClosed = closingOf(editing.values.document) !== undefined;
  const toggle = (): void =>
    editing.apply(
      setValue(undefined, closingKey, isClosed ? null : closingValue(editing.values.document, Date.now())),
    );
  return [
    { label: isClosed ? strings.closing.reopen : strings.closing.close, run: toggle },
    { label: strings.question.menu, run: () => void askQuestion(editing) },
  ];
}

/** Undefined unless the request came after sign-up had closed. */
export const lateNoteOn = (
  { values: { document } }: Editing,
  { name, who }: BookingRequest,
): string | undefined =>
  isLate(document, closingOf(document), name) ? strings.closing.late(who) : undefined;
