/**
 * In the Share dialog, above the link: the choice between an editing and a reading link. If there is no such
 * link, it explains why and what to do. In a restricted space an editing link is created only when somebody
 * chooses it.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import type { Locks } from '../../space/access/api.ts';
import { nameOf } from '../../ui/names.ts';
import { strings as sharing } from '../sharing/strings.ts';
import type { PeopleSession, SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import type { SessionView } from '../session/session-controller.ts';
import { AccessController } from './access-controller.ts';
import { knownName } from './names.ts';
import { rotateKey } from './rotate-key.ts';
import { strings as all } from './strings.ts';
import { styles } from './ws-access.styles.ts';
import { isAdmin } from './admins.ts';
import { errorText } from '../status/error-strings.ts';
import { strings as newLock } from './rotation-strings.ts';

const strings = all.access;

type LinkKind = 'edit' | 'read';

@customElement('ws-access')
export class WsAccess extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) view: SessionView | undefined;
  /** Changes each time that Share opens. */
  @property({ attribute: false }) opened = 0;
  /** False while a guest link is chosen in Share. Choosing a kind here chooses the whole space. */
  @property({ attribute: false }) isChosen = true;
  @state() private kind: LinkKind = 'edit';
  @state() private isRotating = false;
  @state() private failure: TemplateResult | string = '';
  readonly #access = new AccessController(this);
  /** Empty: there is none of this kind. */
  #link = '';
  #reading: { readonly key: string | undefined; readonly link: string } | undefined;

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { session } = this;
    if (session === undefined) return;
    this.#access.follow(session, changed.has('opened'));
    if (changed.has('opened')) {
      this.kind = session.isReader ? 'read' : 'edit';
      this.failure = '';
    }
    const { locks: access } = this.#access;
    const isOwn = this.kind === (session.isReader ? 'read' : 'edit');
    if (this.#isUnchosen) this.#link = '';
    else if (access === undefined) this.#link = isOwn ? session.shareLink() : '';
    else this.#link = this.kind === 'edit' ? (access.link('edit') ?? '') : this.#readingLink(access);
  }
  /** Asking for it closes the past, so that happens once for each choice, and again only under another key. */
  #readingLink(access: Locks): string {
    const key = this.session?.replica.gate?.keyHash.join();
    const isSeveral = access.state.lock?.isSeveral;
    if (this.#reading === undefined || this.#reading.link === '' || this.#reading.key !== key || isSeveral)
      this.#reading = { key, link: access.link('read') ?? '' };
    return this.#reading.link;
  }
  get #isUnchosen(): boolean {
    return this.kind === 'edit' && this.session?.lockState()?.hasEditLink === false;
  }
  async #choose(session: Pick<SpaceSession, 'locks'>, kind: LinkKind): Promise<void> {
    this.kind = kind;
    this.#reading = undefined;
    tell(this, 'access-pressed');
    if (!this.#isUnchosen) return;
    (this.#access.locks ?? (await session.locks())).link('edit');
    this.requestUpdate();
  }
  protected override updated(): void {
    const meaning = this.kind === 'edit' ? sharing.meaning : strings.reading;
    tell(this, 'link-chosen', { link: this.#link, kind: this.kind, meaning });
  }

  async #allowReading(session: PeopleSession, access: Locks): Promise<void> {
    if (this.isRotating) return;
    this.isRotating = true;
    this.failure = '';
    try {
      const stay = (await access.candidates()).map(({ deviceId }) => deviceId);
      const refusal = await rotateKey(session, access, { stay, keepsLink: true });
      if (refusal !== undefined) this.failure = all.refused[refusal];
    } catch (error) {
      console.error(error);
      this.failure = errorText(error);
    }
    this.isRotating = false;
  }

  #why(session: PeopleSession & Pick<SpaceSession, 'awaitedSince'>): TemplateResult | typeof nothing {
    const { locks: access, hasFailed } = this.#access;
    const says = (text: string): TemplateResult => html`<p>${text}</p>`;
    if (access === undefined) return hasFailed && this.#link === '' ? says(all.failed) : nothing;
    const { leftOut, lock, founder, role } = access.state;
    const mayRotate = isAdmin(session, access.state);
    if (leftOut !== undefined) return says(strings.leftOut(nameOf(leftOut.name)));
    if (this.#link !== '') return nothing;
    if (lock?.isSeveral === true) return says(strings.several);
    if (session.awaitedSince !== undefined || role !== 'writer') return says(strings.notYet);
    if (this.#isUnchosen) return says(strings.choose);
    if (lock?.showsHistory)
      return html`${says(mayRotate ? strings.needsNewLink : strings.askForNewLink)}
      ${
        mayRotate
          ? html`<button
              type="button"
              class="button"
              @click=${() => tell(this, 'lock-asked', { type: 'renew' })}
            >
              ${all.links.renew}
            </button>`
          : nothing
      }`;
    if (!mayRotate && founder !== undefined) return says(strings.ask(knownName(session, founder)));
    const allow = (): void => {
      if (mayRotate) void this.#allowReading(session, access);
      else tell(this, 'lock-asked', { type: 'reading' });
    };
    return html`${says(strings.needsLock)}
      <button type="button" class="button" aria-disabled=${this.isRotating} @click=${allow}>
        ${this.isRotating ? newLock.busy : mayRotate ? strings.allow : strings.allowAsOffer}
      </button>
      <p class="failure">${this.failure}</p>`;
  }

  override render(): TemplateResult | typeof nothing {
    const { session } = this;
    if (session === undefined) return nothing;
    const choice = (kind: LinkKind): TemplateResult =>
      html`<label>
        <input
          type="radio"
          name="kind"
          .checked=${live(this.isChosen && kind === this.kind && !this.#isUnchosen)}
          @change=${() => void this.#choose(session, kind)}
        />${strings[kind]}
      </label>`;
    return html`${
        session.isReader
          ? html`<p class="own">${strings.readersOwn}</p>`
          : html`<fieldset>
              <legend class="sr-only">${strings.legend}</legend>
              ${choice('edit')} ${choice('read')}
            </fieldset>`
      }
      <div class="why" aria-live="polite">${this.isChosen ? this.#why(session) : nothing}</div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-access': WsAccess;
  }
  interface HTMLElementEventMap {
    'access-pressed': CustomEvent<null>;
    /** `link` is empty if there is none. `meaning` is for a template. */
    'link-chosen': CustomEvent<{
      readonly link: string;
      readonly kind: LinkKind;
      readonly meaning: readonly unknown[];
    }>;
  }
}
