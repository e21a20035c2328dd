/** The sidebar's item that opens the list of files. It shows how many have too few copies. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { Following } from '../../ui/following.ts';
import { watchFiles } from '../attachments/entrance.ts';
import { load } from '../chunks.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { strings } from './strings.ts';
import { styles } from './ws-rail.styles.ts';
import { tell } from '../../ui/tell.ts';
import { frameStrings } from '../session/frame-strings.ts';
import { holdTyping } from '../../ui/hold-typing.ts';

/** `name`: shows only files of that name. */
export function openFiles(host: HTMLElement, session: SpaceSession, name?: string): void {
  holdTyping(load.attachments()).then(
    ({ showFiles }) => showFiles(session, name),
    () => tell(host, 'remark-made', frameStrings.unloaded),
  );
}

@customElement('ws-files-item')
export class WsFilesItem extends LitElement {
  static override styles = [
    base,
    styles,
    css`
      :host {
        all: unset;
        display: block;
      }
      button {
        width: 100%;
        gap: 3px;
      }
      small {
        color: var(--waiting);
        font-size: 9px;
        white-space: nowrap;
      }
    `,
  ];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @state() private unsafe = 0;
  readonly #following = new Following<SpaceSession>(this, session => {
    let stop = watchFiles(session, files => {
      const count = (): void => {
        this.unsafe = files.list().filter(({ status }) => !status.isSafe).length;
      };
      stop = files.subscribe(count);
      count();
    });
    return () => stop();
  });

  protected override willUpdate(): void {
    if (this.session !== undefined) this.#following.follow(this.session);
  }

  override render(): TemplateResult | typeof nothing {
    const { session, unsafe } = this;
    if (session === undefined) return nothing;
    return html`<button
      type="button"
      class="item home short"
      aria-haspopup="dialog"
      @click=${() => openFiles(this, session)}
    >
      <span class="title">${strings.rail.attached}</span>
      ${unsafe === 0 ? nothing : html`<small title=${strings.rail.unsafe(unsafe)}><span aria-hidden="true">●</span><span class="sr-only">${strings.rail.unsafe(unsafe)}</span></small>`}
    </button>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-files-item': WsFilesItem;
  }
}
