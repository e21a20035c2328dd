/** The palette's key, before the page has rested. */
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { showSpace } from '../shell.ts';
import { expectFocus } from '../testing/focus.ts';
import { openSession } from '../testing/session.ts';
import { screenForEach } from '../testing/screen.ts';
import { loadToolsSoon } from './tools-soon.ts';

const root = screenForEach();
const key = () => new KeyboardEvent('keydown', { key: 'k', code: 'KeyK', ctrlKey: true, cancelable: true });

beforeEach(() => {
  // The page never rests.
  const idle = vi.spyOn(window, 'requestIdleCallback').mockReturnValue(0);
  return () => idle.mockRestore();
});

test(
  'a space that has left the screen leaves the palette shortcut to the next one',
  { tags: 'rest' },
  async () => {
    const editor = page.getByRole('textbox', { name: 'Page' });
    showSpace(root(), await openSession('First'));
    await expect.element(editor).toBeVisible();
    root().remove();

    const next = document.body.appendChild(document.createElement('div'));
    onTestFinished(() => next.remove());
    showSpace(next, await openSession('Second'));
    await expect.element(editor).toBeVisible();
    await userEvent.keyboard('{ControlOrMeta>}k{/ControlOrMeta}');
    await expectFocus(page.getByRole('combobox', { name: 'Command or document' }));
  },
);

test('a shortcut pressed during loading opens the palette, unless the loaded handlers have done so already', () => {
  const palette = vi.fn();
  loadToolsSoon(root(), palette);
  dispatchEvent(key());
  expect(palette).toHaveBeenCalledTimes(1);
  const handled = key();
  handled.preventDefault();
  dispatchEvent(handled);
  expect(palette).toHaveBeenCalledTimes(1);
});
