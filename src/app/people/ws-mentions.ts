/** Suggests people after an `@`, and links after `[[`, in the text area that it shares a parent with. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { ContentSession } from '../session/space-session.ts';
import { peopleToMention, type MentionChoice } from './mention-choices.ts';
import { frameStrings } from '../session/frame-strings.ts';
import { linkChoices } from '../links/choices.ts';
import { linkStrings } from '../links/strings.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

type Choice = MentionChoice & { readonly run?: () => void };

@customElement('ws-mentions')
export class WsMentions extends LitElement {
  static override styles = css`
    :host {
      display: contents;
    }
    ul {
      position: fixed;
      z-index: 3;
      overflow-y: auto;
      box-sizing: border-box;
      width: 248px;
      max-height: 200px;
      top: 0;
      left: 0;
      margin: 0;
      padding: 4px;
      border: 1px solid var(--line);
      border-radius: var(--radius-2);
      background: var(--sheet);
      color: var(--ink);
      font: 400 14px/20px var(--ui);
    }
    li {
      display: flex;
      justify-content: space-between;
      padding: 6px 10px;
      border-radius: var(--radius);
      cursor: pointer;
    }
    [aria-selected='true'] {
      background: var(--thread-soft);
    }
    span {
      color: var(--ink-2);
    }
    p {
      position: absolute;
      clip-path: inset(50%);
    }
    @media (pointer: coarse) {
      li {
        padding-block: 12px;
      }
    }
  `;

  @property({ attribute: false }) session: ContentSession | undefined;
  @state() private choices: readonly Choice[] = [];
  @state() private chosen = 0;
  /** Where the `@` or the `[[` is. */
  #from = 0;
  #isLink = false;

  get #field(): HTMLTextAreaElement | null | undefined {
    return this.parentElement?.querySelector('textarea');
  }

  protected override firstUpdated(): void {
    this.parentElement?.addEventListener('input', () => this.#suggest());
    this.parentElement?.addEventListener('keydown', event => this.#key(event), { capture: true });
    for (const type of ['focusout', 'submit', 'click'])
      this.parentElement?.addEventListener(type, () => (this.choices = []));
  }

  #suggest(): void {
    const before = this.#field?.value.slice(0, this.#field.selectionEnd) ?? '';
    const link = /\[\[((?:(?!\[\[).){0,200})$/.exec(before);
    const links = link && this.session ? linkChoices(this.session, link[1] ?? '') : [];
    this.#isLink = links.length > 0;
    if (link && this.#isLink) {
      this.#from = link.index;
      this.chosen = 0;
      this.choices = links;
      const exact = links.find(({ isExact }) => isExact);
      if (exact && before.endsWith(']]')) this.#accept(exact);
      return;
    }
    const match = /(?<![\p{L}\p{N}])@[^@\n]{0,40}$/u.exec(before);
    this.#from = match?.index ?? 0;
    this.chosen = 0;
    this.choices =
      match && this.session ? peopleToMention(this.session, match[0].slice(1).toLowerCase()) : [];
  }

  #key(event: KeyboardEvent): void {
    const [{ key }, { length }, choice] = [event, this.choices, this.choices[this.chosen]];
    if (choice === undefined || isInputMethodKey(event)) return;
    if (key === 'ArrowDown' || key === 'ArrowUp')
      this.chosen = (this.chosen + (key === 'ArrowUp' ? length - 1 : 1)) % length;
    else if ((key === 'Enter' || key === 'Tab') && !event.ctrlKey && !event.metaKey) this.#accept(choice);
    else {
      this.choices = [];
      if (key !== 'Escape') return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  #accept({ insert, run }: Choice): void {
    run?.();
    const field = this.#field;
    field?.setRangeText(insert, this.#from, field.selectionEnd, 'end');
    field?.dispatchEvent(new Event('input'));
    this.choices = [];
  }

  protected override updated(): void {
    const list = this.renderRoot.querySelector('ul');
    const box = list && this.#field?.getBoundingClientRect();
    if (!list || !box) return;
    const isBelow = box.bottom + list.offsetHeight + 8 < (visualViewport?.height ?? innerHeight);
    // In a panel, fixed positions count from the panel's corner.
    list.style.translate = '';
    const { x, y } = list.getBoundingClientRect();
    const top = isBelow ? box.bottom + 4 : box.top - list.offsetHeight - 4;
    list.style.translate = `${String(box.left - x)}px ${String(top - y)}px`;
    list.children[this.chosen]?.scrollIntoView({ block: 'nearest' });
  }

  override render(): TemplateResult | typeof nothing {
    if (this.choices.length === 0) return nothing;
    // The field cannot point into this shadow root, so the choice is announced.
    return html`<ul
        role="listbox"
        aria-label=${this.#isLink ? linkStrings.link : frameStrings.peopleHere}
        @mousedown=${(event: Event) => event.preventDefault()}
      >
        ${this.choices.map((choice, at) => html`<li role="option" aria-selected=${at === this.chosen} @mouseup=${() => this.#accept(choice)}>${choice.label} <span>${choice.hint}</span></li>`)}
      </ul>
      <p role="alert">${this.choices[this.chosen]?.label}</p>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-mentions': WsMentions;
  }
}
