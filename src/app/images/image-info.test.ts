import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { imageInfo } from './image-info.ts';

async function drawn(type: string, width: number, height: number): Promise<Uint8Array> {
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [width, height];
  canvas.getContext('2d')!.fillRect(1, 1, width / 2, height / 2);
  const blob = await new Promise<Blob | null>(resolve => canvas.toBlob(resolve, type));
  expect(blob!.type).toBe(type);
  return new Uint8Array(await blob!.arrayBuffer());
}

test('an image’s format and size are read from its first bytes, for what browsers write', async () => {
  for (const type of ['image/png', 'image/jpeg', 'image/webp'])
    for (const [width, height] of [
      [1, 1],
      [37, 1201],
      [640, 480],
    ] as const)
      expect(imageInfo(await drawn(type, width, height))).toEqual({ type, width, height });
});

test('arbitrary bytes never throw', async () => {
  const samples = await Promise.all(
    ['image/png', 'image/jpeg', 'image/webp'].map(type => drawn(type, 20, 20)),
  );
  for (const sample of samples)
    await fc.assert(
      fc.property(fc.nat(40), fc.nat(60), fc.nat(255), (length, at, value) => {
        const bytes = sample.slice(0, Math.max(length, at));
        bytes[at] = value;
        const info = imageInfo(bytes);
        expect(info === undefined || (info.width >= 0 && info.height >= 0)).toBe(true);
      }),
    );
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 64 }), bytes => {
      imageInfo(bytes);
    }),
  );
});
