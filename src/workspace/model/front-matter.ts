/**
 * Finds front matter: the metadata that other programs write above a page, between two lines of dashes: its
 * title, its date, its tags. It belongs to the file and is no part of what people read.
 *
 * Two rules with text between them look nearly the same. So each line has to be one that YAML or TOML would
 * have there, and one of them has to name something.
 */
interface Form {
  readonly end: RegExp;
  /** A line that names something, … */
  readonly key: RegExp;
  /** … and any other that may stand between the fences. */
  readonly more: RegExp;
}
const yaml: Form = {
  end: /^(?:---|\.\.\.)[ \t\r]*$/,
  key: /^[^\s:#\-][^:]*:(?:\s|$)/,
  more: /^(?:\s|#|-\s|[\]}]|$)/,
};
const toml: Form = { end: /^\+\+\+[ \t\r]*$/, key: /^[\w."-]+\s*=/, more: /^(?:\s|#|[[\]}]|$)/ };

/** Where it ends, after its last dash; 0: the page has none. */
export function frontMatterEnd(text: string): number {
  const [, fence] = /^(---|\+\+\+)[ \t\r]*\n/.exec(text) ?? [];
  if (fence === undefined) return 0;
  const form = fence === '---' ? yaml : toml;
  let hasKey = false;
  for (let at = text.indexOf('\n') + 1; at < text.length;) {
    const next = text.indexOf('\n', at);
    const end = next === -1 ? text.length : next;
    const line = text.slice(at, end);
    if (form.end.test(line)) return hasKey ? end : 0;
    if (form.key.test(line)) hasKey = true;
    else if (!form.more.test(line)) return 0;
    at = end + 1;
  }
  return 0;
}
