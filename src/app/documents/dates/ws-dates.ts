/**
 * The dialog that makes dates for a sheet or a poll: from a form, which a sentence may have filled in,
 * from a pasted list, or from a calendar file. It shows the result before anything is added.
 */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, query, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { showModal } from '../../../ui/back.ts';
import { base } from '../../../ui/base.styles.ts';
import { dialogStyles } from '../../../ui/dialog.styles.ts';
import { formStyles } from '../../../ui/form.styles.ts';
import { datedTitle, monthNames, viewerZone, type Dated } from '../../../ui/time-span.ts';
import { areDates, orderIn, parseDates, parseSeries, type DateOrder } from './parse.ts';
import { DateError, expandSeries, todayIn, weekOf, type Series } from './series.ts';
import { words } from './words.ts';

export interface DatesRequest {
  /** What was typed or pasted, a line each. Absent: the dialog begins with an empty form. */
  readonly lines?: readonly string[] | undefined;
  /** Absent: it does not ask how many places each date has. */
  readonly places?: { readonly usual: number; readonly max: number };
  readonly warning?: (count: number, places: number) => string | undefined;
}
/** `text`: the lines are no dates, or the person wants them as they are. Undefined: cancelled. */
export type DatesAnswer = { readonly dates: readonly Dated[]; readonly places: number } | 'text' | undefined;

type Form = Series & { readonly label: string; readonly places: number };

const fileBytesMax = 5_000_000;
const lengths = [0, 15, 20, 30, 45, 60, 90, 120, 180];

@customElement('ws-dates')
class WsDates extends LitElement {
  static override styles = [
    base,
    dialogStyles,
    formStyles,
    css`
      .preview {
        margin-top: 16px;
        padding: 8px 12px;
        border-radius: var(--radius);
        background: var(--shade);
        font-size: 14px;
        overflow-wrap: anywhere;
      }
      .warning {
        margin-top: 8px;
        padding-left: 10px;
        border-left: 3px solid var(--waiting);
      }
      .choices .quiet {
        margin: 0 auto 0 -14px;
      }
    `,
  ];

  request: DatesRequest = {};
  answered: (answer: DatesAnswer) => void = () => undefined;
  @state() form!: Form;
  @state() repeats = false;
  /** Where the dates come from, if not from the form. */
  @state() source: ((zone: string, today: string) => Dated[]) | undefined;
  /** The person's answer about a date such as 3/4. */
  @state() order: DateOrder | undefined;
  /** That date. */
  ambiguous: Exclude<ReturnType<typeof orderIn>, string> | undefined;
  @query('dialog') private dialog!: HTMLDialogElement;
  @query('[type=file]') private fileInput!: HTMLInputElement;
  #answer: DatesAnswer;

  protected override firstUpdated(): void {
    showModal(this.dialog);
  }

