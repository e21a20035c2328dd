/**
 * The dialog that makes dates for a sheet or a poll: from a form, which a sentence may have filled in,
 * from a pasted list, or from a calendar file. It shows the result before anything is added.
 */
import { LitElement, html, nothing, type TemplateResult, type PropertyValues } from 'lit';
import { customElement, query, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { showModal } from '../../../ui/back.ts';
import { base } from '../../../ui/base.styles.ts';
import { dialogStyles } from '../../../ui/dialog.styles.ts';
import { formStyles } from '../../../ui/form.styles.ts';
import { cityOf, type Dated, identityOf, overlapsAmong, wallTime } from '../../../base/time-span.ts';
import type { DateOrder } from './calendar-days.ts';
import { orderIn, parseDates, parseSentence, type OpenOrder, type Reading, type Sentence } from './parse.ts';
import { DateError, hasWeekdays, todayIn, weekdayOf, weekOf, repeats as allRepeats } from './series.ts';
import { strings } from './strings.ts';
import type { HalfDay } from './hours.ts';
import { localTitle } from './local-dates.ts';
import { keyed } from 'lit/directives/keyed.js';
import './ws-month.ts';
import { listOf, formatDate } from '../../../ui/format.ts';
import { datesOf, type Form } from './form-dates.ts';
import { styles } from './ws-dates.styles.ts';
import { columnOfWeekday, dayText, weekdayName } from '../../../ui/wall-dates.ts';
import { quoted } from '../../../ui/quote-strings.ts';
import { viewerZone } from '../../../ui/today.ts';

/** With neither, the dialog begins with an empty form. */
export interface DatesInput {
  /** What was typed or pasted, a line each. */
  readonly lines?: readonly string[];
  /** An iCalendar file. */
  readonly calendar?: File;
}
export interface DatesRequest extends DatesInput {
  /** Absent: it does not ask how many places each date has. */
  readonly places?: { readonly usual: number; readonly max: number };
  /** What is there already, and is not added again. */
  readonly existing?: readonly { readonly when?: Dated | undefined }[];
  /** Days are tapped in a month. */
  readonly hasMonth?: boolean;
  /** Why so many cannot be added. */
  readonly refusal?: (count: number, places: number) => string | undefined;
  readonly warning?: (count: number, places: number) => string | undefined;
}
/** `text`: the person wants the lines as they are. Undefined: cancelled. */
export type DatesAnswer = { readonly dates: readonly Dated[]; readonly places: number } | 'text' | undefined;

const dayMs = 86_400_000;
const fileBytesMax = 5_000_000;

@customElement('ws-dates')
class WsDates extends LitElement {
  static override styles = [base, dialogStyles, formStyles, styles];

  request: DatesRequest = {};
  answered: (answer: DatesAnswer) => void = () => undefined;
  @state() form!: Form;
  @state() repeats = false;
  /** Where the dates come from, if not from the form. */
  @state() source: ((form: Form) => Reading) | undefined;
  @state() sentence: Sentence | undefined;
  @state() half: HalfDay | undefined;
  @state() private picked: readonly string[] = [];
  @state() private joinsDays = false;
  @state() private skipped: readonly string[] = [];
  @state() private isSkipping = false;
  /** The dates, or why there are none. */
  #reading: Reading | string = '';
  /** The person's answer about a date such as 3/4. */
  @state() order: DateOrder | undefined;
  /** That date. */
  ambiguous: OpenOrder | undefined;
  @query('dialog') private dialog!: HTMLDialogElement;
  @query('[type=file]') private fileInput!: HTMLInputElement;
  #hasTickedWeekday = false;

  protected override firstUpdated(): void {
    showModal(this.dialog);
    void this.#readFile(this.request.calendar);
  }

  protected override willUpdate(changed: PropertyValues): void {
    if (this.hasUpdated && changed.size === 1 && (changed.has('skipped') || changed.has('isSkipping')))
      return;
    try {
      this.#reading = this.source?.(this.form) ?? {
        dates: datesOf(this.form, {
          repeats: this.repeats,
          picked: this.#tapsDays ? this.picked : undefined,
          joinsDays: this.joinsDays,
          hasNames: this.request.places !== undefined,
        }),
        remarks:
          this.form.to > '00:00' && this.form.to <= this.form.from && this.form.endDay === ''
            ? [strings.overnight]
            : [],
        ambiguous: this.sentence?.ambiguous,
      };
    } catch (error) {
      if (!(error instanceof DateError)) throw error;
      this.#reading = error.message;
    }
  }

  /** The days of a sentence are in the form's fields, also in a poll. */
  get #tapsDays(): boolean {
    return this.request.hasMonth === true && this.sentence === undefined;
  }

  #sentenceOfLines(): Sentence | undefined {
    const [line, ...more] = this.request.lines ?? [];
    const {
      order = 'day-first',
      half,
      form: { zone },
    } = this;
    return line === undefined || more.length > 0
      ? undefined
      : parseSentence(line, { today: todayIn(zone), zone, order, half });
  }

  /** Fills in the form from the request's one line, or else makes its lines the source of the dates. */
  readLines(): void {
    const { lines = [] } = this.request;
    this.sentence = this.#sentenceOfLines();
    this.form = { ...this.form, ...this.sentence?.form };
    this.repeats = this.sentence?.repeats ?? false;
    this.source = this.sentence
      ? undefined
      : ({ zone }) => parseDates(lines, this.order ?? 'day-first', zone, todayIn(zone), this.half);
  }

  #names(): TemplateResult {
    return html`<label class="names"
      >${strings.names}<textarea
        rows="2"
        placeholder=${strings.namesHelp}
        .value=${guard([], () => this.form.label)}
        @input=${(event: Event) => this.#set({ label: valueOf(event) })}
      ></textarea>
    </label>`;
  }

  /** The dates that would be added, with remarks. */
  #result(): Reading | string {
    const reading = this.#reading;
    if (this.ambiguous !== undefined && this.order === undefined) return strings.errors.chooseOrder;
    if (typeof reading === 'string') return reading;
    if (this.half === undefined && reading.ambiguous?.suggestsMorning === false)
      return strings.errors.chooseOrder;
    const wanted = reading.dates.filter(
      one => this.skipped.length === 0 || !this.skipped.includes(dayOf(one)),
    );
    const known = new Set(this.request.existing?.map(({ when }) => when && identityOf(when)));
    const dates = wanted.filter(one => !known.has(identityOf(one)) && known.add(identityOf(one)));
    const refusal = this.request.refusal?.(dates.length, this.form.places);
    if (refusal !== undefined) return refusal;
    const past = dates.filter(({ endMs }) => endMs < Date.now() - dayMs).length;
    const existing = this.request.existing?.flatMap(({ when }) => when ?? []) ?? [];
    // Only slots have places. The dates of a poll may overlap.
    const overlap =
      this.request.places &&
      overlapsAmong([...existing, ...dates], one => one).find(pair => pair.some(one => dates.includes(one)));
    const remarks = [
      overlap ? strings.overlap(localTitle(overlap[0]), localTitle(overlap[1])) : '',
      ...reading.remarks,
      dates.length < wanted.length ? strings.known(wanted.length - dates.length) : '',
      past > 0 ? strings.past(past) : '',
      this.request.warning?.(dates.length, this.form.places) ?? '',
    ];
    return { dates, remarks: remarks.filter(Boolean) };
  }

  async #readFile(file: File | undefined): Promise<void> {
    if (file === undefined) return;
    const { readCalendar } = await import('./icalendar.ts');
    const text = file.size > fileBytesMax ? undefined : await file.text();
    this.fileInput.value = '';
    this.source = ({ zone, firstDay, lastDay }) => {
      if (text === undefined) throw new DateError(strings.errors.tooLarge);
      return readCalendar(text, zone, firstDay, lastDay);
    };
  }

  /** Answers at once. The `close` event comes later, when the person may already be typing the next date. */
  #close(answer: DatesAnswer): void {
    this.dialog.close();
    this.answered(answer);
  }
  #set(change: Partial<Form>): void {
    const { weekdays, firstDay } = this.form;
    const day = change.firstDay ?? '';
    // The weekday follows the first day until the person names one. A monthly one always follows.
    const isMonthly = this.form.repeat?.endsWith('weekday') === true && weekdays.length === 1;
    const isNamed = this.#hasTickedWeekday || this.sentence?.repeats === true;
    const follows = day.length === 10 && day !== firstDay && (isMonthly || !isNamed);
    this.form = { ...this.form, ...(follows && { weekdays: [weekdayOf(day)] }), ...change };
  }

  #input(
    name: 'label' | 'firstDay' | 'lastDay' | 'endDay' | 'from' | 'to',
    type: string,
    label: string,
  ): TemplateResult {
    return html`<label
      >${label}<input
        type=${type}
        value=${guard([], () => this.form[name])}
        @input=${(event: Event) => this.#set({ [name]: valueOf(event) })}
    /></label>`;
  }

  #setRepeating(repeats: boolean): void {
    const { weekdays, firstDay } = this.form;
    this.repeats = repeats;
    if (weekdays.length === 0 && firstDay.length === 10) this.#set({ weekdays: [weekdayOf(firstDay)] });
  }

  /** What was typed under *Until* becomes the last day. */
  #setDaily(isDaily: boolean): void {
    const { lastDay, endDay } = this.form;
    this.#set({ repeat: isDaily ? 'daily' : 'weekly', lastDay: this.repeats ? lastDay : endDay || lastDay });
    this.#setRepeating(isDaily);
  }

  #series(): TemplateResult {
    const { repeats } = this;
    const { minutes, weekdays } = this.form;
    const hasMonth = this.#tapsDays && !repeats;
    const isDaily = repeats && this.form.repeat === 'daily';
    return html`${hasMonth ? this.#month() : nothing}
      <div class="fields">
        ${hasMonth ? nothing : this.#input('firstDay', 'date', repeats ? strings.firstDay : strings.date)}
        ${hasMonth || repeats ? nothing : this.#input('endDay', 'date', strings.endDay)}
        ${this.request.places ? this.#names() : this.#input('label', 'text', strings.label)}
      </div>
      <div class="fields">
        ${this.#input('from', 'time', strings.from)} ${this.#input('to', 'time', strings.to)}
        <label
          >${strings.length}<input
            type="number"
            min="1"
            max="1440"
            placeholder=${strings.undivided}
            value=${guard([], () => minutes || '')}
            @input=${(event: Event) => this.#set({ minutes: Number(valueOf(event)) })}
        /></label>
      </div>
      <fieldset aria-label=${strings.days}>
        <p>
          ${tick('checkbox', strings.repeat, repeats, () => this.#setRepeating(!repeats))}
          ${hasMonth ? nothing : tick('checkbox', strings.everyDay, isDaily, () => this.#setDaily(!isDaily))}
        </p>
        ${
          repeats && hasWeekdays(this.form)
            ? weekOf('2001-01-01').map(day =>
                tick(
                  'checkbox',
                  dayText(day, { weekday: 'short' }),
                  weekdays.includes(weekdayOf(day)),
                  () => {
                    this.#hasTickedWeekday = true;
                    this.#set({ weekdays: toggled(weekdays, weekdayOf(day)) });
                  },
                ),
              )
            : nothing
        }
      </fieldset>
      ${repeats ? html`<div class="fields">${this.#howOften()}${this.#input('lastDay', 'date', strings.lastDay)}</div>` : nothing}`;
  }

  #howOften(): TemplateResult {
    const day = Number(this.form.firstDay.slice(-2)) || 1;
    const names = strings.repeats(
      listOf(
        [...new Set(this.form.weekdays)]
          .sort((a, b) => columnOfWeekday(a) - columnOfWeekday(b))
          .map(weekdayName),
      ),
      day,
    );
    return html`<label
      >${strings.howOften}<select
        @change=${(event: Event) => this.#set({ repeat: valueOf(event) as (typeof allRepeats)[number] })}
      >
        ${allRepeats.map(one => html`<option value=${one} .selected=${one === (this.form.repeat ?? 'weekly')}>${names[one]}</option>`)}
      </select></label
    >`;
  }

  #month(): TemplateResult {
    return html`<ws-month
        .today=${todayIn(this.form.zone)}
        .chosen=${this.picked}
        .toggle=${(day: string) => (this.picked = toggled(this.picked, day))}
      ></ws-month>
      ${tick('checkbox', strings.joined, this.joinsDays, () => (this.joinsDays = !this.joinsDays))}`;
  }

  #period(): TemplateResult {
    return html`<div class="fields">
      ${this.#input('firstDay', 'date', strings.firstDay)}${this.#input('lastDay', 'date', strings.lastDay)}
    </div>`;
  }

  #skipping(): TemplateResult | typeof nothing {
    if (
      typeof this.#reading === 'string' ||
      (this.skipped.length === 0 && !this.repeats && this.source === undefined)
    )
      return nothing;
    const days = this.isSkipping ? [...new Set(this.#reading.dates.map(dayOf))] : [];
    return html`<details @toggle=${() => (this.isSkipping = true)}>
      <summary>${strings.skip}</summary>
      <div class="skipped">
        ${days.map(day => tick('checkbox', dayText(day), !this.skipped.includes(day), () => (this.skipped = toggled(this.skipped, day))))}
      </div>
    </details>`;
  }

  #halfQuestion(): TemplateResult | typeof nothing {
    const hours = typeof this.#reading === 'string' ? this.sentence?.ambiguous : this.#reading.ambiguous;
    if (hours === undefined) return nothing;
    const chosen = this.half ?? (hours.suggestsMorning ? 'am' : undefined);
    const choose = (half: HalfDay): void => {
      this.half = half;
      const { from, to } = this.#sentenceOfLines()?.form ?? this.form;
      this.#set({ from, to });
    };
    return html`<fieldset>
      <legend>${strings.whichOrder(quoted(hours.text))}</legend>
      ${(['am', 'pm'] as const).map(half => tick('radio', strings.halves[half], half === chosen, () => choose(half), 'half'))}
    </fieldset>`;
  }

  #orderQuestion(): TemplateResult | typeof nothing {
    if (this.ambiguous === undefined) return nothing;
    const {
      text,
      numbers: [a, b],
    } = this.ambiguous;
    const choice = (order: DateOrder, day: number, month: number) =>
      tick(
        'radio',
        formatDate(new Date(2000, month - 1, day), { day: 'numeric', month: 'long' }),
        this.order === order,
        () => {
          this.order = order;
          this.readLines();
        },
      );
    return html`<fieldset>
      <legend>${strings.whichOrder(text)}</legend>
      ${choice('day-first', a, b)} ${choice('month-first', b, a)}
    </fieldset>`;
  }

  #preview(result: Reading | string): TemplateResult {
    if (typeof result === 'string') return html`<p>${result}</p>`;
    const { dates, remarks } = result;
    const shown = dates.length > 4 ? [...dates.slice(0, 2), undefined, dates.at(-1)] : dates;
    // A typed line may name a zone of its own.
    const titleOf = (one: Dated): string =>
      localTitle(one) + (this.request.lines && one.zone !== this.form.zone ? ` (${cityOf(one.zone)})` : '');
    return html`<strong>${strings.count(dates.length)}</strong>
      <ul>
        ${shown.map(one => html`<li>${one === undefined ? '…' : titleOf(one)}</li>`)}
      </ul>
      ${remarks.map(remark => html`<p class="warning">${remark}</p>`)}`;
  }

  override render(): TemplateResult {
    const result = this.#result();
    const dates = typeof result === 'string' ? [] : result.dates;
    const count = dates.length;
    const { zone, places } = this.form;
    const { places: offered, lines } = this.request;
    const submit = (event: Event): void => {
      event.preventDefault();
      if (count > 0) this.#close({ dates, places });
    };
    return html`<dialog aria-labelledby="title" @close=${() => this.answered(undefined)}>
      <h2 id="title">${strings.title}</h2>
      <form @submit=${submit}>
        ${this.#orderQuestion()}
        ${this.source === undefined ? keyed(`${this.order ?? ''} ${this.half ?? ''}`, this.#series()) : lines ? nothing : this.#period()}
        ${this.#halfQuestion()}
        <div class="fields">
          <label
            >${strings.zone}<select @change=${(event: Event) => this.#set({ zone: valueOf(event) })}>
              ${guard([], () =>
                [...new Set([...Intl.supportedValuesOf('timeZone'), zone])].map(
                  one =>
                    html`<option translate="no" value=${one} ?selected=${one === zone}>
                      ${one.replaceAll('_', ' ')}
                    </option>`,
                ),
              )}
            </select></label
          >
          ${
            offered &&
            html`<label
              >${strings.places}<input
                type="number"
                required
                min="1"
                max=${offered.max}
                value=${offered.usual}
                @input=${(event: Event) => this.#set({ places: Number(valueOf(event)) })}
            /></label>`
          }
        </div>
        <div class="preview" role="status">
          ${this.#preview(result)}
          ${this.sentence?.remarks.map(remark => html`<p class="warning">${remark}</p>`)}
        </div>
        ${this.#skipping()}
        <input
          type="file"
          accept=".ics,text/calendar"
          hidden
          @change=${() => void this.#readFile(this.fileInput.files?.[0])}
        />
        <div class="choices">
          <button
            type="button"
            class="button quiet"
            @click=${() => (lines === undefined ? this.fileInput.click() : this.#close('text'))}
          >
            ${lines === undefined ? strings.file : strings.asText}
          </button>
          <button type="button" class="button" @click=${() => this.#close(undefined)}>
            ${strings.cancel}
          </button>
          <button class="button primary" ?disabled=${count === 0}>${strings.add(count)}</button>
        </div>
      </form>
    </dialog>`;
  }
}

