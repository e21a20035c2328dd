/** The one switch for notifications. Its label says what this browser and its server can do. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { pushKeysOf } from '../../push/client.ts';
import { base } from '../../ui/base.styles.ts';
import { formStyles } from '../../ui/form.styles.ts';
import { pageServers } from '../session/page-servers.ts';
import { canNotify, notifies, setNotifying } from './notifications.ts';
import { words } from './words.ts';

@customElement('ws-notify-switch')
export class WsNotifySwitch extends LitElement {
  static override styles = [base, formStyles];

  /** It shows only where push is offered. */
  @property({ type: Boolean, attribute: 'for-push' }) forPush = false;
  @state() private hasPush = false;
  @state() private isBlocked = false;

  protected override firstUpdated(): void {
    const [server] = pageServers();
    if (server !== undefined && 'PushManager' in globalThis)
      void pushKeysOf(server).then(keys => (this.hasPush = typeof keys === 'object'));
  }

  async #set(isOn: boolean): Promise<void> {
    await setNotifying(isOn);
    this.isBlocked = isOn && !notifies();
    this.requestUpdate();
  }

  override render(): TemplateResult | typeof nothing {
    if (!canNotify() || (this.forPush && !this.hasPush)) return nothing;
    const changed = ({ currentTarget }: Event): void =>
      void this.#set((currentTarget as HTMLInputElement).checked);
    return html`<label class="tick"
        ><input
          type="checkbox"
          .checked=${live(notifies())}
          @change=${changed}
        />${this.hasPush ? words.push : words.notify}</label
      >
      <p role="status">${this.isBlocked ? words.blocked : nothing}</p>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-notify-switch': WsNotifySwitch;
  }
}
