/**
 * Decodes a picture with an `img` element, ready to be drawn. `createImageBitmap` does not accept SVG, and in
 * older browsers it ignores a photograph's orientation. In an `img`, an SVG runs no script and loads nothing.
 */
export interface ReadImage {
  readonly image: HTMLImageElement;
  readonly width: number;
  readonly height: number;
  /** Call it once the picture is drawn. */
  readonly close: () => void;
}

/** Undefined: this browser cannot read the file as a picture. */
export async function readImage(file: Blob): Promise<ReadImage | undefined> {
  const url =
    file.type === 'image/svg+xml' ? await dataUrlOf(await sizedSvg(file)) : URL.createObjectURL(file);
  const close = (): void => URL.revokeObjectURL(url);
  const image = new Image();
  image.src = url;
  try {
    await image.decode();
  } catch {
    close();
    return undefined;
  }
  const { naturalWidth: width, naturalHeight: height } = image;
  if (width > 0 && height > 0) return { image, width, height, close };
  close();
  return undefined;
}

/** Behind an object URL, an SVG with HTML labels, as diagram editors write them, would taint the canvas. */
async function dataUrlOf(svg: Blob): Promise<string> {
  const bytes = new Uint8Array(await svg.arrayBuffer());
  return `data:image/svg+xml;base64,${btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))}`;
}

/** Many SVGs have an aspect ratio but no size. Browsers then choose one themselves, or use none. */
async function sizedSvg(file: Blob): Promise<Blob> {
  const text = await file.text();
  const [tag = ''] = /<svg\b[^>]*>/i.exec(text) ?? [];
  const [, width, height] =
    /\sviewBox\s*=\s*["']\s*[-\d.e]+[\s,]+[-\d.e]+[\s,]+([\d.e]+)[\s,]+([\d.e]+)/i.exec(tag) ?? [];
  const isSized =
    /\s(?:width|height)\s*=\s*["']\s*[\d.]+(?:px|pt|pc|mm|cm|in|e[mx])?\s*["']/i.test(tag) &&
    !/\s(?:width|height)\s*=\s*["'][^"']*%/i.test(tag);
  if (width === undefined || height === undefined || isSized) return file;
  const sized = tag.replace(/\s(width|height)\s*=\s*("[^"]*"|'[^']*')/gi, '');
  return new Blob(
    [text.replace(tag, () => sized.replace(/^<svg/i, `<svg width="${width}" height="${height}"`))],
    { type: file.type },
  );
}