const valueOf = ({ currentTarget }: Event): string => (currentTarget as HTMLInputElement).value;

const toggled = <T>(all: readonly T[], one: T): T[] =>
  all.includes(one) ? all.filter(other => other !== one) : [...all, one];
const dayOf = ({ startMs, zone }: Dated): string => wallTime(startMs, zone).date;

const tick = (
  type: 'checkbox' | 'radio',
  label: string,
  isOn: boolean,
  changed: () => void,
  name: string = type,
) =>
  html`<label class="tick"
    ><input type=${type} name=${name} .checked=${isOn} @change=${changed} />${label}</label
  >`;

export function askDates(request: DatesRequest): Promise<DatesAnswer> {
  const { lines, places } = request;
  const zone = viewerZone();
  const today = todayIn(zone);
  const element = new WsDates();
  const blank = {
    label: '',
    firstDay: today,
    lastDay: '',
    endDay: '',
    weekdays: [],
    from: '',
    to: '',
    minutes: 0,
  };
  element.request = request;
  element.form = { ...blank, zone, places: places?.usual ?? 1 };
  if (lines !== undefined) {
    const order = orderIn(lines, today);
    if (typeof order === 'string') element.order = order;
    else element.ambiguous = order;
    element.readLines();
  }
  document.body.append(element);
  return new Promise(resolve => {
    element.answered = answer => {
      element.remove();
      resolve(answer);
    };
  });
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-dates': WsDates;
  }
}
