/**
 * Compares the consensus engines on one schedule: what the users were answered, how long they waited, and
 * what it cost. Each figure opens the moment that it comes from.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { icons } from '../../ui/all-icons.ts';
import { bytesOf, duration } from '../../ui/format.ts';
import { tell } from '../../ui/tell.ts';
import { engineNames, type EngineName } from '../../recording/engine-rules.ts';
import { isComparable, runOn } from './compared.ts';
import { figureNames, figuresOf, type Figure, type FigureName } from '../figures.ts';
import type { Recording } from '../../recording/recording.ts';
import type { Play } from './stage.ts';
import { styles } from './lab-compare.styles.ts';
import { engineText, secondsOf } from '../../recording/diagram/label-text.ts';
import { errorMessage } from '../../base/errors.ts';

type Played =
  | { readonly type: 'played'; readonly recording: Recording; readonly figures: readonly Figure[] }
  | { readonly type: 'failed'; readonly reason: string };

const countText = (count: number): string => count.toLocaleString('en');
const valueText: Readonly<Record<FigureName, (value: number) => string>> = {
  answered: String,
  'in doubt': String,
  'first confirmation': duration,
  'answered during a partition': String,
  'longest wait': duration,
  messages: countText,
  bytes: bytesOf,
  'disk writes': countText,
};

/** What explains each engine's row. */
const reasons: Readonly<Record<EngineName, string>> = {
  raft: 'Waits for an election timeout when the leader is lost. After that a write takes one round trip.',
  'multi-paxos': 'Waits like Raft, and a new leader first collects what the others have accepted.',
  zab: 'A new leader brings all followers up to date before it serves, which adds to the wait.',
  tendermint:
    'Its leader is the next proposer. Everyone votes twice to everyone, so it sends most. It needs more than two thirds, and may stall where a majority decides.',
  caspaxos:
    'Has no leader to lose and sends nothing when idle, but each write takes two round trips, and rivals retry.',
  pbft: 'Votes twice to everyone like Tendermint, but keeps its primary. Losing that costs a timeout and a view change. With three members, both need all of them.',
};

/** Figures where less is better: bars show their size. */
const sparing: ReadonlySet<FigureName> = new Set([
  'first confirmation',
  'longest wait',
  'messages',
  'bytes',
  'disk writes',
]);

@customElement('lab-compare')
export class LabCompare extends LitElement {
  static override styles = [base, dialogStyles, styles];

  @property({ attribute: false }) recording!: Recording;
  @property({ attribute: false }) play: Play = () => Promise.reject(new Error('Nothing plays here.'));
  @state() private played: ReadonlyMap<EngineName, Played> = new Map();
  @query('dialog') private dialog!: HTMLDialogElement;
  /** The run that is being compared, if any. */
  #compared: Recording | undefined;
  /** The element by which another run was opened. */
  #left: HTMLElement | undefined;

