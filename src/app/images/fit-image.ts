/**
 * Converts an imported picture to what a page can hold: no larger than necessary, and without camera metadata
 * such as the location. It runs in a Worker: a large picture takes seconds, and typing continues meanwhile.
 *
 * Three simple approaches fail. Where a browser cannot encode WebP (Safari), re-encoding as JPEG would turn
 * everything transparent black. So would trusting `convertToBlob`, which writes PNG when it does not know a
 * format. And fitting the longer side would leave only a sliver of a long screenshot. So transparent pictures
 * stay PNG, and a long picture keeps its shorter side readable. Small files and animations keep their
 * original bytes (`bare-image.ts`).
 */
import { imageBytesMax, imageEdge, imageEdgeMax } from '../../base/limits.ts';
import { bareImage } from './bare-image.ts';
import { imageInfo } from './image-info.ts';
import type { Shrunk } from './shrink.ts';

/**
 * The shorter side keeps this length if the longer side allows it: then the text in a screenshot can be read.
 */
const readableEdge = 800;
/** A long picture that would become narrower than this is cut into strips … */
const narrowEdge = 640;
/**
 * … each this many times as high as wide. That still counts as long (`isLong`), and its text fits in the byte
 * limit …
 */
const stripRatio = 2.6;
/** … and never more strips than a whole day of chat needs. */
const stripsMax = 12;
/** Up to this size a picture keeps its original bytes, and so every pixel. */
const keptBytesMax = 64 * 1024;
/** From "looks the same" down to "just recognisable". */
const qualities = [0.85, 0.7, 0.5];
/** Each try shrinks the picture by as much as the last one was too large; noise needs three. */
const triesMax = 8;

/**
 * `drawing`: the picture as decoded on the main thread. Without one, undefined means that a Worker cannot
 * decode this file, but the main thread might.
 */
export async function fitImage(file: Blob, drawing?: ImageBitmap): Promise<Shrunk | undefined> {
  let read = drawing;
  try {
    const source = new Uint8Array(await file.arrayBuffer());
    read ??= await readBitmap(file);
    return read && (await fitted(source, read));
  } catch (error) {
    // A dropped folder, a file that has gone, or an SVG that taints the canvas.
    if (error instanceof DOMException) return { ok: false, reason: 'unreadable' };
    throw error;
  } finally {
    read?.close();
  }
}

async function readBitmap(file: Blob): Promise<ImageBitmap | undefined> {
  try {
    // A browser that would ignore a photograph's orientation does not know this option, and throws.
    return await createImageBitmap(file, { imageOrientation: 'from-image' });
  } catch {
    return undefined;
  }
}

async function fitted(source: Uint8Array, read: ImageBitmap): Promise<Shrunk> {
  const bare = bareImage(source);
  const scale = scaleOf(read);
  const { width, height } = imageInfo(source) ?? read;
  const edge = Math.max(width, height);
  const own =
    bare !== undefined && bare.bytes.length <= imageBytesMax && edge <= imageEdgeMax ? bare : undefined;
  const kept = { ok: true, isStilled: false } as const;
  if (own?.isMoving === true) return { ...kept, parts: [own.bytes] };
  const isAsItIs = own !== undefined && scale === 1 && !own.hadNotes;
  if (isAsItIs && own.bytes.length <= keptBytesMax) return { ...kept, parts: [own.bytes] };
  if (!mayRead())
    return own === undefined ? { ok: false, reason: 'blocked' } : { ...kept, parts: [own.bytes] };
  const parts: Uint8Array<ArrayBuffer>[] = [];
  for (const strip of stripsOf(read, scale)) {
    const drawn = await drawnAnew(read, strip, imageInfo(source)?.type === 'image/jpeg');
    if (drawn === undefined) return { ok: false, reason: 'too-large' };
    parts.push(drawn);
  }
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  if (isAsItIs && own.bytes.length <= length) return { ...kept, parts: [own.bytes] };
  return { ok: true, parts, isStilled: bare?.isMoving === true };
}

function scaleOf({ width, height }: ImageBitmap): number {
  const [long, short] = [Math.max(width, height), Math.min(width, height)];
  return Math.min(1, imageEdgeMax / long, Math.max(imageEdge / long, readableEdge / short));
}

interface Strip {
  readonly top: number;
  readonly height: number;
  readonly scale: number;
}

/** From the top of the picture to its end; usually one. */
function stripsOf({ width, height }: ImageBitmap, scale: number): readonly Strip[] {
  if (width * scale >= Math.min(width, narrowEdge) || width > height) return [{ top: 0, height, scale }];
  const wanted = Math.min(1, readableEdge / width);
  const count = Math.min(stripsMax, Math.floor(height / width / stripRatio));
  const each = Math.ceil(height / count);
  return Array.from({ length: count }, (_, n) => ({
    top: n * each,
    height: Math.min(each, height - n * each),
    scale: Math.min(wanted, imageEdgeMax / each),
  }));
}

/** Some browsers perturb the pixels that a page reads back, to prevent fingerprinting. */
function mayRead(): boolean {
  const context = new OffscreenCanvas(8, 8).getContext('2d');
  if (context === null) return false;
  context.fillStyle = 'rgb(40 120 200)';
  context.fillRect(0, 0, 8, 8);
  const { data } = context.getImageData(2, 2, 4, 4);
  return data.every((value, n) => Math.abs(value - ([40, 120, 200, 255][n % 4] ?? 0)) < 8);
}

async function drawnAnew(
  image: ImageBitmap,
  { top, height, scale }: Strip,
  isPhoto: boolean,
): Promise<Uint8Array<ArrayBuffer> | undefined> {
  const { width } = image;
  const canvas = new OffscreenCanvas(1, 1);
  let now = scale;
  for (let tries = 0; tries < triesMax; tries++) {
    canvas.width = Math.max(1, Math.round(width * now));
    canvas.height = Math.max(1, Math.round(height * now));
    const context = canvas.getContext('2d');
    if (context === null) return undefined;
    context.imageSmoothingQuality = 'high';
    context.drawImage(image, 0, top, width, height, 0, 0, canvas.width, canvas.height);
    const blob = await smallest(canvas, () => isPhoto || isOpaque(context));
    if (blob !== undefined && blob.size <= imageBytesMax) return new Uint8Array(await blob.arrayBuffer());
    now *= Math.min(0.9, Math.max(0.4, 0.95 * Math.sqrt(imageBytesMax / (blob?.size ?? Infinity))));
  }
  return undefined;
}

/** The first one that is small enough, or the last. */
async function smallest(canvas: OffscreenCanvas, mayBeJpeg: () => boolean): Promise<Blob | undefined> {
  let type = 'image/webp';
  let blob: Blob | undefined;
  for (const quality of qualities) {
    blob = await canvas.convertToBlob({ type, quality });
    if (blob.type !== type && type === 'image/webp') {
      // The browser has written PNG: good for transparent pictures, but too large for a photograph.
      if (!mayBeJpeg()) return blob;
      blob = await canvas.convertToBlob({ type: (type = 'image/jpeg'), quality });
    }
    if (blob.size <= imageBytesMax) return blob;
  }
  return blob;
}

function isOpaque(context: OffscreenCanvasRenderingContext2D): boolean {
  const { width, height } = context.canvas;
  const { data } = context.getImageData(0, 0, width, height);
  for (let at = 3; at < data.length; at += 4) if (data[at] !== 255) return false;
  return true;
}
