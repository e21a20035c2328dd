/** Chooses the title of an imported page. */
import { fileNameOf } from '../documents/markdown-files.ts';
import { titleOf } from '../../workspace/model/titles.ts';
import { titleOfFile } from '../documents/file-names.ts';

/** Names that nobody chose. */
const isNoName = (name: string): boolean =>
  /^(?:untitled|document|note|new note)?(?: \(?\d+\)?)?$/i.test(name);
/** Comments, badges and boxes, which READMEs have above their heading. */
const isAbove = (line: string): boolean => /^\s*(?:<|\[?!\[|$)/.test(line);
const isHeading = (line: string, next: string): boolean =>
  /^ {0,3}#\s+\S/.test(line) || (/\S/.test(line) && /^ {0,3}=+\s*$/.test(next));

/** A title is in the first lines, or nowhere. */
const searchedUnits = 4000;

/**
 * From its front matter, its heading or its file's name, in this order. Empty if the page's first line
 * already names it, so that its name follows that line. `declared`: the title in its front matter, which ends
 * at `start`.
 */
export function pageTitle(text: string, start: number, declared: string, path: string): string {
  const shown = titleOf(text.slice(0, searchedUnits).split('\n'));
  const title =
    declared ||
    titleInText(
      text
        .slice(start, start + searchedUnits)
        .replace(/<!--[^]*?-->/g, '')
        .split('\n'),
      titleOfFile(path),
    );
  return title === shown ? '' : title;
}

function titleInText(lines: readonly string[], name: string): string {
  const at = lines.findIndex(line => !isAbove(line));
  if (at !== -1 && isHeading(lines[at] ?? '', lines[at + 1] ?? '')) return titleOf(lines.slice(at));
  const line = titleOf(lines);
  // An exported page has its first line as its file's name.
  return isNoName(name) || fileNameOf(line, 'md') === `${name}.md` ? line : name;
}
