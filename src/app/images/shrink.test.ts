import { afterEach, describe, expect, test, vi } from 'vitest';
import { concatBytes, utf8 } from '../../base/bytes.ts';
import { imageBytesMax, imageEdgeMax } from '../../base/limits.ts';
import { imageInfo, isLong } from './image-info.ts';
import { fitImage } from './fit-image.ts';
import type { ImageStore } from './image-store.ts';
import { shrink } from './shrink.ts';
import { storePicture } from './store-picture.ts';

type Draw = (context: CanvasRenderingContext2D, width: number, height: number) => void;

async function drawn(
  type: string,
  width: number,
  height: number,
  draw: Draw,
): Promise<Uint8Array<ArrayBuffer>> {
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [width, height];
  draw(canvas.getContext('2d')!, width, height);
  const blob = await new Promise<Blob | null>(resolve => canvas.toBlob(resolve, type));
  expect(blob!.type).toBe(type);
  return new Uint8Array(await blob!.arrayBuffer());
}
const noise: Draw = (context, width, height) => {
  const data = context.createImageData(width, height);
  for (let i = 0; i < data.data.length; i += 65_536)
    crypto.getRandomValues(data.data.subarray(i, i + 65_536));
  for (let i = 3; i < data.data.length; i += 4) data.data[i] = 255;
  context.putImageData(data, 0, 0);
};
const withHole: Draw = (context, width, height) => {
  noise(context, width, height);
  context.clearRect(0, 0, width / 2, height);
};
/** The left half red, the right half blue. */
const halves: Draw = (context, width, height) => {
  context.fillStyle = 'red';
  context.fillRect(0, 0, width / 2, height);
  context.fillStyle = 'blue';
  context.fillRect(width / 2, 0, width / 2, height);
};

const shrunk = async (bytes: Uint8Array<ArrayBuffer>, type = '', work: typeof fitImage = shrink) => {
  const result = await work(new Blob([bytes], { type }));
  if (result?.ok !== true) throw new Error(result?.reason);
  const infos = result.parts.map(part => {
    const info = imageInfo(part)!;
    // Every version of the app shows such a picture.
    expect(part.length).toBeLessThanOrEqual(imageBytesMax);
    expect(Math.max(info.width, info.height)).toBeLessThanOrEqual(imageEdgeMax);
    return info;
  });
  return { ...result, bytes: result.parts[0]!, info: infos[0]!, infos };
};
/** On this page and not in a Worker, where a test can change what the browser does. */
const here = (bytes: Uint8Array<ArrayBuffer>) => shrunk(bytes, '', fitImage);
/** The pixel at a position, which is given as fractions of the whole. */
async function dotAt(bytes: Uint8Array<ArrayBuffer>, x: number, y: number): Promise<number[]> {
  const bitmap = await createImageBitmap(new Blob([bytes]));
  const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext('2d')!;
  context.drawImage(bitmap, 0, 0);
  return [...context.getImageData(x * bitmap.width, y * bitmap.height, 1, 1).data];
}

/** Like every Safari: a canvas that is asked for WebP silently writes PNG. */
function withoutWebp(): void {
  const { convertToBlob } = OffscreenCanvas.prototype;
  vi.spyOn(OffscreenCanvas.prototype, 'convertToBlob').mockImplementation(function (
    this: OffscreenCanvas,
    options,
  ) {
    return convertToBlob.call(this, options?.type === 'image/webp' ? { type: 'image/png' } : options);
  });
}
afterEach(() => {
  vi.restoreAllMocks();
});

test(
  'a picture gets small enough whatever it is, and an undecodable one is detected',
  { tags: 'slow' },
  async () => {
    await shrunk(await drawn('image/png', 1400, 1400, noise));
    expect(await shrink(new Blob(['no picture']))).toEqual({ ok: false, reason: 'unreadable' });
    expect(await shrink(new Blob(['ftypheic'], { type: 'image/heic' }))).toMatchObject({ ok: false });
  },
);

test('a small image is kept byte for byte', async () => {
  const icon = await drawn('image/png', 20, 30, halves);
  expect((await shrunk(icon)).bytes).toEqual(icon);
});

test.each([
  ['a long screenshot', 1080, 4500, 800],
  ['a wide plan', 9000, 1000, 400],
  ['a photograph', 4000, 3000, 1200],
])('%s keeps a shorter side that can be read', { tags: 'rest' }, async (_name, width, height, least) => {
  const { info } = await shrunk(await drawn('image/png', width, height, halves));
  expect(Math.min(info.width, info.height)).toBeGreaterThanOrEqual(least);
  expect(info.width / info.height).toBeCloseTo(width / height, 1);
});

