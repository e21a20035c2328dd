/** What a tool must do, judged by what is drawn before and after. Nothing here reads Markdown. Each check returns its faults. */
import type { Device, Drawn, Snapshot } from './driver.ts';
import { lettersIn, pick } from './letters.ts';

export const textsOn = ({ lines, tables }: Drawn): string[] => [
  ...lines.map(({ text }) => text),
  ...tables.flat(2),
];

const dense = (text: string): string => text.replace(/\s/g, '');

/** An open cell shows only the stored one of its competing versions. Fences and rules show under the caret. */
const wordsOn = (look: Snapshot): string[] =>
  textsOn(look.conflicts.length > 0 ? { ...look, tables: [] } : look).filter(
    text => lettersIn(text).length > 0 && !text.includes('```'),
  );

export function checkCaretMove(before: Snapshot, after: Snapshot): string[] {
  const known = dense(textsOn(before).join(''));
  return wordsOn(after)
    .filter(text => !known.includes(dense(text)))
    .map(text => `unfolded: ${text}`);
}

export function checkCopy(look: Snapshot, copied: string): string[] {
  const screen = dense(textsOn(look).join(''));
  // Bullets and numbers are drawn beside the text, and spreadsheets want quotes around a cell with several lines.
  return copied
    .replace(/^ *(?:(?:[•☐☑]|\d+\.) )+|"/gm, '')
    .split(/[\n\t]| \/ /)
    .filter(
      part =>
        lettersIn(part).length > 0 &&
        !screen.includes(dense(part)) &&
        !look.conflicts.flat().some(version => part.includes(version)),
    )
    .map(part => `copied: ${part} is not on the screen`);
}

/** A few characters of one line or cell, from a letter on. */
export function phraseOn(look: Snapshot, which: number): string | undefined {
  const text = pick(wordsOn(look), which) ?? '';
  const letter = pick(lettersIn(text), which >> 4);
  return letter && /^.{1,5}\d*/.exec(text.slice(text.indexOf(letter)))?.[0].trim();
}

export function checkFind(
  look: Snapshot,
  text: string,
  found: Awaited<ReturnType<Device['find']>>,
): string[] {
  if (found.tables.length < look.tables.length) return ['undrawn: Find shows a table as text'];
  return /\d/.test(found.status) ? [] : [`not found: ${text}`];
}

export function checkReplace(before: Snapshot, after: Snapshot, text: string, replacement: string): string[] {
  const screen = dense(textsOn(after).join(''));
  if (after.tables.length < before.tables.length) return ['replaced: a table is gone'];
  return wordsOn(before)
    .filter(line => line.includes(text))
    .map(line => line.replaceAll(text, replacement))
    .filter(line => !screen.includes(dense(line)))
    .map(line => `replaced: ${line} is not on the screen`);
}
