/** Saves the Lab's pictures as files, for slides and papers. */
import { startDownload } from '../../ui/download.ts';
import type { LabLoom } from '../../recording/diagram/lab-loom.ts';
import { DiagramPicture } from '../../recording/diagram/diagram-picture.ts';
import { EverySlant } from '../../recording/diagram/slants.ts';
import { SvgCanvas } from './svg-canvas.ts';
import { colourOf, svgElement } from './svg-elements.ts';
import { svgOf } from './svg-of-element.ts';

/** With its own background: on a white slide the colours of the dark scheme would be lost. */
export function pictureOf(part: HTMLElement): string {
  const ground = groundOf(part);
  const svg = isDiagram(part) ? ofDiagram(part, ground) : svgOf(part, ground);
  return new XMLSerializer().serializeToString(svg);
}

/** The background colour behind the element. */
function groundOf(part: HTMLElement): string {
  const colour = getComputedStyle(part).backgroundColor;
  if (colourOf(colour) !== 'none') return colour;
  const root = part.getRootNode();
  const around = part.parentElement ?? (root instanceof ShadowRoot ? (root.host as HTMLElement) : undefined);
  return around === undefined ? 'white' : groundOf(around);
}

const isDiagram = (part: HTMLElement): part is LabLoom => part.localName === 'lab-loom';

function ofDiagram(diagram: LabLoom, ground: string): SVGElement {
  const { width, height } = diagram.getBoundingClientRect();
  const canvas = new SvgCanvas(width, height);
  diagram.drawOn(canvas as unknown as CanvasRenderingContext2D, new DiagramPicture(new EverySlant()));
  canvas.svg.prepend(svgElement('rect', { width, height, fill: colourOf(ground) }));
  return canvas.svg;
}

export function savePicture(part: HTMLElement, name: string): void {
  startDownload(`${name}.svg`, new Blob([pictureOf(part)], { type: 'image/svg+xml' }));
}
