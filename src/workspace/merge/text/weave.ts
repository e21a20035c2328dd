/**
 * A **weave**, as in SCCS: the characters of a few lines in order, deleted ones included, each with the
 * edits that inserted and deleted it. Any author's view of those lines can be read from it.
 */
import type { ReplicaId } from '../../../base/ids.ts';
import type { OpId } from '../../../crdt/context.ts';
import type { KnownText } from '../../../crdt/text/deleted-text.ts';
import type { TextOp } from '../../../crdt/text/messages.ts';
import { knows, type Clock } from '../../../replica/log/concurrent-batches.ts';
import { isBlank, textOf, type Roles } from '../markup/roles.ts';

/** What one batch did to one text. */
export interface Edit {
  readonly replicaId: ReplicaId;
  readonly clock: Clock;
  /** Rises in the order of delivery. */
  readonly order: number;
  /** Comparable only among one author's edits. */
  readonly wallMs: number;
  readonly ops: readonly TextOp[];
  /** An automatic repair after a merge, and nothing that a person did. */
  readonly isAutomatic: boolean;
}

/** The first character that an operation inserts or deletes, and how many. */
export const charsOf = (op: TextOp): readonly [OpId, number] =>
  op.type === 'delete' ? [op.target, op.length] : [op.id, op.type === 'insert' ? op.text.length : 0];

/** One UTF-16 unit. */
export interface Char {
  readonly id: OpId;
  text: string;
  /** Its position in the present text, or where it would be. */
  readonly at: number;
  readonly isShown: boolean;
  /** Undefined if it is older than all edits that are examined. */
  insertedBy?: Edit;
  readonly deletedBy: Edit[];
}

/**
 * The text of a deleted character whose insertion this device cannot read, as when a joiner still lacks the
 * history.
 */
export const unreadable = '\uffff';

/** Says which edits a view of the text includes. */
export type Version = (edit: Edit) => boolean;

export const after =
  (last: Edit | undefined): Version =>
  edit =>
    last !== undefined && knows(last.clock, edit.clock);

export const areConcurrent = (a: Edit | undefined, b: Edit | undefined): boolean =>
  a !== undefined && b !== undefined && !after(a)(b) && !after(b)(a);
export const isUndo = ({ ops }: Edit): boolean => ops.some(({ type }) => type === 'restore');

export const isIn = (version: Version, { insertedBy, deletedBy }: Char): boolean =>
  (insertedBy === undefined || version(insertedBy)) && !deletedBy.some(version);
export const viewOf = (chars: readonly Char[], version: Version): Char[] =>
  chars.filter(char => isIn(version, char));
export const shownOf = <One extends Char>(chars: readonly One[]): One[] =>
  chars.filter(({ isShown }) => isShown);
export { isBlank, textOf };

/** The next index from `at` that the version shows and that `isEnd`, or the one just outside `chars`. */
export function walk(
  chars: readonly Char[],
  version: Version,
  at: number,
  step: 1 | -1,
  isEnd: (char: Char, last?: Char) => boolean = () => true,
): number {
  let last: Char | undefined;
  for (let char = chars[(at += step)]; char; char = chars[(at += step)]) {
    if (!isIn(version, char)) continue;
    if (isEnd(char, last)) break;
    last = char;
  }
  return at;
}

/** Joins the halves of surrogate pairs. */
export const charactersOf = (chars: readonly Char[]): KnownText[] =>
  [...textOf(chars).matchAll(/[^]/gu)].flatMap(({ index, 0: text }) =>
    chars[index] ? [{ id: chars[index].id, text }] : [],
  );

/** In the order of delivery. */
export const editsOf = (chars: readonly Char[]): Edit[] =>
  [...new Set(chars.flatMap(({ insertedBy, deletedBy }) => deletedBy.concat(insertedBy ?? [])))].sort(
    (a, b) => a.order - b.order,
  );

export const personalEditsOf = (chars: readonly Char[]): Edit[] =>
  editsOf(chars).filter(edit => !edit.isAutomatic);

