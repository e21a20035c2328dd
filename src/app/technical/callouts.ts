/** GitHub's callouts: quotes whose first line is `[!NOTE]` or one of four other words. */
import type { calloutTitles } from './strings.ts';

/** `start`: the beginning of a quote. `from` and `to` are the offsets of the marker in it. */
export function calloutOf(start: string) {
  const [, lead = '', word] =
    /^(> *)\[!(note|tip|important|warning|caution)\][ \r]*(?:\n|$)/i.exec(start) ?? [];
  if (word === undefined) return undefined;
  const kind = word.toLowerCase() as keyof typeof calloutTitles;
  return { kind, from: lead.length, to: lead.length + word.length + 3 };
}