test.each([8000, 20_000])(
  'a picture of 1080 × %i is split into legible parts, and nothing is missing',
  { tags: 'slow' },
  async whole => {
    const rows: Draw = (context, width, height) => {
      for (let n = 0; n < 20; n++) {
        context.fillStyle = `rgb(${String(n * 12)} 0 0)`;
        context.fillRect(0, (n * height) / 20, width, height / 20);
      }
    };
    const { parts, infos } = await shrunk(await drawn('image/png', 1080, whole, rows));
    expect(infos.every(info => info.width >= 640 && isLong(info))).toBe(true);
    const { width } = infos[0]!;
    const height = infos.reduce((sum, info) => sum + info.height, 0);
    expect(height / width).toBeCloseTo(whole / 1080, 1);
    expect((await dotAt(parts[0]!, 0.5, 0.01))[0]).toBeLessThan(10);
    expect((await dotAt(parts.at(-1)!, 0.5, 0.99))[0]).toBeGreaterThan(215);
  },
);

describe('if the canvas cannot encode WebP', () => {
  test.each([
    ['small', 200],
    ['large', 1500],
  ])('a transparent picture stays transparent, %s', { tags: 'rest' }, async (_size, edge) => {
    withoutWebp();
    const { bytes, info } = await here(await drawn('image/png', edge, edge, withHole));
    expect(info.type).toBe('image/png');
    expect((await dotAt(bytes, 0.2, 0.5))[3]).toBe(0);
    expect((await dotAt(bytes, 0.8, 0.5))[3]).toBe(255);
  });

  test('an opaque picture becomes JPEG', { tags: 'rest' }, async () => {
    withoutWebp();
    const { info } = await here(await drawn('image/png', 1500, 1500, noise));
    expect(info.type).toBe('image/jpeg');
  });
});

test('a browser that blocks canvas readback produces no corrupt picture', { tags: 'rest' }, async () => {
  const large = await drawn('image/png', 1500, 1500, noise);
  const small = await drawn('image/png', 20, 30, halves);
  const { getImageData } = OffscreenCanvasRenderingContext2D.prototype;
  vi.spyOn(OffscreenCanvasRenderingContext2D.prototype, 'getImageData').mockImplementation(function (
    this: OffscreenCanvasRenderingContext2D,
    ...place
  ) {
    const data = getImageData.apply(this, place);
    data.data.fill(255);
    return data;
  });
  expect(await fitImage(new Blob([large]))).toEqual({ ok: false, reason: 'blocked' });
  expect(await fitImage(new Blob([small]))).toMatchObject({ ok: true, parts: [small] });
});

describe('image metadata', () => {
  const place = 'GPS 48.2082 N 16.3738 E';
  const holds = (bytes: Uint8Array): boolean => new TextDecoder('latin1').decode(bytes).includes(place);
  const chunk = (name: string, data: Uint8Array): Uint8Array => {
    const length = new Uint8Array(4);
    new DataView(length.buffer).setUint32(0, data.length);
    return concatBytes(length, utf8(name), data, new Uint8Array(4));
  };
  const segment = (marker: number, data: Uint8Array): Uint8Array =>
    concatBytes(Uint8Array.of(0xff, marker, (data.length + 2) >> 8, (data.length + 2) & 255), data);
  /** An EXIF with one entry: which side is up. */
  const turned = (orientation: number): Uint8Array =>
    concatBytes(
      utf8('Exif\0\0MM\0*\0\0\0\x08\0\x01'),
      Uint8Array.of(0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation, 0, 0, 0, 0, 0, 0),
      utf8(place),
    );

  test('the location is stripped, and a photograph stays upright without its EXIF data', async () => {
    const jpeg = await drawn('image/jpeg', 80, 40, halves);
    const photo = concatBytes(jpeg.subarray(0, 2), segment(0xe1, turned(6)), jpeg.subarray(2), utf8(place));
    expect(holds(photo)).toBe(true);
    const { bytes, info } = await shrunk(photo);
    expect(holds(bytes)).toBe(false);
    expect([info.width, info.height]).toEqual([40, 80]);
    expect((await dotAt(bytes, 0.5, 0.1))[0]).toBeGreaterThan(200);
  });

  test('comments, text chunks and trailing data are stripped from an image that is not re-encoded', async () => {
    const jpeg = await drawn('image/jpeg', 80, 40, halves);
    const commented = concatBytes(
      jpeg.subarray(0, 2),
      segment(0xfe, utf8(place)),
      jpeg.subarray(2),
      utf8(place),
    );
    expect((await shrunk(commented)).bytes).toEqual(jpeg);
    const png = await drawn('image/png', 80, 40, halves);
    const texts = concatBytes(png.subarray(0, 33), chunk('tEXt', utf8(place)), png.subarray(33), utf8(place));
    expect((await shrunk(texts)).bytes).toEqual(png);
    const webp = await drawn('image/webp', 80, 40, halves);
    expect((await shrunk(concatBytes(webp, utf8(place)))).bytes).toEqual(webp);
  });
});

test('an SVG with an aspect ratio and no size is as large as it says, and runs no script', async () => {
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 200" onload="harmed = 1"><rect width="320" height="200" fill="red"/></svg>`;
  const { bytes, info } = await shrunk(utf8(svg), 'image/svg+xml');
  expect([info.width, info.height]).toEqual([640, 200]);
  expect((await dotAt(bytes, 0.2, 0.5))[0]).toBeGreaterThan(200);
  expect(Math.min(...(await dotAt(bytes, 0.8, 0.5)))).toBeGreaterThan(250);
  expect('harmed' in globalThis).toBe(false);
});

