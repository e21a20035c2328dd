/**
 * A chart of a peer's phi (the failure detector's suspicion level) over the last minute, with the threshold
 * at which the peer is suspected. The scale is logarithmic, since both the calm between two heartbeats and
 * the climb after the last one are worth seeing.
 *
 * The table says the same as text and figures, and a screen reader reads those.
 */
import { LitElement, html, svg, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { samplesMax } from './network-controller.ts';
import { hueClass } from '../../base/hue-class.ts';
import { base, hues } from '../../ui/base.styles.ts';
import { styles } from './ws-phi.styles.ts';

const width = samplesMax - 1;
const height = 30;

@customElement('ws-phi')
export class WsPhi extends LitElement {
  static override styles = [base, hues, styles];

  /** Oldest first; infinite while there was no link. */
  @property({ attribute: false }) phi: readonly number[] = [];
  @property({ type: Number }) threshold = 8;
  @property({ type: Number }) colour = 1;

  #heightOf(phi: number): number {
    const share = Math.log1p(phi) / Math.log1p(3 * this.threshold);
    return height - 1 - Math.min(1, share) * (height - 2);
  }

  override render(): TemplateResult {
    const from = width - (this.phi.length - 1);
    const line = this.phi
      .map(
        (phi, index) => `${index === 0 ? 'M' : 'L'}${String(from + index)} ${this.#heightOf(phi).toFixed(1)}`,
      )
      .join('');
    const threshold = this.#heightOf(this.threshold);
    return html`<svg viewBox="0 0 ${width} ${height}" preserveAspectRatio="none" aria-hidden="true">
      <g class=${hueClass(this.colour)}>
        ${
          this.phi.length < 2
            ? ''
            : svg`<path class="under" d="${line}L${width} ${height}L${from} ${height}Z"/><path class="line" d=${line}/>`
        }
        <line class="threshold" x1="0" x2=${width} y1=${threshold} y2=${threshold} />
      </g>
    </svg>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-phi': WsPhi;
  }
}
