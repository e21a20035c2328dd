/**
 * Converts untrusted HTML to Markdown: what people copy in Google Docs, Word, LibreOffice, a mail or on a web
 * page, and `.html` files. Nothing in it runs, and nothing is loaded.
 *
 * Converters that parse a string themselves hand it to the page's own parser, which Trusted Types refuse. So
 * DOMPurify parses it (html-tree.ts), its tree is normalised (foreign-tree.ts), and libraries turn that into
 * Markdown.
 */
import { defaultHandlers, toMdast, type Handle } from 'hast-util-to-mdast';
import { safeHref } from '../../../workspace/export/safe-href.ts';
import { groupsOf, isTypewritten, shape } from './foreign-tree.ts';
import { classesOf, styleOf, treeOf } from './html-tree.ts';
import { writeMarkdown, type Image, type Node } from './write-markdown.ts';
import { unnamedPicture } from './strings.ts';
import { anchorsIn } from './anchors.ts';

/** A picture as the HTML names it: `data:`, `https:`, `file:`, or a path beside the file. */
export interface NamedPicture {
  readonly source: string;
  readonly altText: string;
}

/**
 * Brings a picture into the space. Returns the addresses that pages use for it, more than one if it
 * had to be cut; undefined if the picture is not at hand.
 */
export type TakePicture = (picture: NamedPicture) => Promise<readonly string[] | undefined>;

export interface FromHtml {
  readonly markdown: string;
  /** It has no formatting: no heading, link or bold text. */
  readonly isPlain: boolean;
  /** Pictures on other sites, which have become links. */
  readonly linked: number;
  /** Pictures that are neither here nor on the web. Their alt text is in the text. */
  readonly missing: number;
  /** By the ids of its elements, the slugs of their headings. */
  readonly anchors: Readonly<Record<string, string>>;
}

type State = Parameters<Handle>[0];
type Found = ReturnType<State['all']>;
const all: Handle = (state, node) => state.all(node);

const phrasing = new Set('text strong emphasis delete inlineCode link image break html'.split(' '));
const wrapped = (type: 'strong' | 'emphasis' | 'delete', children: Found): Found =>
  children.length > 0 && children.every(child => phrasing.has(child.type))
    ? [{ type, children: children as never }]
    : children;

/**
 * Google Docs and some editors express emphasis as a style, and wrap plain text in a bold tag that a style
 * cancels.
 */
const styled: Handle = (state, node) => {
  const { dataTex } = node.properties;
  if (typeof dataTex === 'string' && /^\$[^]+\$$/.test(dataTex)) return { type: 'html', value: dataTex };
  if (isTypewritten(node) && textIn(node).trim() !== '') return defaultHandlers.code(state, node);
  let children = state.all(node);
  if ((styleOf(node, 'text-decoration') + styleOf(node, 'text-decoration-line')).includes('line-through'))
    children = wrapped('delete', children);
  if (/^(?:italic|oblique)/.test(styleOf(node, 'font-style'))) children = wrapped('emphasis', children);
  if (/^(?:bold|[6-9]00)/.test(styleOf(node, 'font-weight'))) children = wrapped('strong', children);
  return children;
};
const textIn = (node: Parameters<Handle>[1]): string =>
  node.children
    .map(child => (child.type === 'text' ? child.value : 'children' in child ? textIn(child) : ''))
    .join('');

const unless =
  (property: string, plain: RegExp, handle: Handle): Handle =>
  (state, node, parent) =>
    (plain.test(styleOf(node, property)) ? all : handle)(state, node, parent);
const bold = unless('font-weight', /^(?:normal|[1-5]00)/, (state, node) =>
  wrapped('strong', state.all(node)),
);
const italic = unless('font-style', /^normal/, (state, node) => wrapped('emphasis', state.all(node)));

const link =
  (kept: (address: string) => string | undefined): Handle =>
  (state, node) => {
    const address = withoutDetour(node.properties.href ?? '');
    const href = kept(address) ?? safeHref(address);
    const children = state.all(node);
    const isInline = children.every(child => phrasing.has(child.type) && child.type !== 'link');
    return href === undefined || !isInline
      ? children
      : { type: 'link', url: href, children: children as never };
  };

