/** Where a spreadsheet's keys take the cursor. */
import type { Position } from './ranges.ts';

type Key = Pick<KeyboardEvent, 'key' | 'shiftKey' | 'ctrlKey' | 'metaKey'>;

/** `last`: the last cell. Undefined for any other key, and for Tab at either end of the table. */
export function positionAfter(
  event: Key,
  at: Position,
  last: Position,
  pageRows: number,
): Position | undefined {
  const step = event.ctrlKey || event.metaKey ? Infinity : 1;
  const by = (rows: number, columns: number): Position => ({
    row: Math.max(0, Math.min(last.row, at.row + rows)),
    column: Math.max(0, Math.min(last.column, at.column + columns)),
  });
  switch (event.key) {
    case 'ArrowUp':
      return by(-step, 0);
    case 'ArrowDown':
      return by(step, 0);
    case 'ArrowLeft':
      return by(0, -step);
    case 'ArrowRight':
      return by(0, step);
    case 'PageUp':
      return by(-pageRows, 0);
    case 'PageDown':
      return by(pageRows, 0);
    case 'Home':
      return by(step === 1 ? 0 : -Infinity, -Infinity);
    case 'End':
      return by(step === 1 ? 0 : Infinity, Infinity);
    case 'Tab': {
      const width = last.column + 1;
      const next = at.row * width + at.column + (event.shiftKey ? -1 : 1);
      const row = Math.floor(next / width);
      return row < 0 || row > last.row ? undefined : { row, column: next % width };
    }
    default:
      return undefined;
  }
}

/** It types a character, alone or through an input method. AltGr is Control and Alt on Windows. */
export const isTypingKey = ({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean =>
  !metaKey && (!ctrlKey || altKey) && (/^.$/u.test(key) || key === 'Dead' || key === 'Process');
