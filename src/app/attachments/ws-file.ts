/** One file, in a text or in the list: its name, its copies, its transfer, and its player. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { fileLinkOf } from '../../space/files/address.ts';
import type { FileStatus, SpaceFile } from '../../space/files/space-file.ts';
import { icons } from '../../ui/all-icons.ts';
import { base, tones } from '../../ui/base.styles.ts';
import { bytesOf } from '../../ui/format.ts';
import { startDownload } from '../../ui/download.ts';
import type { MenuItem } from '../../ui/ws-menu.ts';
import '../../ui/ws-menu.ts';
import { FilesController } from './files-controller.ts';
import { mediaOf, typed } from './media.ts';
import { isOnServer } from './sources.ts';
import {
  copiesSentence,
  deletedSentence,
  failureSentence,
  releaseSentence,
  transferSentence,
  strings,
} from './strings.ts';
import { styles } from './ws-file.styles.ts';
import { organiseItems } from './organise.ts';

/** A larger file is verified and shown only when somebody asks. */
const shownAtOnceBytesMax = 32e6;

@customElement('ws-file')
export class WsFile extends LitElement {
  static override styles = [base, tones, styles];

  /** The file's id. */
  @property() file = '';
  /** In the list, nothing is shown until somebody asks. */
  @property({ type: Boolean, reflect: true }) listed = false;
  @state() private url: string | undefined;
  @state() private remark = '';
  /** Set while this element waits for the content. */
  @state() private waiting: AbortController | undefined;
  readonly #files = new FilesController(this);
  #wasShown = false;

  constructor() {
    super();
    this.addController({
      hostDisconnected: () =>
        // A list moves its rows by taking them out and putting them back.
        queueMicrotask(() => {
          if (!this.isConnected) this.#hide();
        }),
    });
  }

  protected override willUpdate(): void {
    const file = this.#files.files?.get(this.file);
    if (file === undefined) return;
    if (file.isDeleted || file.status.local !== 'here') this.#hide();
    else if (
      !this.listed &&
      !this.#wasShown &&
      file.size <= shownAtOnceBytesMax &&
      mediaOf(file) !== undefined
    )
      this.#show(file, false);
  }

