/** A person without a mouse: what has the focus gets the keys, and only keys move the focus. */
import type { Locator, Page } from '@playwright/test';
import { expect } from './test.ts';

/** More stops than any screen has. */
const stopsMax = 120;

export class Keys {
  readonly page: Page;
  constructor(page: Page) {
    this.page = page;
  }

  async press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key);
  }
  /** An app shortcut. They load when the page is idle, and until then the browser handles the keys. */
  async shortcut(keys: string): Promise<void> {
    await this.page.evaluate(() => customElements.whenDefined('ws-tools').then(() => undefined));
    await this.press(keys);
  }
  async type(text: string): Promise<void> {
    await this.page.keyboard.type(text);
  }

  /**
   * Goes by Tab until it is there, from wherever the focus is, `back` by Shift+Tab; out of a page's
   * text by Escape first. Wherever it stops, one sees it.
   */
  async to(target: Locator, back = false): Promise<void> {
    await expect(target).toBeVisible();
    for (let stop = 0; stop < stopsMax; stop++) {
      if (await target.evaluate(element => element.matches(':focus'))) {
        expect(await this.#seen(), `one sees that ${target.toString()} has the focus`).toBe(true);
        return;
      }
      if (await this.page.locator('ws-page .cm-content:focus').isVisible())
        await this.page.keyboard.press('Escape');
      await this.page.keyboard.press(back ? 'Shift+Tab' : 'Tab');
    }
    throw new Error(`${target.toString()} is not reached by Tab`);
  }
  back(target: Locator): Promise<void> {
    return this.to(target, true);
  }
  /** Goes there and presses it. */
  async use(target: Locator, key = 'Enter'): Promise<void> {
    await this.to(target);
    await this.page.keyboard.press(key);
  }
  async command(words: string): Promise<void> {
    await this.shortcut('ControlOrMeta+k');
    const palette = this.page.getByRole('dialog', { name: 'Commands' });
    await expect(palette.getByRole('combobox')).toBeFocused();
    await this.type(words);
    await this.page.keyboard.press('Enter');
    await expect(palette).toBeHidden();
  }

  /** Is there a line, a shadow or a caret where the focus is? */
  #seen(): Promise<boolean> {
    return this.page.evaluate(() => {
      let focused = document.activeElement;
      const path: Element[] = [];
      while (focused !== null) {
        path.push(focused);
        focused = focused.shadowRoot?.activeElement ?? null;
      }
      const inner = path.at(-1);
      if (inner === undefined || inner === document.body) return false;
      // One writes where the caret is.
      if (
        inner.matches('textarea, input:not([type]), input[type=text], input[type=search], [contenteditable]')
      )
        return true;
      return [inner, ...path].some(element => {
        const { outlineStyle, outlineWidth, boxShadow } = getComputedStyle(element);
        return (outlineStyle !== 'none' && outlineWidth !== '0px') || boxShadow !== 'none';
      });
    });
  }
}
