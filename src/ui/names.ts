/** Formats people's names and initials for display. */
import { englishName, isNumberedName } from '../base/stored-names.ts';
import { nameStrings } from './name-strings.ts';

/** A stored name as it is drawn, with placeholders in the page's language. Never store or compare the result. */
export function nameOf(stored: string): string {
  const name = englishName(stored);
  if (name === 'Someone') return nameStrings.someone;
  if (name === 'Always on') return nameStrings.alwaysOn;
  if (name === 'A guest') return nameStrings.aGuest;
  if (isNumberedName(name)) return nameStrings.member(name.slice(-3));
  const [, guest] = /^(.+) \(guest\)$/.exec(name) ?? [];
  return guest === undefined ? name : nameStrings.guest(guest);
}

/** The first letter of two words and `more` of the second, or the first letters of one word. */
function lettersOf(name: string, more: number): string {
  const [first = [], second] = nameOf(name.replace(/\p{Cf}| \(.*\)$/gu, ''))
    .split(/\s+/u)
    .map(word => Array.from(word));
  const [head = ''] = first;
  const [next = '', ...rest] = (second ?? first.slice(1)).slice(0, 1 + more);
  return [
    head.toLocaleUpperCase(),
    second === undefined ? next.toLocaleLowerCase() : next.toLocaleUpperCase(),
    ...rest.map(letter => letter.toLocaleLowerCase()),
  ].join('');
}

/** Two letters: the first of two words, or the first two of one. */
export const initialsOf = (name: string): string => lettersOf(name, 0);

/** Initials that tell these people apart: where several have the same two letters, each has three. */
export function initialsAmong(names: readonly string[]): (name: string) => string {
  const called = new Map<string, Set<string>>();
  for (const name of names.map(nameOf)) {
    const initials = initialsOf(name);
    called.set(initials, (called.get(initials) ?? new Set()).add(name));
  }
  return name => lettersOf(name, (called.get(initialsOf(name))?.size ?? 0) > 1 ? 1 : 0);
}
