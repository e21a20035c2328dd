/**
 * Converts an animated GIF that is too large to keep losslessly to an animated WebP (RFC 9649, 2.7.1):
 * smaller, and with fewer frames if need be. Browsers encode only still WebP images, so the frames are
 * assembled here.
 */
import { concatBytes } from '../../base/bytes.ts';
import { imageBytesMax } from '../../base/limits.ts';
import type { Gif, GifFrame } from './gif.ts';

/** Wider than this, an animation of a few seconds would lose more by its quality than it gains. */
const edgeMax = 640;
/** Narrower than this, nobody sees what happens. */
const edgeMin = 160;
const quality = 0.6;
/** A jerky animation still shows what happens; with fewer frames it is a row of pictures. */
const frameMsMax = 400;
const headerBytes = 64;

/** Undefined: this browser writes no WebP, or nothing of the animation could be seen. */
export async function gifToWebp(gif: Gif): Promise<Uint8Array<ArrayBuffer> | undefined> {
  const frameMs = gif.frames.reduce((sum, frame) => sum + durationOf(frame), 0) / gif.frames.length;
  const size = Math.max(gif.width, gif.height);
  for (let step = 1; step === 1 || frameMs * step <= frameMsMax; step *= 2)
    for (let edge = Math.min(edgeMax, size); edge >= Math.min(edgeMin, size);) {
      const film = await filmed(gif, edge, step);
      if (film === undefined || film.bytes !== undefined) return film?.bytes;
      edge = Math.floor(edge * Math.min(0.9, 0.95 * Math.sqrt(imageBytesMax / film.length)));
    }
  return undefined;
}

/** As browsers play it: in milliseconds. */
const durationOf = ({ delay }: GifFrame): number => 10 * (delay < 2 ? 10 : delay);

interface Film {
  /** In bytes; an estimate if it is too large. */
  readonly length: number;
  readonly bytes?: Uint8Array<ArrayBuffer>;
}

/** Every `step`th frame, `edge` pixels long. */
async function filmed(gif: Gif, edge: number, step: number): Promise<Film | undefined> {
  const scale = Math.min(1, edge / Math.max(gif.width, gif.height));
  const small = new OffscreenCanvas(
    Math.max(1, Math.round(gif.width * scale)),
    Math.max(1, Math.round(gif.height * scale)),
  );
  const context = small.getContext('2d');
  if (context === null) return undefined;
  context.imageSmoothingQuality = 'high';
  const frames: Uint8Array[] = [];
  let length = headerBytes;
  for (const { canvas, n } of drawn(gif)) {
    if (n % step !== 0) continue;
    context.clearRect(0, 0, small.width, small.height);
    context.drawImage(canvas, 0, 0, small.width, small.height);
    const blob = await small.convertToBlob({ type: 'image/webp', quality });
    if (blob.type !== 'image/webp') return undefined;
    const durationMs = gif.frames.slice(n, n + step).reduce((sum, frame) => sum + durationOf(frame), 0);
    const frame = frameOf(new Uint8Array(await blob.arrayBuffer()), small, durationMs);
    frames.push(frame);
    length += frame.length;
    // The rest will be about as large.
    if (length > imageBytesMax) return { length: length * Math.max(1, gif.frames.length / (n + step)) };
  }
  const flags = 0x12;
  const body = concatBytes(
    chunk('VP8X', numbers([flags, 4], [small.width - 1, 3], [small.height - 1, 3])),
    chunk('ANIM', numbers([0, 4], [gif.plays, 2])),
    ...frames,
  );
  const bytes = concatBytes(letters('RIFF'), numbers([body.length + 4, 4]), letters('WEBP'), body);
  return { length: bytes.length, bytes };
}

/** The whole picture after each frame (GIF89a, 23). */
function* drawn({ width, height, frames }: Gif): Generator<{ canvas: OffscreenCanvas; n: number }> {
  const canvas = new OffscreenCanvas(width, height);
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null) return;
  for (const [n, frame] of frames.entries()) {
    const { x, y, disposal } = frame;
    const before = disposal === 'back' ? context.getImageData(x, y, frame.width, frame.height) : undefined;
    const image = context.getImageData(x, y, frame.width, frame.height);
    const dots = new DataView(image.data.buffer);
    for (let at = 0; at < frame.pixels.length; at++) {
      const pixel = frame.pixels[at] ?? 0;
      if (pixel === frame.transparent) continue;
      const [red = 0, green = 0, blue = 0] = frame.palette.subarray(3 * pixel, 3 * pixel + 3);
      dots.setUint32(4 * at, red * 2 ** 24 + (green << 16) + (blue << 8) + 255);
    }
    context.putImageData(image, x, y);
    yield { canvas, n };
    if (disposal === 'clear') context.clearRect(x, y, frame.width, frame.height);
    if (before !== undefined) context.putImageData(before, x, y);
  }
}

/** A picture of its own as one frame, which replaces the one before it. */
function frameOf(webp: Uint8Array, { width, height }: OffscreenCanvas, durationMs: number): Uint8Array {
  const view = new DataView(webp.buffer, webp.byteOffset);
  const parts: Uint8Array[] = [];
  for (let at = 12; at + 8 <= webp.length;) {
    const name = String.fromCharCode(...webp.subarray(at, at + 4));
    const size = view.getUint32(at + 4, true);
    const end = at + 8 + size + (size % 2);
    if (/^(?:ALPH|VP8 |VP8L)$/.test(name)) parts.push(webp.subarray(at, end));
    at = end;
  }
  const noBlending = 2;
  const head = numbers([0, 6], [width - 1, 3], [height - 1, 3], [durationMs, 3], [noBlending, 1]);
  return chunk('ANMF', concatBytes(head, ...parts));
}

const letters = (text: string): Uint8Array => Uint8Array.from(text, letter => letter.charCodeAt(0));

/** Each value comes with its length in bytes; the lowest byte is first. */
const numbers = (...values: readonly (readonly [value: number, length: number])[]): Uint8Array =>
  Uint8Array.from(
    values.flatMap(([value, length]) => Array.from({ length }, (_, n) => Math.floor(value / 256 ** n) & 255)),
  );

const chunk = (name: string, data: Uint8Array): Uint8Array =>
  concatBytes(letters(name), numbers([data.length, 4]), data, new Uint8Array(data.length % 2));
