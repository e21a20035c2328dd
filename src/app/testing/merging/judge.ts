/**
 * Judges a merged page by what is drawn, and by what each person saw their own actions do. It knows no
 * engine. Damage is syntax that shows, a word that is lost, doubled, torn or out of order, and a line that is
 * broken, has run into another, or has a kind or depth that nobody gave it. Which of two intentions wins is
 * no damage, nor is a lost style.
 */
import { indexOfWord, tokensOf, wordsOf, type Page, type PageLine } from './page.ts';

const traitNames = ['kind', 'depth', 'isTicked', 'column', 'row'] as const;
type TraitName = (typeof traitNames)[number];
/** A cell's column and row are named by their first words. */
export type Traits = Readonly<Record<TraitName, string | number | boolean | undefined>>;

/** A line as its authors think of it. */
export class Line {
  readonly first: Traits;
  /** The line at whose end it was begun. */
  readonly parent: Line | undefined;
  /** What people changed its traits to. */
  readonly written: Partial<Traits>[] = [];
  readonly joined = new Set<Line>();
  readonly deleters = new Set<number>();
  /** Who has deleted it and put it back in two steps, so that one undo deletes it again. */
  readonly restorers = new Set<number>();
  splits = 0;

  constructor(first: Traits, parent?: Line) {
    this.first = first;
    this.parent = parent;
  }

  values(name: TraitName): Traits[TraitName][] {
    return this.written.filter(traits => name in traits).map(traits => traits[name]);
  }

  /** Itself and all lines that someone has joined to it. */
  get group(): Line[] {
    const group = new Set<Line>([this]);
    for (const line of group) for (const other of line.joined) group.add(other);
    return [...group];
  }

  get isDeleted(): boolean {
    return this.group.some(({ deleters }) => deleters.size > 0);
  }
}

interface Word {
  readonly line: Line;
  /** Undefined for a word of the first text, which has its `order` instead. */
  readonly author?: number;
  readonly order?: number;
  readonly deleters: Set<number>;
}

function traitsIn(page: Page): Map<string, Traits & { readonly line: PageLine }> {
  const firstWord = (row: number | undefined, column: number | undefined): string | undefined =>
    page
      .filter(cell => cell.kind === 'cell' && cell.row === row && cell.column === column)
      .flatMap(wordsOf)[0];
  return new Map(
    page.flatMap(line => {
      const { kind, depth, isTicked = false } = line;
      const column = kind === 'cell' ? firstWord(0, line.column) : undefined;
      const row = kind === 'cell' ? firstWord(line.row, 0) : undefined;
      return wordsOf(line).map(word => [word, { line, kind, depth, isTicked, column, row }] as const);
    }),
  );
}

export class Judge {
  readonly words = new Map<string, Word>();
  readonly #phrases: (readonly string[])[] = [];
  readonly #listStarts = new Set([1]);
  /** Someone's undo took part of a word that they had typed. */
  #hasFragments = false;

  constructor(page: Page) {
    const lines = new Map<PageLine, Line>();
    for (const [word, traits] of traitsIn(page)) {
      const line = lines.get(traits.line) ?? new Line(traits);
      lines.set(traits.line, line);
      this.words.set(word, { line, order: this.words.size, deleters: new Set() });
    }
  }

  noteTyped(author: number, typed: readonly string[], line: Line): void {
    for (const word of typed) this.words.set(word, { line, author, deleters: new Set() });
    if (typed.length > 1) this.#phrases.push(typed);
  }

  /** Records what an action did on its author's screen. */
  noteAction(person: number, before: Page, after: Page, isUndo: boolean): void {
    const was = traitsIn(before);
    const is = traitsIn(after);
    for (const [text, old] of was) {
      const word = this.words.get(text);
      const now = is.get(text);
      if (word === undefined) this.#hasFragments ||= now === undefined;
      else if (now === undefined) {
        if (isUndo && word.author === person) word.deleters.add(person);
        if (isUndo && word.line.restorers.has(person)) word.line.deleters.add(person);
      } else {
        const { line } = word;
        // An undo may only give a line a trait again if someone has touched the line.
        const isTouched = line.joined.size + line.splits > 0 || line.parent !== undefined;
        for (const name of traitNames)
          if (old[name] !== now[name] && (!isUndo || isTouched || line.values(name).length > 0))
            line.written.push({ [name]: now[name] });
      }
    }
    for (const text of isUndo ? is.keys() : []) {
      if (was.has(text)) continue;
      this.words.get(text)?.deleters.delete(person);
      this.words.get(text)?.line.deleters.delete(person);
    }
    for (const { start } of isUndo ? [] : after) if (start !== undefined) this.#listStarts.add(start);
  }

