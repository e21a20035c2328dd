/** For a browser that answers for several people (GUEST14). */
import { html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { cleanGuestName, isSameName } from '../../services/guest-links/answer.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import { icons } from './icons.ts';
import type { GuestClient } from '../client.ts';
import type { GuestPerson } from '../person.ts';
import { choices, showDialog } from './dialog.ts';
import { strings } from './strings.ts';

/** A browser that has only a personal link may not know the name. */
export const nameOf = ({ people }: GuestClient, person: GuestPerson): string =>
  person.answer.name || strings().person(people.indexOf(person) + 1);

export function peopleOf(
  client: GuestClient,
  mayAdd: boolean,
  choose: (person: GuestPerson) => void,
): TemplateResult {
  const answered = client.people.filter(({ delivery }) => delivery !== 'none');
  const tabs = answered.some(person => person !== client.person) ? answered : [];
  const isNew = client.delivery === 'none' && answered.length > 0;
  return html`<div class="persons">
    ${tabs.map(person => html`<button type="button" aria-pressed=${person === client.person} @click=${() => choose(person)}><bdi>${nameOf(client, person)}</bdi></button>`)}
    ${isNew ? html`<button type="button" aria-pressed="true">${strings().newPerson}</button>` : undefined}
    ${mayAdd && client.delivery !== 'none' ? html`<button type="button" class="plain" @click=${() => choose(client.newPerson())}>${icons.plus}${strings().someoneElse}</button>` : undefined}
  </div>`;
}

/** Resolves with the person whom a changed name means; undefined if the guest goes back. */
export async function askWhoIsMeant(client: GuestClient, name: string): Promise<GuestPerson | undefined> {
  const former = nameOf(client, client.person);
  const namesake = client.people.find(({ answer }) => isSameName(answer.name, name));
  const { choice } = await showDialog(
    strings().who.title,
    html`${namesake && html`<button value="known">${strings().who.known(name)}</button>`}
      <button value="another">${strings().who.another(former)}</button>
      <button value="correction">${strings().who.correction(former, name)}</button>`,
  );
  return { known: namesake, another: client.newPerson(), correction: client.person }[choice];
}

/** `seen` says who sees it. */
export function nameField(name: string, seen: string, typed?: (name: string) => void): TemplateResult {
  const check = ({ target }: Event): void => {
    const field = target as HTMLInputElement;
    field.setCustomValidity(cleanGuestName(field.value) === '' ? strings().nameNeeded : '');
    typed?.(field.value);
  };
  return html`<label for="name">${strings().name}</label>
    <input
      id="name"
      name="name"
      type="text"
      dir="auto"
      required
      autocomplete="name"
      ?autofocus=${name === '' && typed === undefined}
      aria-describedby="name-seen"
      maxlength=${guestLimits.nameLength}
      .value=${live(name)}
      @input=${check}
    />
    <p id="name-seen" class="quiet">${seen}</p>`;
}

/** Undefined if the guest goes back. */
export async function askName(title: string, name = ''): Promise<string | undefined> {
  const { choice, fields } = await showDialog(
    title,
    html`<input
        name="name"
        type="text"
        dir="auto"
        required
        autofocus
        pattern=".*\\S.*"
        maxlength=${guestLimits.nameLength}
        value=${name}
        aria-label=${strings().name}
      />${choices(strings().send)}`,
  );
  return choice === 'yes' ? (fields.get('name') as string) : undefined;
}
