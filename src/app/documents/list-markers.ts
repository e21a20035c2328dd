/**
 * Distinguishes the markers of a copied list from content that looks like them, such as the day in "4. März".
 */

const numbered = /^(\d{1,3})[.)]\s+(.*)$/su;
const bulleted = /^[-*+•◦▪·–]\s+/u;

/** A task's checkbox: as Markdown has it, or as Copy draws it. */
const box = /^(?:\[[ xX]?\]\s+|[☐☑☒]\ufe0f?\s*)/u;
export const isTicked = (line: string): boolean => /^\s*(?:\S{1,4}\s+)?(?:\[[xX]\]\s|[☑☒])/u.test(line);

/** The locales of languages that write a dot after the day. */
const locales = ['de', 'de-AT', 'da', 'nb', 'fi', 'cs', 'sk', 'sl', 'hr', 'et', 'lv', 'is', 'en'];
let months: ReadonlySet<string> | undefined;

function isRestOfDate(text: string): boolean {
  months ??= new Set(
    locales.flatMap(locale =>
      (['long', 'short'] as const).flatMap(month => {
        const format = new Intl.DateTimeFormat(locale, { day: 'numeric', month });
        return Array.from({ length: 12 }, (_, n) => firstWord(format.format(new Date(2001, n, 15))));
      }),
    ),
  );
  return /^\d{1,2}\.(?:\s|\d{4}|$)/.test(text) || (/^\p{L}/u.test(text) && months.has(firstWord(text)));
}
const firstWord = (text: string): string => /\p{L}+/u.exec(text)?.[0].toLowerCase() ?? '';

/** Numbers are markers if they count, and what follows them can stand alone. */
function areMarkers(lines: readonly string[]): boolean {
  const found = lines.flatMap(line => {
    const [, number, rest = ''] = numbered.exec(line) ?? [];
    return number === undefined ? [] : [{ number: Number(number), rest }];
  });
  // A nested list starts again at 1, and its parent goes on afterwards.
  const next = new Set([1, found.length > 1 ? found[0]?.number : 1]);
  for (const { number } of found) {
    if (!next.has(number)) return false;
    next.add(number + 1);
  }
  // "1. Stock", "2. Stock".
  if (found.length > 1 && new Set(found.map(({ rest }) => rest)).size === 1) return false;
  return !found.every(({ rest }) => isRestOfDate(rest));
}

/** Also without empty lines. `isKnownNumbered`: they come from a numbered list, wherever it starts. */
export function withoutMarkers(text: readonly string[], isKnownNumbered = false): string[] {
  const lines = text.map(line => line.trim()).filter(Boolean);
  const isNumbered = isKnownNumbered || areMarkers(lines);
  const isBulleted = lines.some(line => bulleted.test(line) && !/^[-+–]\s+\d/.test(line));
  const isUniform = new Set(lines.map(line => line.charAt(0))).size === 1;
  return lines.map(line => {
    const rest = isNumbered ? numbered.exec(line)?.[2] : undefined;
    // Among lines without bullets, the dash of "- 5 °C" is a sign.
    return (rest ?? (isBulleted || isUniform ? line.replace(bulleted, '') : line)).replace(box, '');
  });
}