  #hide(): void {
    if (this.url !== undefined) URL.revokeObjectURL(this.url);
    this.url = undefined;
    this.#wasShown = false;
  }
  #show(file: SpaceFile, plays: boolean): void {
    this.#wasShown = true;
    void this.#withContent(file, async blob => {
      if (!this.isConnected || this.url !== undefined) return;
      this.#wasShown = true;
      this.url = URL.createObjectURL(typed(blob, mediaOf(file)?.type));
      await this.updateComplete;
      // The browser may refuse; the player is there all the same.
      if (plays)
        await this.renderRoot
          .querySelector<HTMLMediaElement>('audio, video')
          ?.play()
          .catch(() => undefined);
    });
  }
  async #withContent(file: SpaceFile, use: (blob: Blob) => unknown): Promise<void> {
    this.waiting?.abort();
    const waiting = new AbortController();
    this.waiting = waiting;
    this.remark = '';
    try {
      await use(await file.blob({ signal: waiting.signal }));
    } catch (error) {
      if (!waiting.signal.aborted) this.remark = failureSentence(file.name, error);
    }
    if (this.waiting === waiting) this.waiting = undefined;
  }
  /** Shows what `work` returns, or why it failed. */
  async #report(file: SpaceFile, meanwhile: string, work: () => Promise<string>): Promise<void> {
    this.remark = meanwhile;
    this.remark = await work().catch((error: unknown) => failureSentence(file.name, error));
  }

  #menu(file: SpaceFile): MenuItem[] {
    const free = async (): Promise<string> => releaseSentence(await file.freeUpSpace());
    const copy = (): Promise<string> =>
      navigator.clipboard.writeText(fileLinkOf(file.name, file.id)).then(() => strings.copied);
    const items: MenuItem[] = [
      file.status.local === 'here'
        ? { label: strings.free, run: () => void this.#report(file, strings.asking, free) }
        : { label: strings.keep, run: () => void this.#withContent(file, () => undefined) },
    ];
    if (this.#files.session?.isReader === true) return items;
    return [
      ...items,
      ...(this.#files.session ? organiseItems(this.#files.session, file.id) : []),
      { label: strings.copyLink, run: () => void this.#report(file, '', copy) },
      { label: strings.delete, removes: true, run: () => file.delete() },
    ];
  }

  #button(label: string, file: SpaceFile, run: () => void): TemplateResult {
    return html`<button
      type="button"
      class="button quiet"
      aria-label=${strings.actionOn(label, file.name)}
      @click=${run}
    >
      ${label}
    </button>`;
  }
  #actions(file: SpaceFile, { local, isRepairing }: FileStatus): unknown {
    if (file.isDeleted) {
      const canRestore =
        this.#files.session?.isReader === false && (file.restorableUntilMs ?? 0) > Date.now();
      return canRestore ? this.#button(strings.restore, file, () => file.restore()) : nothing;
    }
    const kind = mediaOf(file)?.kind;
    const cancel = (): void => {
      this.waiting?.abort();
      void this.#report(file, '', () => file.cancel().then(() => ''));
    };
    const download = (): void => void this.#withContent(file, blob => startDownload(file.name, typed(blob)));
    const isMoving = (local === 'fetching' || local === 'waiting') && !isRepairing;
    return html`${isMoving ? this.#button(strings.cancel, file, cancel) : nothing}
      ${kind === undefined || this.url !== undefined ? nothing : this.#button(strings.show[kind], file, () => this.#show(file, true))}
      ${this.#button(strings.download, file, download)}
      <ws-menu label=${strings.moreFor(file.name)} .items=${() => this.#menu(file)}>${icons.more}</ws-menu>`;
  }

  #player(file: SpaceFile): unknown {
    const { url } = this;
    if (url === undefined) return nothing;
    const failed = (): void => {
      this.#hide();
      this.#wasShown = true;
      this.remark = strings.cannotPlay;
    };
    const kind = mediaOf(file)?.kind;
    if (kind === 'image') return html`<img src=${url} alt=${file.name} draggable="false" @error=${failed} />`;
    return kind === 'audio'
      ? html`<audio src=${url} controls aria-label=${file.name} @error=${failed}></audio>`
      : html`<video src=${url} controls playsinline aria-label=${file.name} @error=${failed}></video>`;
  }

  override render(): TemplateResult {
    const { session, files } = this.#files;
    const file = files?.get(this.file);
    if (session === undefined || file === undefined)
      return html`<div class="file">
        <div class="facts">
          <bdi class="name"><slot></slot></bdi>
          <p>${strings.unlisted}</p>
        </div>
      </div>`;
    const { status } = file;
    const isServed = isOnServer(session, file);
    const tone = status.isSafe ? 'safe' : status.holders.length === 0 && !isServed ? 'broken' : 'waiting';
    const isChecking = this.waiting !== undefined && status.local === 'here' && this.url === undefined;
    const transfer = isChecking ? strings.checking : transferSentence(file, status, isServed);
    return html`<div class="file" role="group" aria-label=${file.name}>
      ${this.#player(file)}
      <div class="facts">
        <p class="title"><bdi class="name">${file.name}</bdi> ${bytesOf(file.size)}</p>
        ${
          file.isDeleted
            ? html`<p>${deletedSentence(file)}</p>`
            : html`<p class="copies ${tone}">
                ${status.isSafe ? icons.kept : icons.single}<span
                  >${copiesSentence(session, status, isServed)}</span
                >
              </p>`
        }
      </div>
      <div class="actions">${this.#actions(file, status)}</div>
      ${status.local === 'fetching' ? html`<progress aria-label=${file.name} max=${file.size} value=${status.receivedBytes}></progress>` : nothing}
      ${transfer === '' ? nothing : html`<p class="transfer">${transfer}</p>`}
      <p class="remark" role="status">${this.remark}</p>
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-file': WsFile;
  }
}
