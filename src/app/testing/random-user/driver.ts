/** What the random user needs of the devices that it writes on. All arguments and results are plain data. */

/** Rows of cells, as they are drawn. Row 0 is the head. */
export type Grid = readonly (readonly string[])[];

export interface CellAddress {
  readonly table: number;
  readonly row: number;
  readonly column: number;
}

/** A snapshot of one device's editor and Review panel. */
export interface Snapshot {
  /** The editor's Markdown. `from` and `to` are its selection. */
  readonly source: string;
  readonly from: number;
  readonly to: number;
  readonly tables: readonly Grid[];
  /** The lines outside tables, as the editor draws them. */
  readonly lines: readonly DrawnLine[];
  /** The cell whose field is open. */
  readonly cell: CellAddress | undefined;
  /** The text of the selected cells, if several are selected. */
  readonly selectedCells: string;
  /** The versions of each unsettled value. */
  readonly conflicts: readonly (readonly string[])[];
  /** Versions whose line or cell was deleted. Only Review shows them, and a pick restores them. */
  readonly placeless: readonly string[];
  /** What Review quotes with Restore. */
  readonly quoted: readonly string[];
  /** The lines with longer rivals that Review points to. */
  readonly rivals: readonly string[];
}

export interface DrawnLine {
  readonly text: string;
  readonly isCode: boolean;
  readonly isTicked: boolean;
  /** The number that is drawn before it, such as `3.`. */
  readonly number: string;
  /** If it begins a list item: an arrow for each level of nesting, and then `•`, `☐` or its number. */
  readonly item: string;
}

/** A page as someone reads it. `lines` are those outside its tables. */
export interface Drawn {
  readonly lines: readonly DrawnLine[];
  readonly tables: readonly Grid[];
}

export type Views = Readonly<Record<'editor' | 'reading' | 'export', Drawn>>;

/** Kinds of things to click: entries of the open menu, the formatting bar, tasks' boxes, Review's buttons. */
export type Control = 'menu' | 'bar' | 'box' | 'review';

export const selectors = { menu: '[role=option]', bar: '.cm-bar > button', box: '.md-box' };

/** `plain` is Ctrl+Shift+V. */
export type PasteSource = 'text' | 'plain' | 'word processor';

export interface Device {
  /** Gives the editor the focus, with the caret where it was. */
  focus(): Promise<void>;
  snapshot(): Promise<Snapshot>;
  /** May take the focus away. */
  views(): Promise<Views>;
  select(anchor: number, head: number): Promise<void>;
  /** Clicks a cell. The caret goes to the start or the end of its text, or all of that is selected. */
  openCell(cell: CellAddress, where: 'start' | 'end' | 'all'): Promise<void>;
  /** Every key of the editor's keymaps, in CodeMirror's notation. */
  keys(): Promise<readonly string[]>;
  press(key: string): Promise<void>;
  /** One key for each character. */
  type(text: string): Promise<void>;
  /** As an input method: letter by letter, and each step replaces the one before. */
  compose(word: string): Promise<void>;
  /** Goes to the next match with Find, or replaces all. Returns what Find says, and the tables meanwhile. */
  find(
    text: string,
    replacement?: string,
  ): Promise<{ readonly status: string; readonly tables: readonly Grid[] }>;
  /** Drags the selection to this position. Returns the plain text that was dragged. */
  drag(to: number): Promise<string>;
  /** Returns the plain text that is on this device's clipboard afterwards. */
  copy(isCut: boolean): Promise<string>;
  /** Pastes plain text, or else what this device has copied. */
  paste(text?: string, source?: PasteSource): Promise<void>;
  /** Each control's `data-action`. One without is named by its text, which only the story's log uses. */
  actionIds(control: Control): Promise<readonly string[]>;
  /** A dialog that asks for a file is cancelled. */
  click(control: Control, index: number): Promise<void>;
  /** Submits the link form. `label` goes into its text field if that is empty. */
  submitLink(address: string, label: string): Promise<void>;
  setOnline(isOnline: boolean): Promise<void>;
  /** Opens the page anew. */
  reload(): Promise<void>;
}

export interface Driver {
  readonly devices: readonly Device[];
  /** Whether one device loses the focus when another gets it. */
  readonly sharesFocus: boolean;
  /** Sets the delay of all present links, one way. */
  setDelay(delayMs: number): Promise<void>;
  wait(forMs: number): Promise<void>;
  /** Connects all devices, and waits until all is delivered. Throws if repairs do not converge. */
  settle(): Promise<void>;
  /** Erases the history. All must be delivered. */
  erase(): Promise<void>;
  close(): Promise<void>;
}

/** Opens a page with this text on each of the devices. Nobody can undo that text. */
export type OpenDriver = (devices: number, text: string) => Promise<Driver>;
