/**
 * Strips a picture's metadata. A camera records where and when, a phone appends a video, and an editor that
 * crops may leave the cut pixels after the end of the file. None of that may be shared with a page. So the
 * file is parsed, and only the chunks that affect how the picture looks are kept.
 */
import { concatBytes } from '../../base/bytes.ts';
import { gifBlocks } from './gif-blocks.ts';
import { imageInfo } from './image-info.ts';

export interface BareImage {
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** It is animated: drawing it on a canvas would lose that. */
  readonly isMoving: boolean;
  /** Camera metadata was removed. It may have held the orientation, so draw the picture again. */
  readonly hadNotes: boolean;
}

/** Undefined: the file is broken, or in none of the formats that pages show. */
export function bareImage(bytes: Uint8Array): BareImage | undefined {
  switch (imageInfo(bytes)?.type) {
    case 'image/png':
      return png(bytes);
    case 'image/webp':
      return webp(bytes);
    case 'image/jpeg':
      return jpeg(bytes);
    case 'image/gif':
      return gif(bytes);
    default:
      return undefined;
  }
}

const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
const nameAt = (bytes: Uint8Array, at: number, length = 4): string =>
  String.fromCharCode(...bytes.subarray(at, at + length));

/** PNG (third edition), 5.3 and 11: the picture, its animation, and what its colours mean. */
const pngChunks = new Set(
  'IHDR PLTE IDAT IEND tRNS cHRM gAMA iCCP sBIT sRGB cICP bKGD pHYs acTL fcTL fdAT'.split(' '),
);

function png(bytes: Uint8Array): BareImage | undefined {
  const view = viewOf(bytes);
  const parts = [bytes.subarray(0, 8)];
  let [isMoving, hadNotes] = [false, false];
  for (let at = 8; at + 12 <= bytes.length;) {
    const name = nameAt(bytes, at + 4);
    const end = at + 12 + view.getUint32(at);
    if (end > bytes.length) return undefined;
    if (pngChunks.has(name)) parts.push(bytes.subarray(at, end));
    if (name === 'acTL') isMoving = true;
    if (name === 'eXIf') hadNotes = true;
    if (name === 'IEND') return { bytes: concatBytes(...parts), isMoving, hadNotes };
    at = end;
  }
  return undefined;
}

/** RFC 9649, 2.7; the flags of `VP8X` say whether there is metadata. */
const webpChunks = new Set(['VP8X', 'VP8 ', 'VP8L', 'ALPH', 'ANIM', 'ANMF', 'ICCP']);
const webpNotes = 0x08 | 0x04;

function webp(bytes: Uint8Array): BareImage | undefined {
  const view = viewOf(bytes);
  const end = Math.min(bytes.length, 8 + view.getUint32(4, true));
  const parts = [bytes.subarray(0, 12)];
  let [isMoving, hadNotes] = [false, false];
  for (let at = 12; at + 8 <= end;) {
    const name = nameAt(bytes, at);
    const length = view.getUint32(at + 4, true);
    // A padding byte follows a chunk of odd length. Some programs leave it out at the end.
    const next = at + 8 + length + (length % 2);
    if (at + 8 + length > end) return undefined;
    if (webpChunks.has(name)) parts.push(bytes.subarray(at, next));
    if (name === 'ANIM') isMoving = true;
    if (name === 'EXIF') hadNotes = true;
    at = next;
  }
  const bare = concatBytes(...parts);
  viewOf(bare).setUint32(4, bare.length - 8, true);
  if (nameAt(bare, 12) === 'VP8X') bare[20] = (bare[20] ?? 0) & ~webpNotes;
  return { bytes: bare, isMoving, hadNotes };
}

/**
 * Of the application segments (ITU-T T.81, B.2.4.6), those that affect how the picture looks: its format and
 * its colours.
 */
function isOfPicture(bytes: Uint8Array, at: number, end: number, marker: number): boolean {
  // JFIF in its shortest form: a longer one contains a thumbnail, which sometimes shows what was cut away.
  if (marker === 0xe0) return end - at === 18;
  if (marker === 0xe2) return nameAt(bytes, at + 4, 11) === 'ICC_PROFILE';
  return marker === 0xee || !((marker >= 0xe0 && marker <= 0xef) || marker === 0xfe);
}

function jpeg(bytes: Uint8Array): BareImage | undefined {
  const view = viewOf(bytes);
  const parts = [bytes.subarray(0, 2)];
  let hadNotes = false;
  for (let at = 2; at + 2 <= bytes.length;) {
    if (bytes[at] !== 0xff) return undefined;
    const marker = bytes[at + 1] ?? 0;
    if (marker === 0xff) {
      at++;
      continue;
    }
    if (marker === 0xd9) {
      parts.push(bytes.subarray(at, at + 2));
      return { bytes: concatBytes(...parts), isMoving: false, hadNotes };
    }
    if (at + 4 > bytes.length) return undefined;
    let end = at + 2 + view.getUint16(at + 2);
    // The header of a scan is followed by its bits, up to the next marker that is neither a stuffed
    // byte nor a restart.
    if (marker === 0xda)
      while (end < bytes.length && !(bytes[end] === 0xff && isMarker(bytes[end + 1] ?? 0))) end++;
    if (end > bytes.length) return undefined;
    if (isOfPicture(bytes, at, end, marker)) parts.push(bytes.subarray(at, end));
    if (marker === 0xe1) hadNotes = true;
    at = end;
  }
  return undefined;
}

const isMarker = (byte: number): boolean => byte !== 0 && byte !== 0xff && !(byte >= 0xd0 && byte <= 0xd7);

function gif(bytes: Uint8Array): BareImage | undefined {
  const blocks = gifBlocks(bytes)?.filter(({ type }) => type !== 'notes');
  return (
    blocks && {
      bytes: concatBytes(...blocks.map(block => block.bytes)),
      isMoving: blocks.filter(({ type }) => type === 'frame').length > 1,
      hadNotes: false,
    }
  );
}
