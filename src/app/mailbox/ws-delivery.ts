/** Under the link in Share: when a guest can open it, who has a copy, and the mailbox's switch. */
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
import { mailboxWords, words, type MailboxWords } from './words.ts';

const styles = css`
  :host {
    display: grid;
    gap: 8px;
    margin-top: 12px;
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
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
  b {
    font-weight: 600;
  }
  .answers {
    display: flex;
    gap: 8px;
  }
  .switch {
    padding-top: 4px;
    border-top: 1px solid var(--line);
  }
  .switch p {
    color: var(--ink-2);
  }
`;

const namesOf = (devices: readonly DeviceView[]): string =>
  new Intl.ListFormat('en').format(devices.map(({ profile }) => nameOf(profile.name)));

/** Only of devices that have said so: this tab does not know what the others hold. */
function copiesWords({ devices }: SessionView): string {
  const isLinked = ({ best }: DeviceView): boolean => best?.state === 'connected';
  const whole = devices.others.filter(one => one.lacks === 0 || (isLinked(one) && one.best?.behind === 0));
  const coming = devices.others.filter(one => isLinked(one) && !whole.includes(one));
  if (devices.others.length === 0) return words.noCopy;
  return [
    whole.length === 0 ? '' : words.hasCopy(namesOf(whole), whole.length),
    coming.length === 0 ? '' : words.gettingCopy(namesOf(coming), coming.length),
  ].join(' ');
}

@customElement('ws-delivery')
export class WsDelivery extends LitElement {
  static override styles = [base, tones, styles];

  @property({ attribute: false }) mailbox: MailboxSession | undefined;
  @property({ attribute: false }) view: SessionView | undefined;
  /** The link that is shown, and how often Share was opened: after either changes, somebody is waiting. */
  @property({ attribute: false }) occasion = '';
  /** Not through `view`, which lags: "you can close this device" must end with the next change. */
  readonly #following = new Following<MailboxSession>(this, mailbox =>
    mailbox.subscribe(() => this.requestUpdate()),
  );

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (this.mailbox === undefined) return;
    if (this.#following.follow(this.mailbox) || changed.has('occasion')) void this.mailbox.sync();
  }

  /** Answers the question with yes, if it is on the screen. */
  takeDefault(): void {
    if (this.renderRoot.querySelector('#question') !== null && this.mailbox?.isUndecided === true)
      this.mailbox.setOn(true);
  }

  override render(): TemplateResult | typeof nothing {
    const { mailbox, view } = this;
    if (mailbox === undefined || view === undefined) return nothing;
    const { status } = mailbox;
    const { tone, strong, rest }: MailboxWords = status.isOn
      ? mailboxWords(status, view.isReader)
      : { tone: 'calm', strong: words.onlyWhileOpen, rest: copiesWords(view) };
    const icon =
      tone === 'safe'
        ? icons.kept
        : tone === 'waiting'
          ? icons.warning
          : status.isOn
            ? icons.keeping
            : icons.alone;
    const canChoose = !view.isReader && (status.isOn || status.isOffered === true);
    // The default answer removes the limit, so the question takes the place of that caveat.
    const asks = canChoose && mailbox.isUndecided;
    return html`<div class="state" role="status">
        ${
          asks
            ? html`<p><b id="question">${words.question}</b> ${words.byDefault}</p>`
            : html`<span class=${tone}>${icon}</span>
                <p><b>${strong}</b> ${rest} ${status.isLockRefused ? words.lockRefused : ''}</p>`
        }
      </div>
      ${asks ? this.#answers(mailbox) : nothing} ${canChoose ? this.#switch(mailbox) : nothing}`;
  }

  #answers(mailbox: MailboxSession): TemplateResult {
    const decline = (): void => {
      mailbox.decline();
      this.requestUpdate();
    };
    return html`<div class="answers" role="group" aria-labelledby="question">
      <button type="button" class="button primary" @click=${() => this.takeDefault()}>${words.yes}</button>
      <button type="button" class="button" @click=${decline}>${words.no}</button>
    </div>`;
  }

  #switch(mailbox: MailboxSession): TemplateResult {
    return html`<div class="switch">
      <ws-switch
        labelled
        label=${words.label}
        .checked=${live(mailbox.status.isOn)}
        @change=${(event: Event) => mailbox.setOn((event.currentTarget as WsSwitch).checked)}
      ></ws-switch>
      <p>${words.host}</p>
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-delivery': WsDelivery;
  }
}