  /** `review`: the text that is offered beside the page. */
  damageIn(page: Page, review: string): string[] {
    const counts = new Map<string, number>();
    for (const word of page.flatMap(wordsOf)) counts.set(word, (counts.get(word) ?? 0) + 1);
    const once = new Map([...traitsIn(page)].filter(([word]) => counts.get(word) === 1));
    const text = page.map(line => line.text).join('\n');
    const flow = ` ${page.map(line => wordsOf(line).join(' ')).join(' ¶ ')} `;
    const damage = page.flatMap(line => this.#damageInLine(line));
    for (const [word, { line, deleters }] of this.words) {
      const isGone = deleters.size > 0 || line.isDeleted;
      if ((counts.get(word) ?? 0) > 1) damage.push(`doubled ${word}`);
      if (!isGone && !text.includes(word) && !review.includes(word)) damage.push(`lost ${word}`);
      const traits = once.get(word);
      if (traits === undefined || line.isDeleted) continue;
      const above = page[page.indexOf(traits.line) - 1];
      for (const name of traitNames)
        if (!isExpected(line, name, traits, above))
          damage.push(`${word} has ${name} ${String(traits[name])}`);
    }
    for (const line of new Set([...this.words.values()].map(word => word.line))) {
      const drawn = new Set(
        [...once].filter(([word]) => this.words.get(word)?.line === line).map(([, one]) => one.line),
      );
      const splits = line.group.reduce((sum, one) => sum + one.splits, 0);
      if (!line.isDeleted && drawn.size > 1 + splits)
        damage.push(`broken ${[...drawn].map(one => one.text).join(' / ')}`);
    }
    for (const phrase of this.#phrases)
      if (phrase.every(word => once.has(word)) && !flow.includes(` ${phrase.join(' ')} `))
        damage.push(`torn ${phrase.join(' ')}`);
    return [...new Set(damage)];
  }

  #damageInLine(drawn: PageLine): string[] {
    const { text, kind, start } = drawn;
    const damage: string[] = [];
    if (/[*_~[\]|#\\`<>()]|http|^\s*(?:-|\d+\.)(?:\s|$)| - /.test(text)) damage.push(`syntax in ${text}`);
    if (kind === 'hr' || kind === 'pre') damage.push(`a ${kind}`);
    if (start !== undefined && !this.#listStarts.has(start)) damage.push(`a list starts at ${String(start)}`);
    const isFragment = (part: string): boolean =>
      this.#hasFragments &&
      [...this.words].some(([word, { author }]) => author !== undefined && word.includes(part));
    for (const { word } of tokensOf(drawn))
      if (!this.words.has(word) && !isFragment(word)) damage.push(`torn or glued ${word}`);
    const words = wordsOf(drawn).flatMap(word => this.words.get(word) ?? []);
    const lines = [...new Set(words.map(({ line }) => line))];
    if (lines.some(line => !lines[0]?.group.includes(line))) damage.push(`run together ${text}`);
    const orders = words.flatMap(({ order }) => order ?? []);
    if (lines.length === 1 && orders.some((order, n) => order < (orders[n - 1] ?? 0)))
      damage.push(`reordered ${text}`);
    return damage;
  }
}

/** Whether Review quotes a word of each damaged line, or of one of the two lines on either side. */
export function isListed(page: Page, damage: readonly string[], review: string): boolean {
  const isQuoted = (line: PageLine): boolean => wordsOf(line).some(word => indexOfWord(review, word) >= 0);
  const isAbout = (fault: string, line: PageLine): boolean =>
    fault.startsWith('a list')
      ? fault === `a list starts at ${String(line.start)}`
      : wordsOf(line).some(word => indexOfWord(fault.replace(/ has .*/, ''), word) >= 0);
  return damage.every(fault =>
    page.some((line, n) => isAbout(fault, line) && page.slice(Math.max(0, n - 2), n + 3).some(isQuoted)),
  );
}

/** Whether someone gave the line this trait, or it follows from what they did. */
function isExpected(line: Line, name: TraitName, drawn: Traits, above: PageLine | undefined): boolean {
  const { group, first } = line;
  const value = drawn[name];
  const isLoose = group.length > 1 || line.splits > 0;
  const expected = group.flatMap(one => {
    const own = one.values(name);
    // A new line may follow the line at whose end it was begun.
    const inherited = (one.parent?.group ?? []).flatMap(parent => {
      if (name === 'kind') return parent.values(name);
      const shifts =
        name === 'depth' ? parent.values(name).map(depth => Number(depth) - Number(parent.first.depth)) : [];
      return shifts.map(shift => Number(one.first.depth) + shift);
    });
    return [...own, ...inherited, ...(isLoose || own.length === 0 ? [one.first[name]] : [])];
  });
  if (expected.includes(value)) return true;
  if (name === 'isTicked') return drawn.kind !== 'task';
  if (name === 'row') return value === undefined;
  if (name !== 'depth') return false;
  // Indentations may add up, and an item can be only one level deeper than the line above.
  const depths = line.values(name).map(Number);
  const sum = depths.reduce((all, depth) => all + depth - Number(first.depth), Number(first.depth));
  const deepest = Math.max(...expected.map(Number), sum);
  return (
    (depths.length > 1 && value === sum) ||
    (value === (above?.depth ?? 0) + 1 && deepest > value) ||
    group.some(one => one.values('kind').length > 0)
  );
}
