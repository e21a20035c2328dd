/**
 * What both drivers do inside a page. The Playwright driver bundles this file beside the built app, so it must not
 * depend on the identity of CodeMirror's classes or facets.
 */
import type { EditorView, KeyBinding } from '@codemirror/view';
import { isDrawable, openConflicts, versionTexts } from '../../../space/pages/conflicts.ts';
import { entriesFor } from '../../merge/own-entries.ts';
import type { ContentSession } from '../../session/space-session.ts';
import { drawnIn } from './drawn.ts';
import type { Snapshot, Device, PasteSource } from './driver.ts';
import { focusedField, useClipboard } from './keyboard.ts';
import { microtasks } from './microtasks.ts';

export { drawnIn };

export function snapshotOf({ state, contentDOM }: EditorView, session: ContentSession): Snapshot {
  const open = contentDOM.querySelector<HTMLTableCellElement>('[data-open]') ?? undefined;
  const tables = [...contentDOM.querySelectorAll('table')];
  const entries = entriesFor(session);
  return {
    source: state.doc.toString(),
    from: state.selection.main.from,
    to: state.selection.main.to,
    tables: tables.flatMap(table => drawnIn(table).tables),
    lines: drawnIn(contentDOM).lines,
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
    quoted: entries.flatMap(({ type, text }) => (type === 'rivals' ? [] : text)),
    rivals: entries.flatMap(({ type, text }) => (type === 'rivals' ? text : [])),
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

export async function pasteText(text: string, source: PasteSource = 'text'): Promise<void> {
  const keys = { key: 'V', ctrlKey: true, shiftKey: true, bubbles: true };
  if (source === 'plain') document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', keys));
  const html = text.replace(/.+/g, '<p>$&</p>');
  await paste({ 'text/plain': text, ...(source === 'word processor' && { 'text/html': html }) });
}

export function paste(copied: Copied): Promise<void> {
  const data = new DataTransfer();
  for (const [type, text] of Object.entries(copied)) data.setData(type, text);
  return useClipboard('paste', data);
}

/** Find must be open. */
export async function find(
  { dom, contentDOM }: EditorView,
  text: string,
  replacement?: string,
): ReturnType<Device['find']> {
  const click = (selector: string): void => dom.querySelector<HTMLElement>(`.cm-find ${selector}`)?.click();
  const fill = (name: string, value: string): void => {
    const field = dom.querySelector<HTMLInputElement>(`input[aria-label="${name}"]`);
    if (field === null) throw new Error(`Find has no field "${name}"`);
    field.value = value;
    field.dispatchEvent(new Event('input'));
  };
  await microtasks();
  click('[aria-pressed=false]');
  fill('Find', text);
  const status = dom.querySelector('.cm-find [role=status]')?.textContent ?? '';
  if (replacement === undefined) click('[aria-label=Next]');
  else {
    click('[aria-expanded=false]');
    fill('Replace with', replacement);
    click('[aria-label="Replace all"]');
  }
  const { tables } = drawnIn(contentDOM);
  click('[aria-label=Close]');
  await microtasks();
  return { status, tables };
}

export async function drag(view: EditorView, to: number): Promise<string> {
  const box = view.coordsAtPos(to);
  if (box === null) return '';
  const dataTransfer = new DataTransfer();
  const init = {
    bubbles: true,
    cancelable: true,
    dataTransfer,
    clientX: box.left,
    clientY: (box.top + box.bottom) / 2,
  };
  for (const type of ['dragstart', 'drop', 'dragend'])
    view.contentDOM.dispatchEvent(new DragEvent(type, init));
  await microtasks();
  return dataTransfer.getData('text/plain');
}
