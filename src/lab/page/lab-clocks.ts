/**
 * All edits so far, in the order that each kind of clock gives it. Each clock has a
 * sentence.
 */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { base, hues } from '../../ui/base.styles.ts';
import { hueClass } from '../../base/hue-class.ts';
import type { Writing } from '../../recording/recording.ts';
import { clockNames, placedBy, type ClockName } from './clock-orders.ts';
import type { Timeline } from '../../recording/diagram/timeline.ts';
import { clockMeanings } from '../../recording/diagram/label-text.ts';

@customElement('lab-clocks')
export class LabClocks extends LitElement {
  static override styles = [
    base,
    hues,
    css`
      :host {
        display: block;
      }
      h2 {
        margin-bottom: 2px;
        font: 600 14px/20px var(--ui);
      }
      dl {
        display: grid;
        grid-template-columns: auto 1fr;
        gap: 3px 12px;
        margin: 0;
      }
      dt button {
        min-height: 22px;
        color: var(--ink-3);
        text-decoration: underline dotted 1px var(--line-control);
        text-underline-offset: 4px;
        white-space: nowrap;
      }
      dt button:hover {
        color: var(--ink);
      }
      dd {
        margin: 0;
        line-height: 22px;
      }
      dd.meaning {
        grid-column: 1 / -1;
        padding-left: 10px;
        border-left: 2px solid var(--thread);
        color: var(--ink-2);
        line-height: 19px;
        text-wrap: pretty;
      }
      .writing {
        white-space: nowrap;
      }
      .writing::before {
        content: '';
        display: inline-block;
        width: 8px;
        height: 8px;
        margin-right: 5px;
        border-radius: 50%;
        background: var(--c);
      }
      .stamp {
        font: 400 12px/22px var(--mono);
      }
      .wrong {
        color: var(--broken);
        text-decoration: underline wavy 1px;
        text-underline-offset: 3px;
      }
      .between {
        margin: 0 5px;
        color: var(--ink-3);
      }
      .legend {
        margin-top: 4px;
        color: var(--ink-3);
        font-size: 12px;
        line-height: 16px;
      }
    `,
  ];

  @property({ attribute: false }) timeline!: Timeline;
  @property({ type: Number }) ms = 0;
  @state() private asked: ClockName | undefined;

  get #written(): readonly Writing[] {
    return this.timeline.recording.writings?.filter(({ atMs }) => atMs <= this.ms) ?? [];
  }
  #order(clock: ClockName): TemplateResult {
    const { timeline } = this;
    const placed = placedBy(clock, this.#written);
    return html`${placed.map(
      ({ writing, stamp, isWrong, isAfter }, at) =>
        html`${at === 0 ? nothing : html`<span class="between">${isAfter ? '→' : '?'}</span>`}<span
            class="writing ${hueClass(writing.device + 1)}"
            title=${writing.words}
            ><span class=${isWrong ? 'wrong' : ''}
              >${timeline.nameOf(writing.device)}${isWrong ? html`<span class="sr-only">, too early</span>` : nothing}</span
            >
            <span class="stamp">${stamp}</span></span
          >`,
    )}`;
  }

  override render(): TemplateResult | typeof nothing {
    const { asked } = this;
    if (this.#written.length < 2) return nothing;
    return html`<h2>Who wrote first?</h2>
      <dl>
        ${clockNames.map(
          clock =>
            html`<dt>
                <button
                  type="button"
                  aria-expanded=${asked === clock ? 'true' : 'false'}
                  @click=${() => (this.asked = asked === clock ? undefined : clock)}
                >
                  ${clock}
                </button>
              </dt>
              <dd>${this.#order(clock)}</dd>
              ${asked === clock ? html`<dd class="meaning">${clockMeanings[clock]}</dd>` : nothing}`,
        )}
      </dl>
      <p class="legend">
        → earlier by this clock; ties go by device. ? concurrent. Red: ordered before an edit that its author
        had read.
      </p>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-clocks': LabClocks;
  }
}
