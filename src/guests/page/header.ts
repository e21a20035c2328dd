/** The top of a poll's or a sheet's page: who invites, to what, and their description. */
import { html, nothing, type TemplateResult } from 'lit';
import type { Invitation } from '../../services/guest-links/view.ts';
import { descriptionOf } from './page.ts';

/** The first letters of two words, or the first two of one. */
function initialsOf(name: string): string {
  const [first = [], second] = name.split(/\s+/).map(word => word.match(/\P{M}\p{M}*/gu) ?? []);
  return (second ? [first[0], second[0]] : first.slice(0, 2)).join('');
}

function invitationOf(invitation: Invitation | undefined): TemplateResult | typeof nothing {
  if (invitation === undefined) return nothing;
  const { line, name = '' } = invitation;
  const at = name === '' ? -1 : line.indexOf(name);
  return html`<p class="invitation" dir="auto">
    ${
      at < 0
        ? line
        : html`<span class="avatar" aria-hidden="true" translate="no">${initialsOf(name)}</span>
            <span>${line.slice(0, at)}<b>${name}</b>${line.slice(at + name.length)}</span>`
    }
  </p>`;
}

export const headerOf = (
  title: string,
  invitation: Invitation | undefined,
  description = '',
): TemplateResult =>
  html`<header>
    ${invitationOf(invitation)}
    <h1 dir="auto">${title}</h1>
    ${description && descriptionOf(description)}
  </header>`;
