/**
 * Converts an animated GIF to an animated PNG, one of the formats that pages show. A canvas would keep only
 * its first frame. Both formats compose frames in the same way, so each frame is re-encoded with exactly the
 * same pixels (PNG, third edition, 11.3.6).
 */
import { concatBytes } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import { imageBytesMax } from '../../base/limits.ts';
import type { Gif, GifFrame } from './gif.ts';

/** Browsers play shorter delays than this as a tenth of a second. */
const delayMin = 2;
const delayUsual = 10;
const disposal = { keep: 0, clear: 1, back: 2 } as const;

/** Undefined: the picture would be too large for a page, or has too many colours. */
export async function gifToPng(gif: Gif): Promise<Uint8Array<ArrayBuffer> | undefined> {
  const colours = coloursOf(gif);
  if (colours === undefined) return undefined;
  const frames = [whole(gif, gif.frames[0] as GifFrame), ...gif.frames.slice(1)];
  const parts = [
    Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a),
    chunk('IHDR', numbers([gif.width, 4], [gif.height, 4], [8, 1], [3, 1], [0, 3])),
    chunk('PLTE', colours.palette),
    // The first colour is transparent.
    chunk('tRNS', Uint8Array.of(0)),
    chunk('acTL', numbers([frames.length, 4], [gif.plays, 4])),
  ];
  let order = 0;
  let length = 0;
  for (const [n, frame] of frames.entries()) {
    const { x, y, width, height, delay } = frame;
    const control = numbers(
      ...[order++, width, height, x, y].map(value => [value, 4] as const),
      [delay < delayMin ? delayUsual : delay, 2],
      [100, 2],
      [disposal[frame.disposal], 1],
      [1, 1],
    );
    const packed = await deflated(linesOf(frame, colours.numberOf));
    parts.push(chunk('fcTL', control));
    parts.push(n === 0 ? chunk('IDAT', packed) : chunk('fdAT', concatBytes(numbers([order++, 4]), packed)));
    length += packed.length;
    if (length > imageBytesMax) return undefined;
  }
  return concatBytes(...parts, chunk('IEND', new Uint8Array()));
}

/**
 * PNG wants the first frame to cover the whole picture; what a GIF leaves out there is transparent.
 */
function whole({ width, height }: Gif, frame: GifFrame): GifFrame {
  if (frame.width === width && frame.height === height) return frame;
  const transparent = 256;
  const pixels = new Uint16Array(width * height).fill(transparent);
  for (let line = 0; line < frame.height; line++)
    pixels.set(
      frame.pixels.subarray(line * frame.width, (line + 1) * frame.width),
      (frame.y + line) * width + frame.x,
    );
  return { ...frame, x: 0, y: 0, width, height, pixels };
}

interface Colours {
  readonly palette: Uint8Array;
  /** For each colour index in a frame, its index in `palette`. */
  readonly numberOf: (frame: GifFrame) => Uint8Array;
}

/** A PNG has one palette for all its frames. Undefined: they have more colours than it holds. */
function coloursOf({ frames }: Gif): Colours | undefined {
  /** By colour; 0 stands for transparent. */
  const known = new Map<number, number>();
  const tables = new Map<Uint8Array, Uint8Array>();
  for (const { palette, pixels, transparent } of frames) {
    const table = tables.get(palette) ?? new Uint8Array(257);
    tables.set(palette, table);
    const used = new Uint8Array(257);
    for (const pixel of pixels) used[pixel] = 1;
    for (let n = 0; n < 256; n++) {
      if (used[n] === 0 || n === transparent || table[n] !== 0) continue;
      const [red = 0, green = 0, blue = 0] = palette.subarray(3 * n, 3 * n + 3);
      const colour = (red << 16) | (green << 8) | blue;
      const number = known.get(colour) ?? known.size + 1;
      if (number > 255) return undefined;
      known.set(colour, number);
      table[n] = number;
    }
  }
  const palette = new Uint8Array(3 * (known.size + 1));
  for (const [colour, n] of known) palette.set([colour >> 16, (colour >> 8) & 255, colour & 255], 3 * n);
  return {
    palette,
    numberOf: frame => {
      const table = new Uint8Array(tables.get(frame.palette) ?? new Uint8Array(257));
      if (frame.transparent !== undefined) table[frame.transparent] = 0;
      return table;
    },
  };
}

/** Each line begins with a byte that says that it is not filtered. */
function linesOf(frame: GifFrame, numberOf: Colours['numberOf']): Uint8Array<ArrayBuffer> {
  const { width, height, pixels } = frame;
  const numbersOf = numberOf(frame);
  const lines = new Uint8Array((width + 1) * height);
  for (let y = 0, at = 0; y < height; y++)
    for (let x = 0; x < width; x++) lines[y * (width + 1) + 1 + x] = numbersOf[pixels[at++] ?? 256] ?? 0;
  return lines;
}

async function deflated(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  const stream = new Blob([bytes]).stream().pipeThrough(new CompressionStream('deflate'));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

/** Each value comes with its length in bytes. */
function numbers(...values: readonly (readonly [value: number, length: number])[]): Uint8Array {
  return Uint8Array.from(
    values.flatMap(([value, length]) =>
      Array.from({ length }, (_, n) => Math.floor(value / 256 ** (length - 1 - n)) & 255),
    ),
  );
}

function chunk(name: string, data: Uint8Array): Uint8Array {
  const named = concatBytes(
    Uint8Array.from(name, letter => letter.charCodeAt(0)),
    data,
  );
  return concatBytes(numbers([data.length, 4]), named, numbers([crc32(named), 4]));
}
