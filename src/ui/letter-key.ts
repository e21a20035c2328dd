/** Matches a letter shortcut. It is separate from keys.ts, since the initial bundle needs only this. */

export type Press = Pick<
  KeyboardEvent,
  'key' | 'code' | 'altKey' | 'ctrlKey' | 'metaKey' | 'getModifierState'
>;

/** Whether this letter (`A` to `Z`) was pressed while Ctrl or ⌘ was held down. */
export function isLetter({ key, code }: Press, letter: string): boolean {
  if (/^\p{Script=Latin}$/u.test(key)) return key.toUpperCase() === letter;
  return /^\p{L}$/u.test(key) && code === `Key${letter}`;
}
