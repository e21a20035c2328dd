/** What is shown in place of a document that is in no list. It loads later than absence.ts. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DocumentsView } from './documents-controller.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { isErased } from './deleted-documents.ts';

const words = {
  erased: 'This document was deleted',
  nothingLeft: 'The space holds nothing of it any more.',
} as const;

/** `restore`: puts it back into the list. A reader has none. */
export function absentDocument(
  session: SpaceSession,
  view: DocumentsView,
  restore: (() => void) | undefined,
): TemplateResult {
  const { absence, current, documents } = view;
  const [first] = documents;
  const other =
    first === undefined ? nothing : html`<a class="button" href=${first.href}>Go to ${first.shown}</a>`;
  if (absence?.type === 'removed' && isErased(session, current))
    return html`<div class="unknown">
      <h2>${words.erased}</h2>
      <p>${absence.deletion} ${words.nothingLeft}</p>
      <p class="ways">${other}</p>
    </div>`;
  if (absence?.type === 'removed')
    return html`<div class="unknown">
      <h2>“${current.shown}” was deleted</h2>
      <p>${absence.deletion} Everything in it is still here, and comes back when it is restored.</p>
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
