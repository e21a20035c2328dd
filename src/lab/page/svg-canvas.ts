/**
 * A canvas that writes SVG: the part of `CanvasRenderingContext2D` that the space-time diagram uses. What is
 * missing throws at once, and a test draws a whole diagram.
 */
import { colourOf, svgElement } from './svg-elements.ts';

interface Pen {
  fillStyle: string;
  strokeStyle: string;
  lineWidth: number;
  globalAlpha: number;
  font: string;
  textAlign: 'left' | 'center';
  dash: readonly number[];
  /** What is drawn goes in here. */
  into: SVGElement;
}

const anchors = { left: 'start', center: 'middle' } as const;
/** From the middle of a line of text to its baseline, in heights of its letters. */
const middleToBaseline = 0.34;

export class SvgCanvas {
  readonly canvas: { readonly width: number; readonly height: number };
  readonly svg: SVGElement;
  lineJoin = 'round';
  textBaseline = 'middle';
  #pen: Pen;
  readonly #saved: Pen[] = [];
  readonly #measure = document.createElement('canvas').getContext('2d');
  #path = '';
  #clips = 0;

  constructor(width: number, height: number) {
    this.canvas = { width, height };
    this.svg = svgElement('svg', { width, height, viewBox: `0 0 ${String(width)} ${String(height)}` });
    this.#pen = {
      ...{ fillStyle: '#000', strokeStyle: '#000', lineWidth: 1, globalAlpha: 1 },
      ...{ font: '10px sans-serif', textAlign: 'left', dash: [], into: this.svg },
    };
  }

  // ── The pen ────────────────────────────────────────────────────────────────────────────────────

  get fillStyle(): string {
    return this.#pen.fillStyle;
  }
  set fillStyle(colour: string) {
    this.#pen.fillStyle = colour;
  }
  get strokeStyle(): string {
    return this.#pen.strokeStyle;
  }
  set strokeStyle(colour: string) {
    this.#pen.strokeStyle = colour;
  }
  get lineWidth(): number {
    return this.#pen.lineWidth;
  }
  set lineWidth(px: number) {
    this.#pen.lineWidth = px;
  }
  get globalAlpha(): number {
    return this.#pen.globalAlpha;
  }
  set globalAlpha(share: number) {
    this.#pen.globalAlpha = share;
  }
  set font(font: string) {
    this.#pen.font = font;
  }
  set textAlign(side: 'left' | 'center') {
    this.#pen.textAlign = side;
  }
  setLineDash(dash: readonly number[]): void {
    this.#pen.dash = dash;
  }
  save(): void {
    this.#saved.push({ ...this.#pen });
  }
  restore(): void {
    this.#pen = this.#saved.pop() ?? this.#pen;
  }
  /** Nothing to do: the scale is 1, and the canvas is empty. */
  setTransform(): void {
    this.#path = '';
  }
  clearRect(): void {
    this.svg.replaceChildren();
  }

  // ── Paths ──────────────────────────────────────────────────────────────────────────────────────

  beginPath(): void {
    this.#path = '';
  }
  moveTo(x: number, y: number): void {
    this.#path += `M${near(x)} ${near(y)}`;
  }
  lineTo(x: number, y: number): void {
    this.#path += `L${near(x)} ${near(y)}`;
  }
  /** Only whole circles. */
  arc(x: number, y: number, radius: number): void {
    const [r, d] = [near(radius), near(2 * radius)];
    this.#path += `M${near(x - radius)} ${near(y)}a${r} ${r} 0 1 0 ${d} 0a${r} ${r} 0 1 0 -${d} 0`;
  }
  rect(x: number, y: number, width: number, height: number): void {
    this.#path += `M${near(x)} ${near(y)}h${near(width)}v${near(height)}h${near(-width)}z`;
  }
  roundRect(x: number, y: number, width: number, height: number, radius: number): void {
    const r = Math.min(radius, width / 2, height / 2);
    const [across, down, corner] = [
      near(width - 2 * r),
      near(height - 2 * r),
      `a${near(r)} ${near(r)} 0 0 1`,
    ];
    this.#path +=
      `M${near(x + r)} ${near(y)}h${across}${corner} ${near(r)} ${near(r)}v${down}${corner} ${near(-r)} ${near(r)}` +
      `h-${across}${corner} ${near(-r)} ${near(-r)}v-${down}${corner} ${near(r)} ${near(-r)}z`;
  }
  clip(): void {
    const id = `clip-${String(this.#clips++)}`;
    const clip = svgElement('clipPath', { id });
    clip.append(svgElement('path', { d: this.#path }));
    const inside = svgElement('g', { 'clip-path': `url(#${id})` });
    this.#pen.into.append(clip, inside);
    this.#pen.into = inside;
  }
  fill(): void {
    this.#draw('path', { d: this.#path, ...this.#filled() });
  }
  stroke(): void {
    if (this.#path !== '') this.#draw('path', { d: this.#path, fill: 'none', ...this.#stroked() });
  }
  fillRect(x: number, y: number, width: number, height: number): void {
    this.#draw('rect', {
      x: near(x),
      y: near(y),
      width: near(width),
      height: near(height),
      ...this.#filled(),
    });
  }

  // ── Text ───────────────────────────────────────────────────────────────────────────────────────

  measureText(text: string): { readonly width: number } {
    if (this.#measure === null) return { width: 0 };
    this.#measure.font = this.#pen.font;
    return this.#measure.measureText(text);
  }
  fillText(text: string, x: number, y: number): void {
    this.#write(text, x, y, this.#filled());
  }
  strokeText(text: string, x: number, y: number): void {
    this.#write(text, x, y, { fill: 'none', ...this.#stroked(), 'stroke-linejoin': 'round' });
  }
  #write(text: string, x: number, y: number, how: Readonly<Record<string, string | number>>): void {
    const [, weight = '400', size = '10', family = 'sans-serif'] =
      /^(\d+) ([\d.]+)px (.+)$/.exec(this.#pen.font) ?? [];
    this.#draw('text', {
      ...{
        x: near(x),
        y: near(y + middleToBaseline * Number(size)),
        'text-anchor': anchors[this.#pen.textAlign],
      },
      ...{ 'font-family': family, 'font-size': size, 'font-weight': weight },
      ...how,
    }).textContent = text;
  }

  #filled(): Readonly<Record<string, string | number>> {
    const { fillStyle, globalAlpha } = this.#pen;
    return { fill: colourOf(fillStyle), ...(globalAlpha === 1 ? {} : { opacity: near(globalAlpha) }) };
  }
  #stroked(): Readonly<Record<string, string | number>> {
    const { strokeStyle, lineWidth, dash, globalAlpha } = this.#pen;
    return {
      ...{ stroke: colourOf(strokeStyle), 'stroke-width': near(lineWidth) },
      ...(dash.length === 0 ? {} : { 'stroke-dasharray': dash.join(' ') }),
      ...(globalAlpha === 1 ? {} : { opacity: near(globalAlpha) }),
    };
  }
  #draw(name: string, attributes: Readonly<Record<string, string | number>>): SVGElement {
    const drawn = svgElement(name, attributes);
    this.#pen.into.append(drawn);
    return drawn;
  }
}

/** A hundredth of a pixel is enough. */
const near = (value: number): number => Math.round(100 * value) / 100;
