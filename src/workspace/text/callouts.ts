/** GitHub's callouts: quotes whose first line is `[!NOTE]` or one of four other words. */
type CalloutKind = 'note' | 'tip' | 'important' | 'warning' | 'caution';

/** `start`: the beginning of a quote. `from` and `to` are the offsets of the marker in it. */
export function calloutOf(start: string) {
  const [, lead = '', word] =
    /^(> *)\[!(note|tip|important|warning|caution)\][ \r]*(?:\n|$)/i.exec(start) ?? [];
  if (word === undefined) return undefined;
  const kind = word.toLowerCase() as CalloutKind;
  return { kind, from: lead.length, to: lead.length + word.length + 3 };
}
