/**
 * Reads a picture's header: which of our four formats it has, and its dimensions. A browser decodes whatever
 * it is given, and 256 KiB of one colour may be a billion pixels. So no picture is shown before its size is
 * known.
 */
import { gifBlocks } from './gif-blocks.ts';

export interface ImageInfo {
  readonly type: 'image/png' | 'image/jpeg' | 'image/webp' | 'image/gif';
  readonly width: number;
  readonly height: number;
}

/**
 * Longer than any screen: a page shows such a picture in its full width, since nobody could read a
 * strip that fits into a window.
 */
export const isLong = ({ width, height }: Pick<ImageInfo, 'width' | 'height'>): boolean =>
  height > 2.5 * width;

/** Undefined: the picture has none of the four formats, or is cut short. */
export function imageInfo(bytes: Uint8Array): ImageInfo | undefined {
  return png(bytes) ?? webp(bytes) ?? jpeg(bytes) ?? gif(bytes);
}

const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);

function says(bytes: Uint8Array, at: number, text: string): boolean {
  for (let i = 0; i < text.length; i++) if (bytes[at + i] !== text.charCodeAt(i)) return false;
  return true;
}

/** PNG (third edition), 11.2.1: the header is the first chunk. */
function png(bytes: Uint8Array): ImageInfo | undefined {
  if (bytes.length < 24 || !says(bytes, 0, '\x89PNG\r\n\x1a\n') || !says(bytes, 12, 'IHDR')) return undefined;
  const view = viewOf(bytes);
  return { type: 'image/png', width: view.getUint32(16), height: view.getUint32(20) };
}

/** RFC 9649: sections 2.5 to 2.7. */
function webp(bytes: Uint8Array): ImageInfo | undefined {
  if (bytes.length < 30 || !says(bytes, 0, 'RIFF') || !says(bytes, 8, 'WEBP')) return undefined;
  const view = viewOf(bytes);
  const type = 'image/webp';
  if (says(bytes, 12, 'VP8X')) {
    const triple = (at: number): number => 1 + view.getUint16(at, true) + view.getUint8(at + 2) * 65_536;
    return { type, width: triple(24), height: triple(27) };
  }
  if (says(bytes, 12, 'VP8L') && bytes[20] === 0x2f) {
    const packed = view.getUint32(21, true);
    return { type, width: 1 + (packed & 0x3fff), height: 1 + ((packed >>> 14) & 0x3fff) };
  }
  if (says(bytes, 12, 'VP8 ') && says(bytes, 23, '\x9d\x01\x2a'))
    return { type, width: view.getUint16(26, true) & 0x3fff, height: view.getUint16(28, true) & 0x3fff };
  return undefined;
}

/** ITU-T T.81, B.2: segments follow each other, and the frame's header gives the size. */
function jpeg(bytes: Uint8Array): ImageInfo | undefined {
  if (bytes.length < 4 || bytes[0] !== 0xff || bytes[1] !== 0xd8) return undefined;
  const view = viewOf(bytes);
  for (let at = 2; at + 9 < bytes.length;) {
    if (bytes[at] !== 0xff) return undefined;
    const marker = bytes[at + 1] ?? 0;
    if (marker === 0xff) {
      at++;
      continue;
    }
    const isFrame = marker >= 0xc0 && marker <= 0xcf && marker !== 0xc4 && marker !== 0xc8 && marker !== 0xcc;
    if (isFrame) return { type: 'image/jpeg', height: view.getUint16(at + 5), width: view.getUint16(at + 7) };
    at += 2 + view.getUint16(at + 2);
  }
  return undefined;
}

/** GIF89a, sections 18 and 20. Browsers enlarge the picture for a frame that reaches beyond it. */
function gif(bytes: Uint8Array): ImageInfo | undefined {
  const frames = gifBlocks(bytes)?.filter(({ type }) => type === 'frame') ?? [];
  if (frames.length === 0) return undefined;
  const extent = (screenAt: number, offsetAt: number): number =>
    frames
      .map(frame => viewOf(frame.bytes))
      .map(view => view.getUint16(offsetAt, true) + view.getUint16(offsetAt + 4, true))
      .reduce((a, b) => Math.max(a, b), viewOf(bytes).getUint16(screenAt, true));
  return { type: 'image/gif', width: extent(6, 1), height: extent(8, 3) };
}
