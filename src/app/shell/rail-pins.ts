/** The pinned documents at the top of the sidebar. Pins are this device's choice. */
import { type LitElement, html, nothing, type TemplateResult } from 'lit';
import type { DocumentsView, ListedDocument } from '../documents/documents-controller.ts';
import { iconOf } from '../documents/by-kind.ts';
import { icons } from '../../ui/all-icons.ts';
import { badge } from '../news/news-controller.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { tell } from '../../ui/tell.ts';
import { menuStrings } from '../../ui/menu-strings.ts';
import { strings } from './strings.ts';
import type { MenuItem } from '../../ui/ws-menu.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';

type Host = LitElement & { readonly session: SpaceSession | undefined };

export class RailPins {
  readonly #host: Host;

  constructor(host: Host) {
    this.#host = host;
  }

  get #key(): string {
    return `peerloom/pinned/${this.#host.session?.spaceId ?? ''}`;
  }
  get #pinned(): string[] {
    return storedPreference(this.#key)?.match(/\w+/g) ?? [];
  }
  menuItem({ documentId }: ListedDocument): MenuItem {
    const pinned = this.#pinned;
    const others = pinned.filter(id => id !== documentId);
    const isPinned = others.length < pinned.length;
    return {
      label: isPinned ? strings.rail.unpin : strings.rail.pin,
      group: menuStrings.arrange,
      run: () => {
        keepChoice(this.#key, (isPinned ? others : [...others, documentId]).join(' '));
        this.#host.requestUpdate();
      },
    };
  }
  /** `newIn`: how many entries of What's new a document has, if it has changed. */
  render(
    { documents, current, atHome, atSettings }: DocumentsView,
    newIn: (document: ListedDocument) => number | undefined,
  ): TemplateResult | typeof nothing {
    const pinned = this.#pinned.flatMap(id => documents.find(({ documentId }) => documentId === id) ?? []);
    if (pinned.length === 0) return nothing;
    return html`<div class="head"><h2 id="pinned">${strings.rail.pinned}</h2></div>
      <ul aria-labelledby="pinned">
        ${pinned.map(document => {
          const { kind, shown, href } = document;
          const unseen = newIn(document);
          return html`<li>
            <a
              class="item"
              href=${href}
              title=${shown}
              draggable="false"
              aria-current=${document === current && !atHome && !atSettings ? 'true' : nothing}
              @click=${() => tell(this.#host, 'rail-left')}
              >${icons[iconOf(kind)]}<span class="title">${shown}</span
              >${unseen === undefined ? nothing : badge(unseen)}</a
            >
            <ws-menu label=${strings.rail.more(shown)} .items=${() => [this.menuItem(document)]}
              >${icons.more}</ws-menu
            >
          </li>`;
        })}
      </ul>`;
  }
}
