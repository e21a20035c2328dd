/** Helpers for an SVG that any program can read: no style sheets, and only legacy colour syntax. */
const namespace = 'http://www.w3.org/2000/svg';

export function svgElement(
  name: string,
  attributes: Readonly<Record<string, string | number>> = {},
): SVGElement {
  const element = document.createElementNS(namespace, name);
  for (const [attribute, value] of Object.entries(attributes)) element.setAttribute(attribute, String(value));
  return element;
}

const known = new Map<string, string>();
let pixel: CanvasRenderingContext2D | null | undefined;

/**
 * As `#rrggbb`, with the opacity after it where there is one: other programs know neither oklab() nor
 * color-mix().
 */
export function colourOf(colour: string): string {
  const before = known.get(colour);
  if (before !== undefined) return before;
  pixel ??= document.createElement('canvas').getContext('2d', { willReadFrequently: true });
  if (pixel === null) return colour;
  pixel.clearRect(0, 0, 1, 1);
  pixel.fillStyle = colour;
  pixel.fillRect(0, 0, 1, 1);
  const [red = 0, green = 0, blue = 0, alpha = 0] = pixel.getImageData(0, 0, 1, 1).data;
  const parts = alpha === 255 ? [red, green, blue] : [red, green, blue, alpha];
  const hex = alpha === 0 ? 'none' : `#${parts.map(part => part.toString(16).padStart(2, '0')).join('')}`;
  known.set(colour, hex);
  return hex;
}
