/**
 * A table's cells, edited in place with a spreadsheet's keys. Only the visible rows are drawn, so no cell can hold the
 * focus: the grid does, and names the cell that has the cursor. The cursor stays with its row when that moves.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import { icons } from '../../../../ui/all-icons.ts';
import { base, hues } from '../../../../ui/base.styles.ts';
import { isLetter } from '../../../../ui/letter-key.ts';
import { tell } from '../../../../ui/tell.ts';
import { today } from '../../../../ui/today.ts';
import type { MenuItem } from '../../../../ui/ws-menu.ts';
import { cellAs, textOfCell } from '../../../../workspace/model/cells.ts';
import { strings as changeStrings } from '../../change-strings.ts';
import { strings as editingStrings } from '../../editing-strings.ts';
import { chooseFile, readCellFile } from '../cell-files.ts';
import { strings as boardStrings } from '../strings.ts';
import { cellOf, enterValue, type TableField } from '../table-field.ts';
import { takesCards } from '../takes-cards.ts';
import { CellEditor, type CellName } from './cell-editor.ts';
import { cellFace } from './cell-face.ts';
import { isTypingKey, positionAfter } from './grid-keys.ts';
import {
  clearRange,
  copyRange,
  isIn,
  pasteRange,
  rangeBetween,
  type Position,
  type Range,
} from './ranges.ts';
import { RowWindow } from './row-window.ts';
import type { Row } from './rows.ts';
import type { ShownTable } from './shown-table.ts';
import { strings } from './strings.ts';
import { rowPx, styles } from './ws-grid.styles.ts';
import '../../../../ui/ws-menu.ts';
import { exactNumberOf } from '../../../../ui/format.ts';

@customElement('ws-grid')
export class WsGrid extends LitElement {
  static override styles = [base, hues, styles];

  @property({ attribute: false }) table!: ShownTable;
  @property({ attribute: false }) menuOf: (field: TableField) => readonly MenuItem[] = () => [];
  @state() private cursor: CellName | undefined;
  /** The other corner of the selection. */
  @state() private anchor: CellName | undefined;
  @query('table') private grid!: HTMLElement;
  isDrawing = false;
  /** Where the cursor is drawn. If its row or field is gone, it stays here. */
  #at: Position = { row: 0, column: 0 };
  #range: Range = rangeBetween(this.#at, this.#at);
  /** The person works in the table, so Tab goes to the next cell. Otherwise it passes by. */
  #isEngaged = false;
  #mustScroll = false;
  readonly #window = new RowWindow(this, rowPx);
  readonly #editor = new CellEditor(this);

  constructor() {
    super();
    // Without selected text these go to the body, and Safari asks first whether there is anything to copy.
    const types = ['beforecopy', 'beforecut', 'copy', 'cut', 'paste'];
    const listener = (event: Event): void => this.#clipboard(event as ClipboardEvent);
    this.addController({
      hostConnected: () => types.forEach(type => document.addEventListener(type, listener)),
      hostDisconnected: () => types.forEach(type => document.removeEventListener(type, listener)),
    });
  }

  override focus(): void {
    this.grid.focus({ preventScroll: true });
  }

  /** Puts the cursor into a row, and scrolls there. */
  reveal(row: string): void {
    this.#select({ row, field: this.table.fields[this.#at.column]?.id ?? '' });
  }

  // ── The cursor ─────────────────────────────────────────────────────────────────────────────────

  get #last(): Position {
    return { row: this.table.rows.shown.length - 1, column: this.table.fields.length - 1 };
  }
  #nameOf({ row, column }: Position): CellName | undefined {
    const [key, field] = [this.table.rows.shown[row]?.key, this.table.fields[column]?.id];
    return key === undefined || field === undefined ? undefined : { row: key, field };
  }
  #positionOf(cell: CellName | undefined): Position {
    const row = cell ? this.table.rows.indexOf(cell.row) : -1;
    const column = this.table.fields.findIndex(({ id }) => id === cell?.field);
    return {
      row: row === -1 ? Math.max(0, Math.min(this.#at.row, this.#last.row)) : row,
      column: column === -1 ? Math.min(this.#at.column, this.#last.column) : column,
    };
  }
  #select(cursor: CellName | undefined, anchor?: CellName): void {
    this.cursor = cursor;
    this.anchor = anchor;
    this.#mustScroll = true;
  }
  #moveTo(to: Position, isExtending = false): void {
    this.#select(this.#nameOf(to), isExtending ? (this.anchor ?? this.#nameOf(this.#at)) : undefined);
  }

  protected override willUpdate(): void {
    if (!this.hasUpdated && !this.table.isReader) this.#editor.resume();
    const edited = this.#editor.cell;
    if (edited !== undefined) this.cursor = edited;
    this.#at = this.#positionOf(this.cursor);
    this.#range = rangeBetween(this.#at, this.anchor ? this.#positionOf(this.anchor) : this.#at);
    const { row, field } = this.#nameOf(this.#at) ?? {};
    // Somebody deleted the row, or it no longer passes the filter. What was typed is stored all the same.
    if (edited !== undefined && (row !== edited.row || field !== edited.field))
      queueMicrotask(() => this.#editor.commit() || this.#editor.cancel());
  }
  protected override update(changed: PropertyValues<this>): void {
    const hadFocus = !this.hasUpdated || this.shadowRoot?.activeElement?.matches('table, .editor') === true;
    this.isDrawing = true;
    super.update(changed);
    this.isDrawing = false;
    const editor = this.renderRoot.querySelector<HTMLInputElement>('.editor');
    if (hadFocus && editor !== null && this.shadowRoot?.activeElement !== editor) editor.focus();
    if (this.#mustScroll)
      this.renderRoot.querySelector('.cursor')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    this.#mustScroll = false;
  }

  // ── Editing ────────────────────────────────────────────────────────────────────────────────────

  /** Does what Enter does in the cell. `isQuick`: a typed character replaces its text. */
  #edit(isQuick = false): void {
    const { editing, fields, rows, isReader } = this.table;
    const [row, field] = [rows.shown[this.#at.row], fields[this.#at.column]];
    if (row === undefined || field === undefined) return;
    const seen = field.read(row.id);
    const opensRow = isReader || field.write === undefined || (field.type === 'file' && seen !== undefined);
    if (isQuick && (opensRow || field.type === 'file' || field.type === 'checkbox')) return;
    if (opensRow) tell(this, 'row-opened', row.key);
    else if (field.type === 'checkbox')
      enterValue(editing, field, row.id, { value: cellOf(field, row.id)?.value !== true || undefined, seen });
    else if (field.type === 'file')
      chooseFile('any', file => {
        void readCellFile(editing.session, file).then(
          value => value && enterValue(editing, field, row.id, { value, seen }),
        );
      });
    else {
      this.#moveTo(this.#at);
      this.#editor.open(row.key, field, isQuick);
      // At once, so that the character goes into the editor.
      this.performUpdate();
    }
  }

  /** Goes on from the cell that was edited. The rows are still in the order in which the person saw them. */
  leaveCell(event: KeyboardEvent | undefined): void {
    this.focus();
    const { key = '', shiftKey = false } = event ?? {};
    const arrow = shiftKey ? 'ArrowUp' : 'ArrowDown';
    const keys = { key: key === 'Enter' ? arrow : key, shiftKey, ctrlKey: false, metaKey: false };
    this.#moveTo(positionAfter(keys, this.#at, this.#last, 0) ?? this.#at);
  }

  #key(event: KeyboardEvent): void {
    if (event.target !== this.grid) return;
    // The cursor of the last key may not have been drawn yet.
    this.performUpdate();
    const { key, shiftKey } = event;
    const hasModifier = event.ctrlKey || event.metaKey;
    const isPassing = key === 'Tab' && (!this.#isEngaged || hasModifier);
    if (isPassing || key === 'Shift' || (event.altKey && !isTypingKey(event))) return;
    this.#isEngaged = key !== 'Escape';
    const cell = this.#nameOf(this.#at);
    const to = positionAfter(event, this.#at, this.#last, Math.floor(this.clientHeight / rowPx) - 2);
    if (key === 'ArrowUp' && this.#at.row === 0 && !shiftKey) this.#focusHeading(this.#at.column);
    else if (cell === undefined) return;
    else if (to !== undefined) this.#moveTo(to, shiftKey && key !== 'Tab');
    else if (hasModifier && isLetter(event, 'A')) {
      [this.cursor, this.anchor] = [this.#nameOf({ row: 0, column: 0 }), this.#nameOf(this.#last)];
    } else if (key === ' ' && this.table.fields[this.#at.column]?.type !== 'checkbox')
      tell(this, 'row-opened', cell.row);
    else if (key === 'Enter' || key === 'F2' || key === ' ') this.#edit();
    else if ((key === 'Delete' || key === 'Backspace') && !this.table.isReader)
      clearRange(this.table, this.#range);
    else {
      if (key === 'Escape') this.anchor = undefined;
      else if (isTypingKey(event)) this.#edit(true);
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  #focusHeading(column: number): void {
    this.renderRoot.querySelectorAll<HTMLElement>('thead :is(ws-menu, button)')[column]?.focus();
  }
  #headingKey(event: KeyboardEvent, column: number): void {
    // An open menu has taken its own keys.
    if (event.defaultPrevented || event.composedPath().some(part => (part as Element).role === 'menu'))
      return;
    if (event.key === 'ArrowLeft' || event.key === 'ArrowRight')
      this.#focusHeading(column + (event.key === 'ArrowLeft' ? -1 : 1));
    else if (event.key === 'ArrowDown') {
      this.#moveTo({ row: 0, column: Math.min(column, this.#last.column) });
      this.focus();
    } else return;
    event.preventDefault();
  }

  #positionAt({ target }: Event): Position | undefined {
    const cell = (target as Element).closest<HTMLTableCellElement>('[data-row] > .cell');
    const isInEditor = (target as Element).closest('.editor, #options') !== null;
    return cell && !isInEditor
      ? { row: Number(cell.parentElement?.dataset.row), column: cell.cellIndex }
      : undefined;
  }
  #pressed(event: PointerEvent): void {
    const to = this.#positionAt(event);
    if (to === undefined || event.pointerType === 'touch' || event.button !== 0) return;
    this.#isEngaged = true;
    // This stores what is being typed elsewhere.
    this.focus();
    this.#moveTo(to, event.shiftKey);
  }
  #dragged(event: PointerEvent): void {
    const to = event.buttons === 1 && event.pointerType !== 'touch' ? this.#positionAt(event) : undefined;
    if (to !== undefined && this.shadowRoot?.activeElement === this.grid) this.#moveTo(to, true);
  }
  /** A checkbox takes one click. A finger selects a cell with one tap, and edits it with the next. */
  #clicked(event: PointerEvent): void {
    const to = this.#positionAt(event);
    if (to === undefined || event.shiftKey) return;
    const isAgain = to.row === this.#at.row && to.column === this.#at.column;
    const isCheckbox = this.table.fields[to.column]?.type === 'checkbox';
    const isOnBox = isCheckbox && (event.target as Element).closest('.box') !== null;
    this.#moveTo(to);
    this.performUpdate();
    if (isOnBox || (!isCheckbox && isAgain && (event.pointerType === 'touch' || event.detail === 2)))
      this.#edit();
  }

  #clipboard(event: ClipboardEvent): void {
    const { type, clipboardData: data } = event;
    const { table } = this;
    const focused = this.shadowRoot?.activeElement;
    const isInCells = focused === this.grid && table.rows.shown.length > 0;
    if (!focused || focused.matches('.editor') || (table.isReader && !type.endsWith('copy'))) return;
    // On a heading, or without rows, a paste is a list with its own headings.
    if (type === 'paste' && !isInCells) takesCards(table.editing)(event, this);
    if (!isInCells) return;
    event.preventDefault();
    if (data === null || type.startsWith('before')) return;
    if (type === 'paste') this.#paste(data);
    else copyRange(table, this.#range, data);
    if (type === 'cut') clearRange(table, this.#range);
  }
  #paste(data: DataTransfer): void {
    if (!data.types.includes('text/plain')) return;
    const { from } = this.#range;
    const filled = pasteRange(this.table, this.#range, data);
    if (filled === undefined || filled.refused > 0)
      tell(this, 'remark-made', filled ? strings.refused(filled.refused) : editingStrings.listTooLong);
    const [first, last] = [filled?.rows[0], filled?.rows.at(-1)];
    const [left, right] = [0, (filled?.width ?? 1) - 1].map(at => this.table.fields[from.column + at]?.id);
    if (first && last && left && right)
      this.#select({ row: first, field: left }, { row: last, field: right });
  }

  // ── Drawing ────────────────────────────────────────────────────────────────────────────────────

  #heading(field: TableField, column: number): TemplateResult {
    const { sort } = this.table;
    const order = sort?.isDescending === true ? 'descending' : 'ascending';
    const isSorted = sort?.field === field.id;
    return html`<th
      scope="col"
      class=${field.type}
      aria-sort=${isSorted ? order : nothing}
      @keydown=${(event: KeyboardEvent) => this.#headingKey(event, column)}
    >
      <ws-menu label=${field.name} .items=${() => this.menuOf(field)}
        ><bdi>${field.name}</bdi
        >${isSorted ? html`<span>${order === 'ascending' ? '↑' : '↓'}</span>` : nothing}</ws-menu
      >
    </th>`;
  }

  #cell(row: Row, field: TableField, at: Position): TemplateResult {
    const { table } = this;
    const isCursor = at.row === this.#at.row && at.column === this.#at.column;
    const isEdited = isCursor && this.#editor.cell?.row === row.key;
    const value = field.read(row.id);
    const mark = table.marks.get(row.key)?.cells.get(field.stored?.key ?? '');
    const face = guard(
      [typeof value === 'object' ? JSON.stringify(value) : value, field, mark, today()],
      () => cellFace(table, field, cellAs(field.type, value), mark),
    );
    return html`<td
      id=${isCursor ? `cell-${row.key}-${field.id}` : nothing}
      role=${at.column === 0 ? 'rowheader' : 'gridcell'}
      class="cell ${field.type} ${isCursor ? 'cursor' : ''} ${isEdited ? 'edited' : ''}"
      aria-selected=${isIn(this.#range, at) ? 'true' : 'false'}
    >
      ${isEdited ? this.#editor.render() : face}
    </td>`;
  }

  #row(row: Row, index: number): TemplateResult {
    const { fields, marks } = this.table;
    const mark = marks.get(row.key);
    const title = textOfCell(fields[0]?.read(row.id) ?? boardStrings.untitled);
    return html`<tr
      data-row=${index}
      aria-rowindex=${index + 2}
      class="${mark ? `unseen ${mark.hue}` : ''} ${index === this.#at.row ? 'current' : ''}"
      aria-description=${mark ? changeStrings.changed : nothing}
    >
      ${fields.map((field, column) => this.#cell(row, field, { row: index, column }))}
      <td role="gridcell" class="end">
        <button
          type="button"
          tabindex="-1"
          aria-label=${strings.open(title)}
          @click=${() => {
            this.reveal(row.key);
            tell(this, 'row-opened', row.key);
          }}
        >
          ${icons.next}
        </button>
      </td>
    </tr>`;
  }

  #foot(field: TableField, column: number): TemplateResult {
    const { rows } = this.table;
    const sum = rows.sumOf(field);
    const summary = sum && (field.type === 'number' ? strings.sum(exactNumberOf(sum)) : exactNumberOf(sum));
    const text = column === 0 ? strings.count(rows.shown.length, rows.total) : summary;
    return html`<td role="gridcell" class=${field.type} title=${text ?? nothing}>${text}</td>`;
  }

  override render(): TemplateResult {
    const { fields, rows, isReader } = this.table;
    const cursor = this.#nameOf(this.#at);
    const pieces = this.#window.piecesOf(rows.shown, this.#at.row);
    return html`<div class="scroller" @scroll=${this.#window.scrolled}>
        <table
          role="grid"
          tabindex="0"
          aria-label=${strings.rows}
          aria-describedby="keys"
          aria-rowcount=${rows.shown.length + 2}
          aria-multiselectable="true"
          aria-readonly=${isReader ? 'true' : 'false'}
          aria-activedescendant=${cursor ? `cell-${cursor.row}-${cursor.field}` : nothing}
          @keydown=${(event: KeyboardEvent) => this.#key(event)}
          @pointerdown=${(event: PointerEvent) => this.#pressed(event)}
          @pointerover=${(event: PointerEvent) => this.#dragged(event)}
          @click=${(event: PointerEvent) => this.#clicked(event)}
          @focusout=${({ relatedTarget }: FocusEvent) => {
            this.#isEngaged &&= this.renderRoot.contains(relatedTarget as Node | null);
          }}
        >
          <thead>
            <tr aria-rowindex="1">
              ${repeat(
                fields,
                ({ id }) => id,
                (field, column) => this.#heading(field, column),
              )}
              <td
                role="gridcell"
                class="end"
                @keydown=${(event: KeyboardEvent) => this.#headingKey(event, fields.length)}
              >
                <button
                  type="button"
                  ?hidden=${isReader}
                  aria-label=${strings.field.add}
                  title=${strings.field.add}
                  @click=${() => tell(this, 'field-requested')}
                >
                  ${icons.plus}
                </button>
              </td>
            </tr>
          </thead>
          <tbody>
            ${repeat(
              pieces,
              // By position: after a sort, changing the text of rows is much quicker than making new ones.
              piece => (piece.row === undefined ? piece.key : piece.index),
              piece =>
                piece.row === undefined
                  ? html`<tr aria-hidden="true" .style=${`height: ${String(piece.heightPx)}px`}></tr>`
                  : this.#row(piece.row, piece.index),
            )}
          </tbody>
          <tfoot>
            <tr aria-rowindex=${rows.shown.length + 2}>
              ${fields.map((field, column) => this.#foot(field, column))}
              <td role="gridcell" class="end"></td>
            </tr>
          </tfoot>
        </table>
      </div>
      <p id="keys" hidden>${strings.keys}</p>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-grid': WsGrid;
  }
  interface HTMLElementEventMap {
    /** The key of its card. */
    'row-opened': CustomEvent<string>;
    /** The person wants to add one. */
    'field-requested': CustomEvent<null>;
  }
}
