/** All files of the space, those that can be restored, and the setting for their copies. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { containsWords } from '../../base/text-match.ts';
import type { FilePolicy, Files, SpaceFile } from '../../space/files/exports.ts';
import { icons } from '../../ui/all-icons.ts';
import { showModal } from '../../ui/back.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { additionsOf } from './additions.ts';
import { chooseFiles } from './entrance.ts';
import { FilesController } from './files-controller.ts';
import { strings } from './strings.ts';

const pageLength = 50;
const searchFrom = 10;

@customElement('ws-files')
class WsFiles extends LitElement {
  static override styles = [
    base,
    dialogStyles,
    css`
      dialog {
        width: 680px;
      }
      .bar,
      label {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        justify-content: space-between;
        gap: 4px 16px;
        margin-bottom: 8px;
      }
      h3,
      summary {
        margin: 20px 0 8px;
        font-size: 15px;
        font-weight: 600;
      }
      summary {
        cursor: pointer;
      }
      select,
      input {
        min-width: 170px;
        min-height: 36px;
        padding: 0 8px;
        border: 1px solid var(--line-control);
        border-radius: var(--radius);
        background: var(--sheet);
        color: inherit;
        font: inherit;
      }
      input {
        width: 100%;
      }
      p.quiet {
        margin-top: 6px;
        color: var(--ink-2);
        font-size: 14px;
        line-height: 20px;
      }
    `,
  ];

  session!: SpaceSession;
  @state() sought = '';
  @state() private shownMax = pageLength;
  readonly #files = new FilesController(this);

  protected override firstUpdated(): void {
    showModal(this.renderRoot.querySelector('dialog'));
  }

  readonly #add = (chosen: readonly File[]): void => {
    for (const file of chosen) void additionsOf(this.session).add(file);
  };

  #list(all: readonly SpaceFile[]): TemplateResult {
    const found = all.filter(({ name }) => containsWords(name, this.sought));
    const more = Math.min(pageLength, found.length - this.shownMax);
    return html`<ul>
        ${repeat(
          found.slice(0, this.shownMax),
          ({ id }) => id,
          ({ id }) => html`<li><ws-file listed file=${id}></ws-file></li>`,
        )}
      </ul>
      ${more > 0 ? html`<button type="button" class="button quiet" @click=${() => (this.shownMax += pageLength)}>${strings.more(more)}</button>` : nothing}`;
  }

  #choice<Key extends keyof FilePolicy>(
    files: Files,
    key: Key,
    options: readonly (readonly [FilePolicy[Key], string])[],
  ): TemplateResult {
    const chosen = ({ currentTarget }: Event): void => {
      files.setPolicy({ [key]: options[(currentTarget as HTMLSelectElement).selectedIndex]?.[0] });
      this.requestUpdate();
    };
    return html`<label>
      ${strings[key]}
      <select ?disabled=${this.session.isReader} @change=${chosen}>
        ${options.map(([value, label]) => html`<option .selected=${live(files.policy[key] === value)}>${label}</option>`)}
      </select>
    </label>`;
  }

  #content(files: Files): TemplateResult {
    const { isReader } = this.session;
    const [all, deleted] = [files.list(), files.list({ deleted: true })];
    const bytes = (some: readonly SpaceFile[]): number => some.reduce((sum, { size }) => sum + size, 0);
    const here = [...all, ...deleted].filter(({ status }) => status.local === 'here');
    const none = isReader ? strings.noneToRead : strings.none;
    const seek = ({ currentTarget }: Event): void => {
      this.sought = (currentTarget as HTMLInputElement).value;
    };
    return html`<div class="bar">
        <p>${all.length === 0 ? none : strings.summary(all.length, bytes(all), bytes(here))}</p>
        <button type="button" class="button" ?hidden=${isReader} @click=${() => chooseFiles(this.#add)}>
          ${icons.upload}${strings.add}
        </button>
      </div>
      <ws-adding .session=${this.session}></ws-adding>
      <input
        type="search"
        aria-label=${strings.find}
        placeholder=${strings.find}
        ?hidden=${all.length < searchFrom && this.sought === ''}
        .value=${this.sought}
        @input=${seek}
      />
      ${this.#list(all)}
      <details ?hidden=${deleted.length === 0}>
        <summary>${strings.deletedTitle(deleted.length)}</summary>
        ${this.#list(deleted)}
      </details>
      <details>
        <summary>${strings.advanced}</summary>
        <h3>${strings.setting}</h3>
        ${this.#choice(files, 'copies', strings.copiesOptions)}
        ${this.#choice(files, 'safe', strings.safeOptions)}
        <p class="quiet">${strings.aboutSafe[files.policy.safe]}</p>
      </details>`;
  }

  override render(): TemplateResult {
    const { files } = this.#files;
    return html`<dialog
      closedby="any"
      aria-labelledby="title"
      data-attaches
      @files-to-attach=${({ detail }: HTMLElementEventMap['files-to-attach']) => this.#add(detail.files)}
      @close=${() => this.remove()}
    >
      <div class="head">
        <h2 id="title">${strings.title}</h2>
        <button type="button" class="close" @click=${() => this.renderRoot.querySelector('dialog')?.close()}>
          ${icons.close}<span class="sr-only">${strings.close}</span>
        </button>
      </div>
      ${files === undefined ? nothing : this.#content(files)}
    </dialog>`;
  }
}

export function showFiles(session: SpaceSession, sought = ''): void {
  if (document.querySelector('ws-files') === null)
    document.body.append(Object.assign(new WsFiles(), { session, sought }));
}
