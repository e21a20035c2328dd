/**
 * Saves a backup or an export. Past its budget for Blobs, Chromium makes broken ones without an error, and their
 * download fails unseen. So what may be large goes straight to the disk, and a download is read back first.
 */
import { ask } from '../../ui/ask.ts';
import { startDownload } from '../../ui/download.ts';
import type { FileContent, WriteTo } from '../session/storage-session.ts';
import { saveStrings } from './save-strings.ts';

/** Bytes are handed to the browser as a Blob this often, so that they leave the heap. */
const partBytes = 8 * 1024 * 1024;

export interface Saved {
  /** `written`: all of it is on the disk. `downloading`: the browser has it. */
  readonly type: 'written' | 'downloading';
  readonly name: string;
  readonly bytes: number;
}

type Picker = (options: {
  suggestedName: string;
}) => Promise<FileSystemFileHandle & { remove?(): Promise<void> }>;

/** Undefined if the person cancels. */
export async function saveFile(name: string, content: FileContent): Promise<Saved | undefined> {
  const { showSaveFilePicker: pick } = globalThis as { showSaveFilePicker?: Picker };
  if (!(content instanceof Blob) && pick !== undefined) return writeToDisk(pick, name, content);
  const blob = await blobOf(content);
  await checkReadable(blob);
  startDownload(name, blob);
  return { type: 'downloading', name, bytes: blob.size };
}

export async function blobOf(content: FileContent): Promise<Blob> {
  if (content instanceof Blob) return content;
  const parts: Blob[] = [];
  const waiting: Uint8Array<ArrayBuffer>[] = [];
  let waitingBytes = 0;
  await content(bytes => {
    waiting.push(bytes as Uint8Array<ArrayBuffer>);
    waitingBytes += bytes.length;
    if (waitingBytes < partBytes) return;
    parts.push(new Blob(waiting.splice(0)));
    waitingBytes = 0;
  });
  return new Blob([...parts, ...waiting], { type: 'application/octet-stream' });
}

async function checkReadable(blob: Blob): Promise<void> {
  try {
    for (let at = 0; at < blob.size; at += partBytes) await blob.slice(at, at + partBytes).arrayBuffer();
  } catch (cause) {
    throw Object.assign(new Error('the browser cannot hold the file', { cause }), { isTooLargeToHold: true });
  }
}

async function writeToDisk(
  pick: Picker,
  suggestedName: string,
  writeTo: WriteTo,
): Promise<Saved | undefined> {
  // The picker opens only just after a press, and preparing may have taken longer.
  if (!navigator.userActivation.isActive && !(await ask(saveStrings.ready))) return undefined;
  const handle = await pick({ suggestedName }).catch((error: unknown) => {
    if (error instanceof DOMException && error.name === 'AbortError') return undefined;
    throw error;
  });
  if (handle === undefined) return undefined;
  const stream = await handle.createWritable();
  let bytes = 0;
  try {
    await writeTo(part => {
      bytes += part.length;
      return stream.write(part as Uint8Array<ArrayBuffer>);
    });
    await stream.close();
  } catch (error) {
    // The picker has made an empty file, which must not pass for a backup.
    await Promise.allSettled([stream.abort().finally(() => handle.remove?.())]);
    throw error;
  }
  return { type: 'written', name: handle.name, bytes };
}
