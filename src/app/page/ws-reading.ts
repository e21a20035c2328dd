/**
 * A page's reading view. It replaces the editor, which renders only the visible lines. Here the browser's own
 * search finds everything, a screen reader goes from heading to heading, and a finger scrolls without opening
 * a keyboard.
 *
 * Others may go on writing. What they write appears when they pause, and only in its own paragraph, so a
 * screen reader does not announce it letter by letter.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { fileElement } from '../attachments/entrance.ts';
import { ImageStore } from '../images/image-store.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { readThreads } from '../comments/comments.ts';
import type { PageSession, ValuesSession } from '../session/document-session.ts';
import { blocksOf, type Block } from './page-elements.ts';
import { writtenBy } from './written-by.ts';
import { styles } from './ws-reading.styles.ts';
import { positionOfThread } from '../comments/thread-position.ts';
import { withVersions, type VersionedText } from '../merge/with-versions.ts';
import { markTitleLine } from './title-line.ts';
import { isBox } from '../../workspace/text/line-marks.ts';
import type { Note } from '../../workspace/model/notes.ts';
import { contentStrings } from '../editor/content-strings.ts';
import { pageStrings } from './strings.ts';
import type { DocumentId } from '../../base/ids.ts';
import { copyText } from '../links/copy.ts';
import { LinkCard, type Subject } from '../links/link-card.ts';
import { linkStrings } from '../links/strings.ts';
import { headingsIn, linkedFrom } from '../links/targets.ts';
import { documentHref, hrefIn } from '../session/route.ts';
import type { ContentSession } from '../session/space-session.ts';
import type { ScrollPlace } from '../editor/editor.ts';
import { finishBlocks } from '../technical/finish.ts';
import { mathStyles, technicalStyles } from '../technical/styles.ts';
import { hasUnseen, type UnseenRanges } from '../news/unseen/unseen-ranges.ts';
import './ws-contents.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';
import { pinTableHeads } from '../editor/preview/table-heads.ts';

/** Others' edits appear after a pause of this length … */
const pauseMs = 1000;
/** … or at the latest after this time. */
const latestMs = 5000;
/** Of a page with more blocks, the browser lays out only the visible ones. */
const blocksAtOnce = 500;

@customElement('ws-reading')
export class WsReading extends LitElement {
  static override styles = [base, styles, mathStyles, technicalStyles];

  @property({ attribute: false }) page: PageSession | undefined;
  /** Set if `page` is a card's note, which stands in a dialog. */
  @property({ attribute: false }) note: Pick<Note, 'read' | 'subscribe'> | undefined;
  /** The comments beside the page. */
  @property({ attribute: false }) values: ValuesSession | undefined;
  @property({ attribute: false }) session: ContentSession | undefined;
  /** Of the page. A note has none. */
  @property({ attribute: false }) documentId: DocumentId | undefined;
  /** The text position that is at the top. */
  @property({ attribute: false }) from = 0;
  @property({ attribute: false }) unseenAt: UnseenRanges = [];
  @state() private blocks: readonly Block[] = [];
  #imageStore: ImageStore | undefined;
  #ends: readonly (() => void)[] = [];
  /** What `blocks` were made from. Their offsets are in this text. */
  #shown: VersionedText | undefined;
  #timer: number | undefined;
  #waitsSinceMs: number | undefined;

