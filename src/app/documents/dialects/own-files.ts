/** A page that is exported by itself has no manifest to say that its Markdown is ours. */
import { translate } from './translate.ts';

const mark = '\n<!-- Peerloom Markdown -->\n';

/** Only a page that an import would translate is marked. */
export async function markedAsOurs(markdown: string): Promise<string> {
  const { text } = await translate(markdown, false, () => Promise.resolve(''));
  return text === markdown ? markdown : markdown + mark;
}

/** Undefined: it is not marked. */
export function withoutMark(text: string): string | undefined {
  const at = text.lastIndexOf(mark.trimEnd());
  return at < 0 ? undefined : text.slice(0, at) + text.slice(at + mark.length);
}
