/**
 * The list of files as a document of named values (docs/protocols/files.md). Any writer can put anything
 * there, so reading accepts what has the right form and skips the rest.
 */
import { isBatchId as isHash, isId, type DeviceId } from '../../base/ids.ts';
import { plainLine } from '../../base/plain-line.ts';
import { shorten } from '../../base/shorten.ts';
import { fileBytesMax } from '../../services/files/layout.ts';
import { defaultPolicy } from '../../services/files/policy.ts';
import type {
  Claim,
  FileList,
  FilePolicy,
  ListedDevice,
  ListedFile,
} from '../../services/files/placement.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import type { FileId } from '../../storage/file-store.ts';

export interface FileEntry extends ListedFile {
  readonly name: string;
  /** A media type as its author gave it, or empty. */
  readonly type: string;
  readonly addedBy: DeviceId | undefined;
  readonly addedMs: number;
}

export interface NamedFileList extends FileList {
  readonly files: ReadonlyMap<FileId, FileEntry>;
}

export const fileNameLengthMax = 200;

/** One line without a path. A long name keeps its end, where the extension is. */
export function cleanFileName(name: string): string {
  return shorten(plainLine(name).replace(/[/\\]/g, '_'), fileNameLengthMax, 20) || 'file';
}
const cleanType = (type: string): string =>
  /^[\w.+-]{1,64}\/[\w.+-]{1,128}/.exec(type)?.[0].toLowerCase() ?? '';

export const isCopies = (value: unknown): value is FilePolicy['copies'] =>
  value === 2 || value === 3 || value === 'all';
export const isSafe = (value: unknown): value is FilePolicy['safe'] =>
  value === 'device' || value === 'two' || value === 'all';
const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;
const fieldsOf = (value: Value | undefined): readonly Value[] =>
  Array.isArray(value) ? (value as Value[]) : [];

function entriesOf(document: Document, name: string): [string, Value | undefined][] {
  const map = document.map(name);
  return map.keys().map(key => [key, map.get(key)]);
}

/** `mayWrite`: devices that were removed from the space count for nothing. */
export function readFileList(document: Document, mayWrite: (device: DeviceId) => boolean): NamedFileList {
  const devices = new Map<DeviceId, ListedDevice>();
  for (const [device, value] of entriesOf(document, 'devices') as [DeviceId, Value][]) {
    const [seenDay, isAlwaysOn] = fieldsOf(value);
    if (isId(device) && isCount(seenDay) && mayWrite(device))
      devices.set(device, { seenDay, isAlwaysOn: isAlwaysOn === true });
  }
  const deleted = new Map(entriesOf(document, 'deleted'));
  const files = new Map<FileId, FileEntry & { claims: Map<DeviceId, Claim> }>();
  for (const [id, value] of entriesOf(document, 'files')) {
    const [name, type, size, by, addedMs] = fieldsOf(value);
    if (!isHash(id) || typeof name !== 'string' || !isCount(size) || size > fileBytesMax) continue;
    const deletedMs = deleted.get(id);
    files.set(id, {
      id,
      size,
      name: cleanFileName(name),
      type: typeof type === 'string' ? cleanType(type) : '',
      addedBy: typeof by === 'string' && isId(by) ? (by as DeviceId) : undefined,
      addedMs: isCount(addedMs) ? addedMs : 0,
      deletedMs: isCount(deletedMs) ? deletedMs : undefined,
      claims: new Map(),
    });
  }
  for (const [key, claim] of entriesOf(document, 'claims')) {
    const [id, device] = key.split('/') as [FileId, DeviceId];
    if (devices.has(device) && (claim === 'held' || claim === 'declined' || claim === 'full'))
      files.get(id)?.claims.set(device, claim);
  }
  const [copies, safe] = [document.root.get('copies'), document.root.get('safe')];
  const policy = {
    copies: isCopies(copies) ? copies : defaultPolicy.copies,
    safe: isSafe(safe) ? safe : defaultPolicy.safe,
  };
  return { policy, files, devices };
}

export function writeFile(document: Document, file: Omit<FileEntry, 'claims' | 'deletedMs'>): void {
  const { id, name, type, size, addedBy = '', addedMs } = file;
  document.map('files').set(id, [cleanFileName(name), cleanType(type), size, addedBy, addedMs]);
}
export function writeDeleted(document: Document, id: FileId, deletedMs: number | undefined): void {
  const deleted = document.map('deleted');
  if (deletedMs !== undefined) deleted.set(id, deletedMs);
  else if (deleted.has(id)) deleted.delete(id);
}
