/**
 * Converts what pasted HTML shows and Markdown has no syntax for: formulas become a line of text, and films
 * and frames become links. What has neither text nor an address becomes a picture without a source, which is
 * reported as missing. Any other element keeps its text.
 */
import { safeHref } from '../../../workspace/export/safe-href.ts';
import { element, isElement, textOf, type Child, type Element } from './html-tree.ts';
import { inScript } from './raised-text.ts';

const text = (value: string): Child => ({ type: 'text', value });
const grouped = (written: string, term = written.trim()): string =>
  /^(?:[\p{N}.,]+|\p{L}|\([^()]*\))$/u.test(term) ? term : `(${term})`;

/** MathML on one line: `(a+b)/2`, `x²`, `√2`. */
function formulaOf(node: Child): string {
  if (!isElement(node)) return textOf(node).trim();
  const terms = node.children.filter(child => isElement(child) || textOf(child).trim() !== '').map(formulaOf);
  const [first = '', second = '', third = ''] = terms;
  switch (node.tagName) {
    case 'mfrac':
      return ` ${grouped(first)}/${grouped(second)} `;
    case 'msup':
    case 'mover':
      return first + inScript(second, 'super');
    case 'msub':
    case 'munder':
      return first + inScript(second, 'sub');
    case 'msubsup':
    case 'munderover':
      return first + inScript(second, 'sub') + inScript(third, 'super');
    case 'msqrt':
      return `√${grouped(terms.join('').trim())} `;
    case 'mroot':
      return ` ${inScript(second, 'super')}√${grouped(first)} `;
    case 'mfenced':
      return `(${terms.join(', ')})`;
    case 'mtable':
      return `[${terms.join('; ')}]`;
    case 'mtr':
      return terms.join(', ');
    case 'annotation':
    case 'mphantom':
      return '';
    default:
      return terms.join('');
  }
}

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
  if (node.tagName === 'math')
    return [
      text(
        formulaOf(node)
          .replace(/[\u2061-\u2064]/g, '')
          .replace(/ +/g, ' '),
      ),
    ];
  if (/^(?:iframe|embed|object|video|audio)$/.test(node.tagName)) return [embedded(node)];
  if (node.tagName === 'canvas') return [element('img', [], { alt: textOf(node) })];
  // A drawing without words is an icon.
  if (node.tagName === 'svg')
    return labelsIn(node).length === 0 ? [] : [element('img', [], { alt: labelsIn(node).join(' ') })];
  return node.tagName === 'a' ? withNumber(node) : undefined;
}
