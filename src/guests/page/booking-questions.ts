/** What the page asks before it books or cancels. */
import { html } from 'lit';
import type { GuestClient } from '../client.ts';
import { guestLimits } from '../limits.ts';
import { stands } from '../person.ts';
import type { SheetContent, Slot } from '../view.ts';
import { titleOf } from './dates.ts';
import { choices, showDialog } from './dialog.ts';
import { nameOf } from './people.ts';
import { slotOf } from './slots.ts';
import { words } from './words.ts';

const overlaps = ({ when: a }: Slot, { when: b }: Slot): boolean =>
  a !== undefined && b !== undefined && a.startMs < b.endMs && b.startMs < a.endMs;

/** For all of this browser's people, since one parent goes to each child's talk. */
const clashesOf = (client: GuestClient, content: SheetContent, slot: Slot): string[] =>
  client.people.flatMap(person =>
    person.requests.filter(stands).flatMap(request => {
      const other = slotOf(content, request);
      return other && other.id !== slot.id && overlaps(other, slot)
        ? words().clash(nameOf(client, person), titleOf(other))
        : [];
    }),
  );

/** Resolves with the reply to the sheet's question, or undefined if the guest goes back. */
export async function askBeforeBooking(
  client: GuestClient,
  content: SheetContent,
  name: string,
  slot: Slot,
): Promise<string | undefined> {
  const { question } = content;
  const clashes = clashesOf(client, content, slot);
  if (question === undefined && clashes.length === 0) return '';
  const check = ({ target }: Event): void => {
    const field = target as HTMLInputElement;
    field.setCustomValidity(
      field.value === '' || client.fitsReply(name, { text: field.value, isShared: false })
        ? ''
        : words().replyTooLong,
    );
  };
  const { choice, fields } = await showDialog(
    titleOf(slot),
    html`${clashes.map(clash => html`<p class="problem">${clash}</p>`)}
    ${
      question &&
      html`<label for="reply" dir="auto">${question}</label>
        <input
          id="reply"
          name="reply"
          type="text"
          dir="auto"
          autocomplete="off"
          maxlength=${guestLimits.replyLength}
          @input=${check}
        />
        <p class="quiet">${words().replyHelp}</p>`
    }
    ${choices(words().who.back, clashes.length > 0 ? words().bookAnyway : words().book)}`,
  );
  return choice === 'yes' ? ((fields.get('reply') as string | null) ?? '') : undefined;
}

export async function askBeforeCancelling(name: string, title: string): Promise<boolean> {
  const { question, no, yes } = words().cancelling;
  const body = html`<p><bdi>${name}</bdi>: <bdi>${title}</bdi></p>
    ${choices(no, yes)}`;
  return (await showDialog(question, body)).choice === 'yes';
}
