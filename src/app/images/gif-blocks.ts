/** The blocks of a GIF file (GIF89a, sections 17 to 27). Their pixels are left to the browser. */
export interface GifBlock {
  /** `notes`: a comment, or data of an application such as XMP. */
  readonly type: 'header' | 'frame' | 'animation' | 'notes' | 'trailer';
  readonly bytes: Uint8Array;
}

const [frameMark, extensionMark, trailerMark] = [0x2c, 0x21, 0x3b];
const graphicControl = 0xf9;
/** Two for each frame of half an hour of film. */
const blocksMax = 50_000;
const textOf = (bytes: Uint8Array): string => String.fromCharCode(...bytes);
const colourTableBytes = (flags = 0): number => (flags & 0x80 ? 3 * (2 << (flags & 7)) : 0);

/** Undefined if it is no GIF, is cut short, or has too many blocks. */
export function gifBlocks(bytes: Uint8Array): GifBlock[] | undefined {
  if (!/^GIF8[79]a$/.test(textOf(bytes.subarray(0, 6)))) return undefined;
  let at = 13 + colourTableBytes(bytes[10]);
  const blocks: GifBlock[] = [{ type: 'header', bytes: bytes.subarray(0, at) }];
  while (bytes[at] === frameMark || bytes[at] === extensionMark) {
    const isFrame = bytes[at] === frameMark;
    let end = isFrame ? at + 11 + colourTableBytes(bytes[at + 9]) : at + 2;
    // Sub-blocks follow, each after its length, up to an empty one.
    while (end < bytes.length && bytes[end] !== 0) end += 1 + (bytes[end] ?? 0);
    if (end >= bytes.length || blocks.length > blocksMax) return undefined;
    const block = bytes.subarray(at, end + 1);
    const isAnimation = block[1] === graphicControl || textOf(block.subarray(3, 14)) === 'NETSCAPE2.0';
    blocks.push({ type: isFrame ? 'frame' : isAnimation ? 'animation' : 'notes', bytes: block });
    at = end + 1;
  }
  // Some programs leave the trailer out.
  const isWhole = bytes[at] === trailerMark || at === bytes.length;
  return isWhole ? [...blocks, { type: 'trailer', bytes: Uint8Array.of(trailerMark) }] : undefined;
}
