/** The schedule of the experiment that is shown: each step leads to its moment, and can be removed. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { icons } from '../../ui/all-icons.ts';
import type { Experiment, Step } from '../../recording/experiment.ts';
import { secondsOf } from '../../recording/diagram/label-text.ts';
import type { Stage } from './stage.ts';
import { stepText } from './step-text.ts';

@customElement('lab-steps')
export class LabSteps extends LitElement {
  static override styles = [
    base,
    css`
      :host {
        display: block;
        font: 400 14px/19px var(--ui);
      }
      li {
        display: grid;
        grid-template-columns: 50px 1fr 28px;
        gap: 6px;
        align-items: center;
        min-height: 30px;
        border-top: 1px solid var(--line-soft);
        color: var(--ink-2);
      }
      .own {
        color: var(--ink);
        font-weight: 600;
      }
      small {
        color: var(--thread);
        font-weight: 400;
      }
      .when {
        min-height: 28px;
        color: var(--thread);
        font: 400 12.5px/19px var(--mono);
        text-align: left;
      }
      .remove {
        display: grid;
        place-items: center;
        height: 28px;
        border-radius: var(--radius);
        color: var(--ink-3);
      }
      .remove:hover {
        background: var(--line-soft);
        color: var(--ink);
      }
      .remove .icon {
        width: 14px;
        height: 14px;
      }
    `,
  ];

  @property({ attribute: false }) stage!: Stage;
  @property({ attribute: false }) experiment!: Experiment;
  /** Whether the visitor made this step, and not the story. */
  @property({ attribute: false, hasChanged: () => false }) isOwn: (step: Step) => boolean = () => false;

  override render(): TemplateResult {
    const { stage, experiment } = this;
    return html`<ol aria-label="Steps">
      ${experiment.steps.map(step => {
        const [label, isOwn] = [stepText(step, experiment.devices), this.isOwn(step)];
        return html`<li>
          <button type="button" class="when" @click=${() => stage.goTo(step.atMs)}>
            ${secondsOf(step.atMs)}
          </button>
          <span class=${isOwn ? 'own' : ''}>${label}${isOwn ? html` <small>added</small>` : nothing}</span>
          <button
            type="button"
            class="remove"
            aria-label="Remove: ${label}"
            title="Remove"
            @click=${() => stage.remove(step)}
          >
            ${icons.close}
          </button>
        </li>`;
      })}
    </ol>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-steps': LabSteps;
  }
}
