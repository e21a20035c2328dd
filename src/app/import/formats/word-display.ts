/**
 * Rewrites a Word document to contain what Word displays, before mammoth reads it. mammoth shows hidden text,
 * starts every piece of a list at 1, and drops the numbers of headings (ECMA-376, 17.9).
 */
import { XmlElement, XmlText } from '@rgrove/parse-xml';
import { attribute, localName, rootOf, select, xmlOf, type Element } from './xml.ts';

const valueOf = (parent: Element, ...path: string[]): string | undefined =>
  attribute(select(parent, ...path)[0], 'val');
const having = (elements: readonly XmlElement[], name: string, value: string | undefined): Element =>
  elements.find(one => attribute(one, name) === value);

const numerals = Object.entries({
  m: 1000,
  cm: 900,
  d: 500,
  cd: 400,
  c: 100,
  xc: 90,
  l: 50,
  xl: 40,
  x: 10,
  ix: 9,
  v: 5,
  iv: 4,
  i: 1,
});
function roman(number: number): string {
  const [letters, worth = 0] = numerals.find(([, value]) => value <= number) ?? [];
  return letters === undefined ? '' : letters + roman(number - worth);
}
function numeral(number: number, format = ''): string {
  if (!/Letter|Roman/.test(format) || !(number >= 1 && number < 4000))
    return String(number).padStart(format === 'decimalZero' ? 2 : 1, '0');
  const text = format.endsWith('Roman')
    ? roman(number)
    : String.fromCharCode(97 + ((number - 1) % 26)).repeat(Math.ceil(number / 26));
  return format.startsWith('upper') ? text.toUpperCase() : text;
}

/** Noncharacters, which carry a paragraph's number through mammoth. */
const [open, close] = ['\ufdd0', '\ufdd1'];
const styleDepthMax = 20;

/** The style that `rewrite` gives to paragraphs of code. */
export const codeStyle = 'PeerloomCode';
const monospace = /\bmono\b|courier|consolas|menlo|monaco|lucida console|fira code|source code|cascadia/i;

/** The elements around text that mammoth reads, or that Word does not display. It drops all others with their text. */
const knownContainers = new Set(
  'body p r t tbl tr tc hyperlink sdt sdtContent customXml ins del moveTo moveFrom smartTag object drawing pict txbxContent footnote endnote comment'.split(
    ' ',
  ),
);

const hasText = (element: XmlElement): boolean =>
  localName(element.name) === 't' ||
  element.children.some(child => child instanceof XmlElement && hasText(child));

const runOf = (prefix: string, text: string): XmlElement =>
  new XmlElement(`${prefix}r`, {}, [new XmlElement(`${prefix}t`, {}, [new XmlText(text)])]);

/** Replaces unknown elements that hold text, such as fields, by their content. `prefix`: that of Word's own names. */
function unwrapped(node: XmlElement['children'][number], prefix: string): XmlElement['children'] {
  if (!(node instanceof XmlElement) || node.name !== prefix + localName(node.name)) return [node];
  const name = localName(node.name);
  if (name === 'cr' || name === 'ptab') return [new XmlElement(prefix + (name === 'cr' ? 'br' : 'tab'))];
  if (knownContainers.has(name) || !hasText(node)) return [node];
  // A pronunciation stands above its word.
  const content =
    name === 'ruby'
      ? [...select(node, 'rubyBase'), runOf(prefix, '('), ...select(node, 'rt'), runOf(prefix, ')')]
      : node.children;
  return content.flatMap(child => unwrapped(child, prefix));
}

export class WordDisplay {
  hasHiddenText = false;
  readonly #styles: ReadonlyMap<string | undefined, XmlElement>;
  readonly #numbering: Element;
  /** By abstract list: the last number of each level. */
  readonly #counters = new Map<Element, number[]>();
  readonly #restarted = new Set<Element>();
  #prefix = '';

