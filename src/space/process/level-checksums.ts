/**
 * Verifies the checksums in LevelDB's own files, which classic-level does not do. They are all that protects
 * the cluster folders of version 1.0, and a migration must not give damaged data a valid checksum.
 */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { decode, Reader } from '../../base/codec.ts';
import { crc32c } from '../../storage/crc32c.ts';
import { unlessMissing } from './durable-files.ts';

export const logBlockBytes = 32 * 1024;
/** Checksum (4), length (2), type (1). */
export const logHeaderBytes = 7;
const footerBytes = 48;
/** Every whole table ends with it. */
export const tableMagic = '57fb808b247547db';

/** Call it before opening the database, which drops the damaged parts of its log. */
export async function verifyLevelFiles(folder: string): Promise<void> {
  for (const name of (await readdir(folder).catch(unlessMissing)) ?? []) {
    if (!/\.(?:log|ldb)$/.test(name)) continue;
    const file = await readFile(join(folder, name)).catch(unlessMissing);
    if (file && !(name.endsWith('.log') ? isSoundLog(file) : isSoundTable(file)))
      throw new Error(`${join(folder, name)} is damaged: it fails its checksum`);
  }
}

function maskedCrc(bytes: Uint8Array): number {
  const crc = crc32c(bytes);
  return (((crc >>> 15) | (crc << 17)) + 0xa282ead8) >>> 0;
}

function isSoundLog(file: Buffer): boolean {
  for (let at = 0; at + logHeaderBytes <= file.length;) {
    const end = at + logHeaderBytes + file.readUInt16LE(at + 4);
    // A crash leaves a last record that is cut off, or zeros.
    if (end > file.length) return file.length - at <= logBlockBytes;
    if (maskedCrc(file.subarray(at + 6, end)) !== file.readUInt32LE(at))
      return file.subarray(end - 1).every(byte => byte === 0);
    const left = logBlockBytes - (end % logBlockBytes);
    at = left < logHeaderBytes ? end + left : end;
  }
  return true;
}

function isSoundTable(file: Buffer): boolean {
  // A crash leaves an unfinished table. If it is in use, LevelDB refuses it.
  if (file.subarray(-8).toString('hex') !== tableMagic) return true;
  /** A handle is an offset and a size. A block is followed by its compression (1) and checksum (4). */
  function blockAt(handle: Reader): Buffer {
    const from = handle.varUint(file.length);
    const end = from + handle.varUint(file.length - from - 5) + 1;
    const block = file.subarray(from, end);
    return maskedCrc(block) === file.readUInt32LE(end) ? block : handle.fail('checksum');
  }
  return decode(file.subarray(-footerBytes), footer => {
    blockAt(footer); // The metaindex.
    const block = blockAt(footer);
    footer.bytes(footer.left);
    const index = block.at(-1) === 0 ? block.subarray(0, -1) : decodeSnappy(block.subarray(0, -1));
    const restarts = index.readUInt32LE(index.length - 4);
    const entries = new Reader(index.subarray(0, -4 * (restarts + 1)));
    while (entries.left > 0) {
      entries.varUint(); // How much of the key is shared.
      const keyBytes = entries.varUint();
      entries.varUint(); // The length of the handle.
      entries.bytes(keyBytes);
      blockAt(entries);
    }
  }).ok;
}

/** Decodes bytes that have passed their checksum. */
function decodeSnappy(bytes: Uint8Array): Buffer {
  const reader = new Reader(bytes);
  const littleEndian = (length: number) => Buffer.from(reader.bytes(length)).readUIntLE(0, length);
  const output = Buffer.alloc(reader.varUint());
  for (let at = 0; reader.left > 0;) {
    const tag = reader.byte();
    const kind = tag & 3;
    const size = tag >> 2;
    if (kind === 0) {
      const literal = reader.bytes(1 + (size < 60 ? size : littleEndian(size - 59)));
      output.set(literal, at);
      at += literal.length;
      continue;
    }
    const distance = kind === 1 ? (size >> 3) * 256 + reader.byte() : littleEndian(2 * kind - 2);
    const end = at + (kind === 1 ? 4 + (size & 7) : 1 + size);
    for (; at < end; at++) output[at] = output.readUInt8(at - distance);
  }
  return output;
}
