/**
 * The edits that turn one text into another. What they leave alone keeps its identity, so others'
 * concurrent edits there survive.
 *
 * The shortest script of characters would reuse stray letters of unrelated words, and merge into
 * nonsense. So lines are compared first, then the words of changed lines (Myers 1986).
 */
import type { TextChange } from '../crdt/text/messages.ts';
import { changesBetween } from '../replica/documents/changes-between.ts';
import { commonSubsequence } from './common-subsequence.ts';

const levels = [
  // A line includes the blank ones after it, which would match any other.
  { token: /[^\n]*\n+|[^\n]+/g, lengthMin: 1 },
  // Chinese and Japanese have no spaces between words.
  { token: /[^\s\p{P}\p{S}\p{sc=Han}\p{sc=Hiragana}]+|./gsu, lengthMin: 1 },
  // Too long for a word.
  { token: /./gsu, lengthMin: 32 },
];

const shapeOf = (rows: string): string => rows.replace(/[^|\n]+/g, '');

/**
 * Each change refers to the text after the ones before it.
 * @internal
 */
export function diffText(before: string, after: string): TextChange[] {
  const changes: TextChange[] = [];
  /** `at`: where `next` begins in `after`. */
  const compare = (old: string, next: string, at: number, depth: number): void => {
    if (old === next) return;
    // Rows that keep their shape keep their pipes, so each value stays in its cell.
    if (depth === 1 && old.startsWith('|') && shapeOf(old) === shapeOf(next)) {
      const oldCells = old.split('|');
      for (const [n, cell] of next.split('|').entries()) {
        compare(oldCells[n] ?? '', cell, at, depth);
        at += cell.length + 1;
      }
      return;
    }
    const level = levels[depth];
    if (level === undefined || Math.min(old.length, next.length) < level.lengthMin) {
      for (const { from, to, insert } of changesBetween(old, next))
        changes.push({ from: at + from, to: at + to, insert });
      return;
    }
    let [oldEnd, nextEnd] = [0, 0];
    for (const [a, b] of commonTokens(old.match(level.token) ?? [], next.match(level.token) ?? [])) {
      compare(old.slice(oldEnd, a.at), next.slice(nextEnd, b.at), at + nextEnd, depth + 1);
      [oldEnd, nextEnd] = [a.at + a.text.length, b.at + b.text.length];
    }
    compare(old.slice(oldEnd), next.slice(nextEnd), at + nextEnd, depth + 1);
  };
  compare(before, after, 0, 0);
  return changes;
}

interface Token {
  readonly text: string;
  readonly at: number;
}

function commonTokens(old: string[], next: string[]): [Token, Token][] {
  const [left, right] = [sharedWith(old, next), sharedWith(next, old)];
  const textOf = ({ text }: Token): string => text;
  return commonSubsequence(left.map(textOf), right.map(textOf)).map(([i, j]) => [
    left[i] as Token,
    right[j] as Token,
  ]);
}

/** Tokens that the other side lacks cannot match. Without them, thousands of edited lines cost no search. */
function sharedWith(tokens: string[], others: string[]): Token[] {
  const known = new Set(others);
  const shared: Token[] = [];
  let at = 0;
  for (const text of tokens) {
    if (known.has(text)) shared.push({ text, at });
    at += text.length;
  }
  return shared;
}
