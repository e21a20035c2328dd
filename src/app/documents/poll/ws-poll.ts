/**
 * A poll: its answers, each with its ballots. In a tally, where every touch counts, each answer has
 * a counter instead.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import type { Document } from '../../../crdt/document/document.ts';
import { bundled } from '../../../ui/bundles.ts';
import { keepFocus } from '../../../ui/keep-focus.ts';
import type { DocumentElement } from '../kind.ts';
import { takesLists } from '../takes-lists.ts';
import { titleField } from '../title-field.ts';
import { ValuesController } from '../values-controller.ts';
import {
  addAnswer,
  count,
  deleteAnswer,
  readPoll,
  renameAnswer,
  setBy,
  setSeveral,
  vote,
  type Answer,
  type Poll,
  type Voter,
} from './poll.ts';
import { titleLengthMax } from '../../../ui/values.ts';
import { icons } from '../../../ui/all-icons.ts';
import type { ValuesSession } from '../../session/space-session.ts';
import { base, hues } from '../../../ui/base.styles.ts';
import { documentStyles } from '../../../ui/document.styles.ts';
import { words } from './words.ts';
import { styles } from './ws-poll.styles.ts';
import '../../people/ws-avatar.ts';
import '../../../ui/ws-menu.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';

/** More faces would push the count away, so the rest are shown as a number. */
const facesMax = 6;

@customElement('ws-poll')
export class WsPoll extends LitElement implements DocumentElement {
  static override styles = [base, hues, documentStyles, styles];

  @property({ attribute: false }) values: ValuesSession | undefined;
  /** The person whose ballot this tab changes. */
  @property({ attribute: false }) voter: Voter | undefined;
  @property() name = '';
  @property({ attribute: false }) isReader = false;
  @state() private renaming: string | undefined;
  @query('.name') private nameInput!: HTMLInputElement | null;
  readonly #following = new ValuesController(this);

  constructor() {
    super();
    keepFocus(this);
  }

