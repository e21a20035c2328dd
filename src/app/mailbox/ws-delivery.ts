/**
 * Shown under the link in the Share dialog: when others can open it, who has a copy, and the mailbox's
 * switch.
 */
import { LitElement, css, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { base, tones } from '../../ui/base.styles.ts';
import { Following } from '../../ui/following.ts';
import { icons } from '../../ui/icons.ts';
import { nameOf } from '../../ui/names.ts';
import '../../ui/ws-switch.ts';
import type { WsSwitch } from '../../ui/ws-switch.ts';
import type { DeviceView } from '../session/devices.ts';
import type { MailboxSession } from '../session/mailbox-session.ts';
import type { SessionView } from '../session/session-controller.ts';
import { mailboxStrings, strings, type MailboxStrings } from './strings.ts';
import { wholeListOf } from '../../ui/format.ts';
import { errorDetails } from '../status/error-details.ts';

const styles = css`
  :host {
    display: grid;
    gap: 4px;
    margin-top: 12px;
    font-size: 14px;
    line-height: 20px;
  }
  .state {
    display: flex;
    gap: 10px;
  }
  .state .icon {
    margin-top: 1px;
  }
  button {
    min-height: 24px;
    color: var(--thread);
    font-weight: 600;
  }
  .retention {
    color: var(--ink-2);
  }
  b {
    font-weight: 600;
  }
`;

const namesOf = (devices: readonly DeviceView[]): string =>
  wholeListOf(devices.map(({ profile }) => nameOf(profile.name)));

/** Counts only devices that have reported a copy: this tab does not know what the others hold. */
function copiesText({ devices }: SessionView): string {
  const isLinked = ({ best }: DeviceView): boolean => best?.state === 'connected';
  const whole = devices.others.filter(one => one.lacks === 0 || (isLinked(one) && one.best?.behind === 0));
  const coming = devices.others.filter(one => isLinked(one) && !whole.includes(one));
  if (devices.others.length === 0) return strings.noCopy;
  return [
    whole.length === 0 ? '' : strings.hasCopy(namesOf(whole), whole.length),
    coming.length === 0 ? '' : strings.gettingCopy(namesOf(coming), coming.length),
  ].join(' ');
}

@customElement('ws-delivery')
export class WsDelivery extends LitElement {
  static override styles = [base, tones, styles];

  @property({ attribute: false }) mailbox: MailboxSession | undefined;
  @property({ attribute: false }) view: SessionView | undefined;
  /** The link that is shown, and how often Share was opened: after either changes, somebody is waiting. */
  @property({ attribute: false }) occasion = '';
  /** Nobody has chosen yet, so copying or sending the link switches the mailbox on. */
  #isProposed = false;
  /** Not through `view`, which lags: "you can close this device" must end with the next change. */
  readonly #following = new Following<MailboxSession>(this, mailbox =>
    mailbox.subscribe(() => this.requestUpdate()),
  );

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (this.mailbox === undefined) return;
    if (this.#following.follow(this.mailbox) || changed.has('occasion')) {
      this.#isProposed = false;
      void this.mailbox.sync();
    }
    if (this.mailbox.status.isOn) this.#isProposed = false;
    else if (this.mailbox.isUndecided) this.#isProposed = true;
  }

  /** The link was copied, sent, or shown as a QR code. */
  takeDefault(): void {
    if (this.#isProposed) this.#choose(true);
  }

  #choose(isOn: boolean): void {
    if (this.#isProposed && !isOn) this.mailbox?.decline();
    else this.mailbox?.setOn(isOn);
    this.#isProposed = false;
    this.requestUpdate();
  }

  override render(): TemplateResult | typeof nothing {
    const { mailbox, view } = this;
    if (mailbox === undefined || view === undefined) return nothing;
    const { isOn, isOffered } = mailbox.status;
    const lever = html`<ws-switch
      labelled
      label=${strings.label}
      .checked=${live(isOn)}
      @change=${(event: Event) => this.#choose((event.currentTarget as WsSwitch).checked)}
    ></ws-switch>`;
    const proposal = html`<p>
      ${strings.proposed}
      <button type="button" @click=${() => this.#choose(false)}>${strings.leaveOff}</button>
    </p>`;
    return html`${!view.isReader && (isOn || isOffered === true) ? lever : nothing}
      <div class="state" role="status">${this.#isProposed ? proposal : stateOf(mailbox, view)}</div>`;
  }
}

function stateOf({ view: status, host }: MailboxSession, view: SessionView): TemplateResult {
  const { tone, strong, rest }: MailboxStrings = status.isOn
    ? mailboxStrings(status, view.isReader)
    : { tone: 'calm', strong: strings.onlyWhileOpen, rest: copiesText(view) };
  const calm = status.isOn ? icons.keeping : icons.alone;
  const icon = { safe: icons.kept, waiting: icons.warning, broken: icons.warning, calm }[tone];
  return html`<span class=${tone}>${icon}</span>
    <div>
      <p><b>${strong}</b> ${rest} ${status.isLockRefused ? strings.lockRefused : ''}</p>
      ${status.isOn && status.isOffered === true ? html`<p class="retention">${strings.retention(host.keptDays, host.expires)}</p>` : nothing}
      ${errorDetails(status.localError)}
    </div>`;
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-delivery': WsDelivery;
  }
}
