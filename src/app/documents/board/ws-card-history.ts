/** What has happened to a card, the latest first. It is read from the log when the person asks for it. */
import { LitElement, css, html, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { DocumentId } from '../../../base/ids.ts';
import { UnreadableLog } from '../../../space/reading/log-reader.ts';
import { base } from '../../../ui/base.styles.ts';
import { whenOf } from '../../../ui/format.ts';
import { SpaceLayout } from '../../../workspace/changes/space-layout.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { readCardHistory, type Fact } from '../../../workspace/changes/read-changes.ts';
import { factSentence, namesOf } from '../change-sentences.ts';
import { strings } from '../change-strings.ts';

@customElement('ws-card-history')
export class WsCardHistory extends LitElement {
  static override styles = [
    base,
    css`
      summary {
        align-content: center;
        min-height: 44px;
        color: var(--ink-2);
        cursor: pointer;
      }
      li {
        margin-bottom: 8px;
        overflow-wrap: anywhere;
      }
      small {
        display: block;
        color: var(--ink-3);
      }
    `,
  ];

  @property({ attribute: false }) session!: SpaceSession;
  @property({ attribute: false }) boardId!: DocumentId;
  @property() key = '';
  @state() private facts: readonly Fact[] | 'unread' | 'unreadable' = 'unread';

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has('key')) return;
    this.facts = 'unread';
    if (this.hasUpdated) this.renderRoot.querySelector('details')?.removeAttribute('open');
  }

  async #read(): Promise<void> {
    const { session, boardId, key } = this;
    try {
      const reader = await session.readLog();
      const facts = await readCardHistory(
        reader,
        new SpaceLayout(reader.replica, session.spaceId),
        boardId,
        key,
      );
      if (key === this.key) this.facts = facts.toReversed();
    } catch (error) {
      this.facts = 'unreadable';
      if (!(error instanceof UnreadableLog)) throw error;
    }
  }

  override render(): TemplateResult {
    const { session, boardId, facts } = this;
    const item = (fact: Fact): TemplateResult =>
      html`<li>
        <span dir="auto">${factSentence(session, boardId, fact)}</span>
        <small>${namesOf(session, [fact])} · ${whenOf(fact.wallMs, Date.now())}</small>
      </li>`;
    const note = facts === 'unreadable' ? strings.unreadable : facts.length === 0 ? strings.noHistory : '';
    return html`<details @toggle=${({ newState }: ToggleEvent) => newState === 'open' && void this.#read()}>
      <summary>${strings.history}</summary>
      <p role="status">${note}</p>
      <ul>
        ${typeof facts === 'string' ? [] : facts.map(item)}
      </ul>
    </details>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-card-history': WsCardHistory;
  }
}
