/**
 * If something is wider than the window, it breaks or scrolls by itself, and the page stays as wide
 * as it is.
 */
import { afterEach, expect, test } from 'vitest';
import { userEvent } from 'vitest/browser';
import '../../../ui/tokens.css';
import { accessibilityFaults } from '../../testing/axe.ts';
import { imageIdFor } from '../../images/image-store.ts';
import { PlainPage } from '../../testing/plain-page.ts';
import { PlainValues } from '../../testing/plain-values.ts';
import { sessionForEach } from '../../testing/session.ts';
import { openEditor } from '../editor.ts';
import { ImageStore, preview, intake } from './preview.ts';
import { eventually } from '../../testing/eventually.ts';

const space = sessionForEach();

let close = (): void => undefined;
afterEach(() => close());

function open(text: string, imageStore = new ImageStore(space())): HTMLElement {
  const parent = document.createElement('div');
  parent.style.cssText = 'container-type: inline-size; height: 500px; width: 342px';
  document.body.append(parent);
  const editor = openEditor({
    parent,
    page: new PlainPage(`A line before it, long enough to go to the end of the window.\n\n${text}\n\nafter`),
    values: new PlainValues(),
    onComment: () => undefined,
    onTitle: () => undefined,
    extensions: intake({ imageStore, report: () => undefined }),
    preview,
  });
  close = () => {
    editor.close();
    imageStore.close();
    parent.remove();
  };
  return parent;
}

const days = `| Day | Ferry | From | To | Captain | Cabins | Remarks |
| --- | --- | --- | --- | --- | --- | --- |
| Saturday | Aurora | North pier | Skerries | Wilhelmina | 12 | Not in fog |`;
const long = 'x'.repeat(300);

const wide: Readonly<Record<string, string>> = {
  'a table of seven columns': days,
  'a table with a long address': `| Where |\n| --- |\n| https://example.org/${long} |`,
  'a long word': long,
  'a long address': `https://example.org/${long} and [${long}](https://example.org/${long})`,
  'a line of code': `\`\`\`\nconst ${long} = 1;\n\`\`\`\n\n\`${long}\``,
  'long words in lists and quotes': `- one\n  - two\n    - ${long}\n- [ ] ${long}\n\n> ${long}\n> > ${long}`,
  'a long heading': `# ${long}`,
  'a picture that is not here, with a long name': `![${long}](peerloom:${'ab'.repeat(16)})`,
};
for (const [what, text] of Object.entries(wide))
  test(`${what} leaves the ends of all lines in reach`, () => {
    const parent = open(text);
    const { right } = parent.getBoundingClientRect();
    const lines = [...parent.querySelectorAll('.cm-line')];
    expect(lines.length).toBeGreaterThanOrEqual(3);
    for (const line of lines) {
      const words = document.createRange();
      words.selectNodeContents(line);
      expect(words.getBoundingClientRect().right).toBeLessThanOrEqual(right);
    }
  });

test('a picture is no wider than the page', async () => {
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [1600, 40];
  const blob = await new Promise<Blob | null>(resolve => canvas.toBlob(resolve));
  const bytes = new Uint8Array(await blob!.arrayBuffer());
  const id = imageIdFor(bytes);
  const session = space();
  session.valuesOf(id).transact(document => document.root.set('bytes', bytes));
  const parent = open(`![wide](peerloom:${id})`, new ImageStore(session));
  await eventually(() => expect(parent.querySelector<HTMLImageElement>('img.md-image')?.complete).toBe(true));
  const { width } = parent.querySelector('.md-image')!.getBoundingClientRect();
  expect(width).toBeGreaterThan(200);
  expect(width).toBeLessThanOrEqual(342 - 2 * 24);
});

test(
  'a table that does not fit scrolls alone, by keys too, and says what it is',
  { tags: 'rest' },
  async () => {
    const parent = open(`${days}\n\n| a | b |\n| - | - |\n| 1 | 2 |`);
    const [scrolls, fits] = parent.querySelectorAll<HTMLElement>('.md-table-box');
    await eventually(() => expect(scrolls?.getAttribute('role')).toBe('region'));
    expect(scrolls!.getAttribute('aria-label')).toBe('Table: Day, Ferry, From, To, Captain, Cabins, Remarks');
    expect(fits!.hasAttribute('tabindex')).toBe(false);
    expect(await accessibilityFaults(parent)).toEqual([]);
    // Words stay whole.
    const name = [...scrolls!.querySelectorAll('td')].find(cell => cell.textContent === 'Wilhelmina')!;
    const words = document.createRange();
    words.selectNodeContents(name);
    expect(words.getClientRects()).toHaveLength(1);
    scrolls!.focus();
    await userEvent.keyboard('{ArrowRight}');
    await eventually(() => expect(scrolls!.scrollLeft).toBeGreaterThan(0));
  },
);
