/**
 * A backup of a whole space: its log, and the **extras** that no log holds, which are the store and the attached
 * files. Files are streamed, so memory does not grow with them. The format is in docs/protocols/backup.md.
 */
import { decode, Writer } from '../../base/codec.ts';
import { fileBytesMax, hashBytes, standardLayout as layout } from '../../services/files/layout.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import { encodeOuterHeader, innerEndOf, outerHeaderBytes } from '../../sync/backup.ts';
import type { FileEntry } from '../files/file-list.ts';
import { TransientFailure } from '../runtime/failures.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { keepRestoredStore, storeForBackup } from '../services/restored-store.ts';
import {
  encryptedLengthOf,
  encryptedOffsetOf,
  encryptPiece,
  isIntact,
  listedFiles,
  restoreFiles,
  withAttachments,
  type RestoredFiles,
  type SizedFile,
} from './attachments.ts';
import { encryptLog } from './copy-log.ts';

const version = 1;
const secretBytes = 32;
const readAtOnceBytes = 4 * 1024 * 1024;

type Progress = (share: number) => void;

interface Extras {
  /** Random. The keys of the files' pieces are derived from it. */
  readonly secret: Uint8Array;
  /** In the order in which they follow the inner file. */
  readonly files: readonly SizedFile[];
  readonly store: Uint8Array | undefined;
}

export function encodeExtras({ secret, files, store = new Uint8Array() }: Extras): Uint8Array {
  const writer = new Writer().byte(version).bytes(secret).varUint(files.length);
  for (const { id, size } of files) writer.id(id).varUint(size);
  return writer.varBytes(store).finish();
}

export function decodeExtras(bytes: Uint8Array | undefined): Extras | undefined {
  const decoded = decode(bytes ?? new Uint8Array(), (reader): Extras => {
    if (reader.byte() !== version) reader.fail('unknown version');
    const secret = reader.bytes(secretBytes);
    const files = Array.from({ length: reader.varUint(Math.floor(reader.left / hashBytes)) }, () => ({
      id: reader.id(hashBytes),
      size: reader.varUint(fileBytesMax),
    }));
    const store = reader.varBytes(reader.left);
    return { secret, files, store: store.length > 0 ? store : undefined };
  });
  return decoded.ok ? decoded.value : undefined;
}

const bytesIn = (files: readonly SizedFile[]): number =>
  files.reduce((sum, { size }) => sum + encryptedOffsetOf(size), 0);

// ── Writing ─────────────────────────────────────────────────────────────────────────────────────────────────

export interface CheckedFiles {
  /** Those of which this device has an intact copy. Deleted ones count, since they can be restored. */
  readonly held: readonly FileEntry[];
  /** Those that a backup would lack. */
  readonly lacking: readonly FileEntry[];
}

/** Reads every copy. `fetch` tries to get a file that is not here, and resolves with whether it is then. */
export async function checkFiles(
  runtime: SpaceRuntime,
  progress?: Progress,
  fetch?: (file: FileEntry) => Promise<boolean>,
): Promise<CheckedFiles> {
  const all = listedFiles(runtime);
  const held: FileEntry[] = [];
  const lacking: FileEntry[] = [];
  if (all.length === 0) return { held, lacking };
  const allBytes = bytesIn(all);
  let doneBytes = 0;
  await withAttachments(runtime, async attachments => {
    for (const file of all) {
      const isWanted = file.deletedMs === undefined;
      const isHere =
        isWhole(attachments.copies.records.get(file.id)) && (await isIntact(attachments, file.id));
      if (isHere || (isWanted && (await fetch?.(file)) === true)) held.push(file);
      else if (isWanted) lacking.push(file);
      doneBytes += bytesIn([file]);
      progress?.(doneBytes / allBytes);
    }
  });
  return { held, lacking };
}

export interface BackupOptions {
  /** From `checkFiles`. */
  readonly files: readonly FileEntry[];
  /** Goes before the log, as from `encodePointers`. */
  readonly head?: Uint8Array<ArrayBuffer> | undefined;
  readonly progress?: Progress | undefined;
}

