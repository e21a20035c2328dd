/** On iOS, which closes a tab without asking: a notice that says what closing now would lose. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { base, tones } from '../../ui/base.styles.ts';
import { icons } from '../../ui/icons.ts';
import { closeRisks, type CloseRisk } from '../../ui/close-guards.ts';
import { strings } from './keep-open-strings.ts';

/** A risk is shown once two checks in a row have found it. Most edits are saved and sent sooner. */
const checkEveryMs = 500;

/** An iPad calls itself a Mac. */
const isIos = (): boolean =>
  /iPhone|iPad|Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 0;

@customElement('ws-keep-open')
export class WsKeepOpen extends LitElement {
  static override styles = [
    base,
    tones,
    css`
      p {
        display: flex;
        gap: 8px;
        padding: 6px 16px;
        border-top: 1px solid var(--line);
        background: var(--shade);
        font-size: 14px;
        line-height: 18px;
      }
      b {
        font-weight: 600;
      }
    `,
  ];

  @state() private risk: CloseRisk | undefined;

  constructor() {
    super();
    let timer: number | undefined;
    let earlier: readonly CloseRisk[] = [];
    // The guards read four services, which have no common event.
    const check = (): void => {
      const present = document.hidden ? earlier : closeRisks();
      this.risk = present.find(risk => earlier.includes(risk));
      earlier = present;
    };
    this.addController({
      hostConnected: () => {
        if (isIos()) timer = window.setInterval(check, checkEveryMs);
      },
      hostDisconnected: () => window.clearInterval(timer),
    });
  }

  override render(): TemplateResult | typeof nothing {
    if (this.risk === undefined) return nothing;
    return html`<p class="waiting" role="status">
      ${icons.warning}<span><b>${strings.title}</b> ${strings[this.risk]}</span>
    </p>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-keep-open': WsKeepOpen;
  }
}
