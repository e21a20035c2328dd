/** Queries about the syntax nodes around a position in the text. */
import { syntaxTree } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';

/** Whether a range, usually the selection, is in one node with such a name. */
export function isWithin(
  state: EditorState,
  names: readonly string[],
  { from, to }: { readonly from: number; readonly to: number } = state.selection.main,
): boolean {
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(from, from === to ? -1 : 1);
  while (node !== null && !(names.includes(node.name) && node.from <= from && node.to >= to))
    node = node.parent;
  return node !== null;
}

export function isInCode(state: EditorState): boolean {
  const { from, to } = state.selection.main;
  return (
    isWithin(state, ['FencedCode', 'CodeBlock']) ||
    (from > 0 && isWithin(state, ['InlineCode'], { from: from - 1, to: to + 1 }))
  );
}
