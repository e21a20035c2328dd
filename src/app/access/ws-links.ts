/** In the Share dialog, below the link: the active links, and a button that revokes them all. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import type { EditingLink } from '../../space/access/api.ts';
import type { PeopleSession, SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import type { SessionView } from '../session/session-controller.ts';
import { AccessController } from './access-controller.ts';
import { namesOf } from './names.ts';
import { strings as all } from './strings.ts';
import { styles } from './ws-links.styles.ts';

import { nameOf } from '../../ui/names.ts';
import { notices, strings as noticeStrings } from './notice-strings.ts';

const strings = all.links;
/** An unrestricted space has one link, and no record of who used it. */
const onlyLink: EditingLink = { deviceId: undefined, wallMs: 0, entered: [] };

@customElement('ws-links')
export class WsLinks extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session:
    | (PeopleSession & Pick<SpaceSession, 'awaitedSince' | 'locks'>)
    | undefined;
  @property({ attribute: false }) view: SessionView | undefined;
  readonly #access = new AccessController(this);

  protected override willUpdate(): void {
    this.#access.follow(this.session);
  }

  #link(session: PeopleSession, { deviceId, wallMs, entered }: EditingLink): TemplateResult {
    const [maker] = deviceId === undefined ? [] : namesOf(session, [deviceId]);
    const unused = maker === undefined ? strings.canEdit : strings.unused;
    return html`<li>
      <p>
        ${maker === undefined ? strings.first : deviceId === session.deviceId ? strings.madeByYou(wallMs) : strings.madeBy(maker, wallMs)}
      </p>
      <p class="line">${entered.length === 0 ? unused : strings.usedBy(namesOf(session, entered))}</p>
    </li>`;
  }

  override render(): TemplateResult | typeof nothing {
    const { session } = this;
    const state = this.#access.locks?.state;
    if (session === undefined || state?.role !== 'writer') return nothing;
    if (state.leftOut !== undefined || session.awaitedSince !== undefined) return nothing;
    const { lock, links } = state;
    return html`<details ?open=${lock?.isSeveral}>
      <summary>${strings.title}</summary>
      <ul>
        ${(lock === undefined ? [onlyLink] : links).map(link => this.#link(session, link))}
      </ul>
      ${lock === undefined ? nothing : html`<p class="line">${strings.reading}</p>`}
      ${
        state.declined?.canAccept === true
          ? html`<p class="renew">
              ${notices.declined(nameOf(state.declined.name), false)[0]}
              <button type="button" class="button" @click=${() => this.#access.locks?.answer(true)}>
                ${noticeStrings.acceptLate(nameOf(state.declined.name))}
              </button>
            </p>`
          : nothing
      }
      <p class="renew">
        ${strings.wrongHands}
        <button type="button" class="button" @click=${() => tell(this, 'lock-asked', { type: 'renew' })}>
          ${strings.renew}
        </button>
      </p>
    </details>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-links': WsLinks;
  }
}
