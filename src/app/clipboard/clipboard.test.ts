/** What a page becomes when people paste, and what they take away from it. */
import type { EditorView } from '@codemirror/view';
import { afterEach, describe, expect, test } from 'vitest';
import { userEvent } from 'vitest/browser';
import '../../ui/tokens.css';
import { openEditor } from '../editor/editor.ts';
import { shownPictures } from '../editor/preview/images.ts';
import { ImageStore, preview } from '../editor/preview/preview.ts';
import { markdownType } from '../editor/transfer/copy.ts';
import { imageIdOf } from '../images/image-store.ts';
import { eventually } from '../testing/eventually.ts';
import { PlainPage } from '../testing/plain-page.ts';
import { PlainValues } from '../testing/plain-values.ts';
import { sessionForEach } from '../testing/session.ts';
import { clipboard } from './clipboard.ts';

const space = sessionForEach();

let ends: (() => void)[] = [];
afterEach(() => {
  for (const end of ends) end();
  ends = [];
});

/** `text`: what is between `[[` and `]]` is selected; `¦` is the caret. */
function open(text = '', imageStore = new ImageStore(space())) {
  const anchor = Math.max(0, text.indexOf('[['), text.indexOf('¦'));
  const head = text.includes('[[') ? text.indexOf(']]') - 2 : anchor;
  const page = new PlainPage(text.replace(/\[\[|\]\]|¦/g, ''));
  const parent = document.createElement('div');
  parent.style.cssText = 'height: 400px; width: 700px';
  document.body.append(parent);
  const said: string[] = [];
  const editor = openEditor({
    parent,
    page,
    values: new PlainValues(),
    onComment: () => undefined,
    onTitle: () => undefined,
    extensions: [shownPictures(imageStore), clipboard({ imageStore, report: words => said.push(words) })],
    preview,
  });
  const { view } = editor;
  view.focus();
  view.dispatch({ selection: { anchor, head } });
  ends.push(() => {
    editor.close();
    imageStore.close();
    parent.remove();
  });
  const becomes = (expected: string | RegExp) =>
    eventually(() =>
      typeof expected === 'string'
        ? expect(page.text()).toBe(expected)
        : expect(page.text()).toMatch(expected),
    );
  return { editor, page, parent, view, said, shelf: imageStore, becomes };
}

type Data = Readonly<Record<string, string>>;
function paste(view: EditorView, data: Data, ...files: readonly File[]): void {
  const clipboardData = new DataTransfer();
  for (const [type, value] of Object.entries(data)) clipboardData.setData(type, value);
  for (const file of files) clipboardData.items.add(file);
  view.contentDOM.dispatchEvent(
    new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
  );
}
function copy(view: EditorView, type: 'copy' | 'cut' = 'copy'): Record<string, string> {
  const clipboardData = new DataTransfer();
  view.contentDOM.dispatchEvent(new ClipboardEvent(type, { clipboardData, bubbles: true, cancelable: true }));
  return Object.fromEntries(clipboardData.types.map(type => [type, clipboardData.getData(type)]));
}

async function picture(width = 40, height = 30, colour = 'red', name = 'Plan.png'): Promise<File> {
  const canvas = new OffscreenCanvas(width, height);
  const context = canvas.getContext('2d')!;
  context.fillStyle = colour;
  context.fillRect(0, 0, width / 2, height);
  return new File([await canvas.convertToBlob()], name, { type: 'image/png' });
}
const base64 = async (file: Blob): Promise<string> =>
  btoa(String.fromCharCode(...new Uint8Array(await file.arrayBuffer())));

const heading = {
  'text/html': '<h2>Plan</h2><p>One <b>bold</b> word</p>',
  'text/plain': 'Plan\nOne bold word',
};

