/** Picture files that somebody pastes, drops or chooses for a page. */
import { Facet, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { attachFiles } from '../editor/attaching.ts';
import { chooseImage } from '../editor/choose-image.ts';
import { linesOf, storePicture, altTextOf, type PictureTaker } from '../images/store-picture.ts';
import { picturesOf } from './clip.ts';
import { openPasteTarget } from './text-anchors.ts';
import { strings } from './strings.ts';

export const pictureTaker = Facet.define<PictureTaker, PictureTaker | undefined>({
  combine: values => values[0],
});

/** Replaces the selection by all the pictures, in one edit. */
export async function insertPictures(view: EditorView, files: readonly File[]): Promise<void> {
  const taker = view.state.facet(pictureTaker);
  if (taker === undefined || files.length === 0) return;
  const target = openPasteTarget(view);
  // A picture that cannot be made small enough is attached as a file.
  const attach = view.state.facet(attachFiles);
  const lines: string[] = [];
  try {
    for (const [n, file] of files.entries()) {
      target.setPlaceholder(strings.picture(n + 1, files.length));
      const addresses = await storePicture(file, file.name, taker, attach && (() => attach(view, [file])));
      if (addresses !== undefined) lines.push(linesOf(altTextOf(file.name), addresses));
    }
  } catch (error) {
    console.error(error);
    taker.report(strings.failed);
  } finally {
    target.fill(lines.length === 0 ? undefined : lines.join('\n'));
  }
}

const drops = EditorView.domEventHandlers({
  drop(event, view) {
    const files = picturesOf(event.dataTransfer);
    if (files.length === 0 || files.length < (event.dataTransfer?.files.length ?? 0)) return false;
    const at = view.posAtCoords({ x: event.clientX, y: event.clientY });
    if (at !== null) view.dispatch({ selection: { anchor: at } });
    view.focus();
    event.preventDefault();
    void insertPictures(view, files);
    return true;
  },
});

function choose(view: EditorView): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.accept = 'image/*';
  input.multiple = true;
  input.addEventListener('change', () => {
    view.focus();
    void insertPictures(view, [...(input.files ?? [])]);
  });
  input.click();
}

export const pictureFiles: Extension = [drops, chooseImage.of(choose)];