/** Resolves once the log is encrypted. `writeTo` then writes the file, and rejects if a copy has gone bad since. */
export async function beginBackup(
  runtime: SpaceRuntime,
  { files, head = new Uint8Array(), progress }: BackupOptions,
) {
  const store = storeForBackup(runtime);
  const secret = crypto.getRandomValues(new Uint8Array(secretBytes));
  // Without extras, every earlier version opens the file.
  const extras = files.length > 0 || store !== undefined ? encodeExtras({ secret, files, store }) : undefined;
  const filesBytes = bytesIn(files);
  // The size of the log is not known before it is read.
  const logShare = readAtOnceBytes / (readAtOnceBytes + filesBytes);
  const { file, clock, missing } = await encryptLog(
    runtime,
    new Map(),
    share => progress?.(share * logShare),
    extras,
  );
  const inner = new Blob([head, file]);
  const writeTo = async (write: (bytes: Uint8Array) => void | Promise<void>): Promise<void> => {
    if (extras !== undefined) await write(encodeOuterHeader(inner.size));
    for (let at = 0; at < inner.size; at += readAtOnceBytes)
      await write(await sourceOf(inner).read(at, readAtOnceBytes));
    if (files.length === 0) return;
    let doneBytes = 0;
    await withAttachments(runtime, async attachments => {
      for (const { id, size, name } of files)
        for (let index = 0; index < layout.piecesOf(size); index++) {
          const piece = await encryptPiece(attachments, secret, id, index);
          if (piece === undefined) throw new TransientFailure(`${name} can no longer be read`);
          await write(piece);
          doneBytes += piece.length;
          progress?.(logShare + ((1 - logShare) * doneBytes) / filesBytes);
        }
    });
  };
  return { clock, missing, hasStore: store !== undefined, writeTo };
}

// ── Reading ─────────────────────────────────────────────────────────────────────────────────────────────────

/** A file that need not fit into memory. `read` returns less at its end. */
export interface ByteSource {
  readonly size: number;
  read(at: number, length: number): Promise<Uint8Array>;
}

export const sourceOf = (blob: Blob): ByteSource => ({
  size: blob.size,
  read: async (at, length) => new Uint8Array(await blob.slice(at, at + length).arrayBuffer()),
});

async function logEndOf(source: ByteSource): Promise<number> {
  return Math.min(source.size, innerEndOf(await source.read(0, outerHeaderBytes)) ?? Infinity);
}

/** All of a backup except its attached files. */
export const readLogPart = async (source: ByteSource): Promise<Uint8Array> =>
  source.read(0, await logEndOf(source));

export interface RestoredExtras {
  /** Undefined if the backup has no files. */
  readonly files: RestoredFiles | undefined;
  /** The backup's store is kept for a takeover. */
  readonly hasStore: boolean;
}

/** Call it once the log is ingested: only listed files are stored. `bytes`: the `extras` of that backup. */
export async function restoreExtras(
  runtime: SpaceRuntime,
  source: ByteSource,
  bytes: Uint8Array | undefined,
  progress?: Progress,
): Promise<RestoredExtras> {
  const extras = decodeExtras(bytes);
  const hasStore = extras?.store !== undefined && (await keepRestoredStore(runtime, extras.store));
  if (extras === undefined || extras.files.length === 0) return { files: undefined, hasStore };
  const starts = new Map<string, number>();
  let end = await logEndOf(source);
  for (const file of extras.files) {
    starts.set(file.id, end);
    end += bytesIn([file]);
  }
  const startOf = ({ id }: SizedFile): number => starts.get(id) ?? 0;
  const listed = listedFiles(runtime)
    .filter(({ id }) => starts.has(id))
    .sort((a, b) => startOf(a) - startOf(b));
  const files = await withAttachments(runtime, attachments =>
    restoreFiles(attachments, extras.secret, listed, (file, index) => {
      const at = startOf(file) + encryptedOffsetOf(file.size, index);
      progress?.(at / end);
      return source.read(at, encryptedLengthOf(file.size, index));
    }),
  );
  return { files, hasStore };
}