describe('pasted formatted text', () => {
  test(
    'becomes Markdown in one edit, which one undo takes back and nothing else',
    { tags: 'rest' },
    async () => {
      const { page, view, becomes } = open('');
      await userEvent.keyboard('Before');
      view.dispatch({ changes: { from: 6, insert: '\n' }, selection: { anchor: 7 }, userEvent: 'input' });
      paste(view, heading);
      await becomes('Before\n## Plan\n\nOne **bold** word');
      await userEvent.keyboard('!');
      expect(page.text()).toBe('Before\n## Plan\n\nOne **bold** word!');
      await userEvent.keyboard('{Control>}zz{/Control}');
      expect(page.text()).toBe('Before\n');
    },
  );

  test('goes where it was pasted, before what is typed meanwhile, and after what was pasted earlier', async () => {
    const { view, becomes } = open('a¦ z');
    paste(view, { 'text/html': '<b>1</b>', 'text/plain': '1' });
    paste(view, { 'text/html': '<b>2</b>', 'text/plain': '2' });
    await userEvent.keyboard('typed');
    await becomes('a**12**typed z');
  });

  test.each([
    ['in a sentence', 'He said ¦ today', '<b>yes</b>', 'He said **yes** today'],
    ['a heading behind words', 'Words¦', '<h2>Plan</h2>', 'Words\n\n## Plan'],
    ['a heading behind its own mark', '## ¦', '<h3>Plan</h3>', '### Plan'],
    [
      'a list behind the mark of an item',
      '- one\n- ¦',
      '<ul><li>two</li><li>three</li></ul>',
      '- one\n- two\n- three',
    ],
    ['a list behind an item', '- one¦', '<ul><li>two</li></ul>', '- one\n- two'],
    ['paragraphs in an item', '- ¦', '<p><b>a</b></p><p>b</p>', '- **a**\n- b'],
    ['paragraphs in a quote', '> ¦', '<p><b>a</b></p><p>b</p>', '> **a**\n>\n> b'],
    [
      'a table under a line',
      'Words\n¦',
      '<table><tr><td>a</td><td>b</td></tr></table>',
      'Words\n\n| a | b |\n| --- | --- |\n\n',
    ],
    [
      'a table in a sentence',
      'Wo¦rds',
      '<table><tr><td>a</td><td>b</td></tr></table>',
      'Wo\n\n| a | b |\n| --- | --- |\n\nrds',
    ],
    [
      'cells in a table of as many',
      '| a | b |\n| --- | --- |\n| 1 | 2¦ |',
      '<table><tr><td>3</td><td>4</td></tr><tr><td>5</td><td>6</td></tr></table>',
      '| a | b |\n| --- | --- |\n| 1 | 2 |\n| 3 | 4 |\n| 5 | 6 |',
    ],
    [
      'paragraphs in a cell',
      '| a | b |\n| --- | --- |\n| 1 | 2¦ |',
      '<p><b>x</b></p><p>y|z</p>',
      '| a | b |\n| --- | --- |\n| 1 | 2**x** y\\|z |',
    ],
    ['over a selection', 'a [[b]] c', '<i>x</i>', 'a _x_ c'],
  ])('%s', async (_where, before, html, after) => {
    const { view, becomes } = open(before);
    paste(view, { 'text/html': html, 'text/plain': 'plain' });
    await becomes(after);
  });

  test(
    'stays plain in code, by Ctrl+Shift+V, and where the HTML adds no formatting',
    { tags: 'rest' },
    async () => {
      const code = open('```\n¦\n```');
      paste(code.view, heading);
      expect(code.page.text()).toBe('```\nPlan\nOne bold word\n```');
      const { page, view } = open();
      view.contentDOM.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'V', ctrlKey: true, shiftKey: true, bubbles: true }),
      );
      paste(view, heading);
      expect(page.text()).toBe('Plan\nOne bold word');
      const markdown = open();
      paste(markdown.view, {
        'text/html': '<div><span># Title</span></div><div>* a_b</div>',
        'text/plain': '# Title\n* a_b',
      });
      expect(markdown.page.text()).toBe('\\# Title\n\\* a_b');
      const docs = open();
      paste(docs.view, {
        'text/html': '<b style="font-weight:normal"><p><span style="font-weight:400"># Title</span></p></b>',
        'text/plain': '# Title',
      });
      await docs.becomes('\\# Title');
    },
  );

  test('falls back to plain text if nothing is left of its HTML', async () => {
    const { view, becomes } = open();
    paste(view, { 'text/html': '<b><svg><path d="M0 0"/></svg></b>', 'text/plain': 'the words' });
    await becomes('the words');
  });
});

