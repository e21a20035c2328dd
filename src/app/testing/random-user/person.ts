/** One person at one device: turns a step's numbers into keys and clicks, and tells the model what each is meant to do. */
import { assertNever } from '../../../base/assert.ts';
import type { Control, Device, Snapshot } from './driver.ts';
import { htmlOfExport } from './exported.ts';
import { pick, type Letters } from './letters.ts';
import { isRow, type Intent, type Model } from './model.ts';
import { checkCaretMove, checkCopy, checkFind, checkReplace, phraseOn } from './screen.ts';
import type { Action, Story } from './story.ts';

export interface Stage {
  readonly story: Story;
  readonly model: Model;
  readonly letters: Letters;
  /** Adds a line to the story's transcript. */
  readonly note: (device: number, what: string, look?: Snapshot) => void;
}

/** Patterns for `Letters.fill`. */
const words = ['xx', 'xx', ' xx', 'xx ', 'x x'];
const literals = [' x*x x*x ', ' N*N*N ', 'N. x', '[x]: x', ' x_x_x ', ' \\\\x\\x ', 'x-x'];
const inlineShortcuts = [' **xx** ', ' *xx* ', ' _xx_ ', ' ~~xx~~ ', ' `xx` '];
const lineShortcuts = ['# xx', '- xx', '1. xx', '> xx', '- [ ] xx'];
const pastes = ['xx x', 'xx\nxx', 'xx\n\nxx', 'N. x\nN. x', ' x*x x*x '];
const literalPastes = ['N. x\nN. x', ' *x* ', '# x'];

const selected = ({ source, from, to, selectedCells }: Snapshot): string =>
  selectedCells || source.slice(from, to);
