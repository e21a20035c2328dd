/**
 * *Trouble connecting?* in the Share dialog. Two people can compare four words that follow from the space's secret:
 * if one of them was given another link, by mistake or by an attacker in between, the words differ.
 */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { fromHex } from '../../base/bytes.ts';
import { base } from '../../ui/base.styles.ts';
import '../../ui/ws-qr.ts';
import { wordsOf } from '../network/fingerprint.ts';
import { nearbyLabel } from '../status/nearby-strings.ts';
import { openNearby } from '../status/open-nearby.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { strings } from './strings.ts';

const styles = css`
  details {
    margin-top: 16px;
    padding-top: 8px;
    border-top: 1px solid var(--line);
  }
  summary {
    min-height: 32px;
    font-weight: 600;
    line-height: 32px;
    cursor: pointer;
  }
  p {
    color: var(--ink-2);
    font-size: 14px;
    line-height: 20px;
  }
  strong {
    display: block;
    margin: 4px 0 16px;
    font: 500 15px/24px var(--mono);
    color: var(--ink);
  }
  .button {
    white-space: normal;
  }
  @media (pointer: coarse), (max-width: 699px) {
    summary {
      min-height: 44px;
      line-height: 44px;
    }
  }
`;

@customElement('ws-trouble')
export class WsTrouble extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;

  override render(): TemplateResult | typeof nothing {
    const { session } = this;
    if (session === undefined) return nothing;
    return html`<details>
      <summary>${strings.trouble}</summary>
      <p>${strings.compare} <strong translate="no">${wordsOf(fromHex(session.spaceId)).join(' ')}</strong></p>
      <button type="button" class="button" @click=${() => openNearby(session)}>${nearbyLabel}</button>
    </details>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-trouble': WsTrouble;
  }
}