describe('cells and code', () => {
  test('cells without HTML are a table; lines of code with tabs are not', async () => {
    const { view, becomes } = open();
    paste(view, { 'text/plain': 'Име\tЧаса\r\nАна | Бо\t3\r\n"два\nреда"\t4\r\n' });
    await becomes('| Име | Часа |\n| --- | --- |\n| Ана \\| Бо | 3 |\n| два реда | 4 |\n\n');
    const early = open();
    paste(early.view, { 'text/plain': 'Name\tHours\r\n"two\nlines"\t4\r\n' });
    await early.becomes('| Name | Hours |\n| --- | --- |\n| two lines | 4 |\n\n');
    const code = open();
    paste(code.view, { 'text/plain': '\tif a:\n\t\treturn b\n\telse:\n\t\treturn c' });
    await code.becomes('\tif a:\n\t\treturn b\n\telse:\n\t\treturn c'.replaceAll('\t', '\u00a0'.repeat(4)));
  });

  const source = 'if (a * b) {\n    return "*x*";\n}';
  const vscode = `<meta charset='utf-8'><div style="color: #cccccc;background-color: #1f1f1f;font-family: Menlo, Monaco, 'Courier New', monospace;font-weight: normal;font-size: 12px;line-height: 18px;white-space: pre;"><div><span style="color: #c586c0;">if</span><span style="color: #cccccc;"> (a * b) {</span></div><div><span style="color: #cccccc;">    return "*x*";</span></div><div><span style="color: #cccccc;">}</span></div></div>`;
  const jetbrains = `<html><head><meta http-equiv="content-type" content="text/html; charset=UTF-8"></head><body><pre style="background-color:#2b2b2b;color:#a9b7c6;font-family:'JetBrains Mono',monospace;font-size:9,8pt;"><span style="color:#cc7832;">if </span>(a * b) {<br>    <span style="color:#cc7832;">return </span><span style="color:#6a8759;">"*x*"</span>;<br>}</pre></body></html>`;
  test.each([
    [
      'VS Code',
      { 'text/html': vscode, 'vscode-editor-data': '{"version":1,"mode":"typescriptreact"}' },
      '```tsx\n',
    ],
    ['VS Code in another browser', { 'text/html': vscode }, '```\n'],
    ['JetBrains', { 'text/html': jetbrains }, '```\n'],
  ])('code from %s stays code, letter for letter', async (_editor, data, fence) => {
    const { view, becomes } = open();
    paste(view, { ...data, 'text/plain': source });
    await becomes(`${fence}${source}\n\`\`\`\n`);
  });

  test('a name, and prose from an editor for code, go in as they are', async () => {
    const { view, becomes } = open('Call ¦.');
    paste(view, { 'text/html': vscode, 'text/plain': 'my_name' });
    await becomes('Call my_name.');
    const prose = open();
    const data = '{"version":1,"mode":"markdown"}';
    paste(prose.view, { 'text/html': vscode, 'vscode-editor-data': data, 'text/plain': '# A\n\n- b' });
    await prose.becomes('# A\n\n- b');
  });
});

