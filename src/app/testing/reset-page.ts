/**
 * Runs before each file of browser tests. The files share a page, so that the app's modules load once.
 * This restores what a file may have changed outside those modules.
 */
import { afterAll, vi } from 'vitest';
// A style sheet stays once it is imported, so every file has these, in whichever order they run.
import '../../ui/fonts.css';
import '../../ui/tokens.css';

// A font that arrives in the middle of a test would move its text.
await Promise.all(Array.from(document.fonts, font => font.load()));

const { documentElement: root, body } = document;
const address = location.href;
const children = new Set(body.children);

afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  for (const child of [...body.children]) if (!children.has(child)) child.remove();
  for (const element of [root, body])
    for (const name of element.getAttributeNames()) if (name !== 'lang') element.removeAttribute(name);
  getSelection()?.removeAllRanges();
  localStorage.clear();
  sessionStorage.clear();
  history.replaceState(null, '', address);
});
