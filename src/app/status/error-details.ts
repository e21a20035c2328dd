import { html, nothing, type TemplateResult } from 'lit';
import { frameStrings } from '../session/frame-strings.ts';

/** An error's own text, which is technical and untranslated, folded away under the sentence that people read. */
export function errorDetails(message = ''): TemplateResult | typeof nothing {
  if (message === '') return nothing;
  return html`<details>
    <summary>${frameStrings.details}</summary>
    <span translate="no">${message}</span>
  </details>`;
}