describe('a pasted URL', () => {
  const address = 'https://example.org/a_(b)?c=d';
  const linked = 'https://example.org/a_%28b%29?c=d';
  test('over selected words links them, and undo leaves the words', async () => {
    const { page, view } = open('See [[the plan]] today');
    // Edge puts the page's title there, as a link.
    paste(view, { 'text/plain': address, 'text/html': `<a href="${address}">A title</a>` });
    expect(page.text()).toBe(`See [the plan](${linked}) today`);
    await userEvent.keyboard('{Control>}z{/Control}');
    expect(page.text()).toBe('See the plan today');
  });
  test.each([
    ['over an address', 'See [[https://old.example]] now', `See ${address} now`],
    ['over two lines', '[[a\nb]]', address],
    ['in code', '`[[a]]`', `\`${address}\``],
    ['with no selection', 'See ¦.', `See ${address}.`],
  ])('%s is inserted as text', (_where, before, after) => {
    const { page, view } = open(before);
    paste(view, { 'text/plain': address });
    expect(page.text()).toBe(after);
  });
  test('that would run a script is not made a link', () => {
    const { page, view } = open('[[a]]');
    paste(view, { 'text/plain': 'javascript:alert(1)' });
    expect(page.text()).toBe('javascript:alert(1)');
  });
});

