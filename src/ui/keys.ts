/**
 * Keyboard shortcuts that work on all layouts.
 *
 * On Windows half of Europe types @ and ę with the key AltGr, which is Ctrl and Alt together; on a Mac, Alt
 * types ß. So no shortcut has Alt and a letter. If the letters are Cyrillic or Greek, a shortcut is the same
 * physical key, as it is in operating systems.
 */
import type { Press } from './letter-key.ts';
import { strings } from './key-strings.ts';
export const isApple = /Mac|iPhone|iPad/.test(navigator.userAgent);

const names: Readonly<Record<string, string>> = {
  $mod: isApple ? '⌘' : strings.control,
  Alt: isApple ? '⌥' : strings.alt,
  Shift: isApple ? '⇧' : strings.shift,
  ArrowUp: '↑',
  ArrowDown: '↓',
  ArrowLeft: '←',
  ArrowRight: '→',
  Escape: strings.escape,
  Enter: strings.enter,
  Tab: strings.tab,
  Space: strings.space,
  Delete: strings.delete,
  Click: strings.click,
};

/** The keys' labels: for each press, its keys. */
export function keyNames(keys: string): readonly (readonly string[])[] {
  return keys.split(' ').map(press => press.split('+').map(key => names[key] ?? key));
}

/**
 * Whether the event is one of the old shortcuts: with Ctrl and Alt, or ⌘ and ⌥, and typing nothing.
 */
export function isFormer(event: Press, letter: string): boolean {
  if (!event.altKey || event.getModifierState('AltGraph')) return false;
  return event.metaKey ? event.code === `Key${letter}` : event.ctrlKey && event.key.toUpperCase() === letter;
}