  constructor(styles: string | undefined, numbering: string | undefined) {
    this.#styles = new Map(
      select(rootOf(styles), 'style').map(style => [attribute(style, 'styleId') ?? '', style]),
    );
    this.#numbering = rootOf(numbering);
  }

  rewrite(xml: string): string {
    const root = rootOf(xml);
    if (root === undefined) return xml;
    this.#prefix = root.name.slice(0, root.name.indexOf(':') + 1);
    this.#visit(root, []);
    return xmlOf(root);
  }

  /** A style, and those that it is based on. */
  #chain(id: string | undefined, depth = 0): XmlElement[] {
    const style = this.#styles.get(id);
    return style && depth < styleDepthMax
      ? [style, ...this.#chain(valueOf(style, 'basedOn'), depth + 1)]
      : [];
  }
  #isHidden(run: Element, inherited: readonly XmlElement[]): boolean {
    const [vanish] = [run, ...this.#chain(valueOf(run, 'rPr', 'rStyle')), ...inherited].flatMap(one =>
      select(one, 'rPr', 'vanish'),
    );
    return vanish !== undefined && !/^(?:0|false|off)$/.test(attribute(vanish, 'val') ?? '');
  }

  /** mammoth reads no fonts, and HTML would collapse the indentation. */
  #markCode(paragraph: XmlElement, styles: readonly XmlElement[]): void {
    const runs = select(paragraph, 'r').filter(hasText);
    const fontOf = (run: Element): string =>
      [run, ...this.#chain(valueOf(run, 'rPr', 'rStyle')), ...styles].flatMap(
        one => attribute(select(one, 'rPr', 'rFonts')[0], 'ascii') ?? [],
      )[0] ?? '';
    const isPlain = [paragraph, ...styles].every(
      one => select(one, 'pPr', 'numPr').length + select(one, 'pPr', 'outlineLvl').length === 0,
    );
    if (!isPlain || runs.length === 0 || !runs.every(run => monospace.test(fontOf(run)))) return;
    const style = new XmlElement(`${this.#prefix}pStyle`, { [`${this.#prefix}val`]: codeStyle });
    paragraph.children.unshift(new XmlElement(`${this.#prefix}pPr`, {}, [style]));
  }

  #visit(element: XmlElement, inherited: readonly XmlElement[]): void {
    element.children = element.children.flatMap(child => unwrapped(child, this.#prefix));
    const isParagraph = localName(element.name) === 'p';
    const styles = isParagraph ? this.#chain(valueOf(element, 'pPr', 'pStyle')) : inherited;
    const hidden = select(element, 'r').filter(run => this.#isHidden(run, styles));
    this.hasHiddenText ||= hidden.some(run => select(run, 't').length > 0);
    for (const run of hidden) run.children = [];
    // mammoth reads the fallback of alternative content. Both would count a list twice.
    for (const child of element.children)
      if (child instanceof XmlElement && localName(child.name) !== 'Choice') this.#visit(child, styles);
    const [properties] = select(element, 'pPr');
    if (!isParagraph || select(properties, 'rPr', 'del').length > 0) return;
    const isEmpty = element.text.trim() === '';
    if (isEmpty && this.#isHidden(properties, styles)) return;
    this.#markCode(element, styles);
    const [list, level = '0'] = ['numId', 'ilvl'].map(
      name => [element, ...styles].flatMap(one => valueOf(one, 'pPr', 'numPr', name) ?? [])[0],
    );
    const label = list !== undefined && /^\d$/.test(level) ? this.#next(list, Number(level)) : '';
    if (label === '' || isEmpty) return;
    element.children.unshift(runOf(this.#prefix, open + label + close));
  }

  /** Counts one paragraph, and returns its number as displayed. Empty for a bullet. */
  #next(listId: string, level: number): string {
    const list = having(select(this.#numbering, 'num'), 'numId', listId);
    const abstracts = select(this.#numbering, 'abstractNum');
    const named = having(abstracts, 'abstractNumId', valueOf(list, 'abstractNumId'));
    const link = valueOf(named, 'numStyleLink');
    const abstract = link === undefined ? named : abstracts.find(one => valueOf(one, 'styleLink') === link);
    const overrideOf = (at: number) => having(select(list, 'lvlOverride'), 'ilvl', String(at));
    const setting = (at: number, name: string) =>
      valueOf(overrideOf(at), 'lvl', name) ??
      valueOf(having(select(abstract, 'lvl'), 'ilvl', String(at)), name);
    const startOf = (at: number) =>
      Number(valueOf(overrideOf(at), 'startOverride') ?? setting(at, 'start') ?? 1);
    const counters = (this.#counters.get(abstract) ?? []).slice(0, level + 1);
    const [restart] = select(overrideOf(level), 'startOverride');
    const last = restart && !this.#restarted.has(restart) ? undefined : counters[level];
    this.#restarted.add(restart);
    counters[level] = last === undefined ? startOf(level) : last + 1;
    this.#counters.set(abstract, counters);
    if (/bullet|none/.test(setting(level, 'numFmt') ?? '')) return '';
    return (setting(level, 'lvlText') ?? '').replace(/%([1-9])/g, (_, digit: string) => {
      const at = Number(digit) - 1;
      return numeral(counters[at] ?? startOf(at), setting(at, 'numFmt'));
    });
  }
}

/** Markdown numbers only 1., 2., 3. from a start. Other numbers, such as "a)" or "2.1", become text. */
export function withNumbers(html: string): string {
  const lists: { tag: string; next: number }[] = [];
  const marks = new RegExp(`(<[ou]l>)?<li>(?:${open}([^${close}]*)${close})?|</[ou]l>|<[ou]l>`, 'g');
  return html
    .replace(marks, (all, begins: string | undefined, label: string | undefined) => {
      if (all.startsWith('</')) return `</${lists.pop()?.tag ?? 'ul'}>`;
      if (label === undefined) {
        if (all !== '<li>') lists.push({ tag: all.slice(1, 3), next: NaN });
        return all;
      }
      const number = /^\d{1,9}[.)]?$/.test(label) ? parseInt(label, 10) : undefined;
      const [tag, before] = [
        number === undefined ? 'ul' : 'ol',
        begins === undefined ? lists.pop() : undefined,
      ];
      lists.push({ tag, next: (number ?? 0) + 1 });
      const goesOn = before?.tag === tag && (number === undefined || number === before.next);
      const start = goesOn
        ? ''
        : `${before ? `</${before.tag}>` : ''}<${tag} start="${String(number ?? 1)}">`;
      return `${start}<li>${number === undefined ? `${label} ` : ''}`;
    })
    .replaceAll(open, '')
    .replaceAll(close, ' ');
}
