/** Cuts text between the characters that people see. `slice` can cut an emoji in half, or an accent from its letter. */

/** The character that contains the UTF-16 unit at `index`. */
const characterAt = (text: string, index: number): Intl.SegmentData | undefined =>
  new Intl.Segmenter().segment(text).containing(index);

/** The longest beginning of `text` with at most `unitsMax` UTF-16 units. */
export const truncate = (text: string, unitsMax: number): string =>
  text.length <= unitsMax ? text : text.slice(0, characterAt(text.slice(0, unitsMax + 2), unitsMax)?.index);

/** At most `unitsMax` UTF-16 units. "…" stands for what is left out, before up to `tailUnits` of the text's end. */
export function shorten(text: string, unitsMax: number, tailUnits = 0): string {
  if (text.length <= unitsMax) return text;
  const last = tailUnits === 0 ? undefined : characterAt(text, text.length - tailUnits - 1);
  const tail = last === undefined ? '' : text.slice(last.index + last.segment.length);
  return `${truncate(text, unitsMax - tailUnits - 1).trimEnd()}…${tail}`;
}
