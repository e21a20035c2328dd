/** Prepares one Markdown text, such as a card's note, to stand indented in another, and to mean the same there. */

const definition = /^ {0,3}\[([^[\]\n]{1,200})\]:/gm;
const keyOf = (label: string): string => label.trim().replace(/\s+/g, ' ').toLowerCase();

/** Definitions count for a whole file, so one whose label is `taken` gets another. */
function withOwnLabels(text: string, taken: Set<string>): string {
  const renamed = new Map<string, string>();
  for (const key of new Set([...text.matchAll(definition)].map(([, label = '']) => keyOf(label)))) {
    let free = key;
    for (let n = 2; taken.has(free); n++) free = `${key}-${String(n)}`;
    taken.add(free);
    if (free !== key) renamed.set(key, free);
  }
  if (renamed.size === 0) return text;
  return text
    .replace(/\[([^[\]\n]{1,200})\]\[\]/g, (all, label: string) =>
      renamed.has(keyOf(label)) ? `[${label}][${label}]` : all,
    )
    .replace(/\[([^[\]\n]{1,200})\]/g, (all, label: string, at: number, whole: string) => {
      const free = renamed.get(keyOf(label));
      const next = whole.charAt(at + all.length);
      if (free === undefined) return all;
      if (label.startsWith('^') || next === ':' || whole.charAt(at - 1) === ']') return `[${free}]`;
      return next === '(' || next === '[' ? all : `${all}[${free}]`;
    });
}

/** The texts that one file nests. */
export class NestedMarkdown {
  /** The definitions of their links and footnotes, for the end of the file. Not every reader finds nested ones. */
  readonly definitions: string[] = [];
  readonly #labels = new Set<string>();

  /** Empty for a blank text. */
  linesOf(text: string): string[] {
    const lines: string[] = [];
    let fence: string | undefined;
    let last: 'break' | 'text' | 'footnote' = 'break';
    for (const written of withOwnLabels(text, this.#labels).split(/\r\n?|\n/)) {
      // Indenting would move the tab stops.
      const line = written.replace(/^\t+/, tabs => '    '.repeat(tabs.length));
      const isBlank = line.trim() === '';
      const mayDefine: boolean = fence === undefined && last !== 'text';
      const label: string | undefined = mayDefine ? /^ {0,3}\[([^[\]]+)\]: *\S/.exec(line)?.[1] : undefined;
      if (label !== undefined) {
        this.definitions.push('', line);
        last = label.startsWith('^') ? 'footnote' : 'break';
      } else if (last === 'footnote' && !isBlank) this.definitions.push(line);
      else {
        if (!isBlank || lines.length > 0) lines.push(line);
        last = isBlank ? 'break' : 'text';
        fence = fenceAfter(line, fence);
      }
    }
    while (lines.at(-1)?.trim() === '') lines.pop();
    // What follows must not become code.
    return fence === undefined ? lines : [...lines, fence];
  }
}

/** The marks that have opened the code block in which the next line is. */
function fenceAfter(line: string, fence: string | undefined): string | undefined {
  const [, marks, rest = ''] = /^ {0,3}(`{3,}(?!.*`)|~{3,})(.*)/.exec(line) ?? [];
  if (fence === undefined) return marks;
  return marks?.startsWith(fence) === true && rest.trim() === '' ? undefined : fence;
}
