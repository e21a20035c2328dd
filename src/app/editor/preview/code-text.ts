import type { SyntaxNode } from '@lezer/common';

/** The text of a code block, without the indentation that only marks it as one. */
export function codeOf(node: SyntaxNode, text: string): string {
  const columnOf = (at: number): number => at - text.lastIndexOf('\n', at - 1) - 1;
  const isAtTop = node.parent?.name === 'Document';
  if (node.name === 'CodeBlock' && isAtTop)
    return text.slice(node.from - columnOf(node.from), node.to).replace(/^(?: {0,3}\t| {1,4})/gm, '');
  const parts = node.getChildren('CodeText');
  // A fence that is never closed ends with the page's last line.
  const end = text.endsWith('\n') ? text.length - 1 : text.length;
  const code = parts.map(({ from, to }) => text.slice(from, Math.min(to, end))).join('');
  // An indented fence indents its lines too.
  const first = parts[0]?.from ?? node.from;
  const isInItem = node.parent?.name === 'ListItem' && /^ +\S/.test(code);
  const indent = isAtTop || isInItem ? columnOf(node.from) - columnOf(first) : 0;
  return indent > 0 ? code.replace(new RegExp(`^ {1,${String(indent)}}`, 'gm'), '') : code;
}
