/**
 * Two people write one page in real editors, with the preview on. They write whatever may come into
 * a page: constructs that are split by line breaks, pasted into each other, half deleted, undone.
 */
import { runScopeHandlers, type EditorView } from '@codemirror/view';
import * as fc from 'fast-check';
import { expect, inject, test, vi } from 'vitest';
import '../../ui/tokens.css';
import { LinkedPage } from '../testing/linked-page.ts';
import { PlainValues } from '../testing/plain-values.ts';
import { sessionForEach } from '../testing/session.ts';
import { openEditor } from './editor.ts';
import { ImageStore, preview, intake } from './preview/preview.ts';

const space = sessionForEach();

const links = fc.constantFrom(
  '[a link](https://example.org/a?b=c "its title")',
  '[one [in](https://example.org) another](https://example.org)',
  '[named]: https://example.org "title"',
  `![a plan](peerloom:${'ab'.repeat(16)} "its title")`,
  '![from elsewhere](https://example.org/x.png "its title")',
  '<https://example.org> https://example.org/bare',
);
const others = fc.constantFrom(
  '| Day | High |\n| :-- | --: |\n| Fri | **11** |',
  '> quoted\n> > twice',
  '- item\n  - [ ] task\n  - [x] done',
  '1. one\n2. two',
  '```sh\nls -l\n```',
  '    code',
  '# Heading #',
  'Heading\n===',
  '***',
  '**bold _both_** ~~gone~~ `code` \\*plain\\*',
  '&amp; <b title="x">html</b> <!-- a\nb -->',
  '👩‍👩‍👧‍👦🏴󠁧󠁢󠁳󠁣󠁴󠁿🇮🇸 é ﷽',
  'שלום [עולם](https://example.org) مرحبا **بالعالم**',
  'a very long line '.repeat(100),
  'x'.repeat(1000),
);
/** As a share of the text's length. */
const place = fc.double({ min: 0, max: 1, noNaN: true });
/** If this position is inside a character of two units, the next one. */
const whole = (text: string, at: number): number =>
  /[\ud800-\udbff]$/.test(text.slice(0, at)) ? at + 1 : at;
/** The next position behind a space, a bracket or a quote, where people break lines. */
function breakable(text: string, place: number): number {
  const at = Math.round(place * text.length);
  const found = text.slice(at).search(/(?<=[\s()[\]"|*])/);
  return whole(text, found < 0 ? at : at + found);
}
const construct = fc.tuple(fc.oneof(links, others), place, fc.boolean()).map(([text, place, isBroken]) => {
  const at = breakable(text, place);
  return isBroken ? `${text.slice(0, at)}\n${text.slice(at)}` : text;
});
const markdown = fc
  .array(fc.tuple(construct, fc.constantFrom('', ' ', '\n', '\n\n')), { minLength: 1, maxLength: 4 })
  .map(parts => parts.flat().join(''));
const typed = fc.constantFrom('a', ' ', '[', ']', '(', ')', '*', '`', '|', '"', '>', '👩‍🚀', 'ש');
const key = fc.constantFrom('Enter', 'Enter', 'Enter', 'Backspace', 'Delete', 'ArrowUp', 'ArrowDown');

const step = fc.oneof(
  { weight: 4, arbitrary: fc.record({ type: fc.constant('go'), place, units: fc.constant(0) }) },
  {
    weight: 1,
    arbitrary: fc.record({ type: fc.constant('go'), place, units: fc.integer({ min: -60, max: 60 }) }),
  },
  { weight: 4, arbitrary: fc.record({ type: fc.constant('type'), text: typed }) },
  { weight: 3, arbitrary: fc.record({ type: fc.constant('paste'), text: markdown }) },
  { weight: 6, arbitrary: fc.record({ type: fc.constant('press'), key }) },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('undo') }) },
  { weight: 3, arbitrary: fc.record({ type: fc.constant('send') }) },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('look') }) },
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

function press(view: EditorView, key: string, ctrlKey = false): void {
  runScopeHandlers(view, new KeyboardEvent('keydown', { key, ctrlKey }), 'editor');
}

async function take(step: Step, view: EditorView): Promise<void> {
  view.focus();
  switch (step.type) {
    case 'go': {
      const text = view.state.doc.toString();
      const anchor = breakable(text, step.place);
      const head = whole(text, Math.min(text.length, Math.max(0, anchor + step.units)));
      view.dispatch({ selection: { anchor, head }, scrollIntoView: true });
      return;
    }
    case 'type':
      // oxlint-disable-next-line typescript/no-deprecated -- nothing else types within a turn of the page
      document.execCommand('insertText', false, step.text);
      await Promise.resolve();
      return;
    case 'paste': {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', step.text);
      const paste = new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true });
      view.contentDOM.dispatchEvent(paste);
      return;
    }
    case 'press':
      press(view, step.key);
      return;
    case 'undo':
      press(view, 'z', true);
      return;
    case 'look':
      await new Promise(requestAnimationFrame);
      return;
    case 'send':
  }
}

function openWriter(number: number) {
  const page = new LinkedPage(number);
  const parent = document.createElement('div');
  parent.style.cssText = 'height: 300px; width: 500px';
  document.body.append(parent);
  const imageStore = new ImageStore(space());
  const onPlain = vi.fn();
  const editor = openEditor({
    parent,
    page,
    values: new PlainValues(),
    onComment: () => undefined,
    onTitle: () => undefined,
    extensions: intake({ imageStore, report: () => undefined }),
    preview,
    onPlain,
  });
  return {
    page,
    /** The editor must show what the page has, and the page must have what the engine merged. */
    check(): void {
      expect(onPlain).not.toHaveBeenCalled();
      expect(page.text()).toBe(page.merged());
      expect(editor.view.state.doc.toString()).toBe(page.text());
    },
    take: (step: Step) => take(step, editor.view),
    close(): void {
      editor.close();
      imageStore.close();
      parent.remove();
    },
  };
}

async function write(text: string, steps: readonly (readonly [who: 0 | 1, step: Step])[]): Promise<void> {
  const writers = [openWriter(1), openWriter(2)] as const;
  const [one, two] = writers;
  const check = (): void => {
    for (const writer of writers) writer.check();
  };
  try {
    await one.take({ type: 'paste', text });
    one.page.sendTo(two.page);
    check();
    for (const [who, step] of steps) {
      await writers[who].take(step);
      if (step.type === 'send') writers[who].page.sendTo(writers[1 - who]!.page);
      check();
    }
    one.page.sendTo(two.page);
    two.page.sendTo(one.page);
    check();
    expect(two.page.text()).toBe(one.page.text());
  } finally {
    for (const writer of writers) writer.close();
  }
}

/** Bounds the shrinking of a failure, so that it is reported before the test times out. */
const timeLimitMs = 240_000 * inject('properties').runsFactor;

test(
  'two editors match their shared documents after any typing, pasting, cutting and syncing',
  { tags: 'rest', timeout: timeLimitMs + 60_000 },
  async () => {
    const logged = vi.spyOn(console, 'error');
    const steps = fc.array(fc.tuple(fc.constantFrom(0, 1), step), {
      minLength: 10,
      maxLength: 40,
      size: 'max',
    });
    const options = {
      numRuns: 15,
      plugins: [fc.interruptAfterTimeLimit(timeLimitMs, { failOnInterrupt: true })],
    };
    await fc.assert(fc.property(markdown, steps, write), options);
    expect(logged).not.toHaveBeenCalled();
  },
);
