/** People's names as they are stored and as the library returns them, in any language of the app. */

/** With a placeholder for an empty name. Up to 1.1, such a member was stored as "Guest 477". */
export function englishName(name: string): string {
  const trimmed = name.trim();
  return trimmed === '' ? 'Someone' : trimmed.replace(/^Guest(?= \d{3}$)/, 'Member');
}

/** Up to 1.1, members were numbered as guests. */
export const isNumberedName = (name: string): boolean => /^(?:Member|Guest) \d{3}$/.test(name);
