/**
 * The questions about who owns which device. One that the user starts is a dialog; one that another device
 * asks is a notice at the edge, since it may arrive while the user is typing.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import type { DeviceId } from '../../base/ids.ts';
import { tell } from '../../ui/tell.ts';
import { load } from '../chunks.ts';
import type { PersonSession } from '../session/raft-group-session.ts';
import type { PeopleSession, SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { Following } from '../../ui/following.ts';
import { nameOfDevice } from './device-name.ts';
import { nameOf } from '../../ui/names.ts';
import type { PersonQuestion } from './person-questions.ts';
import { strings } from './person-strings.ts';
import { styles } from './ws-person.styles.ts';
import { showModal } from '../../ui/back.ts';
import { holdTyping } from '../../ui/hold-typing.ts';

type About<Type extends PersonQuestion['type']> = Extract<PersonQuestion, { type: Type }>;

@customElement('ws-person')
export class WsPerson extends LitElement {
  static override styles = [base, dialogStyles, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @state() private question: PersonQuestion | undefined;
  /** We have asked that device, and are waiting for its answer. */
  @state() private waits = false;
  @query('dialog') private dialog!: HTMLDialogElement | null;
  readonly #following = new Following<SpaceSession>(this, ({ group }) =>
    group.subscribe(() => this.requestUpdate()),
  );

  protected override willUpdate(): void {
    if (this.session !== undefined) this.#following.follow(this.session);
  }

  async ask(question: PersonQuestion): Promise<void> {
    if (question.type === 'release' && this.#isOurs(question)) {
      await this.#release(question);
      return;
    }
    this.question = question;
    this.waits = false;
    await this.updateComplete;
    showModal(this.dialog);
  }

  /** No confirmation is needed for the user's own booking. */
  #isOurs({ bookings: [booking] }: About<'release'>): boolean {
    return this.session?.group.persons?.ours.some(device => booking?.name.startsWith(device)) === true;
  }
  /** Releases the chosen one of several bookings. */
  async #release(
    { bookings, withdraw }: About<'release'>,
    chosen?: FormDataEntryValue | null,
  ): Promise<void> {
    const requestId = (bookings.find(({ name }) => name === chosen) ?? bookings[0])?.name;
    if (requestId === undefined) return;
    const { session } = this;
    const persons = await session?.group.loadPersons();
    const release = await persons?.release(requestId, session?.profile().name ?? '');
    withdraw(requestId, release);
  }

  async #answer(event: SubmitEvent): Promise<void> {
    const { question, session } = this;
    event.preventDefault();
    const isMeant = (event.submitter as HTMLButtonElement | null)?.value === 'yes';
    const request = new FormData(event.currentTarget as HTMLFormElement).get('wish');
    const isAsking = isMeant && question?.type === 'same';
    if (!isAsking) this.dialog?.close();
    if (!isMeant || question === undefined) return;
    if (question.type === 'release') {
      await this.#release(question, request);
      return;
    }
    this.waits = isAsking;
    // Removing it from its person waits for the Raft group, whose vote may have been on that very device.
    if (!isAsking) void this.#askToRemove(question);
    const persons = await session?.group.loadPersons();
    await (isAsking ? persons?.ask(question.device) : persons?.takeOut(question.device));
  }
  async #askToRemove({ device, name }: { device: DeviceId; name: string }): Promise<void> {
    await holdTyping(load.accessScreens());
    tell(this, 'lock-asked', { type: 'remove', device, name, isLost: true });
  }

  override render(): TemplateResult {
    const { question, session } = this;
    const persons = session?.group.persons;
    return html`${question === undefined ? nothing : this.#dialog(question)}
    ${session === undefined || persons?.asker === undefined ? nothing : this.#asked(session, persons)}`;
  }

  #dialog(question: PersonQuestion): TemplateResult {
    const [title, body, no, yes] = this.#texts(question);
    return html`<dialog aria-labelledby="title" @close=${() => (this.question = undefined)}>
      <h2 id="title">${title}</h2>
      <form @submit=${(event: SubmitEvent) => void this.#answer(event)}>
        ${body}
        <div class="choices">
          <button class="button" value="no">${no}</button>
          ${yes === undefined ? nothing : html`<button class="button primary" value="yes">${yes}</button>`}
        </div>
      </form>
    </dialog>`;
  }

  #texts(
    question: PersonQuestion,
  ): readonly [title: string, body: TemplateResult, no: string, yes: string | undefined] {
    switch (question.type) {
      case 'same': {
        const { same } = strings;
        const title = same.title(question.name);
        const group = this.session?.group;
        if (group?.persons?.ours.includes(question.device) === true)
          return [title, html`<p role="status">${same.confirmed}</p>`, same.close, undefined];
        if (!this.waits) return [title, html`<p>${same.about}</p>`, same.no, same.yes];
        return [title, html`<p role="status">${same.next}</p>`, same.close, undefined];
      }
      case 'lost': {
        const isOurs = this.session?.group.persons?.ours.includes(question.device) === true;
        const about = strings.lost.about(isOurs ? undefined : question.name);
        return [strings.lost.title, html`<p>${about}</p>`, strings.lost.keep, strings.lost.yes];
      }
      case 'release':
        return [
          strings.release.title(question.title),
          html`<p>${strings.release.about}</p>
            ${bookingsOf(question)}`,
          strings.release.keep,
          strings.release.yes,
        ];
    }
  }

  #asked(session: PeopleSession, persons: PersonSession): TemplateResult {
    const name = nameOf((persons.asker && nameOfDevice(session, persons.asker)) ?? '');
    const { asked } = strings;
    return html`<section class="asked" aria-label=${asked.label}>
      <p role="status">${asked.says(name)}</p>
      <div class="choices">
        <button type="button" class="button" @click=${() => void persons.answer(false)}>${asked.no}</button>
        <button type="button" class="button primary" @click=${() => void persons.answer(true)}>
          ${asked.yes}
        </button>
      </div>
    </section>`;
  }
}

/** With several bookings, the user chooses one. */
function bookingsOf({ bookings }: About<'release'>): TemplateResult | typeof nothing {
  if (bookings.length < 2) return nothing;
  return html`<fieldset>
    <legend class="sr-only">${strings.release.which}</legend>
    ${bookings.map(
      ({ name, place, who }, n) =>
        html`<label
          ><input
            type="radio"
            name="wish"
            value=${name}
            ?checked=${n === 0}
          />${strings.release.place(place, who)}</label
        >`,
    )}
  </fieldset>`;
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-person': WsPerson;
  }
}
