/** Beside the map: the experiment's controls and picture. One device's state and the schedule are behind More. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Control, View } from '../story.ts';
import './lab-device.ts';
import './lab-knowledge.ts';
import './lab-panel.ts';
import './lab-steps.ts';
import type { Play, Stage } from './stage.ts';

@customElement('lab-aside')
export class LabAside extends LitElement {
  static override styles = [
    base,
    css`
      :host {
        display: grid;
        gap: 14px;
        align-content: start;
        font-size: 14px;
      }
      details {
        border-top: 1px solid var(--line);
      }
      summary {
        padding: 6px 0;
        color: var(--ink-2);
        cursor: pointer;
      }
      details > :not(summary) {
        margin-bottom: 16px;
      }
      h2 {
        font: 600 14px/20px var(--ui);
      }
    `,
  ];

  /** It is mutated in place, so this renders whenever the page does. */
  @property({ attribute: false, hasChanged: () => true }) stage!: Stage;
  @property({ attribute: false }) view: View = {};
  @property({ attribute: false }) controls: readonly Control[] = [];
  @property({ attribute: false }) play: Play = () => Promise.reject(new Error('Nothing runs here.'));
  @property({ attribute: false }) opened: DeviceIndex | undefined;
  /** False where a device opens on the map instead. */
  @property({ type: Boolean }) showsDevice = true;
  @state() private isMoreOpen = false;

  /** Opens More, and scrolls to the device. */
  async reveal(): Promise<void> {
    this.isMoreOpen = true;
    await new Promise(requestAnimationFrame);
    this.renderRoot.querySelector('lab-device')?.scrollIntoView({ block: 'nearest' });
  }

  #more(): TemplateResult {
    const { stage } = this;
    const { timeline, ms } = stage;
    const firstUp = timeline.devices.findIndex((_, at) => timeline.knowledge(at, ms)?.isUp === true);
    const device = this.opened ?? timeline.leader(ms) ?? Math.max(0, firstUp);
    const ofDevice = html`<lab-device
        .timeline=${timeline}
        .ms=${ms}
        .device=${device}
        .waiting=${stage.isWaiting}
      ></lab-device>
      <lab-knowledge .timeline=${timeline} .ms=${ms} .device=${device}></lab-knowledge>`;
    return html`${this.showsDevice ? ofDevice : nothing}
      <div>
        <h2>Steps</h2>
        <lab-steps .stage=${stage} .experiment=${stage.experiment}></lab-steps>
      </div>`;
  }

  override render(): TemplateResult {
    const { stage, controls, view, isMoreOpen } = this;
    return html`<lab-panel
        .controls=${controls}
        .timeline=${stage.timeline}
        .ms=${stage.ms}
        .view=${view}
        .play=${this.play}
      ></lab-panel>
      <details
        .open=${isMoreOpen}
        @toggle=${(event: ToggleEvent) => (this.isMoreOpen = event.newState === 'open')}
      >
        <summary>More</summary>
        ${isMoreOpen ? this.#more() : nothing}
      </details>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-aside': LabAside;
  }
}
