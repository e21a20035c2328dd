/** `node:crypto` and the global `crypto`, with seeded randomness. */
import crypto from 'node:crypto';
import { restricted, type Host } from './host.ts';

export function createCrypto(host: Host): { readonly web: object; readonly module: () => object } {
  function fill<View extends ArrayBufferView>(view: View, offset = 0, size = view.byteLength - offset): View {
    const bytes = new Uint8Array(view.buffer, view.byteOffset + offset, size);
    for (let at = 0; at < size; at++) bytes[at] = host.random.below(256);
    return view;
  }
  /** Returns `value`, and passes it to the callback if the call had one. */
  function deliver(value: unknown, callback: unknown): unknown {
    if (typeof callback === 'function')
      host.schedule(0, () => void Reflect.apply(callback, undefined, [null, value]));
    return value;
  }
  const web = {
    getRandomValues: fill,
    randomUUID: () =>
      'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, digit =>
        (digit === 'x' ? host.random.below(16) : 8 + host.random.below(4)).toString(16),
      ),
    subtle: restricted(host, 'crypto.subtle', Object.getPrototypeOf(crypto.subtle) as object),
  };
  const { createHash, createHmac, getHashes, hash, timingSafeEqual } = crypto;
  const allowed = {
    ...web,
    createHash,
    createHmac,
    getHashes,
    hash,
    timingSafeEqual,
    webcrypto: web,
    randomFillSync: fill,
    randomBytes: (size: number, callback?: unknown) => deliver(fill(Buffer.alloc(size)), callback),
    randomInt(...args: unknown[]) {
      const bounds = args.filter(arg => typeof arg === 'number');
      const min = bounds.at(-2) ?? 0;
      return deliver(min + host.random.below((bounds.at(-1) ?? 0) - min), args.at(-1));
    },
  };
  return { web, module: () => restricted(host, 'crypto', crypto, allowed) };
}
