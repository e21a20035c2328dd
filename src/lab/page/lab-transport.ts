/** The playback controls: play, step and speed, which messages are shown, and branching. */
import { LitElement, html, nothing, svg, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { icon } from '../../ui/icons.ts';
import type { MessageKind } from '../../recording/recording.ts';
import { styles } from './lab-transport.styles.ts';
import { paces, type Stage } from './stage.ts';
import { secondsOf } from '../../recording/diagram/label-text.ts';

const icons = {
  back: icon(svg`<path d="M17 6l-8 6 8 6z" fill="currentColor"/><path d="M6 6v12"/>`),
  on: icon(svg`<path d="M7 6l8 6-8 6z" fill="currentColor"/><path d="M18 6v12"/>`),
  play: icon(svg`<path d="M8 5.5l11 6.500-11 6.500z" fill="currentColor"/>`),
  pause: icon(svg`<path d="M8.500 6v12M15.500 6v12" stroke-width="3"/>`),
};

/** The names of the message kinds in the filter. */
const kindNames: readonly (readonly [MessageKind, string])[] = [
  ['log', 'Requests'],
  ['vote', 'Votes'],
  ['text', 'Sync'],
  ['members', 'Members'],
  ['heartbeat', 'Heartbeats'],
];

@customElement('lab-transport')
export class LabTransport extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) stage!: Stage;
  /** The stage is always the same object, so a change of this moment triggers rendering. */
  @property({ type: Number }) ms = 0;
  @property({ type: Boolean }) playing = false;

  override render(): TemplateResult {
    const { stage, ms, playing } = this;
    const { beginsMs, endsMs } = stage.timeline.recording;
    const isFine = stage.reached !== undefined;
    return html`<div class="time">
        <button
          type="button"
          class="round"
          aria-label="Back to the event before"
          title="The event before ( , )"
          @click=${() => stage.step(-1)}
        >
          ${icons.back}
        </button>
        <button
          type="button"
          class="round go"
          aria-label=${playing ? 'Pause' : 'Play'}
          title="${playing ? 'Pause' : 'Play'} (space)"
          @click=${() => (playing ? stage.pause() : stage.play())}
        >
          ${playing ? icons.pause : icons.play}
        </button>
        <button
          type="button"
          class="round"
          aria-label="On to the next event"
          title="The next event ( . )"
          @click=${() => stage.step(1)}
        >
          ${icons.on}
        </button>
        <output class="now">${secondsOf(ms, isFine ? 2 : 1)}</output>
        <span class="of">of ${(endsMs / 1000).toFixed(0)}</span>
        <input
          type="range"
          aria-label="The moment shown"
          min=${beginsMs}
          max=${endsMs}
          step="10"
          .value=${String(Math.round(ms))}
          @input=${(event: Event) => stage.goTo((event.currentTarget as HTMLInputElement).valueAsNumber)}
        />
        <select
          aria-label="Speed"
          @change=${(event: Event) => {
            stage.rate = paces[(event.currentTarget as HTMLSelectElement).selectedIndex]?.rate ?? stage.rate;
          }}
        >
          ${paces.map(({ rate, words }) => html`<option .selected=${rate === stage.rate}>${words}</option>`)}
        </select>
        ${!stage.canGoOnLonger && ms >= endsMs ? html`<span class="of" role="status">No run is longer.</span>` : nothing}
        ${
          stage.canGoOnLonger && ms >= endsMs
            ? html`<button
                type="button"
                class="button"
                @click=${() => {
                  stage.goOnLonger();
                  stage.play();
                }}
              >
                More time
              </button>`
            : nothing
        }
      </div>
      <button type="button" class="which" popovertarget="kinds">Messages</button>
      <div id="kinds" class="kinds" popover role="group" aria-label="Messages shown">
        ${kindNames
          .filter(([kind]) => stage.timeline.kinds.has(kind))
          .map(([kind, name]) => {
            const isShown = stage.kinds.has(kind);
            return html`<button
              type="button"
              aria-pressed=${isShown ? 'true' : 'false'}
              @click=${() => stage.show(kind, !isShown)}
            >
              ${name}
            </button>`;
          })}
      </div>
      <slot></slot>
      <button type="button" class="button otherwise" @click=${() => stage.branch()}>
        Branch from here
      </button>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-transport': LabTransport;
  }
}
