/** The Lab on a projector: one scene, its picture and the time, in letters that the last row can read. */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { base, tones } from '../../ui/base.styles.ts';
import { SizeController } from '../../recording/diagram/size-controller.ts';
import { secondsOf } from '../../recording/diagram/label-text.ts';
import type { View } from '../story.ts';
import type { Guide } from './guide.ts';
import './lab-map.ts';
import './lab-panel.ts';
import { styles } from './lab-teach-wall.styles.ts';
import { prose } from './prose.ts';
import { paces, type Play } from './stage.ts';
import { verdictLine } from './verdict-line.ts';

/** The map and the panel are drawn for a screen of this height, and enlarged. */
const drawnHeightPx = 550;

@customElement('lab-teach-wall')
export class LabTeachWall extends LitElement {
  static override styles = [base, tones, styles];

  /** It is mutated in place, so this renders whenever the page does. */
  @property({ attribute: false, hasChanged: () => true }) guide!: Guide;
  @property({ attribute: false }) view: View = {};
  @property({ attribute: false }) play: Play = () => Promise.reject(new Error('Nothing runs here.'));
  readonly #sized = new SizeController(this);

  #text(): TemplateResult {
    const { guide } = this;
    const { story, scene, trying, isAnswered } = guide;
    if (guide.hasOwnSteps)
      return html`<p>
        This run differs from the story.
        <button type="button" class="link" @click=${() => guide.startOver()}>Start over</button>
      </p>`;
    if (trying !== undefined) return html`<p>${prose(trying.text)}</p>`;
    if (scene === undefined)
      return html`<p>${prose(story.concept.called)}</p>
        <p class="tries">
          Try it:
          ${story.tries.map(one => html`<button type="button" class="link" @click=${() => guide.run(one)}>${one.title}</button>`)}
        </p>`;
    if (!guide.isAtQuestion) return html`<p>${prose(scene.text)}</p>`;
    return html`<p>${prose(scene.text)}</p>
      <h2>${prose(story.question)}</h2>
      <ol>
        ${story.answers.map(
          ({ words, isRight }, at) =>
            html`<li class=${isAnswered ? (isRight ? 'right' : 'other') : ''}>
              <button type="button" @click=${() => guide.answer(at)}>${prose(words)}</button>
            </li>`,
        )}
      </ol>`;
  }

  #time(): TemplateResult {
    const { guide } = this;
    const { stage, story, at, scenes } = guide;
    const { beginsMs, endsMs } = stage.timeline.recording;
    return html`<nav aria-label="Story and time">
      <button type="button" @click=${() => guide.move(-1)}>Back</button>
      <span>${at + 1}/${scenes.length + 1}</span>
      <button type="button" @click=${() => guide.move(1)}>Next</button>
      <button type="button" @click=${() => (stage.isPlaying ? stage.pause() : stage.play())}>
        ${stage.isPlaying ? 'Pause' : 'Play'}
      </button>
      <input
        type="range"
        aria-label="The moment shown"
        min=${beginsMs}
        max=${endsMs}
        step="10"
        .value=${String(Math.round(stage.ms))}
        @input=${(event: Event) => stage.goTo((event.currentTarget as HTMLInputElement).valueAsNumber)}
      />
      <output>${secondsOf(stage.ms)}</output>
      <select
        aria-label="Speed"
        @change=${(event: Event) => (stage.rate = paces[(event.currentTarget as HTMLSelectElement).selectedIndex]?.rate ?? stage.rate)}
      >
        ${paces.map(({ rate, words }) => html`<option .selected=${rate === stage.rate}>${words}</option>`)}
      </select>
      <a href="#/${story.id}/${at + 1}">Leave</a>
    </nav>`;
  }

  override render(): TemplateResult {
    const { guide, view } = this;
    const { timeline, ms, kinds } = guide.stage;
    // The verdict may give the answer away, so it waits until the class has voted.
    const verdict = guide.isAnswered ? timeline.verdict(ms) : undefined;
    const scale = Math.max(1, this.#sized.size.height / drawnHeightPx);
    const enlarged = `width: ${(100 / scale).toFixed(2)}%; height: ${(100 / scale).toFixed(2)}%; transform: scale(${scale.toFixed(3)})`;
    return html`<section class="says" aria-label="The story" aria-live="polite">
        <h1>${guide.story.title}${guide.isModified && !guide.hasOwnSteps ? ', with your settings' : ''}</h1>
        ${this.#text()}
      </section>
      <div class="map">
        <lab-map
          bare
          .timeline=${timeline}
          .ms=${ms}
          .kinds=${kinds}
          .view=${view}
          .highlighted=${guide.highlighted}
          .style=${enlarged}
        ></lab-map>
      </div>
      <div class="panel" aria-busy=${guide.stage.isWaiting ? 'true' : 'false'}>
        <div .style=${enlarged} tabindex="0" role="region" aria-label="The picture">
          <lab-panel
            .controls=${guide.story.controls ?? []}
            .timeline=${timeline}
            .ms=${ms}
            .view=${view}
            .play=${this.play}
          ></lab-panel>
        </div>
      </div>
      ${verdictLine(verdict)} ${this.#time()}`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-teach-wall': LabTeachWall;
  }
}
