/** What is shown in place of a document that is in no list. It loads later than absence.ts. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DocumentsView } from './documents-controller.ts';
import type { DocumentsSession } from '../session/space-session.ts';
import { isErased } from './deleted-documents.ts';
import { strings } from './absent-strings.ts';

/** `restore`: puts it back into the list. A reader has none. */
export function absentDocument(
  session: DocumentsSession,
  view: DocumentsView,
  restore: (() => void) | undefined,
): TemplateResult {
  const { absence, current, documents } = view;
  const [first] = documents;
  const other =
    first === undefined
      ? nothing
      : html`<a class="button" href=${first.href}>${strings.goTo(first.shown)}</a>`;
  if (absence?.type === 'removed' && isErased(session, current))
    return html`<div class="unknown">
      <h2>${strings.erased}</h2>
      <p>${absence.deletion} ${strings.nothingLeft}</p>
      <p class="ways">${other}</p>
    </div>`;
  if (absence?.type === 'removed')
    return html`<div class="unknown">
      <h2>${strings.deleted(current.shown)}</h2>
      <p>${absence.deletion} ${strings.restorable}</p>
      <p class="ways">
        <button type="button" class="button primary" ?hidden=${!restore} @click=${restore}>
          ${strings.restore}
        </button>
        ${other}
      </p>
    </div>`;
  return html`<div class="unknown" role="status">
    <h2>${strings.notHere}</h2>
    <p>${strings.notHereHelp}</p>
    <p class="ways">${other}</p>
  </div>`;
}