  /** Runs that are already done show at once, and the figure that was last opened gets the focus. */
  async open(): Promise<void> {
    this.dialog.showModal();
    this.#left?.focus();
    const { recording: original } = this;
    if (this.#compared === original) return;
    this.#compared = original;
    this.played = new Map();
    for (const engine of engineNames) {
      const played = await runOn(engine, original, this.play).then(
        (recording): Played => ({ type: 'played', recording, figures: figuresOf(recording) }),
        (error: unknown): Played => ({
          type: 'failed',
          reason: errorMessage(error),
        }),
      );
      if (this.#compared !== original) return;
      this.played = new Map([...this.played, [engine, played]]);
    }
  }
  #show({ currentTarget }: Event, recording: Recording, atMs: number): void {
    this.#left = currentTarget as HTMLElement;
    this.dialog.close();
    tell(this, 'play-opened', { recording, atMs });
  }

  /** The maximum over all engines, to show which needs more. */
  #most(name: FigureName): number {
    const all = [...this.played.values()].flatMap(played => (played.type === 'played' ? played.figures : []));
    return Math.max(1, ...all.filter(figure => figure.name === name).map(({ value }) => value));
  }
  #figure({ name, value, from }: Figure, recording: Recording): TemplateResult {
    const text = valueText[name](value);
    if (from === undefined) return html`<td class="none">${text}</td>`;
    const where = `${recording.experiment.devices[from.device] ?? ''}, ${secondsOf(from.atMs)}`;
    return html`<td>
      <button
        type="button"
        title="${where}: ${from.words}"
        @click=${(event: Event) => this.#show(event, recording, from.atMs)}
      >
        ${text}<span class="sr-only">, ${name}: go to ${secondsOf(from.atMs)}</span>
        ${
          sparing.has(name)
            ? html`<span
                class="bar"
                .style=${`width: ${((100 * value) / this.#most(name)).toFixed(0)}%`}
              ></span>`
            : nothing
        }
      </button>
    </td>`;
  }
  #verdict(recording: Recording): TemplateResult {
    const verdict = recording.verdicts.at(-1);
    if (verdict === undefined) return html`<td class="judged"></td>`;
    return html`<td class="judged ${verdict.holds ? 'safe' : 'broken'}">
      <button
        type="button"
        title=${verdict.words}
        @click=${(event: Event) => this.#show(event, recording, verdict.atMs)}
      >
        ${verdict.holds ? icons.check : icons.warning}${verdict.holds ? 'one owner' : 'two owners'}
      </button>
    </td>`;
  }

  #row(engine: EngineName): TemplateResult {
    const played = this.played.get(engine);
    const name = engineText[engine];
    if (played?.type !== 'played')
      return html`<tr>
        <th scope="row">${name}</th>
        <td class="waits" colspan=${figureNames.length + 1}>
          ${played === undefined ? 'running…' : `could not be run: ${played.reason}`}
        </td>
      </tr>`;
    const { recording, figures } = played;
    return html`<tr>
      <th scope="row">
        <button
          type="button"
          title="Run it with ${name}"
          @click=${(event: Event) => this.#show(event, recording, recording.beginsMs)}
        >
          ${name}
        </button>
      </th>
      ${figures.map(figure => this.#figure(figure, recording))} ${this.#verdict(recording)}
    </tr>`;
  }

  override render(): TemplateResult | typeof nothing {
    if (!isComparable(this.recording.experiment)) return nothing;
    return html`<p class="invites">
        <span>How would other engines have done, with the same people and the same faults?<br /></span>
        <button type="button" class="button trigger" aria-haspopup="dialog" @click=${() => void this.open()}>
          Compare engines
        </button>
      </p>
      <dialog aria-labelledby="heading">
        <div class="head">
          <h2 id="heading">One schedule, every engine</h2>
          <button type="button" class="close" aria-label="Close" @click=${() => this.dialog.close()}>
            ${icons.close}
          </button>
        </div>
        <p>
          Requests, network and faults are the same; only the consensus engine differs. Where a step crashes
          the leader, each engine loses its own: that device and the original one swap their steps from then
          on. A figure opens the moment that it comes from. A request is <em>in doubt</em> if it timed out, so
          that its client could not know whether it took effect. <em>Disk writes</em> are durable transactions
          on all devices.
        </p>
        <div class="scroll" tabindex="0" role="region" aria-labelledby="heading">
          <table aria-busy=${this.played.size < engineNames.length ? 'true' : 'false'}>
            <thead>
              <tr>
                <th scope="col">Engine</th>
                ${figureNames.map(name => html`<th scope="col">${name}</th>`)}
                <th scope="col" class="judged">verdict</th>
              </tr>
            </thead>
            <tbody>
              ${engineNames.map(engine => this.#row(engine))}
            </tbody>
          </table>
        </div>
        <dl>
          ${engineNames.map(
            engine =>
              html`<dt>${engineText[engine]}</dt>
                <dd>${reasons[engine]}</dd>`,
          )}
        </dl>
      </dialog>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-compare': LabCompare;
  }
  interface HTMLElementEventMap {
    /** Asks to show another run, at this moment. */
    'play-opened': CustomEvent<{ readonly recording: Recording; readonly atMs: number }>;
  }
}
