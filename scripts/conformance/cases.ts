/** Judges data files that hold many cases each, and counts the cases. */
import type { Difference } from './stories.ts';
import { readText, type JudgeFile } from './transactions/files.ts';

/** One result for each case of a file: undefined if it passed. Throws if the format is unknown. */
export type JudgeCases = (file: string, text: string) => readonly (Difference | undefined)[];

export const byCase =
  (judge: JudgeCases): JudgeFile =>
  path => {
    const results = judge(path, readText(path));
    const wrong = results.flatMap(one =>
      one === undefined ? [] : [`line ${one.line}: ${one.actual}, but expected ${one.expected}`],
    );
    return { wrong, counts: { rows: results.length } };
  };
