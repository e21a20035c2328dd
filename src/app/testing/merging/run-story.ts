/** Runs a story on any engine, through its editor's own commands, and has the result judged. */
import { isListed, Judge, Line } from './judge.ts';
import { describePage, indexOfWord, isItem, wordsOf, type Page, type PageLine } from './page.ts';
import type { Step, Story } from './stories.ts';

export interface Spot {
  readonly word: string;
  readonly side: 'start' | 'end' | 'line-end';
}

export type Command =
  | 'enter'
  | 'delete'
  | 'deleteLine'
  | 'undo'
  | 'bold'
  | 'italic'
  | 'heading'
  | 'bullet'
  | 'plain'
  | 'indent'
  | 'outdent'
  | 'tick'
  | 'moveUp'
  | 'cutLine'
  | 'paste'
  | 'checklist'
  | 'restore'
  | 'addRow'
  | 'addColumn'
  | 'deleteRow';

type Done = Promise<void> | void;

export interface Editor {
  page(): Page;
  /** What it offers beside the page, such as versions that lost. */
  review(): string;
  /** The person turns to it, and their next edit is a new undo step. */
  begin(): Done;
  select(from: Spot, to: Spot): Done;
  openCell(row: number, column: number, where: 'end' | 'all'): Done;
  type(text: string): Done;
  link(address: string): Done;
  run(command: Command): Done;
  /** Cuts the blocks from the one with the word `first` up to the one with `next`, and pastes them above the one with `target`. Undefined is the page's end. */
  moveBlocks(first: string, next: string | undefined, target: string | undefined): Done;
  /** Replaces the page's Markdown, as a program does. An engine without Markdown lacks it, and gets the same edit by keys. */
  rewrite?(edit: (lines: string[]) => string[]): Done;
}

/** The editors are partitioned until `merge`. */
export interface Engine {
  readonly editors: readonly Editor[];
  wait(forMs: number): Done;
  /** Delivers all edits, and waits until nothing changes any more. */
  merge(): Done;
  close(): Done;
}

export type OpenEngine = (people: number, markdown: string) => Promise<Engine>;

const keyMs = 150;
const pauseMs = 2500;

/** The person's earlier steps may have changed the line, so that nobody would take this one there. */
function applies(
  { name, word }: Step,
  line: PageLine,
  below: PageLine | undefined,
  above: PageLine | undefined,
): boolean {
  const isParent = line.depth > 0 && (below?.depth ?? 0) > line.depth;
  const isBelowSibling =
    isItem(line) &&
    !isParent &&
    above?.kind === line.kind &&
    above.depth === line.depth &&
    wordsOf(above).length > 0;
  const conditions: Partial<Record<Step['name'], boolean>> = {
    indent: isItem(line),
    moveUp: isItem(line),
    cutAndPaste: isBelowSibling,
    programMoveUp: isBelowSibling,
    deleteAndRestore: !isParent,
    deleteAndRestyle:
      !isParent && below !== undefined && /^(?:p|ol|ul)$/.test(below.kind) && wordsOf(below).length > 0,
    newSubItem: isItem(line),
    outdent: isItem(line) && line.depth > 1,
    plain: isItem(line) && !isParent,
    deleteLine: !isParent,
    tick: line.kind === 'task',
    heading: line.kind === 'p' || line.kind === 'h2',
    bullet: line.kind === 'p',
    split: wordsOf(line)[0] !== word,
    deleteWord: wordsOf(line).length > 2,
    join: below?.kind === line.kind && below.depth === line.depth && wordsOf(below).length > 0,
  };
  if (name === 'moveSection') return true;
  return (conditions[name] ?? true) && /Cell|Row|Column|Table/.test(name) === (line.kind === 'cell');
}

/**
 * The lines `[from, to)` of the table or section around a line, and the line above which they go. A table goes above
 * its section's heading. A section goes above the one before it, and the first one to the end.
 */
function blocksToMove(
  page: Page,
  at: number,
  isTable: boolean,
): { from: number; to: number; target: number } {
  const headings = page.flatMap(({ kind }, n) => (kind === 'h2' ? n : []));
  const heading = headings.findLast(n => n <= at) ?? -1;
  if (!isTable)
    return {
      from: heading,
      to: headings.find(n => n > at) ?? page.length,
      target: headings.findLast(n => n < heading) ?? page.length,
    };
  const isCell = ({ kind }: PageLine): boolean => kind === 'cell';
  return { from: page.findIndex(isCell), to: page.findLastIndex(isCell) + 1, target: heading };
}

