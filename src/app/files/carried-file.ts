/**
 * A backup of a space that this browser does not have. A tab holds one space, and going to another
 * one loads the page again. So the file waits in the browser's cache, and the tab remembers for
 * which space.
 */
import { decodeLinkFragment, spaceKeysOf } from '../../base/space-keys.ts';
import type { SpaceId } from '../../base/ids.ts';
import { isSealedWith } from '../../space/backup/sealed-backup.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { linkOf } from '../session/page-servers.ts';
import type { CarriedFile } from '../session/space-session.ts';
import { carriedKey } from './carried-key.ts';

const cacheName = 'peerloom-carried';
const address = '/carried.peerloom';
/** As much of a file as says with which key it was sealed. */
const headerBytes = 1024;

/** `text` has the link of the space somewhere. Goes there if the link opens the file. */
export async function carryFile(file: Blob, text: string): Promise<CarriedFile> {
  const fragment = /#([\w-]{20,})/.exec(text)?.[1] ?? text.trim();
  const link = decodeLinkFragment(fragment);
  if (!link.ok) return 'no-link';
  const { storage, spaceId } = { ...spaceKeysOf(nobleCrypto, link.secret), ...link.locked };
  const start = new Uint8Array(await file.slice(0, headerBytes).arrayBuffer());
  if (!isSealedWith(nobleCrypto, storage, start)) return 'other-link';
  const cache = await caches.open(cacheName);
  await cache.put(address, new Response(file));
  sessionStorage.setItem(carriedKey, spaceId);
  location.assign(linkOf(fragment));
  return 'on-its-way';
}

/** The file that was carried to this space. It is handed out once. */
export async function carriedTo(spaceId: SpaceId): Promise<Blob | undefined> {
  if (sessionStorage.getItem(carriedKey) !== spaceId) return undefined;
  sessionStorage.removeItem(carriedKey);
  const cache = await caches.open(cacheName);
  const file = await (await cache.match(address))?.blob();
  await caches.delete(cacheName);
  return file;
}
