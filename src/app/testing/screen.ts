/**
 * The screen for tests of components. Each test of the file begins with an empty screen, 1280 px
 * wide, with no document in the address. After the test everything is as it was before.
 */
import { afterEach, beforeEach } from 'vitest';
import { page } from 'vitest/browser';

/** Returns a function that finds the element in which the app is shown. */
export function screenForEach(): () => HTMLElement {
  let root = document.createElement('div');
  beforeEach(async () => {
    await page.viewport(1280, 800);
    localStorage.removeItem('peerloom-people');
    for (const key of Object.keys(localStorage))
      if (key.startsWith('peerloom/draft/')) localStorage.removeItem(key);
    history.replaceState(null, '', location.pathname);
    root = document.createElement('div');
    document.body.append(root);
  });
  afterEach(() => {
    root.remove();
    document.querySelector('ws-question')?.remove();
    document.documentElement.style.removeProperty('color-scheme');
    history.replaceState(null, '', location.pathname);
  });
  return () => root;
}
