/**
 * A button and its menu: native popover, arrow keys, Escape. The children are the button's face.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { base } from './base.styles.ts';
import { styles } from './ws-menu.styles.ts';
import { closePopoverOnBack } from './back.ts';

export interface MenuItem {
  readonly label: string;
  readonly icon?: TemplateResult;
  /** Removes something. */
  readonly removes?: boolean;
  readonly disabled?: boolean;
  /** The present value of a setting, or the type of a file. */
  readonly detail?: string;
  /** The heading above it. A menu that can have more than six items has groups. */
  readonly group?: string;
  readonly run: () => void;
}

export const inGroup = (group: string, items: readonly MenuItem[]): MenuItem[] =>
  items.map(item => ({ ...item, group }));

/** With fewer items, headings would be in the way. */
const ungroupedMax = 6;

/** Distance to the button and to the edge of the window, in pixels. */
const gap = 4;

@customElement('ws-menu')
export class WsMenu extends LitElement {
  static override styles = [base, styles];

  @property() label = '';
  /** A function, if it takes work to make the items: it is called only when the menu opens. */
  @property({ attribute: false }) items: readonly MenuItem[] | (() => readonly MenuItem[]) = [];
  @state() private open = false;
  @query('.trigger') private trigger!: HTMLButtonElement;
  @query('[popover]') private menu!: HTMLElement;

  #hadFocus = false;

  override focus(): void {
    this.trigger.focus();
  }

  #place(): void {
    const { left, right, top, bottom } = this.trigger.getBoundingClientRect();
    const { offsetWidth: width, offsetHeight: height } = this.menu;
    const x = left + width + gap > innerWidth ? right - width : left;
    const fitsAbove = top - gap - height >= gap;
    const below = Math.min(bottom + gap, innerHeight - gap - height);
    const y = below < bottom && fitsAbove ? top - gap - height : below;
    Object.assign(this.menu.style, {
      left: `${String(Math.max(gap, x))}px`,
      top: `${String(Math.max(gap, y))}px`,
    });
  }

  get #buttons(): HTMLButtonElement[] {
    return [...this.menu.querySelectorAll('button')].filter(button => !button.disabled);
  }

  /**
   * If people close the menu with Escape, the focus returns to where it was; if they went
   * elsewhere, it stays there.
   */
  #toggling(event: ToggleEvent): void {
    this.#hadFocus = event.newState === 'closed' && this.menu.matches(':focus-within');
    if (event.newState === 'open') this.open = true;
  }
  #toggled(event: ToggleEvent): void {
    this.open = event.newState === 'open';
    if (this.#hadFocus) this.trigger.focus();
    this.#hadFocus = false;
  }

  /** The focus moves at once: on a busy device the next keystroke arrives before the `toggle` event. */
  #toggle(): void {
    this.menu.togglePopover();
    if (!this.menu.matches(':popover-open')) return;
    closePopoverOnBack(this.menu);
    this.performUpdate();
    this.#place();
    this.#buttons[0]?.focus();
  }

  #key(event: KeyboardEvent): void {
    const buttons = this.#buttons;
    const at = buttons.findIndex(button => button === this.renderRoot.querySelector(':focus'));
    const steps: Readonly<Record<string, number>> = {
      ArrowDown: at + 1,
      ArrowUp: at - 1,
      Home: 0,
      End: -1,
    };
    const to = steps[event.key];
    if (event.key === 'Tab') this.menu.hidePopover();
    if (to === undefined) return;
    event.preventDefault();
    buttons.at(to % buttons.length)?.focus();
  }

  #choose(item: MenuItem): void {
    this.trigger.focus();
    this.menu.hidePopover();
    item.run();
  }

  #item(item: MenuItem): TemplateResult {
    const id = `detail-${item.label.replace(/\s/g, '-')}`;
    return html`<button
      type="button"
      role="menuitem"
      tabindex="-1"
      class=${item.removes === true ? 'removes' : ''}
      aria-describedby=${item.detail === undefined ? nothing : id}
      ?disabled=${item.disabled === true}
      @click=${() => this.#choose(item)}
    >
      ${item.icon}${item.label}${item.detail && html`<small id=${id} aria-hidden="true" data-text=${item.detail}></small>`}
    </button>`;
  }

  /** In the order of each group's first item. */
  #groups(items: readonly MenuItem[]): unknown {
    return [...new Set(items.map(({ group }) => group))].map(group => {
      const buttons = items.filter(item => item.group === group).map(item => this.#item(item));
      return group === undefined
        ? buttons
        : html`<div role="group" aria-label=${group}>
            <p aria-hidden="true">${group}</p>
            ${buttons}
          </div>`;
    });
  }

  override render(): TemplateResult {
    const { items } = this;
    const shown = !this.open ? [] : typeof items === 'function' ? items() : items;
    return html`<button
        type="button"
        class="trigger"
        part="trigger"
        aria-label=${this.label}
        aria-haspopup="menu"
        aria-expanded=${this.open ? 'true' : 'false'}
        title=${this.label}
        @click=${() => this.#toggle()}
      >
        <slot></slot>
      </button>
      <div
        popover
        role="menu"
        tabindex="-1"
        aria-label=${this.label}
        @beforetoggle=${(event: ToggleEvent) => this.#toggling(event)}
        @toggle=${(event: ToggleEvent) => this.#toggled(event)}
        @keydown=${(event: KeyboardEvent) => this.#key(event)}
      >
        ${shown.length > ungroupedMax ? this.#groups(shown) : shown.map(item => this.#item(item))}
      </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-menu': WsMenu;
  }
}