  constructor() {
    super();
    this.addController({ hostDisconnected: () => this.#leave() });
    this.addEventListener('scroll', () => pinTableHeads(this, this.renderRoot), { passive: true });
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { page, session } = this;
    if (!changed.has('page') || page === undefined || session === undefined) return;
    this.#leave();
    const imageStore = new ImageStore(session);
    this.#imageStore = imageStore;
    const card = new LinkCard(
      this.renderRoot as ShadowRoot,
      () => session,
      element => this.#subjectAt(element),
    );
    const hideCard = (): void => card.show(undefined);
    this.addEventListener('scroll', hideCard, { passive: true });
    this.#ends = [
      () => this.removeEventListener('scroll', hideCard),
      () => card.close(),
      (this.note ?? page).subscribe(() => this.#readSoon()),
      session.catalogue.subscribe(() => this.#readSoon()),
      imageStore.subscribe(() => this.#readSoon()),
      () => imageStore.close(),
    ];
    // Links to the page's own headings name the page.
    this.blocks = [];
    this.#read();
  }
  protected override updated(changed: PropertyValues<this>): void {
    finishBlocks(this.renderRoot, code => this.#copyButton(code)).catch(console.error);
    if (this.note !== undefined) return;
    this.#markUnseen();
    if (this.blocks[0]?.from === 0) markTitleLine(this.blocks[0].element);
    if (!changed.has('page')) return;
    const block = this.#blockAt(this.from);
    if (block === this.blocks[0]) this.scrollTop = 0;
    else block?.element.scrollIntoView();
    // A reader came here by a search result, or else did not ask for the focus.
    if (this.session?.isReader !== true) this.focus();
    else if (this.from > 0) this.reveal(this.from);
    else if (document.activeElement === document.body)
      this.#article?.focus({ preventScroll: true, focusVisible: false });
  }
  override focus(): void {
    this.#article?.focus({ preventScroll: true });
  }

  #copyButton(code: Element): HTMLElement {
    const button = Object.assign(document.createElement('button'), {
      type: 'button',
      ariaLabel: linkStrings.copy,
    });
    button.addEventListener('click', () => copyText(this, code.textContent));
    return button;
  }

  #subjectAt(element: Element): Subject | undefined {
    const link = element.closest('article a[href]:not(nav a)');
    if (link !== null) return { element: link, href: link.getAttribute('href') ?? '' };
    const { session, documentId } = this;
    const heading = element.closest('article > :is(h1, h2, h3, h4, h5, h6):not(:first-child)');
    const block = heading && this.blocks.find(one => one.element === heading);
    if (!block || session === undefined || documentId === undefined) return undefined;
    const part = headingsIn(session, documentId).find(({ to }) => to > this.#stored(block.from))?.part;
    return { element: heading, href: documentHref(session.spaceId, documentId, part), isHeading: true };
  }

  #stored(at: number): number {
    return this.#shown?.toStored(at) ?? at;
  }
  #blockAt(at: number): Block | undefined {
    return this.blocks.findLast(({ from }) => this.#stored(from) <= at);
  }
  /** The block at a position or, in a table, the row. */
  #elementAt(at: number): HTMLElement | undefined {
    const block = this.#blockAt(at);
    const cells = [...(block?.element.querySelectorAll<HTMLElement>(':is(th, td)[data-at]') ?? [])];
    // The cells of a block that has shifted still have their first positions.
    const shift = (block?.from ?? 0) - (block?.madeAt ?? 0);
    const before = cells
      .map(cell => ({ cell, from: this.#stored(Number(cell.dataset.at) + shift) }))
      .filter(({ from }) => from <= at)
      .sort((a, b) => a.from - b.from);
    return before.at(-1)?.cell.closest('tr') ?? block?.element;
  }
  keepInSight(at: number): void {
    this.#elementAt(at)?.scrollIntoView({ block: 'nearest' });
  }
  /** Marks the block in which a range of the text begins, and scrolls to it. */
  reveal(from: number): void {
    this.#mark(from);
    this.focus();
  }
  readThread(thread: string | undefined): void {
    const threads = this.values === undefined ? [] : readThreads(this.values.document);
    const read = threads.find(({ id }) => id === thread);
    this.#mark(read && this.page && positionOfThread(this.page, read)?.from);
  }
  #markUnseen(): void {
    const { blocks } = this;
    blocks.forEach(({ from, element }, at) => {
      const next = blocks[at + 1];
      element.classList.toggle(
        'unseen',
        hasUnseen(this.unseenAt, this.#stored(from), next && this.#stored(next.from)),
      );
    });
  }
  #mark(at: number | undefined): void {
    this.renderRoot.querySelector('.marked')?.classList.remove('marked');
    const element = at === undefined ? undefined : this.#elementAt(at);
    element?.classList.add('marked');
    element?.scrollIntoView({ block: 'center' });
  }

  #leave(): void {
    window.clearTimeout(this.#timer);
    for (const end of this.#ends) end();
    this.#ends = [];
  }

  get #article(): HTMLElement | null {
    return this.renderRoot.querySelector('article');
  }
  /** The block that is at the top of the window, or `downPx` below it. */
  place(downPx = 8): ScrollPlace {
    const { top } = this.getBoundingClientRect();
    const block = this.blocks.find(({ element }) => element.getBoundingClientRect().bottom > top + downPx);
    const belowPx = (block?.element.getBoundingClientRect().top ?? top) - top;
    return { at: this.#stored(block?.from ?? 0), belowPx };
  }
  scrollToPlace({ at, belowPx }: ScrollPlace): void {
    const top = this.#blockAt(at)?.element.getBoundingClientRect().top;
    if (top !== undefined) this.scrollTop += top - this.getBoundingClientRect().top - belowPx;
  }

  #readSoon(): void {
    window.clearTimeout(this.#timer);
    const nowMs = performance.now();
    this.#waitsSinceMs ??= nowMs;
    // Nobody is interrupted on an empty page.
    const left = this.blocks.length === 0 ? 0 : this.#waitsSinceMs + latestMs - nowMs;
    this.#timer = window.setTimeout(() => this.#read(), Math.max(0, Math.min(pauseMs, left)));
  }
  #read(): void {
    this.#waitsSinceMs = undefined;
    const { page, session } = this;
    if (page === undefined || session === undefined) return;
    this.#shown = this.note === undefined ? withVersions(session, page) : undefined;
    const { text = this.note?.read() ?? '', mark } = this.#shown ?? {};
    const source = {
      text,
      picture: this.#picture,
      file: fileElement,
      hrefOf: hrefIn(session.spaceId, this.documentId),
    };
    // A picture that was missing may have come.
    const whole = this.blocks.filter(({ element }) => element.querySelector('.missing') === null);
    this.blocks = blocksOf(source, whole);
    for (const { element } of this.blocks) mark?.(element);
    if (!session.isReader) return;
    for (const { element } of this.blocks)
      for (const box of element.querySelectorAll('input')) box.disabled = true;
  }

  readonly #picture = (id: Parameters<ImageStore['url']>[0], label: string): Node => {
    const url = this.#imageStore?.url(id);
    const shown = document.createElement(url === undefined ? 'span' : 'img');
    if (shown instanceof HTMLImageElement) Object.assign(shown, { src: url, alt: label });
    else
      Object.assign(shown, {
        className: 'missing',
        textContent: label ? contentStrings.missingNamed(label) : contentStrings.missingPicture,
      });
    return shown;
  };

  /** A ticked box changes one letter, as on the page. */
  #tick({ target }: Event): void {
    if (!(target instanceof HTMLInputElement)) return;
    const block = this.blocks.find(({ element }) => element.contains(target));
    const at = this.#stored((block?.from ?? 0) + Number(target.dataset.at));
    const { page } = this;
    if (block === undefined || page === undefined) return;
    if (isBox(page.text().slice(at, at + 3))) page.replace(at + 1, at + 2, target.checked ? 'x' : ' ');
  }

  override render(): TemplateResult | typeof nothing {
    const { page, session, blocks } = this;
    if (page === undefined || session === undefined) return nothing;
    if (this.note !== undefined) return html`<article>${blocks.map(({ element }) => element)}</article>`;
    const by = blocks[0]?.element.localName === 'h1' ? writtenBy(page) : '';
    const pages = this.documentId === undefined ? [] : linkedFrom(session, this.documentId);
    const title = (element: HTMLElement): TemplateResult =>
      html`${element}
        <p class="by">${by}</p>`;
    return html`<article
      tabindex="0"
      lang=${navigator.language}
      class=${blocks.length > blocksAtOnce ? 'long' : ''}
      @change=${(event: Event) => this.#tick(event)}
      @keydown=${(event: KeyboardEvent) => {
        if (event.key === 'Escape' && !isInputMethodKey(event) && !session.isReader)
          tell(this, 'reading-left');
      }}
    >
      ${repeat(
        blocks,
        ({ element }) => element,
        ({ element }, n) => (n === 0 && by !== '' ? title(element) : element),
      )}
      ${this.#shown?.legend && html`<p class="by">${this.#shown.legend}</p>`}
      ${blocks.length === 0 ? html`<p class="by">${session.isReader ? pageStrings.notHere : pageStrings.empty}</p>` : nothing}
      ${
        pages.length === 0
          ? nothing
          : html`<nav aria-label=${contentStrings.linkedFrom}>
              ${contentStrings.linkedFrom}
              ${pages.map(({ shown, href }) => html`<a href=${href}>${shown}</a> `)}
            </nav>`
      }
    </article>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-reading': WsReading;
  }
  interface HTMLElementEventMap {
    /** The person wants to write again. */
    'reading-left': CustomEvent<null>;
  }
}