  /** Scrolls to an answer, by its key. */
  reveal(key: string): void {
    const found = this.renderRoot.querySelector<HTMLElement>(`[data-key="${key}"] button`);
    found?.scrollIntoView({ block: 'nearest' });
    found?.focus();
  }
  override focus(): void {
    this.nameInput?.focus();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('values') && this.values !== undefined) this.#following.follow(this.values);
  }

  #edit(edits: (document: Document) => void): void {
    this.values?.transact(edits);
  }

  readonly #takesAnswers = takesLists(async (items, { addItems }) => {
    if (this.values !== undefined) await addItems(this.values, 'poll', items);
  });

  async #rename(key: string): Promise<void> {
    this.renaming = key;
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLInputElement>('.rename')?.select();
  }

  #vote(answer: Answer): void {
    const { voter } = this;
    if (voter !== undefined && !this.isReader) this.#edit(document => vote(document, voter, answer.key));
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  #menu(answer: Answer): TemplateResult {
    const items = [
      { label: words.rename, run: () => void this.#rename(answer.key) },
      {
        label: words.delete,
        removes: true,
        run: () => this.#edit(document => deleteAnswer(document, answer.id)),
      },
    ];
    return html`<ws-menu ?hidden=${this.isReader} label=${words.more(answer.title)} .items=${items}
      >${icons.more}</ws-menu
    >`;
  }

  #renameField(answer: Answer): TemplateResult {
    const done = (event: Event, keep: boolean): void => {
      if (this.renaming !== answer.key) return;
      this.renaming = undefined;
      const { value } = event.currentTarget as HTMLInputElement;
      if (keep && value.trim() !== '') this.#edit(document => renameAnswer(document, answer.id, value));
    };
    return html`<input
      class="rename"
      aria-label=${words.answer}
      maxlength=${titleLengthMax}
      .value=${answer.title}
      @blur=${(event: Event) => done(event, true)}
      @keydown=${(event: KeyboardEvent) => {
        if (!event.isComposing && (event.key === 'Enter' || event.key === 'Escape'))
          done(event, event.key === 'Enter');
      }}
    />`;
  }

  #faces(voters: readonly Voter[]): TemplateResult {
    return html`<span class="faces" aria-hidden="true"
      >${voters
        .slice(0, facesMax)
        .map(({ name, colour }) => html`<ws-avatar name=${name} colour=${colour}></ws-avatar>`)}${
        voters.length > facesMax ? html`<span>+${voters.length - facesMax}</span>` : nothing
      }</span
    >`;
  }

  #ballot(answer: Answer, poll: Poll): TemplateResult {
    const { voters } = answer;
    const mine = voters.some(({ deviceId }) => deviceId === this.voter?.deviceId);
    const share = poll.voted === 0 ? 0 : voters.length / poll.voted;
    const names = voters.map(({ name }) => name).join(', ');
    return html`<button
      type="button"
      class="ballot ${poll.several ? 'several' : ''}"
      aria-pressed=${mine ? 'true' : 'false'}
      aria-disabled=${this.isReader ? 'true' : nothing}
      aria-label=${words.answerWith(answer.title, voters.length, names)}
      @click=${() => this.#vote(answer)}
    >
      <svg class="bar" aria-hidden="true" focusable="false" preserveAspectRatio="none" viewBox="0 0 1 1">
        <rect width=${share} height="1" />
      </svg>
      <span class="mark" ?hidden=${this.isReader}>${mine ? icons.check : nothing}</span>
      <span class="title">${answer.title || words.untitled}</span>
      ${this.#faces(voters)}
      <span class="count">${voters.length}</span>
    </button>`;
  }

  /** Draws an answer again only if its content has changed. */
  #guarded(answer: Answer, poll: Poll): unknown {
    const { by, several, voted } = poll;
    const isRenamed = this.renaming === answer.key;
    const said = JSON.stringify([answer, by, several, voted, isRenamed, this.voter?.deviceId]);
    return guard(
      [said],
      () =>
        html`<li data-key=${answer.key}>
          ${
            isRenamed
              ? this.#renameField(answer)
              : by === 'votes'
                ? this.#ballot(answer, poll)
                : this.#counter(answer)
          }
          ${this.#menu(answer)}
        </li>`,
    );
  }

  #counter(answer: Answer): TemplateResult {
    const change = (amount: 1 | -1) => () => this.#edit(document => count(document, answer.key, amount));
    return html`<div class="counter">
      <span class="title">${answer.title || words.untitled}</span>
      <button
        type="button"
        class="step"
        ?hidden=${this.isReader}
        aria-label=${words.less(answer.title)}
        @click=${change(-1)}
      >
        ${icons.minus}
      </button>
      <output class="count" aria-label=${answer.title}>${answer.count}</output>
      <button
        type="button"
        class="step"
        ?hidden=${this.isReader}
        aria-label=${words.oneMore(answer.title)}
        @click=${change(1)}
      >
        ${icons.plus}
      </button>
    </div>`;
  }

  override render(): TemplateResult | typeof nothing {
    const { values } = this;
    if (values === undefined) return nothing;
    const poll = readPoll(values.document);
    return html`<div class="sheet">
      ${titleField(this, words.pollName, words.placeholder)}
      <p class="promise" ?hidden=${this.isReader}>
        ${poll.by === 'tally' ? words.byTally : poll.several ? words.byVotesSeveral : words.byVotes}
      </p>
      <div class="answers">${bundled(poll.answers, 56, answer => this.#guarded(answer, poll))}</div>
      <input
        class="add"
        ?hidden=${this.isReader}
        aria-label=${words.addAnswer}
        placeholder=${poll.answers.length === 0 ? words.addFirst : words.addAnswer}
        maxlength=${titleLengthMax}
        @paste=${this.#takesAnswers}
        @drop=${this.#takesAnswers}
        @keydown=${(event: KeyboardEvent) => {
          const input = event.currentTarget as HTMLInputElement;
          if (event.key !== 'Enter' || event.isComposing || input.value.trim() === '') return;
          const title = input.value;
          input.value = '';
          this.#edit(document => void addAnswer(document, title));
        }}
      />
      ${this.#foot(poll)}
    </div>`;
  }

  #foot(poll: Poll): TemplateResult {
    const { by, several, voted, undecided } = poll;
    const own = undecided.some(({ deviceId }) => deviceId === this.voter?.deviceId);
    return html`${
        undecided.length === 0
          ? nothing
          : html`<p class="undecided">
              ${own ? words.ownUndecided : words.undecided(undecided.map(({ name }) => name))}
            </p>`
      }
      <div class="foot">
        <span role="status"
          >${by === 'votes' ? (several ? words.people(voted) : words.votes(voted)) : ''}</span
        >
        <ws-menu ?hidden=${this.isReader} label=${words.options} .items=${this.#options(poll)}
          >${icons.settings}</ws-menu
        >
      </div>`;
  }

  #options({ by, several }: Poll): readonly MenuItem[] {
    const isTally = by === 'tally';
    return [
      {
        label: several ? words.single : words.several,
        disabled: isTally,
        run: () => this.#edit(document => setSeveral(document, !several)),
      },
      {
        label: isTally ? words.byBallot : words.tally,
        run: () => this.#edit(document => setBy(document, isTally ? 'votes' : 'tally')),
      },
    ];
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-poll': WsPoll;
  }
}
