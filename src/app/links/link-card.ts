/**
 * The small card that names a link's target, with *Edit* and *Copy*, and the *Copy link* beside a heading.
 * It appears on hovering and on a long press. The editor and the reading view share it.
 */
import { css, html, nothing, render } from 'lit';
import { base } from '../../ui/base.styles.ts';
import { isAppHref } from './address.ts';
import { copyText } from './copy.ts';
import { linkStrings } from './strings.ts';
import { pathOf, type LinkSession } from './targets.ts';

export interface Subject {
  readonly element: Element;
  readonly href: string;
  readonly isHeading?: boolean;
  readonly edit?: (() => void) | undefined;
}

const hoverMs = 300;
const longPressMs = 450;
/** Between the card and the edges of the window. */
const margin = 8;

const styles = css`
  div {
    display: flex;
    align-items: center;
    padding: 0 5px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--paper);
    color: var(--ink-2);
    font: 400 14px/20px var(--ui);
    white-space: nowrap;
  }
  span {
    overflow: hidden;
    padding: 0 7px;
    text-overflow: ellipsis;
  }
  button {
    flex: none;
    min-height: 30px;
    padding: 0 7px;
    color: var(--thread);
    font-weight: 600;
  }
  .heading {
    border-color: transparent;
    background: var(--sheet);
    font-size: 13px;
  }
  @media (pointer: coarse) {
    button {
      min-width: 44px;
      min-height: 44px;
    }
  }
`;

export class LinkCard {
  readonly #box = document.createElement('div');
  readonly #root = this.#box.attachShadow({ mode: 'open' });
  readonly #session: () => LinkSession | undefined;
  readonly #parent: Node;
  readonly #ended = new AbortController();
  #timer: number | undefined;
  #isShown = false;
  /** The finger that is down has opened the card, so lifting it is no tap. */
  #isLongPress = false;

  /** `subjectAt`: the link or heading that an element inside `parent` belongs to. */
  constructor(
    parent: HTMLElement | ShadowRoot,
    session: () => LinkSession | undefined,
    subjectAt: (element: Element) => Subject | undefined,
  ) {
    this.#parent = parent;
    this.#session = session;
    this.#box.popover = 'manual';
    this.#box.style.cssText = `inset: auto; margin: 0; padding: 0; border: 0; background: none; max-width: min(480px, 100vw - ${String(2 * margin)}px)`;
    this.#root.adoptedStyleSheets = [base, styles].flatMap(({ styleSheet }) => styleSheet ?? []);
    const { signal } = this.#ended;
    const on = (type: string, listener: (event: PointerEvent) => void): void =>
      parent.addEventListener(type, listener as EventListener, { signal, capture: true });
    const subjectOf = ({ target }: Event) => (target instanceof Element ? subjectAt(target) : undefined);
    let isTouch = false;

    on('pointerover', event => {
      if (event.pointerType === 'touch' || event.buttons !== 0) return;
      if (event.target === this.#box) window.clearTimeout(this.#timer);
      else this.#after(hoverMs, () => this.show(subjectOf(event)));
    });
    on('pointerout', ({ pointerType }) => {
      if (pointerType !== 'touch') this.#after(hoverMs, () => this.show(undefined));
    });
    on('pointerdown', event => {
      this.#isLongPress = false;
      isTouch = event.pointerType === 'touch';
      if (event.target === this.#box) return;
      const subject = isTouch ? subjectOf(event) : undefined;
      this.show(undefined);
      if (subject === undefined || subject.isHeading === true) return;
      this.#after(longPressMs, () => {
        this.#isLongPress = true;
        this.show(subject);
      });
    });
    for (const type of ['pointerup', 'pointercancel'])
      on(type, () => isTouch && window.clearTimeout(this.#timer));
    on('contextmenu', event => {
      const subject = isTouch ? subjectOf(event) : undefined;
      if (subject !== undefined && subject.isHeading !== true) event.preventDefault();
    });
    on('click', event => {
      if (event.target === this.#box) return;
      const subject = isTouch ? subjectOf(event) : undefined;
      if (subject?.isHeading === true) this.show(subject);
      if (!this.#isLongPress) return;
      event.preventDefault();
      event.stopPropagation();
    });
    on('keydown', ({ target }) => target === this.#box || this.show(undefined));
    // The text keeps its caret.
    this.#box.addEventListener('mousedown', event => event.preventDefault());
  }

  #after(delayMs: number, run: () => void): void {
    window.clearTimeout(this.#timer);
    this.#timer = window.setTimeout(run, delayMs);
  }

  /** Undefined hides the card. */
  show(subject: Subject | undefined): void {
    window.clearTimeout(this.#timer);
    if (this.#isShown) this.#box.remove();
    this.#isShown = subject?.element.isConnected === true;
    if (subject === undefined || !this.#isShown) return;
    const { element, href, isHeading = false, edit } = subject;
    const act = (run: () => void) => (): void => {
      this.show(undefined);
      run();
    };
    const copy = act(() => copyText(element as HTMLElement, new URL(href, location.href).href));
    render(
      isHeading
        ? html`<div class="heading">
            <button type="button" @click=${copy}>${linkStrings.copyLink}</button>
          </div>`
        : html`<div role="group" aria-label=${linkStrings.link}>
            <span dir="auto">${this.#nameOf(href)}</span>
            ${edit ? html`<button type="button" aria-label=${linkStrings.editLink} @click=${act(edit)}>${linkStrings.edit}</button>` : nothing}
            <button type="button" @click=${copy}>${linkStrings.copy}</button>
          </div>`,
      this.#root,
    );
    this.#parent.appendChild(this.#box);
    this.#box.showPopover();
    this.#place(element, isHeading);
  }

  #nameOf(href: string): string {
    const session = this.#session();
    if (!isAppHref(href) || session === undefined) return href;
    return pathOf(session, href)?.join(' / ') ?? (href.startsWith('#') ? linkStrings.missing : href);
  }

  /** Below a link, and at the far end of a heading's line. */
  #place(element: Element, isHeading: boolean): void {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const { offsetWidth: width, offsetHeight: height, style } = this.#box;
    const fitsBelow = bottom + height + margin < (visualViewport?.height ?? innerHeight);
    const x = isHeading ? right - width : left;
    const y = isHeading ? bottom - height : fitsBelow ? bottom + 2 : top - height - 2;
    style.left = `${String(Math.max(margin, Math.min(x, innerWidth - width - margin)))}px`;
    style.top = `${String(y)}px`;
  }

  close(): void {
    this.show(undefined);
    this.#ended.abort();
  }
}
