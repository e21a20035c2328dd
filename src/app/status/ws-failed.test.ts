import { expect, test, vi } from 'vitest';
import { page } from 'vitest/browser';
import { inProgram, showFailed, storageFailed } from '../shell.ts';
import { faultsInTheme } from '../testing/axe.ts';
import { screenForEach } from '../testing/screen.ts';

const root = screenForEach();
const link = 'https://peerloom.example/s#AQEabc';

test.each(['light', 'dark'])(
  'if copying is refused, the link is there to select, %s',
  { tags: 'rest' },
  async scheme => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await page.viewport(390, 780);
    vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValueOnce(new DOMException('', 'NotAllowedError'));
    showFailed(
      root(),
      inProgram('Instagram', link, () => undefined),
    );
    expect(page.getByRole('textbox').query()).toBeNull();
    await page.getByRole('button', { name: 'Copy link' }).click();
    const field = page.getByRole('textbox', { name: 'Link' });
    await expect.element(field).toHaveValue(link);
    expect((field.element() as HTMLInputElement).selectionEnd).toBe(link.length);
    expect(await faultsInTheme(scheme)).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(390);
  },
);

test('the browser’s own text is under Details', async () => {
  showFailed(root(), storageFailed('The quota has been exceeded.'));
  const raw = page.getByText('The quota has been exceeded.');
  await expect.element(raw).not.toBeVisible();
  await page.getByText('Details').click();
  await expect.element(raw).toBeVisible();
});
