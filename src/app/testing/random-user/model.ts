/**
 * What must be on the page once all is delivered. The model never merges. It compares what each person
 * saw before and after each of their actions with what that action may do, and collects expectations.
 * Whatever else changes a text, a merge or a repair, is granted nothing.
 */
import type { CellAddress, Drawn, Grid, Snapshot, Views } from './driver.ts';
import { lettersIn, numbersIn } from './letters.ts';

/** What an action is meant to do. */
export interface Intent {
  /** New text, as it must show. */
  readonly writes?: string;
  /** The text of which it may delete some. */
  readonly deletes?: string;
  /** Text that it writes once more, as a paste or a pick does. */
  readonly copies?: string;
  /** Signs that the person has made text knowingly. */
  readonly signs?: string;
  /** It changes text away from the caret. */
  readonly isElsewhere?: boolean;
  /** Undo or redo. */
  readonly reverts?: boolean;
}

interface Letter {
  /** Whose undo may take it away. */
  readonly writers: Set<number>;
  /** Who has deleted it, and not brought it back. */
  readonly deleters: Set<number>;
  /** A copy may be anywhere. */
  copies: number;
  /** It was deleted and brought back, so text that was typed meanwhile may be on either side. */
  isRestored: boolean;
}

/** Text with digits or punctuation. Those have no identity, so it is followed as a whole. */
interface Phrase {
  readonly text: string;
  isEdited: boolean;
}

type Pair = readonly [string, string];

export const isRow = (line: string): boolean => /(?<!\\)\|/.test(line);
const proseOf = ({ source }: Snapshot): string[] => source.split('\n').filter(line => !isRow(line));
const reviewOf = ({ conflicts, quoted }: Snapshot): string => [...conflicts.flat(), ...quoted].join('\n');
const textOf = ({ lines, tables }: Drawn): string =>
  [...lines.map(({ text }) => text), ...tables.flat(2)].join('\n');
