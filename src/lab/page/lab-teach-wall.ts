/**
 * The Lab on a projector: the question, the answers, the map and the verdict, in letters that are
 * read from the last row. All else is what the lecturer says.
 */
import { LitElement, css, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { base, tones } from '../../ui/base.styles.ts';
import { icons } from '../../ui/icons.ts';
import type { Tale } from '../../experiment/experiment.ts';
import './lab-map.ts';
import { prose } from './prose.ts';
import { SizeController } from '../../loom/size-controller.ts';
import type { Stage } from './stage.ts';
import { secondsOf } from '../../loom/words.ts';

/** The map is drawn as on a phone, where it has few words, and then enlarged. */
const mapPx = { width: 350, height: 430 };
/** The map's share of the width. */
const mapShare = 0.56;

@customElement('lab-teach-wall')
export class LabTeachWall extends LitElement {
  static override styles = [
    base,
    tones,
    css`
      :host {
        --unit: min(1vw, 1.78vh);
        position: fixed;
        z-index: 3;
        inset: 0;
        display: grid;
        grid-template-columns: 44% 56%;
        background: var(--paper);
        font: 400 calc(2.5 * var(--unit)) / 1.3 var(--ui);
      }
      .says {
        display: flex;
        flex-direction: column;
        gap: calc(1.6 * var(--unit));
        min-height: 0;
        padding: calc(3 * var(--unit)) 0 calc(2 * var(--unit)) calc(3 * var(--unit));
        overflow: auto;
        scrollbar-width: none;
      }
      h1 {
        font: 600 calc(3.9 * var(--unit)) / 1.18 var(--read);
        letter-spacing: -0.012em;
        text-wrap: balance;
      }
      ol {
        display: grid;
        gap: calc(0.9 * var(--unit));
        margin: 0;
        padding: 0;
        counter-reset: answer;
        list-style: none;
      }
      li button {
        display: grid;
        grid-template-columns: 1.5em 1fr;
        text-align: left;
      }
      li button::before {
        color: var(--ink-3);
        content: counter(answer, upper-alpha);
        counter-increment: answer;
      }
      .right,
      .right button::before {
        color: var(--safe);
        font-weight: 600;
      }
      .other {
        color: var(--ink-3);
      }
      .verdict {
        display: grid;
        grid-template-columns: auto 1fr;
        gap: 0.5em;
        margin-top: auto;
        font-weight: 600;
      }
      .verdict .icon {
        width: 1.2em;
        height: 1.2em;
        margin-top: 0.05em;
      }
      .time {
        display: flex;
        gap: 0.8em;
        align-items: center;
        font: 400 calc(2.5 * var(--unit)) / 1 var(--mono);
      }
      .time button {
        padding: 0.35em 0.8em;
        border: 1px solid var(--line);
        border-radius: var(--radius-2);
        background: var(--sheet);
        font: 600 calc(1.9 * var(--unit)) / 1.2 var(--ui);
      }
      .time .leave {
        margin-left: auto;
        border-color: transparent;
        background: none;
        color: var(--ink-3);
      }
      .map {
        position: relative;
        overflow: hidden;
      }
      lab-map {
        transform-origin: 0 0;
      }
    `,
  ];

  @property({ attribute: false }) tale: Tale | undefined;
  @property({ attribute: false }) stage!: Stage;
  /** The stage is one and the same; what changes in it is told by its moment. */
  @property({ type: Number }) ms = 0;
  @property({ type: Boolean }) playing = false;
  @state() private isAnswered = false;
  readonly #sized = new SizeController(this);

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('tale')) this.isAnswered = false;
  }

  #map(): TemplateResult {
    const { timeline, ms, kinds } = this.stage;
    const { width, height } = this.#sized.size;
    const scale = Math.max(1, Math.min((mapShare * width) / mapPx.width, height / mapPx.height));
    const [across, down] = [(mapShare * width) / scale, height / scale];
    return html`<div class="map">
      <lab-map
        .timeline=${timeline}
        .ms=${ms}
        .kinds=${kinds}
        .style=${`width: ${across.toFixed(1)}px; height: ${down.toFixed(1)}px; transform: scale(${scale.toFixed(3)})`}
      ></lab-map>
    </div>`;
  }

  override render(): TemplateResult {
    const { tale, stage, isAnswered, playing } = this;
    const verdict = stage.timeline.verdict(stage.ms);
    return html`<section class="says" aria-label="The question">
        ${tale === undefined ? nothing : html`<h1>${prose(tale.question)}</h1>`}
        <ol>
          ${tale?.answers.map(
            ({ words, isRight }) =>
              html`<li class=${isAnswered ? (isRight ? 'right' : 'other') : ''}>
                <button type="button" @click=${() => (this.isAnswered = true)}>${prose(words)}</button>
              </li>`,
          )}
        </ol>
        ${
          verdict === undefined
            ? nothing
            : html`<p class="verdict ${verdict.holds ? 'safe' : 'broken'}" role="status">
                ${verdict.holds ? icons.check : icons.warning}<span>${prose(verdict.words)}</span>
              </p>`
        }
        <div class="time">
          <button type="button" @click=${() => (playing ? stage.pause() : stage.play())}>
            ${playing ? 'Pause' : 'Play'}
          </button>
          <output>${secondsOf(stage.ms)}</output>
          <a class="leave" href="#/${tale?.id ?? ''}">Leave</a>
        </div>
      </section>
      ${this.#map()}`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-teach-wall': LabTeachWall;
  }
}
