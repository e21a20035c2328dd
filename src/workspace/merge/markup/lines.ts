/** A text by its lines. The editor passes CodeMirror's `Text`, which has this shape; a program need not install it. */
import { lastWhere } from '../../../base/search.ts';

export interface Line {
  /** From 1. */
  readonly number: number;
  readonly from: number;
  readonly to: number;
  readonly length: number;
  readonly text: string;
}

export interface Lines {
  readonly lines: number;
  line(number: number): Line;
  lineAt(at: number): Line;
}

export function linesOf(whole: string): Lines {
  const all: Line[] = [];
  for (const text of whole.split('\n')) {
    const from = (all.at(-1)?.to ?? -1) + 1;
    all.push({ number: all.length + 1, from, to: from + text.length, length: text.length, text });
  }
  const line = (number: number): Line => {
    const found = all[number - 1];
    if (found === undefined) throw new RangeError(`There is no line ${String(number)}.`);
    return found;
  };
  const lineAt = (at: number): Line => line(2 + lastWhere(all.length - 1, n => line(n + 1).to < at));
  return { lines: all.length, line, lineAt };
}
