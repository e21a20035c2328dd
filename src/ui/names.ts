/** What people are called. */

/** What is shown for a person who has not said a name. Up to 1.1, such a member was stored as "Guest 477". */
export function nameOf(name: string): string {
  const trimmed = name.trim();
  return trimmed === '' ? 'Someone' : trimmed.replace(/^Guest(?= \d{3}$)/, 'Member');
}

/** Up to 1.1, members were numbered as guests. */
export const isNumberedName = (name: string): boolean => /^(?:Member|Guest) \d{3}$/.test(name);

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
