/**
 * A poll: its answers, each with its ballots. In a tally, where every touch counts, each answer has
 * a counter instead.
 */
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { icons } from '../../../ui/all-icons.ts';
import { ask } from '../../../ui/ask.ts';
import { base, hues } from '../../../ui/base.styles.ts';
import { bundled } from '../../../ui/bundles.ts';
import { documentStyles } from '../../../ui/document.styles.ts';
import { draftField } from '../../../ui/field.ts';
import { nameOf } from '../../../ui/names.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import { selfOf, type PersonRef } from '../../people/directory.ts';
import { recordAgreed, tracesOf } from '../agreed.ts';
import { DocumentScreen } from '../document-screen.ts';
import type { Step } from '../editing.ts';
import { takesLists } from '../takes-lists.ts';
import { items, partiesOf } from './items.ts';
import {
  addAnswer,
  changeRules,
  count,
  readBallots,
  readPoll,
  readRuleChanges,
  ruleChanges,
  vote,
  type Answer,
  type Ballot,
  type Poll,
  type RuleChange,
} from './poll.ts';
import { words } from './words.ts';
import { styles } from './ws-poll.styles.ts';
import '../../../ui/ws-menu.ts';
import '../../people/ws-avatar.ts';

const ruleChangesShown = 3;
/** More faces would push the count away, so the rest are shown as a number. */
const facesMax = 6;

@customElement('ws-poll')
export class WsPoll extends DocumentScreen {
  static override styles = [base, hues, documentStyles, styles];

  protected readonly items = items;
  @state() private hasVoted = false;

  protected changed(): void {
    // Each update reads the whole poll.
  }

  /** Scrolls to an answer, by its key. */
  reveal(key: string): void {
    const found = this.renderRoot.querySelector<HTMLElement>(`[data-key="${key}"] button`);
    found?.scrollIntoView({ block: 'nearest' });
    found?.focus();
  }

