import { expect, test } from 'vitest';
import { page } from 'vitest/browser';
import '../../ui/fonts.css';
import '../../ui/tokens.css';
import { screenForEach } from '../../app/testing/screen.ts';
import './lab-page.ts';
import { recording } from './recording.testing.ts';
import { pictureOf } from './saved-picture.ts';

const root = screenForEach();

/** As a program reads it that knows nothing of the page. */
function read(svg: string) {
  const picture = new DOMParser().parseFromString(svg, 'image/svg+xml');
  const texts = [...picture.querySelectorAll('text')].map(({ textContent }) => textContent);
  return { picture, texts, words: texts.join(' ') };
}
async function shown(tag: string) {
  await page.viewport(1440, 900);
  const lab = document.createElement('lab-page');
  root().append(lab);
  lab.show(recording, 12_000);
  await expect
    .poll(() => lab.renderRoot.querySelector('lab-map')?.renderRoot.querySelectorAll('line').length)
    .toBeGreaterThan(5);
  await document.fonts.ready;
  const within = tag === 'lab-panel' ? lab.renderRoot.querySelector('lab-aside')! : lab;
  return within.renderRoot.querySelector<HTMLElement>(tag)!;
}
const loads = (svg: string) =>
  new Promise<{ width: number; height: number }>((resolve, reject) => {
    const image = new Image();
    image.addEventListener('load', () => resolve(image));
    image.addEventListener('error', reject);
    image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  });

test.each([
  ['lab-map', ['Ana', 'Cleo', 'confirmed', 'cut at 8.0 s']],
  ['lab-loom', ['Ana', 'candidate', 'Ana, Bo | Cleo, Dov, Eli', '10:00 confirmed']],
  ['lab-panel', ['Logs', 'commit index', 'Dov']],
])('%s is saved as an SVG that any program reads', async (tag, expected) => {
  const part = await shown(tag);
  // A part is laid out again once it has measured itself.
  for (const one of expected)
    await expect.poll(() => read(pictureOf(part)).words.toLowerCase()).toContain(one.toLowerCase());
  const svg = pictureOf(part);
  const { picture } = read(svg);
  expect(picture.querySelector('parsererror')).toBeNull();
  // No other program knows these.
  expect(svg).not.toMatch(/foreignObject|class=|var\(|oklch|oklab|color-mix|light-dark|NaN|undefined/);
  const { width, height } = await loads(svg);
  expect(width).toBeGreaterThanOrEqual(part.offsetWidth);
  expect(height).toBeGreaterThanOrEqual(part.offsetHeight);
});
