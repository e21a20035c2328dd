/**
 * Converts what pasted HTML shows and Markdown has no syntax for: formulas become TeX, and films
 * and frames become links. What has neither text nor an address becomes a picture without a source, which is
 * reported as missing. Any other element keeps its text.
 */
import { safeHref } from '../../../workspace/export/safe-href.ts';
import { element, isElement, textOf, type Child, type Element } from './html-tree.ts';
import { formulaIn } from './foreign-formulas.ts';

const text = (value: string): Child => ({ type: 'text', value });

function embedded(node: Element): Child {
  const sources = [node, ...node.children.filter(child => isElement(child, 'source'))];
  const [href] = sources.flatMap(
    ({ properties }) => safeHref(String(properties.src ?? properties.data)) ?? [],
  );
  const title = node.properties.title ?? '';
  return href === undefined
    ? element('img', [], { alt: title })
    : element('a', [text(title || href)], { href });
}

/** A page has no links to telephones, so the number becomes text. */
function withNumber(link: Element): Child[] | undefined {
  const [, number] = /^(?:tel|sms):([^?]+)/i.exec(link.properties.href ?? '') ?? [];
  if (number === undefined) return undefined;
  const ending = (written: string): string => written.replace(/\D/g, '').slice(-6);
  return ending(textOf(link)) === ending(number) ? link.children : [...link.children, text(` (${number})`)];
}

const labelsIn = (node: Child): string[] =>
  isElement(node, 'text') ? [textOf(node)] : 'children' in node ? node.children.flatMap(labelsIn) : [];

/** What replaces `node`. Undefined: it is none of these. */
export function objectOf(node: Element): Child[] | undefined {
  const formula = formulaIn(node);
  if (formula !== undefined)
    return formula === '' ? [] : [element('span', [text(formula)], { dataTex: formula })];
  if (/^(?:iframe|embed|object|video|audio)$/.test(node.tagName)) return [embedded(node)];
  if (node.tagName === 'canvas') return [element('img', [], { alt: textOf(node) })];
  // A drawing without words is an icon.
  if (node.tagName === 'svg')
    return labelsIn(node).length === 0 ? [] : [element('img', [], { alt: labelsIn(node).join(' ') })];
  return node.tagName === 'a' ? withNumber(node) : undefined;
}
