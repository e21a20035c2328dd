/** The legend of the space-time diagram. */
import { LitElement, css, html, svg, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';

const marks = [
  ['message', svg`<path d="M3 2l14 10"/>`],
  ['lost', svg`<path d="M2 2l9 6" stroke-dasharray="2 2"/><path class="broken" d="M11 6l6 6m0-6l-6 6"/>`],
  ['event', svg`<circle cx="10" cy="7" r="3.5"/>`],
  ['suspicion or refusal', svg`<circle class="broken" cx="10" cy="7" r="3.5"/>`],
  [
    'request waiting',
    svg`<rect class="waiting" x="1" y="2" width="18" height="10" rx="3" stroke-dasharray="3 2"/>`,
  ],
  ['answered', svg`<rect class="answered" x="1" y="2" width="18" height="10" rx="3"/>`],
  ['fault', svg`<rect class="fault" x="1" width="18" height="14"/>`],
  ['planned step', svg`<path class="planned" d="M6 3h8l-4 8z"/>`],
] as const;

@customElement('lab-legend')
export class LabLegend extends LitElement {
  static override styles = [
    base,
    css`
      :host {
        display: flex;
        flex-wrap: wrap;
        gap: 0 14px;
        padding: 0 16px 4px;
        color: var(--ink-3);
        font-size: 12px;
        line-height: 16px;
      }
      span {
        display: flex;
        gap: 3px;
        align-items: center;
      }
      svg {
        width: 20px;
        height: 14px;
        fill: none;
        stroke: var(--ink-2);
        stroke-width: 1.3;
      }
      .broken {
        stroke: var(--broken);
      }
      .waiting {
        stroke: var(--waiting);
      }
      .answered {
        stroke: var(--thread);
      }
      .fault {
        fill: var(--broken);
        opacity: 0.18;
        stroke: none;
      }
      .planned {
        fill: var(--ink-3);
        stroke: none;
      }
    `,
  ];

  override render(): readonly TemplateResult[] {
    return marks.map(
      ([label, mark]) => html`<span><svg viewBox="0 0 20 14" aria-hidden="true">${mark}</svg>${label}</span>`,
    );
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-legend': LabLegend;
  }
}
