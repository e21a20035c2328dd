/** Finds the links that have their address beside their label, for code that rewrites them. */
import type { TextRange } from './positions.ts';
import { targetOf } from './syntax/link-targets.ts';
import { markdownParser } from './syntax/parser.ts';

interface InlineLink {
  readonly label: TextRange;
  readonly address: string;
  /** Where it ends. */
  readonly to: number;
}

export function inlineLinksIn(text: string): InlineLink[] {
  const links: InlineLink[] = [];
  if (!text.includes('](')) return links;
  const slice = (from: number, to: number): string => text.slice(from, to);
  markdownParser.parse(text).iterate({
    enter({ name, node }) {
      const address = name === 'Link' ? targetOf(node, slice, () => undefined) : undefined;
      if (address === undefined) return;
      const [open, close] = node.getChildren('LinkMark');
      if (open && close) links.push({ label: { from: open.to, to: close.from }, address, to: node.to });
    },
  });
  return links;
}
