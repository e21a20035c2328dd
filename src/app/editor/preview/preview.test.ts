import { EditorView } from '@codemirror/view';
import { afterEach, describe, expect, test } from 'vitest';
import { userEvent } from 'vitest/browser';
import '../../../ui/tokens.css';
import { imageIdFor } from '../../images/image-store.ts';
import { PlainPage } from '../../testing/plain-page.ts';
import { PlainValues } from '../../testing/plain-values.ts';
import { sessionForEach } from '../../testing/session.ts';
import { openEditor } from '../editor.ts';
import { markdownType } from '../transfer/copy.ts';
import { ImageStore, preview, intake } from './preview.ts';
import { accessibilityFaults } from '../../testing/axe.ts';
import { eventually } from '../../testing/eventually.ts';

const space = sessionForEach();

let close = (): void => undefined;
afterEach(() => close());

function open(text: string) {
  const session = space();
  const page = new PlainPage(text);
  const root = document.createElement('div');
  root.style.cssText = 'height: 400px; width: 700px';
  document.body.append(root);
  const imageStore = new ImageStore(session);
  const said: string[] = [];
  const say = (words: string): number => said.push(words);
  const editor = openEditor({
    parent: root,
    page,
    values: new PlainValues(),
    onComment: () => undefined,
    onTitle: () => undefined,
    extensions: intake({ imageStore, report: say }),
    preview,
    onPlain: () => said.push('plain'),
  });
  const view = EditorView.findFromDOM(root)!;
  close = () => {
    editor.close();
    imageStore.close();
    root.remove();
  };
  const lines = () => [...root.querySelectorAll('.cm-line')].map(line => line.textContent);
  return { session, page, root, shelf: imageStore, view, said, lines };
}

const markdown = `# Heading #

Some **bold**, _soft_, ~~gone~~, \`code\`, \\*plain\\* and [words](https://example.org "title").
> quoted
- item
- [ ] task
1. one
***
end`;

test('Markdown syntax is hidden, also under the caret', async () => {
  const { root, view, lines, page } = open(markdown);
  const read = [
    'Heading ',
    '',
    'Some bold, soft, gone, code, *plain* and words.',
    'quoted',
    '•item',
    'task',
    '1.one',
    '',
    'end',
  ];
  // On a slow machine, a long text is parsed in the background.
  await eventually(() => expect(lines()).toEqual(read));
  view.focus();
  for (const word of ['bold', 'code', 'words', 'Heading', '*plain']) {
    view.dispatch({ selection: { anchor: markdown.indexOf(word) } });
    expect(lines()).toEqual(read);
  }
  // What is selected stays as it looks, and contains what was written.
  view.dispatch({ selection: { anchor: 0, head: markdown.length } });
  await eventually(() => expect(lines()).toEqual(read));
  const copied = new DataTransfer();
  view.contentDOM.dispatchEvent(
    new ClipboardEvent('copy', { clipboardData: copied, bubbles: true, cancelable: true }),
  );
  expect(copied.getData(markdownType)).toBe(markdown);
  expect(page.edits).toEqual([]);
  expect(root.querySelector('[role=link] .md-link')).not.toBeNull();
});

