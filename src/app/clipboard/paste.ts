/** Handles pasted pictures, URLs and formatting. Plain text is left to the editor (editor/transfer). */
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { fileLinks } from '../../space/files/address.ts';
import { load as chunks } from '../chunks.ts';
import { cleanText } from '../documents/markdown-files.ts';
import { linkAt, linkTo } from '../editor/link-edits.ts';
import { ownMarkdown } from '../editor/transfer/copy.ts';
import { safeHref } from '../../workspace/export/safe-href.ts';
import { isPlainAsked, typedMarkdown } from '../editor/transfer/paste.ts';
import { imageIdOf } from '../images/image-store.ts';
import { clipOf, holdsPictures, isFormatted, isPictures, type Clip } from './clip.ts';
import { insertPictures, pictureTaker } from './pictures.ts';
import { openPasteTarget } from './text-anchors.ts';
import { isInCode } from '../editor/transfer/surroundings.ts';
import { strings } from './strings.ts';

const load = () => import('./formatted.ts');

/** Pasting a URL over text makes that text a link. */
function link(view: EditorView, { text }: Clip): boolean {
  const { state } = view;
  const { from, to, empty } = state.selection.main;
  const address = text.trim();
  if (
    empty ||
    state.selection.ranges.length > 1 ||
    /\s/.test(address) ||
    !/^(?:[a-z]+:|www\.)/i.test(address)
  )
    return false;
  const href = safeHref(address);
  const selected = state.sliceDoc(from, to);
  // A URL that is pasted over another address replaces it.
  if (
    href === undefined ||
    selected.includes('\n') ||
    selected.trim() === '' ||
    safeHref(selected.trim()) !== undefined
  )
    return false;
  const around = linkAt(view)?.getChild('URL');
  if (around && around.from <= from && around.to >= to) return false;
  linkTo(view, href, 'input.paste');
  return true;
}

/** Cells without formatting: more than one row, each with a tab in it. */
const isCells = (text: string): boolean =>
  // A cell in quotes may have several lines.
  /^[^\n]*\S\t[^\n]*\n[^\n]*\t/.test(text.replace(/\r\n?/g, '\n').replace(/(^|\t)"[^"]*"/gm, '$1q'));

async function insertFormatted(view: EditorView, clip: Clip): Promise<void> {
  const taker = view.state.facet(pictureTaker);
  if (taker === undefined) return;
  const target = openPasteTarget(view);
  target.setPlaceholder(strings.reading);
  let markdown: string | undefined;
  try {
    markdown = await (await load()).formatted(clip, taker);
  } catch (error) {
    // The paste falls back to the plain text.
    console.error(error);
  }
  target.fill(markdown === undefined ? typedMarkdown(view.state, cleanText(clip.text)) : cleanText(markdown));
}

/**
 * A page names its pictures, and another space does not have them. The copied HTML does.
 */
async function bringPictures(view: EditorView, { text, html }: Clip): Promise<void> {
  const imageStore = view.state.facet(pictureTaker)?.imageStore;
  const ids = [...text.matchAll(/peerloom:[0-9a-f]{32}/g)].flatMap(([address]) => imageIdOf(address) ?? []);
  if (imageStore === undefined || ids.every(id => imageStore.get(id) !== undefined)) return;
  for (const picture of await (await load()).picturesIn(html)) imageStore.put(picture);
}

async function bringFiles(view: EditorView, text: string): Promise<void> {
  const report = view.state.facet(pictureTaker)?.report;
  if (report !== undefined && text.search(fileLinks) !== -1)
    await (await chunks.attachments()).bringFiles(view.dom, text, report);
}

export const pastes: Extension = EditorView.domEventHandlers({
  paste(event, view) {
    const { state } = view;
    if (event.clipboardData === null || state.readOnly) return false;
    const clip = clipOf(event.clipboardData);

    if (isPictures(clip)) {
      void insertPictures(view, clip.pictures);
      return true;
    }
    if (isPlainAsked() || isInCode(state)) return false;
    if (link(view, clip)) return true;
    const own = ownMarkdown(event.clipboardData);
    void bringFiles(view, own ?? clip.text).catch(console.error);
    if (own !== undefined) {
      void bringPictures(view, { ...clip, text: own }).catch(console.error);
      return false;
    }
    const isMore =
      isFormatted(clip) || clip.language !== undefined || (clip.html === '' && isCells(clip.text));
    if (!isMore && !holdsPictures(clip.text)) return false;
    void insertFormatted(view, clip);
    return true;
  },
});
