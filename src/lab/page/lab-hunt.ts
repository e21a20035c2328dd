/**
 * Plant a bug: the mistakes that can be switched on in the production code, and the hunt for a schedule that
 * shows one. The visitor hunts by hand, on the map, or lets the machine do it.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import '../../ui/ws-switch.ts';
import type { Experiment, Rules } from '../../recording/experiment.ts';
import { bugs, type Bug } from '../hunt/bugs.ts';
import type { Found, Progress } from '../hunt/hunt.ts';
import { styles as storyStyles } from './lab-story.styles.ts';
import { styles } from './lab-hunt.styles.ts';
import { stepText } from './step-text.ts';
import type { StartHunt } from './lab-hunt-workers.ts';
import { prose } from './prose.ts';
import { secondsOf } from '../../recording/diagram/label-text.ts';

type Hunt =
  | { readonly type: 'none' }
  | ({ readonly type: 'under-way' } & Progress)
  | ({ readonly type: 'over' } & Found)
  | { readonly type: 'failed'; readonly reason: string };

const moves = {
  replicas: 'Partition, crash, book and write.',
  paxos: 'Click a device to pick a round, and to send its messages one by one.',
  'raft-log': 'Time servers out, write, cut links, crash and restart.',
} as const;

@customElement('lab-hunt')
export class LabHunt extends LitElement {
  static override styles = [base, storyStyles, styles];

  /** Undefined: the visitor chooses one. */
  @property({ attribute: false }) bug: Bug | undefined;
  /** What the page shows. */
  @property({ attribute: false }) experiment: Experiment | undefined;
  @property({ attribute: false }) start: StartHunt = () => () => undefined;
  @state() private hunt: Hunt = { type: 'none' };
  #stop: () => void = () => undefined;
  #round = 0;

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has('bug')) return;
    this.#stop();
    this.hunt = { type: 'none' };
  }
  constructor() {
    super();
    this.addController({ hostDisconnected: () => this.#stop() });
  }

  #hunts(plant: string): void {
    this.hunt = { type: 'under-way', plays: 0, steps: undefined };
    this.#stop = this.start(plant, this.#round++, {
      went: progress => (this.hunt = { ...progress, type: 'under-way' }),
      found: found => {
        this.hunt = { ...found, type: 'over' };
        tell(this, 'schedule-found', found);
      },
      failed: reason => (this.hunt = { type: 'failed', reason }),
    });
  }
  #stops(): void {
    this.#stop();
    this.hunt = { type: 'none' };
  }

  #list(): TemplateResult {
    return html`<article>
      <h1>Plant a bug</h1>
      <p>
        The devices here run the code that ships. Put one known mistake into it, and see how long it hides.
      </p>
      <ul class="bugs">
        ${bugs.map(
          ({ name, title, says }) =>
            html`<li>
              <a href="#/bugs/${name}"><strong>${title}</strong>${prose(says)}</a>
            </li>`,
        )}
      </ul>
    </article>`;
  }

  #machine({ name }: Bug): TemplateResult {
    const { hunt } = this;
    switch (hunt.type) {
      case 'under-way':
        return html`<p class="progress" role="status">
            ${
              hunt.steps === undefined
                ? `${String(hunt.plays)} schedules played`
                : `Found. Leaving out what it does not need: ${String(hunt.steps)} steps`
            }
          </p>
          <button type="button" class="button" @click=${() => this.#stops()}>Stop</button>`;
      case 'over':
        return this.#found(name, hunt);
      case 'none':
      case 'failed':
        return html`${hunt.type === 'failed' ? html`<p role="alert">The hunt ended: ${hunt.reason}.</p>` : nothing}
          <button type="button" class="button primary" @click=${() => this.#hunts(name)}>
            Let the machine hunt
          </button>`;
    }
  }
  #found(name: string, { plays, recording, verdict }: Found): TemplateResult {
    const { steps, devices } = recording.experiment;
    return html`<div role="status">
        <h2>Found after ${plays} plays</h2>
        <p>This is all that it takes:</p>
      </div>
      <ol class="steps">
        ${steps.map(
          step =>
            html`<li>
              <button type="button" class="go" @click=${() => tell(this, 'moment-dragged', step.atMs)}>
                ${secondsOf(step.atMs)}</button
              ><span>${stepText(step, devices)}</span>
            </li>`,
        )}
        <li class="wrong">
          <button type="button" class="go" @click=${() => tell(this, 'moment-dragged', verdict.atMs)}>
            ${secondsOf(verdict.atMs)}</button
          ><span>${prose(verdict.words)}</span>
        </li>
      </ol>
      <p>Take the bug out above, and the same is played without it.</p>
      <button type="button" class="button" @click=${() => this.#hunts(name)}>Hunt for another</button>`;
  }

  override render(): TemplateResult {
    const { bug, experiment } = this;
    if (bug === undefined) return this.#list();
    const isPlanted = experiment?.rules.plant === bug.name;
    return html`<article>
      <p class="place"><a href="#/bugs">Plant a bug</a></p>
      <h1>${bug.title}</h1>
      <p>${prose(bug.says)}</p>
      <p class="planted">
        <span aria-hidden="true">Planted in all devices</span
        ><ws-switch
          label="Planted in all devices"
          .checked=${isPlanted}
          ?inert=${experiment === undefined}
          @change=${() => this.#plants(bug, !isPlanted)}
        ></ws-switch>
      </p>
      <p>
        Can you find a schedule that shows it? ${moves[bug.protocol ?? 'replicas']} The sentence at the bottom
        says when you have it.
      </p>
      <details>
        <summary>A hint</summary>
        <p>${prose(bug.hint)}</p>
      </details>
      ${this.#machine(bug)}
    </article>`;
  }
  #plants({ name }: Bug, isPlanted: boolean): void {
    if (this.experiment === undefined) return;
    const { plant: _, ...rules } = this.experiment.rules;
    tell(this, 'rules-chosen', isPlanted ? { ...rules, plant: name } : rules);
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-hunt': LabHunt;
  }
  interface HTMLElementEventMap {
    /** The experiment is to be decided by other rules. */
    'rules-chosen': CustomEvent<Rules>;
    /** The machine has a schedule that shows the bug. */
    'schedule-found': CustomEvent<Found>;
  }
}