  /** The dates, or why there are none. */
  #dates(): readonly Dated[] | string {
    const { form, source } = this;
    try {
      if (source !== undefined) return source(form.zone, todayIn(form.zone));
      if (this.repeats && form.weekdays.length === 0) return words.errors.noWeekdays;
      const series = this.repeats ? form : { ...form, lastDay: form.firstDay, weekdays: [] };
      return expandSeries(series).map(span => ({ ...span, label: form.label }));
    } catch (error) {
      if (error instanceof DateError) return error.message;
      throw error;
    }
  }

  async #readFile(): Promise<void> {
    const file = this.fileInput.files?.[0];
    if (file === undefined) return;
    const { readCalendar } = await import('./icalendar.ts');
    const text = file.size > fileBytesMax ? undefined : await file.text();
    this.fileInput.value = '';
    this.source = (zone, today) => {
      if (text === undefined) throw new DateError(words.errors.tooLarge);
      return readCalendar(text, zone, today);
    };
  }

  #close(answer: DatesAnswer): void {
    this.#answer = answer;
    this.dialog.close();
  }
  #set(change: Partial<Form>): void {
    this.form = { ...this.form, ...change };
  }

  #input(
    name: 'label' | 'firstDay' | 'lastDay' | 'from' | 'to',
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
    if (weekdays.length === 0 && firstDay.length === 10)
      this.#set({ weekdays: [weekOf(firstDay).indexOf(firstDay) + 1] });
  }

  #series(): TemplateResult {
    const { repeats } = this;
    const { minutes, weekdays } = this.form;
    const toggled = (day: number) =>
      weekdays.includes(day) ? weekdays.filter(one => one !== day) : [...weekdays, day];
    return html`<div class="fields">
        ${this.#input('firstDay', 'date', repeats ? words.firstDay : words.date)}
        ${this.#input('label', 'text', words.label)}
      </div>
      <div class="fields">
        ${this.#input('from', 'time', words.from)} ${this.#input('to', 'time', words.to)}
        <label
          >${words.length}<select @change=${(event: Event) => this.#set({ minutes: Number(valueOf(event)) })}>
            ${[...new Set([...lengths, minutes])].map(
              one => html`<option value=${one} ?selected=${one === minutes}>${words.lengthOf(one)}</option>`,
            )}
          </select></label
        >
      </div>
      <fieldset aria-label=${words.days}>
        <p>${tick('checkbox', words.repeat, repeats, () => this.#setRepeating(!repeats))}</p>
        ${
          repeats
            ? words.weekdays.map((name, at) =>
                tick('checkbox', name.slice(0, 3), weekdays.includes(at + 1), () =>
                  this.#set({ weekdays: toggled(at + 1) }),
                ),
              )
            : nothing
        }
      </fieldset>
      ${repeats ? html`<div class="fields">${this.#input('lastDay', 'date', words.lastDay)}</div>` : nothing}`;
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
        `${String(day)} ${monthNames[month - 1] ?? ''}`,
        this.order === order,
        () => (this.order = order),
      );
    return html`<fieldset>
      <legend>${words.whichOrder(text)}</legend>
      ${choice('day-first', a, b)} ${choice('month-first', b, a)}
    </fieldset>`;
  }

  #preview(dates: readonly Dated[] | string): TemplateResult {
    if (typeof dates === 'string') return html`<p>${dates}</p>`;
    const shown = dates.length > 4 ? [...dates.slice(0, 2), undefined, dates.at(-1)] : dates;
    const warning = this.request.warning?.(dates.length, this.form.places);
    return html`<strong>${words.count(dates.length)}</strong>
      <ul>
        ${shown.map(one => html`<li>${one === undefined ? '…' : datedTitle(one)}</li>`)}
      </ul>
      ${warning === undefined ? nothing : html`<p class="warning">${warning}</p>`}`;
  }

  override render(): TemplateResult {
    const dates = this.#dates();
    const count = typeof dates === 'string' ? 0 : dates.length;
    const { zone, places } = this.form;
    const { places: offered, lines } = this.request;
    const submit = (event: Event): void => {
      event.preventDefault();
      if (typeof dates !== 'string') this.#close({ dates, places });
    };
    return html`<dialog aria-labelledby="title" @close=${() => this.answered(this.#answer)}>
      <h2 id="title">${words.title}</h2>
      <form @submit=${submit}>
        ${this.source === undefined ? this.#series() : this.#orderQuestion()}
        <div class="fields">
          <label
            >${words.zone}<select @change=${(event: Event) => this.#set({ zone: valueOf(event) })}>
              ${guard([], () =>
                [...new Set([...Intl.supportedValuesOf('timeZone'), zone])].map(
                  one =>
                    html`<option value=${one} ?selected=${one === zone}>${one.replaceAll('_', ' ')}</option>`,
                ),
              )}
            </select></label
          >
          ${
            offered &&
            html`<label
              >${words.places}<input
                type="number"
                required
                min="1"
                max=${offered.max}
                value=${offered.usual}
                @input=${(event: Event) => this.#set({ places: Number(valueOf(event)) })}
            /></label>`
          }
        </div>
        <div class="preview" role="status">${this.#preview(dates)}</div>
        <input type="file" accept=".ics,text/calendar" hidden @change=${() => void this.#readFile()} />
        <div class="choices">
          <button
            type="button"
            class="button quiet"
            @click=${() => (lines === undefined ? this.fileInput.click() : this.#close('text'))}
          >
            ${lines === undefined ? words.file : words.asText}
          </button>
          <button type="button" class="button" @click=${() => this.#close(undefined)}>${words.cancel}</button>
          <button class="button primary" ?disabled=${count === 0}>${words.add(count)}</button>
        </div>
      </form>
    </dialog>`;
  }
}

const valueOf = ({ currentTarget }: Event): string => (currentTarget as HTMLInputElement).value;

const tick = (type: 'checkbox' | 'radio', label: string, isOn: boolean, changed: () => void) =>
  html`<label class="tick"
    ><input type=${type} name=${type} .checked=${isOn} @change=${changed} />${label}</label
  >`;

function seriesIn([sentence, ...more]: readonly string[], today: string): ReturnType<typeof parseSeries> {
  try {
    return sentence === undefined || more.length > 0 ? undefined : parseSeries(sentence, today);
  } catch (error) {
    // A sentence with an impossible date or time is only text.
    if (error instanceof DateError) return undefined;
    throw error;
  }
}

export function askDates(request: DatesRequest): Promise<DatesAnswer> {
  const { lines, places } = request;
  const zone = viewerZone();
  const today = todayIn(zone);
  const series = seriesIn(lines ?? [], today);
  const element = new WsDates();
  if (lines !== undefined && series === undefined) {
    if (lines.length < 2 || !areDates(lines)) return Promise.resolve('text');
    const order = orderIn(lines);
    if (typeof order === 'string') element.order = order;
    else element.ambiguous = order;
    element.source = (inZone, day) => {
      if (element.order === undefined) throw new DateError(words.errors.chooseOrder);
      return parseDates(lines, element.order, inZone, day);
    };
  }
  const blank = { label: '', firstDay: today, lastDay: '', weekdays: [], from: '', to: '', minutes: 0 };
  element.request = request;
  element.form = { ...(series ?? blank), zone, places: places?.usual ?? 1 };
  element.repeats = series !== undefined;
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
