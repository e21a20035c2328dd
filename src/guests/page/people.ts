/** For a browser that answers for several people (GUEST14). */
import { html, type TemplateResult } from 'lit';
import { isSameName } from '../answer.ts';
import type { GuestClient } from '../client.ts';
import type { GuestPerson } from '../person.ts';
import { choices, showDialog } from './dialog.ts';
import { words } from './words.ts';

/** A browser forgets names when a link ends. */
export const nameOf = ({ people }: GuestClient, person: GuestPerson): string =>
  person.answer.name || words().person(people.indexOf(person) + 1);

export function peopleOf(
  client: GuestClient,
  mayAdd: boolean,
  choose: (person: GuestPerson) => void,
): TemplateResult {
  const answered = client.people.filter(({ delivery }) => delivery !== 'none');
  const tabs = answered.some(person => person !== client.person) ? answered : [];
  return html`<div class="options people">
    ${tabs.map(person => html`<button type="button" aria-pressed=${person === client.person} @click=${() => choose(person)}><bdi>${nameOf(client, person)}</bdi></button>`)}
    ${mayAdd && client.delivery !== 'none' ? html`<button type="button" @click=${() => choose(client.newPerson())}>${words().someoneElse}</button>` : undefined}
  </div>`;
}

/** Resolves with the person whom a changed name means; undefined if the guest goes back. */
export async function askWhoIsMeant(client: GuestClient, name: string): Promise<GuestPerson | undefined> {
  const former = nameOf(client, client.person);
  const namesake = client.people.find(({ answer }) => isSameName(answer.name, name));
  const { choice } = await showDialog(
    words().who.title,
    html`${namesake && html`<button value="known">${words().who.known(name)}</button>`}
      <button value="another">${words().who.another(former)}</button>
      <button value="correction">${words().who.correction(former, name)}</button>
      <button value="">${words().who.back}</button>`,
  );
  return { known: namesake, another: client.newPerson(), correction: client.person }[choice];
}

export async function askName(): Promise<string | undefined> {
  const { choice, fields } = await showDialog(
    words().nameNeeded,
    html`<input
        name="name"
        type="text"
        dir="auto"
        required
        pattern=".*\\S.*"
        aria-label=${words().name}
      />${choices(words().who.back, words().send)}`,
  );
  return choice === 'yes' ? (fields.get('name') as string) : undefined;
}
