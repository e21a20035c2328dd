/** What is wrong with a screen's fields for somebody with a touch screen, or with an input method. */
import type { Page } from '@playwright/test';

const fields =
  'input:not([type=checkbox], [type=radio], [type=file], [type=range], [readonly]), textarea:not([readonly]), select, [contenteditable=true], [contenteditable=plaintext-only]';

export function fieldFaults(page: Page): Promise<string[]> {
  return page
    .locator(fields)
    .filter({ visible: true })
    .evaluateAll(async all => {
      const faults: string[] = [];
      for (const field of all as HTMLInputElement[]) {
        const name = `${field.localName}.${field.className} ${field.ariaLabel ?? field.name}`;
        const { fontSize } = getComputedStyle(field);
        if (matchMedia('(pointer: coarse)').matches && parseFloat(fontSize) < 16)
          faults.push(`${fontSize} in ${name}`);
        // CodeMirror has its own check for these keys.
        if (field.closest('.cm-content') === field) continue;
        const { value } = field;
        for (const key of ['Enter', 'Escape']) {
          // As Safari sends it after the composition has ended.
          const init = { key, keyCode: 229, bubbles: true, composed: true, cancelable: true };
          const wasTaken = !field.dispatchEvent(new KeyboardEvent('keydown', init));
          await Promise.resolve();
          if (wasTaken || !field.isConnected || field.value !== value)
            faults.push(`an input method's ${key} acts in ${name}`);
        }
      }
      return faults;
    });
}
