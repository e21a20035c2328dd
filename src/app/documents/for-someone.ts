/** What *Book for someone…* and *Answer for someone…* share. */
import { html, type TemplateResult } from 'lit';
import type { Document } from '../../crdt/document/document.ts';
import { cleanGuestName } from '../../services/guest-links/answer.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import type { Answerable } from '../../guests/members/intake.ts';
import type { Entry } from '../../guests/members/on-behalf.ts';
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
