/**
 * The space-time diagram as a table: every event as text, scrolled to the moment shown. Pressing a row
 * chooses its event, as in the picture.
 */
import { LitElement, css, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import type { MessageKind } from '../recording.ts';
import { countUntil, type Timeline } from './timeline.ts';
import { deviceOf, secondsOf, textOf } from './label-text.ts';
import { pictureStrings } from './picture-strings.ts';

/** Of thousands of events, only those around the moment are rendered. */
const beforeMax = 200;
const afterMax = 100;
/** Periodic messages are not listed as events: hundreds of rows would hide the others. */
const isQuiet = (kind: MessageKind): boolean => kind === 'heartbeat' || kind === 'members';

@customElement('lab-events')
export class LabEvents extends LitElement {
  static override styles = [
    base,
    css`
      :host {
        display: block;
        overflow: auto;
        padding: 0 16px 12px;
        font-size: 13.5px;
        line-height: 20px;
      }
      table {
        width: 100%;
        border-collapse: collapse;
      }
      th {
        position: sticky;
        top: 0;
        background: var(--shade);
        color: var(--ink-3);
        font-weight: 400;
        text-align: start;
      }
      td,
      th {
        padding: 3px 14px 3px 0;
      }
      td {
        border-top: 1px solid var(--line-soft);
      }
      td:last-child {
        width: 100%;
      }
      .ahead {
        color: var(--ink-3);
      }
      button {
        color: var(--thread);
        font: 400 12.5px/20px var(--mono);
        white-space: nowrap;
      }
      [aria-current] td {
        background: var(--thread-soft);
      }
    `,
  ];

  @property({ attribute: false }) timeline!: Timeline;
  @property({ type: Number }) ms = 0;
  @property({ type: Number }) seenMs = 0;
  @property({ attribute: false }) kinds: ReadonlySet<MessageKind> = new Set();

  #listedKinds: ReadonlySet<MessageKind> = new Set();

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('kinds')) this.#listedKinds = new Set([...this.kinds].filter(kind => !isQuiet(kind)));
  }
  protected override updated(): void {
    this.renderRoot.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }

  override render(): TemplateResult {
    const { timeline, ms, seenMs } = this;
    const all = timeline.happenings(this.#listedKinds);
    const now = countUntil(all, ms, ({ atMs }) => atMs);
    const shown = all
      .slice(Math.max(0, now - beforeMax), now + afterMax)
      .filter(({ atMs }) => atMs <= seenMs);
    const current = all[now - 1];
    return html`<table>
      <thead>
        <tr>
          <th scope="col">${pictureStrings.columns.time}</th>
          <th scope="col">${pictureStrings.columns.where}</th>
          <th scope="col">${pictureStrings.columns.what}</th>
          <th scope="col">${pictureStrings.columns.inWords}</th>
        </tr>
      </thead>
      <tbody>
        ${shown.map(
          happening =>
            html`<tr
              class=${happening.atMs > ms ? 'ahead' : ''}
              aria-current=${happening === current ? 'true' : nothing}
            >
              <td>
                <button type="button" @click=${() => tell(this, 'event-chosen', happening)}>
                  ${secondsOf(happening.atMs, 2)}
                </button>
              </td>
              <td>${timeline.nameOf(deviceOf(happening))}</td>
              <td>${pictureStrings.kinds[happening.type]}</td>
              <td translate=${happening.type === 'message' ? 'no' : nothing}>
                ${textOf(happening, timeline)}
              </td>
            </tr>`,
        )}
      </tbody>
    </table>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-events': LabEvents;
  }
}
