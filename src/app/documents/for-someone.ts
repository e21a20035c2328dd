/** What *Book for someone…* and *Answer for someone…* share. */
import { html, type TemplateResult } from 'lit';
import { isGuestId, type DeviceId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { BookingRequest } from '../../services/bookings/booking-sheet.ts';
import { nameOf } from '../../ui/names.ts';
import { cleanGuestName } from '../../services/guest-links/answer.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import type { Answerable } from '../../guests/members/intake.ts';
import type { Entry } from '../../guests/members/on-behalf.ts';
import { isWithdrawn, readGuest, writeOf } from '../../services/guest-links/records.ts';
import type { Directory } from '../../workspace/model/people.ts';
import { strings } from './editing-strings.ts';
import type { Editing } from './editing.ts';

export const theirNameField = (): TemplateResult =>
  html`<label class="whole"
    >${strings.forSomeone.name}<input
      name="name"
      dir="auto"
      autocomplete="off"
      required
      maxlength=${guestLimits.nameLength}
  /></label>`;

export const nameIn = (form: FormData): string => cleanGuestName(form.get('name') as string);
export const checkName = (form: FormData): string | undefined =>
  nameIn(form) === '' ? strings.forSomeone.nameNeeded : undefined;

/** A sentence for each member who has entered some of these guests, or made some of these `requests` for a member. */
export function enteredLines(
  document: Document,
  people: readonly DeviceId[],
  directory: Directory,
  requests: readonly BookingRequest[] = [],
): string[] {
  const guests = [...new Set(people)].filter(isGuestId).flatMap(id => {
    const guest = readGuest(document, id);
    if (guest?.enteredBy === undefined || isWithdrawn(guest)) return [];
    return { name: guest.name, by: directory.authorOf(writeOf(document, id), ['', 1, guest.enteredBy]) };
  });
  const members = requests.flatMap(({ name, who, enteredBy }) => {
    if (enteredBy === undefined) return [];
    const { write } = document.map('wishes').map(name).register('member');
    return { name: nameOf(who), by: directory.authorOf(write, ['', 1, enteredBy]) };
  });
  const distinct = new Map(members.map(one => [`${one.by} ${one.name}`, one]));
  return [...Map.groupBy([...guests, ...distinct.values()], ({ by }) => by)].map(([by, entered]) =>
    strings.forSomeone.entered(
      by,
      entered.map(({ name }) => name),
    ),
  );
}

export const entryOf = ({ session }: Editing, name: string): Entry => ({
  name,
  by: session.deviceId,
  random: crypto.getRandomValues(new Uint8Array(20)),
});

/** For use inside one of `editing`'s transactions. */
export const targetOf = (
  { documentId, session }: Editing,
  kind: Answerable['kind'],
  document: Document,
): Answerable => ({
  kind,
  documentId,
  document,
  transact: edit => void edit(),
  decisions: session.group,
  nowMs: Date.now(),
});
