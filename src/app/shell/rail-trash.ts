/** The deleted documents at the end of the sidebar. */
import { html, nothing, type LitElement, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { icons } from '../../ui/all-icons.ts';
import { tell } from '../../ui/tell.ts';
import { iconOf } from '../documents/by-kind.ts';
import { isErased } from '../documents/deleted-documents.ts';
import type { DocumentsView, ListedDocument } from '../documents/documents-controller.ts';
import { isPurged } from '../../workspace/model/folders.ts';
import type { DocumentsSession } from '../session/space-session.ts';
import type { FoldersController } from './folders-controller.ts';
import { RowsController } from './rows-controller.ts';
import { strings } from './strings.ts';

/** What is in the trash, or what has been emptied from it. */
type TrashList = 'deleted' | 'emptied';

export class RailTrash {
  readonly #host: LitElement;
  readonly #folders: FoldersController;
  readonly #rows: RowsController;
  readonly #list: TrashList;
  #isOpen = false;

  constructor(host: LitElement, folders: FoldersController, list: TrashList) {
    this.#list = list;
    this.#host = host;
    this.#folders = folders;
    const find = (selector: string) => () => host.renderRoot.querySelector<HTMLElement>(selector);
    this.#rows = new RowsController(host, find(`.removed.${list}`), find('nav'));
  }

  render(
    session: DocumentsSession,
    { removed: all, mayManage }: DocumentsView,
  ): TemplateResult | typeof nothing {
    const { catalogue, isReader } = session;
    const isTrash = this.#list === 'deleted';
    const removed = all.filter(one =>
      isPurged(catalogue.document, one.documentId)
        ? !isTrash && mayManage && !isErased(session, one)
        : isTrash,
    );
    if (removed.length === 0 || isReader) return nothing;
    const rows = this.#isOpen ? this.#rows.drawn(removed.length) : [];
    return html`<details
      .open=${this.#isOpen}
      @toggle=${(event: Event) => {
        this.#isOpen = (event.currentTarget as HTMLDetailsElement).open;
        this.#host.requestUpdate();
      }}
    >
      <summary>${strings.rail[this.#list]} <span class="count">${removed.length}</span></summary>
      <ul class="removed ${this.#list}">
        ${repeat(
          rows,
          row => removed[row]?.documentId,
          row => this.#item(removed, row),
        )}
      </ul>
      <button
        type="button"
        class="restore"
        ?hidden=${!isTrash || !mayManage}
        @click=${() =>
          this.#folders.ask(({ askToEmpty }) =>
            askToEmpty(
              catalogue,
              removed.map(one => one.documentId),
            ),
          )}
      >
        ${strings.rail.empty}
      </button>
    </details>`;
  }
  #item(removed: readonly ListedDocument[], row: number): TemplateResult | typeof nothing {
    const one = removed[row];
    if (one === undefined) return nothing;
    return html`<li aria-posinset=${row + 1} aria-setsize=${removed.length}>
      <span class="item gone">${icons[iconOf(one.kind)]}<span class="title">${one.shown}</span></span>
      <button
        type="button"
        class="restore"
        aria-label=${strings.rail.restoreOne(one.shown)}
        @click=${() => tell(this.#host, 'document-restored', one.documentId)}
      >
        ${strings.rail.restore}
      </button>
    </li>`;
  }
}
