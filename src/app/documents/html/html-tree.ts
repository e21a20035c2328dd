/**
 * Parses untrusted HTML into a plain tree, for the modules here that make Markdown of it. DOMPurify parses it
 * in a document that is never shown: nothing runs there, and nothing is loaded.
 */
import DOMPurify from 'dompurify';
import { fromDom } from 'hast-util-from-dom';

export type Element = Extract<ReturnType<typeof fromDom>, { type: 'element' }>;
export type Child = Element['children'][number];

/**
 * The Content Security Policy blocks and reports `style` attributes in any document. But only the style
 * distinguishes bold from plain text in Google Docs, so the attribute is renamed to this.
 */
const styleName = 'data-look';

/** The addresses that survive sanitising. Which of them a page follows is decided later. */
const addresses = /^(?:(?:https?|mailto|tel|sms|file|cid|blob):|[^a-z]|[a-z+.-]+(?:[^a-z+.\-:]|$))/i;

export function treeOf(html: string): Element {
  const sheets: string[] = [];
  const fragment = DOMPurify.sanitize(withoutStyles(html, sheets), {
    USE_PROFILES: { html: true, mathMl: true },
    // foreign-objects.ts reads these.
    ADD_TAGS: ['iframe', 'embed', 'object', 'semantics', 'annotation', 'svg', 'g', 'text', 'tspan'],
    ADD_ATTR: ['data', 'alttext'],
    ALLOWED_URI_REGEXP: addresses,
    RETURN_DOM_FRAGMENT: true,
  });
  if (fragment === null) throw new Error('the HTML cannot be parsed');
  const tree = fromDom(fragment);
  const children =
    'children' in tree ? tree.children.flatMap(child => (child.type === 'doctype' ? [] : [child])) : [];
  const body = element('body', children);
  const styles = stylesOfClasses(sheets.join('\n'));
  if (styles.size > 0) applyClassStyles(body, styles);
  return body;
}

/** Files of Google Docs and of Apple's programs say in a style sheet which words are bold. */
function stylesOfClasses(sheet: string): ReadonlyMap<string, string> {
  const styles = new Map<string, string>();
  for (const rule of sheet.split('}')) {
    const [selector = '', style] = rule.split('{').slice(-2);
    const [, name] = /(?:^|[>;/])\s*(?:span)?\.([\w-]+)$/.exec(selector.trimEnd().slice(-80)) ?? [];
    if (name !== undefined && style !== undefined && style.length < 1000) styles.set(name, style);
  }
  return styles;
}

/** Appends the styles of its classes to each `span`'s own. */
function applyClassStyles(node: Element, styles: ReadonlyMap<string, string>): void {
  if (node.tagName === 'span')
    node.properties.dataLook = [node.properties.dataLook, ...classesOf(node).map(name => styles.get(name))]
      .filter(style => typeof style === 'string')
      .join(';');
  for (const child of node.children) if (isElement(child)) applyClassStyles(child, styles);
}

export const classesOf = ({ properties: { className } }: Element): readonly string[] =>
  Array.isArray(className) ? className.map(String) : [];

/**
 * Renames the styles and scripts in tags, which the policy would report, and moves style sheets to
 * `sheets`: they may be megabytes.
 */
function withoutStyles(html: string, sheets: string[]): string {
  const parts: string[] = [];
  let from = 0;
  for (let at = html.indexOf('<'); at !== -1; at = html.indexOf('<', at)) {
    const name = /^<([a-z][^\s/>]*)/i.exec(html.slice(at, at + 40))?.[1]?.toLowerCase();
    if (name === undefined) {
      // A comment may hold marks of its own, such as those that only Word reads.
      const end = html.startsWith('<!--', at) ? html.indexOf('-->', at + 4) : at;
      if (end === -1) break;
      at = end + 1;
    } else if (name === 'style') {
      parts.push(html.slice(from, at));
      const end = endOfSheet(html, at);
      if (end === -1) return parts.join('');
      sheets.push(html.slice(at, end));
      at = from = end;
    } else {
      const end = endOfTag(html, at);
      parts.push(
        html.slice(from, at),
        html
          .slice(at, end)
          .replace(/([\s"'/])style(?=\s*=)/gi, `$1${styleName}`)
          .replace(/([\s"'/])on[a-z]+(?=\s*=)/gi, '$1data-off'),
      );
      at = from = end;
    }
  }
  parts.push(html.slice(from));
  return parts.join('');
}

function endOfSheet(html: string, at: number): number {
  const end = /<\/style[^>]*>/gi;
  end.lastIndex = at;
  return end.exec(html) === null ? -1 : end.lastIndex;
}

/** The index after the `>` that ends the tag at `at`. A `>` inside an attribute value does not end it. */
function endOfTag(html: string, at: number): number {
  const next = /=\s*["']|>/g;
  next.lastIndex = at;
  for (let found = next.exec(html); found !== null; found = next.exec(html)) {
    if (found[0] === '>') return next.lastIndex;
    const end = html.indexOf(found[0].slice(-1), next.lastIndex);
    if (end === -1) break;
    next.lastIndex = end + 1;
  }
  return html.length;
}

export const isElement = <Name extends string>(
  node: Child | undefined,
  ...names: readonly Name[]
): node is Element & { tagName: Name } =>
  node?.type === 'element' && (names.length === 0 || (names as readonly string[]).includes(node.tagName));

export const element = (
  tagName: string,
  children: readonly Child[],
  properties: Element['properties'] = {},
): Element => ({ type: 'element', tagName, properties, children: [...children] });

/** The value of `property` in the element's inline style, in lower case; otherwise ''. */
export function styleOf(node: Element, property: string): string {
  const style = node.properties.dataLook;
  if (typeof style !== 'string') return '';
  for (const rule of style.split(';')) {
    const colon = rule.indexOf(':');
    if (rule.slice(0, colon).trim().toLowerCase() === property)
      return rule
        .slice(colon + 1)
        .trim()
        .toLowerCase();
  }
  return '';
}

export function textOf(node: Child): string {
  if (node.type === 'text') return node.value;
  return 'children' in node ? node.children.map(textOf).join('') : '';
}

/** Whether it has no visible content. */
export const isBlank = (node: Child): boolean =>
  node.type === 'comment' ||
  (node.type === 'text' && /^[\s\u200b\ufeff]*$/.test(node.value)) ||
  (isElement(node) && !isElement(node, 'img', 'input', 'hr', 'td', 'th') && node.children.every(isBlank));
