/**
 * Converts what an element shows to SVG: backgrounds, borders and rings as shapes, text at its position, and
 * pictures with their colours inlined. It is enough for the Lab's own components, and no general renderer.
 * (Only browsers show an SVG with the page itself in a `foreignObject`.)
 */
import { colourOf, svgElement } from './svg-elements.ts';

/** The style properties that are copied from a drawn shape. */
const painted = [
  ...['fill', 'stroke', 'stroke-width', 'stroke-dasharray', 'stroke-linecap', 'stroke-linejoin'],
  ...['opacity', 'paint-order', 'text-anchor', 'font-family', 'font-size', 'font-weight'],
] as const;
const colours: ReadonlySet<string> = new Set(['fill', 'stroke']);
const haloPx = 4;
const marginPx = 12;

export function svgOf(element: HTMLElement, ground: string): SVGElement {
  const box = element.getBoundingClientRect();
  const [left, top] = [box.left - marginPx, box.top - marginPx];
  const [width, height] = [box.width + 2 * marginPx, box.height + 2 * marginPx];
  const svg = svgElement('svg', { width, height, viewBox: `0 0 ${String(width)} ${String(height)}` });
  svg.append(svgElement('rect', { width, height, fill: colourOf(ground) }));
  const copy = svgElement('g', { transform: `translate(${String(-left)} ${String(-top)})` });
  svg.append(copy);
  new Copy(copy, colourOf(ground)).add(element, undefined);
  return svg;
}

type Box = Pick<DOMRect, 'left' | 'top' | 'right' | 'bottom'>;
const within = (box: Box | undefined, x: number, y: number): boolean =>
  box === undefined || (x >= box.left && x <= box.right && y >= box.top && y <= box.bottom);

class Copy {
  readonly #into: SVGElement;
  readonly #ground: string;
  readonly #measure = document.createElement('canvas').getContext('2d');

  constructor(into: SVGElement, ground: string) {
    this.#into = into;
    this.#ground = ground;
  }

  /** `seen`: what lies outside is cut off. */
  add(node: Node, seen: Box | undefined): void {
    if (node instanceof Text) {
      this.#text(node, seen);
      return;
    }
    if (!(node instanceof HTMLElement || node instanceof SVGSVGElement)) return;
    const style = getComputedStyle(node);
    // Text for screen readers only has almost no size.
    const box = node.getBoundingClientRect();
    const isHidden =
      style.display === 'none' ||
      style.visibility === 'hidden' ||
      style.opacity === '0' ||
      style.clipPath === 'inset(50%)';
    if (isHidden) return;
    if (node instanceof SVGSVGElement) {
      this.#picture(node, box);
      return;
    }
    this.#box(box, style);
    const inside = style.overflow === 'visible' ? seen : box;
    const children =
      node instanceof HTMLSlotElement ? node.assignedNodes() : (node.shadowRoot ?? node).childNodes;
    for (const child of children) this.add(child, inside);
  }

  // ── Backgrounds and borders ────────────────────────────────────────────────────────────────────

