/**
 * The screen of a poll: its answers, each with its ballots. In a tally, where every tap counts, each answer
 * has a counter instead. Once it has dates each has three replies (`date-list.ts`).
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
import { menuStrings } from '../../../ui/menu-strings.ts';
import { inGroup, type MenuItem } from '../../../ui/ws-menu.ts';
import { selfOf } from '../../people/directory.ts';
import type { PersonRef } from '../../../workspace/model/people.ts';
import { recordAgreed } from '../../../workspace/model/agreed.ts';
import { descriptionField } from '../description.ts';
import { enteredLines } from '../for-someone.ts';
import { tracesOf } from '../rename-traces.ts';
import { DocumentScreen } from '../document-screen.ts';
import type { Step } from '../editing.ts';
import { takesLists } from '../takes-lists.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import { datedTitle } from '../../../base/time-span.ts';
import { chooseDates, editItems, takeCalendars } from '../dates/dates.ts';
import { areDates } from '../dates/grammar/names-date.ts';
import { answerForSomeone } from './answer-for.ts';
import { DateList } from './date-list.ts';
import { dateStyles } from './date-list.styles.ts';
import {
  isWinnerDeleted,
  hasInbox,
  type ClosingOptions,
  readClosing,
  reply,
  setClosed,
  type Respondent,
  partiesOf,
  readResult,
  type PollResult,
  leadersOf,
  chooseWinner,
} from '../../../workspace/model/date-poll.ts';
import { chosenMark, closedPanel, dateItems, missingLine, declinesAll } from './outcome.ts';
import { items } from './items.ts';
import {
  addAnswer,
  changeRules,
  count,
  isDatePoll,
  readPoll,
  readRuleChanges,
  ruleChanges,
  setSeveral,
  vote,
  type Answer,
  type Poll,
  type RuleChange,
} from '../../../workspace/model/poll.ts';
import { strings } from './strings.ts';
import { styles } from './ws-poll.styles.ts';
import '../../people/ws-avatar.ts';
import { storeDraft } from '../../../ui/drafts.ts';
import { formerDateOf, moveDate } from './move-date.ts';
import type { DatesInput } from '../dates/ws-dates.ts';
import { ruleStrings } from './rule-strings.ts';
import { ruleNotice } from './rule-notices.ts';
import { wholeListOf } from '../../../ui/format.ts';
import { fullTitle, recordedTitle } from '../dates/local-dates.ts';
import { today } from '../../../ui/today.ts';
import { commentsOf } from '../comment-list.ts';
import { commentStyles } from '../comment-list.styles.ts';
import { pollCommentsList } from '../../../workspace/model/card-comments.ts';

const ruleChangesShown = 3;
/** More avatars would push the count away, so the rest are shown as a number. */
const facesMax = 6;
const datesAdvised = 50;

@customElement('ws-poll')
export class WsPoll extends DocumentScreen {
  static override styles = [base, hues, documentStyles, styles, dateStyles, commentStyles];

  protected readonly items = items;
  /** The keys of the answers whose names are shown. */
  @state() private opened: ReadonlySet<string> = new Set();
  readonly #dates = new DateList(() => this.requestUpdate());
  /** As of the last update. */
  #isClosed = false;

  protected changed(): void {
    // Each update reads the whole poll.
  }

  /** Scrolls to an answer, by its key, or to the comments. */
  reveal(key: string): void {
    const selector = key === pollCommentsList ? '.comments > form textarea' : `[data-key="${key}"] button`;
    const found = this.renderRoot.querySelector<HTMLElement>(selector);
    found?.scrollIntoView({ block: 'nearest' });
    found?.focus();
  }

  readonly #takesAnswers = takesLists('poll', async (list, { addAnswerItems }, remarks) => {
    const lines = list.map(({ title }) => title);
    const isPlain = list.every(({ when }) => when === undefined);
    if (isPlain && areDates(lines) && (await this.#addDates({ lines })) !== 'text') return;
    await this.editing.addAll(async () => {
      remarks.push(...(await addAnswerItems(this.editing, list)));
    });
  });

  constructor() {
    super();
    takeCalendars(this, calendar => void this.#addDates({ calendar }));
  }

  /** Dates make it a poll with several choices. */
  async #addDates(input: DatesInput = {}): Promise<'added' | 'text' | undefined> {
    const warning = (dates: number) =>
      dates > datesAdvised ? strings.dates.tooMany(datesAdvised) : undefined;
    const answer = await chooseDates(this, {
      ...input,
      warning,
      hasMonth: true,
      existing: readPoll(this.editing.values.document).answers,
    });
    if (typeof answer !== 'object') return answer;
    const { editing } = this;
    const { several, voted } = readPoll(editing.values.document);

    if (!several && voted > 0) this.#changing('several')();
    else if (!several) editing.values.transact(document => setSeveral(document, true));
    await editing.addAll(() => {
      for (const when of answer.dates)
        editing.values.transact(document => void addAnswer(document, datedTitle(when), when));
    });
    return 'added';
  }

