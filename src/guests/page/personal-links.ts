/** The links that open each person's answer in another browser, or in this one once it has forgotten them (GUEST26). */
import { html, nothing, render, type TemplateResult } from 'lit';
import { forgetsAfterAWeek, programAround, surroundings } from '../../ui/app-browser.ts';
import type { GuestClient } from '../client.ts';
import type { GuestPerson } from '../person.ts';
import { icons } from './icons.ts';
import { nameOf } from './people.ts';
import { strings } from './strings.ts';

/** How this browser may lose a guest's key. Undefined for one that keeps its storage. */
export function storageRisk(): 'inApp' | 'week' | undefined {
  const around = surroundings();
  if (programAround(around) !== undefined) return 'inApp';
  return forgetsAfterAWeek(around) ? 'week' : undefined;
}

const hrefOf = (client: GuestClient, person: GuestPerson): string =>
  new URL(`#${client.fragmentOf(person)}`, location.href).href;

/** A browser may refuse, and one inside an app may have no clipboard at all. */
async function copy(href: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(href);
    return true;
  } catch {
    return false;
  }
}

/** The outcome shows below the buttons: the link itself, which can be copied by hand, too. */
function showLink(button: Element, href: string, isCopied: boolean): void {
  const outcome = button.closest('.keep')?.querySelector<HTMLElement>('[role=status]');
  if (!outcome) return;
  render(
    html`<p>${isCopied ? strings().copied : strings().notCopied}</p>
      <input type="text" readonly aria-label=${strings().personal} .value=${href} />`,
    outcome,
  );
  if (!isCopied) outcome.querySelector('input')?.select();
}

function buttonsOf(client: GuestClient, person: GuestPerson, isNamed: boolean): TemplateResult {
  const href = hrefOf(client, person);
  const name = nameOf(client, person);
  const copyLink = async ({ currentTarget }: Event): Promise<void> =>
    showLink(currentTarget as Element, href, await copy(href));
  const shareLink = ({ currentTarget }: Event): Promise<void> =>
    navigator.share({ title: document.title, url: href }).catch((error: unknown) => {
      // An abort means that the guest has closed the share sheet.
      if ((error as Error).name !== 'AbortError') showLink(currentTarget as Element, href, false);
    });
  const button = (icon: TemplateResult, label: string, run: (event: Event) => unknown): TemplateResult =>
    html`<button type="button" aria-label=${isNamed ? `${label}: ${name}` : nothing} @click=${run}>
      ${icon}${label}
    </button>`;
  return html`<div class="actions">
    ${isNamed ? html`<bdi>${name}</bdi>` : nothing} ${button(icons.link, strings().copyPersonal, copyLink)}
    ${'share' in navigator ? button(icons.share, strings().sharePersonal, shareLink) : nothing}
  </div>`;
}

export const personalLinks = (
  client: GuestClient,
  people: readonly GuestPerson[],
  text: TemplateResult,
): TemplateResult =>
  html`<div class="keep">
    <p>${text}</p>
    ${people.map(person => buttonsOf(client, person, people.length > 1))}
    <div role="status"></div>
  </div>`;

/** For everybody who has answered in this browser. */
export function keepLinks(client: GuestClient): TemplateResult | typeof nothing {
  const people = client.people.filter(({ delivery }) => delivery !== 'none');
  if (people.length === 0) return nothing;
  const risk = storageRisk();
  const warning = risk && html`<b class="risk">${strings().risks[risk]}</b> `;
  return personalLinks(client, people, html`${warning}${strings().keep(content => html`<b>${content}</b>`)}`);
}
