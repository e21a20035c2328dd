/**
 * One text, one reading: on the page while people write, on the page to read, in HTML, on paper and
 * on the clipboard. micromark, which GitHub's own rules are tested with, is the judge of what that
 * reading is; `ours` says where we differ on purpose.
 */
import { EditorView } from '@codemirror/view';
import { micromark } from 'micromark';
import { frontmatter } from 'micromark-extension-frontmatter';
import { gfmAutolinkLiteral, gfmAutolinkLiteralHtml } from 'micromark-extension-gfm-autolink-literal';
import { gfmStrikethrough, gfmStrikethroughHtml } from 'micromark-extension-gfm-strikethrough';
import { gfmTable, gfmTableHtml } from 'micromark-extension-gfm-table';
import { gfmTaskListItem, gfmTaskListItemHtml } from 'micromark-extension-gfm-task-list-item';
import { afterEach, expect, test } from 'vitest';
import '../../ui/tokens.css';
import { openEditor } from '../editor/editor.ts';
import { preview } from '../editor/preview/preview.ts';
import { ImageStore } from '../images/image-store.ts';
import { eventually } from '../testing/eventually.ts';
import { PlainPage } from '../testing/plain-page.ts';
import { PlainValues } from '../testing/plain-values.ts';
import { sessionForEach } from '../testing/session.ts';
import { htmlOf } from '../page/as-html.ts';

const space = sessionForEach();

const badge = '[![Logo](https://example.org/b.svg)](https://example.org/)';
const badgeHtml = '<a href="https://example.org/">Logo</a>';

/** `ours`: what we make of it, where that is not what the judge makes of it. */
const texts: readonly { readonly text: string; readonly ours?: string }[] = [
  // Lines.
  { text: 'Ana Lee\nMain Street 5\nBerlin' },
  { text: 'two blanks  \nand a backslash\\\nend a line' },
  { text: '> quoted\n> twice\n\n- an item\n  of two lines\n- another' },
  { text: 'First\nSecond\n===' },
  // Addresses without marks.
  { text: 'See https://example.org/hours today.' },
  { text: '(https://example.org/a), https://example.org/a_(b). And www.example.org!' },
  { text: 'https://example.org?day=1&hour=2 https://example.org#top http://localhost:8080/x' },
  { text: '**https://example.org/a** and *www.example.org*, or "https://example.org/b"' },
  { text: '<https://example.org/c> `https://example.org/d` ana@example.org' },
  {
    text: '[https://example.org/a] 见https://example.org/图。好',
    ours:
      '<p>[<a href="https://example.org/a">https://example.org/a</a>] 见' +
      '<a href="https://example.org/%E5%9B%BE">https://example.org/图</a>。好</p>',
  },
  { text: '[https://example.org](https://example.org/other)' },
  // Links.
  { text: '[a **bold** word](https://example.org/x "title") and [another](<https://example.org/a b>)' },
  {
    text: 'See [the office][1], [Office][] and [office].\n\n[1]: https://example.org/1\n[office]: https://example.org/2',
  },
  { text: 'No [link] here, nor [*there*][x].' },
  // Pictures from elsewhere are links, which load nothing; one in a link is that link.
  { text: badge, ours: `<p>${badgeHtml}</p>` },
  { text: `Built by ${badge}, ${badge}.`, ours: `<p>Built by ${badgeHtml}, ${badgeHtml}.</p>` },
  {
    text: '![a *map*](https://example.org/map.png).',
    ours: '<p><a href="https://example.org/map.png">a map</a>.</p>',
  },
  // Footnotes stand where they were written, under the name that they were given.
  {
    text: 'Open late[^1], and early[^b].\n\n[^1]: Fridays\n[^b]: Only *May*\n\n    and June\n\nEnd [^2].',
    ours:
      '<p>Open late<sup>1</sup>, and early<sup>b</sup>.</p><div><p><sup>1</sup> Fridays</p></div>' +
      '<div><p><sup>b</sup> Only <em>May</em></p><p>and June</p></div><p>End [^2].</p>',
  },
  // What is not for readers.
  { text: '---\ntitle: Garden plan\ndate: 2026-03-04\ntags:\n  - a\n- b\n---\n\nDig first.' },
  { text: '+++\ntitle = "Garden"\n+++\nDig first.' },
  {
    text: '---\n\nDig first.\n\n---\n\nThen sow.',
    ours: '<hr><p>Dig first.</p><hr><p>Then sow.</p>',
  },
  {
    text: 'Dig <!-- how deep? --> first.\n\n<!-- ask\n\nAna -->\n\nThen sow.',
    ours: '<p>Dig  first.</p><p>Then sow.</p>',
  },
  {
    text: 'Dig.\n\n<!-- never closed\n\nThen sow.',
    ours: '<p>Dig.</p><p>&lt;!-- never closed<br><br>Then sow.</p>',
  },
  // Lists in lists.
  { text: '- one\n  - two\n    - three\n      - four' },
  { text: '- one\n   - two\n      - three\n- four' },
  { text: '* one\n    * two\n        * three\n* four' },
  { text: '- one\n\t- two\n\t\t- three' },
  { text: '-\tone\n-   two\n+ three' },
  { text: '1. one\n   - two\n2. three\n\n   more\n3. four' },
  { text: '7) one\n8) two' },
  { text: '- [ ] open\n- [x] done\n  - [ ] within\n-  [ ] further' },
  { text: '- one\n\n- two' },
  // Words.
  { text: 'Gone: ~~all of it~~, ~~**bold**~~. From 3~4 to 5~6.' },
  { text: '**bold**, __too__, *soft*, _too_, ***both***, snake_case_name, 2*3*4' },
  { text: 'AT&amp;T &copy; 2026 &#8211; &nbsp;&lt;b&gt; &unknown; \\*plain\\* \\# \\_' },
  { text: '`a  b` `` ` `` ` x `' },
  { text: '<b>bold</b> and <img src=x onerror=alert(1)>' },
  { text: '# One #\n\n## Two ##\n\nThree\n-----\n\n***\n\n#no heading' },
  { text: '```js\nlet a = "<b>";\n\n  b\n```\n\n    indented\n\n> ```\n> quoted\n> ```' },
  { text: '| Day | High |\n| :-- | --: |\n| `a\\|b` | 1 \\| 2 |\n| **x** | |' },
  {
    text: '| a |\n| - |\n| one<br>two |',
    ours: '<table><thead><tr><th>a</th></tr></thead><tbody><tr><td>one<br>two</td></tr></tbody></table>',
  },
];

