/**
 * Serialises a syntax tree in this app's Markdown style: `-` for lists, one line for a line, and a backslash
 * only where the text would otherwise mean something else.
 */
import { gfmToMarkdown } from 'mdast-util-gfm';
import { defaultHandlers, toMarkdown, type Handle } from 'mdast-util-to-markdown';
import { formulaBetween, formulaForCell } from '../../../space/pages/formula-rule.ts';

export type Node = Parameters<typeof toMarkdown>[0];
type Parent = Extract<Node, { children: unknown[] }>;
export type Image = Extract<Node, { type: 'image' }>;
type Attention = Extract<Node, { type: 'strong' | 'emphasis' | 'delete' | 'link' }>;
type Text = Extract<Node, { type: 'text' }>;

const isAttention = (node: Node): node is Attention => /^(?:strong|emphasis|delete|link)$/.test(node.type);
const text = (value: string): Text => ({ type: 'text', value });
export const plainTextOf = (node: Node): string =>
  'value' in node ? node.value : 'children' in node ? node.children.map(plainTextOf).join('') : '';

/** Whether a letter is right beside a mark: then the mark must not have punctuation on its inside. */
interface Beside {
  readonly opens: boolean;
  readonly closes: boolean;
}
const nothing: Beside = { opens: false, closes: false };

/** Normalises everything below `parent` so that Markdown can express it. */
function tidy(parent: Parent, around = nothing): void {
  if (parent.type === 'heading') quieten(parent);
  if (parent.type === 'table' && parent.children[0] !== undefined) quieten(parent.children[0]);
  const children = parent.children as Node[];
  const placed = children.flatMap((child, n): Node[] => {
    if (!('children' in child)) return [child];
    if (!isAttention(child)) {
      tidy(child);
      return [child];
    }
    const beside = besideOf(child, children[n - 1], children[n + 1], around);
    tidy(child, beside);
    return apart(child, beside);
  });
  const joined: Node[] = [];
  for (const child of placed) {
    const last = joined.at(-1);
    if (child.type === 'text' && last?.type === 'text') last.value += child.value;
    else if (!isEmpty(child)) joined.push(child);
  }
  parent.children = joined as never;
  if (parent.type === 'listItem')
    parent.spread = parent.children.filter(({ type }) => type === 'paragraph').length > 1;
  if (parent.type === 'list') parent.spread = parent.children.some(({ spread }) => spread === true);
}

