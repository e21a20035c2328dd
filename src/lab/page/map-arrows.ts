/** The messages that a scene highlights, as labelled arrows on the map. */
import { svg, type TemplateResult } from 'lit';
import type { Message } from '../../recording/recording.ts';
import { between, distance, type Point, type Size } from '../../recording/diagram/geometry.ts';
import { hueClass } from '../../base/hue-class.ts';
import { haveRoom, type PlacedDevice } from './map-layout.ts';

/** From a device's centre to where an arrow may touch it. */
const discPx = 36;
/** The two directions of a link are drawn this far from it, on either side. */
const lanePx = 7;
/** Where along its arrow a label may be, the best position first. */
const labelShares = [0.5, 0.3, 0.7];

/** Where a message can be clicked. */
export interface MessageTarget extends Point {
  readonly message: Message;
  readonly width: number;
}

/** Of several messages from one device to another, the last is drawn. */
export function arrowsOf(
  messages: readonly Message[],
  positions: readonly PlacedDevice[],
  size: Size,
): { readonly shapes: readonly TemplateResult[]; readonly targets: readonly MessageTarget[] } {
  const last = new Map(messages.map(message => [`${String(message.from)} ${String(message.to)}`, message]));
  const arrows = [...last.values()].flatMap(message => {
    const [a, b] = [positions[message.from], positions[message.to]];
    if (a === undefined || b === undefined || distance(a, b) < 2 * discPx) return [];
    const length = distance(a, b);
    const aside = { x: (b.y - a.y) / length, y: (a.x - b.x) / length };
    const at = (share: number, awayPx = lanePx): Point => {
      const { x, y } = between(a, b, share);
      return { x: x + aside.x * awayPx, y: y + aside.y * awayPx };
    };
    const degrees = (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI;
    return {
      message,
      at,
      aside,
      degrees,
      from: at(discPx / length),
      to: at(message.isLost ? 0.5 : 1 - discPx / length),
    };
  });
  const labels: (Point & { readonly text: string })[] = [];
  const texts: TemplateResult[] = [];
  const targets: MessageTarget[] = [];
  const lines = arrows.map(({ message, at, aside, degrees, from, to }) => {
    const { from: device, isLost, words: text } = message;
    // On its own side of the link if there is room, and otherwise across it.
    const label = [1, -1]
      .flatMap(side =>
        labelShares.map(share => ({ side, ...at(isLost ? 0.8 * share : share, lanePx + side * 9) })),
      )
      .map(({ side, x, y }) => ({
        x: x - 3 * text.length * (1 - Math.max(-1, Math.min(1, 2.5 * side * aside.x))),
        y: y + 4,
        text,
      }))
      .find(one => haveRoom([...labels, one], positions, size).at(-1) === true);
    const isRepeat = isLost && labels.some(one => one.text === text);
    if (label !== undefined && !isRepeat) {
      labels.push(label);
      targets.push({ message, x: label.x + 3 * text.length, y: label.y - 4, width: 6 * text.length });
      texts.push(
        svg`<g class="said ${isLost ? 'lost' : ''}"><text x=${label.x} y=${label.y}>${text}</text></g>`,
      );
    } else targets.push({ message, ...between(from, to, 0.75), width: 0 });
    return svg`<g class="arrow ${hueClass(device + 1)} ${isLost ? 'lost' : ''}">
      <line x1=${from.x} y1=${from.y} x2=${to.x} y2=${to.y}/>
      <path d=${isLost ? 'M-4 -4l8 8m0 -8l-8 8' : 'M-8 -4l8 4l-8 4'} transform="translate(${to.x} ${to.y}) rotate(${isLost ? 0 : degrees})"/>
    </g>`;
  });
  // No arrow crosses a label.
  return { shapes: [...lines, ...texts], targets };
}
