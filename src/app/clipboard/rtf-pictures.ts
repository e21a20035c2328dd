/**
 * Extracts the pictures of a paste from Word. Its HTML names files that no page may read; the pictures
 * themselves are only in the RTF beside it, as hexadecimal digits (Rich Text Format 1.9.1, "Pictures").
 */
export function picturesInRtf(rtf: string): Blob[] {
  const pictures: Blob[] = [];
  // The same picture follows in an old form, for programs that know no other.
  const kind = /\\(png|jpeg)blip/g;
  for (let found = kind.exec(rtf); found !== null; found = kind.exec(rtf)) {
    const digits = digitsFrom(rtf, kind.lastIndex);
    if (digits === undefined) continue;
    pictures.push(new Blob([bytesOf(digits)], { type: `image/${found[1] ?? ''}` }));
    kind.lastIndex += digits.length;
  }
  return pictures;
}

/** Between a picture's control words and the end of its RTF group. */
function digitsFrom(rtf: string, at: number): string | undefined {
  const description = /(?:\\[a-z]+-?\d*|\s|\{[^{}]*\})*/y;
  description.lastIndex = at;
  description.exec(rtf);
  const end = rtf.indexOf('}', description.lastIndex);
  const digits = rtf.slice(description.lastIndex, end).replace(/\s+/g, '');
  return end === -1 || digits.length % 2 === 1 || /[^\da-f]/i.test(digits) ? undefined : digits;
}

function bytesOf(digits: string): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(digits.length / 2);
  for (let at = 0; at < bytes.length; at++) bytes[at] = Number.parseInt(digits.slice(2 * at, 2 * at + 2), 16);
  return bytes;
}
