/**
 * What both drivers do inside a page. The Playwright driver bundles this file beside the built app, so it must not
 * depend on the identity of CodeMirror's classes or facets.
 */
import type { EditorView, KeyBinding } from '@codemirror/view';
import { isDrawable, openConflicts, versionTexts } from '../../../workspace/model/conflicts.ts';
import { entriesFor } from '../../merge/open-entries.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { drawnIn } from './drawn.ts';
import type { Look } from './driver.ts';
import { focusedField, useClipboard } from './keyboard.ts';

export { drawnIn };

export function lookAt({ state, contentDOM }: EditorView, session: SpaceSession): Look {
  const open = contentDOM.querySelector<HTMLTableCellElement>('[data-open]') ?? undefined;
  const tables = [...contentDOM.querySelectorAll('table')];
  return {
    source: state.doc.toString(),
    from: state.selection.main.from,
    to: state.selection.main.to,
    tables: tables.flatMap(table => drawnIn(table).tables),
    cell: open && {
      table: tables.findIndex(table => table.contains(open)),
      row: open.closest('tr')?.rowIndex ?? 0,
      column: open.cellIndex,
    },
    selectedCells: [...contentDOM.querySelectorAll('[data-selected]')]
      .map(cell => cell.querySelector('textarea')?.value ?? cell.textContent)
      .join(' '),
    conflicts: openConflicts(session).map(versionTexts),
    placeless: openConflicts(session)
      .filter(one => !isDrawable(session.pageOf(one.documentId).crdt(), one))
      .flatMap(versionTexts),
    quoted: entriesFor(session).map(({ text }) => text),
  };
}

export function keysIn(bindings: readonly KeyBinding[]): string[] {
  const keys = bindings.flatMap(({ key, shift }) =>
    key === undefined ? [] : shift ? [key, `Shift-${key}`] : key,
  );
  return [...new Set(keys)].sort();
}

export function selectInField(where: 'start' | 'end' | 'all'): void {
  const field = focusedField();
  field?.setSelectionRange(
    where === 'end' ? field.value.length : 0,
    where === 'start' ? 0 : field.value.length,
  );
  field?.dispatchEvent(new Event('select'));
}

/** Text by media type. A browser has one clipboard, and each device needs its own. */
export type Copied = Readonly<Record<string, string>>;

export async function copy(isCut: boolean): Promise<Copied> {
  const data = new DataTransfer();
  await useClipboard(isCut ? 'cut' : 'copy', data);
  return Object.fromEntries(data.types.map(type => [type, data.getData(type)]));
}

export function paste(copied: Copied): Promise<void> {
  const data = new DataTransfer();
  for (const [type, text] of Object.entries(copied)) data.setData(type, text);
  return useClipboard('paste', data);
}
