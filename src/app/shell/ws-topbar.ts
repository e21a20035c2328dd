/** The top bar of a space: the current location, who is online, and the sync status. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query } from 'lit/decorators.js';
import type { ReplicaId } from '../../base/ids.ts';
import type { SessionView } from '../session/session-controller.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { isDoubted, isGone, type DeviceView } from '../session/devices.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { initialsAmong, nameOf } from '../../ui/names.ts';
import { icons, mark, wordmark } from '../../ui/icons.ts';
import { base, brand } from '../../ui/base.styles.ts';
import { MediaController, phone } from '../../ui/media-controller.ts';
import { tell } from '../../ui/tell.ts';
import { homeHref } from '../session/route.ts';
import { frameStrings } from '../session/frame-strings.ts';
import { styles } from './ws-topbar.styles.ts';
import '../people/ws-avatar.ts';
import '../status/ws-pill.ts';
import type { WsPill } from '../status/ws-pill.ts';

/** More would push the pill away; the rest are shown as a number. */
const avatarsMax = 4;

@customElement('ws-topbar')
export class WsTopbar extends LitElement {
  static override styles = [base, brand, styles];

  @property({ attribute: false }) view: SessionView | undefined;
  @property({ attribute: false }) session: SpaceSession | undefined;
  @property() pageTitle = '';
  /** The document's own title has been scrolled away, so the bar shows it. */
  @property({ type: Boolean }) titled = false;
  @property() spaceName = '';
  /** The path of the folders that the document is in. */
  @property() folders = '';
  @property({ type: Boolean }) railOpen = false;
  @property({ type: Boolean }) joining = false;
  /** No document of the space is shown: nobody is on it, and there is nothing to share. */
  @property({ type: Boolean }) elsewhere = false;
  @property({ type: Boolean }) peopleOpen = false;
  /** The replica whose caret this view follows. */
  @property({ attribute: false }) following: ReplicaId | undefined;

  @query('.people') private peopleButton!: HTMLButtonElement | null;
  @query('.menu') private menuButton!: HTMLButtonElement;
  @query('ws-pill') private pill!: WsPill;
  readonly #phone = new MediaController(this, phone);

  focusMenu(): void {
    this.menuButton.focus();
  }
  focusPeople(): void {
    this.peopleButton?.focus();
  }
  focusPill(): void {
    this.pill.focus();
  }

  override render(): TemplateResult | typeof nothing {
    const { view, elsewhere } = this;
    if (view === undefined) return nothing;
    return html`<header>
      <a class="brand" href=${homeHref} title=${frameStrings.spaces}>${mark}${wordmark}</a>
      <button
        type="button"
        class="menu"
        aria-expanded=${this.railOpen ? 'true' : 'false'}
        @click=${() => tell(this, 'rail-pressed')}
      >
        ${icons.menu}<span class="sr-only">${frameStrings.documents}</span>
      </button>
      <div class="where ${this.titled || this.folders !== '' ? 'titled' : ''}">
        ${this.spaceName === '' ? html`<span class="app">${wordmark}</span>` : html`<span class="space">${this.spaceName}</span>`}
        ${this.folders === '' ? nothing : html`<span class="space">${this.folders}</span>`}
        <h1 title=${this.pageTitle}>${this.pageTitle}</h1>
      </div>
      ${view.isReader ? html`<ws-reader></ws-reader>` : nothing}
      <div class="state">
        ${elsewhere ? nothing : this.#people(view)}
        <ws-pill .session=${this.session} .view=${view} ?joining=${this.joining}></ws-pill>
      </div>
      ${
        elsewhere
          ? nothing
          : html`<button type="button" class="button primary" @click=${() => tell(this, 'share-pressed')}>
              ${icons.share}${frameStrings.share}
            </button>`
      }
    </header>`;
  }

  /**
   * The user's own avatar opens the People panel, and any other follows that person. Avatars are too small
   * for a thumb, so on a phone all of them open the panel.
   */
  #people({ profile, devices }: SessionView): TemplateResult {
    // Only people who are online. The others are in the People panel, with when they were last seen.
    const here = devices.others.filter(device => !isGone(device) && !device.isAnother);
    const all = 1 + here.length;
    const initials = initialsAmong([profile, ...here.map(one => one.profile)].map(({ name }) => name));
    const avatar = ({ name, colour }: Profile, doubted = false): TemplateResult =>
      html`<ws-avatar
        name=${name}
        .initials=${initials(name)}
        colour=${colour}
        ?doubted=${doubted}
      ></ws-avatar>`;
    const shown = here.slice(0, all > avatarsMax ? avatarsMax - 2 : avatarsMax - 1);
    const more = here.length - shown.length;
    const isPhone = this.#phone.matches;
    return html`<div class="avatars">
      <button
        type="button"
        class="people"
        title=${frameStrings.peopleHere}
        aria-expanded=${this.peopleOpen ? 'true' : 'false'}
        @click=${() => tell(this, 'people-pressed')}
      >
        <span class="sr-only">${frameStrings.people(all)}</span>
        ${avatar(profile)}
        ${isPhone ? shown.map(device => avatar(device.profile, isDoubted(device))) : nothing}
        ${isPhone && more > 0 ? html`<span class="more" aria-hidden="true">+${more}</span>` : nothing}
      </button>
      ${isPhone ? nothing : shown.map(device => this.#follow(device, avatar(device.profile, isDoubted(device))))}
      ${
        isPhone || more === 0
          ? nothing
          : html`<button
              type="button"
              class="more"
              aria-label=${frameStrings.morePeople(more)}
              @click=${() => tell(this, 'people-pressed')}
            >
              +${more}
            </button>`
      }
    </div>`;
  }

  #follow({ profile, best, tabs }: DeviceView, avatar: TemplateResult): TemplateResult {
    const isFollowed = tabs.some(({ replicaId }) => replicaId === this.following);
    const label = frameStrings.follow(nameOf(profile.name));
    return html`<button
      type="button"
      title=${label}
      aria-label=${label}
      aria-pressed=${isFollowed ? 'true' : 'false'}
      @click=${() => best && tell(this, 'follow-pressed', best.replicaId)}
    >
      ${avatar}
    </button>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-topbar': WsTopbar;
  }
}
