import type { EditorView } from '@codemirror/view';
import { afterEach, expect, test } from 'vitest';
import { page as pageView, userEvent } from 'vitest/browser';
import '../../ui/tokens.css';
import type { DocumentId } from '../../base/ids.ts';
import { PlainPage } from '../testing/plain-page.ts';
import { PlainValues } from '../testing/plain-values.ts';
import { eventually } from '../testing/eventually.ts';
import type { Commenting } from '../editor/comment-marks.ts';
import { openEditor } from '../editor/editor.ts';
import { openFind } from '../editor/find.ts';
import { preview } from '../editor/preview/preview.ts';
import { pageLinks, showLinks } from '../editor/page-links.ts';
import { insertButton } from '../editor/insert-button.ts';
import { textAids } from './writing-aids.ts';

const ferry = { documentId: 'fe'.repeat(16) as DocumentId, shown: 'Ferry [notes]' };

let close = (): void => undefined;
afterEach(() => close());

function open(text: string) {
  const page = new PlainPage(text);
  const host = document.createElement('div');
  host.style.cssText = 'height: 400px; width: 700px';
  document.body.append(host);
  const asked: Commenting[] = [];
  const editor = openEditor({
    parent: host,
    page,
    values: new PlainValues(),
    onComment: commenting => asked.push(commenting),
    onTitle: () => undefined,
    preview,
  });
  editor.extend([textAids(undefined), insertButton, pageLinks(() => [])]);
  close = () => {
    editor.close();
    host.remove();
  };
  const { view } = editor;
  view.focus();
  return { page, host, view, asked };
}
const bar = (view: EditorView) => view.dom.querySelector<HTMLElement>('[role=toolbar]')!;
const button = (view: EditorView, name: string) =>
  bar(view).querySelector<HTMLButtonElement>(`button[aria-label="${name}"]`)!;

test(
  'a bar over the selection makes it bold, italic, a link, or asks for a comment',
  { tags: 'rest' },
  async () => {
    const { page, view, asked } = open('# Plan\n\nThe ferry leaves.');
    expect(bar(view).hidden).toBe(true);
    view.dispatch({ selection: { anchor: 12, head: 17 } });
    await eventually(() => expect(bar(view).hidden).toBe(false));
    const box = bar(view).getBoundingClientRect();
    expect(box.bottom).toBeLessThanOrEqual(view.coordsAtPos(12)!.top);
    await userEvent.click(button(view, 'Bold'));
    expect(page.text()).toBe('# Plan\n\nThe **ferry** leaves.');
    expect(button(view, 'Bold').ariaPressed).toBe('true');
    await userEvent.click(button(view, 'Bold'));
    await userEvent.click(button(view, 'Comment'));
    expect(asked).toEqual([{ type: 'begin', from: 12, to: 17 }]);

    await userEvent.click(button(view, 'Link'));
    await userEvent.keyboard('not an address{Enter}');
    expect(bar(view).querySelector('input')?.ariaInvalid).toBe('true');
    await userEvent.fill(bar(view).querySelector('input')!, 'example.org/a_(b)');
    await userEvent.keyboard('{Enter}');
    expect(page.text()).toBe('# Plan\n\nThe [ferry](https://example.org/a_%28b%29) leaves.');
    expect(view.hasFocus).toBe(true);
    await eventually(() => expect(bar(view).hidden).toBe(true));
  },
);

test('a page shows which others link to it, behind its text', async () => {
  const { view, host } = open('one');
  showLinks(view, [{ ...ferry, href: '#/space/a' }]);
  view.dispatch({ changes: { from: 3, insert: '\ntwo' } });
  const links = (): HTMLAnchorElement[] => [...host.querySelectorAll<HTMLAnchorElement>('nav a')];
  await eventually(() => expect(links().map(link => link.textContent)).toEqual([ferry.shown]));
  expect(links()[0]!.getBoundingClientRect().top).toBeGreaterThan(view.coordsAtPos(7)!.bottom);
  showLinks(view, []);
  await eventually(() => expect(links()).toEqual([]));
});

