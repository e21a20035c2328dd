/** Renders an old text in the page's style. */
import { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { markdown } from '../editor/markdown.ts';
import { preview, titleLine } from '../editor/preview/preview.ts';
import { shownPictures } from '../editor/preview/images.ts';
import type { TableOrder } from '../../space/tables/order.ts';
import { ordersField } from '../editor/preview/tables.ts';
import { theme } from '../editor/theme.ts';
import type { ImageStore } from '../images/image-store.ts';
import { markPassages, type MarkedPassage } from '../editor/changes/passage-marks.ts';
import { strings } from './strings.ts';

/** A read-only view. `root`: where it is drawn. */
export function pastView(
  root: ShadowRoot,
  doc: string,
  passages: readonly MarkedPassage[],
  imageStore: ImageStore | undefined,
  orders: readonly TableOrder[] = [],
): EditorView {
  const view = new EditorView({
    root,
    state: EditorState.create({
      doc,
      extensions: [
        EditorState.lineSeparator.of('\n'),
        EditorState.readOnly.of(true),
        EditorState.changeFilter.of(() => false),
        EditorView.editable.of(false),
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({
          'aria-label': strings.text,
          tabindex: '0',
          lang: navigator.language,
        }),
        markdown,
        imageStore === undefined ? [] : shownPictures(imageStore),
        preview,
        titleLine,
        ordersField.init(() => orders),
        theme,
      ],
    }),
    scrollTo: EditorView.scrollIntoView(passages[0]?.at ?? 0, { y: 'nearest', yMargin: 120 }),
  });
  markPassages(view, passages);
  return view;
}
