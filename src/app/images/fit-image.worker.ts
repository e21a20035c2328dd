/** The Worker that shrinks pictures (fit-image.ts), one at a time. */
import { fitImage } from './fit-image.ts';
import type { Shrunk } from './shrink.ts';

export interface FitRequest {
  readonly id: number;
  readonly file: Blob;
  /** The picture, if the main thread has decoded it. */
  readonly drawing?: ImageBitmap;
}
export type FitAnswer =
  | { readonly id: number; readonly shrunk: Shrunk | undefined }
  | { readonly id: number; readonly failed: string };

let last = Promise.resolve();

addEventListener('message', ({ data: { id, file, drawing } }: MessageEvent<FitRequest>) => {
  // Two at once would need the memory for both.
  last = last
    .then(async () => postMessage({ id, shrunk: await fitImage(file, drawing) } satisfies FitAnswer))
    .catch((error: unknown) => postMessage({ id, failed: String(error) } satisfies FitAnswer));
});
