/** What is shown if a document is in no list, or was removed while someone was reading it. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DocumentsView } from '../workspace/documents-controller.ts';
import type { Remover } from './catalogue.ts';
import { dayOf } from '../ui/when.ts';
import { nameOf } from '../people/names.ts';

/** Whether there is something to read and to write on. */
export function isReadable({ absence }: DocumentsView): boolean {
  return absence === undefined || (absence.type === 'removed' && absence.isRead);
}

const deleted = (remover: Remover | undefined): string =>
  remover === undefined ? 'It was deleted' : `${nameOf(remover.name)} deleted it ${dayOf(remover.wallMs)}`;

/** `restore`: puts it back into the list. A reader has none. */
export function absentDocument(view: DocumentsView, restore: (() => void) | undefined): TemplateResult {
  const { absence, current, documents } = view;
  const [first] = documents;
  const other =
    first === undefined ? nothing : html`<a class="button" href=${first.href}>Go to ${first.shown}</a>`;
  if (absence?.type === 'removed')
    return html`<div class="unknown">
      <h2>“${current.shown}” was deleted</h2>
      <p>${deleted(absence.remover)}. Everything in it is still here, and comes back when it is restored.</p>
      <p class="ways">
        <button type="button" class="button primary" ?hidden=${!restore} @click=${restore}>Restore</button>
        ${other}
      </p>
    </div>`;
  return html`<div class="unknown" role="status">
    <h2>This page isn’t here yet</h2>
    <p>
      The address belongs to this space, but the page hasn’t reached this device. It opens as soon as someone
      who has it is online. If nothing comes, ask the person who sent you the address.
    </p>
    <p class="ways">${other}</p>
  </div>`;
}

/** People who were reading it can continue, and are told that nobody else will find it. */
export function removedLine(
  { absence, atHome, atSettings }: DocumentsView,
  restore: (() => void) | undefined,
): TemplateResult | typeof nothing {
  if (absence?.type !== 'removed' || !absence.isRead || atHome || atSettings) return nothing;
  return html`<p class="following" role="status">
    ${deleted(absence.remover)} <button type="button" ?hidden=${!restore} @click=${restore}>Restore</button>
  </p>`;
}
