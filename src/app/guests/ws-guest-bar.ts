/**
 * The bar below a document that has a guest link, so that nobody edits it without knowing that guests see it.
 */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { GuestService } from '../../guests/members/service.ts';
import { base } from '../../ui/base.styles.ts';
import { Following } from '../../ui/following.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import { guestLinkStrings, openGuestLink } from '../documents/guest-links.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { limitNotes } from './limit-notes.ts';
import { isOutdated } from './page-copy.ts';
import { statusText, strings } from './strings.ts';
import { sharedNamesNote } from './shared-names.ts';

@customElement('ws-guest-bar')
export class WsGuestBar extends LitElement {
  static override styles = [
    base,
    css`
      section {
        display: flex;
        align-items: center;
        justify-content: space-between;
        gap: 4px;
        min-height: 44px;
        padding: 0 2px 0 16px;
        border-top: 1px solid var(--line);
        background: var(--shade);
        color: var(--ink-2);
        font-size: 14px;
        line-height: 20px;
        overflow-wrap: anywhere;
      }
      p {
        padding-block: 6px;
      }
      b {
        font-weight: 600;
      }
      .button {
        flex: none;
      }
      @media (max-width: 699px) {
        p {
          font-size: 13px;
          line-height: 17px;
        }
        b {
          display: block;
        }
      }
    `,
  ];

  @property({ attribute: false }) session!: SpaceSession;
  @property({ attribute: false }) document: ListedDocument | undefined;
  @state() private service: GuestService | undefined;
  readonly #following = new Following<GuestService>(this, service =>
    service.subscribe(() => this.requestUpdate()),
  );

  protected override firstUpdated(): void {
    void this.session.guests().then(service => {
      this.service = service;
      this.#following.follow(service);
    });
  }

  override render(): TemplateResult | typeof nothing {
    const { service, session, document } = this;
    const link = service?.links.find(({ documentId }) => documentId === document?.documentId);
    if (!service || !document || !link || session.isReader) return nothing;
    return html`<section aria-label=${strings.shared}>
      <p>
        <b>${strings.shared}</b>
        ${isOutdated(session, link) ? strings.outdated : statusText(service.statusOf(link), document)}
        ${limitNotes(session, service, link)} ${sharedNamesNote(session, link.documentId)}
      </p>
      <button type="button" class="button quiet" @click=${() => openGuestLink(this, document)}>
        ${guestLinkStrings.open}
      </button>
    </section>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-guest-bar': WsGuestBar;
  }
}
