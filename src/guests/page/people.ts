/** For a browser that answers for several people (GUEST14). */
import { html, render, type TemplateResult } from 'lit';
import { isSameName } from '../answer.ts';
import type { GuestClient } from '../client.ts';
import type { GuestPerson } from '../person.ts';
import { words } from './words.ts';

/** A browser forgets names when a link ends. */
const nameOf = ({ people }: GuestClient, person: GuestPerson): string =>
  person.answer.name || words.person(people.indexOf(person) + 1);

export function peopleOf(
  client: GuestClient,
  mayAdd: boolean,
  choose: (person: GuestPerson) => void,
): TemplateResult {
  const answered = client.people.filter(({ delivery }) => delivery !== 'none');
  const tabs = answered.some(person => person !== client.person) ? answered : [];
  return html`<div class="options people">
    ${tabs.map(person => html`<button type="button" aria-pressed=${person === client.person} @click=${() => choose(person)}><bdi>${nameOf(client, person)}</bdi></button>`)}
    ${mayAdd && client.delivery !== 'none' ? html`<button type="button" @click=${() => choose(client.newPerson())}>${words.someoneElse}</button>` : undefined}
  </div>`;
}

/** Resolves with the person whom a changed name means; undefined if the guest goes back. */
export function askWhoIsMeant(client: GuestClient, name: string): Promise<GuestPerson | undefined> {
  const former = nameOf(client, client.person);
  const namesake = client.people.find(({ answer }) => isSameName(answer.name, name));
  const dialog = document.body.appendChild(document.createElement('dialog'));
  let meant: GuestPerson | undefined;
  const choice = (label: string, person: GuestPerson | undefined): TemplateResult =>
    html`<button @click=${() => (meant = person)}>${label}</button>`;
  dialog.setAttribute('aria-label', words.who.title);
  render(
    html`<form method="dialog">
      <h2>${words.who.title}</h2>
      ${namesake && choice(words.who.known(name), namesake)}
      ${choice(words.who.another(former), client.newPerson())}
      ${choice(words.who.correction(former, name), client.person)} ${choice(words.who.back, undefined)}
    </form>`,
    dialog,
  );
  dialog.showModal();
  return new Promise(resolve => {
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(meant);
    });
  });
}