test('an SVG keeps its millimetres, and white lines get a dark background', async () => {
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="254mm" height="127mm" viewBox="0 0 20 10"><path d="M0 1H20" stroke="#fff"/></svg>`;
  const { bytes, info } = await shrunk(utf8(svg), 'image/svg+xml');
  expect([info.width, info.height]).toEqual([960, 480]);
  const [grey, , , alpha] = await dotAt(bytes, 0.5, 0.8);
  expect([grey! < 60, alpha]).toEqual([true, 255]);
});

describe('animated pictures', () => {
  /** A GIF whose codes all have the same length: it is cleared before they would grow. */
  function gif(
    width: number,
    height: number,
    frames: readonly (readonly number[])[],
  ): Uint8Array<ArrayBuffer> {
    const short = (value: number): number[] => [value & 255, value >> 8];
    const packed = (pixels: readonly number[]): number[] => {
      const bits: number[] = [];
      const put = (code: number): void => {
        for (let bit = 0; bit < 3; bit++) bits.push((code >> bit) & 1);
      };
      for (const [n, pixel] of pixels.entries()) {
        if (n % 2 === 0) put(4);
        put(pixel);
      }
      put(5);
      const bytes = Array.from({ length: Math.ceil(bits.length / 8) }, (_, n) =>
        bits.slice(8 * n, 8 * n + 8).reduce((sum, bit, at) => sum + (bit << at), 0),
      );
      const blocks: number[] = [];
      for (let at = 0; at < bytes.length; at += 255) {
        const block = bytes.slice(at, at + 255);
        blocks.push(block.length, ...block);
      }
      return [2, ...blocks, 0];
    };
    return Uint8Array.from([
      ...utf8('GIF89a'),
      ...[...short(width), ...short(height), 0x81, 0, 0],
      ...[0, 0, 0, 255, 0, 0, 0, 255, 0, 0, 0, 255],
      ...[0x21, 0xff, 11, ...utf8('NETSCAPE2.0'), 3, 1, 0, 0, 0],
      ...frames.flatMap(pixels => [
        ...[0x21, 0xf9, 4, 1, 20, 0, 0, 0],
        ...[0x2c, 0, 0, 0, 0, ...short(width), ...short(height), 0],
        ...packed(pixels),
      ]),
      0x3b,
    ]);
  }

  test('a small GIF is stored as it is, without comments or what follows its end', async () => {
    const pixels = (seed: number) => Array.from({ length: 30 * 20 }, (_, n) => (n * seed + (n >> 3)) % 4);
    const source = gif(30, 20, [pixels(1), pixels(3), pixels(7)]);
    const comment = [0x21, 0xfe, 6, ...utf8('Berlin'), 0];
    const noted = Uint8Array.from([...source.subarray(0, -1), ...comment, 0x3b, ...utf8('cropped')]);
    const { bytes, info, isStilled } = await shrunk(noted, 'image/gif');
    expect([info, isStilled]).toEqual([{ type: 'image/gif', width: 30, height: 20 }, false]);
    expect(bytes).toEqual(source);
  });

  test('a GIF is as large as its largest frame', () => {
    const source = gif(300, 2, [Array.from({ length: 600 }, () => 1)]);
    source.set([1, 0, 1, 0], 6);
    expect(imageInfo(source)).toEqual({ type: 'image/gif', width: 300, height: 2 });
  });

  test(
    'a large GIF is attached, and stands still only where nothing can be attached',
    { tags: 'rest' },
    async () => {
      const frame = Array.from({ length: 300 * 200 }, (_, n) => n % 4);
      const file = new Blob(
        [
          gif(
            300,
            200,
            Array.from({ length: 9 }, () => frame),
          ),
        ],
        { type: 'image/gif' },
      );
      const [report, attach] = [vi.fn(), vi.fn()];
      const taker = { imageStore: { put: () => 'address' } as unknown as ImageStore, report };
      expect(await storePicture(file, 'wave.gif', taker, attach)).toBeUndefined();
      expect([attach.mock.calls, report.mock.calls]).toEqual([[[]], []]);
      expect(await storePicture(file, 'wave.gif', taker)).toEqual(['address']);
      expect(report).toHaveBeenCalledWith(expect.stringContaining('stands still'));
    },
  );

  test('a GIF that is cut short or damaged throws nothing', { tags: 'rest' }, async () => {
    const source = gif(30, 20, [
      Array.from({ length: 600 }, (_, n) => n % 4),
      Array.from({ length: 600 }, () => 1),
    ]);
    for (let at = 0; at < source.length; at += 41) {
      await shrink(new Blob([source.subarray(0, at)], { type: 'image/gif' }));
      const damaged = source.slice();
      damaged[at] = 255 - (damaged[at] ?? 0);
      await shrink(new Blob([damaged], { type: 'image/gif' }));
    }
  });
});
