/** The picture in a cell. It is a blank tile until it has arrived. */
import { LitElement, css, html, nothing } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { Following } from '../../ui/following.ts';
import { imageIdOf, ImageStore } from './image-store.ts';
import type { DocumentsSession } from '../session/space-session.ts';

@customElement('ws-photo')
export class WsPhoto extends LitElement {
  static override styles = css`
    :host {
      display: inline-block;
      flex: none;
      overflow: hidden;
      border-radius: 3px;
      background: var(--line-soft);
      vertical-align: middle;
    }
    img {
      display: block;
      width: 100%;
      height: 100%;
      max-height: inherit;
      object-fit: var(--fit, cover);
    }
  `;

  @property({ attribute: false }) session!: DocumentsSession;
  /** Of a stored picture, or a `data:` address. */
  @property({ attribute: false }) address = '';
  @property() name = '';
  #store: ImageStore | undefined;
  readonly #pictures = new Following<DocumentsSession>(this, session => {
    const store = (this.#store = new ImageStore(session));
    const unsubscribe = store.subscribe(() => this.requestUpdate());
    this.requestUpdate();
    return () => {
      unsubscribe();
      store.close();
    };
  });

  protected override willUpdate(): void {
    this.#pictures.follow(this.session);
  }

  override render(): unknown {
    const id = imageIdOf(this.address);
    const url = this.address.startsWith('data:image/') ? this.address : id && this.#store?.url(id);
    return url ? html`<img src=${url} alt=${this.name} decoding="async" draggable="false" />` : nothing;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-photo': WsPhoto;
  }
}
