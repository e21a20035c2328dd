/**
 * Converts an imported picture to what a page can hold. A Worker does the work (fit-image.ts). Only SVGs, and
 * photographs that this browser's Workers cannot decode, are decoded here first.
 */
import { scriptUrl } from '../../ui/trusted.ts';
import type { FitAnswer, FitRequest } from './fit-image.worker.ts';
import workerUrl from './fit-image.worker.ts?worker&url';
import { readImage, type ReadImage } from './read-image.ts';

export type Shrunk =
  | {
      readonly ok: true;
      /**
       * More than one if the picture is too long to be read as one. They run from its top to its
       * end.
       */
      readonly parts: readonly Uint8Array<ArrayBuffer>[];
      /** It was animated, and too large to stay so. */
      readonly isStilled: boolean;
    }
  /** `blocked`: this browser keeps pages from reading what they draw. */
  | { readonly ok: false; readonly reason: 'unreadable' | 'blocked' | 'too-large' };

export async function shrink(file: Blob): Promise<Shrunk> {
  const isDrawing = file.type === 'image/svg+xml';
  return (isDrawing ? undefined : await ask({ file })) ?? (await readHere(file));
}

async function readHere(file: Blob): Promise<Shrunk> {
  const read = await readImage(file);
  if (read === undefined) return { ok: false, reason: 'unreadable' };
  try {
    const drawing = await bitmapOf(read);
    return (await ask({ file, drawing }, [drawing])) ?? { ok: false, reason: 'unreadable' };
  } catch (error) {
    // Some SVGs taint the canvas, so their pixels cannot be read.
    if (error instanceof DOMException) return { ok: false, reason: 'unreadable' };
    throw error;
  } finally {
    read.close();
  }
}

/** By way of a canvas, since a bitmap that is made directly of an SVG with HTML labels counts as tainted. */
function bitmapOf({ image, width, height }: ReadImage): Promise<ImageBitmap> {
  if (!image.src.startsWith('data:image/svg')) return createImageBitmap(image);
  const canvas = new OffscreenCanvas(width, height);
  const context = canvas.getContext('2d');
  if (context === null) return createImageBitmap(canvas);
  context.drawImage(image, 0, 0, width, height);
  context.globalCompositeOperation = 'destination-over';
  context.fillStyle = backgroundFor(canvas);
  context.fillRect(0, 0, width, height);
  return createImageBitmap(canvas);
}

/** A drawing without a background would vanish in one of the themes. It gets white, unless white would hide it. */
function backgroundFor(drawing: OffscreenCanvas): string {
  const side = 256;
  const sample = new OffscreenCanvas(side, side).getContext('2d');
  sample?.drawImage(drawing, 0, 0, side, side);
  const pixels = sample?.getImageData(0, 0, side, side).data ?? [];
  let [ink, darkInk] = [0, 0];
  for (let at = 0; at < pixels.length; at += 4) {
    const [red = 0, green = 0, blue = 0, alpha = 0] = pixels.slice(at, at + 4);
    ink += alpha;
    if (0.3 * red + 0.59 * green + 0.11 * blue < 200) darkInk += alpha;
  }
  return darkInk < ink / 500 ? '#222' : '#fff';
}

/** After this long without a picture, the Worker ends. */
const restMs = 10_000;

let worker: Worker | undefined;
let rest: number | undefined;
let lastId = 0;
const asked = new Map<number, { done: (shrunk: Shrunk | undefined) => void; fail: (error: Error) => void }>();

function ask(request: Omit<FitRequest, 'id'>, transfer: Transferable[] = []): Promise<Shrunk | undefined> {
  window.clearTimeout(rest);
  worker ??= newWorker();
  const id = ++lastId;
  const answer = new Promise<Shrunk | undefined>((done, fail) => asked.set(id, { done, fail }));
  worker.postMessage({ id, ...request } satisfies FitRequest, transfer);
  return answer;
}

function end(): void {
  worker?.terminate();
  worker = undefined;
}

function newWorker(): Worker {
  const created = new Worker(scriptUrl(workerUrl), { type: 'module' });
  created.addEventListener('message', ({ data }: MessageEvent<FitAnswer>) => {
    const waiting = asked.get(data.id);
    asked.delete(data.id);
    if ('failed' in data) waiting?.fail(new Error(data.failed));
    else waiting?.done(data.shrunk);
    if (asked.size === 0) rest = window.setTimeout(end, restMs);
  });
  created.addEventListener('error', ({ message }) => {
    for (const { fail } of asked.values())
      fail(new Error(message || 'the Worker for pictures did not start'));
    asked.clear();
    end();
  });
  return created;
}
