/**
 * Normalises a pasted HTML tree to the structure that a reader sees: `div`s used as lines, layout tables, and
 * code marked only by a monospace font.
 */
import { withLists } from './foreign-lists.ts';
import { markProperties, markTasks, scriptOf } from './foreign-marks.ts';
import {
  classesOf,
  element,
  isBlank,
  isElement,
  styleOf,
  textOf,
  type Child,
  type Element,
} from './html-tree.ts';
import { objectOf } from './foreign-objects.ts';

const blocks = new Set(
  'body address article aside blockquote center dd details div dl dt fieldset figcaption figure footer form h1 h2 h3 h4 h5 h6 header hr li main nav ol p pre section table tbody td tfoot th thead tr ul'.split(
    ' ',
  ),
);
const isInline = (node: Child): boolean =>
  !isElement(node) || (!blocks.has(node.tagName) && node.children.every(isInline));

/**
 * A page's blocks, in groups that are converted one at a time. Converting a whole book at once would block
 * typing.
 */
export function groupsOf(page: Element): Element[] {
  const [only, ...others] = page.children.filter(child => !isBlank(child));
  if (isElement(only, 'b', 'span', 'div', 'article', 'main', 'section') && others.length === 0)
    if (!only.children.every(isInline)) return groupsOf(only);
  const groups: Child[][] = [[]];
  for (const child of page.children) {
    if ((groups.at(-1)?.length ?? 0) >= groupLength && !isInline(child)) groups.push([]);
    groups.at(-1)?.push(child);
  }
  return groups.map(group => element('body', group));
}
const groupLength = 50;

const isLine = (node: Child, ...names: readonly string[]): node is Element =>
  isElement(node, ...names) && node.children.every(isInline);

/** Changes `parent` and all below it. */
export function shape(parent: Element): void {
  const children = parent.children.flatMap((child): Child[] => {
    if (child.type === 'text') return [{ ...child, value: withPlainSpaces(child.value) }];
    if (!isElement(child) || isHidden(child)) return [];
    const object = objectOf(child);
    if (object !== undefined) return object;
    if (isCodeBlock(child)) return [codeBlockOf([child])];
    // The converter would drop these with their text.
    if (child.tagName === 'menu') child.tagName = 'ul';
    else if (/^(?:dialog|content|element)$/.test(child.tagName)) child.tagName = 'div';
    if (isElement(child, 'ul', 'ol')) markTasks(child);
    if (isElement(child, 'td')) markProperties(child);
    shape(child);
    return placed(child);
  });
  const isFlow = parent.tagName !== 'pre' && (blocks.has(parent.tagName) || !children.every(isInline));
  parent.children = isFlow ? withLines(withCode(withLists(children))) : children;
}

/** Programs write these where a plain space would get lost, at the edge of a word in bold. */
const withPlainSpaces = (text: string): string =>
  text.replace(/\u00a0+(?=\s|$)|(?<=^|\s)\u00a0+/g, spaces => ' '.repeat(spaces.length));

/** Tracking pixels in emails. */
const isDot = (size: Element['properties'][string]): boolean =>
  (typeof size === 'string' || typeof size === 'number') && Number.parseFloat(`${size}`) <= 2;

function isHidden(node: Element): boolean {
  if (styleOf(node, 'display') === 'none' || styleOf(node, 'mso-hide') === 'all') return true;
  if (node.tagName === 'dialog') return node.properties.open !== true;
  // KaTeX draws a formula a second time, beside its MathML.
  if (classesOf(node).includes('katex-html')) return true;
  if (node.tagName === 'img') return isDot(node.properties.width) || isDot(node.properties.height);
  // The sign beside a heading that links to it.
  return node.tagName === 'a' && node.children.every(isBlank);
}

/** What replaces `node`. */
function placed(node: Element): Child[] {
  if (node.tagName === 'table') {
    // Markdown has no captions: it becomes a paragraph above the table.
    const captions = node.children.filter(child => isElement(child, 'caption'));
    node.children = node.children.filter(child => !isElement(child, 'caption'));
    return [...captions.map(({ children }) => element('p', inOneLine(children))), ...placedTable(node)];
  }
  const script = scriptOf(node);
  if (script !== undefined) return script;
  if (isTitle(node)) return [{ ...node, tagName: 'h1' }];
  if (node.tagName !== 'li' || node.properties.role !== 'checkbox') return [node];
  // Google Docs: the box is a picture.
  const isDone = String(node.properties.ariaChecked) === 'true';
  const box = element('input', [], { type: 'checkbox', checked: isDone });
  const rest = node.children.filter(child => !isElement(child, 'img'));
  return [{ ...node, children: [box, ...unwrapped(rest)] }];
}

/** Word and Google Docs write the title of a document as a paragraph. */
function isTitle(node: Element): boolean {
  const name = String(node.properties.id).startsWith('h.') ? 'title' : 'MsoTitle';
  return node.tagName === 'p' && classesOf(node).includes(name);
}

/** A paragraph in an item is the item's own line. */
const unwrapped = (children: readonly Child[]): Child[] =>
  children.flatMap(child => (isElement(child, 'p') ? child.children : [child]));

const rowsOf = (table: Element): Element[] =>
  table.children.flatMap(child => {
    if (isElement(child, 'tr')) return [child];
    return isElement(child, 'thead', 'tbody', 'tfoot') ? rowsOf(child) : [];
  });
