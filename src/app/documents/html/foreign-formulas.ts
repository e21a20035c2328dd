/** The TeX of a formula in pasted HTML: its own, if it carries any, or else what its MathML says. */
import { classesOf, isElement, textOf, type Child, type Element } from './html-tree.ts';

function findIn(node: Element, test: (inner: Element) => boolean): Element | undefined {
  if (test(node)) return node;
  for (const child of node.children) {
    const found = isElement(child) ? findIn(child, test) : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}

/** With its dollar signs, or empty if it shows nothing. Undefined: `node` is no formula. */
export function formulaIn(node: Element): string | undefined {
  // KaTeX, MathJax and Wikipedia draw a formula a second time, beside its MathML.
  const isBox = classesOf(node).some(name => /^(?:katex|MathJax(?:_\w+)?|mwe-math-element)$/.test(name));
  const math = node.tagName === 'math' || isBox ? findIn(node, one => one.tagName === 'math') : undefined;
  if (math === undefined) return undefined;
  const source = findIn(
    math,
    one => one.tagName === 'annotation' && /tex/i.test(String(one.properties.encoding)),
  );
  const tex = String(source === undefined ? (math.properties.altText ?? texOf(math)) : textOf(source))
    .replace(/(?<!\\)%.*/g, '')
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/^\{\\(?:display|text)style (.*?) ?\}$/, '$1');
  const sign = math.properties.display === 'block' || tex.length > 1000 ? '$$' : '$';
  return tex && sign + tex + sign;
}

const escaped = (text: string): string =>
  text
    .replace(/[\u2061-\u2064]/g, '')
    .replace(/[\\{}$%#&_^~]/g, sign =>
      sign === '\\' ? '\\backslash ' : /[~^]/.test(sign) ? `\\text{\\${sign}{}}` : `\\${sign}`,
    );

/** The commands that put these signs above or below their argument. */
const above: Readonly<Record<string, string>> = {
  '¯‾―_': 'overline',
  '^ˆ̂': 'hat',
  '~˜̃': 'tilde',
  '→⃗': 'vec',
  '˙̇': 'dot',
  '¨̈': 'ddot',
  '⏞': 'overbrace',
};
const below: Readonly<Record<string, string>> = { '¯‾―_̲': 'underline', '⏟': 'underbrace' };
const enclosures: Readonly<Record<string, string>> = {
  top: 'overline',
  bottom: 'underline',
  box: 'boxed',
  updiagonalstrike: 'cancel',
  downdiagonalstrike: 'bcancel',
};
const variants: Readonly<Record<string, string>> = {
  normal: 'mathrm',
  bold: 'mathbf',
  'bold-italic': 'boldsymbol',
  'double-struck': 'mathbb',
  script: 'mathcal',
  fraktur: 'mathfrak',
};

const group = (tex: string): string => (tex.length === 1 ? tex : `{${tex}}`);
const applied = (command: string | undefined, tex: string): string =>
  command === undefined ? tex : `\\${command}{${tex}}`;
const isBracket = (node: Child | undefined, signs: RegExp): boolean =>
  isElement(node, 'mo') && signs.test(textOf(node).trim());

function texOf(node: Child): string {
  if (!isElement(node)) return escaped(textOf(node).trim());
  const { tagName, properties } = node;
  const children = node.children.filter(child => isElement(child) || textOf(child).trim() !== '');
  const terms = children.map(texOf);
  const [first = '', second = '', third = ''] = terms;
  const all = terms.join('');
  const stacked = (accents: typeof above, script: string, command: string): string => {
    const sign = children[1] === undefined ? '' : textOf(children[1]).trim();
    const accent = Object.entries(accents).find(([signs]) => sign.length === 1 && signs.includes(sign))?.[1];
    if (accent !== undefined) return applied(accent, first);
    return /^[∑∏∫⋃⋂]$/.test(first) ? first + script + group(second) : `\\${command}{${second}}{${first}}`;
  };
  switch (tagName) {
    case 'mi':
      return applied(
        variants[String(properties.mathVariant)] ?? (/^[a-z]{2,}$/i.test(all) ? 'operatorname' : undefined),
        all,
      );
    case 'mo':
      return /^[a-z]{2,}$/i.test(all) ? applied('operatorname', all) : all;
    case 'mtext':
    case 'ms':
      return all && applied('text', escaped(textOf(node)));
    case 'mspace':
      return '\\,';
    case 'mfrac':
      return Number.parseFloat(String(properties.lineThickness)) === 0
        ? `{${first}\\atop ${second}}`
        : `\\frac{${first}}{${second}}`;
    case 'msup':
      return `${group(first)}^${group(second)}`;
    case 'msub':
      return `${group(first)}_${group(second)}`;
    case 'msubsup':
    case 'munderover':
      return `${group(first)}_${group(second)}^${group(third)}`;
    case 'mover':
      return stacked(above, '^', 'overset');
    case 'munder':
      return stacked(below, '_', 'underset');
    case 'mmultiscripts': {
      const cut = children.findIndex(child => isElement(child, 'mprescripts'));
      const scripts = (some: string[]): string =>
        some.map((one, n) => `${n % 2 === 0 ? '{}_' : '^'}{${one}}`).join('');
      return cut < 0
        ? first + scripts(terms.slice(1))
        : scripts(terms.slice(cut + 1)) + first + scripts(terms.slice(1, cut));
    }
    case 'msqrt':
      return applied('sqrt', all);
    case 'mroot':
      return `\\sqrt[${second}]{${first}}`;
    case 'menclose':
      return applied(enclosures[String(properties.notation)], all);
    case 'mfenced':
      return `\\left(${terms.join(',')}\\right)`;
    case 'mtable':
      return `\\begin{matrix}${terms.join('\\\\ ')}\\end{matrix}`;
    case 'mtr':
      return terms.join('&');
    case 'annotation':
    case 'mphantom':
      return '';
    default: {
      // Brackets around one tall thing stretch.
      const isTall = isElement(children[1], 'mfrac', 'mtable') && children.length <= 3;
      if (!isTall || !isBracket(children[0], /^[([{|‖]$/)) return all;
      if (children.length === 2) return `\\left${first}${second}\\right.`;
      return isBracket(children[2], /^[)\]}|‖]$/) ? `\\left${first}${second}\\right${third}` : all;
    }
  }
}
