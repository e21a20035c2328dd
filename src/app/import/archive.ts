/**
 * Zip files, unpacked one entry at a time by zip.js, which checks each against its CRC and stops at
 * its declared size. A zip file of 42 kB can hold four petabytes, so callers add up the declared
 * sizes before they read.
 */
import {
  BlobReader,
  Uint8ArrayReader,
  ZipReader,
  type FileEntry,
} from '@zip.js/zip.js/lib/zip-core-custom.js';
import type { AskEncoding } from '../documents/incoming.ts';
import { Refusal, bytesOf, type Member } from './member.ts';
import { readingsOf } from './text-decoding.ts';

/** More than a vault of ten years has. */
export const filesMax = 20_000;
/** A smaller archive is read in one piece, which is much faster than a slice for each entry. */
const inMemoryBytesMax = 64 * 1024 * 1024;

/** `ask`: called if the names are in an encoding that the archive does not state. */
export async function openArchive(
  file: Blob,
  ask?: (readings: Parameters<AskEncoding>[1]) => ReturnType<AskEncoding>,
): Promise<Member[]> {
  const source =
    file.size > inMemoryBytesMax
      ? new BlobReader(file)
      : new Uint8ArrayReader(await bytesOf({ read: () => Promise.resolve(file) }));
  // Names are never used on a disk, and `cleanPath` removes `..`.
  const reader = new ZipReader(source, {
    useWebWorkers: false,
    checkCrc32: true,
    // Some writers, such as fflate, give an entry other flags than the directory does. The checksum finds damage.
    checkLocalDirectory: false,
    filenameValidation: 'tolerant',
  });
  const entries: FileEntry[] = [];
  try {
    for await (const entry of reader.getEntriesGenerator())
      if (!entry.directory && !entry.filename.endsWith('\\') && entries.push(entry) > filesMax) break;
  } catch (error) {
    throw new Refusal('broken-archive', error);
  }
  if (entries.length > filesMax) throw new Refusal('huge-archive');
  if (entries.length > 0 && entries.every(({ encrypted }) => encrypted)) throw new Refusal('locked');
  const legacy = new Set(entries.filter(hasLegacyName));
  const isUnsure = [...legacy].some(({ filename }) => unlikelyInDos.test(filename));
  const names = isUnsure ? [...legacy].flatMap(({ rawFilename }) => [...rawFilename, 10]) : [];
  const encoding = isUnsure ? await ask?.(readingsOf(Uint8Array.from(names), ['ibm866'])) : undefined;
  return entries.map(entry => ({
    path:
      encoding !== undefined && legacy.has(entry)
        ? new TextDecoder(encoding).decode(entry.rawFilename)
        : entry.filename,
    size: entry.uncompressedSize,
    isPacked: true,
    read: () => unpack(entry),
  }));
}

/** Windows writes names in its local code page, and the format says to read them as code page 437. */
const hasLegacyName = ({ filename, filenameUTF8, rawFilename }: FileEntry): boolean =>
  !filenameUTF8 && filename !== new TextDecoder().decode(rawFilename);
/** Symbols, Greek or a run of accented letters: what other scripts look like in code page 437. */
const unlikelyInDos = /[^\0-\x7f\p{Script=Latin}]|ƒ|[^\0-\x7f]{3}/u;

async function unpack(entry: FileEntry): Promise<Blob> {
  if (entry.encrypted) throw new Refusal('locked');
  // Stored or deflated: browsers decompress nothing else.
  if (entry.compressionMethod !== 0 && entry.compressionMethod !== 8)
    throw new Refusal('unknown-compression');
  const parts: Uint8Array<ArrayBuffer>[] = [];
  try {
    await entry.getData(
      new WritableStream({ write: (part: Uint8Array<ArrayBuffer>) => void parts.push(part) }),
    );
  } catch (error) {
    throw new Refusal('damaged', error);
  }
  return new Blob(parts);
}