test('a page opens with its Markdown syntax hidden, and typing a letter breaks no heading', async () => {
  const { view, lines, page } = open('## Plan\n\n| a |\n| - |\n');
  view.focus();
  await new Promise(requestAnimationFrame);
  expect(lines()[0]).toBe('Plan');
  await userEvent.keyboard('The ');
  expect(page.text()).toMatch(/^## The Plan\n/);
  await userEvent.keyboard('{Home}');
  await eventually(() => expect(lines()[0]).toBe('The Plan'));
});

test('nothing moves while the mouse selects', () => {
  const { view, lines } = open('one\n\n---');
  view.focus();
  const pointer = { bubbles: true, pointerType: 'mouse' };
  view.contentDOM.dispatchEvent(new PointerEvent('pointerdown', pointer));
  view.dispatch({ selection: { anchor: 8 } });
  expect(lines()[2]).toBe('');
  view.contentDOM.dispatchEvent(new PointerEvent('pointerup', pointer));
  expect(lines()[2]).toBe('---');
});

test('an empty line is the space between paragraphs, and whole where a new one begins', async () => {
  const { view, root } = open('one\n\ntwo\n\n## Head\n\nthree');
  view.focus();
  const heights = (): number[] => [...root.querySelectorAll('.cm-line')].map(line => line.clientHeight);
  await eventually(() => expect(heights().filter(height => height < 20)).toEqual([14, 14, 4]));
  const before = heights();
  // The caret may pass without anything jumping.
  view.dispatch({ selection: { anchor: 4 } });
  await new Promise(requestAnimationFrame);
  expect(heights()).toEqual(before);
  view.dispatch({ selection: { anchor: 3 } });
  await userEvent.keyboard('{Enter}{Enter}');
  await eventually(() => expect(heights().slice(0, 4)).toEqual([28, 14, 28, 14]));
  await userEvent.keyboard('new');
  expect(heights().slice(0, 4)).toEqual([28, 14, 28, 14]);
});

test('a numbered list counts, whatever its numbers say, and nobody else has to write them', async () => {
  const { lines, view, page } = open('3. one\n1. two\n   - inner\n1. three\n\nend\n\n1. again');
  const read = ['3.one', '4.two', '•inner', '5.three', '', 'end', '', '1.again'];
  await eventually(() => expect(lines()).toEqual(read));
  view.focus();
  view.dispatch({ selection: { anchor: 6 } });
  await userEvent.keyboard('{Enter}new');
  await eventually(() =>
    expect(lines().slice(0, 5)).toEqual(['3.one', '4.new', '5.two', '•inner', '6.three']),
  );
  expect(page.edits.flat().every(({ from, to }) => from === to)).toBe(true);
});

test('a line is no heading while somebody begins a list below it', async () => {
  const { view, root } = open('Bring\n');
  view.focus();
  view.dispatch({ selection: { anchor: 6 } });
  for (const key of ['-', ' ', 'a']) {
    await userEvent.keyboard(key);
    expect(root.querySelector('.md-h2'), key).toBeNull();
  }
});

test('Home and End go to the edges of the line, whatever syntax is hidden there', async () => {
  const text = '[a link](https://example.org) and **bold**';
  const { view } = open(`${text}\nend`);
  view.focus();
  view.dispatch({ selection: { anchor: text.indexOf('and') } });
  await userEvent.keyboard('{End}');
  expect(view.state.selection.main.head).toBe(text.length);
  view.dispatch({ selection: { anchor: text.indexOf('and') } });
  await userEvent.keyboard('{Home}');
  expect(view.state.selection.main.head).toBe(0);
});

test('up and down reach every line, the low ones between paragraphs too', async () => {
  const { view } = open('# Plan\n\nThe ferry leaves.\n\nAt nine.');
  view.focus();
  view.dispatch({ selection: { anchor: 4 } });
  const at = () => view.state.doc.lineAt(view.state.selection.main.head).number;
  const reached: number[] = [at()];
  for (const key of [...Array<string>(4).fill('ArrowDown'), ...Array<string>(4).fill('ArrowUp')]) {
    await userEvent.keyboard(`{${key}}`);
    reached.push(at());
  }
  expect(reached).toEqual([1, 2, 3, 4, 5, 4, 3, 2, 1]);
});

test('the caret never stands before a bullet', async () => {
  const { view } = open('top\n- [ ] one\n- two');
  view.focus();
  view.dispatch({ selection: { anchor: 3 } });
  const { main } = view.state.selection;
  expect(main.head).toBe(3);
  for (const [key, at] of [
    ['ArrowRight', 10],
    ['ArrowLeft', 3],
    ['ArrowDown', 10],
    ['Home', 10],
    ['Home', 10],
  ] as const) {
    await userEvent.keyboard(`{${key}}`);
    expect(view.state.selection.main.head, key).toBe(at);
  }
});

test('link and image syntax that spans lines is hidden on each of them', async () => {
  const picture = `![a⏎plan](peerloom:${'ab'.repeat(16)}⏎"title")`;
  const text = `a [link](⏎https://example.org) more⏎⏎[one⏎two](https://example.org "a⏎title") end⏎⏎${picture} end`;
  const { lines, root, view } = open(text.replaceAll('⏎', '\n'));
  const read = ['a link', ' more', '', 'one', 'two', ' end', '', 'a plan: not here yet', '', ' end'];
  await eventually(() => expect(lines()).toEqual(read));
  expect(root.querySelector('.md-link')?.textContent).toBe('link');
  view.focus();
  view.dispatch({ selection: { anchor: text.indexOf('link') } });
  await eventually(() => expect(lines().slice(0, 2)).toEqual(read.slice(0, 2)));
});

test('code is shown as code, without its fences, until the caret is at one of them', async () => {
  const text = 'before\n\n```sh\nls -l\n```\n';
  const { view, lines, root } = open(text);
  expect(lines()).toEqual(['before', '', '', 'ls -l', '', '']);
  expect(root.querySelectorAll('.md-code')).toHaveLength(3);
  view.focus();
  view.dispatch({ selection: { anchor: text.indexOf('ls') } });
  await new Promise(requestAnimationFrame);
  expect(lines()[2]).toBe('');
  await userEvent.keyboard('{ArrowUp}');
  await eventually(() => expect(lines()).toEqual(['before', '', '```sh', 'ls -l', '', '']));
});

test('a URL that would run a script is not a link, and stays visible', () => {
  const text =
    '[click](javascript:alert(1)) ![x](javascript:alert(1)) [d](data:text/html,x) <javascript:alert(1)>';
  const { lines, root } = open(text);
  expect(lines()).toEqual([text]);
  expect(root.querySelector('.md-link, a, .md-image')).toBeNull();
});

test('an external picture is shown as a link, and is never requested', () => {
  const { root, lines } = open('![a harbour](https://example.org/harbour.png)');
  expect(lines()).toEqual(['a harbour']);
  expect(root.querySelector<HTMLImageElement>('img.md-image')).toBeNull();
  expect(root.querySelector('.md-remote')?.getAttribute('title')).toContain('not loaded');
});

const table = `before

| Day | High | Who **knows** |
| :-- | ---: | :---: |
| Fri | 11:42 | [Mika](https://example.org) |
| Sat | 12:31 | <img src=x onerror=alert(1)> |

after`;

test('a table is shown as a table, also when the caret comes into it', async () => {
  const { root, view } = open(table);
  const cells = () => [...root.querySelectorAll('th, td')].map(cell => cell.textContent);
  expect(cells()).toEqual([
    ...['Day', 'High', 'Who knows'],
    ...['Fri', '11:42', 'Mika'],
    ...['Sat', '12:31', '<img src=x onerror=alert(1)>'],
  ]);
  expect(root.querySelector<HTMLImageElement>('img.md-image')).toBeNull();
  expect(root.querySelector('td.md-right')?.textContent).toBe('11:42');
  expect(root.querySelector('.md-table-box a')?.getAttribute('rel')).toContain('noopener');
  view.focus();
  view.dispatch({ selection: { anchor: 0 } });
  await userEvent.keyboard('{ArrowDown}{ArrowDown}');
  await eventually(() => expect(document.activeElement?.ariaLabel).toBe('Heading of column 1'));
  view.dispatch({ selection: { anchor: table.indexOf('Fri') }, userEvent: 'select.search' });
  await eventually(() => expect(root.querySelector('table')).not.toBeNull());
});

async function openCell(text: string, at: number) {
  const opened = open(text);
  await userEvent.click(opened.root.querySelectorAll('td')[at]!);
  const cells = () =>
    [...opened.root.querySelectorAll('td')].map(
      cell => cell.querySelector('textarea')?.value ?? cell.textContent,
    );
  return { ...opened, cells };
}

test(
  'a click edits a cell in place; Tab goes on, adds a row at the end, and Escape leaves',
  { tags: 'rest' },
  async () => {
    const { root, page, view, cells } = await openCell(
      'before\n\n| A | B |\n| - | - |\n|  | **b** |\nshort\n\nafter',
      0,
    );
    expect(cells()).toEqual(['', 'b', 'short', '']);
    expect(await accessibilityFaults(root.querySelector('.md-table-box')!)).toEqual([]);
    await userEvent.keyboard('x | y{Tab}!{Tab}{Tab}two{Tab}new{Escape}');
    expect(page.text()).toBe(
      'before\n\n| A | B |\n| - | - |\n| x \\| y | **b!** |\n| short | two |\n| new |  |\n\nafter',
    );
    await eventually(() => expect(root.querySelector('textarea')).toBeNull());
    expect([cells(), view.hasFocus]).toEqual([['x | y', 'b!', 'short', 'two', 'new', ''], true]);
  },
);

test(
  'typing in a cell goes on while others write in it, above the table, and in a new row',
  { tags: 'rest' },
  async () => {
    const { page, cells } = await openCell(table, 1);
    await userEvent.keyboard(' or ');
    const insert = (before: string, text: string) =>
      page.replace(page.text().indexOf(before), page.text().indexOf(before), text);
    insert('before', 'Long ');
    insert('| Fri', '| Thu | 1 | |\n');
    insert('11:42', 'ca. ');
    await userEvent.keyboard('so');
    expect(page.text()).toContain('| Thu | 1 | |\n| Fri | ca. 11:42 or so |');
    expect(cells().slice(0, 5)).toEqual(['Thu', '1', '', 'Fri', 'ca. 11:42 or so']);
  },
);

async function drawn(width: number, height: number, type = 'image/png'): Promise<File> {
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [width, height];
  const context = canvas.getContext('2d')!;
  for (let i = 0; i < 40; i++) {
    context.fillStyle = `hsl(${String(i * 37)} 60% 50%)`;
    context.fillRect((i * 97) % width, (i * 61) % height, width / 5, height / 7);
  }
  const blob = await new Promise<Blob | null>(resolve => canvas.toBlob(resolve, type));
  return new File([blob!], 'Harbour plan.png', { type });
}

function paste(view: EditorView, file: File): void {
  const clipboardData = new DataTransfer();
  clipboardData.items.add(file);
  view.contentDOM.dispatchEvent(
    new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
  );
}

describe('pictures', () => {
  test(
    'a pasted one is downscaled, stored under its hash, and shown with its alt text',
    { tags: 'rest' },
    async () => {
      const { root, view, shelf: imageStore, page, said } = open('here\n');
      view.focus();
      view.dispatch({ selection: { anchor: 5 } });
      paste(view, await drawn(3000, 1500));
      await eventually(() =>
        expect(page.text()).toMatch(/^here\n!\[Harbour plan\]\(peerloom:[0-9a-f]{32}\)\n$/),
      );
      await eventually(() =>
        expect(root.querySelector<HTMLImageElement>('img.md-image')?.complete).toBe(true),
      );
      const image = root.querySelector<HTMLImageElement>('img.md-image')!;
      expect(image.alt).toBe('Harbour plan');
      expect([image.naturalWidth, image.naturalHeight]).toEqual([1600, 800]);
      const id = /peerloom:([0-9a-f]{32})/.exec(page.text())![1]! as ReturnType<typeof imageIdFor>;
      expect(imageStore.get(id)?.bytes.length).toBeLessThanOrEqual(256 * 1024);
      expect(imageIdFor(imageStore.get(id)!.bytes)).toBe(id);
      expect(said).toEqual([]);
    },
  );

  test('a file that is not a picture is reported and refused', async () => {
    const { view, page, said } = open('');
    view.focus();
    paste(
      view,
      new File(['<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)">'], 'x.svg', {
        type: 'image/svg+xml',
      }),
    );
    await eventually(() => expect(said.length).toBe(1));
    expect(page.text()).toBe('');
  });

  test('a picture that arrives after its name is shown when it arrives; one that does not match its name never is', async () => {
    const bytes = new Uint8Array(await (await drawn(40, 30)).arrayBuffer());
    const id = imageIdFor(bytes);
    const { root, session } = open(`![a plan](peerloom:${id})\n![other](peerloom:${'ab'.repeat(16)})\nend`);
    expect([...root.querySelectorAll('.md-missing')].map(one => one.textContent)).toEqual([
      'a plan: not here yet',
      'other: not here yet',
    ]);
    for (const name of [id, 'ab'.repeat(16) as typeof id]) {
      session.valuesOf(name).transact(document => document.root.set('bytes', bytes));
    }
    await eventually(() => expect(root.querySelectorAll('img.md-image').length).toBe(1));
    expect(root.querySelectorAll('.md-missing').length).toBe(1);
  });
});

describe('hostile pages', () => {
  const cases: Readonly<Record<string, string>> = {
    'one line of a megabyte': 'word '.repeat(210_000),
    'brackets and stars without end': '[*_`![('.repeat(20_000),
    'quotes in quotes': `${'>'.repeat(20_000)} deep`,
    'lists in lists': Array.from({ length: 2000 }, (_, n) => `${' '.repeat(2 * (n % 200))}- x`).join('\n'),
    'a table of a hundred thousand cells': `${'|a'.repeat(100)}|\n${'|-'.repeat(100)}|\n${`${'|a'.repeat(100)}|\n`.repeat(1000)}`,
    'pictures that nobody has': Array.from(
      { length: 5000 },
      (_, n) => `![x](peerloom:${n.toString(16).padStart(32, '0')})`,
    ).join('\n'),
  };
  for (const [name, text] of Object.entries(cases))
    test(`${name} freeze nothing and make no element of their own`, async () => {
      const { root, view } = open(text);
      view.focus();
      view.dispatch({ selection: { anchor: text.length } });
      view.dispatch({
        changes: { from: text.length, insert: ' typed' },
        effects: EditorView.scrollIntoView(text.length),
      });
      await new Promise(requestAnimationFrame);
      expect(view.state.doc.length).toBe(text.length + 6);
      expect(root.querySelectorAll('img:not(.cm-widgetBuffer), script, iframe, a').length).toBe(0);
      expect(root.querySelectorAll('*').length).toBeLessThan(20_000);
    });
});
