/**
 * Shows a space's fingerprint as a woven pattern and as words: two people who see the same have the same
 * changes.
 */
import { LitElement, html, nothing, svg, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { weaveOf, weaveThreads, wordsOf } from './fingerprint.ts';
import { base } from '../../ui/base.styles.ts';
import { styles } from './ws-weave.styles.ts';

/** How wide a thread is, in units, and the gap between it and its neighbour. */
const thread = 6;
const gap = 0.8;

@customElement('ws-weave')
export class WsWeave extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) fingerprint: Uint8Array | undefined;

  override render(): TemplateResult | typeof nothing {
    if (this.fingerprint === undefined) return nothing;
    const [first, second, third, fourth] = wordsOf(this.fingerprint);
    const size = weaveThreads * thread;
    return html`<svg viewBox="0 0 ${size} ${size}" aria-hidden="true" focusable="false">
        ${weaveOf(this.fingerprint).map((over, at) => {
          const x = (at % weaveThreads) * thread;
          const y = Math.floor(at / weaveThreads) * thread;
          // One template for both: while others write, the cloth changes four times a second, and
          // this way existing elements only move.
          const [across, along] = over ? [0, gap] : [gap, 0];
          return svg`<rect class=${over ? 'weft' : 'warp'} x=${x + across} y=${y + along}
            width=${thread - 2 * across} height=${thread - 2 * along}/>`;
        })}
      </svg>
      <p translate="no">${first} ${second} ${third} ${fourth}</p>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-weave': WsWeave;
  }
}
