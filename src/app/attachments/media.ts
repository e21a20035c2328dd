/**
 * The media types that may be shown inline. An object URL has the app's origin, so HTML or SVG behind one
 * could read the space's keys. It therefore gets a type only from this list; all else is only downloaded.
 */
export type MediaKind = 'image' | 'audio' | 'video';

const types: Readonly<Record<string, string>> = {
  png: 'image/png',
  jpg: 'image/jpeg',
  jpeg: 'image/jpeg',
  gif: 'image/gif',
  webp: 'image/webp',
  avif: 'image/avif',
  mp3: 'audio/mpeg',
  m4a: 'audio/mp4',
  aac: 'audio/aac',
  wav: 'audio/wav',
  flac: 'audio/flac',
  ogg: 'audio/ogg',
  opus: 'audio/ogg',
  weba: 'audio/webm',
  mp4: 'video/mp4',
  m4v: 'video/mp4',
  mov: 'video/mp4',
  webm: 'video/webm',
  ogv: 'video/ogg',
};

export function mediaOf(file: {
  readonly name: string;
  readonly type: string;
}): { kind: MediaKind; type: string } | undefined {
  const extension = /\.([a-z0-9]+)$/.exec(file.name.toLowerCase())?.[1] ?? '';
  const byName = Object.hasOwn(types, extension) ? types[extension] : undefined;
  const type = Object.values(types).includes(file.type) ? file.type : byName;
  return type === undefined ? undefined : { kind: type.split('/')[0] as MediaKind, type };
}

export const typed = (blob: Blob, type = 'application/octet-stream'): Blob => blob.slice(0, blob.size, type);
