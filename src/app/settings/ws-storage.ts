/**
 * The storage settings: how much this browser stores and how safely, and saving and importing backup files. A
 * separate chunk, wherever it is shown.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { truncate } from '../../base/shorten.ts';
import { restoreDocument, type CatalogueEntry } from '../../workspace/model/catalogue.ts';
import { restorableDocuments, shownTitleOf } from '../documents/deleted-documents.ts';
import { fileNameOf } from '../documents/markdown-files.ts';
import { startDownload } from '../../ui/download.ts';
import { icons } from '../../ui/all-icons.ts';
import type { DocumentsSession, PeopleSession, SpaceSession } from '../session/space-session.ts';
import { type EncryptedCopy, type StorageReading, type OnProgress } from '../session/storage-session.ts';
import { ask } from '../../ui/ask.ts';
import { base } from '../../ui/base.styles.ts';
import { nameOf } from '../../ui/names.ts';
import { lostSentences } from '../status/notice-strings.ts';
import { spaceNameOf } from './space-name.ts';
import { storageStrings, takenSentence } from './strings.ts';
import { styles } from './ws-storage.styles.ts';
import { isSafariTab } from '../session/safari.ts';
import { deviceLabel, nameOfDevice } from '../people/device-name.ts';
import { errorText } from '../status/error-strings.ts';
import { today } from '../../ui/today.ts';
import { holdTyping } from '../../ui/hold-typing.ts';
import { saveFile } from '../export/save-file.ts';
import { saveStrings } from '../export/save-strings.ts';

type NameOf = (space: string, day: string) => string;

@customElement('ws-storage')
export class WsStorage extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @state() private reading: StorageReading | undefined;
  @state() private message: TemplateResult | string = '';
  @state() private busy = false;
  /** How much of a file is written or read, from 0 to 1. */
  @state() private progress: { readonly label: string; readonly share: number } | undefined;
  /** A backup was saved, and its link can be saved with it. */
  @state() private needsLink = false;
  /** A backup of another space, which opens with that space's link. */
  @state() private foreign: File | undefined;
  /** Offered after a backup was read, which cannot undo a later deletion. */
  @state() private deleted: readonly CatalogueEntry[] = [];
  @query('input.link') private link!: HTMLInputElement | null;

  protected override firstUpdated(): void {
    void this.#read();
  }

  async #read(): Promise<void> {
    this.reading = await this.session?.storage.read();
  }

  /** Does one thing at a time, and says what went wrong. */
  async #do(work: () => Promise<string>): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    this.message = '';
    this.deleted = [];
    try {
      this.message = await work();
    } catch (error) {
      this.message = errorText(error);
    }
    this.busy = false;
    this.progress = undefined;
    await this.#read();
  }

  /** `needsLink`: the person who opens it may not have the space. */
  #save(
    make: (progress: OnProgress) => Promise<EncryptedCopy | undefined>,
    nameOf: NameOf,
    needsLink = false,
  ): void {
    const { session } = this;
    if (session === undefined) return;
    this.foreign = undefined;
    this.needsLink = false;
    void this.#do(async () => {
      const copy = await make(share => (this.progress = { label: storageStrings.writing, share }));
      if (copy === undefined) return '';
      const { file, missing, lacking = [] } = copy;
      // Under another name, it cannot replace a whole backup of the same day.
      const name = this.#fileName(
        session,
        nameOf,
        missing + lacking.length > 0 ? 'incomplete.peerloom' : 'peerloom',
      );
      const saved = await saveFile(name, file);
      if (saved === undefined) return saveStrings.cancelled;
      this.needsLink = needsLink;
      if (missing > 0) return storageStrings.savedIncomplete(saved.name, missing);
      return storageStrings[saved.type](saved.name, saved.bytes);
    });
  }
  /** A long name is cut, so that the date still fits. */
  #fileName(session: DocumentsSession, nameOf: NameOf, end: string): string {
    return fileNameOf(nameOf(truncate(spaceNameOf(session), 50), today().date), end);
  }
  #saveLink(session: DocumentsSession & Pick<SpaceSession, 'shareLink'>): void {
    const text = storageStrings.linkFile(spaceNameOf(session), session.shareLink(), session.isReader);
    startDownload(
      this.#fileName(session, storageStrings.linkName, 'txt'),
      new Blob([text], { type: 'text/plain' }),
    );
  }

  #import(input: HTMLInputElement): void {
    const files = [...(input.files ?? [])];
    input.value = '';
    // The file with the link may have been chosen along.
    const note = files.find(({ name }) => name.endsWith('.txt'));
    const file = files.find(one => one !== note);
    const { session } = this;
    if (file === undefined && note !== undefined) this.message = storageStrings.onlyLink;
    if (file === undefined || session === undefined) return;
    this.needsLink = false;
    this.foreign = undefined;
    void this.#do(async () => {
      const taken = await session.storage.importFile(
        file,
        share => (this.progress = { label: storageStrings.reading, share }),
      );
      if (!session.isReader && (taken.ok || taken.reason === 'incomplete'))
        this.deleted = restorableDocuments(session);
      const { added = 0, failed = [] } = taken.files ?? {};
      if (taken.ok && taken.added + added + failed.length === 0 && this.deleted.length > 0)
        return storageStrings.nothingNew;
      if (taken.ok || taken.reason !== 'another-space') return takenSentence(taken);
      this.foreign = file;
      if (note === undefined) return takenSentence(taken);
      return storageStrings.carried[await session.storage.carry(file, await note.text())];
    });
  }
  #open(session: Pick<SpaceSession, 'storage'>, file: File): void {
    const text = this.link?.value ?? '';
    void this.#do(async () => storageStrings.carried[await session.storage.carry(file, text)]);
  }

  #safety({ usedBytes, isProtected }: StorageReading): TemplateResult {
    const [strong, rest] = storageStrings.safe;
    return html`<p>
        ${storageStrings.used(usedBytes)}
        ${isProtected ? html`<b class="safe">${strong}</b> ${rest}` : storageStrings.atRisk}
      </p>
      ${
        isProtected
          ? nothing
          : html`<button
              type="button"
              class="button"
              ?disabled=${this.busy}
              @click=${() =>
                void this.#do(async () =>
                  (await this.session?.storage.protect()) === true
                    ? storageStrings.granted
                    : storageStrings.refused,
                )}
            >
              ${storageStrings.ask}
            </button>`
      }`;
  }

  /** For each device that lacks something: a file to carry there. */
  #carried(session: PeopleSession & Pick<SpaceSession, 'storage'>): TemplateResult | typeof nothing {
    const lacking = session.status().devices.filter(({ lacks }) => lacks !== 0);
    if (lacking.length === 0) return nothing;
    const names = lacking.map(({ deviceId }) => nameOf(nameOfDevice(session, deviceId) ?? ''));
    return html`<p class="quiet">${storageStrings.carry}</p>
      <ul>
        ${lacking.map(({ deviceId, lacks }, at) => {
          const owner = names[at] ?? '';
          const isShared = names.indexOf(owner) !== names.lastIndexOf(owner);
          const name = isShared ? `${owner} (${deviceLabel(undefined, deviceId)})` : owner;
          return html`<li>
            <button
              type="button"
              class="button"
              ?disabled=${this.busy}
              @click=${() => {
                this.#save(
                  progress => session.storage.changesFor(deviceId, progress),
                  storageStrings.changesName,
                );
              }}
            >
              ${icons.download}${storageStrings.forPerson(name, lacks)}
            </button>
          </li>`;
        })}
      </ul>`;
  }

  #deleted(session: DocumentsSession): TemplateResult | typeof nothing {
    if (this.deleted.length === 0) return nothing;
    const restore = (entry: CatalogueEntry): void => {
      session.catalogue.transact(catalogue => restoreDocument(catalogue, entry.documentId));
      this.deleted = restorableDocuments(session);
      this.message = storageStrings.restoredOne(shownTitleOf(session, entry));
    };
    return html`<p>${storageStrings.deleted}</p>
      <div class="actions">
        ${this.deleted.map(entry => html`<button type="button" class="button" @click=${() => restore(entry)}>${storageStrings.restoreOne(shownTitleOf(session, entry))}</button>`)}
      </div>`;
  }

  override render(): TemplateResult | typeof nothing {
    const { session, reading } = this;
    if (session === undefined) return nothing;
    return html`${
        session.storage.wasCleared
          ? html`<p class="cleared" role="status">
              ${icons.warning}<span>${lostSentences.title} ${lostSentences.body}</span>
            </p>`
          : nothing
      }
      ${reading?.isProtected === false && isSafariTab() ? html`<p>${storageStrings.sevenDays}</p>` : nothing}
      <ul class="steps">
        <li>
          <button
            type="button"
            ?disabled=${this.busy}
            @click=${() => {
              this.#save(
                progress => session.storage.wholeSpace(progress, names => ask(storageStrings.mayLack(names))),
                storageStrings.backupName,
                true,
              );
            }}
          >
            ${storageStrings.backUp}${icons.download}
          </button>
        </li>
        <li>
          <label>
            ${storageStrings.restore}${icons.upload}
            <input
              class="sr-only"
              type="file"
              multiple
              accept=".peerloom,.whole,.part,.txt,application/octet-stream"
              ?disabled=${this.busy}
              @change=${(event: Event) => {
                this.#import(event.currentTarget as HTMLInputElement);
              }}
            />
          </label>
        </li>
      </ul>
      ${this.progress === undefined ? nothing : html`<progress aria-label=${this.progress.label} value=${this.progress.share}></progress>`}
      <p class="said" role="status">${this.progress?.label ?? this.message}</p>
      ${this.#deleted(session)} ${this.#linkOf(session)}
      <p class="quiet">${storageStrings.aboutBackup}</p>
      <details>
        <summary>${storageStrings.more}</summary>
        ${reading && this.#safety(reading)} ${this.#carried(session)}
      </details>
      <ul class="steps">
        <li>
          <button type="button" @click=${() => void this.#remove(session)}>
            ${storageStrings.remove}${icons.next}
          </button>
        </li>
      </ul>`;
  }

  async #remove(session: SpaceSession): Promise<void> {
    try {
      this.message = await (await holdTyping(import('./remove-space.ts'))).removeSpace(session);
    } catch (error) {
      this.message = errorText(error);
    }
  }

  /** Where a backup needs a link: to be saved with it, or to be opened. */
  #linkOf(
    session: DocumentsSession & Pick<SpaceSession, 'shareLink' | 'storage'>,
  ): TemplateResult | typeof nothing {
    const { foreign } = this;
    if (foreign !== undefined)
      return html`<form
        class="actions"
        @submit=${(event: Event) => {
          event.preventDefault();
          this.#open(session, foreign);
        }}
      >
        <input
          class="link"
          aria-label=${storageStrings.linkOf}
          placeholder=${storageStrings.linkOf}
          autocomplete="off"
          spellcheck="false"
          required
        />
        <button class="button" ?disabled=${this.busy}>${storageStrings.openBackup}</button>
      </form>`;
    if (!this.needsLink) return nothing;
    return html`<p>${storageStrings.needsLink}</p>
      <div class="actions">
        <button type="button" class="button" @click=${() => this.#saveLink(session)}>
          ${icons.download}${storageStrings.saveLink}
        </button>
      </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-storage': WsStorage;
  }
}
