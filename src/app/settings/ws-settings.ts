/**
 * Settings: one's name and colour, the theme, storage and backup. What few people look for is folded
 * away: erasing history, the network, the vault, the keys, and what this app is and is not.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { version } from '../../../package.json';
import { guideLink } from '../session/guide-link.ts';
import type { SessionView } from '../session/session-controller.ts';
import { hueClass } from '../../base/hue-class.ts';
import { hostLinks } from '../../ui/host-links.ts';
import { hueNames } from '../../ui/hue-strings.ts';
import { icons } from '../../ui/all-icons.ts';
import { nameField } from '../people/name-field.ts';
import { connectionHref } from '../session/route.ts';
import { chooseTheme, chosenTheme, themes, type Theme } from '../../ui/theme.ts';
import { strings } from './strings.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { base, hues } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { styles } from './ws-settings.styles.ts';
import './ws-language.ts';
import './ws-storage.ts';
import '../people/ws-avatar.ts';
import '../../ui/ws-switch.ts';
import type { WsSwitch } from '../../ui/ws-switch.ts';

@customElement('ws-settings')
export class WsSettings extends LitElement {
  static override styles = [base, hues, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) view: SessionView | undefined;
  @state() private theme: Theme = chosenTheme();

  /** The address asks for what is folded away. */
  @state() private isOpen = false;

  constructor() {
    super();
    const read = (): void => {
      if (location.hash === connectionHref) this.#showConnection();
    };
    this.addController({
      hostConnected: () => {
        addEventListener('hashchange', read);
        read();
      },
      hostDisconnected: () => removeEventListener('hashchange', read),
    });
  }

  #showConnection(): void {
    this.isOpen = true;
    void this.updateComplete.then(() => this.renderRoot.querySelector('#network')?.scrollIntoView());
  }

  #profile(profile: Profile): TemplateResult {
    // `profile` may not have the name that was just typed; the session has.
    const choose = (colour: number): void =>
      tell(this, 'profile-changed', { ...(this.session?.profile() ?? profile), colour });
    return html`<section aria-labelledby="you">
      <h3 id="you">${strings.you}</h3>
      <p class="quiet">${strings.aboutYou}</p>
      <div class="field">
        <ws-avatar name=${profile.name} colour=${profile.colour}></ws-avatar>
        <label>
          <span>${strings.name}</span>
          ${nameField(this.session, 'text')}
        </label>
      </div>
      <fieldset class="hues">
        <legend>${strings.colour}</legend>
        ${hueNames.map(
          (name, index) =>
            html`<input
              class="hue ${hueClass(index + 1)}"
              type="radio"
              name="hue"
              aria-label=${name}
              title=${name}
              .checked=${live(profile.colour === index + 1)}
              @change=${() => choose(index + 1)}
            />`,
        )}
      </fieldset>
    </section>`;
  }

  #themes(): TemplateResult {
    return html`<section aria-labelledby="appearance">
      <h3 id="appearance">${strings.appearance}</h3>
      <fieldset class="choices">
        <legend class="sr-only">${strings.appearance}</legend>
        ${themes.map(
          theme =>
            html`<label>
              <input
                type="radio"
                name="theme"
                .checked=${live(this.theme === theme)}
                @change=${() => {
                  this.theme = theme;
                  chooseTheme(theme);
                }}
              />${strings.themes[theme]}
            </label>`,
        )}
      </fieldset>
    </section>`;
  }

  #network({ networkSwitch, status }: SessionView): TemplateResult {
    return html`<section aria-labelledby="network">
      <h3 id="network">${strings.network}</h3>
      <div class="row">
        <p>${strings.aboutNetwork}</p>
        <ws-switch
          label=${strings.networkSwitch}
          .checked=${live(networkSwitch)}
          @change=${(event: Event) =>
            tell(this, 'network-switched', (event.currentTarget as WsSwitch).checked)}
        ></ws-switch>
      </div>
      <p class="quiet">
        ${networkSwitch ? (status.signaling === 'connected' ? strings.connected : strings.unreachable) : strings.off}
      </p>
      <ws-doctor .session=${this.session}></ws-doctor>
    </section>`;
  }

  #keys(): TemplateResult {
    const fact = (icon: TemplateResult, [title, about]: readonly [string, string]): TemplateResult =>
      html`<div>
        <dt>${icon}${title}</dt>
        <dd>${about}</dd>
      </div>`;
    return html`<section aria-labelledby="keys-here">
      <h3 id="keys-here">${strings.keys}</h3>
      <dl class="facts">${fact(icons.check, strings.ownKeys)} ${fact(icons.warning, strings.secret)}</dl>
    </section>`;
  }

  override render(): TemplateResult | typeof nothing {
    const { view, session } = this;
    if (view === undefined || session === undefined) return nothing;
    return html`<div class="sheet">
      <h2>${strings.title}</h2>
      ${this.#profile(view.profile)} ${this.#themes()}
      <section>
        <h3>${strings.language.label}</h3>
        <ws-language></ws-language>
      </section>
      <section aria-labelledby="safety">
        <h3 id="safety">${strings.safety}</h3>
        <ws-safety .session=${session} .view=${view}></ws-safety>
        <section aria-labelledby="backup">
          <h4 id="backup">${strings.backup}</h4>
          <ws-storage .session=${session}></ws-storage>
        </section>
      </section>
      <details
        .open=${this.isOpen}
        @toggle=${(event: Event) => (this.isOpen = (event.currentTarget as HTMLDetailsElement).open)}
      >
        <summary>${strings.advanced}</summary>
        <section aria-labelledby="history">
          <h3 id="history">${strings.history}</h3>
          <ws-erase .session=${session}></ws-erase>
        </section>
        ${this.#network(view)}
        <section aria-labelledby="vault">
          <h3 id="vault">${strings.vault}</h3>
          <ws-vault .session=${session}></ws-vault>
        </section>
        ${this.#keys()}
        <section aria-labelledby="about">
          <h3 id="about">${strings.about}</h3>
          <p>${strings.aboutApp}</p>
          <ul class="limits">
            ${strings.limits.map(limit => html`<li>${limit}</li>`)}
          </ul>
          <p class="quiet">${strings.licence}</p>
        </section>
      </details>
      <p class="quiet version">
        Peerloom ${version} · ${guideLink}${hostLinks(strings.host).map(link => html` · ${link}`)}
      </p>
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-settings': WsSettings;
  }
}
