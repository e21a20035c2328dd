import { expect, onTestFinished, test, vi } from 'vitest';
import { loadToolsSoon } from './tools-soon.ts';

test('an early key opens the palette, unless the loaded keys have done that already', () => {
  // The page does not rest, so the early listener stays.
  const idle = vi.spyOn(window, 'requestIdleCallback').mockReturnValue(0);
  onTestFinished(() => idle.mockRestore());
  const palette = vi.fn();
  loadToolsSoon(palette);
  const key = () => new KeyboardEvent('keydown', { key: 'k', code: 'KeyK', ctrlKey: true, cancelable: true });
  dispatchEvent(key());
  expect(palette).toHaveBeenCalledTimes(1);
  const handled = key();
  handled.preventDefault();
  dispatchEvent(handled);
  expect(palette).toHaveBeenCalledTimes(1);
});
