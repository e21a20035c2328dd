/**
 * A backup that is copied over a folder leaves that folder's newer LevelDB log in place. LevelDB would replay it on top
 * of the backup, without what was written in between.
 */
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { logBlockBytes, logHeaderBytes } from './level-checksums.ts';

/** The record types with which a write begins: with its first sequence number (8), and its count (4). */
const beginningTypes = [1, 2];
const writeHeaderBytes = 12;

/** Deletes the logs that do not continue the oldest one. The database must be closed. */
export async function dropStrayLogs(folder: string): Promise<void> {
  const names = (await readdir(folder)).filter(name => /^\d+\.log$/.test(name));
  const [oldest, ...later] = names.sort((a, b) => parseInt(a, 10) - parseInt(b, 10));
  if (oldest === undefined || later.length === 0) return;
  let { next } = sequencesIn(await readFile(join(folder, oldest)));
  for (const name of later) {
    const sequences = sequencesIn(await readFile(join(folder, name)));
    if (sequences.first === next) next = sequences.next;
    else await rm(join(folder, name));
  }
}

/** Both are undefined for an empty log. */
function sequencesIn(log: Buffer): { first: bigint | undefined; next: bigint | undefined } {
  let first: bigint | undefined;
  let next: bigint | undefined;
  /** A write's header may be split between two blocks. */
  let header: Buffer | undefined;
  for (let at = 0; at + logHeaderBytes <= log.length;) {
    const end = at + logHeaderBytes + log.readUInt16LE(at + 4);
    if (beginningTypes.includes(log.readUInt8(at + 6))) header = Buffer.alloc(0);
    header &&= Buffer.concat([header, log.subarray(at + logHeaderBytes, end)]);
    if (header !== undefined && header.length >= writeHeaderBytes) {
      first ??= header.readBigUInt64LE(0);
      next = header.readBigUInt64LE(0) + BigInt(header.readUInt32LE(8));
      header = undefined;
    }
    const left = logBlockBytes - (end % logBlockBytes);
    at = left < logHeaderBytes ? end + left : end;
  }
  return { first, next };
}
