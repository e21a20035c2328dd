/** What every guest page has: the title, the view's age, the guest's name, and how far their answer has come. */
import { html, nothing, render, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { cleanGuestName } from '../answer.ts';
import type { GuestClient } from '../client.ts';
import type { Draft } from '../draft.ts';
import { guestLimits } from '../limits.ts';
import type { PollContent, SheetContent, Slot, View } from '../view.ts';
import { askBeforeBooking, askBeforeCancelling } from './booking-questions.ts';
import { ageOf, titleOf } from './dates.ts';
import { ownBookings, requestState } from './own-bookings.ts';
import { descriptionOf, pageOf } from './page.ts';
import { PersonalLinks } from './personal-links.ts';
import { pollNewsOf, pollOf } from './poll.ts';
import { sheetOf } from './sheet.ts';
import { isFor } from './slots.ts';
import { stateLine } from './state-line.ts';
import { words } from './words.ts';
import type { GuestPerson, ShownRequest } from '../person.ts';
import { hrefInApp } from './member.ts';
import { askName, askWhoIsMeant, nameOf, peopleOf } from './people.ts';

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
  #draft: Draft | undefined;
  #sending: 'idle' | 'busy' | 'refused' | 'empty' = 'idle';
  readonly #links: PersonalLinks;
  /** The slot that was last requested while the own bookings were out of sight. */
  #justAsked: Slot | undefined;
  /** `href`: of the document in the app, if this browser is a member's. */
  #member: { readonly href: string | undefined; answersForOthers: boolean } | undefined;

  constructor(root: HTMLElement, client: GuestClient, answered: () => void) {
    this.#root = root;
    this.#client = client;
    this.#answered = answered;
    this.#links = new PersonalLinks(client, () => this.render());
  }

  render(): void {
    const { view, state, failure } = this.#client;
    if (view === undefined) {
      showMessage(
        this.#root,
        failure ? words().unreachable : words().link[state === 'open' ? 'loading' : state],
      );
      return;
    }
    const { content } = view;
    const title = view.title || words().untitled;
    const isFull = failure?.endsWith('-full') === true;
    document.title = title;
    this.#draft ??= this.#client.restoreDraft();
    const formTop = this.#formTop;
    render(
      html`${content.kind === 'page' ? nothing : html`<h1 dir="auto">${title}</h1>`}
        <p class="quiet">
          ${words().updated(ageOf(content.kind === 'page' ? content.atMs : view.atMs))}
          ${this.#client.waiting > 0 ? words().waiting(this.#client.waiting) : nothing}
        </p>
        <div role="alert">
          ${failure && html`<p class="problem">${isFull ? words().hostFull : words().unreachable}</p>`}
        </div>
        ${content.kind === 'page' ? pageOf(title, content.nodes) : content.kind === 'paused' ? html`<p>${words().paused}</p>` : this.#answering(view, content)}
        <footer class="quiet">${words().footer}</footer>`,
      this.#root,
    );
    // The own bookings grow above the form. Not every browser keeps the times under the finger.
    if (formTop < 0) scrollBy(0, this.#formTop - formTop);
  }
  get #formTop(): number {
    return this.#root.querySelector('form')?.getBoundingClientRect().top ?? 0;
  }

  get #name(): string {
    return this.#draft?.name ?? this.#client.answer.name;
  }

  /** Shows the person whom the name in the field means. Undefined if it is missing, or the guest goes back. */
  async #confirmName(): Promise<string | undefined> {
    const client = this.#client;
    const name = this.#name;
    const field = this.#root.querySelector<HTMLInputElement>('#name');
    field?.setCustomValidity(cleanGuestName(name) === '' ? words().nameNeeded : '');
    if (this.#sending === 'busy' || field?.reportValidity() === false) return undefined;
    const meant = client.isOtherName(name) ? await askWhoIsMeant(client, name) : client.person;
    client.person = meant ?? client.person;
    return meant && name;
  }
  /** Without `replies` it changes only the name. */
  async #submit(replies: Draft['replies']): Promise<void> {
    const client = this.#client;
    const name = await this.#confirmName();
    if (name !== undefined) await this.#send(() => client.reply(name, replies ?? client.answer.replies));
  }
  async #book(content: SheetContent, slot: Slot, place: number): Promise<void> {
    const name = await this.#confirmName();
    if (name === undefined) return;
    const reply = await askBeforeBooking(this.#client, content, name, slot);
    if (reply === undefined) return;
    this.#justAsked = this.#formTop < 0 ? slot : undefined;
    await this.#send(() => this.#client.book(name, slot.id, place, { text: reply, isShared: false }));
  }
  async #cancel(person: GuestPerson, request: ShownRequest, title: string): Promise<void> {
    if (await askBeforeCancelling(nameOf(this.#client, person), title))
      await this.#takeBack(person, name => this.#client.cancel(name, request, person));
  }
  /** Under that person's own name, whatever is in the field. A browser forgets names when a link ends. */
  async #takeBack(person: GuestPerson, act: (name: string) => Promise<boolean>): Promise<void> {
    const name = person.answer.name || (await askName());
    if (name !== undefined) await this.#send(() => act(name));
  }
  async #send(act: () => Promise<boolean>): Promise<void> {
    if (this.#sending === 'busy') return;
    const draft = this.#draft;
    this.#sending = 'busy';
    this.render();
    const isTaken = await act();
    this.#sending = isTaken ? 'idle' : 'refused';
    // What was ticked meanwhile is now a change of the new answer.
    if (isTaken) this.#setDraft(this.#draft === draft ? {} : { ...this.#draft });
    this.render();
    this.#answered();
  }
  #edit(change: Draft): void {
    this.#setDraft({ ...this.#draft, ...change });
    if (this.#sending === 'empty') this.#sending = 'idle';
    this.render();
  }
  #setDraft(draft: Draft): void {
    this.#draft = draft;
    this.#client.storeDraft(draft);
  }

  #choose(person: GuestPerson): void {
    this.#client.person = person;
    this.#setDraft({});
    this.#justAsked = undefined;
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
    return html`${titleWas && html`<p class="problem">${words().changed(titleWas, view.title)}</p>`}
      <div aria-live="polite">
        ${content.kind === 'poll' ? pollNewsOf(view, content, person.receipt) : ownBookings(this.#client, view, content, this.#links, (...request) => void this.#cancel(...request))}
      </div>
      ${content.description && descriptionOf(content.description)}
      ${member.href && html`<p class="card">${words().member} <a href=${member.href}>${words().openInApp}</a></p>`}
      ${member.href && !member.answersForOthers ? html`<button type="button" @click=${forOthers}>${words().someoneElse}</button>` : this.#form(view, content)}`;
  }

  #form({ showsNames, isFull }: View, content: PollContent | SheetContent): TemplateResult {
    const client = this.#client;
    const { receipt } = client.person;
    const isClosed = content.isClosed === true;
    const isLeftOut = isFull && (receipt === undefined || receipt.isRemoved === true);
    const mayAnswer = !isClosed && !isLeftOut;
    const limit = client.person.isOutOfChanges
      ? words().outOfChanges
      : client.exhausted && words().exhausted[client.exhausted];
    const replies = this.#draft?.replies ?? client.answer.replies;
    const isRenamed = client.delivery !== 'none' && this.#name !== client.answer.name;
    const maySubmit = mayAnswer && !client.person.isOutOfChanges && (content.kind === 'poll' || isRenamed);
    const submit = (event: Event): void => {
      event.preventDefault();
      if (content.kind === 'poll' && !content.items.some(({ id }) => id in replies)) {
        this.#sending = 'empty';
        this.render();
      } else if (maySubmit) void this.#submit(content.kind === 'poll' ? replies : undefined);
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
            ? html`<label for="name">${words().name}</label>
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
                <p id="seen" class="quiet">${showsNames ? words().namesShown : words().namesHidden}</p>`
            : html`<p>
                <strong
                  >${isClosed ? (content.kind === 'poll' ? words().closed : words().signUpClosed) : words().full}</strong
                >
              </p>`
        }
        ${mayAnswer && limit ? html`<p><strong>${limit}</strong></p>` : nothing}
        ${
          content.kind === 'poll'
            ? pollOf(
                content,
                replies,
                client.delivery === 'received',
                mayAnswer && !limit ? next => this.#edit({ replies: next }) : undefined,
              )
            : sheetOf(
                content,
                client,
                mayAnswer && !limit ? (slot, place) => void this.#book(content, slot, place) : undefined,
              )
        }
        <div class="bar">
          <div role="status">${this.#delivery(content, mayAnswer)}</div>
          <div class="actions">
            ${maySubmit ? html`<button class="primary">${words().send}</button>` : nothing}
            ${
              mayAnswer && content.kind === 'poll' && Object.keys(client.answer.replies).length > 0
                ? html`<button
                    type="button"
                    @click=${() => this.#takeBack(client.person, name => client.reply(name, {}))}
                  >
                    ${words().withdraw}
                  </button>`
                : nothing
            }
          </div>
        </div>
      </form>
      ${client.delivery === 'none' || content.kind === 'sheet' ? nothing : this.#links.section(client.person)}`;
  }

  #delivery({ kind }: PollContent | SheetContent, mayAnswer: boolean): unknown {
    const { delivery, person, view } = this.#client;
    // Until a member has seen it, it may be part of a closed poll's last intake.
    const isSeen = view?.read.some(mark => person.sent?.part.startsWith(mark)) === true;
    if (this.#sending === 'refused')
      return html`<p class="problem">
        ${this.#client.isSignUpClosed ? words().signUpClosed : words().tooMany}
      </p>`;
    if (this.#sending === 'empty') return html`<p class="problem">${words().choiceNeeded}</p>`;
    if (mayAnswer && this.#draft?.replies !== undefined) return stateLine('changed');
    if (delivery === 'none') return nothing;
    if (
      !mayAnswer &&
      !this.#client.isSignUpClosed &&
      ((delivery === 'sent' && isSeen) || delivery === 'unsent')
    )
      return stateLine('uncounted');
    if (kind === 'poll') return stateLine(delivery === 'received' ? 'counted' : delivery);
    if (delivery === 'removed' || delivery === 'unsent') return stateLine(delivery);
    const slot = this.#justAsked;
    const request = slot && person.requests.findLast(one => isFor(one, slot));
    return (
      view &&
      request &&
      html`<p class="quiet"><bdi>${person.answer.name}</bdi>: ${titleOf(slot)}</p>
        ${requestState(view, person, request)}`
    );
  }
}
