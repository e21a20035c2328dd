/** Text with `*emphasis*` and `**names**`, as the page shows it. */
import { html, type TemplateResult } from 'lit';
import type { Prose } from '../../recording/experiment.ts';

export function prose(text: Prose): readonly (string | TemplateResult)[] {
  return text.split(/(\*\*[^*]+\*\*|\*[^*]+\*)/).map(part => {
    if (part.startsWith('**')) return html`<strong>${part.slice(2, -2)}</strong>`;
    return part.startsWith('*') && part.length > 2 ? html`<em>${part.slice(1, -1)}</em>` : part;
  });
}
