/** Words with `*emphasis*` and `**names**`, as the page shows them. */
import { html, type TemplateResult } from 'lit';
import type { Prose } from '../../experiment/experiment.ts';

type Shown = string | TemplateResult;

/** `moment`: what is shown for `14 seconds`, if one can go there. */
export function prose(words: Prose, moment?: (atMs: number, words: string) => Shown): readonly Shown[] {
  return words
    .split(/(\*\*[^*]+\*\*|\*[^*]+\*)/)
    .filter(part => part !== '')
    .flatMap((part): readonly Shown[] => {
      if (part.startsWith('**')) return [html`<strong>${part.slice(2, -2)}</strong>`];
      if (part.startsWith('*') && part.length > 2) return [html`<em>${part.slice(1, -1)}</em>`];
      if (moment === undefined) return [part];
      return part
        .split(/(\d+(?:\.\d+)? seconds)/)
        .map((piece, at) => (at % 2 === 0 ? piece : moment(1000 * parseFloat(piece), piece)));
    });
}