  #box({ left, top, width, height }: DOMRect, style: CSSStyleDeclaration): void {
    const radius = style.borderTopLeftRadius.endsWith('%')
      ? (Math.min(width, height) * Number.parseFloat(style.borderTopLeftRadius)) / 100
      : Number.parseFloat(style.borderTopLeftRadius);
    const shape = (by: number, attributes: Readonly<Record<string, string | number>>): void => {
      const size = { x: left - by, y: top - by, width: width + 2 * by, height: height + 2 * by };
      if (size.width > 0 && size.height > 0)
        this.#into.append(svgElement('rect', { ...size, rx: Math.max(0, radius + by), ...attributes }));
    };
    const rings = ringsOf(style.boxShadow);
    for (const { colour, spreadPx, isInset } of rings.toReversed())
      if (!isInset) shape(spreadPx, { fill: colourOf(colour) });
    const ground = colourOf(style.backgroundColor);
    if (ground !== 'none') shape(0, { fill: ground });
    for (const { colour, spreadPx, isInset } of rings)
      if (isInset) shape(-spreadPx / 2, { fill: 'none', stroke: colourOf(colour), 'stroke-width': spreadPx });
    this.#borders({ left, top, width, height }, style, (px, attributes) => shape(-px / 2, attributes));
  }
  #borders(
    { left, top, width, height }: Pick<DOMRect, 'left' | 'top' | 'width' | 'height'>,
    style: CSSStyleDeclaration,
    around: (px: number, attributes: Readonly<Record<string, string | number>>) => void,
  ): void {
    const sides = (['Top', 'Right', 'Bottom', 'Left'] as const).map(side => ({
      px: style[`border${side}Style`] === 'none' ? 0 : Number.parseFloat(style[`border${side}Width`]),
      attributes: {
        stroke: colourOf(style[`border${side}Color`]),
        ...(style[`border${side}Style`] === 'dashed' ? { 'stroke-dasharray': '4 3' } : {}),
      },
    }));
    const [first] = sides;
    if (first !== undefined && first.px > 0 && sides.every(({ px }) => px === first.px)) {
      around(first.px, { fill: 'none', 'stroke-width': first.px, ...first.attributes });
      return;
    }
    const [right, bottom] = [left + width, top + height];
    const ends = [
      [left, top, right, top],
      [right, top, right, bottom],
      [left, bottom, right, bottom],
      [left, top, left, bottom],
    ] as const;
    for (const [n, { px, attributes }] of sides.entries()) {
      const [x1, y1, x2, y2] = ends[n as 0 | 1 | 2 | 3];
      if (px > 0)
        this.#into.append(svgElement('line', { x1, y1, x2, y2, 'stroke-width': px, ...attributes }));
    }
  }

  // ── Text ───────────────────────────────────────────────────────────────────────────────────────

  #text(text: Text, seen: Box | undefined): void {
    const parent = text.parentElement ?? (text.getRootNode() as ShadowRoot).host;
    if (text.data.trim() === '') return;
    const style = getComputedStyle(parent);
    for (const { words, left, top, width } of linesOf(text)) {
      const size = Number.parseFloat(style.fontSize);
      if (words.trim() === '' || !within(seen, left + 1, top + size / 2)) continue;
      const isHaloed = style.textShadow !== 'none';
      const line = svgElement('text', {
        ...{ x: left, y: top + this.#ascentOf(style), fill: colourOf(style.color) },
        ...{ 'font-family': style.fontFamily, 'font-size': size, 'font-weight': style.fontWeight },
        ...(style.fontStyle === 'normal' ? {} : { 'font-style': style.fontStyle }),
        // A program without the typeface uses another: the text still fits its width.
        ...{ textLength: width, lengthAdjust: 'spacingAndGlyphs' },
        ...(isHaloed ? { stroke: this.#ground, 'stroke-width': haloPx, 'paint-order': 'stroke' } : {}),
      });
      line.textContent = words;
      this.#into.append(line);
    }
  }
  #ascentOf({ fontStyle, fontWeight, fontSize, fontFamily }: CSSStyleDeclaration): number {
    if (this.#measure === null) return Number.parseFloat(fontSize);
    // `font` itself is empty where the style has more than it can express.
    this.#measure.font = `${fontStyle} ${fontWeight} ${fontSize} ${fontFamily}`;
    return this.#measure.measureText('x').fontBoundingBoxAscent;
  }

  // ── Pictures ───────────────────────────────────────────────────────────────────────────────────

  #picture(svg: SVGSVGElement, { left, top, width, height }: DOMRect): void {
    const copy = svg.cloneNode(true) as SVGSVGElement;
    const drawn = svg.querySelectorAll<SVGElement>('*');
    for (const [n, element] of copy.querySelectorAll<SVGElement>('*').entries()) {
      const style = getComputedStyle(drawn[n] as SVGElement);
      element.removeAttribute('class');
      for (const name of painted) {
        const value = style.getPropertyValue(name);
        element.setAttribute(name, colours.has(name) && value !== 'none' ? colourOf(value) : value);
      }
    }
    for (const { name } of [...copy.attributes]) if (name !== 'viewBox') copy.removeAttribute(name);
    for (const [name, value] of Object.entries({ x: left, y: top, width, height }))
      copy.setAttribute(name, String(value));
    this.#into.append(copy);
  }
}

interface Line {
  words: string;
  readonly left: number;
  readonly top: number;
  width: number;
}
/** The lines as the browser has broken them, without the spaces around. */
function linesOf(text: Text): readonly Line[] {
  const range = document.createRange();
  const lines: Line[] = [];
  for (let at = 0; at < text.data.length; at++) {
    range.setStart(text, at);
    range.setEnd(text, at + 1);
    const [letter] = range.getClientRects();
    if (letter === undefined || letter.width === 0) continue;
    const isSpace = text.data.charAt(at).trim() === '';
    const last = lines.at(-1);
    if (last === undefined || Math.abs(last.top - letter.top) > 2) {
      if (isSpace) continue;
      lines.push({ words: text.data.charAt(at), left: letter.left, top: letter.top, width: letter.width });
    } else {
      last.words += text.data.charAt(at);
      if (!isSpace) last.width = letter.right - last.left;
    }
  }
  return lines.map(line => ({ ...line, words: line.words.trimEnd() }));
}

interface Ring {
  readonly colour: string;
  readonly spreadPx: number;
  readonly isInset: boolean;
}
/** Shadows that are not blurred, which we draw rings with: the first lies on top. */
function ringsOf(shadow: string): readonly Ring[] {
  const ring = /((?:[a-z-]+\([^)]*\))|#\w+)\s+0px 0px 0px ([\d.]+)px( inset)?/g;
  return [...shadow.matchAll(ring)].map(([, colour = '', spread, inset]) => ({
    colour,
    spreadPx: Number(spread),
    isInset: inset !== undefined,
  }));
}