function besideOf(node: Node, before: Node | undefined, after: Node | undefined, around: Beside): Beside {
  const opens = before === undefined ? around.opens : /[^\s\p{P}\p{S}]$/u.test(plainTextOf(before));
  const closes = after === undefined ? around.closes : /^[^\s\p{P}\p{S}]/u.test(plainTextOf(after));
  // Brackets and quotes stay on one side of the marks.
  const isQuoted = /^[\p{Ps}\p{Pi}"'].*[\p{Pe}\p{Pf}"']$/su.test(plainTextOf(node));
  return isQuoted ? { opens: opens || closes, closes: opens || closes } : { opens, closes };
}

const isEmpty = (node: Node): boolean =>
  (node.type === 'text' && node.value === '') ||
  (/^(?:heading|paragraph|blockquote|list|link)$/.test(node.type) &&
    'children' in node &&
    node.children.length === 0);

/** A heading or a table header is already bold. */
function quieten(parent: Parent): void {
  const children = parent.children as Node[];
  parent.children = children.flatMap((child): Node[] => {
    if ('children' in child) quieten(child);
    return child.type === 'strong' ? child.children : [child];
  }) as never;
}

/**
 * Moves out of `node` what its delimiters may not touch: spaces, and punctuation if a letter is on the other
 * side of the delimiter.
 */
function apart(node: Attention, { opens, closes }: Beside): Node[] {
  const [head, tail]: [Node[], Node[]] = [[], []];
  const children = node.children as Node[];
  const isMark = node.type !== 'link';
  const leading = isMark && opens ? /^[\s\p{P}\p{S}]+/u : /^\s+/;
  const trailing = isMark && closes ? /[\s\p{P}\p{S}]+$/u : /\s+$/;
  for (let first = children[0]; first !== undefined; first = children[0]) {
    const cut = first.type === 'text' ? (leading.exec(first.value)?.[0] ?? '') : '';
    if (first.type === 'text' && cut !== '') {
      head.push(text(cut));
      first.value = first.value.slice(cut.length);
    }
    if (first.type === 'break') head.push(first);
    else if (first.type !== 'text' || first.value !== '') break;
    children.shift();
  }
  for (let last = children.at(-1); last !== undefined; last = children.at(-1)) {
    const cut = last.type === 'text' ? (trailing.exec(last.value)?.[0] ?? '') : '';
    if (last.type === 'text' && cut !== '') {
      tail.unshift(text(cut));
      last.value = last.value.slice(0, -cut.length);
    }
    if (last.type === 'break') tail.unshift(last);
    else if (last.type !== 'text' || last.value !== '') break;
    children.pop();
  }
  return [...head, ...(children.length === 0 ? [] : [node]), ...tail];
}

/** Escapes that the library adds and no Markdown parser needs. */
const needless = new RegExp(
  [
    // In a word, as in `file_name`.
    String.raw`(?<=[\p{L}\p{N}](?:\\_)*)\\(?=_+(?:\\_)*[\p{L}\p{N}])`,
    // `&` that begins no character's name; `*` between spaces.
    String.raw`\\(?=&(?!#?\w+;))`,
    String.raw`(?<=[^\n] )\\(?=\* )`,
    // One `~` alone.
    String.raw`(?<!~)\\(?=~(?!\\?~))`,
    // Bare addresses.
    String.raw`(?<=\bhttps?)\\(?=:\/\/)|(?<=\bwww)\\(?=\.)|(?<=\w)\\(?=@\w)`,
  ].join('|'),
  'giu',
);

const plainer: Handle = (node: Text, parent, state, info) =>
  defaultHandlers.text(node, parent, state, info).replace(needless, '');

/** In a page, a plain newline is a line break. */
const lineBreak: Handle = (node: Extract<Node, { type: 'break' }>, parent, state, info) =>
  defaultHandlers.break(node, parent, state, info).replace('\\\n', '\n');

/** The library would write `\\&` in an address, which not every reader of Markdown understands. */
const addressed = (write: Handle): Handle =>
  Object.assign(
    ((node: Extract<Node, { type: 'link' | 'image' }>, parent, state, info) => {
      if (node.type === 'link' && plainTextOf(node) === node.url) return write(node, parent, state, info);
      const address = node.url.replace(/[()<>\\\s]/g, letter =>
        /[()]/.test(letter) ? `%${letter.charCodeAt(0).toString(16)}` : encodeURIComponent(letter),
      );
      return write({ ...node, url: 'u', title: null }, parent, state, info).replace(
        /u\)$/,
        () => `${address})`,
      );
    }) satisfies Handle,
    { peek: (write as { peek?: Handle }).peek },
  );

/** Formulas are `html` nodes, since they are written as they are. */
const verbatim: Handle = (
  { value }: Extract<Node, { type: 'html' }>,
  _parent,
  { stack },
  { before, after },
) => {
  if (!value.startsWith('$')) return value;
  const written = stack.includes('tableCell') ? formulaForCell(value.replace(/\s*\n\s*/g, ' ')) : value;
  return formulaBetween(before, written, after);
};

export function writeMarkdown(tree: Node): string {
  if ('children' in tree) tidy(tree);
  return toMarkdown(tree, {
    bullet: '-',
    rule: '-',
    emphasis: '_',
    listItemIndent: 'one',
    handlers: {
      text: plainer,
      break: lineBreak,
      html: Object.assign(verbatim, { peek: () => '<' }),
      link: addressed(defaultHandlers.link),
      image: addressed(defaultHandlers.image),
    },
    // Padded columns would change every row whenever somebody edits one.
    extensions: [gfmToMarkdown({ stringLength: () => 3 })],
  }).trimEnd();
}
