/** The experiments that ship, each with what makes one want to try it. */
import { LitElement, css, html, type TemplateResult } from 'lit';
import { customElement, property, query } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import type { Tale } from '../../experiment/experiment.ts';
import { prose } from './prose.ts';

@customElement('lab-list')
export class LabList extends LitElement {
  static override styles = [
    base,
    css`
      :host {
        display: flex;
        align-items: center;
        min-width: 0;
      }
      .trigger {
        min-height: 32px;
        padding: 0 8px;
        border-radius: var(--radius);
        color: var(--ink-2);
      }
      .trigger:hover {
        background: var(--line-soft);
        color: var(--ink);
      }
      [popover] {
        position: fixed;
        inset: 52px auto auto 16px;
        width: min(440px, calc(100vw - 32px));
        max-height: calc(100dvh - 68px);
        margin: 0;
        padding: 6px;
        overflow: auto;
        border: 1px solid var(--line);
        border-radius: var(--radius-2);
        background: var(--sheet);
        color: var(--ink);
        font: 400 14.5px/21px var(--ui);
      }
      /* All of them at one look. */
      @media (min-width: 900px) {
        [popover]:popover-open {
          display: grid;
          grid-template-columns: 1fr 1fr;
          width: 800px;
        }
        .more:has(+ .more) {
          grid-column: 1;
        }
      }
      a {
        display: block;
        padding: 10px 12px;
        border-radius: var(--radius);
        color: var(--ink-2);
        text-decoration: none;
      }
      a:hover,
      [aria-current='page'] {
        background: var(--line-soft);
      }
      .more {
        color: var(--ink-3);
      }
      strong {
        display: block;
        color: var(--ink);
        font: 600 17px/24px var(--read);
      }
    `,
  ];

  @property({ attribute: false }) tales: readonly Tale[] = [];
  @property({ attribute: false }) tale: Tale | undefined;
  @query('[popover]') private panel!: HTMLElement;

  override render(): TemplateResult {
    return html`<button
        type="button"
        class="trigger"
        aria-haspopup="true"
        @click=${() => this.panel.togglePopover()}
      >
        Experiments
      </button>
      <nav popover aria-label="Experiments">
        ${this.tales.map(
          tale =>
            html`<a
              href="#/${tale.id}"
              aria-current=${tale.id === this.tale?.id ? 'page' : 'false'}
              @click=${() => this.panel.hidePopover()}
              ><strong>${tale.title}</strong>${prose(tale.invites)}</a
            >`,
        )}
        <a class="more" href="#/bugs" @click=${() => this.panel.hidePopover()}
          ><strong>Plant a bug</strong>A known mistake in the code. How long does it hide?</a
        >
        <a class="more" href="#/lesson" @click=${() => this.panel.hidePopover()}
          ><strong>For teachers</strong>A lesson of ninety minutes, with the questions and their answers.</a
        >
      </nav>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-list': LabList;
  }
}
