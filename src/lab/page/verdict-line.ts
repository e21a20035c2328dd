import { html, nothing, type TemplateResult } from 'lit';
import type { Verdict } from '../../recording/recording.ts';
import { icons } from '../../ui/all-icons.ts';
import { prose } from './prose.ts';

/** Safety and progress are separate claims: a blocked protocol is safe, and gets no tick. */
export function verdictLine(verdict: Verdict | undefined): TemplateResult {
  const tone = verdict?.holds === false ? 'broken' : verdict?.isBlocked ? 'waiting' : 'safe';
  const claims = tone === 'waiting' ? html`<strong>Safety holds. No progress.</strong> ` : nothing;
  return html`<p class="verdict ${tone}" role="status">
    ${verdict && html`${tone === 'safe' ? icons.check : icons.warning}<span>${claims}${prose(verdict.words)}</span>`}
  </p>`;
}
