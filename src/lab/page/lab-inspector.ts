/** The message or the device that was opened on the map, in a popover beside it. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Message } from '../../recording/recording.ts';
import { bytesOf, secondsOf } from '../../recording/diagram/label-text.ts';
import type { Point } from '../../recording/diagram/geometry.ts';
import './lab-device.ts';
import './lab-knowledge.ts';
import type { Stage } from './stage.ts';

export type Inspected =
  | { readonly type: 'message'; readonly message: Message }
  | { readonly type: 'device'; readonly device: DeviceIndex };

/** Distance to the edge of the window, and to the point that was clicked. */
const edgePx = 8;
const gapPx = 14;

@customElement('lab-inspector')
export class LabInspector extends LitElement {
  static override styles = [
    base,
    css`
      :host {
        display: contents;
      }
      [popover] {
        position: fixed;
        inset: auto;
        width: 310px;
        max-height: calc((100dvh - 16px) / var(--wall-scale, 1));
        margin: 0;
        padding: 12px 14px 14px;
        border: 1px solid var(--line-control);
        border-radius: var(--radius-2);
        background: var(--sheet);
        color: var(--ink);
        font: 400 14px/20px var(--ui);
        scale: var(--wall-scale, 1);
        transform-origin: 0 0;
      }
      [popover]:focus {
        outline: none;
      }
      lab-knowledge {
        margin-top: 12px;
      }
      h2 {
        font: 600 14px/20px var(--ui);
      }
      p,
      dt {
        color: var(--ink-2);
      }
      dl {
        display: grid;
        grid-template-columns: auto 1fr;
        gap: 2px 12px;
        margin: 8px 0 0;
        font: 400 12.5px/18px var(--mono);
      }
      dd {
        margin: 0;
        overflow-wrap: anywhere;
      }
    `,
  ];

  /** It is mutated in place, so this renders whenever the page does. */
  @property({ attribute: false, hasChanged: () => true }) stage!: Stage;
  @state() private inspected: Inspected | undefined;
  @query('[popover]') private panel!: HTMLElement;

  /** Opens beside the point, so that what was clicked stays in sight. */
  async show(inspected: Inspected, { x, y }: Point): Promise<void> {
    const { panel } = this;
    this.inspected = inspected;
    if (!panel.matches(':popover-open')) panel.showPopover();
    // Its size is known once its children have rendered too.
    await new Promise(requestAnimationFrame);
    const { width, height } = panel.getBoundingClientRect();
    const left = x + gapPx + width < innerWidth ? x + gapPx : x - gapPx - width;
    panel.style.left = `${Math.max(edgePx, left)}px`;
    panel.style.top = `${Math.max(edgePx, Math.min(y + gapPx, innerHeight - height - edgePx))}px`;
    panel.focus();
  }

  readonly #hide = (): void => {
    if (this.panel.matches(':popover-open')) this.panel.hidePopover();
  };

  #message({ from, to, words, fields = {}, bytes, sentMs, isLost }: Message): TemplateResult {
    const { timeline } = this.stage;
    return html`<h2>${words}</h2>
      <p>
        ${timeline.nameOf(from)} → ${timeline.nameOf(to)}, sent at ${secondsOf(sentMs, 2)},
        ${bytesOf(bytes)}${isLost ? ', lost' : ''}
      </p>
      <dl>
        ${Object.entries(fields).map(
          ([name, value]) =>
            html`<dt>${name}</dt>
              <dd>${value}</dd>`,
        )}
      </dl>`;
  }

  /** After a step it gives way, so that the result can be seen. Typing takes many steps. */
  #device(device: DeviceIndex): TemplateResult {
    const { timeline, ms, isWaiting } = this.stage;
    const stepTaken = ({ detail }: HTMLElementEventMap['step-taken']): void => {
      if (detail.type !== 'write') this.#hide();
    };
    return html`<lab-device
        .timeline=${timeline}
        .ms=${ms}
        .device=${device}
        .waiting=${isWaiting}
        @step-taken=${stepTaken}
      ></lab-device>
      <lab-knowledge .timeline=${timeline} .ms=${ms} .device=${device}></lab-knowledge>`;
  }

  override render(): TemplateResult {
    const { inspected } = this;
    const toggled = (): void => {
      if (!this.panel.matches(':popover-open')) this.inspected = undefined;
    };
    const label = inspected?.type === 'message' ? 'Message' : 'Device';
    return html`<div popover tabindex="-1" role="dialog" aria-label=${label} @toggle=${toggled}>
      ${inspected?.type === 'message' ? this.#message(inspected.message) : nothing}
      ${inspected?.type === 'device' ? this.#device(inspected.device) : nothing}
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-inspector': LabInspector;
  }
}
