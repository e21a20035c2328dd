/**
 * Strips from a name or title the characters that could make it, or the text after it, read as
 * something else. Most invisible characters are spelling, and stay: Persian needs U+200C, joined
 * emoji need U+200D, and subdivision flags need tag characters.
 */

/**
 * A flag with its tags, which is kept; or a control, a line separator, a bidi embedding, override or
 * isolate, an invisible operator, a deprecated format character, an annotation mark or a stray tag.
 */
const spoofing =
  /(\u{1f3f4}[\u{e0030}-\u{e007a}]{3,7}\u{e007f})|[\p{Cc}\u2028-\u202e\u2061-\u206f\ufeff\ufff9-\ufffb\u{e0000}-\u{e007f}]/gu;

/** Trimmed; empty if nothing visible is left. */
export function plainLine(text: string): string {
  const line = text.replace(spoofing, '$1').trim();
  return /[^\s\p{Cf}]/u.test(line) ? line : '';
}