async function perform(engine: Engine, person: number, step: Step, judge: Judge): Promise<void> {
  const { name, word, typed } = step;
  const editor = engine.editors[person];
  if (editor === undefined) return;
  await editor.begin();
  const before = editor.page();
  const run = async (command: Command): Promise<void> => {
    await editor.run(command);
    judge.noteAction(person, before, editor.page(), command === 'undo');
  };
  if (name === 'undo') return run(name);

  const drawn = before.find(line => wordsOf(line).includes(word));
  const line = judge.words.get(word)?.line;
  const below = drawn && before[before.indexOf(drawn) + 1];
  const above = drawn && before[before.indexOf(drawn) - 1];
  if (!drawn || !line || !applies(step, drawn, below, above)) return;
  const { row = 0, column = 0 } = drawn;
  const words = wordsOf(drawn);
  const caret = (side: Spot['side']): Done => editor.select({ word, side }, { word, side });
  const select = (last = word): Done => editor.select({ word, side: 'start' }, { word: last, side: 'end' });
  const noteDeleted = (texts: readonly string[], withLine = false): void => {
    for (const one of texts.flatMap(text => judge.words.get(text) ?? [])) {
      one.deleters.add(person);
      if (withLine) one.line.deleters.add(person);
    }
  };
  const type = async (lead: string, into = line): Promise<void> => {
    judge.noteTyped(person, typed, into);
    // Editors in one page share the focus, so a space is typed together with the next letter.
    for (const [key] of (lead + typed.join(' ')).matchAll(/ ?./g)) {
      await editor.type(key);
      await engine.wait(keyMs);
    }
  };
  const newLine = (traits: object): Line =>
    new Line(
      { kind: drawn.kind, depth: drawn.depth, isTicked: false, row: undefined, column: undefined, ...traits },
      line,
    );

  const isHere = (text: string): boolean => indexOfWord(text, word) >= 0;
  const goTo = (other: PageLine | undefined): Done => {
    const spot = { word: (other && wordsOf(other)[0]) ?? word, side: 'line-end' } as const;
    return editor.select(spot, spot);
  };

  switch (name) {
    case 'moveTable':
    case 'moveSection': {
      const { from, to, target } = blocksToMove(before, before.indexOf(drawn), name === 'moveTable');
      const [first, next, above] = [from, to, target].map(n => before[n] && wordsOf(before[n])[0]);
      const isNamed = [to, target].every(n => before[n] === undefined || wordsOf(before[n]).length > 0);
      if (first === undefined || !isNamed || (from <= target && target <= to)) return;
      for (const moved of before.slice(from, to).flatMap(wordsOf))
        judge.words.get(moved)?.line.restorers.add(person);
      await editor.moveBlocks(first, next, above);
      judge.noteAction(person, before, editor.page(), false);
      return;
    }
    case 'cutAndPaste': {
      // It goes behind the first item of its list, or back where it was.
      const first = before
        .slice(0, before.indexOf(drawn))
        .findLast((one, n) => one.kind !== before[n - 1]?.kind || one.depth !== before[n - 1]?.depth);
      await caret('end');
      line.restorers.add(person);
      await editor.run('cutLine');
      await goTo(first && wordsOf(first).length > 0 ? first : above);
      await editor.run('enter');
      return run('paste');
    }
    case 'deleteAndRestyle':
      await caret('end');
      noteDeleted(words, true);
      await editor.run('deleteLine');
      await goTo(below);
      return run(drawn.kind === 'p' ? 'heading' : 'checklist');
    case 'deleteAndRestore':
      await caret('end');
      await editor.run('deleteLine');
      await engine.wait(pauseMs);
      await editor.begin();
      line.restorers.add(person);
      return run('restore');
    case 'programAppend':
      if (!editor.rewrite) return perform(engine, person, { ...step, name: 'append' }, judge);
      judge.noteTyped(person, typed, line);
      return editor.rewrite(lines => lines.map(text => (isHere(text) ? [text, ...typed].join(' ') : text)));
    case 'programMoveUp':
      if (!editor.rewrite) return perform(engine, person, { ...step, name: 'moveUp' }, judge);
      await editor.rewrite(lines => {
        const at = lines.findIndex(isHere);
        return lines.toSpliced(at - 1, 2, ...lines.slice(at - 1, at + 1).reverse());
      });
      judge.noteAction(person, before, editor.page(), false);
      return;
    case 'programRow':
      if (!editor.rewrite) return perform(engine, person, { ...step, name: 'addRow' }, judge);
      judge.noteTyped(person, typed, newLine({ row: typed[0], column: 'Thing' }));
      return editor.rewrite(lines =>
        lines.flatMap(text =>
          isHere(text) ? [text, text.replace(/\|[^|]+/g, '|  ').replace('|  ', `| ${typed.join()} `)] : text,
        ),
      );
    case 'bold':
    case 'italic':
    case 'link':
      await select(words.indexOf(step.lastWord) >= words.indexOf(word) ? step.lastWord : word);
      return name === 'link' ? editor.link(step.address) : run(name);
    case 'heading':
    case 'bullet':
    case 'plain':
    case 'indent':
    case 'outdent':
    case 'tick':
    case 'moveUp':
      await caret('end');
      return run(name);
    case 'deleteWord':
      await select();
      noteDeleted([word]);
      return run('delete');
    case 'deleteLine':
      await caret('end');
      noteDeleted(words, true);
      return run(name);
    case 'deleteRow':
      await editor.openCell(row, column, 'end');
      noteDeleted(before.filter(cell => cell.row === row).flatMap(wordsOf), true);
      return run(name);
    case 'split':
      await caret('start');
      line.splits++;
      return run('enter');
    case 'join': {
      const [next = ''] = below ? wordsOf(below) : [];
      const other = judge.words.get(next)?.line;
      if (other === undefined) return;
      line.joined.add(other);
      other.joined.add(line);
      await editor.select({ word, side: 'line-end' }, { word: next, side: 'start' });
      await editor.type(' ');
      judge.noteAction(person, before, editor.page(), false);
      return;
    }
    case 'append':
    case 'insert':
      await caret(name === 'append' ? 'line-end' : 'end');
      return type(' ');
    case 'typeBold':
      await caret('line-end');
      await editor.type(' ');
      await editor.run('bold');
      return type('');
    case 'replace':
      await select();
      noteDeleted([word]);
      return type('');
    case 'setCell':
      await editor.openCell(row, column, 'all');
      noteDeleted(words);
      return type('');
    case 'addToCell':
      await editor.openCell(row, column, 'end');
      return type(' ');
    case 'newLine':
      await caret('line-end');
      await editor.run('enter');
      return type('', newLine({ kind: drawn.kind.startsWith('h') ? 'p' : drawn.kind }));
    case 'newSubItem': {
      await caret('line-end');
      await editor.run('enter');
      await run('indent');
      const item = newLine({ depth: drawn.depth + 1 });
      // It may join a sublist of either kind.
      if (drawn.kind === 'ol') item.written.push({ kind: 'ol' }, { kind: 'ul' });
      return type('', item);
    }
    case 'addRow':
    case 'addColumn':
      await editor.openCell(row, column, 'end');
      await editor.run(name);
      await (name === 'addRow' ? editor.openCell(row + 1, 0, 'end') : editor.openCell(0, 1, 'end'));
      return type(
        '',
        newLine(name === 'addRow' ? { row: typed[0], column: 'Thing' } : { row: 'Thing', column: typed[0] }),
      );
  }
}

export interface Verdict {
  readonly damage: readonly string[];
  readonly page: string;
  /** Review has any entry, and it points to all of the damage. */
  readonly hasReview: boolean;
  readonly isListed: boolean;
}

export async function runStory(open: OpenEngine, { text, apart, afterwards }: Story): Promise<Verdict> {
  const engine = await open(apart.length, text);
  try {
    const { editors } = engine;
    const judge = new Judge(editors[0]?.page() ?? []);
    for (const people of [apart, afterwards].filter(steps => steps.flat().length > 0)) {
      for (const [person, steps] of people.entries())
        for (const step of steps) {
          await engine.wait(pauseMs);
          await perform(engine, person, step, judge);
        }
      await engine.merge();
    }
    const pages = editors.map(editor => editor.page());
    const [page = []] = pages;
    const review = editors.map(editor => editor.review()).join(' ');
    const damage = judge.damageIn(page, review);
    if (new Set(pages.map(describePage)).size > 1) damage.push('diverged');
    return {
      damage,
      page: describePage(page),
      hasReview: review.trim() !== '',
      isListed: isListed(page, damage, review),
    };
  } finally {
    await engine.close();
  }
}