  async #addTyped(title: string): Promise<void> {
    const outcome = areDates([title]) ? await this.#addDates({ lines: [title] }) : 'text';
    if (outcome === 'text') this.editing.add(values => addAnswer(values, title));
    if (outcome === undefined) storeDraft(`${this.documentId}/new`, title);
    this.requestUpdate();
  }

  readonly #choose = ({ key }: Answer): MenuItem => ({
    label: strings.closing.choose,
    run: () =>
      this.editing.apply(chooseWinner(selfOf(this.session), key, this.viewer.directory, this.#closing)),
  });
  get #closing(): ClosingOptions {
    return { awaitsGuests: hasInbox(this.session.catalogue.document, this.documentId) };
  }

  #vote({ id, title }: Answer, edit: (voter: PersonRef) => Edit): void {
    if (this.#isFixed) return;
    const voter = selfOf(this.session);
    this.editing.apply(document => {
      recordAgreed(document, id, voter.deviceId, title);
      recordAgreed(document, undefined, voter.deviceId, this.editing.title().read());
      return edit(voter)(document);
    });
  }
  get #isFixed(): boolean {
    return this.isReader || this.#isClosed;
  }

  async #changeRules(change: RuleChange, { by, answers }: Poll): Promise<void> {
    const question = { ...strings.changeRules, text: ruleStrings[change].effect };
    // A tally does not record who counted.
    const hasCounts = by === 'tally' && answers.some(answer => answer.count !== 0);
    const asked = hasCounts ? question : this.editing.question(undefined, question);
    if (await ask(asked)) this.editing.record(this.#changing(change)());
  }
  #changing(change: RuleChange): Step {
    const { editing } = this;
    return () => {
      if (!editing.did(document => changeRules(document, change, selfOf(editing.session)))) return undefined;
      editing.notify(undefined, ruleNotice(change));
      return this.#changing(ruleChanges[change]);
    };
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  #menu(answer: Answer): TemplateResult {
    const entries = () => [
      ...inGroup(menuStrings.share, dateItems(this, this.editing, answer)),
      ...(this.isOrganising
        ? inGroup(
            menuStrings.change,
            editItems(
              this,
              {
                editing: this.editing,
                item: answer,
                items: readPoll(this.editing.values.document).answers,
                nameLabel: strings.answer,
                move: (item, when) => moveDate(this.editing, item, when),
              },
              () => void this.rename(answer.id),
            ).toSpliced(answer.when ? 2 : 1, 0, this.#choose(answer)),
          )
        : []),
    ];
    return html`<ws-menu
      ?hidden=${this.isReader || (!this.isOrganising && !answer.when)}
      label=${strings.more(fullTitle(answer))}
      .items=${entries}
      >${icons.more}</ws-menu
    >`;
  }

  #isOwn({ deviceId }: PersonRef): boolean {
    return this.viewer.directory.isSame(deviceId, this.session.deviceId);
  }

  #toggleNames({ key }: Answer): void {
    const opened = new Set(this.opened);
    if (!opened.delete(key)) opened.add(key);
    this.opened = opened;
  }
  #namesButton(answer: Answer): TemplateResult {
    return html`<button
      type="button"
      class="who"
      aria-label=${strings.whoVoted(fullTitle(answer))}
      aria-expanded=${this.opened.has(answer.key) ? 'true' : 'false'}
      ?disabled=${answer.voters.length === 0}
      @click=${() => this.#toggleNames(answer)}
    >
      ${icons.down}
    </button>`;
  }
  #names({ key, voters }: Answer): TemplateResult | typeof nothing {
    if (!this.opened.has(key) || voters.length === 0) return nothing;
    const names = voters.map(voter => (this.#isOwn(voter) ? strings.dates.you : nameOf(voter.name)));
    return html`<p class="names" dir="auto">${wholeListOf(names, 'comma')}</p>`;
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

  #ballot(answer: Answer, poll: Poll, isWinner: boolean): TemplateResult {
    const { voters } = answer;
    const mine = voters.some(voter => this.#isOwn(voter));
    const share = poll.voted === 0 ? 0 : voters.length / poll.voted;
    const names = wholeListOf(
      voters.map(({ name }) => nameOf(name)),
      'comma',
    );
    return html`<button
      type="button"
      class="ballot ${poll.several ? 'several' : ''}"
      aria-pressed=${mine ? 'true' : 'false'}
      aria-disabled=${this.#isFixed ? 'true' : nothing}
      aria-label=${strings.answerWith(fullTitle(answer), voters.length, names)}
      aria-description=${isWinner ? strings.closing.chosen : nothing}
      @click=${() => this.#vote(answer, voter => vote(voter, answer.key, this.viewer.directory))}
    >
      <svg class="bar" aria-hidden="true" focusable="false" preserveAspectRatio="none" viewBox="0 0 1 1">
        <rect width=${share} height="1" />
      </svg>
      <span class="mark" ?hidden=${this.isReader}>${mine ? icons.check : nothing}</span>
      <span class="title">${fullTitle(answer) || strings.untitled}</span>
      ${isWinner ? chosenMark() : nothing} ${this.#faces(voters)}
      <span class="count">${voters.length}</span>
    </button>`;
  }

  /** Draws an answer again only if its content has changed. */
  #guarded(answer: Answer, poll: PollResult, people: readonly Respondent[]): unknown {
    const { by, several, voted } = poll;
    const isWinner = poll.winner?.key === answer.key;
    const isRenamed = this.isRenaming(answer.key);
    const traces = this.#traces(answer, people, answer.key);
    const signature = JSON.stringify([
      answer,
      by,
      several,
      voted,
      isWinner,
      isRenamed,
      traces,
      this.#isFixed,
      this.isOrganising,
      this.opened.has(answer.key),
    ]);
    return guard(
      [today(), signature, this.viewer.directory],
      () =>
        html`<li data-key=${answer.key} class=${isWinner ? 'winner' : ''}>
          ${
            isRenamed
              ? this.renameField(answer.id, strings.answer)
              : by === 'votes'
                ? this.#ballot(answer, poll, isWinner)
                : this.#counter(answer, isWinner)
          }
          ${by === 'votes' ? this.#namesButton(answer) : nothing} ${this.#menu(answer)}
          ${by === 'votes' ? this.#names(answer) : nothing}
          ${traces.map(trace => html`<p class="trace">${trace}</p>`)}
        </li>`,
    );
  }

  #traces(
    subject: Parameters<typeof tracesOf>[1],
    people: readonly Respondent[],
    key?: string,
  ): readonly string[] {
    const { document } = this.editing.values;
    const former = subject.id && formerDateOf(document, subject.id);
    return tracesOf(document, subject, partiesOf(people, key), 'voted for', this.viewer).concat(
      former ? strings.movedFrom(recordedTitle(former)) : [],
    );
  }

  #counter(answer: Answer, isWinner: boolean): TemplateResult {
    const change = (amount: 1 | -1) => () => this.editing.apply(count(answer.key, amount));
    return html`<div class="counter">
      <span class="title">${fullTitle(answer) || strings.untitled}</span>
      ${isWinner ? chosenMark() : nothing}
      <span class="stepper"
        ><button
          type="button"
          class="step"
          ?hidden=${this.#isFixed}
          aria-label=${strings.less(fullTitle(answer))}
          @click=${change(-1)}
        >
          ${icons.minus}
        </button>
        <output class="count" aria-label=${fullTitle(answer)}>${answer.count}</output>
        <button
          type="button"
          class="step"
          ?hidden=${this.#isFixed}
          aria-label=${strings.oneMore(fullTitle(answer))}
          @click=${change(1)}
        >
          ${icons.plus}
        </button></span
      >
    </div>`;
  }

  override render(): TemplateResult {
    const { document } = this.editing.values;
    const { directory } = this.viewer;
    const poll = readResult(document, directory);
    const live = new Set(poll.answers.map(({ key }) => key));
    const all = poll.people;
    const people = all.filter(({ replies }) => [...replies.keys()].some(key => live.has(key)));
    const closing = readClosing(document, all, directory);
    this.#isClosed = closing !== undefined;
    const declined = people.filter(declinesAll);
    const hasDates = isDatePoll(poll);
    const promise =
      poll.by === 'tally' ? strings.byTally : poll.several ? strings.byVotesSeveral : strings.byVotes;
    return html`<div class="sheet">
      ${this.titleField(strings.pollName, strings.placeholder)} ${this.#tools(poll, people.length)}
      ${descriptionField(this.editing, this.isOrganising)}
      <p class="promise" ?hidden=${this.#isFixed}>${hasDates ? strings.dates.promise : promise}</p>
      ${this.#traces({ title: this.name }, people).map(trace => html`<p class="trace">${trace}</p>`)}
      ${closing && closedPanel(this, this.editing, closing, poll.winner ? [poll.winner] : closing.isCounting ? [] : leadersOf(poll, closing.atMs), this.isOrganising ? this.#choose : undefined, isWinnerDeleted(document, poll))}
      ${
        hasDates
          ? this.#dateList(poll, people, closing?.atMs)
          : html`<div class="answers">
              ${bundled(poll.answers, 56, answer => this.#guarded(answer, poll, people))}
            </div>`
      }
      ${hasDates || poll.by === 'tally' || declined.length === 0 ? nothing : html`<p class="promise">${strings.none(declined.map(({ name }) => name))}</p>`}
      ${this.#isFixed || !this.isOrganising ? nothing : this.#adding(poll)}
      ${poll.by === 'votes' ? missingLine(this.session, people, directory) : nothing}
      ${enteredLines(
        document,
        people.map(({ deviceId }) => deviceId),
        directory,
      ).map(line => html`<p class="trace">${line}</p>`)}
      ${this.#uncounted(poll).map(text => html`<p class="undecided">${text}</p>`)}
      ${readRuleChanges(document, directory)
        .slice(-ruleChangesShown)
        .map(({ change, name }) => html`<p class="trace">${ruleStrings[change].did(name)}</p>`)}
      ${commentsOf(this, this.editing, 'poll', directory, this.isReader)} ${this.deletedItems()}
    </div>`;
  }

  #dateList(
    { answers, winner }: PollResult,
    people: readonly Respondent[],
    closedAtMs: number | undefined,
  ): TemplateResult {
    return this.#dates.render({
      closedAtMs,
      winner,
      answers,
      people,
      own: people.find(person => this.#isOwn(person)),
      reply: this.#isFixed
        ? undefined
        : (answer, given) =>
            this.#vote(answer, voter => reply(voter, answer.key, given, this.viewer.directory)),
      renamed: ({ id, key }) => (this.isRenaming(key) ? this.renameField(id, strings.answer) : undefined),
      menu: answer => this.#menu(answer),
      traces: answer => this.#traces(answer, people, answer.key),
      opened: this.opened,
      toggleNames: answer => this.#toggleNames(answer),
    });
  }

  #adding({ by, answers }: Poll): TemplateResult {
    return html`<div class="new">
      ${draftField(
        `${this.documentId}/new`,
        {
          label: strings.addAnswer,
          className: 'add',
          placeholder: answers.length === 0 ? strings.addFirst : strings.addAnswer,
          pasted: this.#takesAnswers,
        },
        title => void this.#addTyped(title),
      )}
      <button type="button" class="button" ?hidden=${by === 'tally'} @click=${() => void this.#addDates()}>
        ${strings.dates.add}
      </button>
    </div>`;
  }

  /** What is stored but does not count under the present rules. */
  #uncounted({ by, answers, voted, undecided }: Poll): readonly string[] {
    if (by === 'tally')
      return voted + undecided.length === 0 ? [] : [strings.keptVotes(voted + undecided.length)];
    return [
      ...undecided.map(({ voter, chosen }) =>
        strings.undecided(
          this.#isOwn(voter) ? undefined : voter.name,
          answers
            .filter(({ key }) => chosen.includes(key))
            .map(answer => fullTitle(answer) || strings.untitled),
        ),
      ),
      ...(answers.some(answer => answer.count !== 0) ? [strings.keptCounts] : []),
    ];
  }

  #tools(poll: Poll, answered: number): TemplateResult {
    const { by, several, voted } = poll;
    const votes = several ? strings.people(voted) : strings.votes(voted);
    const countsAnswers = isDatePoll(poll) || answered > voted + poll.undecided.length;
    const summary = countsAnswers ? strings.dates.answered(answered) : votes;
    return this.tools(
      by === 'votes' ? summary : '',
      html`<ws-menu ?hidden=${!this.isOrganising} label=${strings.options} .items=${this.#options(poll)}
        >${icons.settings}</ws-menu
      >`,
    );
  }

  #options(poll: Poll): readonly MenuItem[] {
    const item = (change: RuleChange): MenuItem => ({
      label: ruleStrings[change].label,
      run: () => void this.#changeRules(change, poll),
    });
    return [
      {
        label: strings.forSomeone.open,
        disabled: this.#isClosed || poll.by === 'tally' || poll.answers.length === 0,
        run: () => void answerForSomeone(this, this.editing),
      },
      { ...item(poll.several ? 'single' : 'several'), disabled: poll.by === 'tally' },
      ...(poll.by === 'votes' && poll.answers.some(({ when }) => when) ? [] : [item(ruleChanges[poll.by])]),
      {
        label: this.#isClosed ? strings.closing.reopen : strings.closing.close,
        run: () =>
          this.editing.apply(
            setClosed(selfOf(this.session), !this.#isClosed, this.viewer.directory, this.#closing),
          ),
      },
    ];
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-poll': WsPoll;
  }
}
