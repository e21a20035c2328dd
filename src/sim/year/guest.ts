/** A guest's browser in the virtual world. */
import { assert } from '../../base/assert.ts';
import { concatBytes, equalBytes } from '../../base/bytes.ts';
import { GuestClient } from '../../guests/client.ts';
import { decodeFragment } from '../../services/guest-links/keys.ts';
import { ciphers } from './device.ts';
import type { VirtualWorld } from './world.ts';

/** As on a virtual device: the key, and then the plaintext. */
function cipher(operation: 'encrypt' | 'decrypt', key: Uint8Array, bytes: Uint8Array): Promise<Uint8Array> {
  if (operation === 'encrypt') return Promise.resolve(concatBytes(key, bytes));
  return equalBytes(key, bytes.subarray(0, key.length))
    ? Promise.resolve(bytes.slice(key.length))
    : Promise.reject(new Error('another key'));
}

export async function openAsGuest(
  world: VirtualWorld,
  fragment: string,
  storage = new Map<string, string>(),
  clockOffsetMs = 0,
): Promise<GuestClient> {
  const link = decodeFragment(fragment);
  assert(link !== undefined, 'a guest link is well formed');
  const { randomBytes } = world.system;
  const wallMs = (): number => world.system.clock.wallMs() + clockOffsetMs;
  const client = new GuestClient(
    {
      ...ciphers,
      cipher,
      randomBytes,
      storage,
      wallMs,
      host: request => world.host.request(request, 'guests'),
    },
    link,
  );
  await client.refresh();
  return client;
}

export function itemsOf({ view }: GuestClient): string[] {
  return view && 'items' in view.content ? view.content.items.map(({ id }) => id) : [];
}
