/**
 * The page's history: a slider over its moments (the batches that edited it), and a list of its periods (what
 * one person wrote in one go). ws-past.ts draws the chosen moment over the page.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { errorMessage } from '../../base/errors.ts';
import { forgetVersion, nameVersion, readVersions, type Past, type NamedVersion } from './named-versions.ts';
import { keepFocus } from '../../ui/keep-focus.ts';
import { ValuesController } from '../documents/values-controller.ts';
import { icons } from '../../ui/all-icons.ts';
import type { Copies } from '../../replica/peers/devices.ts';
import type { PageHistory, PastMoment, ValuesSession } from '../session/document-session.ts';
import { countsOf, periodsOf, type Period } from './periods.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { panelStyles } from '../../ui/panel.styles.ts';
import { onDevices } from '../../ui/pill-strings.ts';
import { whenOf } from '../../ui/format.ts';
import { strings } from './strings.ts';
import { styles } from './ws-history.styles.ts';
import type { DocumentId } from '../../base/ids.ts';
import { draftField, submitDraft } from '../../ui/field.ts';
import '../people/ws-avatar.ts';
import './ws-past.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

/** More are shown on request: each is compared with the one before it. */
const periodsShown = 40;
/** While someone looks at the history, new moments appear this soon. */
const readEveryMs = 1000;

@customElement('ws-history')
export class WsHistory extends LitElement {
  static override styles = [base, panelStyles, styles];

  @property({ attribute: false }) history: PageHistory | undefined;
  /** The named moments. */
  @property({ attribute: false }) documentId: DocumentId | undefined;
  @property({ attribute: false }) values: ValuesSession | undefined;
  @property({ attribute: false }) past: Past | undefined;
  @state() private naming = false;
  @state() private moments: readonly PastMoment[] = [];
  @state() private copies: Copies | undefined;
  @state() private shown = periodsShown;
  @state() private isReading = false;
  @state() private failure = '';
  /** The history's `start` when `moments` were read. */
  #start = 0;
  readonly #counts = new Map<string, ReturnType<typeof countsOf>>();
  readonly #controller = new ValuesController(this);
  #timer: number | undefined;

