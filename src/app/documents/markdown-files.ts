/** Markdown files as pages, and which file names are allowed. */

const loneSurrogate = /[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g;

/** Normalises external text for a page: `\n` ends a line, and there are no lone surrogates. */
export function cleanText(text: string): string {
  return text.replace(/\r\n?/g, '\n').replace(loneSurrogate, '\ufffd');
}

/** A name that every file system accepts. `end`: the extension without its dot; empty for none. */
export function fileNameOf(title: string, end: string): string {
  const plain = title
    .normalize('NFC')
    // Marks and joiners are spelling after a letter; elsewhere they belong to an emoji.
    .replace(/(?:[^\p{L}\p{M}\p{N}\p{Join_Control} .-][\p{M}\p{Join_Control}]*)+/gu, ' ')
    .replace(/\s+/g, ' ')
    .replace(/^[. ]+|[. ]+$/g, '');
  return `${plain.slice(0, 80).replace(/[. \ud800-\udbff]+$/, '') || 'document'}${end && `.${end}`}`;
}

/**
 * Two documents may have the same name, and some disks do not tell `A` from `a`. `taken`: the names
 * in use, each with the last number added to it.
 */
export function freeName(title: string, end: string, taken: Map<string, number>): string {
  const plain = fileNameOf(title, end);
  const suffix = end && `.${end}`;
  const stem = plain.slice(0, plain.length - suffix.length);
  for (let n = (taken.get(plain.toLowerCase()) ?? 0) + 1; ; n++) {
    const name = n === 1 ? plain : `${stem} ${String(n)}${suffix}`;
    if (taken.has(name.toLowerCase())) continue;
    taken.set(name.toLowerCase(), 1).set(plain.toLowerCase(), n);
    return name;
  }
}