const lineBefore = ({ source, from }: Snapshot): string => source.slice(0, from).split('\n').at(-1) ?? '';
const lineAfter = ({ source, to }: Snapshot): string => source.slice(to).split('\n', 1)[0] ?? '';
const isInCode = ({ source, from }: Snapshot): boolean => source.slice(0, from).split(/`+/).length % 2 === 0;
/** What is typed in a link's address, or as the language of code, is not meant to show. */
const isInSource = (look: Snapshot): boolean =>
  /\]\([^)]*$/.test(lineBefore(look)) || (lineBefore(look).startsWith('```') && isInCode(look));

/** For each line outside tables, where a click can put the caret: between letters, and on either side of a mark. */
function caretPositions(source: string): number[][] {
  return [...source.matchAll(/^(?<marks>(?: *(?:[>-]|#+|\d+\.|\[[ x]\]) )*)(.*)$/gm)]
    .filter(([line]) => !isRow(line))
    .map(({ index, 0: line, 1: marks = '', 2: rest = '' }) => [
      ...[...rest.matchAll(/\\.|\]\([^)]*\)|([*_~`-])\1*|\d+|./g)].map(
        part => index + marks.length + part.index,
      ),
      index + line.length,
    ]);
}

/** Whoever copies a merged line in the moment before its repair copies the signs that it shows. */
function signsShown({ source }: Snapshot, copied: string): string {
  const shown = htmlOfExport(source)
    .replace(/<[^>]*>/g, '')
    .replaceAll('&gt;', '>');
  return copied.replace(/[^]/g, sign => (shown.includes(sign) ? sign : ''));
}

/** Competing versions are drawn in their line, so they move with it. */
const versionsIn = ({ conflicts }: Snapshot, text: string): string =>
  conflicts
    .filter(([stored = '']) => text.includes(stored))
    .map(versions => ` ${versions.join(' / ')}`)
    .join('');

/** Picking the only page from the list that `[[` opens writes its title. */
const pickedPage = { signs: 'Untitled' } satisfies Intent;

/** A key that is not named here may replace the selection, and delete nothing else. */
function intentOfKey(key: string, look: Snapshot): Intent {
  const { source, from, to, cell } = look;
  const lines = lineBefore(look) + selected(look) + lineAfter(look);
  if (/-[zy]$/.test(key)) return { reverts: true };
  if (/Mod-[bi]$/.test(key)) return {};
  if (key.endsWith('-k')) return { deletes: `${lines}\n` };
  if (/^(?:Shift-)?Alt-Arrow(?:Up|Down)$/.test(key) && !cell) {
    // An item moves with the lines that continue it.
    const isItem = /^ *(?:-|\d+\.) /m.test(lines);
    const [below = ''] = /^(?:\n(?!- |\d+\. |#).+)*/.exec(source.slice(to + lineAfter(look).length)) ?? [];
    const moved = isItem ? lines + below : lines;
    const copies = moved + versionsIn(look, moved);
    return { copies, signs: signsShown(look, copies) };
  }
  if (key === 'Enter' && selected(look) === '' && lineBefore(look).endsWith('[[')) return pickedPage;
  if (selected(look) !== '' || !/Backspace|Delete/.test(key)) return { deletes: selected(look) };
  if (key.includes('Mod-')) return { deletes: lines };
  const nearest = key.endsWith('Delete')
    ? /^[ -~]*[^]?/.exec(source.slice(to))
    : /[^]?[ -~]*$/.exec(source.slice(0, from));
  return { deletes: nearest?.[0] ?? '' };
}

/** A command that is not named here may delete nothing. */
function intentOfControl(actionId: string, look: Snapshot): Intent {
  const { tables, cell } = look;
  // It types the brackets that open the list of pages, and they stay if nobody picks one.
  if (actionId === 'pageLink') return { signs: '[[', deletes: selected(look) };
  if (actionId === 'Untitled') return pickedPage;
  const rows = (cell && tables[cell.table]) ?? [];
  if (actionId === 'deleteTable') return { deletes: rows.join() };
  if (actionId === 'deleteRow') return { deletes: rows[cell?.row ?? 0]?.join() ?? '' };
  if (actionId === 'deleteColumn') return { deletes: rows.map(row => row[cell?.column ?? 0]).join() };
  return { reverts: actionId === 'undo' || actionId === 'redo' };
}

const slashesIn = ({ source }: Snapshot): number => source.split('/').length - 1;

export class Person {
  readonly #number: number;
  readonly #device: Device;
  readonly #stage: Stage;
  #look: Snapshot;
  #clipboard = '';
  #copiedSigns = '';
  #hasTypedSlash = false;
  #isOnline = true;

  constructor(number: number, device: Device, stage: Stage, look: Snapshot) {
    this.#number = number;
    this.#device = device;
    this.#stage = stage;
    this.#look = look;
  }

  /** Turns to the device again, after others have had their turns. */
  async resume(): Promise<void> {
    await this.#device.focus();
    const look = await this.#device.snapshot();
    this.#stage.model.waited(this.#look, look);
    if (look.source !== this.#look.source) this.#stage.note(this.#number, 'receives', look);
    this.#look = look;
  }

  get look(): Snapshot {
    return this.#look;
  }

  /** The driver has connected all devices. */
  rejoin(): Promise<void> {
    this.#isOnline = true;
    return this.resume();
  }

  setOnline(isOnline: boolean): Promise<void> {
    this.#isOnline = isOnline;
    this.#stage.note(this.#number, isOnline ? 'goes online' : 'goes offline');
    return this.#device.setOnline(isOnline);
  }

  async select(anchor: number, head = anchor): Promise<void> {
    await this.#device.select(anchor, head);
    this.#look = await this.#device.snapshot();
  }

  #report(faults: readonly string[]): void {
    this.#stage.model.faults.push(...faults);
  }

  async moveTo(position: 'stay' | 'caret' | 'range' | 'cell', where: number): Promise<void> {
    const { source, tables, cell } = this.#look;
    const isInTables = this.#stage.story.scope === 'tables';
    if (position === 'stay' && (cell || !isInTables)) return;
    const cells = tables.flatMap((rows, table) =>
      rows.flatMap((texts, row) => texts.map((_, column) => ({ table, row, column }))),
    );
    const target = position === 'cell' || isInTables ? pick(cells, where) : undefined;
    const detail = Math.floor(where / 100);
    if (target)
      await this.#device.openCell(target, pick(['end', 'all', 'end', 'start'] as const, detail) ?? 'end');
    else {
      const lines = caretPositions(source);
      const line = pick(lines, where) ?? [0];
      const anchor = pick([...line, line[0], line.at(-1)], detail) ?? 0;
      const later = lines.flat().filter(at => at > anchor);
      const head =
        position === 'range' ? pick(later.slice(0, where % 7 === 0 ? 40 : 6), detail >> 3) : anchor;
      await this.#device.select(anchor, head ?? anchor);
    }
    const before = this.#look;
    this.#look = await this.#device.snapshot();
    this.#report(checkCaretMove(before, this.#look));
  }

  async act(action: Exclude<Action, 'clash' | 'erase'>, which: number): Promise<void> {
    await this.#act(action, which);
  }

  async #act(action: Parameters<Person['act']>[0], which: number): Promise<unknown> {
    switch (action) {
      case 'compose':
        if (which % 4 === 0 && selected(this.#look) === '') {
          await this.press('Mod-b');
          await this.type('xx。', 'composed');
          await this.press('Mod-b');
        }
        return this.type('xxx', 'composed');
      case 'find':
        return this.#find(which);
      case 'replace':
        return this.#replace(which);
      case 'drag':
        return this.#drag(which);
      case 'slash':
        return this.#slash(which);
      case 'mention':
        return this.#mention();
      case 'word':
        return this.type(pick(words, which));
      case 'number':
        return this.type('N');
      case 'literal':
        return this.type(pick(literals, which));
      case 'shortcut':
        return this.#typeShortcut(which);
      case 'enter':
        return this.press(which % 8 === 0 ? 'Shift-Enter' : 'Enter');
      case 'backspace':
        return this.press('Backspace');
      case 'delete':
        return this.press('Delete');
      case 'emphasis':
        await this.press(which % 3 === 0 ? 'Mod-i' : 'Mod-b');
        return which % 2 === 0 && selected(this.#look) === '' ? this.type(pick(words, which)) : undefined;
      case 'key':
        await this.press(pick(await this.#device.keys(), which) ?? '');
        return this.#click('menu', which);
      case 'menu':
        await this.#device.press('Alt-F10');
        return this.#click('menu', which);
      case 'bar':
        await this.#click('bar', which);
        return this.#click('menu', which >> 4);
      case 'tick':
        return this.#click('box', which);
      case 'cut':
      case 'copy':
        return this.#copy(action === 'cut');
      case 'paste':
        return this.#paste(which);
      case 'undo':
        return this.press('Mod-z');
      case 'redo':
        return this.press('Mod-Shift-z');
      case 'review':
        return this.#review(which);
      case 'network':
        return this.#stage.story.hasPartitions && this.setOnline(!this.#isOnline);
      case 'reload':
        await this.#device.reload();
        this.#look = await this.#device.snapshot();
        this.#stage.note(this.#number, 'reloads', this.#look);
        return undefined;
      default:
        return assertNever(action);
    }
  }

  async #do(
    what: string,
    intent: Intent | ((after: Snapshot) => Intent),
    run: () => Promise<unknown>,
  ): Promise<void> {
    const before = this.#look;
    await run();
    this.#look = await this.#device.snapshot();
    const position = `${lineBefore(before).slice(-12)}‹${selected(before)}›${lineAfter(before).slice(0, 12)}`;
    this.#stage.note(this.#number, `${what} at ${JSON.stringify(position)}`, this.#look);
    const meant = typeof intent === 'function' ? intent(this.#look) : intent;
    // A person who paused before choosing from the menu gets their own `/` back from an undo.
    const getsSlashBack =
      meant.reverts === true && this.#hasTypedSlash && slashesIn(this.#look) > slashesIn(before);
    this.#stage.model.acted(
      this.#number,
      getsSlashBack ? { ...meant, signs: '/' } : meant,
      before,
      this.#look,
    );
  }

  press(key: string): Promise<void> {
    return this.#do(`presses ${key}`, intentOfKey(key, this.#look), () => this.#device.press(key));
  }

  /** Returns the text that it has typed. */
  async type(pattern = '', how: 'keys' | 'markdown' | 'composed' = 'keys'): Promise<string> {
    if (isInSource(this.#look)) return '';
    const text = this.#stage.letters.fill(pattern);
    const writes = how === 'markdown' ? text.replace(/[!-~]/g, '') : text;
    const deletes = selected(this.#look);
    // After Bold or Italic, the start of a line is styled text and no shortcut. Below a list, "1." stays as it is
    // typed, since an item would be drawn with another number.
    const isBelowList = /^\d+\. /m.test(this.#look.source.slice(0, this.#look.from));
    const noShortcut = isBelowList ? /^(?:[*_]|1\\)/ : /^[*_]/;
    const intent = (after: Snapshot): Intent => ({
      writes,
      deletes,
      signs: lineShortcuts.includes(pattern) && noShortcut.test(lineBefore(after)) ? text : '',
    });
    if (how === 'composed') await this.#do(`composes "${text}"`, intent, () => this.#device.compose(text));
    else await this.#do(`types "${text}"`, intent, () => this.#device.type(text));
    return text;
  }

  /** Markdown is typed where it has a meaning: outside code and other marks. */
  #typeShortcut(which: number): Promise<string> {
    const look = this.#look;
    // An opening delimiter that would pair with a later one stays as it is typed.
    const [rest = ''] = look.source.slice(look.to).split('\n\n', 1);
    if (
      /^[*_~]|[^\s*_~][*_~]+[^\s*_~]|[*_~]{3}|`/.test(rest) ||
      isInCode(look) ||
      /[*_~`]/.test(lineBefore(look) + selected(look))
    )
      return this.type('xx');
    const isEmpty = lineBefore(look) + selected(look) + lineAfter(look) === '';
    return this.type(pick(isEmpty ? lineShortcuts : inlineShortcuts, which), 'markdown');
  }

  async #click(control: Control, which: number): Promise<void> {
    const actionIds = await this.#device.actionIds(control);
    const { scope } = this.#stage.story;
    // The model cannot tell what is drawn for text that is typed into a formula, or beside a callout's marker.
    // The other two open a dialog, which takes the focus for good.
    const isInScope = (actionId: string): boolean =>
      !/^(?:formula|callout|exportTable|convertTable)$/.test(actionId) &&
      (actionId !== 'table' || scope !== 'prose');
    const offered = [...actionIds.entries()].filter(([, actionId]) => isInScope(actionId));
    const [index, actionId] = pick(offered, which) ?? [];
    if (index === undefined || actionId === undefined) return;
    await this.#do(`clicks ${actionId}`, intentOfControl(actionId, this.#look), () =>
      this.#device.click(control, index),
    );
    if (actionId !== 'link' && actionId !== 'editLink') return;
    const text = this.#stage.letters.fill('xx');
    await this.#do(
      'submits a link',
      ({ source }) => ({ writes: source.includes(text) ? text : '' }),
      () => this.#device.submitLink(`http://localhost/${pick(['a', 'b', 'c'], which >> 4) ?? ''}`, text),
    );
  }

  /** Without a selection, these keys take the line. */
  #copy(isCut: boolean): Promise<void> {
    const look = this.#look;
    const taken = selected(look) || `${lineBefore(look)}${lineAfter(look)}\n`;
    return this.#do(isCut ? 'cuts' : 'copies', { deletes: isCut ? taken : '' }, async () => {
      this.#copiedSigns = signsShown(look, taken);
      this.#clipboard = await this.#device.copy(isCut);
      this.#report(checkCopy(look, this.#clipboard));
    });
  }

  async #paste(which: number): Promise<void> {
    const look = this.#look;
    if (isInSource(look)) return;
    const isOwn = this.#clipboard !== '' && which % 5 > 0;
    const source = pick(['text', 'plain', 'text', 'word processor'] as const, which >> 6);
    const patterns = source === 'text' ? pastes : literalPastes;
    const text = isOwn
      ? this.#clipboard
      : this.#stage.letters.fill(pick(look.cell ? [...patterns, 'xx\txx\nxx\txx'] : patterns, which) ?? '');
    // Only cells from a spreadsheet, which have tabs, replace other cells.
    const { table = -1, row = 0, column = 0 } = text.includes('\t') ? (look.cell ?? {}) : {};
    const covered = text
      .split('\n')
      .map((line, n) => look.tables[table]?.[row + n]?.slice(column, column + line.split('\t').length));
    await this.#do(
      `pastes ${JSON.stringify(text)} (${isOwn ? 'own' : String(source)})`,
      {
        deletes: selected(look) + covered.join(''),
        signs: isOwn ? this.#copiedSigns : '',
        [isOwn ? 'copies' : 'writes']: text,
      },
      () => this.#device.paste(isOwn ? undefined : text, source),
    );
  }

  async #find(which: number): Promise<void> {
    const look = this.#look;
    const text = phraseOn(look, which);
    if (text === undefined) return;
    await this.#do(`finds "${text}"`, {}, async () =>
      this.#report(checkFind(look, text, await this.#device.find(text))),
    );
  }

  async #replace(which: number): Promise<void> {
    const look = this.#look;
    const isSign = which % 4 === 0;
    const text = isSign ? '-' : phraseOn(look, which);
    // A new letter must be written once, and only Review can replace a version that is not stored.
    if (text === undefined || look.conflicts.length > 0) return;
    if (!isSign && look.source.split(text.charAt(0)).length > 2) return;
    const replacement = isSign
      ? '–'
      : this.#stage.letters.fill(pick(['xx', 'x', '*x*', 'x|x'], which >> 2) ?? '');
    const intent = { deletes: text, writes: isSign ? '' : replacement, isElsewhere: true };
    await this.#do(`replaces "${text}" by "${replacement}"`, intent, () =>
      this.#device.find(text, replacement),
    );
    this.#report(checkReplace(look, this.#look, text, replacement));
  }

  async #drag(which: number): Promise<void> {
    if (selected(this.#look) === '') await this.moveTo('range', 13 * which);
    const look = this.#look;
    const to = pick(caretPositions(look.source).flat(), which) ?? 0;
    if (look.cell || selected(look) === '' || look.source.includes('```')) return;
    let copies = '';
    const intent = (): Intent => ({
      copies,
      deletes: selected(look),
      signs: signsShown(look, selected(look)),
      isElsewhere: true,
    });
    await this.#do(`drags to ${String(to)}`, intent, async () => {
      copies = await this.#device.drag(to);
    });
  }

  /** `/` offers its menu at the start of a line. */
  async #slash(which: number): Promise<void> {
    if (this.#look.cell || isInCode(this.#look)) return;
    await this.press('Enter');
    if (lineBefore(this.#look) + lineAfter(this.#look) !== '') return;
    await this.#device.type('/');
    this.#hasTypedSlash = true;
    await this.#click('menu', which);
  }

  async #mention(): Promise<void> {
    if (isInSource(this.#look)) return;
    await this.#do('mentions everyone', { writes: '@everyone', deletes: selected(this.#look) }, async () => {
      await this.#device.type(' @ev');
      await this.#device.press('Enter');
    });
  }

  async #review(which: number): Promise<void> {
    const actionIds = await this.#device.actionIds('review');
    const actionId = pick(actionIds, which);
    if (actionId === undefined) return;
    const entriesOf = ({ conflicts, quoted }: Snapshot): string[] => [
      ...conflicts.map(versions => versions.join(' / ')),
      ...quoted,
    ];
    const entries = entriesOf(this.#look);
    const intent = (after: Snapshot): Intent => {
      const closed = entries.filter(entry => !entriesOf(after).includes(entry)).join(' ');
      return { copies: closed, deletes: actionId === 'restore' || actionId === 'keepAll' ? '' : closed };
    };
    await this.#do(`clicks "${actionId}" in Review`, intent, () =>
      this.#device.click('review', which % actionIds.length),
    );
  }
}
