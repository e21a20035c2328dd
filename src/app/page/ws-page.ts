/**
 * The element that shows a page. It hosts the editor, which is a separate chunk and is loaded when a page is
 * first shown. A reader gets the reading view instead, and no editor.
 *
 * The editor is a child of this element, not part of its shadow root, and elements that show a page must keep
 * it out of theirs. In a shadow root, Chromium lays out the whole page each time the selection is read.
 * CodeMirror reads it at every keystroke before the edit is sent, which takes 2 of a reader's 4 ms. And
 * Safari gives no selection there at all.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { isImportFailure } from '../../base/errors.ts';
import { afterOpening, load, preload, whenLoaded } from '../chunks.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import type { EditorView } from '@codemirror/view';
import type { PageEditor, ScrollPlace } from '../editor/editor.ts';
import type { ImageStore } from '../images/image-store.ts';
import type { PageSession, ValuesSession } from '../session/document-session.ts';
import type { PageNotes } from './page-notes.ts';
import { writtenBy } from './written-by.ts';
import { styles } from './ws-page.styles.ts';
import type { WsReading } from './ws-reading.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { pageStrings } from './strings.ts';
import { holdTyping } from '../../ui/hold-typing.ts';
import type { DocumentId } from '../../base/ids.ts';
import { hrefIn } from '../session/route.ts';
import type { UnseenRanges } from '../news/unseen/unseen-ranges.ts';
import type { WsContents } from './ws-contents.ts';

/** The spaces in which *Read* is on. It stays on from page to page, also with a board in between. */
const readIn = new WeakSet<object>();

/** The section that reaches this far into the window counts as the one that is being read. */
const sectionPx = 72;

