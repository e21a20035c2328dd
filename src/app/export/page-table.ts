/** Exports the table at a page's caret for a spreadsheet, or turns it into a table of its own. Loaded on first use. */
import type { EditorState } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { html } from 'lit';
import { newDocumentId } from '../../base/ids.ts';
import { escapeInline } from '../../space/pages/escape.ts';
import { tablesIn } from '../../space/tables/syntax.ts';
import { askFor } from '../../ui/ask.ts';
import { tell } from '../../ui/tell.ts';
import { tableCellOf } from '../../workspace/export/board-export.ts';
import type { Table as Sheet } from '../../workspace/export/tables.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { cellAs } from '../../workspace/model/cells.ts';
import { addressOfTarget } from '../../workspace/text/address.ts';
import { shownInline } from '../../workspace/text/shown-text.ts';
import { sessionAround } from '../attachments/open-files.ts';
import { writeContent } from '../documents/document-writer.ts';
import { fieldColumnOf } from '../documents/field-columns.ts';
import { fitContent } from '../documents/list-limits.ts';
import { fileNameOf } from '../documents/markdown-files.ts';
import { column, type Layout, type Rows } from '../documents/table-layout.ts';
import { cardReader } from '../documents/table-reader.ts';
import { previewCells } from '../documents/ws-paste-preview.ts';
import { caretCell, ordersField } from '../editor/preview/tables.ts';
import { markdownOfCell, tableIn, type Table } from '../editor/table-cells.ts';
import { structural } from '../editor/table-edits.ts';
import { documentHref } from '../session/route.ts';
import { saveFile } from './save-file.ts';
import { pageTableStrings as strings } from './page-table-strings.ts';
import { strings as exportStrings } from './strings.ts';

/** Also one that is too large to be drawn. If the caret is in none, the page's only one. */
function tableAt(state: EditorState): Table | undefined {
  const drawn = caretCell(state)?.table;
  if (drawn !== undefined) return drawn;
  const { head } = state.selection.main;
  const spans = tablesIn(state.doc.toString()).map(lines => ({
    from: lines[0]?.from ?? 0,
    to: lines.at(-1)?.to ?? 0,
  }));
  const span = spans.length === 1 ? spans[0] : spans.find(({ from, to }) => from <= head && head <= to);
  const order = state.field(ordersField, false)?.find(({ from }) => from === span?.from);
  return span && tableIn(state.doc, span, order);
}

/** As the page shows it. A link's address follows its label, and a picture or a file alone stays as it is written. */
function textOfCell(markdown: string): string {
  if (/^!?\[[^\]]*\]\(peerloom:(?:file\/)?[0-9a-f]+\)$/.test(markdown) && /^!|:file\//.test(markdown))
    return markdown;
  const text = shownInline(markdown).text.trim();
  const addresses = Array.from(markdown.matchAll(/\]\(<?([^\s()<>]+)/g), ([, address = '']) => address);
  return [text, ...addresses.filter(address => !text.includes(address)).map(address => `(${address})`)]
    .join(' ')
    .trim();
}

function read(
  view: EditorView,
): { readonly table: Table; readonly rows: Rows; readonly name: string } | undefined {
  const { doc } = view.state;
  const table = tableAt(view.state);
  if (table === undefined) {
    tell(view.dom, 'remark-made', strings.noTable);
    return undefined;
  }
  const rows = Array.from({ length: table.rows }, (_, row) =>
    Array.from({ length: table.columns }, (__, at) =>
      textOfCell(markdownOfCell(doc, { table, row, column: at })),
    ),
  );
  const [, heading = ''] = [...doc.sliceString(0, table.from).matchAll(/^#{1,6} (.+)/gm)].at(-1) ?? [];
  const name = shownInline(heading).text.trim() || strings.untitled;
  return { table, name, rows: rows.filter((cells, at) => at === 0 || cells.some(Boolean)) };
}

/** A column is numbers, dates or ticks only if its cells leave no doubt. */
export function sheetOf(name: string, [head = [], ...body]: Rows): Sheet {
  const columns = head.map((title, at) => fieldColumnOf(title, column(body, at)));
  const rows = body.map(cells =>
    columns.map(({ field: { type }, read: valueOf }, at) =>
      tableCellOf(type, cellAs(type, cells[at] ? valueOf(cells[at]) : undefined)),
    ),
  );
  return { name, head, rows };
}

export async function exportTable(view: EditorView): Promise<void> {
  const { name = '', rows } = read(view) ?? {};
  if (rows === undefined) return;
  const form = await askFor(
    { title: strings.exportTitle, text: name, no: strings.cancel, yes: exportStrings.save },
    html`<label
      >${exportStrings.as}<select name="format">
        ${(['xlsx', 'csv'] as const).map(format => html`<option value=${format}>${exportStrings.formats[format][0]}</option>`)}
      </select></label
    >`,
  );
  if (form === undefined) return;
  const { csvOf, workbookOf } = await import('../documents/spreadsheets.ts');
  const sheet = sheetOf(name, rows);
  if (form.get('format') === 'csv')
    await saveFile(fileNameOf(name, 'csv'), new Blob([csvOf(sheet)], { type: 'text/csv' }));
  else await saveFile(fileNameOf(name, 'xlsx'), await workbookOf([sheet]));
}

/** A link takes the table's place. If the table has changed meanwhile, it stays. */
export async function convertTable(view: EditorView): Promise<void> {
  const [found, session] = [read(view), sessionAround(view.dom)];
  if (found === undefined || session === undefined) return;
  const { table, rows, name } = found;
  const markdown = view.state.sliceDoc(table.from, table.to);
  const reader = cardReader();
  // The page shows its columns as they are, so none gets a meaning by its name.
  const guess: Layout = {
    header: 0,
    skipped: [],
    roles: (rows[0] ?? []).map((_, at) => (at === 0 ? 'title' : 'field')),
  };
  const layout = await previewCells(view.contentDOM, { name, rows, reader, guess });
  if (layout === undefined) return;
  const { items, form } = reader.read({ rows, strayQuotes: [] }, layout);
  const documentId = newDocumentId(crypto.getRandomValues(new Uint8Array(16)));
  const titleName = rows[layout.header]?.[0] ?? '';
  const content = { kind: 'list', items, form: form ?? { fields: [], titleName } } as const;
  const kind = await writeContent(session, documentId, content);
  session.catalogue.transact(catalogue => addDocument(catalogue, documentId, kind, name));
  const text = view.state.doc.toString();
  const from = text.indexOf(markdown);
  const to = from + markdown.length;
  const isUnchanged = from !== -1 && from === text.lastIndexOf(markdown) && !text.startsWith('\n|', to);
  const isWhole =
    layout.skipped.length === 0 && !layout.roles.includes('skip') && fitContent(content).cuts.length === 0;
  if (isUnchanged && isWhole && view.dom.isConnected) {
    view.dispatch({
      changes: { from, to },
      selection: { anchor: from },
      annotations: structural.of({ from }),
      userEvent: 'input.table',
    });
    const insert = `[${escapeInline(name)}](${addressOfTarget({ documentId, part: '' })})`;
    view.dispatch({ changes: { from, insert }, userEvent: 'input.table' });
  }
  location.hash = documentHref(session.spaceId, documentId);
}