test(
  'a search finds what the editor has not drawn, counts, and replaces all of it',
  { tags: 'rest' },
  async () => {
    const lines = Array.from({ length: 1000 }, (_, n) => (n % 300 === 299 ? `needle ${String(n)}` : 'hay'));
    const { page, view, host } = open(lines.join('\n'));
    openFind(view);
    const status = (): string | undefined => host.querySelector('[role=status]')?.textContent;
    await userEvent.keyboard('Needle');
    await eventually(() => expect(status()).toBe('3'));
    await userEvent.keyboard('{Enter}');
    await eventually(() => expect(status()).toBe('1 of 3'));
    expect(host.querySelector('.cm-searchMatch-selected')?.textContent).toBe('needle');
    await userEvent.keyboard('{F3}{Shift>}{F3}{/Shift}{F3}{F3}');
    await eventually(() => expect(status()).toBe('3 of 3'));
    const press = (name: string) =>
      userEvent.click(
        [...host.querySelectorAll('button')].find(one => (one.ariaLabel ?? one.textContent).trim() === name)!,
      );
    await press('Match case');
    await eventually(() => expect(status()).toBe('None'));
    await press('Match case');
    await press('Replace');
    await userEvent.fill(host.querySelector('[aria-label="Replace with"]')!, 'pin');
    await press('Replace all');
    expect(page.text()).toBe(lines.join('\n').replaceAll('needle', 'pin'));
    await userEvent.keyboard('{Escape}');
    await eventually(() => expect(host.querySelector('[role=search]')).toBeNull());
    expect(view.hasFocus).toBe(true);
  },
);

test(
  '[MATCH4] other spellings are found, and replaced only after they were listed',
  { tags: 'rest' },
  async () => {
    const { page, view, host } = open('Cote, côté, cote\u0301 et cote.');
    const press = (name: string) =>
      userEvent.click([...host.querySelectorAll('button')].find(one => one.textContent.trim() === name)!);
    openFind(view);
    await userEvent.keyboard('cote');
    await eventually(() => expect(host.querySelector('[role=status]')?.textContent).toBe('4'));
    await press('Replace');
    await userEvent.fill(host.querySelector('[aria-label="Replace with"]')!, 'x');
    await press('All');
    expect(page.text()).toBe('x, côté, cote\u0301 et x.');
    expect(host.querySelector('[role=search]')?.textContent).toContain('“côté”, “cote\u0301”');
    await press('Replace these too');
    expect(page.text()).toBe('x, x, x et x.');
  },
);

test('[MATCH1] the menu after / ignores accents', { tags: 'rest' }, async () => {
  const { page } = open('');
  await userEvent.keyboard('/dívider{Enter}');
  expect(page.text()).toMatch(/^---\n/);
});

test('the slash menu knows the usual words', { tags: 'rest' }, async () => {
  const { page } = open('');
  await userEvent.keyboard('/todo{Enter}a{Enter}/bullet{Enter}b{Enter}/h2{Enter}c{Enter}/divider{Enter}');
  expect(page.text()).toBe('- [ ] a\n- b\n## c\n\n---\n');
});

test(
  'the bar makes lines a list and text again, and its form changes and removes a link',
  { tags: 'rest' },
  async () => {
    const { page, view } = open('[one](https://a.example)\n# two');
    const press = async (name: string): Promise<void> => {
      await eventually(() => expect(button(view, name)).not.toBeNull());
      await userEvent.click(button(view, name));
    };
    view.dispatch({ selection: { anchor: 0, head: view.state.doc.length } });
    await press('List');
    expect(page.text()).toBe('- [one](https://a.example)\n- two');
    await press('List');
    view.dispatch({ selection: { anchor: 2 }, userEvent: 'select.pointer' });
    await pageView.getByRole('button', { name: 'Edit link' }).click();
    await userEvent.keyboard('b.example{Tab}first{Enter}');
    expect(page.text()).toBe('[first](https://b.example/)\ntwo');
    view.dispatch({ selection: { anchor: 2 }, userEvent: 'select.pointer' });
    await pageView.getByRole('button', { name: 'Edit link' }).click();
    await userEvent.keyboard('{Tab}{Tab}{Enter}');
    expect(page.text()).toBe('first\ntwo');
  },
);
