/** Text with `*emphasis*` and `**names**`, as the page shows it. */
import { html, type TemplateResult } from 'lit';
import type { Prose } from '../../recording/experiment.ts';

export function prose(words: Prose): readonly (string | TemplateResult)[] {
  return words.split(/(\*\*[^*]+\*\*|\*[^*]+\*)/).map(part => {
    if (part.startsWith('**')) return html`<strong>${part.slice(2, -2)}</strong>`;
    return part.startsWith('*') && part.length > 2 ? html`<em>${part.slice(1, -1)}</em>` : part;
  });
}
