/** What both themes promise: all text can be read, on every ground, and under a pointer too. */
import { beforeAll, describe, expect, test } from 'vitest';
import './tokens.css';

const inks = ['ink', 'ink-2', 'ink-3', 'thread', 'thread-strong', 'safe', 'waiting', 'broken'];
const peers = Array.from({ length: 12 }, (_, at) => `peer-${String(at + 1)}`);
/** The last two are the colours of a ground under the pointer, and of a chosen item. */
const grounds = ['paper', 'sheet', 'shade', 'line-soft', 'thread-soft'];

const pairs: readonly (readonly [ink: string, ground: string])[] = [
  ...inks.flatMap(ink => grounds.map(ground => [ink, ground] as const)),
  ['ink', 'selection'],
  ['ink', 'broken-soft'],
  ['broken', 'broken-soft'],
  ['on-thread', 'thread'],
  ...peers.flatMap(peer => [[peer, 'paper'] as const, ['on-peer', peer] as const]),
];

let context: CanvasRenderingContext2D;
beforeAll(() => {
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [1, 1];
  context = canvas.getContext('2d', { willReadFrequently: true })!;
});

/** The relative luminance of a token in the current scheme, as WCAG 2.2 defines it. */
function luminanceOf(token: string): number {
  document.body.style.color = `var(--${token})`;
  context.fillStyle = getComputedStyle(document.body).color;
  context.fillRect(0, 0, 1, 1);
  const [red = 0, green = 0, blue = 0] = [...context.getImageData(0, 0, 1, 1).data].map(value => {
    const part = value / 255;
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

describe.each(['light', 'dark'])('%s', scheme => {
  test('every text colour has 4.5:1 contrast with its background', () => {
    document.documentElement.dataset.theme = scheme;
    const faint = pairs.flatMap(([ink, ground]) => {
      const [darker = 0, lighter = 0] = [luminanceOf(ink), luminanceOf(ground)].sort((a, b) => a - b);
      const contrast = (lighter + 0.05) / (darker + 0.05);
      return contrast >= 4.5 ? [] : [`${ink} on ${ground}: ${contrast.toFixed(2)}`];
    });
    delete document.documentElement.dataset.theme;
    document.body.style.removeProperty('color');
    expect(faint).toEqual([]);
  });
});
