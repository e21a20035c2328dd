/** The guests' page: its parts in their order, and what a guest does with them. */
import { html, nothing, render, type TemplateResult } from 'lit';
import { hostLinks } from '../../ui/host-links.ts';
import { pageLanguage } from '../../ui/language.ts';
import { cleanGuestName } from '../../services/guest-links/answer.ts';
import type { MailboxFailure } from '../../services/mailbox/ports.ts';
import type { GuestClient } from '../client.ts';
import type { Draft } from '../draft.ts';
import type { GuestPerson } from '../person.ts';
import type { PollContent, SheetContent, Slot, View } from '../../services/guest-links/view.ts';
import { isOnWaitingList } from '../person.ts';
import { askBeforeBooking, askBeforeCancelling, askForReply } from './booking-questions.ts';
import { calendarButton } from './calendar-button.ts';
import { ageOf, titleOf } from './dates.ts';
import { DayPicker } from './day-picker.ts';
import { headerOf } from './header.ts';
import { languageChoice } from './language.ts';
import { hrefInApp } from './member.ts';
import { isAtLimit, offersOf, type Offer } from './offers.ts';
import { outlookOf, ownBookings, showBooking, titleOfBooking, type Booking } from './own-bookings.ts';
import { pageOf } from './page.ts';
import { askName, askWhoIsMeant, nameField, nameOf, peopleOf } from './people.ts';
import { keepLinks, storageRisk } from './personal-links.ts';
import { pollNewsOf, pollOf } from './poll.ts';
import { sheetOf } from './sheet.ts';
import { isFor } from './slots.ts';
import { stateLine, stateOf } from './state-line.ts';
import { strings } from './strings.ts';

function hostLine(): TemplateResult | typeof nothing {
  const links = hostLinks(strings().host);
  return links.length === 0 ? nothing : html`<p class="host">${links}</p>`;
}

export function showMessage(root: HTMLElement, message: string): void {
  document.title = 'Peerloom';
  document.documentElement.classList.remove('system-fonts');
  render(
    html`${headerOf('Peerloom', undefined)}
      <div class="body">
        <p role="status">${message}</p>
        ${hostLine()}
      </div>`,
    root,
  );
}

const failureText = (failure: MailboxFailure): string =>
  failure === 'must-update' ? strings().link.newer : strings().unreachable;

