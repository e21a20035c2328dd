/**
 * Limits pasted and dropped text to the page length at which typing stays fast. Beyond that the whole paste
 * is refused with a message, before the editor reads it.
 */
import { Prec, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { holdsPictures, pictureAddress } from './clip.ts';
import { strings } from './strings.ts';
import { numberOf } from '../../ui/format.ts';
import { pageLengthMax } from '../../base/limits.ts';

/** A paste up to this length counts as typing, and is allowed even on a page that is over the limit. */
const typedMax = 1000;

/** The length of the pasted text. For a file, its size in bytes, which is an upper bound. */
function lengthOf(data: DataTransfer | null): number {
  const text = data?.getData('text/plain') ?? '';
  // Embedded pictures are stored outside the page, so they do not count.
  if (text !== '') return holdsPictures(text) ? text.replace(pictureAddress, '').length : text.length;
  const files = [...(data?.files ?? [])].filter(({ type }) => !type.startsWith('image/'));
  return files.reduce((sum, { size }) => sum + size, 0);
}

/** `report`: shows a message to the user. */
export function roomOnPage(report: (message: string) => void): Extension {
  const refuses = (data: DataTransfer | null, { state }: EditorView): boolean => {
    const length = lengthOf(data);
    const all = state.doc.length + length;
    if (length <= typedMax || all <= pageLengthMax) return false;
    report(strings.tooLong(numberOf(all), numberOf(pageLengthMax)));
    return true;
  };
  return Prec.highest(
    EditorView.domEventHandlers({
      paste: (event, view) => refuses(event.clipboardData, view),
      drop: (event, view) => refuses(event.dataTransfer, view),
    }),
  );
}
