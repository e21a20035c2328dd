/**
 * Decodes HTML entities: `&amp;`, `&#8211;`. HTML has two thousand such names, which weigh as much as the
 * parser. These are the ones that programs write; the others stay as they are.
 */
const names =
  'amp lt gt quot apos nbsp ndash mdash hellip lsquo rsquo ldquo rdquo copy euro times rarr'.split(' ');
const letters = '&<>"\'\u00a0–—…‘’“”©€×→';

/** `entity`: from its `&` to its `;`. */
export function letterOf(entity: string): string {
  const [, hex, decimal] = /^&#(?:x([\da-f]{1,6})|(\d{1,7}));$/i.exec(entity) ?? [];
  const code = hex === undefined ? Number(decimal) : parseInt(hex, 16);
  if (!Number.isNaN(code)) return code > 0 && code <= 0x10ffff ? String.fromCodePoint(code) : '\ufffd';
  return letters[names.indexOf(entity.slice(1, -1))] ?? entity;
}
