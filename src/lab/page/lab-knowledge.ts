/**
 * Shows what one device knows at the moment shown: everything that it decides by. Two devices can differ
 * here, and both be right about what they know. Each term has a sentence that explains it.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { base, hues } from '../../ui/base.styles.ts';
import { hueClass } from '../../base/hue-class.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Knowledge, OwnText } from '../../recording/recording.ts';
import { styles } from './lab-knowledge.styles.ts';
import type { Timeline } from '../../recording/diagram/timeline.ts';
import { bytesOf, meanings, roleText, secondsOf, type Term } from '../../recording/diagram/label-text.ts';

/** A device is suspected at this phi (src/membership). */
const accusedAtPhi = 8;
/** The length limit of a value that is shown beside another. */
const shortMax = 12;

@customElement('lab-knowledge')
export class LabKnowledge extends LitElement {
  static override styles = [base, hues, styles];

  @property({ attribute: false }) timeline!: Timeline;
  @property({ type: Number }) ms = 0;
  @property({ type: Number }) device: DeviceIndex = 0;
  @state() private asked: string | undefined;

  #line(word: Term, value: unknown, isWide = false): TemplateResult {
    return this.#lineOf(word, value, meanings[word], isWide);
  }
  #lineOf(word: string, value: unknown, meaning: string, isWide: boolean): TemplateResult {
    const isAsked = this.asked === word;
    return html`<div class="line ${isWide ? 'wide' : ''}">
      <dt>
        <button
          type="button"
          aria-expanded=${isAsked ? 'true' : 'false'}
          @click=${() => (this.asked = isAsked ? undefined : word)}
        >
          ${word}
        </button>
      </dt>
      <dd>${value}</dd>
      ${isAsked ? html`<dd class="meaning">${meaning}</dd>` : nothing}
    </div>`;
  }

  /** The state of a bare consensus member, in the terms of its engine. */
  #own({ lines }: OwnText): TemplateResult {
    return html`<dl>
      ${lines.map(({ word, value, meaning }) => this.#lineOf(word, value, meaning, value.length > shortMax))}
    </dl>`;
  }

  #suspects({ phi }: Knowledge): TemplateResult {
    const { timeline } = this;
    // Logarithmic, since both the calm and the climb are worth seeing.
    const shareOf = (value: number): number => Math.min(1, Math.log1p(value) / Math.log1p(3 * accusedAtPhi));
    return html`<ul class="phi">
      ${phi.map((value, device) =>
        value === undefined
          ? nothing
          : html`<li class="${hueClass(device + 1)} ${value >= accusedAtPhi ? 'gone' : ''}">
              <span>${timeline.nameOf(device)}</span>
              <span class="track"
                ><i .style=${`width: ${(100 * shareOf(value)).toFixed(1)}%`}></i
                ><b .style=${`left: ${(100 * shareOf(accusedAtPhi)).toFixed(1)}%`}></b
              ></span>
              <span class="figure">${value >= 100 ? '∞' : value.toFixed(1)}</span>
            </li>`,
      )}
    </ul>`;
  }

  override render(): TemplateResult {
    const { timeline, ms, device } = this;
    const known = timeline.knowledge(device, ms);
    const name = timeline.nameOf(device);
    const names = (other: DeviceIndex | undefined): string => timeline.nameOf(other);
    return html`<h2>What ${name} knows at ${secondsOf(ms)}</h2>
      ${
        known?.isUp !== true
          ? html`<p class="role">Nothing: ${roleText(known, names)}.</p>`
          : known.own !== undefined
            ? html`<p class="role">${roleText(known, names)}</p>
                ${this.#own(known.own)}`
            : html`<p class="role">${roleText(known, names)}</p>
                <dl>
                  ${this.#line('term', known.term)} ${this.#line('voted for', names(known.votedFor))}
                  ${this.#line('hears', `${String(known.reachable)} of ${String(known.voters.length)}`)}
                  ${this.#line('committed', `${String(known.committed)} of ${String(known.firstIndex + known.entries.length - 1)}`)}
                  ${this.#line('sent', bytesOf(timeline.sentBytes(device, ms)), true)}
                  ${this.#line('edits', known.clock.join(' · '), true)}
                  ${this.#line('suspects', nothing, true)}
                </dl>
                ${this.#suspects(known)}`
      }`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-knowledge': LabKnowledge;
  }
}
