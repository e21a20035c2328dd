/** A month whose days are toggled by a tap. Arrow keys move between days, and into other months. */
import { LitElement, css, html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { Temporal } from 'temporal-polyfill';
import { base } from '../../../ui/base.styles.ts';
import { weekOf } from './series.ts';
import { strings } from './strings.ts';
import { columnOfWeekday, dayText } from '../../../ui/wall-dates.ts';

const steps: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -7, ArrowDown: 7 };

@customElement('ws-month')
class WsMonth extends LitElement {
  static override styles = [
    base,
    css`
      div {
        display: grid;
        grid-template-columns: repeat(7, minmax(0, 1fr));
        align-items: center;
        gap: 2px;
        text-align: center;
      }
      strong {
        grid-column: span 5;
      }
      small {
        overflow: hidden;
        color: var(--ink-3);
      }
      button {
        min-height: 36px;
        border-radius: var(--radius);
        text-align: center;
      }
      button:hover {
        background: var(--line-soft);
      }
      [aria-current='date'] {
        box-shadow: inset 0 0 0 1px var(--line-control);
      }
      button[aria-pressed='true'] {
        background: var(--thread);
        color: var(--on-thread);
        font-weight: 600;
      }
      @media (pointer: coarse) {
        button {
          min-height: 44px;
        }
      }
    `,
  ];

  @property({ attribute: false }) today = '';
  @property({ attribute: false }) chosen: readonly string[] = [];
  @property({ attribute: false }) toggle: (day: string) => void = () => undefined;
  /** The day in the tab order. Its month is shown. */
  @state() private cursor: Temporal.PlainDate | undefined;

  async #key(event: KeyboardEvent, day: Temporal.PlainDate): Promise<void> {
    const days = steps[event.key];
    if (days === undefined) return;
    event.preventDefault();
    this.cursor = day.add({ days });
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
  }

  override render(): TemplateResult {
    const cursor = this.cursor ?? Temporal.PlainDate.from(this.today);
    const turn = (months: number, label: string, sign: string) =>
      html`<button type="button" aria-label=${label} @click=${() => (this.cursor = cursor.add({ months }))}>
        ${sign}
      </button>`;
    return html`<div role="group" aria-label=${strings.days}>
      ${turn(-1, strings.monthBefore, '‹')}
      <strong aria-live="polite">${dayText(cursor.toString(), { month: 'long', year: 'numeric' })}</strong>
      ${turn(1, strings.monthAfter, '›')}
      ${weekOf(this.today).map(day => html`<small aria-hidden="true">${dayText(day, { weekday: 'short' })}</small>`)}
      ${Array.from({ length: cursor.daysInMonth }, (_, at) => {
        const day = cursor.with({ day: at + 1 });
        const date = day.toString();
        return html`<button
          type="button"
          .style=${`grid-column: ${String(columnOfWeekday(day.dayOfWeek) + 1)}`}
          tabindex=${day.equals(cursor) ? 0 : -1}
          aria-label=${dayText(date)}
          aria-current=${date === this.today ? 'date' : 'false'}
          aria-pressed=${this.chosen.includes(date) ? 'true' : 'false'}
          @click=${() => this.toggle(date)}
          @keydown=${(event: KeyboardEvent) => void this.#key(event, day)}
        >
          ${at + 1}
        </button>`;
      })}
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-month': WsMonth;
  }
}
