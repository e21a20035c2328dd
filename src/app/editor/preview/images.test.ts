import { EditorView } from '@codemirror/view';
import { afterEach, expect, test } from 'vitest';
import { userEvent } from 'vitest/browser';
import '../../../ui/tokens.css';
import { PlainPage } from '../../testing/plain-page.ts';
import { PlainValues } from '../../testing/plain-values.ts';
import { sessionForEach } from '../../testing/session.ts';
import { chooseImage } from '../choose-image.ts';
import { openEditor } from '../editor.ts';
import { ImageStore, preview, intake } from './preview.ts';
import { eventually } from '../../testing/eventually.ts';

const space = sessionForEach();

let close = (): void => undefined;
afterEach(() => close());

function open(text: string) {
  const page = new PlainPage(text);
  const root = document.createElement('div');
  root.style.cssText = 'height: 400px; width: 700px';
  document.body.append(root);
  const imageStore = new ImageStore(space());
  const said: string[] = [];
  const editor = openEditor({
    parent: root,
    page,
    values: new PlainValues(),
    onComment: () => undefined,
    onTitle: () => undefined,
    extensions: intake({ imageStore, report: words => said.push(words) }),
    preview,
  });
  const view = EditorView.findFromDOM(root)!;
  view.focus();
  view.dispatch({ selection: { anchor: text.length } });
  close = () => {
    editor.close();
    imageStore.close();
    root.remove();
  };
  return { page, root, view, said };
}

async function picture(width: number, height: number): Promise<File> {
  const canvas = new OffscreenCanvas(width, height);
  canvas.getContext('2d')!.fillRect(0, 0, width / 2, height / 2);
  return new File([await canvas.convertToBlob()], 'Plan.png', { type: 'image/png' });
}

function give(view: EditorView, kind: 'paste' | 'drop', ...files: readonly File[]): void {
  const data = new DataTransfer();
  for (const file of files) data.items.add(file);
  const options = { bubbles: true, cancelable: true };
  const { left, top } = view.contentDOM.getBoundingClientRect();
  view.contentDOM.dispatchEvent(
    kind === 'paste'
      ? new ClipboardEvent('paste', { clipboardData: data, ...options })
      : new DragEvent('drop', { dataTransfer: data, clientX: left + 80, clientY: top + 60, ...options }),
  );
}

test('a long screenshot is as wide on the page as it can be read', { tags: 'rest' }, async () => {
  const { page, root, view } = open('');
  give(view, 'paste', await picture(1080, 8000));
  await eventually(() => expect(page.text().match(/peerloom:/g)).toHaveLength(2));
  view.dispatch({ selection: { anchor: 0 }, scrollIntoView: true });
  await eventually(() => expect(root.querySelector<HTMLImageElement>('img.md-image')?.complete).toBe(true));
  const { width, height } = root.querySelector('img.md-image')!.getBoundingClientRect();
  expect(width).toBeGreaterThan(500);
  expect(height / width).toBeCloseTo(4000 / 1080, 1);
});

test('a picture that is pasted before the page is ready for it waits', async () => {
  const { page, view } = open('');
  expect(view.state.facet(chooseImage)).toBeUndefined();
  give(view, 'paste', await picture(30, 20));
  await eventually(() => expect(page.text()).toMatch(/^!\[Plan\]\(peerloom:\w+\)\n$/));
  expect(view.state.facet(chooseImage)).toBeDefined();
});

test(
  'people can write on while pictures are made small, and the pictures appear where they were put',
  { tags: 'rest' },
  async () => {
    const { page, view } = open('See:');
    await eventually(() => expect(view.state.facet(chooseImage)).toBeDefined());
    give(view, 'paste', await picture(2500, 2000), await picture(30, 20));
    await userEvent.keyboard(' a long word');
    await eventually(() => expect(page.text().match(/peerloom:/g)).toHaveLength(2));
    expect(page.text()).toMatch(/^See:\n!\[Plan\]\(peerloom:\w+\)\n!\[Plan\]\(peerloom:\w+\)\n a long word$/);
    await userEvent.keyboard('!');
    expect(page.text()).toMatch(/ a long word!$/);
  },
);

test('a photo that this browser cannot decode is reported by its format, even if the system does not know the format', async () => {
  const { page, view, said } = open('');
  give(view, 'drop', new File(['\0\0\0\x18ftypheic'], 'IMG_0012.HEIC'));
  await eventually(() => expect(said).toEqual([expect.stringContaining('IMG_0012.HEIC is a HEIC photo')]));
  give(view, 'paste', new File(['II*\0'], 'scan.tif', { type: 'image/tiff' }));
  await eventually(() => expect(said[1]).toContain('can’t read scan.tif'));
  expect(page.text()).toBe('');
});