  constructor() {
    super();
    keepFocus(this);
    this.addController({
      hostConnected: () => {
        this.#timer = window.setInterval(() => {
          if (!document.hidden) this.#read();
        }, readEveryMs);
      },
      hostDisconnected: () => window.clearInterval(this.#timer),
    });
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('history')) this.failure = '';
    if (changed.has('history')) this.#counts.clear();
    if (changed.has('history') || changed.has('past')) this.#read();
    if (this.values !== undefined) this.#controller.follow(this.values);
  }
  /** Shows that the disk is being read, and why that has failed. */
  async #whileReading(reading: Promise<unknown> | undefined): Promise<void> {
    this.isReading = true;
    this.failure = (await reading?.then(() => '', errorMessage)) ?? '';
    this.isReading = false;
    if (this.history?.isRead === true) this.#read();
  }

  async #showEarlier(isRead: boolean): Promise<void> {
    if (!isRead) await this.#whileReading(this.history?.read('more'));
    this.shown += periodsShown;
  }

  async #showNamed(version: NamedVersion): Promise<void> {
    if (this.#start > 0) await this.#whileReading(this.history?.read('all'));
    if (this.history?.isRead === true) this.#ask(version);
  }

  #read(): void {
    const { history } = this;
    if (history?.isRead === false && !this.isReading && this.failure === '')
      void this.#whileReading(history.read());
    const moments = history?.moments() ?? [];
    if (history !== undefined && history.start !== this.#start) {
      this.#start = history.start;
      this.#counts.clear();
      if (typeof this.past === 'number') this.#ask(undefined);
    }
    if (moments.length !== this.moments.length) this.moments = [...moments];
    // The number of copies rises as the other devices store it.
    const copies = this.history?.copiesAt(this.#count);
    if (copies?.holding !== this.copies?.holding || copies?.known !== this.copies?.known)
      this.copies = copies;
  }

  #ask(past: Past | undefined): void {
    tell(this, 'moment-chosen', past ?? null);
  }
  /** The end of the slider is the page as it is now. The newest entry of the list opens like any other. */
  #slide(count: number): void {
    this.#ask(count < this.moments.length ? count : undefined);
  }

  /**
   * The slider does not show named moments: on another device their changes may have arrived in
   * another order.
   */
  get #count(): number {
    return typeof this.past === 'number' ? this.past : this.moments.length;
  }

  get #draftId(): string {
    return `${this.documentId ?? ''}/version`;
  }
  async #startNaming(): Promise<void> {
    this.naming = true;
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLElement>('.naming textarea')?.focus();
  }
  /** The focus goes back to the button that opened it. */
  async #endNaming(): Promise<void> {
    this.naming = false;
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLElement>('.named .button')?.focus();
  }
  async #name(name: string): Promise<void> {
    const { history, values } = this;
    if (history === undefined) return;
    const id = Array.from(crypto.getRandomValues(new Uint8Array(16)), byte =>
      byte.toString(16).padStart(2, '0'),
    );
    const version = typeof this.past === 'object' ? this.past.version : await history.versionAt(this.#count);
    values?.transact(document => nameVersion(document, id.join(''), name, version, Date.now()));
  }

  #named(nowMs: number): TemplateResult {
    const named = this.values === undefined ? [] : readVersions(this.values.document);
    return html`<div class="named">
      ${
        this.naming
          ? html`<form
              class="naming"
              @submit=${(event: SubmitEvent) => {
                event.preventDefault();
                submitDraft(
                  (event.currentTarget as HTMLFormElement).querySelector('textarea'),
                  name => void this.#whileReading(this.#name(name)),
                );
                void this.#endNaming();
              }}
              @keydown=${(event: KeyboardEvent) => {
                if (event.key !== 'Escape' || isInputMethodKey(event)) return;
                event.stopPropagation();
                void this.#endNaming();
              }}
            >
              ${draftField(this.#draftId, { label: strings.versionName, placeholder: strings.versionExample })}
              <button type="submit" class="button primary">${strings.saveName}</button>
            </form>`
          : html`<button type="button" class="button" @click=${() => void this.#startNaming()}>
              ${strings.nameVersion}
            </button>`
      }
      ${
        named.length === 0
          ? nothing
          : html`<ol aria-label=${strings.named}>
              ${repeat(
                named,
                ({ id }) => id,
                version =>
                  html`<li class="version">
                    <button
                      type="button"
                      class="go"
                      aria-current=${typeof this.past === 'object' && this.past.id === version.id ? 'true' : 'false'}
                      @click=${() => void this.#showNamed(version)}
                    >
                      <span class="name">${version.name}</span>
                      <span class="when">${whenOf(version.wallMs, nowMs)}</span>
                    </button>
                    <button
                      type="button"
                      class="away"
                      title=${strings.unnameShort}
                      aria-label=${strings.unname(version.name)}
                      @click=${() => this.values?.transact(document => forgetVersion(document, version.id))}
                    >
                      ${icons.close}
                    </button>
                  </li>`,
              )}
            </ol>`
      }
    </div>`;
  }

  /** The counts of a finished period never change. */
  #countsOf({ from, to }: Period): ReturnType<typeof countsOf> {
    const key = `${String(from)} ${String(to)}`;
    let counts = this.#counts.get(key);
    if (counts === undefined)
      this.#counts.set(key, (counts = countsOf(this.history?.changes(from, to) ?? [])));
    return counts;
  }

  #period(period: Period, nowMs: number): TemplateResult {
    const { last, from, to } = period;
    const { added, removed } = this.#countsOf(period);
    const past = this.#count;
    const name = strings.authorOf(last);
    return html`<li>
      <button
        type="button"
        class="stretch"
        aria-current=${past > from && past <= to ? 'true' : 'false'}
        @click=${() => this.#ask(to)}
      >
        <ws-avatar
          name=${last.origin ? '·' : last.profile.name}
          colour=${last.origin ? 1 : last.profile.colour}
        ></ws-avatar>
        <span class="name">${name}</span>
        <span class="counts">
          ${added > 0 ? html`<span class="added" title=${strings.written(added)}><span class="sr-only">${strings.written(added)}, </span><span aria-hidden="true">+${added}</span></span>` : nothing}
          ${removed > 0 ? html`<span class="removed" title=${strings.deleted(removed)}><span class="sr-only">${strings.deleted(removed)}, </span><span aria-hidden="true">−${removed}</span></span>` : nothing}
        </span>
        <span class="when">${whenOf(last.wallMs, nowMs)}</span>
      </button>
    </li>`;
  }

  override render(): TemplateResult {
    const { moments } = this;
    if (this.history === undefined) return html`<p class="empty">${strings.onlyPages}</p>`;
    const note = this.failure === '' ? strings.reading : strings.failed;
    const details =
      this.failure === ''
        ? nothing
        : html`<details class="empty">
            <summary>${strings.details}</summary>
            ${this.failure}
          </details>`;
    if (moments.length === 0)
      return html`<p class="empty">${this.history.isRead ? strings.empty : note}</p>
        ${details}`;
    const nowMs = Date.now();
    const past = this.#count;
    const at = moments[past - 1];
    const who = at === undefined ? '' : strings.authorOf(at);
    const { copies } = this;
    const periods = periodsOf(moments);
    const newest = periods.slice(-this.shown).reverse();
    return html`<div class="scrub">
        <label for="moment"
          >${past === moments.length ? strings.now : `${who}, ${whenOf(at?.wallMs ?? nowMs, nowMs)}`}</label
        >
        <span class="place">${copies === undefined ? nothing : onDevices(copies)}</span>
        <input
          id="moment"
          type="range"
          min="1"
          max=${moments.length}
          .value=${live(String(past))}
          aria-valuetext=${strings.position(who, whenOf(at?.wallMs ?? nowMs, nowMs), past, moments.length)}
          @input=${(event: Event) => this.#slide(Number((event.currentTarget as HTMLInputElement).value))}
        />
      </div>
      ${this.#named(nowMs)}
      <ol aria-label=${strings.periods}>
        ${repeat(
          newest,
          ({ from }) => from,
          period => this.#period(period, nowMs),
        )}
      </ol>
      ${
        this.isReading || this.failure !== ''
          ? html`<p class="empty" role="status">${note}</p>
              ${details}`
          : nothing
      }
      ${
        periods.length > newest.length || this.#start > 0
          ? html`<button
              type="button"
              class="button more"
              @click=${() => void this.#showEarlier(periods.length > newest.length)}
            >
              ${strings.earlier}
            </button>`
          : nothing
      }`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-history': WsHistory;
  }
}
