/** The one switch for notifications. Its label says what this browser and its server can do. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { pushKeysOf } from '../../services/push/client.ts';
import { ignoreExpected } from '../../space/runtime/failures.ts';
import { base } from '../../ui/base.styles.ts';
import { formStyles } from '../../ui/form.styles.ts';
import { pageServers } from '../session/page-servers.ts';
import { canNotify, notifies, setNotifying } from './notifications.ts';
import { pushRefusal, setPushRefusal, wantsPush } from './push/refusal.ts';
import { strings as pushStrings } from './push/strings.ts';
import { strings } from './strings.ts';

const styles = css`
  label.tick {
    display: flex;
  }
  :host([for-push]) .tick {
    margin-top: 12px;
  }
  p:not(:empty),
  .button {
    margin: 6px 0;
    font-size: 14px;
  }
`;

@customElement('ws-notify-switch')
export class WsNotifySwitch extends LitElement {
  static override styles = [base, formStyles, styles];

  /** It shows only where push is offered. */
  @property({ type: Boolean, attribute: 'for-push' }) forPush = false;
  /** Undefined unless it offers push, and this browser has it. */
  @state() private pushServer: string | undefined;
  @state() private isBlocked = false;
  @state() private test: keyof typeof pushStrings.test | undefined;

  constructor() {
    super();
    const refused = (event: Event): void => {
      if (this.getClientRects().length > 0) event.preventDefault();
      this.requestUpdate();
    };
    this.addController({
      hostConnected: () => addEventListener('push-refused', refused),
      hostDisconnected: () => removeEventListener('push-refused', refused),
    });
  }

  protected override firstUpdated(): void {
    const [server] = pageServers();
    if (server !== undefined && 'PushManager' in globalThis)
      void pushKeysOf(server).then(keys => (this.pushServer = typeof keys === 'object' ? server : undefined));
  }

  async #set(kind: 'push' | 'notify', isOn: boolean): Promise<void> {
    if (kind === 'push') setPushRefusal(undefined);
    await setNotifying(isOn);
    this.isBlocked = isOn && !notifies();
    this.test = undefined;
    this.requestUpdate();
  }

  async #sendTest(server: string): Promise<void> {
    if (this.test === 'sending') return;
    this.test = 'sending';
    try {
      this.test = await (await import('./push/subscription.ts')).sendTest(server);
    } catch (error) {
      this.test = 'no-server';
      ignoreExpected(error);
    }
  }

  #tick(kind: 'push' | 'notify', isOn: boolean): TemplateResult {
    const changed = ({ currentTarget }: Event): void =>
      void this.#set(kind, (currentTarget as HTMLInputElement).checked);
    return html`<label class="tick"
      ><input type="checkbox" .checked=${live(isOn)} @change=${changed} />${strings[kind]}</label
    >`;
  }

  override render(): TemplateResult | typeof nothing {
    const server = this.pushServer;
    if (!canNotify() || (this.forPush && server === undefined)) return nothing;
    const refusal = server === undefined ? undefined : pushRefusal();
    const status = refusal ? pushStrings.refusal[refusal] : this.test && pushStrings.test[this.test];
    return html`${server === undefined ? this.#tick('notify', notifies()) : this.#tick('push', wantsPush())}
      ${server !== undefined && wantsPush() ? html`<button type="button" class="button" @click=${() => void this.#sendTest(server)}>${pushStrings.sendTest}</button>` : nothing}
      <p role="status">${this.isBlocked ? strings.blocked : (status ?? nothing)}</p>
      ${refusal && !this.forPush ? this.#tick('notify', notifies()) : nothing}`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-notify-switch': WsNotifySwitch;
  }
}
