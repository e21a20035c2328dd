/** Finds a dialog's main button that is out of sight, and a long menu without groups. */
import type { Page } from '@playwright/test';

/** What a phone's keyboard leaves of the screen. */
const aboveKeyboardPx = 400;

export async function layoutFaults(page: Page): Promise<string[]> {
  const hidden = await page.locator('dialog:modal').evaluateAll((dialogs: HTMLDialogElement[], visiblePx) => {
    const outOfSight = (dialog: HTMLDialogElement, bottomPx: number): string[] => {
      const box = dialog.getBoundingClientRect();
      return [...dialog.querySelectorAll<HTMLElement>('.primary, .choices button')].flatMap(button => {
        const { top, bottom } = button.getBoundingClientRect();
        const isInSight = top >= Math.max(0, box.top) && bottom <= Math.min(bottomPx, box.bottom) + 1;
        return !button.checkVisibility() || isInSight ? [] : button.innerText.trim();
      });
    };
    return dialogs.flatMap(dialog => {
      const { scrollTop, style } = dialog;
      const { cssText } = style;
      dialog.scrollTop = 0;
      const faults = outOfSight(dialog, innerHeight);
      // The lecturer's wall fills a projector, and has nothing to type in.
      if (dialog.offsetHeight >= innerHeight && dialog.querySelector('input, textarea') === null)
        return faults;
      // As `followKeyboard` does on iOS.
      style.setProperty('--visible', `${String(visiblePx)}px`);
      style.setProperty('--covered', `${String(innerHeight - visiblePx)}px`);
      faults.push(...outOfSight(dialog, visiblePx).map(label => `${label}, above a keyboard`));
      style.cssText = cssText;
      dialog.scrollTop = scrollTop;
      return faults;
    });
  }, aboveKeyboardPx);
  const items = page.getByRole('menuitem');
  const isLong = (await items.count()) > 6;
  const ungrouped = isLong
    ? await page.locator('[role=menu]:popover-open > [role=menuitem]').allInnerTexts()
    : [];
  return [
    ...hidden.map(label => `out of sight: ${label}`),
    ...ungrouped.map(label => `in no group: ${label}`),
  ];
}
