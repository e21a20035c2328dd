/** The headings of a long page: beside it where there is room, and otherwise behind a button. */
import { LitElement, css, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import type { DocumentId } from '../../base/ids.ts';
import { base } from '../../ui/base.styles.ts';
import { keysFirst } from '../../ui/keys-first.ts';
import type { LinkedHeading } from '../../workspace/model/heading-links.ts';
import { linkStrings } from '../links/strings.ts';
import { headingsIn, type LinkSession } from '../links/targets.ts';
import { documentHref } from '../session/route.ts';
import { hasUnseen, type UnseenRanges } from '../news/unseen/unseen-ranges.ts';
import { formulaAt } from '../../space/pages/formula-rule.ts';
import { formulaElement } from '../technical/formula.ts';
import { mathStyles } from '../technical/styles.ts';

/** The list follows the text once typing has paused for this long. */
const pauseMs = 700;
/** A page is long from this many headings on, or from two if it has this many characters. */
const headingsMin = 3;
const longUnits = 1500;
const rowsMax = 300;

/** A title has its formulas as they are written. */
function withFormulas(title: string): (Node | string)[] {
  const at = [...title.matchAll(/\$/g)].find(({ index }) => formulaAt(title, index) !== undefined)?.index;
  if (at === undefined) return [title];
  const end = at + (formulaAt(title, at) ?? 0);
  return [title.slice(0, at), formulaElement(title.slice(at, end)), ...withFormulas(title.slice(end))];
}

@customElement('ws-contents')
export class WsContents extends LitElement {
  static override styles = [
    base,
    mathStyles,
    css`
      :host {
        display: contents;
      }
      .button {
        box-shadow: inset 0 0 0 1px var(--line);
        background: var(--sheet);
        font-weight: 400;
      }
      nav {
        position: absolute;
        inset: 44px 0 auto auto;
        display: none;
        width: 280px;
        max-height: 60vh;
        padding: 12px 16px;
        overflow-y: auto;
        border: 1px solid var(--line);
        border-radius: var(--radius-2);
        background: var(--sheet);
        font-size: 13.5px;
        line-height: 20px;
        scrollbar-width: thin;
        scrollbar-color: var(--line) transparent;
      }
      [aria-expanded='true'] + nav {
        display: block;
      }
      p {
        padding-bottom: 4px;
        color: var(--ink-3);
        font-size: 12px;
      }
      a {
        display: block;
        padding-block: 4px;
        border-inline-start: 2px solid var(--line-soft);
        color: var(--ink-2);
        overflow-wrap: anywhere;
        text-decoration: none;
      }
      a:hover {
        color: var(--thread);
      }
      a[aria-description]::after {
        display: inline-block;
        width: 6px;
        height: 6px;
        margin-inline-start: 8px;
        border-radius: 50%;
        background: var(--thread);
        vertical-align: middle;
        content: '';
      }
      a[aria-current] {
        border-color: var(--thread);
        color: var(--ink);
        font-weight: 600;
      }
      @media (pointer: coarse) {
        a {
          padding-block: 12px;
        }
      }
      @container (min-width: 900px) {
        .button {
          display: none;
        }
        nav {
          top: 60px;
          display: block;
          width: min(240px, (100cqw - var(--measure)) / 2 - 48px);
          max-height: calc(100vh - 200px);
          margin-inline-end: 8px;
          padding: 0;
          border: 0;
        }
      }
    `,
  ];

  @property({ attribute: false }) session: LinkSession | undefined;
  @property({ attribute: false }) documentId: DocumentId | undefined;
  @property({ attribute: false }) unseenAt: UnseenRanges = [];
  @state() private headings: readonly LinkedHeading[] = [];
  /** The part of the section that is being read. */
  @state() private current: string | undefined;
  @state() private isOpen = false;
  #timer: number | undefined;
  #unsubscribe: (() => void) | undefined;

  constructor() {
    super();
    this.addController({ hostDisconnected: () => this.#leave() });
  }

  /** `at`: a position in the text near the top of the window. */
  follow(at: number): void {
    this.current = this.headings.findLast(({ from }) => from <= at)?.part;
  }

  #leave(): void {
    window.clearTimeout(this.#timer);
    this.#unsubscribe?.();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { session, documentId } = this;
    if (!changed.has('documentId') || session === undefined || documentId === undefined) return;
    this.#leave();
    this.isOpen = false;
    this.current = undefined;
    const read = (): void => {
      const all = headingsIn(session, documentId).filter(({ from, level }) => from > 0 && level <= 4);
      const isLong = session.pageOf(documentId).text().length > longUnits;
      this.headings = all.length >= (isLong ? 2 : headingsMin) ? all.slice(0, rowsMax) : [];
    };
    this.#unsubscribe = session.subscribeDocuments(id => {
      if (id !== documentId) return;
      window.clearTimeout(this.#timer);
      this.#timer = window.setTimeout(() => keysFirst(() => this.documentId === id && read()), pauseMs);
    });
    read();
  }

  override render(): TemplateResult | typeof nothing {
    const { session, documentId, headings } = this;
    if (session === undefined || documentId === undefined || headings.length === 0) return nothing;
    const top = Math.min(...headings.map(({ level }) => level));
    const close = (): boolean => (this.isOpen = false);
    const key = (event: KeyboardEvent): boolean => event.key === 'Escape' && close();
    return html`<button
        type="button"
        class="button quiet"
        aria-expanded=${this.isOpen ? 'true' : 'false'}
        @click=${() => (this.isOpen = !this.isOpen)}
        @keydown=${key}
      >
        ${linkStrings.contents}
      </button>
      <nav aria-labelledby="title" @keydown=${key}>
        <p id="title">${linkStrings.contents}</p>
        ${headings.map(
          ({ title, part, level, from }, at) =>
            html`<a
              dir="auto"
              href=${documentHref(session.spaceId, documentId, part)}
              aria-current=${part === this.current ? 'location' : nothing}
              aria-description=${hasUnseen(this.unseenAt, from, headings[at + 1]?.from) ? linkStrings.changed : nothing}
              .style=${`padding-inline-start: ${String(12 * (1 + level - top))}px`}
              @click=${close}
              >${guard([title], () => withFormulas(title))}</a
            >`,
        )}
      </nav>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-contents': WsContents;
  }
}
