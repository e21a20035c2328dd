/** Recognises code pasted from a code editor, whose characters and whitespace must be preserved. */
import type { Clip } from './clip.ts';
import { isCodeStyled } from '../documents/html/foreign-tree.ts';
import { isBlank, isElement, textOf, treeOf, type Child } from '../documents/html/html-tree.ts';
import { writeMarkdown } from '../documents/html/write-markdown.ts';

/** A code editor's modes for prose. */
const proseModes = new Set(['markdown', 'plaintext', 'mdx', 'restructuredtext', 'latex']);
/** Where the usual name differs from that of VS Code. */
const languages: Readonly<Record<string, string>> = {
  javascriptreact: 'jsx',
  typescriptreact: 'tsx',
  shellscript: 'sh',
};

/** Code editors copy text in a monospace font, with its syntax colours. */
export function isCode({ html, language }: Clip): boolean {
  if (language !== undefined) return true;
  const tree = treeOf(html);
  return tree.children.every(isCodeStyled) && textOf(tree).trim() !== '';
}

/** Undefined: paste it unchanged. */
export function codeOf({ text, html, language = '' }: Clip): string | undefined {
  const lines = text.replace(/\r\n?/g, '\n').replace(/\n+$/, '');
  // A name or a single line is pasted inline, unchanged.
  if (!lines.includes('\n') || proseModes.has(language)) return undefined;
  // A text file in a browser: it may be Markdown.
  if (language === '' && isRaw(treeOf(html))) return undefined;
  return writeMarkdown({ type: 'code', lang: languages[language] ?? (language || null), value: lines });
}

function isRaw(node: Child): boolean {
  if (!isElement(node)) return true;
  const [first, ...others] = node.children.filter(child => !isBlank(child));
  return node.tagName !== 'code' && others.length === 0 && (first === undefined || isRaw(first));
}