describe('pictures', () => {
  const one = /^!\[Plan\]\(peerloom:\w{32}\)\n$/;
  test.each([
    ['its name beside it', { 'text/plain': 'Plan.png' }],
    ['its path beside it', { 'text/plain': '/home/ana/My%20files/Plan.png' }],
    [
      'its address beside it',
      { 'text/plain': 'file:///home/ana/Plan.png', 'text/uri-list': 'file:///home/ana/Plan.png' },
    ],
    [
      'only HTML that names it',
      { 'text/html': '<meta charset="utf-8"><img src="https://example.org/Plan.png" alt="x">' },
    ],
    ['nothing else', {}],
  ])('a file that was copied, with %s, is a picture', async (_how, data: Data) => {
    const { view, becomes } = open();
    paste(view, data, await picture());
    await becomes(one);
  });

  test('words that come with a picture of them stay words', async () => {
    const { view, becomes } = open();
    const html = '<table><tr><td>a</td><td>b</td></tr></table>';
    paste(view, { 'text/html': html, 'text/plain': 'a\tb' }, await picture());
    await becomes('| a | b |\n| --- | --- |\n\n');
  });

  test('several replace what is selected, in one edit', async () => {
    const { page, view, becomes } = open('See [[this]] here');
    paste(view, {}, await picture(), await picture(30, 30, 'blue', 'Карта.png'));
    await becomes(/^See \n!\[Plan\]\(peerloom:\w+\)\n!\[Карта\]\(peerloom:\w+\)\n here$/);
    await userEvent.keyboard('{Control>}z{/Control}');
    expect(page.text()).toBe('See this here');
  });

  test('in pasted text are included if the clipboard holds them; the others stay links, and the user is told', async () => {
    const { view, becomes, said } = open();
    const [map, chart] = [await picture(), await picture(20, 20, 'blue')];
    const digits = [...new Uint8Array(await chart.arrayBuffer())].map(byte =>
      byte.toString(16).padStart(2, '0'),
    );
    paste(view, {
      'text/plain': 'Where: here',
      'text/html': `<p>Where: <b>here</b></p><img alt="Map" src="data:image/png;base64,${await base64(map)}"><img alt="Chart" src="file:///C:/msohtmlclip1/01/clip_image002.png"><img alt="Far" src="https://example.org/far.png">`,
      'text/rtf':
        String.raw`{\rtf1 {\*\shppict{\pict{\*\picprop{\sp{\sn shapeType}{\sv 75}}}\picw10\pngblip\bliptag-12{\*\blipuid 0a1b}` +
        `\n${digits.join('').replace(/(.{64})/g, '$1\n')}}}{\\nonshppict{\\pict\\wmetafile8 0100}}}`,
    });
    await becomes(
      /^Where: \*\*here\*\*\n\n!\[Map\]\(peerloom:\w+\)!\[Chart\]\(peerloom:\w+\)!\[Far\]\(https:\/\/example\.org\/far\.png\)\n?$/,
    );
    expect(said).toEqual([expect.stringMatching(/^A picture stays a link/)]);
  });

  test('in Markdown from Google Docs or HackMD leave no base64 in the text', async () => {
    const source = `data:image/png;base64,${await base64(await picture())}`;
    const { view, becomes } = open();
    paste(view, {
      'text/plain': `# Trip\n\nThe map: ![][image1]\n\n![dot](${source})\n\n[image1]: <${source}>`,
    });
    await becomes(/^# Trip\n\nThe map: !\[Picture\]\(peerloom:\w+\)\n\n!\[dot\]\(peerloom:\w+\)\n$/);
  });

  test('that take long show a placeholder, and typing continues', { tags: 'slow' }, async () => {
    const { page, parent, view, becomes } = open('');
    paste(view, {}, await picture(9000, 6000), await picture(9000, 6000, 'blue'));
    await userEvent.keyboard('typed');
    expect(page.text()).toBe('typed');
    await eventually(() =>
      expect(parent.querySelector('[role=status]')?.textContent).toMatch(/^Adding picture/),
    );
    await becomes(/^!\[Plan\]\(peerloom:\w+\)\n!\[Plan\]\(peerloom:\w+\)\n+typed$/);
    expect(parent.querySelector('[role=status]')).toBeNull();
  });
});

describe('copying', () => {
  const text = '# Plan\n\n**Present:** Ana\n\n- [x] hall\n  - key\n\n| a | b |\n| --- | --- |\n| 1 | 2 |';
  test('puts formatted text beside the exact Markdown, which pasting here brings back', () => {
    const { view } = open(`[[${text}]]`);
    const copied = copy(view);
    expect(copied['text/plain']).toContain('Plan\n\nPresent: Ana\n\n☑ hall\n  • key');
    const html = new DOMParser().parseFromString(copied['text/html']!, 'text/html');
    expect(html.querySelector('h1')?.textContent).toBe('Plan');
    expect(html.querySelector('strong')?.textContent).toBe('Present:');
    expect(html.querySelectorAll('li li, td')).toHaveLength(3);
    const other = open();
    paste(other.view, copied);
    expect(other.page.text()).toBe(text);
    const phone = open();
    paste(phone.view, { 'text/plain': copied['text/plain']!, 'text/html': copied['text/html']! });
    expect(phone.page.text()).toBe(text);
  });

  test('takes pictures along into another space, under the same name', async () => {
    const here = open();
    paste(here.view, {}, await picture());
    await here.becomes(/peerloom:/);
    here.view.dispatch({ selection: { anchor: 0, head: here.view.state.doc.length } });
    const copied = copy(here.view);
    expect(copied['text/html']).toContain('data:image/png');
    const there = open();
    paste(there.view, copied);
    expect(there.page.text()).toBe(here.page.text());
    const id = imageIdOf(/peerloom:\w+/.exec(there.page.text())![0])!;
    await eventually(() => expect(there.shelf.get(id)?.info).toEqual(here.shelf.get(id)?.info));
    expect(there.shelf.get(id)).toBeDefined();
  });

  test('plain words and code are copied as plain text', () => {
    const { view } = open('[[just words]]');
    expect(copy(view)).toEqual({ 'text/plain': 'just words', [markdownType]: 'just words' });
    const code = open('```\n[[# a *b*\n- c]]\n```');
    expect(copy(code.view)).toEqual({ 'text/plain': '# a *b*\n- c', [markdownType]: '\\# a \\*b\\*\n\\- c' });
  });

  test('cutting fills the clipboard as copying does', () => {
    const { page, view } = open('a [[**b**]]');
    const data = copy(view, 'cut');
    expect(data).toMatchObject({ 'text/plain': 'b', [markdownType]: '**b**' });
    expect(page.text()).toBe('a ');
  });
});

test('plain text is pasted as it was seen, and what Copy as Markdown copied as its source', async () => {
  const plain = open();
  paste(plain.view, { 'text/plain': '__init__ *a* 2*4*96' });
  await plain.becomes(String.raw`\_\_init\_\_ \*a\* 2\*4\*96`);
  const source = String.raw`*soon* 2\*4`;
  const copied = open(source).editor.markdown();
  const target = open();
  paste(target.view, { 'text/plain': copied });
  await target.becomes(source);
});
