/** Converts an animated GIF to a format that pages show, losslessly if it is small enough. */
import { imageEdgeMax } from '../../base/limits.ts';
import { readGif } from './gif.ts';
import { gifToPng } from './gif-to-png.ts';
import { gifToWebp } from './gif-to-webp.ts';

/** Undefined if it is not animated. `bytes` is undefined if it cannot stay animated on a page. */
export async function movingGif(
  source: Uint8Array,
): Promise<{ readonly bytes: Uint8Array<ArrayBuffer> | undefined } | undefined> {
  const gif = readGif(source);
  if (gif === undefined || gif.frames.length < 2) return undefined;
  if (!gif.isWhole) return { bytes: undefined };
  const isSmall = Math.max(gif.width, gif.height) <= imageEdgeMax;
  return { bytes: (isSmall ? await gifToPng(gif) : undefined) ?? (await gifToWebp(gif)) };
}