export interface Part {
  /** The separator before it. */
  readonly lead: Char | undefined;
  readonly chars: Char[];
}

/** Splits at the line breaks that show. */
export const linesIn = (chars: readonly Char[]): Part[] =>
  split(chars, ({ text, isShown }) => isShown && text === '\n');

/** The pipes that are not escaped, also deleted ones. */
export const pipesAmong = (row: readonly Char[]): Set<Char> =>
  new Set(row.filter(({ text }, at) => text === '|' && row[at - 1]?.text !== '\\'));

export function splitCells(row: readonly Char[]): Part[] {
  const pipes = pipesAmong(row);
  return split(row, char => pipes.has(char));
}

export function split(chars: readonly Char[], isSeparator: (char: Char) => boolean): Part[] {
  const parts: Part[] = [{ lead: undefined, chars: [] }];
  for (const char of chars)
    if (isSeparator(char)) parts.push({ lead: char, chars: [] });
    else parts.at(-1)?.chars.push(char);
  return parts;
}

/**
 * The **rounds** of concurrent work among edits in the order of delivery. Each edit of a round is
 * concurrent with another one of it, and knows all earlier rounds.
 */
export function roundsOf(edits: readonly Edit[]): Edit[][] {
  const rounds: { readonly from: number; readonly tips: Map<number, Clock> }[] = [];
  for (const [at, { clock }] of edits.entries()) {
    let round = { from: at, tips: new Map([[clock.chain, clock]]) };
    for (
      let last = rounds.at(-1);
      last && [...last.tips.values()].some(tip => !knows(clock, tip));
      last = rounds.at(-1)
    ) {
      round = { from: last.from, tips: new Map([...last.tips, ...round.tips]) };
      rounds.pop();
    }
    rounds.push(round);
  }
  return rounds
    .map(({ from }, at) => edits.slice(from, rounds[at + 1]?.from))
    .filter(({ length }) => length > 1);
}

/**
 * Automatic changes that fix a merged text. Several devices may make them at once. Deletions are idempotent.
 * Insertions are then there twice, which the next round sees as the same edit by two authors, and repairs by
 * deleting all copies but the first.
 */
export class Repair {
  /** Positions. */
  readonly deleted = new Set<number>();
  readonly inserted = new Map<number, string>();
  /** Text that no longer fits anywhere, and goes to the Review panel instead. */
  readonly displaced: { readonly char: Char; readonly text: string }[] = [];
  /** Review points to their lines: those with rivals that are too long to compete, and rebuilt ones. */
  readonly rivals: Char[] = [];
  /** Positions on lines that are repaired together or not at all: those that a pair of delimiters spans. */
  readonly linkedLines: (readonly number[])[] = [];

  delete(chars: readonly Char[]): void {
    for (const char of shownOf(chars)) this.deleted.add(char.at);
  }
  /** Of what several devices wrote at once, each making the same repair, the first stays. */
  deleteCopies(chars: readonly Char[]): void {
    this.delete(chars.filter(({ insertedBy }) => areConcurrent(insertedBy, chars[0]?.insertedBy)));
  }
  insert(at: number, text: string): void {
    if (text !== '') this.inserted.set(at, (this.inserted.get(at) ?? '') + text);
  }
  /** Makes shown characters read `text`: by deletions alone if possible, and otherwise anew at `at`. */
  rewrite(chars: readonly Char[], text: string, at: number): void {
    let matched = 0;
    const surplus = chars.filter((char, n) => {
      // The two halves of a character stay or go together.
      const whole = /[\ud800-\udbff]/.test(char.text) ? textOf(chars.slice(n, n + 2)) : char.text;
      const isKept = text.startsWith(whole, matched);
      if (isKept) matched++;
      return !isKept;
    });
    this.delete(matched === text.length ? surplus : chars);
    if (matched < text.length) this.insert(at, text);
  }
}

/** A weave under repair. `familyOf` is equal for a character and all its copies (lineage.ts). */
export interface Merged {
  readonly chars: readonly Char[];
  readonly roles: Roles;
  readonly familyOf: (char: Char) => unknown;
  readonly repair: Repair;
}
