/**
 * A chart of a peer's phi (the failure detector's suspicion level) over the last minute, with the threshold
 * at which the peer is suspected. The scale is logarithmic, since both the calm between two heartbeats and
 * the climb after the last one are worth seeing.
 *
 * The table says the same as text and figures, and a screen reader reads those.
 */
import { LitElement, html, svg, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { historyMs, type PhiPoint } from './observation.ts';
import { base } from '../../ui/base.styles.ts';
import { styles } from './ws-phi.styles.ts';

const width = 120;
const height = 30;

@customElement('ws-phi')
export class WsPhi extends LitElement {
  static override styles = [base, styles];

  /** Oldest first. The chart ends with the last point, and is drawn in the colour `--tab`. */
  @property({ attribute: false }) history: readonly PhiPoint[] = [];
  @property({ type: Number }) threshold = 8;

  #heightOf(phi: number): number {
    const share = Math.log1p(phi) / Math.log1p(3 * this.threshold);
    return height - 1 - Math.min(1, share) * (height - 2);
  }

  override render(): TemplateResult {
    const endMs = this.history.at(-1)?.atMs ?? 0;
    const xOf = (atMs: number): string => (width * (1 - (endMs - atMs) / historyMs)).toFixed(1);
    const from = xOf(this.history[0]?.atMs ?? endMs);
    const line = this.history
      .map(
        ({ atMs, phi }, index) => `${index === 0 ? 'M' : 'L'}${xOf(atMs)} ${this.#heightOf(phi).toFixed(1)}`,
      )
      .join('');
    const threshold = this.#heightOf(this.threshold);
    return html`<svg viewBox="0 0 ${width} ${height}" preserveAspectRatio="none" aria-hidden="true">
      <g>
        ${
          this.history.length < 2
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
