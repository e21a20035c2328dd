/**
 * Decodes the frames of an animated GIF (GIF89a): each is a rectangle of colour indexes, with a disposal
 * method. From a damaged file it reads the whole frames before the damage.
 */
export interface GifFrame {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** Three bytes per colour. */
  readonly palette: Uint8Array;
  /** The transparent index in `palette`. */
  readonly transparent: number | undefined;
  readonly pixels: Uint8Array | Uint16Array;
  /** Hundredths of a second. */
  readonly delay: number;
  /**
   * What is shown in this rectangle before the next frame: this frame, nothing, or what was there before it.
   */
  readonly disposal: 'keep' | 'clear' | 'back';
}

export interface Gif {
  readonly width: number;
  readonly height: number;
  /** How often it plays; 0: for ever. */
  readonly plays: number;
  readonly frames: readonly GifFrame[];
  /** False if the animation is too long to decode, and more frames follow. */
  readonly isWhole: boolean;
}

/** All frames together, decoded, at a byte per pixel: half a minute of a small animation. */
const pixelsMax = 128 * 1024 * 1024;
const disposals: readonly GifFrame['disposal'][] = ['keep', 'keep', 'clear', 'back'];

/** Undefined: the file is no GIF, or a frame is not within the picture. */
export function readGif(bytes: Uint8Array): Gif | undefined {
  if (bytes.length < 13 || String.fromCharCode(...bytes.subarray(0, 3)) !== 'GIF') return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const [width, height] = [view.getUint16(6, true), view.getUint16(8, true)];
  const paletteAt = (at: number, flags: number): Uint8Array =>
    bytes.subarray(at, at + ((flags & 0x80) === 0 ? 0 : 3 * 2 ** ((flags & 7) + 1)));
  const shared = paletteAt(13, bytes[10] ?? 0);
  const frames: GifFrame[] = [];
  let plays = 1;
  let pixels = 0;
  let control = {
    delay: 0,
    disposal: 'keep' as GifFrame['disposal'],
    transparent: undefined as number | undefined,
  };
  for (let at = 13 + shared.length; at < bytes.length;) {
    const kind = bytes[at];
    if (kind === 0x21) {
      const label = bytes[at + 1];
      const { data, end } = blocks(bytes, at + 2);
      if (label === 0xf9 && data.length >= 4) {
        const [flags = 0, low = 0, high = 0, transparent] = data;
        control = {
          delay: low + 256 * high,
          disposal: disposals[(flags >> 2) & 7] ?? 'keep',
          transparent: (flags & 1) === 1 ? transparent : undefined,
        };
      }
      if (label === 0xff && String.fromCharCode(...data.subarray(0, 11)) === 'NETSCAPE2.0') {
        const again = (data[12] ?? 0) + 256 * (data[13] ?? 0);
        plays = again === 0 ? 0 : again + 1;
      }
      at = end;
    } else if (kind === 0x2c && at + 11 < bytes.length) {
      const [x, y] = [view.getUint16(at + 1, true), view.getUint16(at + 3, true)];
      const size = { width: view.getUint16(at + 5, true), height: view.getUint16(at + 7, true) };
      const flags = bytes[at + 9] ?? 0;
      const own = paletteAt(at + 10, flags);
      const codes = at + 10 + own.length;
      const { data, end } = blocks(bytes, codes + 1);
      if (x + size.width > width || y + size.height > height) return undefined;
      pixels += size.width * size.height;
      if (pixels > pixelsMax) return { width, height, plays, frames, isWhole: false };
      const drawn = unpacked(data, bytes[codes] ?? 0, size.width * size.height);
      if (drawn === undefined) break;
      const whole = (flags & 0x40) === 0 ? drawn : inOrder(drawn, size.width, size.height);
      frames.push({ x, y, ...size, ...control, palette: own.length > 0 ? own : shared, pixels: whole });
      control = { delay: 0, disposal: 'keep', transparent: undefined };
      at = end;
    } else break;
  }
  return { width, height, plays, frames, isWhole: true };
}

/** Joins blocks, each with its length before it, up to the empty one. */
function blocks(bytes: Uint8Array, from: number): { readonly data: Uint8Array; readonly end: number } {
  let length = 0;
  let end = from;
  for (let size = bytes[end] ?? 0; size > 0; size = bytes[end] ?? 0) {
    length += size;
    end += size + 1;
  }
  const data = new Uint8Array(length);
  for (let at = from, to = 0; at < end;) {
    const size = bytes[at] ?? 0;
    data.set(bytes.subarray(at + 1, at + 1 + size), to);
    to += size;
    at += size + 1;
  }
  return { data, end: end + 1 };
}

/** LZW with growing codes (GIF89a, appendix F). Undefined: the data is broken or cut short. */
function unpacked(data: Uint8Array, rootBits: number, length: number): Uint8Array | undefined {
  if (rootBits < 1 || rootBits > 8) return undefined;
  const clear = 1 << rootBits;
  /**
   * For each code: the code before its last number, that number, and how many numbers it stands
   * for.
   */
  const [before, last, count] = [new Int16Array(4096), new Uint8Array(4096), new Uint16Array(4096)];
  for (let code = 0; code < clear; code++) [last[code], count[code]] = [code, 1];
  const pixels = new Uint8Array(length);
  let [next, size, old, to] = [clear + 2, rootBits + 1, -1, 0];
  let [held, bits] = [0, 0];
  for (const byte of data) {
    held |= byte << bits;
    bits += 8;
    while (bits >= size) {
      const code = held & ((1 << size) - 1);
      held >>>= size;
      bits -= size;
      if (code === clear) {
        [next, size, old] = [clear + 2, rootBits + 1, -1];
        continue;
      }
      if (code === clear + 1 || to >= length) return to >= length ? pixels : undefined;
      if (code > next || (code === next && old === -1)) return undefined;
      // A code that is just being defined is the previous one followed by that one's first number.
      const known = code < next ? code : old;
      const stop = to + (count[known] as number);
      let at = known;
      for (let index = stop - 1; index >= to; index--) {
        if (index < length) pixels[index] = last[at] as number;
        at = before[at] as number;
      }
      const first = pixels[to] as number;
      if (code === next && stop < length) pixels[stop] = first;
      to = code === next ? stop + 1 : stop;
      if (old !== -1 && next < 4096) {
        before[next] = old;
        last[next] = first;
        count[next] = (count[old] as number) + 1;
        next++;
        if (next === 1 << size && size < 12) size++;
      }
      old = code;
    }
  }
  return to >= length ? pixels : undefined;
}

/** Puts interlaced lines in order: every eighth comes first, then those between, and so on. */
function inOrder(pixels: Uint8Array, width: number, height: number): Uint8Array {
  const ordered = new Uint8Array(pixels.length);
  let line = 0;
  for (const [first, step] of [
    [0, 8],
    [4, 8],
    [2, 4],
    [1, 2],
  ] as const)
    for (let y = first; y < height; y += step, line++)
      ordered.set(pixels.subarray(line * width, (line + 1) * width), y * width);
  return ordered;
}