const countIn = (text: string, part: string): number => text.split(part).length - 1;
const plain = (source: string): string => source.replace(/\\([!-/:-@[-`{-~])/g, '$1');
/** A style's star must not pass for one that was text. */
const unstarred = (source: string): string => plain(source.replace(/(?<!\\)\*/g, ''));
const withoutMarks = (source: string): string => source.replace(/\]\([^)]*\)|[*_~`[\\]/g, '');
/** Only the editor shows it. A repair removes one that a merge has left, but not a copy that someone made before. */
const emptyLink = /\[\]\([^)]*\)/g;
const pairsIn = (letters: readonly string[]): Pair[] =>
  letters.slice(1).map((letter, at) => [letters[at] ?? '', letter]);
const areOnOneLine = (lines: readonly string[], [a, b]: Pair): boolean =>
  lines.some(line => line.includes(a) && line.includes(b));
/** What is before a letter on its line. */
const leadOf = ({ source }: Snapshot, letter: string): string | undefined =>
  new RegExp(`^.*(?=${letter})`, 'm').exec(source)?.[0];

/** A line without letters cannot be told from another. */
const isBeside = (line: string, letters: ReadonlySet<string>): boolean =>
  lettersIn(line).length === 0 || lettersIn(line).some(letter => letters.has(letter));

function cellsOf(tables: readonly Grid[]): Map<string, CellAddress> {
  return new Map(
    tables.flatMap((rows, table) =>
      rows.flatMap((cells, row) =>
        cells.flatMap((text, column) =>
          lettersIn(text).map(letter => [letter, { table, row, column }] as const),
        ),
      ),
    ),
  );
}

function relation(a: CellAddress, b: CellAddress): string {
  if (a.table !== b.table) return 'apart';
  if (a.row === b.row) return a.column === b.column ? 'in one cell' : 'in one row';
  return a.column === b.column ? 'in one column' : 'apart';
}

export class Model {
  /** Each begins with its kind and a colon. */
  readonly faults: string[] = [];
  readonly #letters = new Map<string, Letter>();
  readonly #phrases: Phrase[] = [];
  /** Every number that someone's own action has produced. */
  readonly #numbers = new Set<string>();
  /** New letters, and what their author saw then. The first entry is the page that all began with. */
  readonly #written: { readonly letters: readonly string[]; readonly look: Snapshot }[] = [];
  /** Neighbours in a word that nobody has split. */
  #neighbours: Pair[] = [];
  /** Letters with which someone began an empty line, and what they saw. */
  readonly #lineStarts = new Map<string, Snapshot>();
  /** Letters on or beside lines that someone has joined. */
  readonly #joined = new Set<string>();
  /** The first letters of tasks that someone has ticked, and of lines whose start was edited otherwise. */
  readonly #ticked = new Set<string>();
  readonly #restyled = new Set<string>();
  /** All that was copied. In code its Markdown shows as it is. */
  #copied = '';
  /** Signs that someone has made text, with the letters that have stood on their line. */
  readonly #signs: { readonly signs: string; readonly beside: Set<string> }[] = [];

  constructor(start: Snapshot) {
    this.#wrote(-1, lettersIn(start.source), start);
    for (const text of numbersIn(start.source)) {
      this.#numbers.add(text);
      this.#phrases.push({ text, isEdited: false });
    }
  }

  #wrote(device: number, letters: readonly string[], look: Snapshot): void {
    for (const letter of letters)
      this.#letters.set(letter, {
        writers: new Set([device]),
        deleters: new Set(),
        copies: 0,
        isRestored: false,
      });
    if (letters.length > 0) this.#written.push({ letters, look });
    this.#neighbours.push(...pairsIn(letters).filter(pair => look.source.includes(pair.join(''))));
  }

  acted(device: number, intent: Intent, before: Snapshot, after: Snapshot): void {
    this.#followSigns(intent, before, after);
    this.#followLetters(device, intent, before, after);
    this.#followPhrases(intent, before, after);
    this.#followLines(intent, before, after);
    const letters = lettersIn(intent.writes ?? '');
    this.#wrote(device, letters, after);
    const [first] = letters;
    if (first && !intent.isElsewhere && before.cell && !cellsOf(after.tables).has(first))
      this.faults.push(`misplaced: ${first} was typed in a cell, and is in none`);
  }

  #followSigns({ signs: written = '' }: Intent, before: Snapshot, after: Snapshot): void {
    const was = before.source.split('\n');
    const is = after.source.split('\n');
    const removed = was.filter(line => !is.includes(line));
    const added = lettersIn(is.filter(line => !was.includes(line)).join());
    for (const { signs, beside } of this.#signs)
      if (removed.some(line => isBeside(line, beside) && signs.split('').some(sign => line.includes(sign))))
        for (const letter of added) beside.add(letter);
    const signs = written.replace(/[^!-/:-~]/g, '');
    if (signs !== '') this.#signs.push({ signs, beside: new Set([...added, ...lettersIn(written)]) });
  }

  #followLetters(
    device: number,
    { deletes = '', copies = '', reverts }: Intent,
    before: Snapshot,
    after: Snapshot,
  ): void {
    const was = before.source + reviewOf(before);
    const is = after.source + reviewOf(after);
    // Editing an unsettled value by hand decides against its other versions.
    const decided = deletes !== '' || reverts ? before.conflicts.flat().join() : '';
    // Review may have quoted a deleted letter as part of someone else's word.
    const isBack = (letter: string): boolean =>
      countIn(is, letter) > countIn(was, letter) ||
      countIn(after.source, letter) > countIn(before.source, letter);
    this.#copied += copies;
    // What a drag carries is reported without its Markdown.
    if (copies !== '') this.#copied += deletes.match(emptyLink)?.join('') ?? '';
    for (const [letter, state] of this.#letters) {
      if (copies.includes(letter) && after.source.includes(letter)) {
        state.copies += countIn(copies, letter);
        state.writers.add(device);
        state.deleters.delete(device);
      } else if (countIn(is, letter) < countIn(was, letter)) {
        if ((deletes + decided).includes(letter) || (reverts && state.writers.has(device)))
          state.deleters.add(device);
        if (is.includes(letter)) state.isRestored = true;
      } else if (reverts && isBack(letter) && state.deleters.delete(device)) {
        state.writers.add(device);
        state.isRestored = true;
      }
    }
  }

  #followPhrases(
    { writes = '', deletes = '', copies = '', reverts, isElsewhere }: Intent,
    before: Snapshot,
    after: Snapshot,
  ): void {
    const was = plain(before.source + reviewOf(before));
    const is = plain(after.source + reviewOf(after));
    for (const phrase of this.#phrases) {
      const { text } = phrase;
      const near = before.source.slice(
        Math.max(0, before.from - text.length - 8),
        before.to + text.length + 8,
      );
      const isInReach =
        reverts === true ||
        isElsewhere === true ||
        deletes.includes(text) ||
        plain(near + deletes + reviewOf(before)).includes(text);
      const isGone =
        countIn(is, text) < countIn(was, text) ||
        countIn(unstarred(after.source), text) < countIn(unstarred(before.source), text);
      // A replacement can end with the sign that it took from this phrase.
      const isOverlapped =
        isElsewhere === true && was.includes(deletes + text.slice(1)) && deletes.endsWith(text.charAt(0));
      if (isInReach && (isGone || isOverlapped)) phrase.isEdited = true;
      if (copies !== '' && text.split('').some(unit => copies.includes(unit)) && /\p{P}/u.test(text))
        phrase.isEdited = true;
    }
    // A style that ends inside a phrase hides later edits of it from this comparison.
    const isCutByMarks = (text: string): boolean =>
      !is.includes(text) && withoutMarks(is).includes(withoutMarks(text));
    for (const text of writes.split(/[\n\t]/))
      if (/[^\p{L} ]/u.test(text))
        this.#phrases.push({ text: text.trim(), isEdited: isCutByMarks(text.trim()) });
    for (const read of [plain, withoutMarks, (text: string) => withoutMarks(text.replaceAll('\\*', ' '))]) {
      const old = numbersIn(read(before.source));
      for (const number of numbersIn(read(after.source)))
        if (!old.includes(number)) this.#numbers.add(number);
    }
    for (const number of numbersIn(`${writes} ${copies}`)) this.#numbers.add(number);
  }

  #followLines(
    { writes = '', deletes = '', reverts, isElsewhere }: Intent,
    before: Snapshot,
    after: Snapshot,
  ): void {
    const was = before.source.split('\n');
    const is = after.source.split('\n');
    this.#neighbours = this.#neighbours.filter(pair => !areOnOneLine(was, pair) || areOnOneLine(is, pair));
    if (is.length < was.length || deletes.includes('\n') || reverts)
      for (const letter of lettersIn(before.source + after.source)) this.#joined.add(letter);
    const [first] = lettersIn(writes);
    const line = was[countIn(before.source.slice(0, before.from), '\n')] ?? '';
    if (first && !isElsewhere && before.from === before.to && /^(?:- (?:\[ \] )?)?$/.test(line))
      this.#lineStarts.set(first, after);
    for (const [letter] of [...was, ...is].map(lettersIn)) {
      if (letter === undefined) continue;
      const oldLead = leadOf(before, letter);
      const lead = leadOf(after, letter);
      if (oldLead === '- [ ] ' && lead === '- [x] ' && !reverts) this.#ticked.add(letter);
      else if (oldLead !== lead) this.#restyled.add(letter);
    }
  }

  /** Whether a letter is still the one that was typed, at its position. */
  #isOriginal(letter: string): boolean {
    const state = this.#letters.get(letter);
    return state?.copies === 0 && !state.isRestored && state.deleters.size === 0;
  }

  /** Between the two snapshots, only other people have acted. */
  waited(before: Snapshot, after: Snapshot): void {
    const { cell } = before;
    if (cell === undefined) return;
    const now = cellsOf(after.tables);
    const [inRow, inColumn] = (['row', 'column'] as const).map(axis =>
      [...cellsOf(before.tables)]
        .filter(
          ([letter, at]) => at.table === cell.table && at[axis] === cell[axis] && this.#isOriginal(letter),
        )
        .map(([letter]) => now.get(letter))
        .find(at => at !== undefined),
    );
    if (!inRow || !inColumn) return;
    const expected = { ...inRow, column: inColumn.column };
    if (!after.cell || relation(expected, after.cell) !== 'in one cell')
      this.faults.push(
        `caret: it is in ${JSON.stringify(after.cell)}, and its cell is ${JSON.stringify(expected)}`,
      );
  }

  /** Call it with each device's state once all is delivered. */
  check(devices: readonly { readonly look: Snapshot; readonly views: Views }[]): void {
    const [first] = devices;
    if (first === undefined) return;
    const page = first.views.reading;
    const versions = first.look.conflicts.flat().join('\n');
    const quoted = devices.flatMap(({ look }) => [...look.quoted, ...look.placeless]).join('\n');
    this.#checkNothingLost(page, versions, quoted);
    this.#checkNothingInvented(page, versions);
    const text = textOf(page);
    const isFixed = (letter: string): boolean =>
      this.#isOriginal(letter) && text.includes(letter) && !versions.includes(letter);
    this.#checkPositions(page, isFixed);
    this.#checkLines(page, isFixed);

    const summary = ({ lines, tables }: Drawn): string[] =>
      [
        ...lines.map(line => (line.isTicked ? '☑' : '') + line.text),
        ...tables.flat().map(row => row.join('|')),
      ].map(line =>
        line.replace(emptyLink, link => (this.#copied.includes(link) ? '' : link)).replace(/\s/g, ''),
      );
    const expected = summary(page);
    for (const [device, { look, views }] of devices.entries()) {
      if (look.source !== first.look.source) this.faults.push(`diverged: device ${String(device)}`);
      for (const [name, view] of Object.entries(views)) {
        const lines = summary(view);
        const at = [...lines, undefined].findIndex((line, n) => line !== expected[n]);
        if (at >= 0) this.faults.push(`views: ${name} has "${lines[at] ?? ''}" for "${expected[at] ?? ''}"`);
      }
    }
  }

  #checkNothingLost(page: Drawn, versions: string, quoted: string): void {
    const text = textOf(page);
    for (const [letter, { deleters, copies, isRestored }] of this.#letters) {
      const count = countIn(text, letter);
      if (count === 0 && deleters.size === 0 && !quoted.includes(letter)) this.faults.push(`lost: ${letter}`);
      if (versions.includes(letter)) continue;
      if (count > 1 + copies) this.faults.push(`doubled: ${letter}`);
      if (count > 0 && deleters.size > 0 && copies === 0 && !isRestored)
        this.faults.push(`undeleted: ${letter}`);
    }
    const all = [text, plain(quoted), ...page.lines.map(line => `${line.number} ${line.text}`)].join('\n');
    // Digits that are typed against a number correct it, and compete without the text after them (MERGE2).
    const correctsNumber = ({ text }: Phrase): boolean =>
      numbersIn(text).some(own => numbersIn(versions).some(whole => whole !== own && whole.includes(own)));
    for (const phrase of this.#phrases)
      if (!phrase.isEdited && !all.includes(phrase.text) && !correctsNumber(phrase))
        this.faults.push(`altered: ${phrase.text}`);
  }

  #checkNothingInvented(page: Drawn, versions: string): void {
    for (const number of numbersIn(textOf(page)))
      if (!this.#numbers.has(number)) this.faults.push(`spliced: ${number}`);
    const isRepeated = (text: string): boolean =>
      [...lettersIn(text), ...numbersIn(text)].some(part => versions.includes(part));
    const edited = this.#phrases
      .flatMap(({ text, isEdited }) => (isEdited || isRepeated(text) ? text : []))
      .join('');
    for (const { text, isCode } of [
      ...page.lines,
      ...page.tables.flat(2).map(cell => ({ text: cell, isCode: false })),
    ]) {
      let rest = versions !== '' ? text.replace(/\(?deleted\)?|\//g, '') : text;
      for (const phrase of this.#phrases) rest = rest.replaceAll(phrase.text, '');
      // "Keep both" writes a slash between the versions.
      const granted =
        edited +
        this.#signs.flatMap(({ signs, beside }) => (isBeside(text, beside) ? signs : [])).join('') +
        (isCode ? this.#copied : '') +
        (this.#copied.includes(' / ') ? '/' : '');
      if (rest.match(/[!-/:-~]/g)?.some(sign => !granted.includes(sign))) this.faults.push(`syntax: ${text}`);
    }
  }

  #checkPositions(page: Drawn, isFixed: (letter: string) => boolean): void {
    const text = textOf(page);
    const now = cellsOf(page.tables);
    // What is written in a line that someone moves may follow it (MERGE8), and keeps only its own order.
    const isMoved = (line: string): boolean =>
      lettersIn(line).some(one => this.#letters.get(one)?.copies) ||
      numbersIn(line).some(one => this.#copied.includes(one));
    const carried = this.#written
      .slice(1)
      .flatMap(({ letters, look }) =>
        lettersIn(proseOf(look).filter(isMoved).join()).filter(letter => letters.includes(letter)),
      );
    // A table below an unclosed fence shows as Markdown. Lines that someone attaches to it there are rows (TABLE6).
    const attached = this.#written
      .filter(({ look }) => look.tables.length === 0)
      .flatMap(({ letters, look }) => {
        const below = lettersIn(/```[^]*\|((?:\n[^|\n]+)+)/.exec(look.source)?.[1] ?? '');
        return letters.includes(below[0] ?? '') ? below : [];
      });
    for (const { letters, look } of this.#written) {
      const isOrdered = (pair: Pair): boolean =>
        pair.some(letter => carried.includes(letter))
          ? pair.every(letter => letters.includes(letter))
          : pair.some(letter => letters.includes(letter));
      const then = cellsOf(look.tables);
      for (const run of [proseOf(look).join(), ...look.tables.flat(2)])
        for (const [a, b] of pairsIn(lettersIn(run).filter(isFixed)))
          if (isOrdered([a, b]) && text.indexOf(a) > text.indexOf(b))
            this.faults.push(`order: ${a} was before ${b}`);
      for (const letter of letters.filter(isFixed)) {
        const was = then.get(letter);
        const is = now.get(letter);
        if (!was !== !is && !attached.includes(letter))
          this.faults.push(`misplaced: ${letter} has ${was ? 'left' : 'entered'} a table`);
        if (!was || !is) continue;
        for (const [other, otherWas] of then) {
          const otherIs = now.get(other);
          if (otherIs && isFixed(other) && relation(was, otherWas) !== relation(is, otherIs))
            this.faults.push(`misplaced: ${letter} and ${other} were ${relation(was, otherWas)}`);
        }
      }
    }
    // Two people who each began an empty row have a row each.
    const rowStarts = this.#written.flatMap(({ letters, look }) => {
      const row = look.cell?.row ? look.tables[look.cell.table]?.[look.cell.row]?.join('') : undefined;
      return row?.replace(/\s/g, '') === letters.join('')
        ? letters.filter(letter => this.#isOriginal(letter)).slice(0, 1)
        : [];
    });
    for (const row of page.tables.flat())
      if (rowStarts.filter(letter => row.join().includes(letter)).length > 1)
        this.faults.push(`one row: ${row.join('|')}`);
  }

  #checkLines({ lines }: Drawn, isFixed: (letter: string) => boolean): void {
    const texts = lines.map(({ text }) => text);
    const prose = texts.join();
    for (const pair of this.#neighbours)
      if (pair.every(letter => isFixed(letter) && prose.includes(letter)) && !areOnOneLine(texts, pair))
        this.faults.push(`split: ${pair.join('')}`);
    for (const { text, isTicked } of lines) {
      const letters = lettersIn(text).filter(letter => this.#isOriginal(letter) && !this.#joined.has(letter));
      const isUnaware = (a: string, b: string): boolean =>
        this.#lineStarts.get(a)?.source.includes(b) === false;
      if (letters.some(a => letters.some(b => isUnaware(a, b) && isUnaware(b, a))))
        this.faults.push(`one line: ${text}`);
      if (!isTicked && letters.some(letter => this.#ticked.has(letter) && !this.#restyled.has(letter)))
        this.faults.push(`tick: ${text} has lost it`);
    }
  }
}
