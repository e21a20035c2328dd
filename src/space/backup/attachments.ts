/**
 * Encrypts attached files for a backup or a vault, and stores them again from there. It holds one piece at a
 * time, and `Copies` checks each against the file's id in both directions.
 */
import { concatBytes, fromHex, toHex, utf8 } from '../../base/bytes.ts';
import { Writer } from '../../base/codec.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { Copies, type StoreOutcome } from '../../services/files/copies.ts';
import { standardLayout as layout } from '../../services/files/layout.ts';
import { hasPiece, type FileId, type FileStore, type UpdateResult } from '../../storage/file-store.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import { readFileList, type FileEntry } from '../files/file-list.ts';
import { sha256 } from '../files/hashing.ts';
import { fileListIdOf, hasFiles } from '../files/list-id.ts';
import { ignoreExpected } from '../runtime/failures.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { startedFiles } from '../services/started.ts';
import { aesGcm } from '../web/aes-gcm.ts';

const tagBytes = 16;

export type SizedFile = Pick<FileEntry, 'id' | 'size'>;

/** This device's copies. */
export interface Attachments {
  readonly copies: Copies;
  freeBytes(): Promise<number>;
}

/** What became of the attached files in a backup or a vault. */
export interface RestoredFiles {
  /** How many were new here. */
  readonly added: number;
  /** The names of those that are damaged there, or do not fit here. */
  readonly failed: readonly string[];
}

/** Also the deleted ones. */
export function listedFiles({ documents, spaceId }: SpaceRuntime): FileEntry[] {
  const { document } = documents.valuesOf(fileListIdOf(spaceId));
  return hasFiles(document) ? [...readFileList(document, () => true).files.values()] : [];
}

/** Does not start the service of files, which would write to the log. */
export async function withAttachments<T>(
  runtime: SpaceRuntime,
  work: (attachments: Attachments) => Promise<T>,
): Promise<T> {
  const running = await startedFiles.get(runtime)?.driver.start();
  if (running !== undefined)
    return work({ copies: running.node.copies, freeBytes: () => running.store.freeBytes() });
  const store = await (await runtime.platform.load.files(runtime.spaceId)).openStore();
  try {
    return await work(await attachmentsIn(store));
  } finally {
    await store.close();
  }
}

export async function attachmentsIn(store: FileStore): Promise<Attachments> {
  const copies = new Copies(
    {
      layout,
      ports: {
        hash: (bytes, answer) => void sha256(bytes).then(hash => answer(toHex(hash))),
        read: (id, index, answer) =>
          void store.read(id, index).then(
            piece => answer(piece ?? 'missing'),
            () => answer('failed'),
          ),
        update: (id, change, answer) => void store.update(id, change).then(answer),
      },
    },
    await store.load(),
    () => undefined,
  );
  return { copies, freeBytes: () => store.freeBytes() };
}

/** Reads all of it. */
export const isIntact = ({ copies }: Attachments, id: FileId): Promise<boolean> =>
  new Promise(answer => copies.verify(id, answer));

export const encryptedLengthOf = (size: number, index: number): number =>
  layout.lengthOf(size, index) + tagBytes;
/** Of all pieces before `index`; by default, of the whole file. */
export function encryptedOffsetOf(size: number, index = layout.piecesOf(size)): number {
  if (index === 0) return 0;
  return layout.lengthOf(size, 0) + Math.min(size, layout.offsetOf(index)) + index * tagBytes;
}

/** A file's id fixes its content, so each of these keys encrypts one plaintext only. */
const keyOf = (secret: Uint8Array, id: FileId, index: number): Uint8Array =>
  nobleCrypto.hmacSha256(
    secret,
    concatBytes(utf8('peerloom/backup-piece/v1'), fromHex(id), new Writer().varUint(index).finish()),
  );

/** Undefined if the piece is missing or damaged. */
export async function encryptPiece(
  { copies }: Attachments,
  secret: Uint8Array,
  id: FileId,
  index: number,
): Promise<Uint8Array | undefined> {
  const piece = await new Promise<Uint8Array | undefined>(answer => copies.read(id, index, answer));
  return piece && aesGcm('encrypt', keyOf(secret, id, index), piece);
}

/**
 * Stores the files that this device lacks or has damaged. `read` returns an encrypted piece, or undefined if
 * there is none. An interrupted file keeps its pieces, and continues from them.
 */
export async function restoreFiles(
  attachments: Attachments,
  secret: Uint8Array,
  files: readonly FileEntry[],
  read: (file: FileEntry, index: number) => Promise<Uint8Array | undefined>,
): Promise<RestoredFiles> {
  const { copies } = attachments;
  const restore = async (file: FileEntry): Promise<boolean> => {
    const { id, size } = file;
    const storedBytes = (copies.records.get(id)?.stored ?? 0) * layout.pieceBytes;
    if (size - storedBytes > (await attachments.freeBytes())) return false;
    await new Promise<UpdateResult>(answer => copies.begin(id, size, { isPinned: true }, answer));
    for (let index = 0; index < layout.piecesOf(size); index++) {
      if (hasPiece(copies.records.get(id), index)) continue;
      const encrypted = await read(file, index);
      const piece =
        encrypted && (await aesGcm('decrypt', keyOf(secret, id, index), encrypted).catch(ignoreExpected));
      // An older backup, or a peer, may have what is damaged here.
      if (piece === undefined) continue;
      const outcome = await new Promise<StoreOutcome>(answer => copies.store(id, index, piece, answer));
      if (outcome === 'done') continue;
      if (outcome === 'full')
        await new Promise(answer => copies.update(id, { type: 'abandon', declines: false }, answer));
      break;
    }
    return isWhole(copies.records.get(id));
  };
  const failed: string[] = [];
  let added = 0;
  for (const file of files) {
    if (await isIntact(attachments, file.id)) continue;
    if (await restore(file)) added++;
    else failed.push(file.name);
  }
  return { added, failed };
}