const cellsOf = (row: Element): Element[] => row.children.filter(child => isElement(child, 'td', 'th'));

function placedTable(table: Element): Child[] {
  const rows = rowsOf(table);
  const isForLayout =
    table.properties.role === 'presentation' ||
    rows.every(row => cellsOf(row).length < 2) ||
    rows.some(row => cellsOf(row).some(hasTable));
  if (isForLayout) return rows.flatMap(cellsOf).map(cell => element('div', cell.children));
  const [first] = rows;
  // A Markdown table needs a header row.
  if (first !== undefined) for (const cell of cellsOf(first)) cell.tagName = 'th';
  for (const cell of rows.flatMap(cellsOf)) {
    cell.children = inOneLine(cell.children);
    const align = styleOf(cell, 'text-align');
    if (/^(?:center|right)$/.test(align)) cell.properties.align ??= align;
  }
  return [table];
}
/** A cell of Markdown has one line. */
function inOneLine(children: readonly Child[]): Child[] {
  const line: Child[] = [];
  const part = (): void => {
    if (line.length > 0 && !isElement(line.at(-1), 'br')) line.push(element('br', []));
  };
  for (const child of children) {
    if (child.type === 'text' && isBlank(child) && isElement(line.at(-1), 'br')) continue;
    if (isInline(child)) line.push(child);
    else if (isElement(child)) {
      part();
      line.push(...inOneLine(child.children));
      part();
    }
  }
  return isElement(line.at(-1), 'br') ? line.slice(0, -1) : line;
}
const hasTable = (node: Element): boolean =>
  node.children.some(child => isElement(child) && (child.tagName === 'table' || hasTable(child)));

/** The first family that is asked for decides. */
export const isTypewritten = (node: Element): boolean =>
  /^["']?(?:[\w .-]*\bmono(?:space)?\b|sfmono|courier|consolas|menlo|monaco|fira code|source code|cascadia)/.test(
    styleOf(node, 'font-family'),
  );
export function isCodeStyled(node: Child): boolean {
  if (!isElement(node)) return isBlank(node);
  if (node.tagName === 'br') return true;
  if (isElement(node, 'code') || isTypewritten(node)) return true;
  return node.children.length > 0 && node.children.every(isCodeStyled);
}

/** Evernote's block of code, and what editors on the web draw as one. */
const isCodeBlock = (node: Element): boolean =>
  styleOf(node, '--en-codeblock') === 'true' ||
  styleOf(node, '-en-codeblock') === 'true' ||
  (node.tagName === 'div' && isTypewritten(node) && styleOf(node, 'white-space') === 'pre');

/** The text with its indentation, and a line break for each `br` and after each block. */
function codeIn(node: Child): string {
  if (!isElement(node)) return textOf(node).replaceAll('\u00a0', ' ');
  if (node.tagName === 'br') return '\n';
  const hasBlocks = !node.children.every(isInline);
  const inner = node.children
    .map(child => (hasBlocks && child.type === 'text' && isBlank(child) ? '' : codeIn(child)))
    .join('');
  return blocks.has(node.tagName) ? inner.replace(/\n?$/, '\n') : inner;
}
const codeBlockOf = (lines: readonly Element[]): Element =>
  element('pre', [element('code', [{ type: 'text', value: lines.map(codeIn).join('').trimEnd() }])]);
const hasBreak = (node: Child): boolean =>
  isElement(node) && (node.tagName === 'br' || node.children.some(hasBreak));

/** Google Docs and Word have no code blocks: consecutive lines in a monospace font become one. */
function withCode(children: readonly Child[]): Child[] {
  const result: Child[] = [];
  let lines: Element[] = [];
  const end = (): void => {
    const written = lines.filter(line => !isBlank(line));
    const isBlock =
      written.length > 1 || written.some(line => hasBreak(line) && /\S\s*\n\s*\S/.test(codeIn(line)));
    result.push(...(isBlock ? [codeBlockOf(lines)] : written));
    lines = [];
  };
  for (const child of children) {
    if (isLine(child, 'p', 'div') && !isBlank(child) && isCodeStyled(child)) lines.push(child);
    else if (lines.length === 0 || !isBlank(child)) {
      end();
      result.push(child);
    } else if (isElement(child, 'p', 'div', 'br')) lines.push(element('br', []));
  }
  end();
  return result;
}

/**
 * In an email each line is its own `div`, and an empty one separates paragraphs. Without this, every line
 * would become a paragraph.
 */
function withLines(children: readonly Child[]): Child[] {
  if (!children.some(child => isLine(child, 'div'))) return [...children];
  const result: Child[] = [];
  let lines: Child[][] = [];
  let isOpen = false;
  const end = (): void => {
    const joined = lines.flatMap((line, n) => (n === 0 ? line : [element('br', []), ...line]));
    if (joined.length > 0) result.push(element('p', joined));
    lines = [];
    isOpen = false;
  };
  for (const child of children) {
    if (isLine(child, 'div')) {
      if (isBlank(child)) end();
      else lines.push(isElement(child.children.at(-1), 'br') ? child.children.slice(0, -1) : child.children);
      isOpen = false;
    } else if (!isInline(child)) {
      end();
      result.push(child);
    } else if (isElement(child, 'br')) {
      if (!isOpen) end();
      isOpen = false;
    } else if (isOpen) lines.at(-1)?.push(child);
    else if (!isBlank(child)) {
      lines.push([child]);
      isOpen = true;
    }
  }
  end();
  return result;
}
