/**
 * The story beside an experiment, one scene at a time. The question comes before the explanation,
 * because a reader who has guessed knows what to look for.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { icons } from '../../ui/all-icons.ts';
import { modules } from '../handbook.ts';
import type { Listing } from '../story.ts';
import type { Guide } from './guide.ts';
import './lab-steps.ts';
import { fragmentOf } from './location.ts';
import { styles } from './lab-story.styles.ts';
import { prose } from './prose.ts';

@customElement('lab-story')
export class LabStory extends LitElement {
  static override styles = [base, styles];

  /** It is mutated in place, so this renders whenever the page does. */
  @property({ attribute: false, hasChanged: () => true }) guide!: Guide;
  /** The experiment that comes after this one. */
  @property({ attribute: false }) following: Listing | undefined;

  async #answer(index: number): Promise<void> {
    this.guide.answer(index);
    await new Promise(requestAnimationFrame);
    this.renderRoot.querySelector('.reply')?.scrollIntoView({ block: 'nearest' });
  }

  #question(): TemplateResult {
    const { guess, story } = this.guide;
    const answer = guess === undefined ? undefined : story.answers[guess];
    return html`<fieldset class="guess">
        <legend>${prose(story.question)}</legend>
        ${story.answers.map(({ words, isRight }, index) => {
          const stands = guess === undefined ? '' : isRight ? 'right' : guess === index ? 'wrong' : 'other';
          return html`<button
            type="button"
            class=${stands}
            aria-pressed=${guess === index ? 'true' : 'false'}
            @click=${() => void this.#answer(index)}
          >
            <i aria-hidden="true">${stands === 'right' ? icons.check : nothing}</i
            ><span>${prose(words)}</span>
          </button>`;
        })}
      </fieldset>
      ${answer === undefined ? nothing : html`<p class="reply ${answer.isRight ? 'right' : 'wrong'}"><strong>${answer.isRight ? 'Right.' : 'Not quite.'}</strong> ${prose(answer.reply)}</p>`}`;
  }

  #summary(): TemplateResult {
    const { guide, following } = this;
    const { concept, tries } = guide.story;
    return html`<p>${prose(concept.called)}</p>
      <dl>
        <dt>Paper</dt>
        <dd>${prose(concept.paper)}</dd>
        <dt>Where Peerloom differs</dt>
        <dd>${prose(concept.differs)}</dd>
        <dt>In Peerloom</dt>
        <dd>${prose(concept.usedIn)}</dd>
        <dt>Source</dt>
        <dd><code>${concept.source}</code></dd>
      </dl>
      <h2>Try it</h2>
      <ul class="try">
        ${tries.map(one => html`<li><button type="button" class="go" title="Run this" @click=${() => guide.run(one)}>${one.title}</button></li>`)}
      </ul>
      ${following === undefined ? nothing : html`<a class="next" href="#${fragmentOf({ story: following.id, scene: 0 }, this.hasAttribute('wall'))}"><span>Next experiment</span> ${following.title}</a>`}`;
  }

  /** After a reload there is no history to undo, so the last added step is removed instead. */
  #own(): TemplateResult {
    const { guide } = this;
    const { stage, trying } = guide;
    const last = stage.experiment.steps.findLast(step => guide.isOwn(step));
    const undo = (): void => (stage.canUndo || last === undefined ? stage.undo() : stage.remove(last));
    return html`<nav aria-label="Your changes">
        <button type="button" class="button" ?disabled=${!stage.canUndo && last === undefined} @click=${undo}>
          Undo
        </button>
        <button type="button" class="button" @click=${() => guide.startOver()}>Start over</button>
      </nav>
      <h2>Your version</h2>
      <p class="aside">
        ${trying === undefined ? 'It differs from the story. The address holds it, so it survives a reload.' : prose(trying.text)}
      </p>
      <lab-steps
        .stage=${stage}
        .experiment=${stage.experiment}
        .isOwn=${guide.isOwn.bind(guide)}
      ></lab-steps>`;
  }

  #told(): TemplateResult {
    const { guide } = this;
    const { at, scene, scenes, trying } = guide;
    const isLast = at === scenes.length;
    return html`<nav aria-label="Story">
        <button
          type="button"
          class="button"
          title="Left arrow"
          aria-disabled=${at === 0 ? 'true' : 'false'}
          @click=${() => guide.move(-1)}
        >
          Back
        </button>
        <span
          >${trying === undefined ? (isLast ? 'Summary' : `Step ${String(at + 1)} of ${String(scenes.length)}`) : 'Try it'}</span
        >
        <button
          type="button"
          class="button ${isLast ? '' : 'primary'}"
          title="Right arrow"
          aria-disabled=${isLast ? 'true' : 'false'}
          @click=${() => guide.move(1)}
        >
          Next
        </button>
      </nav>
      <div aria-live="polite">
        ${
          trying === undefined
            ? scene === undefined
              ? this.#summary()
              : html`<p>${prose(scene.text)}</p>
                  ${guide.isAtQuestion ? this.#question() : nothing}`
            : html`<h2>${trying.title}</h2>
                <p>${prose(trying.text)}</p>
                <button type="button" class="button" @click=${() => guide.run(trying)}>
                  Run this again
                </button>`
        }
      </div>`;
  }

  override render(): TemplateResult {
    const { story, isModified, hasOwnSteps } = this.guide;
    const at = modules.findIndex(({ id }) => id === story.module);
    return html`<article>
      <header>
        <p class="place">${at + 1}. ${modules[at]?.name}</p>
        <h1>${story.title}</h1>
        <p class="subtitle">${story.subtitle}</p>
      </header>
      ${hasOwnSteps ? this.#own() : this.#told()}
      ${
        isModified && !hasOwnSteps
          ? html`<p class="aside">The picture shows your settings. Next returns to the story’s.</p>
              <button type="button" class="button" @click=${() => this.guide.startOver()}>Start over</button>`
          : nothing
      }
    </article>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-story': LabStory;
  }
}
