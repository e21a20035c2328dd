/**
 * Recognises the values whose concurrent versions compete (one shows, and a person picks) instead of being
 * merged: a number, a date or a single word. All else is prose (MERGE2 of text/SPEC.md).
 */

/** Letters of scripts that have no spaces between words. */
export const unspacedLetter =
  /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}\p{sc=Tibetan}]/u;
/** The longest value. The address of a link fits. */
const valueLengthMax = 500;
const unspacedWordLengthMax = 4;

const wordsOf = (text: string): string[] => text.toLowerCase().match(/\p{L}+/gu) ?? [];

/** The names of months and weekdays, in the languages in which the app reads dates. */
function readDateText(): Set<string> {
  const days = Array.from({ length: 12 }, (_, month) => new Date(2027, month, 1));
  const formats = ['en', 'de', 'fr', 'es'].flatMap(language =>
    (['long', 'short'] as const).map(
      width => new Intl.DateTimeFormat(language, { month: width, weekday: width }),
    ),
  );
  return new Set(
    wordsOf(`am pm st nd rd th de ${formats.flatMap(format => days.map(day => format.format(day))).join()}`),
  );
}
let dateText: Set<string> | undefined;

export function isShortValue(text: string): boolean {
  if (text.length > valueLengthMax) return false;
  if (!/\s/.test(text.trim())) return text.split(unspacedLetter).length - 1 <= unspacedWordLengthMax;
  if (!/\p{N}/u.test(text)) return false;
  dateText ??= readDateText();
  return wordsOf(text).every(word => dateText?.has(word));
}
