/** "Coming up": this person's bookings, due cards and unanswered polls, across the documents of the space. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { icons } from '../../ui/all-icons.ts';
import { showModal } from '../../ui/back.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { contentOf } from '../documents/by-kind.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import type { Upcoming } from '../documents/kind.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { strings } from './strings.ts';
import { styles } from './ws-news.styles.ts';

type Entry = Upcoming & { readonly document: ListedDocument };

@customElement('ws-coming-up')
class WsComingUp extends LitElement {
  static override styles = [base, dialogStyles, styles];

  @state() entries: readonly Entry[] = [];
  closed!: (chosen: Entry | undefined) => void;
  #chosen: Entry | undefined;

  protected override firstUpdated(): void {
    showModal(this.renderRoot.querySelector('dialog'));
  }
  #close(chosen?: Entry): void {
    this.#chosen = chosen;
    this.renderRoot.querySelector('dialog')?.close();
  }

  override render(): TemplateResult {
    return html`<dialog aria-label=${strings.comingUp} @close=${() => this.closed(this.#chosen)}>
      <div class="head">
        <h2>${strings.comingUp}</h2>
        <button type="button" class="close" aria-label=${strings.close} @click=${() => this.#close()}>
          ${icons.close}
        </button>
      </div>
      ${this.entries.length === 0 ? html`<p>${strings.nothingComing}</p>` : nothing}
      <ul>
        ${this.entries.map(
          entry =>
            html`<li>
              <button type="button" @click=${() => this.#close(entry)}>
                <strong dir="auto">${entry.title || entry.document.shown}</strong>
                <small>${entry.state}${entry.title && ` · ${entry.document.shown}`}</small>
              </button>
            </li>`,
        )}
      </ul>
    </dialog>`;
  }
}

/** Resolves to the entry that was chosen, if any. */
export async function showComingUp(
  session: SpaceSession,
  documents: readonly ListedDocument[],
): Promise<Entry | undefined> {
  const found = await Promise.all(
    documents
      .filter(({ kind }) => kind !== 'page')
      .map(async document =>
        ((await contentOf(document.kind))?.upcoming?.(session, document.documentId) ?? []).map(one => ({
          ...one,
          document,
        })),
      ),
  );
  const element = Object.assign(new WsComingUp(), { entries: found.flat().sort((a, b) => a.atMs - b.atMs) });
  document.body.append(element);
  return new Promise(resolve => {
    element.closed = chosen => {
      element.remove();
      resolve(chosen);
    };
  });
}
