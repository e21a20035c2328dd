/**
 * The guided page beside an experiment: what happens, a question with answers, and only then why. A
 * guess makes one look; who is told first looks for nothing.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { icons } from '../../ui/icons.ts';
import { tell } from '../../ui/tell.ts';
import type { Prose, Rules, Tale } from '../../experiment/experiment.ts';
import { prose } from './prose.ts';
import { styles } from './lab-tale.styles.ts';
import { secondsOf } from '../../loom/words.ts';

@customElement('lab-tale')
export class LabTale extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) tale!: Tale;
  /** All that ship, in their order. */
  @property({ attribute: false }) tales: readonly Tale[] = [];
  @state() private guess: number | undefined;

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('tale')) this.guess = undefined;
  }

  /** What a moment shows may answer the question, so those behind it wait for a guess. */
  #told(words: Prose): TemplateResult {
    const { opensAtMs, experiment } = this.tale;
    const untilMs = this.guess === undefined ? opensAtMs : experiment.forMs;
    const go = (atMs: number) => (): void => tell(this, 'moment-dragged', atMs);
    const link = (atMs: number, moment: string): TemplateResult =>
      // On one line, since a space in it would be underlined as well.
      html`<button type="button" class="moment" @click=${go(atMs)}>${moment}</button>`;
    return html`<p>${prose(words, (atMs, moment) => (atMs > untilMs ? moment : link(atMs, moment)))}</p>`;
  }

  #answers(): TemplateResult {
    const { question, answers } = this.tale;
    const { guess } = this;
    return html`<fieldset class="guess">
      <legend>${prose(question)}</legend>
      ${answers.map(({ words, isRight }, index) => {
        const stands = guess === undefined ? '' : isRight ? 'right' : guess === index ? 'wrong' : 'other';
        return html`<button
          type="button"
          class=${stands}
          aria-pressed=${guess === index ? 'true' : 'false'}
          @click=${() => (this.guess = index)}
        >
          <i aria-hidden="true">${stands === 'right' ? icons.check : nothing}</i><span>${prose(words)}</span>
        </button>`;
      })}
    </fieldset>`;
  }

  #after(): TemplateResult | typeof nothing {
    const { answers, after, tryNext } = this.tale;
    const answer = this.guess === undefined ? undefined : answers[this.guess];
    if (answer === undefined) return nothing;
    return html`<p class="reply ${answer.isRight ? 'right' : 'wrong'}">
        ${answer.isRight ? nothing : html`<strong>Not quite.</strong> `}${prose(answer.reply)}
      </p>
      ${after.map(words => this.#told(words))}
      ${
        tryNext.length === 0
          ? nothing
          : html`<h2>Try it</h2>
              <ul class="try">
                ${tryNext.map(
                  ({ words, atMs, rules }) =>
                    html`<li>
                      ${prose(words)}
                      ${
                        atMs === undefined
                          ? nothing
                          : html`<button
                              type="button"
                              class="go"
                              @click=${() => tell(this, 'try-chosen', { atMs })}
                            >
                              Go to ${secondsOf(atMs)}
                            </button>`
                      }
                      ${
                        rules === undefined
                          ? nothing
                          : html`<button
                              type="button"
                              class="go"
                              @click=${() => tell(this, 'try-chosen', { rules })}
                            >
                              Play it so
                            </button>`
                      }
                    </li>`,
                )}
              </ul>`
      }`;
  }

  override render(): TemplateResult {
    const { tale, tales } = this;
    const at = tales.findIndex(({ id }) => id === tale.id);
    const next = tales[at + 1];
    return html`<article>
      ${at === -1 ? nothing : html`<p class="place">${at + 1} of ${tales.length} · three minutes</p>`}
      <h1>${tale.title}</h1>
      ${tale.before.map(words => this.#told(words))} ${this.#answers()}
      <div aria-live="polite">${this.#after()}</div>
      ${
        next === undefined || this.guess === undefined
          ? nothing
          : html`<a class="next" href="#/${next.id}"
              ><span>Next</span> ${next.title}<em>${prose(next.invites)}</em></a
            >`
      }
    </article>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-tale': LabTale;
  }
  interface HTMLElementEventMap {
    /** Something else is to be tried with the tale's own experiment, from this moment or by these rules. */
    'try-chosen': CustomEvent<{ readonly atMs?: number; readonly rules?: Rules }>;
  }
}
