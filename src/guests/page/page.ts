/** A published page. Anybody can make a link to this origin, so only known elements are made, and never from HTML. */
import { html, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { safeHref } from '../../workspace/export/safe-href.ts';
import type { PageNode } from '../view.ts';

const blocks = /^(?:h[1-6]|p|ul|ol|blockquote|pre|div|table)$/;
const others = /^(?:li|thead|tbody|tr|th|td|hr|br|a|em|strong|del|s|code|sup|mark)$/;

function nodeOf(node: PageNode): Node | string {
  if (typeof node === 'string') return node;
  const [tag, children, detail = ''] = node;
  const element = document.createElement(blocks.test(tag) || others.test(tag) ? tag : 'span');
  const href = tag === 'a' ? safeHref(detail) : undefined;
  if (href !== undefined) Object.assign(element, { href, rel: 'noreferrer', target: '_blank' });
  if (tag === 'ol') element.setAttribute('start', detail);
  if (tag === 'li' && detail !== '') element.setAttribute('value', detail);
  // A wide table scrolls.
  if (tag === 'table') element.tabIndex = 0;
  if (blocks.test(tag)) element.dir = 'auto';
  element.append(...children.map(nodeOf));
  return element;
}

export const pageOf = (nodes: readonly PageNode[]): TemplateResult =>
  html`<article>${guard([nodes], () => nodes.map(nodeOf))}</article>`;
