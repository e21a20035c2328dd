/** Shows Markdown in its formatted form while people write. */
import type { Extension } from '@codemirror/state';
import { clipboardEntrance } from '../clipboard-entrance.ts';
import type { PictureTaker } from '../../images/store-picture.ts';
import { lineMoves } from '../transfer/move-lines.ts';
import { transfer } from '../transfer/transfer.ts';
import { caretOverSyntax } from './hidden-syntax.ts';
import { shownPictures } from './images.ts';
import { caretBesideBullets } from './bullets.ts';
import { hiddenMarks } from './marks.ts';
import { structure } from './structure.ts';
import { tables } from './tables.ts';
import { previewTheme } from './theme.ts';
import { touched } from './touch.ts';
import { tableEdges } from './table-edges.ts';
import { marksInCells } from './cell-marks.ts';
import { cellEditor } from './cell-editor.ts';

/** @public Used through `load.editor`, which knip cannot follow. */
export { titleLine } from '../title-line.ts';

/** @public Likewise. */
export { hrefOfTargets } from '../links.ts';

export { ImageStore } from '../../images/image-store.ts';

/** Draws Markdown in its formatted form. */
export const preview: Extension = [
  touched,
  hiddenMarks,
  structure,
  lineMoves,
  transfer,
  caretBesideBullets,
  tables,
  caretOverSyntax,
  tableEdges,
  cellEditor,
  marksInCells,
  previewTheme,
];

/** Handles what is pasted or dropped, and shows pictures. */
export function intake(taker: PictureTaker): Extension {
  return [shownPictures(taker.imageStore), clipboardEntrance(taker)];
}