  readonly #takesAnswers = takesLists((list, { addItems }) =>
    this.editing.addAll(() => addItems(this.editing.values, 'poll', list)),
  );

  #vote({ id, key, title }: Answer): void {
    if (this.isReader) return;
    const voter = selfOf(this.session);
    this.editing.apply(document => {
      recordAgreed(document, id, voter.deviceId, title);
      recordAgreed(document, undefined, voter.deviceId, this.editing.title().read());
      return vote(voter, key, this.viewer.directory)(document);
    });
    this.hasVoted = true;
  }

  async #changeRules(change: RuleChange, { by, answers }: Poll): Promise<void> {
    const question = { ...words.changeRules, text: words.rules[change].effect };
    // Nobody knows who counted.
    const hasCounts = by === 'tally' && answers.some(answer => answer.count !== 0);
    const asked = hasCounts ? question : this.editing.question(undefined, question);
    if (await ask(asked)) this.editing.record(this.#changing(change)());
  }
  #changing(change: RuleChange): Step {
    const { editing } = this;
    return () => {
      if (!editing.did(document => changeRules(document, change, selfOf(editing.session)))) return undefined;
      editing.tell(undefined, `${words.rules[change].did} ${words.rules[change].effect}`);
      return this.#changing(ruleChanges[change]);
    };
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  #menu(answer: Answer): TemplateResult {
    const entries = [
      { label: words.rename, run: () => void this.rename(answer.id) },
      { label: words.delete, removes: true, run: () => void this.editing.delete(answer.id) },
    ];
    return html`<ws-menu ?hidden=${this.isReader} label=${words.more(answer.title)} .items=${entries}
      >${icons.more}</ws-menu
    >`;
  }

  #isOwn({ deviceId }: PersonRef): boolean {
    return this.viewer.directory.isSame(deviceId, this.session.deviceId);
  }

  #faces(voters: readonly PersonRef[]): TemplateResult {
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
    const mine = voters.some(voter => this.#isOwn(voter));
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
  #guarded(answer: Answer, poll: Poll, ballots: readonly Ballot[]): unknown {
    const { by, several, voted } = poll;
    const isRenamed = this.isRenaming(answer.key);
    const traces = this.#traces(answer, ballots, answer.key);
    const said = JSON.stringify([answer, by, several, voted, isRenamed, traces, this.isReader]);
    return guard(
      [said, this.viewer.directory],
      () =>
        html`<li data-key=${answer.key}>
          ${
            isRenamed
              ? this.renameField(answer.id, words.answer)
              : by === 'votes'
                ? this.#ballot(answer, poll)
                : this.#counter(answer)
          }
          ${this.#menu(answer)} ${traces.map(trace => html`<p class="trace">${trace}</p>`)}
        </li>`,
    );
  }

  #traces(
    subject: Parameters<typeof tracesOf>[1],
    ballots: readonly Ballot[],
    key?: string,
  ): readonly string[] {
    return tracesOf(this.editing.values.document, subject, partiesOf(ballots, key), words.verb, this.viewer);
  }

  #counter(answer: Answer): TemplateResult {
    const change = (amount: 1 | -1) => () => this.editing.apply(count(answer.key, amount));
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

  override render(): TemplateResult {
    const { document } = this.editing.values;
    const { directory } = this.viewer;
    const [poll, ballots] = [readPoll(document, directory), readBallots(document, directory)];
    return html`<div class="sheet">
      ${this.titleField(words.pollName, words.placeholder)}
      <p class="promise" ?hidden=${this.isReader}>
        ${poll.by === 'tally' ? words.byTally : poll.several ? words.byVotesSeveral : words.byVotes}
      </p>
      ${this.#traces({ title: this.name }, ballots).map(trace => html`<p class="trace">${trace}</p>`)}
      <div class="answers">${bundled(poll.answers, 56, answer => this.#guarded(answer, poll, ballots))}</div>
      ${
        this.isReader
          ? nothing
          : draftField(
              `${this.documentId}/new`,
              {
                label: words.addAnswer,
                className: 'add',
                placeholder: poll.answers.length === 0 ? words.addFirst : words.addAnswer,
                pasted: this.#takesAnswers,
              },
              title => this.editing.add(values => addAnswer(values, title)),
            )
      }
      ${this.namePrompt(words.voteAs, this.hasVoted)}
      ${this.#uncounted(poll).map(said => html`<p class="undecided">${said}</p>`)}
      ${readRuleChanges(document, directory)
        .slice(-ruleChangesShown)
        .map(({ change, name }) => html`<p class="trace">${nameOf(name)} ${words.rules[change].did}</p>`)}
      ${this.#foot(poll)} ${this.deletedItems()}
    </div>`;
  }

  /** What is stored but does not count under the present rules. */
  #uncounted({ by, answers, voted, undecided }: Poll): readonly string[] {
    if (by === 'tally')
      return voted + undecided.length === 0 ? [] : [words.keptVotes(voted + undecided.length)];
    return [
      ...undecided.map(({ voter, chosen }) =>
        words.undecided(
          this.#isOwn(voter) ? undefined : voter.name,
          answers.filter(({ key }) => chosen.includes(key)).map(({ title }) => title || words.untitled),
        ),
      ),
      ...(answers.some(answer => answer.count !== 0) ? [words.keptCounts] : []),
    ];
  }

  #foot(poll: Poll): TemplateResult {
    const { by, several, voted } = poll;
    return html`<div class="foot">
      <span role="status">${by === 'votes' ? (several ? words.people(voted) : words.votes(voted)) : ''}</span>
      <ws-menu ?hidden=${this.isReader} label=${words.options} .items=${this.#options(poll)}
        >${icons.settings}</ws-menu
      >
    </div>`;
  }

  #options(poll: Poll): readonly MenuItem[] {
    const item = (change: RuleChange): MenuItem => ({
      label: words.rules[change].label,
      run: () => void this.#changeRules(change, poll),
    });
    return [
      { ...item(poll.several ? 'single' : 'several'), disabled: poll.by === 'tally' },
      item(ruleChanges[poll.by]),
    ];
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-poll': WsPoll;
  }
}