export class GuestScreen {
  readonly #root: HTMLElement;
  readonly #client: GuestClient;
  readonly #answered: () => void;
  readonly #days = new DayPicker(() => this.render());
  /** What is typed or ticked in a poll, and not sent yet. */
  #draft: Draft | undefined;
  #sending: 'idle' | 'busy' | 'refused' | 'empty' = 'idle';
  /** The slot that was last requested while the own bookings were scrolled away. */
  #justAsked: Slot | undefined;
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
      showMessage(
        this.#root,
        failure && failure !== 'blocked'
          ? failureText(failure)
          : strings().link[state === 'open' ? 'loading' : state],
      );
      return;
    }
    const { content, invitation } = view;
    const title = view.title || strings().untitled;
    document.title = title;
    this.#draft ??= this.#client.restoreDraft();
    const offerTop = this.#offerTop;
    render(
      html`${content.kind === 'page' ? nothing : headerOf(title, invitation, 'items' in content ? content.description : '')}
        <div class="body" aria-busy=${this.#sending === 'busy'}>
          <div role="alert">
            ${this.#problems(view).map(problem => html`<p class="problem">${problem}</p>`)}
          </div>
          ${content.kind === 'page' ? pageOf(title, content.nodes) : content.kind === 'paused' ? html`<p>${strings().paused}</p>` : this.#answering(view, content)}
        </div>
        ${this.#footer(view)}`,
      this.#root,
    );
    // The own bookings grow above the times. Not every browser keeps those under the finger.
    if (offerTop < 0) scrollBy(0, this.#offerTop - offerTop);
  }
  get #offerTop(): number {
    return this.#root.querySelector('.offer')?.getBoundingClientRect().top ?? 0;
  }

  // ── What a guest does ──────────────────────────────────────────────────────────────────────────

  /** Shows the person whom `name` means. False if the guest goes back. */
  async #confirmName(name: string): Promise<boolean> {
    const client = this.#client;
    const meant = client.isOtherName(name) ? await askWhoIsMeant(client, name) : client.person;
    client.person = meant ?? client.person;
    return meant !== undefined;
  }
  async #vote(name: string, replies: NonNullable<Draft['replies']>): Promise<void> {
    const field = this.#root.querySelector<HTMLInputElement>('#name');
    field?.setCustomValidity(cleanGuestName(name) === '' ? strings().nameNeeded : '');
    if (this.#sending === 'busy' || field?.reportValidity() === false) return;
    if (await this.#confirmName(name)) await this.#send(() => this.#client.reply(name, replies));
  }
  /** A tap on a slot. */
  async #open(view: View, content: SheetContent, offer: Offer): Promise<void> {
    const client = this.#client;
    const { slot, own, action } = offer;
    const request = own.at(-1);
    if (action === undefined) {
      if (request) await this.#showBooking(view, { person: client.person, request, slot });
      return;
    }
    // The dialog needs the name and the places of a request that is still on its way.
    if (this.#sending === 'busy') return;
    const form = await askBeforeBooking(client, view, content, offer);
    if (form === undefined || !(await this.#confirmName(form.name))) return;
    const { name, place, reply } = form;
    this.#justAsked = this.#offerTop < 0 ? slot : undefined;
    await this.#send(() =>
      action === 'wait' ? client.wait(name, slot.id, reply) : client.book(name, slot.id, place, reply),
    );
  }
  async #showBooking(view: View, booking: Booking): Promise<void> {
    const client = this.#client;
    const { person, request } = booking;
    const choice = await showBooking(view, booking, slot => calendarButton(client, view, slot, person));
    if (choice === 'reply' && view.content.kind === 'sheet') {
      const reply = await askForReply(client, view.content, booking);
      if (reply) await this.#withdraw(person, name => client.changeReply(name, request, reply, person));
    }
    if (choice !== 'cancel') return;
    if (await askBeforeCancelling(nameOf(client, person), titleOfBooking(booking), isOnWaitingList(request)))
      await this.#withdraw(person, name => client.cancel(name, request, person));
  }
  async #rename(person: GuestPerson): Promise<void> {
    const name = await askName(strings().rename, person.answer.name);
    if (name !== undefined && name !== person.answer.name)
      await this.#send(() => this.#client.rename(name, person));
  }
  /** Under that person's own name, whatever is in the field. A browser with only a personal link may not know it. */
  async #withdraw(person: GuestPerson, act: (name: string) => Promise<boolean>): Promise<void> {
    const name = person.answer.name || (await askName(strings().nameNeeded));
    if (name !== undefined) await this.#send(() => act(name));
  }
  /**
   * The client sends one answer after the other, so nothing that a guest has confirmed is dropped on a slow
   * connection.
   */
  async #send(act: () => Promise<boolean>): Promise<void> {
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
    // The button that adds a person gives way to theirs.
    this.#root.querySelector<HTMLElement>('.persons [aria-pressed=true]')?.focus();
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  /** What the page knows to be wrong or doubtful. */
  #problems({ content, isFull }: View): string[] {
    const client = this.#client;
    const { failure, people, person } = client;
    const problems: string[] = [];
    if (failure?.endsWith('-full')) problems.push(strings().hostFull);
    else if (failure === 'disk' && people.some(({ delivery }) => delivery === 'unsent'))
      problems.push(strings().notSaved);
    else if (failure !== undefined) problems.push(failureText(failure));
    if (client.isHostBehind) problems.push(strings().hostBehind);
    const concerned = [person, ...people].filter(
      one => one.delivery !== 'none' || (one === person && 'items' in content && content.isClosed !== true),
    );
    if (!isFull && concerned.some(one => client.mayLackRoom(one))) problems.push(strings().mayBeFull);
    return problems;
  }

  #answering(view: View, content: PollContent | SheetContent): TemplateResult {
    const client = this.#client;
    const { people, person } = client;
    const titleWas = person.receipt?.titleWas;
    this.#member ??= { href: hrefInApp(view.subject), answersForOthers: people.length > 0 };
    const member = this.#member;
    const forOthers = (): void => {
      member.answersForOthers = true;
      this.#choose(person);
    };
    const news =
      content.kind === 'poll'
        ? pollNewsOf(client, view, content)
        : ownBookings(
            client,
            view,
            content,
            booking => void this.#showBooking(view, booking),
            one => void this.#rename(one),
          );
    const offer = (): TemplateResult =>
      html`${peopleOf(client, content.isClosed !== true && !view.isFull, one => this.#choose(one))}
      ${content.kind === 'poll' ? this.#poll(view, content) : this.#sheet(view, content)}`;
    // Where the link is a guest's only way back, it must not wait at the end of a long page.
    return html`${titleWas && html`<p class="problem">${strings().changed(titleWas, view.title)}</p>`}
      <div aria-live="polite">${news}</div>
      ${storageRisk() && keepLinks(client)}
      ${
        member.href &&
        html`<p class="note">
          <span>${strings().member} <a href=${member.href}>${strings().openInApp}</a></span>
        </p>`
      }
      ${member.href && !member.answersForOthers ? html`<button type="button" @click=${forOthers}>${strings().someoneElse}</button>` : offer()}`;
  }

  /** Why the shown person can add nothing to their answer. Undefined if they can. */
  #obstacleIn(content: PollContent | SheetContent): string | undefined {
    const { exhausted, person } = this.#client;
    if (content.isClosed === true) return content.kind === 'poll' ? strings().closed : strings().signUpClosed;
    if (this.#isShutOut(content)) return strings().full;
    if (person.isOutOfChanges) return strings().outOfChanges;
    if (exhausted) return strings().exhausted[exhausted];
    return content.kind === 'sheet' && isAtLimit(content, this.#client)
      ? strings().limit(content.limit)
      : undefined;
  }

  #sheet(view: View, content: SheetContent): TemplateResult {
    const obstacle = this.#obstacleIn(content);
    const offers = offersOf(content, this.#client, obstacle === undefined);
    return html`<div class="offer">
        ${sheetOf(content, offers, this.#days, obstacle, offer => void this.#open(view, content, offer))}
      </div>
      <div class="bar"><div role="status">${this.#delivery(view, content)}</div></div>`;
  }

  #poll(view: View, content: PollContent): TemplateResult {
    const client = this.#client;
    const obstacle = this.#obstacleIn(content);
    const name = this.#draft?.name ?? client.answer.name;
    const closedAnswer = this.#isUncounted(view, content) ? client.person.received : client.answer;
    const replies = content.isClosed ? closedAnswer.replies : (this.#draft?.replies ?? client.answer.replies);
    const submit = (event: Event): void => {
      event.preventDefault();
      if (content.items.some(({ id }) => id in replies)) void this.#vote(name, replies);
      else {
        this.#sending = 'empty';
        this.render();
      }
    };
    const withdraw = (): Promise<void> => this.#withdraw(client.person, own => client.reply(own, {}));
    const mayWithdraw = !this.#isShutOut(content) && Object.keys(client.answer.replies).length > 0;
    return html`<form class="offer" novalidate @submit=${submit}>
      ${obstacle && html`<p><b>${obstacle}</b></p>`}
      ${pollOf(content, replies, client.delivery === 'received', obstacle ? undefined : next => this.#edit({ replies: next }))}
      ${obstacle ? nothing : nameField(name, view.showsNames ? strings().namesShown : strings().namesHidden, typed => this.#edit({ name: typed }))}
      ${mayWithdraw ? html`<button type="button" class="plain" @click=${withdraw}>${strings().withdraw}</button>` : nothing}
      <div class="bar">
        <div role="status">${this.#delivery(view, content)}</div>
        ${obstacle ? nothing : html`<button class="primary">${strings().send}</button>`}
      </div>
    </form>`;
  }

  /** No answer of the shown person is ingested any more. A closed sheet still accepts cancellations. */
  #isShutOut(content: PollContent | SheetContent): boolean {
    return this.#client.person.isLeftOut || (content.kind === 'poll' && content.isClosed);
  }

  /** The shown person's latest answer will not be ingested. */
  #isUncounted(view: View, content: PollContent | SheetContent): boolean {
    const { delivery, person } = this.#client;
    // Until a member has seen it, it may be part of a closed poll's last ingested answers.
    const isSeen = view.read.some(mark => person.sent?.part.startsWith(mark));
    return this.#isShutOut(content) && ((delivery === 'sent' && isSeen) || delivery === 'unsent');
  }

  #delivery(view: View, content: PollContent | SheetContent): unknown {
    const { delivery, person, isSignUpClosed } = this.#client;
    const isShutOut = this.#isShutOut(content);
    const ticked = this.#draft?.replies;
    if (this.#sending === 'refused')
      return html`<p class="problem">${isSignUpClosed ? strings().signUpClosed : strings().tooMany}</p>`;
    if (this.#sending === 'empty') return html`<p class="problem">${strings().choiceNeeded}</p>`;
    if (this.#sending === 'busy') return html`<p>${strings().sending}</p>`;
    if (content.kind === 'poll' && !isShutOut && ticked !== undefined) {
      const count = content.items.filter(({ id }) => id in ticked).length;
      return stateLine(
        'changed',
        content.choice === 'dates' ? strings().progress(count, content.items.length) : undefined,
      );
    }
    if (delivery === 'none') return nothing;
    if (this.#isUncounted(view, content)) return stateLine('uncounted');
    if (content.kind === 'poll') return stateLine(delivery === 'received' ? 'counted' : delivery);
    if (delivery === 'removed' || delivery === 'unsent') return stateLine(delivery);
    const slot = this.#justAsked;
    const request = slot && person.requests.findLast(one => isFor(one, slot));
    return (
      request &&
      html`<p class="quiet"><bdi>${person.answer.name}</bdi>: ${titleOf(slot)}</p>
        ${stateLine(stateOf(request), outlookOf(view, person, request))}`
    );
  }

  #footer({ content, atMs }: View): TemplateResult {
    const { waiting } = this.#client;
    return html`<footer>
      ${storageRisk() ? nothing : keepLinks(this.#client)}
      <div class="about">
        <p>
          ${strings().footer} ${strings().updated(ageOf(content.kind === 'page' ? content.atMs : atMs))}
          ${waiting > 0 ? strings().waiting(waiting) : nothing}
          ${pageLanguage().language === 'en' ? nothing : strings().translation}
        </p>
        ${languageChoice(() => this.render())}
      </div>
      ${hostLine()}
    </footer>`;
  }
}
