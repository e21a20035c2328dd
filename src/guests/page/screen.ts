/** What every guest page has: the title, the view's age, the guest's name, and how far their answer has come. */
import { html, nothing, render, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { cleanGuestName, type GuestAnswer } from '../answer.ts';
import type { GuestClient } from '../client.ts';
import { guestLimits } from '../limits.ts';
import type { PollContent, SheetContent, View } from '../view.ts';
import { ageOf } from './dates.ts';
import { descriptionOf, pageOf } from './page.ts';
import { pollNewsOf, pollOf } from './poll.ts';
import { sheetOf } from './sheet.ts';
import { stateLine } from './state-line.ts';
import { words } from './words.ts';
import type { GuestPerson } from '../person.ts';
import { hrefInApp } from './member.ts';
import { askWhoIsMeant, peopleOf } from './people.ts';

export function showMessage(root: HTMLElement, message: string): void {
  document.title = 'Peerloom';
  render(
    html`<h1>Peerloom</h1>
      <p role="status">${message}</p>`,
    root,
  );
}

export class GuestScreen {
  readonly #root: HTMLElement;
  readonly #client: GuestClient;
  readonly #answered: () => void;
  /** What is typed or ticked, and not sent yet. */
  #draft: { name?: string; replies?: GuestAnswer['replies'] } = {};
  #sending: 'idle' | 'busy' | 'refused' = 'idle';
  #isCopied = false;
  /** `href`: of the document in the app, if this browser is a member's. */
  #member: { readonly href: string | undefined; answersForOthers: boolean } | undefined;

  constructor(root: HTMLElement, client: GuestClient, answered: () => void) {
    this.#root = root;
    this.#client = client;
    this.#answered = answered;
  }

  render(): void {
    const { view, state, failure } = this.#client;
    if (view === undefined) {
      showMessage(this.#root, failure ? words.unreachable : words.link[state === 'open' ? 'loading' : state]);
      return;
    }
    const { content } = view;
    const title = view.title || words.untitled;
    const isFull = failure?.endsWith('-full') === true;
    document.title = title;
    render(
      html`${content.kind === 'page' ? nothing : html`<h1 dir="auto">${title}</h1>`}
        <p class="quiet">
          ${words.updated(ageOf(content.kind === 'page' ? content.atMs : view.atMs))}
          ${this.#client.waiting > 0 ? words.waiting(this.#client.waiting) : nothing}
        </p>
        <div role="alert">
          ${failure && html`<p class="problem">${isFull ? words.hostFull : words.unreachable}</p>`}
        </div>
        ${content.kind === 'page' ? pageOf(title, content.nodes) : content.kind === 'paused' ? html`<p>${words.paused}</p>` : this.#answering(view, content)}
        <footer class="quiet">${words.footer}</footer>`,
      this.#root,
    );
  }

  get #name(): string {
    return this.#draft.name ?? this.#client.answer.name;
  }

  /** Under the name in the field. */
  async #submit(act: (name: string) => Promise<boolean>): Promise<void> {
    const client = this.#client;
    const name = this.#name;
    const field = this.#root.querySelector<HTMLInputElement>('#name');
    field?.setCustomValidity(cleanGuestName(this.#name) === '' ? words.nameNeeded : '');
    if (this.#sending === 'busy' || field?.reportValidity() === false) return;
    const meant = client.isOtherName(name) ? await askWhoIsMeant(client, name) : client.person;
    if (meant === undefined) return;
    client.person = meant;
    await this.#send(() => act(name));
  }
  /** What is taken back is the shown person's, whatever is in the field. */
  #takeBack(act: (name: string) => Promise<boolean>): void {
    const { name } = this.#client.answer;
    void (name === '' ? this.#submit(act) : this.#send(() => act(name)));
  }
  async #send(act: () => Promise<boolean>): Promise<void> {
    if (this.#sending === 'busy') return;
    const draft = this.#draft;
    this.#sending = 'busy';
    this.render();
    const isTaken = await act();
    this.#sending = isTaken ? 'idle' : 'refused';
    if (isTaken && this.#draft === draft) this.#draft = {};
    this.render();
    this.#answered();
  }
  #edit(change: { name?: string; replies?: GuestAnswer['replies'] }): void {
    this.#draft = { ...this.#draft, ...change };
    this.render();
  }

  #choose(person: GuestPerson): void {
    this.#client.person = person;
    this.#draft = {};
    this.#isCopied = false;
    this.render();
    if (person.delivery === 'none') this.#root.querySelector<HTMLElement>('#name')?.focus();
  }

  #answering(view: View, content: PollContent | SheetContent): TemplateResult {
    const { people, person } = this.#client;
    const titleWas = person.receipt?.titleWas;
    this.#member ??= { href: hrefInApp(view.subject), answersForOthers: people.length > 0 };
    const member = this.#member;
    const forOthers = (): void => {
      member.answersForOthers = true;
      this.#choose(person);
    };
    return html`${titleWas && html`<p class="problem">${words.changed(titleWas, view.title)}</p>`}
    ${content.kind === 'poll' ? [pollNewsOf(view, content, person.receipt), content.description && descriptionOf(content.description)] : nothing}
    ${member.href && html`<p class="card">${words.member} <a href=${member.href}>${words.openInApp}</a></p>`}
    ${member.href && !member.answersForOthers ? html`<button type="button" @click=${forOthers}>${words.someoneElse}</button>` : this.#form(view, content)}`;
  }

  #form({ showsNames, isFull }: View, content: PollContent | SheetContent): TemplateResult {
    const client = this.#client;
    const { receipt } = client.person;
    const isClosed = content.kind === 'poll' && content.isClosed;
    const isLeftOut = isFull && (receipt === undefined || receipt.isRemoved === true);
    const mayAnswer = !isClosed && !isLeftOut;
    const replies = this.#draft.replies ?? client.answer.replies;
    const isRenamed = client.delivery !== 'none' && this.#name !== client.answer.name;
    const maySubmit = mayAnswer && (content.kind === 'poll' || isRenamed);
    const submit = (event: Event): void => {
      event.preventDefault();
      if (maySubmit) void this.#submit(name => client.reply(name, replies));
    };
    const typed = ({ currentTarget }: Event): void => {
      const field = currentTarget as HTMLInputElement;
      field.setCustomValidity('');
      this.#edit({ name: field.value });
    };
    return html`<form novalidate aria-busy=${this.#sending === 'busy'} @submit=${submit}>
        ${peopleOf(client, !isClosed && !isFull, person => this.#choose(person))}
        ${
          mayAnswer
            ? html`<label for="name">${words.name}</label>
                <input
                  id="name"
                  type="text"
                  dir="auto"
                  required
                  autocomplete="name"
                  aria-describedby="seen"
                  maxlength=${guestLimits.nameLength}
                  .value=${live(this.#name)}
                  @input=${typed}
                />
                <p id="seen" class="quiet">${showsNames ? words.namesShown : words.namesHidden}</p>`
            : html`<p><strong>${isClosed ? words.closed : words.full}</strong></p>`
        }
        ${
          content.kind === 'poll'
            ? pollOf(
                content,
                replies,
                client.delivery === 'received',
                mayAnswer ? next => this.#edit({ replies: next }) : undefined,
              )
            : sheetOf(content, client, {
                book: mayAnswer
                  ? (item, place) => void this.#submit(name => client.book(name, item, place))
                  : undefined,
                cancel: request => this.#takeBack(name => client.cancel(name, request)),
              })
        }
        <div class="actions">
          ${maySubmit ? html`<button class="primary">${words.send}</button>` : nothing}
          ${
            mayAnswer && Object.keys(client.answer.replies).length > 0
              ? html`<button type="button" @click=${() => this.#takeBack(name => client.reply(name, {}))}>
                  ${words.withdraw}
                </button>`
              : nothing
          }
        </div>
        <div role="status">${this.#delivery(content, mayAnswer)}</div>
      </form>
      ${client.delivery === 'none' ? nothing : this.#personalLink()}`;
  }

  #delivery({ kind }: PollContent | SheetContent, mayAnswer: boolean): unknown {
    const { delivery, person, view } = this.#client;
    // Until a member has seen it, it may be part of a closed poll's last intake.
    const isSeen = view?.read.some(mark => person.sent?.part.startsWith(mark)) === true;
    if (this.#sending === 'refused') return html`<p class="problem">${words.tooMany}</p>`;
    if (delivery === 'none') return nothing;
    if (!mayAnswer && ((delivery === 'sent' && isSeen) || delivery === 'unsent'))
      return stateLine('uncounted');
    // In a sheet each request has a line of its own.
    if (kind === 'sheet')
      return delivery === 'removed' || delivery === 'unsent' ? stateLine(delivery) : nothing;
    if (mayAnswer && this.#draft.replies !== undefined) return stateLine('changed');
    return stateLine(delivery === 'received' ? 'counted' : delivery);
  }

  #personalLink(): TemplateResult {
    const { href } = new URL(`#${this.#client.personalFragment}`, location.href);
    const copy = async (): Promise<void> => {
      // If the browser refuses, the link is selected for copying by hand.
      this.#root.querySelector<HTMLInputElement>('#personal')?.select();
      this.#isCopied = await navigator.clipboard.writeText(href).then(
        () => true,
        () => false,
      );
      this.render();
    };
    return html`<section>
      <label for="personal">${words.personal}</label>
      <p class="quiet">${words.personalHelp}</p>
      <div class="row">
        <input id="personal" type="text" readonly .value=${href} />
        <button type="button" @click=${copy}>${this.#isCopied ? words.copied : words.copy}</button>
      </div>
    </section>`;
  }
}
