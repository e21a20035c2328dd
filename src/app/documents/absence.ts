/** What is shown if a document was removed while someone was reading it. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DocumentsView } from './documents-controller.ts';
import { kindStrings } from './kind-strings.ts';

/** Whether there is something to read and to write on. */
export function isReadable({ absence }: DocumentsView): boolean {
  return absence === undefined || (absence.type === 'removed' && absence.isRead);
}

/** People who were reading it can continue, and are told that nobody else will find it. */
export function removedLine(
  { absence, atHome, atSettings }: DocumentsView,
  restore: (() => void) | undefined,
): TemplateResult | typeof nothing {
  if (absence?.type !== 'removed' || !absence.isRead || atHome || atSettings) return nothing;
  return html`<p class="following" role="status">
    ${absence.deletion}
    <button type="button" ?hidden=${!restore} @click=${restore}>${kindStrings.restore}</button>
  </p>`;
}
