import { markdownParser } from './syntax/parser.ts';

/** The same Markdown with all tasks open. A `[x]` in code or in a sentence is no task. */
export function unticked(markdown: string): string {
  let result = '';
  markdownParser.parse(markdown).iterate({
    enter({ name, from }) {
      if (name === 'TaskMarker') result += `${markdown.slice(result.length, from)}[ ]`;
    },
  });
  return result + markdown.slice(result.length);
}
