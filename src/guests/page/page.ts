/** A published page. Anybody can make a link to this origin, so only known elements are made, and never from HTML. */
import { html, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { safeHref } from '../../workspace/export/safe-href.ts';
import type { PageNode } from '../../services/guest-links/view.ts';
import { withAddresses } from '../../workspace/export/bare-address.ts';
import { strings } from './strings.ts';
import { mathOf, mathTags } from './math.ts';

const blocks = /^(?:h[1-6]|p|ul|ol|blockquote|pre|div|table)$/;
const others = /^(?:li|thead|tbody|tr|th|td|hr|br|a|em|strong|del|s|code|sup|mark)$/;

const classes = /^(?:code-[a-z]+|formula(?: display|-error)?|tml-eqn|callout(?:-title| callout-[a-z]+))$/;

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
  if (mathTags.test(tag)) return mathOf(tag, children.map(nodeOf), detail);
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