/** Links in Google Docs files go through a tracking redirect. */
function withoutDetour(address: string): string {
  if (!/^https?:\/\/www\.google\.com\/url\?/.test(address) || !URL.canParse(address)) return address;
  return new URL(address).searchParams.get('q') ?? address;
}

/** A callout of our own export has its kind as a class, and a title in the language of whoever exported it. */
const quote: Handle = (state, node) => {
  const quoted = defaultHandlers.blockquote(state, node);
  const kind = classesOf(node).flatMap(
    name => /^callout-(note|tip|important|warning|caution)$/.exec(name)?.[1] ?? [],
  )[0];
  if (kind === undefined) return quoted;
  const marker = { type: 'html', value: `[!${kind.toUpperCase()}]` } as const;
  const [, first, ...rest] = quoted.children;
  if (first?.type === 'paragraph') first.children.unshift({ ...marker, value: `${marker.value}\n` });
  return {
    ...quoted,
    children: [...(first?.type === 'paragraph' ? [] : [marker]), ...(first ? [first] : []), ...rest],
  };
};

const marks: Record<string, Handle> = {
  b: bold,
  strong: bold,
  i: italic,
  em: italic,
  blockquote: quote,
  span: styled,
  font: styled,
  // Markdown cannot express these, and emphasis would change their meaning. Only their text stays.
  u: all,
  mark: all,
};

/** `isKept`: a link to this address stays one, though it doesn't lead to the web. Only for a whole file, whose links to its own headings stay too. */
export async function markdownFromHtml(
  html: string,
  take: TakePicture = () => Promise.resolve(undefined),
  isKept?: (address: string) => boolean,
): Promise<FromHtml> {
  const tree = treeOf(html);
  const anchors = anchorsIn(tree);
  const kept = (address: string): string | undefined => {
    const slug = address.startsWith('#')
      ? anchors.get(new URLSearchParams(`id=${address.slice(1)}`).get('id') ?? '')
      : undefined;
    return isKept && (slug === undefined ? (isKept(address) ? address : undefined) : `#${slug}`);
  };
  const handlers = { ...marks, a: link(kept) };
  shape(tree);
  const count = { linked: 0, missing: 0 };
  const parts: string[] = [];
  let isAllPlain = true;
  for (const group of groupsOf(tree)) {
    if (parts.length > 0) await new Promise(resolve => setTimeout(resolve));
    const page = toMdast(group, { handlers });
    await placePictures(page, take, count);
    isAllPlain &&= isPlain(page);
    parts.push(writeMarkdown(page));
  }
  return {
    isPlain: isAllPlain,
    markdown: parts.filter(part => part !== '').join('\n\n'),
    ...count,
    anchors: Object.fromEntries(anchors),
  };
}

const isPlain = (node: Node): boolean =>
  /^(?:root|paragraph|text|break)$/.test(node.type) &&
  (!('children' in node) || node.children.every(isPlain));

async function placePictures(
  node: Node,
  take: TakePicture,
  count: { linked: number; missing: number },
): Promise<void> {
  if (!('children' in node)) return;
  const children: Node[] = [];
  for (const child of node.children) {
    if (child.type === 'image') children.push(...(await placed(child, take, count)));
    else {
      await placePictures(child, take, count);
      children.push(child);
    }
  }
  node.children = children as never;
}

async function placed(
  { url, alt }: Image,
  take: TakePicture,
  count: { linked: number; missing: number },
): Promise<Node[]> {
  const altText = alt?.trim() ?? '';
  const taken = await take({ source: url, altText });
  if (taken !== undefined)
    return taken.flatMap((address, n): Node[] => [
      ...(n === 0 ? [] : [{ type: 'break' } as const]),
      { type: 'image', url: address, alt: altText || unnamedPicture },
    ]);
  const href = safeHref(url);
  if (href !== undefined) {
    count.linked++;
    return [{ type: 'image', url: href, alt: altText || unnamedPicture }];
  }
  count.missing++;
  return altText === '' ? [] : [{ type: 'text', value: altText }];
}
