/**
 * The one place that asks for a name: once the space has somebody else in it, or after a person's first edit, vote or
 * booking. It stands below the document, so that nothing moves under a finger, and it never takes the focus.
 */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { nameLengthMax } from '../../base/limits.ts';
import { base } from '../../ui/base.styles.ts';
import { Following } from '../../ui/following.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { nameOf } from '../../ui/names.ts';
import { tell } from '../../ui/tell.ts';
import { isPersonalBatch } from '../../workspace/changes/personal-batch.ts';
import { frameStrings } from '../session/frame-strings.ts';
import type { DocumentsSession, PeopleSession, SpaceSession } from '../session/space-session.ts';
import { isDrawnName } from './first-profile.ts';
import { strings } from './strings.ts';

/** A device has one name for all its spaces. */
const skippedKey = 'peerloom-name-skipped';

const styles = css`
  form {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: center;
    gap: 8px 24px;
    padding: 10px 16px;
    border-top: 1px solid var(--line);
    background: var(--thread-soft);
    line-height: 20px;
  }
  b,
  small {
    display: block;
  }
  b {
    font-weight: 600;
  }
  small {
    color: var(--ink-2);
    font-size: 13px;
  }
  div {
    display: flex;
    flex: 0 1 380px;
    gap: 8px;
    min-width: 0;
  }
  input {
    flex: 1;
    width: 0;
    padding: 0 10px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--sheet);
    font-size: 16px;
  }
  input::placeholder {
    color: var(--ink-3);
    opacity: 1;
  }
  @media (max-width: 699px) {
    label,
    div {
      flex: 1 1 100%;
    }
  }
`;

@customElement('ws-name-prompt')
export class WsNamePrompt extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @state() private isShown = false;
  #hasEdited = false;
  /** How many of this tab's batches have been searched for an edit. Undefined: those from before it opened. */
  #searched: number | undefined;
  readonly #following = new Following<SpaceSession>(this, session =>
    session.subscribe(() => this.#check(session)),
  );

  protected override willUpdate(): void {
    if (this.session !== undefined && this.#following.follow(this.session)) this.#check(this.session);
  }

  #check(session: DocumentsSession & Pick<SpaceSession, 'profile' | 'status'>): void {
    const isWanted = isDrawnName(session.profile().name) && storedPreference(skippedKey) === undefined;
    this.isShown = isWanted && (session.status().devices.length > 0 || this.#findEdit(session));
  }

  #findEdit({ replica, opening, deviceId }: DocumentsSession): boolean {
    if (this.#hasEdited) return true;
    const { delivered, replicaId, clock } = replica;
    const ownLength = clock.get(replicaId) ?? 0;
    let unsearched = ownLength - (this.#searched ?? opening.clock.get(replicaId) ?? 0);
    this.#searched = ownLength;
    for (let at = delivered.length - 1; unsearched > 0 && !this.#hasEdited; at--) {
      const batch = delivered.at(at);
      if (batch === undefined || at < 0) break;
      if (batch.replicaId !== replicaId) continue;
      unsearched--;
      this.#hasEdited = isPersonalBatch(batch, deviceId);
    }
    return this.#hasEdited;
  }

  #save(event: SubmitEvent, session: PeopleSession): void {
    event.preventDefault();
    const name = this.renderRoot.querySelector('input')?.value.trim() ?? '';
    tell(this, 'profile-changed', { ...session.profile(), name });
    this.#leave();
  }
  #skip(): void {
    keepChoice(skippedKey, 'yes');
    this.#leave();
  }
  #leave(): void {
    this.isShown = false;
    tell(this, 'name-prompt-left');
  }

  override render(): TemplateResult | typeof nothing {
    const { session } = this;
    if (session === undefined || !this.isShown) return nothing;
    const { title, without, save, skip } = strings.namePrompt;
    return html`<form aria-label=${title} @submit=${(event: SubmitEvent) => this.#save(event, session)}>
      <label for="name"><b>${title}</b> <small>${without(nameOf(session.profile().name))}</small></label>
      <div>
        <input
          id="name"
          required
          pattern=".*\\S.*"
          dir="auto"
          autocomplete="nickname"
          maxlength=${nameLengthMax}
          placeholder=${frameStrings.yourName}
        />
        <button class="button primary">${save}</button>
        <button type="button" class="button quiet" @click=${() => this.#skip()}>${skip}</button>
      </div>
    </form>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-name-prompt': WsNamePrompt;
  }
  interface HTMLElementEventMap {
    /** The control that had the focus is gone. */
    'name-prompt-left': CustomEvent<null>;
  }
}