const blocks = 'p,h1,h2,h3,li,td,th,blockquote,div';

const endsText = (beside: Node | null): boolean =>
  beside === null || (beside instanceof Element && beside.matches('ul, ol, p, pre, blockquote'));

/** The judge breaks no lines, writes a line end after each block, and numbers what it links. */
function judged(text: string): string {
  const html = micromark(text, {
    extensions: [
      frontmatter(['yaml', 'toml']),
      gfmAutolinkLiteral(),
      gfmStrikethrough({ singleTilde: false }),
      gfmTable(),
      gfmTaskListItem(),
    ],
    htmlExtensions: [gfmAutolinkLiteralHtml(), gfmStrikethroughHtml(), gfmTableHtml(), gfmTaskListItemHtml()],
  });
  const { body } = new DOMParser().parseFromString(html, 'text/html');
  for (const line of body.querySelectorAll('br')) line.remove();
  const words = document.createTreeWalker(body, NodeFilter.SHOW_TEXT);
  const found: Text[] = [];
  while (words.nextNode()) found.push(words.currentNode as Text);
  for (const node of found) {
    if ((node.parentElement?.closest('pre') ?? null) !== null) continue;
    const isLast = endsText(node.nextSibling);
    const own = node.parentElement?.matches('body,ul,ol,blockquote,table,thead,tbody,tr') === true;
    const isFirst = endsText(node.previousSibling);
    let inner = node.data;
    if (own || isLast) inner = inner.replace(/\n$/, '');
    if (own || isFirst) inner = inner.replace(/^\n/, '');
    const lines = inner
      .split(/[ \t]*\n[ \t]*/)
      .flatMap((line, n) => (n === 0 ? [line] : [document.createElement('br'), line]));
    node.replaceWith(...lines.filter(line => line !== ''));
  }
  return plain(body);
}
/** Without what says the same in two ways. */
function plain(box: HTMLElement): string {
  box.normalize();
  for (const link of box.querySelectorAll('a')) {
    link.setAttribute('href', new URL(link.href).href.replace('http://www.', 'https://www.'));
    link.removeAttribute('rel');
  }
  for (const one of box.querySelectorAll('[class], [start="1"], [align=left]'))
    for (const name of ['class', 'start', 'align'])
      if (name !== 'start' || one.getAttribute(name) === '1')
        if (name !== 'align' || one.getAttribute(name) === 'left') one.removeAttribute(name);
  // The judge names a block's language in a class.
  for (const code of box.querySelectorAll('[data-info]')) code.removeAttribute('data-info');
  for (const code of box.querySelectorAll('pre > code'))
    code.textContent = code.textContent.replace(/\n$/, '');
  for (const input of box.querySelectorAll('input')) input.replaceWith(input.checked ? '[x]' : '[ ]');
  box.normalize();
  return box.innerHTML;
}
function ofText(text: string): HTMLElement {
  const box = document.createElement('div');
  box.innerHTML = htmlOf(text, new ImageStore(space()));
  return box;
}

test.each(texts)('as HTML: $text', ({ text, ours }) => {
  expect(plain(ofText(text))).toBe(ours ?? judged(text));
});

let close = (): void => undefined;
afterEach(() => close());

/** All words in sight, without the signs that are no part of them. */
function wordsOn(root: HTMLElement, signs: string): string {
  const copy = root.cloneNode(true) as HTMLElement;
  for (const sign of copy.querySelectorAll(signs)) sign.remove();
  // An address that links name stays in sight for those who write.
  for (const line of copy.querySelectorAll('.cm-line'))
    if (/^\[\w+\]: /.test(line.textContent)) line.remove();
  for (const part of copy.querySelectorAll(`${blocks}, br, .cm-line, pre`)) part.before(' ');
  return copy.textContent.replace(/\s+/g, '');
}

test.each(texts)('on the page, while people write: $text', async ({ text }) => {
  const parent = document.createElement('div');
  parent.style.cssText = 'height: 900px; width: 700px';
  document.body.append(parent);
  const editor = openEditor({
    parent,
    page: new PlainPage(text),
    values: new PlainValues(),
    onComment: () => undefined,
    onTitle: () => undefined,
    preview,
    onPlain: () => undefined,
  });
  close = () => {
    editor.close();
    parent.remove();
  };
  const content = EditorView.findFromDOM(parent)!.contentDOM;
  await eventually(() =>
    expect(wordsOn(content, '.md-dot, .md-aside, .cm-linked-from')).toBe(wordsOn(ofText(text), 'none')),
  );
});
