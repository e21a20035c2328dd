import { afterEach, expect, test, vi } from 'vitest';
import { userEvent } from 'vitest/browser';
import { load } from '../chunks.ts';
import '../../ui/tokens.css';
import { accessibilityFaults } from '../testing/axe.ts';
import { PlainPage } from '../testing/plain-page.ts';
import { PlainValues } from '../testing/plain-values.ts';
import { openSession } from '../testing/session.ts';
import { WsPage } from './ws-page.ts';
import { eventually } from '../testing/eventually.ts';

afterEach(() => {
  document.body.replaceChildren();
  vi.restoreAllMocks();
});

async function open(text: string, prepare?: (page: PlainPage) => void) {
  await load.editor();
  const page = new PlainPage(text);
  prepare?.(page);
  const element = new WsPage();
  element.style.height = '1000px';
  Object.assign(element, { page, values: new PlainValues(), session: await openSession() });
  const said: string[] = [];
  element.addEventListener('remark-made', ({ detail }) => said.push(detail));
  document.body.append(element);
  await eventually(() => expect(element.view).toBeDefined());
  return { page, element, said };
}

const table = '| Day | High |\n| --- | --- |\n| Fri | 11:42 |\n\nafter';

test('a page has a name and no fault that a screen reader would meet', async () => {
  const { said } = await open(`# Plan\n\n${table}`);
  expect(await accessibilityFaults()).toEqual([]);
  expect(said).toEqual([]);
});

test('if the editor’s chunk is loaded, the text is rendered before the browser can draw a frame', async () => {
  await load.editor();
  const element = Object.assign(new WsPage(), { page: new PlainPage('one'), values: new PlainValues() });
  document.body.append(element);
  await element.updateComplete;
  await element.updateComplete;
  expect(element.view?.state.doc.toString()).toBe('one');
});

test('a page whose preview cannot be drawn opens as plain Markdown, says so once, and is written on', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
  vi.spyOn(HTMLTableElement.prototype, 'createTHead').mockImplementation(() => {
    throw new Error('planted');
  });
  const { page, element, said } = await open(`\n${table}`);
  element.focus();
  await userEvent.keyboard('Hello');
  expect(page.text()).toBe(`Hello\n${table}`);
  expect([...element.querySelectorAll('.cm-line')].map(line => line.textContent)).toEqual(
    page.text().split('\n'),
  );
  expect(said).toEqual([expect.stringContaining('plain Markdown')]);
});

const button = (element: WsPage, name: string): HTMLButtonElement =>
  [...element.renderRoot.querySelectorAll('button')].find(({ textContent }) => textContent.trim() === name)!;
const reader = (element: WsPage): ShadowRoot => element.renderRoot.querySelector('ws-reading')!.shadowRoot!;

test(
  'the reading view has the whole page as real HTML, and no accessibility violation',
  { tags: 'slow' },
  async () => {
    const far = Array.from({ length: 500 }, (_, n) => `Line ${String(n)}.`).join('\n\n');
    const text = `# Plan\n\nA **bold** [word](https://example.org).\n\n## Part one\n\n3. three\n1. four\n\n- [x] tea\n\n${table}\n\n${far}`;
    const { element, page } = await open(text);
    button(element, 'Read').click();
    await eventually(() => expect(reader(element).querySelector('h1')?.textContent.trim()).toBe('Plan'));
    const root = reader(element);
    expect(root.querySelector('h2')?.textContent.trim()).toBe('Part one');
    expect(root.querySelector('strong')?.textContent).toBe('bold');
    expect(root.querySelector('a')?.href).toBe('https://example.org/');
    expect(root.querySelector('ol')?.start).toBe(3);
    expect(root.querySelectorAll('td').length).toBe(2);
    expect(root.textContent).toContain('Line 499.');
    expect(await accessibilityFaults()).toEqual([]);
    root.querySelector<HTMLInputElement>('input')!.click();
    expect(page.text()).toContain('- [ ] tea');
  },
);

test('editing resumes at the position that the user was reading', { tags: 'rest' }, async () => {
  const text = Array.from({ length: 300 }, (_, n) => `Line ${String(n)}.`).join('\n\n');
  const { element, page } = await open(text);
  element.style.height = '500px';
  button(element, 'Read').click();
  await eventually(() => expect(reader(element).querySelectorAll('p').length).toBe(300));
  reader(element).querySelectorAll('p')[200]!.scrollIntoView();
  button(element, 'Write').click();
  await eventually(() => expect(element.view?.hasFocus).toBe(true));
  // The editor scrolls in its next frame, and a key before that would replace the target.
  await new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  await userEvent.keyboard('Here: ');
  expect(page.text()).toContain('\n\nHere: Line 200.');
  const caret = element.view!.coordsAtPos(element.view!.state.selection.main.head)!;
  expect(caret.top - element.getBoundingClientRect().top).toBeLessThan(60);
  button(element, 'Read').click();
  await eventually(() => expect(element.isRead).toBe(true));
  await element.updateComplete;
  const read = reader(element).querySelectorAll('p')[200]!;
  // The reading view starts at a whole paragraph, so the line moves by less than one.
  const { top } = read.getBoundingClientRect();
  const paragraphHeight = top - read.previousElementSibling!.getBoundingClientRect().top;
  expect(Math.abs(top - caret.top)).toBeLessThan(paragraphHeight);
});

test(
  'what others write appears when they pause, and only in its own paragraph',
  { tags: 'rest' },
  async () => {
    const { element, page } = await open('one\n\ntwo\n\nthree');
    button(element, 'Read').click();
    await eventually(() => expect(reader(element).querySelectorAll('p').length).toBe(3));
    const [first, , last] = reader(element).querySelectorAll('p');
    let changes = 0;
    const seen = new MutationObserver(() => changes++);
    seen.observe(reader(element), { subtree: true, childList: true, characterData: true });
    [...' and more'].forEach((letter, n) => page.receive([{ from: 8 + n, to: 8 + n, insert: letter }]));
    expect(changes).toBe(0);
    await eventually(() =>
      expect(reader(element).querySelectorAll('p')[1]?.textContent).toBe('two and more'),
    );
    seen.disconnect();
    expect(changes).toBe(1);
    expect(reader(element).querySelectorAll('p')[0]).toBe(first);
    expect(reader(element).querySelectorAll('p')[2]).toBe(last);
  },
);

test('a page that several people wrote says so under its title', async () => {
  const under = (element: WsPage): string =>
    getComputedStyle(element.querySelector('.cm-line')!, '::after').content;
  expect(under((await open('# Plan')).element)).toBe('none');
  const { element } = await open('# Plan', ({ history }) => {
    history.note('# Pla', { name: 'Ana', colour: 2 }, false);
    history.note('# Plan', { name: 'Yoko', colour: 1 }, true);
  });
  expect(under(element)).toBe('"Two people, 2 changes"');
  button(element, 'Read').click();
  await eventually(() =>
    expect(reader(element).querySelector('.by')?.textContent).toBe('Two people, 2 changes'),
  );
});
