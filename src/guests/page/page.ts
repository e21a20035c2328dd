/** A published page. Anybody can make a link to this origin, so only known elements are made, and never from HTML. */
import { html, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { safeHref } from '../../workspace/export/safe-href.ts';
import type { PageNode } from '../../services/guest-links/view.ts';
import { withAddresses } from '../../workspace/export/bare-address.ts';
import { strings } from './strings.ts';

const blocks = /^(?:h[1-6]|p|ul|ol|blockquote|pre|div|table)$/;
const others = /^(?:li|thead|tbody|tr|th|td|hr|br|a|em|strong|del|s|code|sup|mark)$/;

const mathTags =
  /^m(?:ath|[inos]|text|space|row|frac|sqrt|root|style|padded|phantom|su[bp]|subsup|under|over|underover|multiscripts|prescripts|table|t[rd]|enclose)$/;
/** Those that only change a formula's layout. */
const mathAttributes =
  /^(?:display(?:style)?|mathvariant|stretchy|fence|form|separator|largeop|movablelimits|accent(?:under)?|[lr]space|m(?:in|ax)size|linethickness|scriptlevel|width|height|depth|columnalign|notation)$/;
/** Boxes, and the lines of a matrix. */
const mathStyles = /^(?:border|padding)(?:-[a-z]+){0,2}$/;
const classes = /^(?:code-[a-z]+|formula(?: display|-error)?|callout(?:-title| callout-[a-z]+))$/;

function mathOf(tag: string, children: readonly PageNode[], attributes: string): Node {
  const element = document.createElementNS('http://www.w3.org/1998/Math/MathML', tag);
  for (const [name, value] of new URLSearchParams(attributes))
    if (mathAttributes.test(name) || (name === 'class' && /^tml-\w+$/.test(value)))
      element.setAttribute(name, value);
    else if (name === 'style')
      for (const [, property = '', setting = ''] of value.matchAll(/([a-z-]+):([\w\s.-]+)(?:;|$)/g))
        if (mathStyles.test(property) && !property.includes('image'))
          element.style.setProperty(property, setting);
  element.append(...children.map(nodeOf));
  return element;
}

/** The head of a code block: its language, and *Copy*. */
function codeHead(language: string): Node {
  const head = document.createElement('span');
  head.className = 'code-head';
  head.dataset.language = language;
  const button = head.appendChild(document.createElement('button'));
  button.setAttribute('aria-label', strings().copyCode);
  button.addEventListener('click', () => {
    const code = head.nextElementSibling;
    // The selection shows what was copied, and lets people copy it where the browser refuses.
    if (code !== null) getSelection()?.selectAllChildren(code);
    navigator.clipboard.writeText(code?.textContent ?? '').catch(console.error);
  });
  return head;
}

function nodeOf(node: PageNode): Node | string {
  if (typeof node === 'string') return node;
  const [tag, children, detail = ''] = node;
  if (mathTags.test(tag)) return mathOf(tag, children, detail);
  if (tag === 'header') return codeHead(detail);
  const element = document.createElement(blocks.test(tag) || others.test(tag) ? tag : 'span');
  const href = tag === 'a' ? safeHref(detail) : undefined;
  if (href !== undefined) Object.assign(element, { href, rel: 'noreferrer', target: '_blank' });
  if (classes.test(detail)) element.className = detail;
  if (tag === 'ol') element.setAttribute('start', detail);
  if (tag === 'li' && detail !== '') element.setAttribute('value', detail);
  // A wide table scrolls.
  if (tag === 'table') element.tabIndex = 0;
  if (blocks.test(tag)) element.dir = 'auto';
  element.append(...children.map(nodeOf));
  // So does a block of code.
  if (detail === 'code-block') element.querySelector('code')?.setAttribute('tabindex', '0');
  return element;
}

const textOf = (node: PageNode | undefined = ''): string =>
  typeof node === 'string' ? node : node[1].map(textOf).join('');

/** A page's title is usually its first line, which must not show twice. */
export function pageOf(title: string, nodes: readonly PageNode[]): TemplateResult {
  const [first = '', ...rest] = nodes;
  const letters = (text: string): string => text.replace(/[\s…]/g, '');
  const isTitle =
    typeof first !== 'string' && /^(?:p|h\d)$/.test(first[0]) && letters(textOf(first)) === letters(title);
  const beginsWithTitle = first[0] === 'h1' || letters(textOf(first)).startsWith(letters(title));
  const shown: readonly PageNode[] = isTitle
    ? [['h1', first[1]], ...rest]
    : beginsWithTitle
      ? nodes
      : [['h1', [title]], ...nodes];
  return html`<article>${guard([nodes], () => shown.map(nodeOf))}</article>`;
}

export const descriptionOf = (description: string): TemplateResult => {
  const nodes = withAddresses(description).map(({ text, href }): PageNode =>
    href ? ['a', [text], href] : text,
  );
  return html`<p class="description" dir="auto">${guard([description], () => nodes.map(nodeOf))}</p>`;
};
