/** Adding, fetching and cancelling a file. This loads with the engine. */
import type { StoreOutcome } from '../../services/files/copies.ts';
import type { UpdateResult } from '../../storage/file-store.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import { SpaceClosed } from '../edits.ts';
import { FileFailure } from './failure.ts';
import type { FileDriver } from './file-driver.ts';
import type { Running } from './running.ts';
import { writeDeleted, writeFile, type FileEntry } from './file-list.ts';
import { writeClaims } from './claims.ts';
import type { AddOptions } from './files.ts';
import { eachPiece, hashFile } from './hashing.ts';
import { edit, type FileOptions, type SpaceFile } from './space-file.ts';

/** Of the time that adding takes, about this much is hashing. */
const hashingShare = 0.2;

async function checkRoom(running: Running, neededBytes: number): Promise<void> {
  await running.measure();
  const freeBytes = running.node.roomBytes();
  if (neededBytes > freeBytes) throw new FileFailure('no-room', { neededBytes, freeBytes });
}

async function updated(call: (answer: (result: UpdateResult) => void) => void): Promise<void> {
  const { type } = await new Promise(call);
  if (type === 'full' || type === 'failed') throw new FileFailure(type === 'full' ? 'no-room' : 'disk');
}

/** @internal */
export async function add(
  driver: FileDriver,
  running: Running,
  content: Blob,
  { name, signal, onProgress }: AddOptions,
): Promise<FileEntry> {
  const { size, type } = content;
  const { copies } = running.node;
  await checkRoom(running, size);
  let done = 0;
  const progress = (bytes: number, share: number): void =>
    onProgress?.(Math.min(1, (done += (share * bytes) / size)));
  const unreadable = (cause: unknown): never => {
    signal?.throwIfAborted();
    throw cause instanceof FileFailure ? cause : new FileFailure('unreadable', { cause });
  };
  const { id, manifest } = await hashFile(
    content,
    signal,
    bytes => progress(bytes, hashingShare),
    running.hash,
  ).catch(unreadable);
  const store = async (index: number, bytes: Uint8Array): Promise<void> => {
    const outcome = await new Promise<StoreOutcome>(answer => copies.store(id, index, bytes, answer));
    const reasons = {
      full: 'no-room',
      corrupt: 'unreadable',
      failed: 'disk',
      refused: 'cancelled',
    } as const;
    if (outcome !== 'done') throw new FileFailure(reasons[outcome]);
    if (index > 0) progress(bytes.length, 1 - hashingShare);
  };
  const isIntact = await new Promise<boolean>(answer => copies.verify(id, answer));
  await updated(answer => copies.begin(id, size, { isPinned: true }, answer));
  try {
    if (!isIntact || !isWhole(copies.records.get(id))) {
      await store(0, manifest);
      await eachPiece(content, store, signal);
    }
    signal?.throwIfAborted();
  } catch (error) {
    await new Promise(answer => copies.update(id, { type: 'abandon', declines: false }, answer));
    unreadable(error);
  }
  const fileName = name ?? ('name' in content && typeof content.name === 'string' ? content.name : '');
  const { device, list } = driver;
  const entry = { id, size, type, name: fileName, addedBy: device, addedMs: driver.wallMs };
  const listed = list.files.get(id);
  edit(driver, document => {
    if (listed?.size !== size || listed.deletedMs !== undefined) writeFile(document, entry);
    writeDeleted(document, id, undefined);
    if (device !== undefined && listed?.claims.get(device) !== 'held')
      writeClaims(document, device, new Map([[id, 'held']]));
  });
  running.announce();
  return { ...entry, deletedMs: undefined, claims: new Map() };
}

/** @internal */
export async function read(
  driver: FileDriver,
  running: Running,
  file: SpaceFile,
  { signal }: FileOptions,
): Promise<Blob> {
  const { node, store } = running;
  const record = () => node.copies.records.get(file.id);
  for (;;) {
    signal?.throwIfAborted();
    const wasHere = isWhole(record());
    if (!wasHere && file.isDeleted) throw new FileFailure('deleted');
    if ((record()?.stored ?? 0) === 0) await checkRoom(running, file.size);
    // A full disk must not keep anybody from reading what is on it.
    await updated(answer => node.fetch(file.id, file.size, answer)).catch((error: unknown) => {
      if (!wasHere) throw error;
    });
    await driver.until(() => {
      if (isWhole(record())) return true;
      if (file.isDeleted) throw new FileFailure('deleted');
      if (record()?.state === 'declined') throw new FileFailure('cancelled');
      if (record() === undefined) throw new FileFailure('no-room');
      return undefined;
    }, signal);
    if (await new Promise<boolean>(answer => node.copies.verify(file.id, answer))) return store.blob(file.id);
    if (isWhole(record())) throw driver.isClosed ? new SpaceClosed() : new FileFailure('disk');
  }
}

/** @internal */
export const cancel = ({ node }: Running, { id, size }: SpaceFile): Promise<void> =>
  updated(answer => node.cancel(id, size, answer));
