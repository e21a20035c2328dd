/**
 * The status pill's popover: who has this device's changes, the other facts behind its status, the network
 * switch, and links to more.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { strings, evidence, offlineSentence, type Evidence } from './evidence-strings.ts';
import { icons } from '../../ui/all-icons.ts';
import { base, tones } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { connectionHref } from '../session/route.ts';
import type { SessionView } from '../session/session-controller.ts';
import { styles } from './ws-evidence.styles.ts';
import '../../ui/ws-switch.ts';
import type { WsSwitch } from '../../ui/ws-switch.ts';
import { closeOnBack } from '../../ui/back.ts';
import { detailsLabel, detailsStyles } from './notice-text.ts';
import { errorDetails } from './error-details.ts';
import { Following } from '../../ui/following.ts';
import { initialsAmong, nameOf } from '../../ui/names.ts';
import '../people/ws-avatar.ts';
import { nearbyLabel } from './nearby-strings.ts';
import { openNearby } from './open-nearby.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { holderLine, strings as holderStrings } from './holder-strings.ts';
import { holdersOf, type Holder } from './holders.ts';

/** More people would push the network switch out of sight, and are folded away. */
const holdersShown = 5;

@customElement('ws-evidence')
export class WsEvidence extends LitElement {
  static override styles = [base, tones, detailsStyles, styles];

  /** Undefined while the popover is closed. It changes with each keystroke, and would repaint. */
  @property({ attribute: false }) view: SessionView | undefined;
  @property({ attribute: false }) session: SpaceSession | undefined;
  /** An acknowledgement need not change `view`. */
  readonly #following = new Following<SpaceSession>(this, session =>
    session.subscribe(() => this.view && this.requestUpdate()),
  );

  protected override updated(changed: PropertyValues<this>): void {
    if (this.view === undefined || !changed.has('view') || changed.get('view') !== undefined) return;
    closeOnBack({ isOpen: () => this.isConnected && this.view !== undefined, close: () => this.#leave() });
    if (this.session === undefined) return;
    this.#following.follow(this.session);
    void this.session.loadMailbox();
  }

  /** The user follows a link out of the popover. */
  #leave(): void {
    tell(this, 'evidence-left');
  }

  #line(
    { key, tone, icon, label, sentence }: Evidence,
    { networkSwitch, mailbox, calm }: SessionView,
  ): TemplateResult {
    const error = key === 'mailbox' && calm.online ? errorDetails(mailbox?.localError) : nothing;
    return html`<div class="line">
      <dt><span class="sign ${tone}">${icons[icon]}</span>${label}</dt>
      ${
        key === 'network'
          ? html`<dd class="lever">
              <ws-switch
                label=${strings.network}
                .checked=${live(networkSwitch)}
                @change=${(event: Event) =>
                  tell(this, 'network-switched', (event.currentTarget as WsSwitch).checked)}
              ></ws-switch>
            </dd>`
          : nothing
      }
      ${sentence === '' ? nothing : html`<dd>${sentence}${error}</dd>`}
    </div>`;
  }

  #holders(holders: readonly Holder[]): TemplateResult | typeof nothing {
    if (holders.length === 0) return nothing;
    const initials = initialsAmong(holders.map(({ profile }) => profile.name));
    const row = (holder: Holder): TemplateResult => {
      const { profile, isOurs, holding } = holder;
      return html`<li class="line">
        <p class="who">
          <ws-avatar
            name=${profile.name}
            .initials=${initials(profile.name)}
            colour=${profile.colour}
          ></ws-avatar>
          <bdi>${isOurs ? holderStrings.ours : nameOf(profile.name)}</bdi>
        </p>
        <p class="has ${holding?.type === 'all' ? 'all' : ''}">${holderLine(holder, Date.now())}</p>
      </li>`;
    };
    const shown = holders.length > holdersShown + 1 ? holdersShown : holders.length;
    return html`<ul aria-label=${holderStrings.list}>
        ${holders.slice(0, shown).map(row)}
      </ul>
      ${
        shown === holders.length
          ? nothing
          : html`<details>
              <summary>${holderStrings.more(holders.length - shown)}</summary>
              <ul>
                ${holders.slice(shown).map(row)}
              </ul>
            </details>`
      }`;
  }

  override render(): TemplateResult | typeof nothing {
    const { view, session } = this;
    if (view === undefined) return nothing;
    const holdings = view.isReader ? undefined : session?.mailbox?.holdings;
    const holders =
      session && holdings
        ? holdersOf(view, holdings, id => session.devicesOfPerson(id)[0] ?? id, session.deviceId)
        : [];
    const onServer = holdings?.hasChanges === true ? holdings.ofServer() : undefined;
    const all = evidence({ ...view, onServer, listsPeople: holders.length > 0 });
    const lines = (isWanted: (line: Evidence) => boolean) => {
      const some = all.filter(isWanted);
      return some.length === 0 ? nothing : html`<dl>${some.map(line => this.#line(line, view))}</dl>`;
    };
    const sentence = offlineSentence(view);
    return html`${sentence === undefined ? nothing : html`<p class="lead">${sentence}</p>`}
      ${lines(({ key, isDetail }) => !isDetail && key === 'copies')} ${this.#holders(holders)}
      ${lines(({ key, isDetail }) => !isDetail && key !== 'copies')}
      <p class="more">
        <button
          type="button"
          @click=${() => {
            this.#leave();
            tell(this, 'network-view-pressed');
          }}
        >
          ${strings.networkView}
        </button>
        <a href=${connectionHref} @click=${() => this.#leave()}>${strings.check}</a>
      </p>
      <details>
        <summary>${detailsLabel}</summary>
        ${lines(({ isDetail }) => isDetail === true)}
      </details>
      <button
        type="button"
        class="button nearby ${view.calm.signaling === 'connected' ? '' : 'primary'}"
        @click=${() => {
          this.#leave();
          openNearby(session);
        }}
      >
        ${nearbyLabel}
      </button>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-evidence': WsEvidence;
  }
  interface HTMLElementEventMap {
    'evidence-left': CustomEvent<null>;
  }
}
