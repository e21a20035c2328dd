/** The lines and cells of a Markdown table, found without a parser. */

/** The offsets of the pipes that are not escaped. */
export const pipesIn = (line: string): number[] =>
  [...line.matchAll(/\\.|\|/g)].filter(([found]) => found === '|').map(({ index }) => index);

/** `from` and `to` enclose the text without its padding. */
export interface CellText {
  readonly from: number;
  readonly to: number;
  /** Just after the opening pipe. */
  readonly start: number;
}

export function cellsIn(line: string, offset = 0): CellText[] {
  const pipes = pipesIn(line);
  const edges = [
    ...(/^[\s>]*\|/.test(line) ? [] : [-1]),
    ...pipes,
    ...(line.trimEnd().length - 1 === pipes.at(-1) ? [] : [line.length]),
  ];
  return edges.slice(1).map((end, n) => {
    const start = (edges[n] ?? 0) + 1;
    const text = line.slice(start, end);
    const from = offset + start + (text.trim() === '' ? Math.min(1, text.length) : text.search(/\S/));
    return { start: offset + start, from, to: from + text.trim().length };
  });
}

export const textsIn = (line: string): string[] => cellsIn(line).map(({ from, to }) => line.slice(from, to));

/** The line of dashes below the head. */
export const isDelimiterRow = (line: string): boolean => line.includes('-') && /^[\s>|:-]*$/.test(line);

export interface TableLine {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

export function lineAt(markdown: string, at: number): TableLine {
  const from = at === 0 ? 0 : markdown.lastIndexOf('\n', at - 1) + 1;
  const end = markdown.indexOf('\n', at);
  const to = end < 0 ? markdown.length : end;
  return { from, to, text: markdown.slice(from, to) };
}

/** The head, the delimiter row and the other rows of the table that begins at `from`. Empty if none does. */
export function tableLines(markdown: string, from: number): TableLine[] {
  const lines: TableLine[] = [];
  for (let at = from; at < markdown.length;) {
    const line = lineAt(markdown, at);
    if (!line.text.includes('|') || (lines.length === 1 && !isDelimiterRow(line.text))) break;
    lines.push(line);
    at = line.to + 1;
  }
  return lines.length < 2 ? [] : lines;
}

/** The tables at the top level whose head has outer pipes. Fenced code has none. */
export function tablesIn(markdown: string): TableLine[][] {
  const tables: TableLine[][] = [];
  let fence: string | undefined;
  let end = 0;
  for (const { index, 1: mark } of markdown.matchAll(/^(?:\|| {0,3}(`{3,}(?!.*`)|~{3,}))/gm)) {
    if (fence === undefined) fence = mark;
    else if (mark?.startsWith(fence) === true) fence = undefined;
    if (mark !== undefined || fence !== undefined || index < end) continue;
    const lines = tableLines(markdown, index);
    if (lines.length > 0) tables.push(lines);
    end = lines.at(-1)?.to ?? end;
  }
  return tables;
}
