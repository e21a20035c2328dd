import { html, type TemplateResult } from 'lit';
import { words } from './words.ts';

type State = keyof ReturnType<typeof words>['states'];

const safe: readonly State[] = ['confirmed', 'counted'];
const waiting: readonly State[] = ['changed', 'sent', 'received', 'cancelling'];
const signs = { safe: '✓', waiting: '○', broken: '✕' };

/** A state as a sign, a word and a hue, and what it waits for. */
export function stateLine(state: State, prefix = '', forecast?: string): TemplateResult {
  const tone = safe.includes(state) ? 'safe' : waiting.includes(state) ? 'waiting' : 'broken';
  const [word, meaning] = words().states[state];
  return html`<p class="state ${tone}">
    <strong><span aria-hidden="true">${signs[tone]}</span> ${prefix}${word}</strong> ${forecast ?? meaning}
  </p>`;
}
