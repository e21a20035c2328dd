/** What a field needs to take a list: loaded with the first. */
import { listOfRows, type List } from './list.ts';
import { guessLayout } from './table-layout.ts';
import { previewCells } from './ws-paste-preview.ts';

export { addItems } from './document-writer.ts';
export { fitItems } from './list-limits.ts';
export { lineOf, listOfText, rowsMax } from './list.ts';

/** Shows a guessed layout first. Undefined: the person stopped. */
export async function confirmed(field: HTMLElement, list: List): Promise<List | undefined> {
  const { guessed } = list;
  if (guessed === undefined) return list;
  const layout = await previewCells(field, guessed.rows, guessLayout(guessed.rows));
  return layout && listOfRows(guessed, layout);
}
