/**
 * Carries a backup file across a page load, to a space that this browser does not have. A tab holds one
 * space, and opening another reloads the page. So the file waits in the browser's cache, and the tab records
 * for which space.
 */
import { decodeLinkFragment, spaceKeysOf } from '../../base/space-keys.ts';
import { fromHex, toHex } from '../../base/bytes.ts';
import { isEncryptedWith } from '../../space/backup/encrypted-backup.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { linkOf } from '../session/page-servers.ts';
import type { CarriedFile, ImportResult } from '../session/storage-session.ts';
import { carriedKey } from './carried-key.ts';
import { importFile, type SpaceFiles } from './space-files.ts';
import { decodeBackupWithAccess } from '../../space/backup/backup-with-access.ts';

const cacheName = 'peerloom-carried';
const address = '/carried.peerloom';
/** Enough of a file to identify the key that it was encrypted with. */
const headerBytes = 1024 * 1024;
/** The storage key of the link waits with the file. */
const keyHeader = 'x-storage-key';

/** `text` contains the space's link. Navigates to that space if the file may be readable there. */
export async function carryFile(
  { keys, replica, imageStore }: SpaceFiles,
  file: Blob,
  text: string,
): Promise<CarriedFile> {
  const fragment = /#([\w-]{20,})/.exec(text)?.[1] ?? text.trim();
  const link = decodeLinkFragment(fragment);
  if (!link.ok) return 'no-link';
  const { storage, spaceId } = { ...spaceKeysOf(nobleCrypto, link.secret), ...link.locked };
  const start = decodeBackupWithAccess(new Uint8Array(await file.slice(0, headerBytes).arrayBuffer())).backup;
  const isOpen = spaceId === keys.spaceId;
  // If this device has that space, it also has the older keys. Those of the open one were tried.
  const mayHaveKey = !isOpen && (await imageStore.spaces()).some(space => space.spaceId === spaceId);
  if (!mayHaveKey && !isEncryptedWith(nobleCrypto, storage, start)) return 'other-link';
  if (isOpen && link.locked === undefined && replica.gate?.access.accessLists.length === 0)
    return 'newer-link-open';
  const cache = await caches.open(cacheName);
  await cache.put(address, new Response(file, { headers: { [keyHeader]: toHex(storage) } }));
  sessionStorage.setItem(carriedKey, spaceId);
  location.assign(linkOf(fragment));
  return 'on-its-way';
}

/** Imports the file that was carried to this space, once. */
export async function takeCarried(files: () => SpaceFiles): Promise<ImportResult> {
  if (sessionStorage.getItem(carriedKey) !== files().keys.spaceId) return { ok: true, added: 0 };
  sessionStorage.removeItem(carriedKey);
  const response = await (await caches.open(cacheName)).match(address);
  const [file, key] = [await response?.blob(), response?.headers.get(keyHeader) ?? undefined];
  await caches.delete(cacheName);
  return file === undefined
    ? { ok: true, added: 0 }
    : importFile(files, file, key === undefined ? key : fromHex(key));
}