@customElement('ws-page')
export class WsPage extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) page: PageSession | undefined;
  /** The comments beside the page. */
  @property({ attribute: false }) values: ValuesSession | undefined;
  /** The space: its pictures, and its other pages. */
  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) documentId: DocumentId | undefined;
  @property({ attribute: false }) unseenAt: UnseenRanges = [];
  @state() private editor: 'loading' | 'ready' | 'failed' | 'none' = 'loading';
  /** The reading view is shown. `from`: the text position at its top. */
  @state() private reading: { readonly from: number } | undefined;
  #open: PageEditor | undefined;
  #imageStore: ImageStore | undefined;
  #wantsFocus = false;
  #wantedRange: readonly [from: number, to: number] | undefined;
  #wantedPlace: ScrollPlace | undefined;
  /** Counts openings, so a chunk that arrives too late opens nothing. */
  #opening = 0;
  #notes: PageNotes | undefined;

  /** Works even while the editor is still loading. */
  override focus(): void {
    if (this.reading !== undefined) this.#reader?.focus();
    else if (this.#open === undefined) this.#wantsFocus = true;
    else this.#open.focus();
  }

  keepInSight(at: number): void {
    (this.#open ?? this.#reader)?.keepInSight(at);
  }

  get view(): EditorView | undefined {
    return this.#open?.view;
  }

  /** Shows which thread is open. `reveal`: also scrolls to its text. */
  readThread(thread: string | undefined, reveal: boolean): void {
    (this.#open ?? this.#reader)?.readThread(thread, reveal);
  }

  /** Selects a range of the text and scrolls to it, even while the editor is still loading. */
  reveal(from: number, to: number): void {
    const shown = this.#shown;
    if (shown === undefined) this.#wantedRange = [from, to];
    else shown.reveal(from, to);
  }

  get place(): ScrollPlace | undefined {
    return this.#shown?.place();
  }
  /** Works even while the editor is still loading. */
  scrollToPlace(place: ScrollPlace): void {
    const shown = this.#shown;
    this.#wantedPlace = shown === undefined ? place : undefined;
    shown?.scrollToPlace(place);
  }
  /** Undefined until the page is drawn. */
  get #shown(): PageEditor | WsReading | undefined {
    if (this.reading === undefined) return this.#open;
    const reader = this.#reader;
    return reader?.isUpdatePending === false && reader.page === this.page ? reader : undefined;
  }
  /** Goes to what was asked for before the page was drawn. */
  async #arrive(): Promise<void> {
    if (this.reading !== undefined) {
      await this.updateComplete;
      await this.#reader?.updateComplete;
    }
    const range = this.#wantedRange;
    this.#wantedRange = undefined;
    if (range !== undefined) this.reveal(...range);
    if (this.#wantedPlace !== undefined) this.scrollToPlace(this.#wantedPlace);
  }

  /** The character under this point of the window. */
  indexAt(x: number, y: number): number | undefined {
    return this.#open?.indexAt(x, y);
  }

  get #reader(): WsReading | null {
    return this.renderRoot.querySelector('ws-reading');
  }
  /** Switches between the reading view and the editor, at the same position. */
  async read(): Promise<void> {
    if (this.reading !== undefined) {
      const position = this.#reader?.place().at ?? 0;
      const hasMoved = position !== this.reading.from;
      this.reading = undefined;
      readIn.delete(this.session ?? this);
      await this.updateComplete;
      if (hasMoved) this.#open?.goOnAt(position);
      else this.#open?.focus();
      return;
    }
    const { page } = this;
    await holdTyping(load.reading());
    readIn.add(this.session ?? this);
    if (page === this.page) this.reading = { from: this.#open?.place().at ?? 0 };
  }
  get isRead(): boolean {
    return this.reading !== undefined;
  }

  /** Copies the selection, or else the whole page. */
  copyMarkdown(): void {
    if (this.#open === undefined) return;
    navigator.clipboard.writeText(this.#open.markdown()).then(
      () => tell(this, 'remark-made', pageStrings.copied),
      () => tell(this, 'remark-made', pageStrings.notCopied),
    );
  }

  /** Searches the whole page. */
  async find(): Promise<void> {
    await holdTyping(load.find().then(({ openFind }) => this.#open && openFind(this.#open.view)));
  }

  /** On a narrow page the button to read would cover text that was scrolled below it. */
  readonly #scrolled = ({ target }: Event): void => {
    const scroller = this.view?.scrollDOM;
    if (scroller !== undefined && target === scroller)
      this.toggleAttribute('scrolled', scroller.scrollTop > 8);
    this.#followSection();
  };
  readonly #followSection = (): void => {
    const contents = this.renderRoot.querySelector<WsContents>('ws-contents:defined');
    contents?.follow(this.#shown?.place(sectionPx).at ?? 0);
  };

  constructor() {
    super();
    this.addEventListener('reading-left', () => void this.read());
    this.addEventListener('scroll', this.#scrolled, { capture: true, passive: true });
    this.addController({
      hostConnected: () => {
        if (this.hasUpdated) void this.#openEditor();
      },
      hostDisconnected: () => this.#closeEditor(),
    });
  }
  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('page')) void this.#openEditor();
  }

  async #openEditor(): Promise<void> {
    this.#closeEditor();
    const { page, values } = this;
    if (page === undefined || values === undefined) return;
    const opening = this.#opening;
    this.editor = 'loading';
    try {
      if (this.session?.isReader === true) {
        await load.reading();
        if (opening !== this.#opening) return;
        this.reading = { from: 0 };
        this.editor = 'none';
        await this.#arrive();
        return;
      }
      const { openEditor, preview, intake, titleLine, hrefOfTargets, ImageStore } = await load.editor();
      if (opening !== this.#opening) return;
      const { session } = this;
      this.#imageStore = session && new ImageStore(session);
      this.#showWriters(writtenBy(page));
      const say = (message: string): void => tell(this, 'remark-made', message);
      this.#open = openEditor({
        parent: this,
        page,
        values,
        onComment: commenting => tell(this, 'comment-opened', commenting),
        extensions: [
          this.#imageStore === undefined ? [] : intake({ imageStore: this.#imageStore, report: say }),
          session === undefined ? [] : hrefOfTargets.of(hrefIn(session.spaceId, this.documentId)),
        ],
        preview: [preview, titleLine],
        onPlain: reason => say(reason === 'long' ? pageStrings.tooLong : pageStrings.noPreview),
        onTitle: () => {
          // An empty page has nothing to read.
          this.requestUpdate();
          tell(this, 'first-line-changed');
        },
      });
      this.editor = 'ready';
      // An empty page has nothing to read.
      if (readIn.has(session ?? this) && page.text() !== '') this.reading = { from: 0 };
      // People open a page to write on it. But if someone has already reached a control, that
      // keeps its focus.
      else if (
        this.#wantsFocus ||
        document.activeElement === null ||
        document.activeElement === document.body
      )
        this.#open.focus();
      this.#wantsFocus = false;
      afterOpening(() => void this.#aid(opening));
      await this.#arrive();
    } catch (error) {
      if (opening === this.#opening) this.editor = 'failed';
      if (isImportFailure(error))
        void whenLoaded(this.session?.isReader === true ? 'reading' : 'editor').then(() => {
          if (opening === this.#opening) void this.#openEditor();
        });
      console.error(error);
    }
  }
  /** The editor works without these, so a failure is not reported. */
  async #aid(opening: number): Promise<void> {
    preload('reading', 'find');
    const { documentId, session } = this;
    try {
      const { aid } = await load.writingAids();
      if (opening !== this.#opening || documentId === undefined || session === undefined) return;
      this.#notes =
        this.#open &&
        aid(this.#open, {
          session,
          documentId,
          showWriters: text => this.#showWriters(text),
        });
    } catch (error) {
      console.error(error);
    }
  }
  /** The editor's theme shows this text under the title. */
  #showWriters(text: string): void {
    if (text === '') this.style.removeProperty('--written-by');
    else this.style.setProperty('--written-by', `"${text}"`);
    this.view?.requestMeasure();
  }

  #closeEditor(): void {
    this.#opening++;
    this.#notes?.close();
    this.#notes = undefined;
    this.reading = undefined;
    this.#open?.close();
    this.#open = undefined;
    this.#imageStore?.close();
    this.#imageStore = undefined;
  }

  override render(): TemplateResult {
    const { reading } = this;
    return html`<div class="corner">
        <ws-contents
          .session=${this.session}
          .documentId=${this.documentId}
          .unseenAt=${this.unseenAt}
        ></ws-contents
        >${
          this.editor === 'ready' && (reading !== undefined || this.page?.text() !== '')
            ? html`<button
                type="button"
                class=${reading === undefined ? 'button quiet read' : 'button read leaves'}
                @click=${() => void this.read()}
              >
                ${reading === undefined ? pageStrings.read : pageStrings.write}
              </button>`
            : nothing
        }
      </div>
      <slot ?hidden=${reading !== undefined}></slot>
      ${
        reading === undefined
          ? nothing
          : html`<ws-reading
              .page=${this.page}
              .values=${this.values}
              .session=${this.session}
              .documentId=${this.documentId}
              @scroll=${this.#followSection}
              .unseenAt=${this.unseenAt}
              .from=${reading.from}
            ></ws-reading>`
      }
      ${this.editor === 'loading' ? html`<p class="wait">${pageStrings.opening}</p>` : nothing}
      ${
        this.editor === 'failed'
          ? html`<div class="wait failed">
              <p>${pageStrings.failed}</p>
              <button type="button" class="button" @click=${() => void this.#openEditor()}>
                ${pageStrings.retry}
              </button>
            </div>`
          : nothing
      }`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-page': WsPage;
  }
}
