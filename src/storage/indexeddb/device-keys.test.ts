/**
 * This test does to keys what some browsers do to them; Chromium itself can read all of them back.
 */
import { deleteDB } from 'idb';
import { afterEach, expect, test, vi } from 'vitest';
import { makeDeviceKeys, type DeviceKeys } from './device-keys.ts';
import { ProfileStore } from './profile-store.ts';

const clone = structuredClone;
const { subtle } = crypto;
const generateKey = subtle.generateKey.bind(subtle);

function clonesNo(algorithm: string): void {
  vi.stubGlobal('structuredClone', (value: unknown) => {
    for (const key of [value].flat())
      if (key instanceof CryptoKey && key.algorithm.name === algorithm) throw new TypeError('no');
    return clone(value);
  });
}

let store: ProfileStore | undefined;
async function keysOfNextVisit(): Promise<DeviceKeys> {
  store?.close();
  store = await ProfileStore.open();
  return store.deviceKeys();
}

afterEach(async () => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  store?.close();
  store = undefined;
  await deleteDB('peerloom');
});

const rawOf = async (key: CryptoKey) => new Uint8Array(await subtle.exportKey('raw', key));

test.each(['', 'X25519'])(
  'the next visit has the same keys, and they still sign and agree; cannot be cloned: %s',
  async algorithm => {
    clonesNo(algorithm);
    // The stored record has no key for which the browser would answer null.
    const { sealing } = await makeDeviceKeys();
    expect('wrappingKey' in sealing).toBe(algorithm === 'X25519');
    const before = await keysOfNextVisit();
    const after = await keysOfNextVisit();
    expect(await rawOf(after.signing.publicKey)).toEqual(await rawOf(before.signing.publicKey));
    expect(await rawOf(after.sealing.publicKey)).toEqual(await rawOf(before.sealing.publicKey));
    const message = Uint8Array.of(1, 2, 3);
    const signature = await subtle.sign('Ed25519', after.signing.privateKey, message);
    expect(await subtle.verify('Ed25519', before.signing.publicKey, signature, message)).toBe(true);
    const other = await generateKey('X25519', false, ['deriveBits']);
    const ours = { name: 'X25519', public: other.publicKey };
    const theirs = { name: 'X25519', public: before.sealing.publicKey };
    expect(await subtle.deriveBits(ours, after.sealing.privateKey, 256)).toEqual(
      await subtle.deriveBits(theirs, other.privateKey, 256),
    );
    for (const { privateKey } of [after.signing, after.sealing]) expect(privateKey.extractable).toBe(false);
  },
);

test('a record that the browser reads back as null is no keys: the device has new ones', async () => {
  await keysOfNextVisit();
  const database = await new Promise<IDBDatabase>(resolve => {
    const opening = indexedDB.open('peerloom');
    opening.onsuccess = () => resolve(opening.result);
  });
  const writing = database.transaction('device', 'readwrite');
  writing.objectStore('device').put(null, 'keys');
  await new Promise(resolve => (writing.oncomplete = resolve));
  database.close();
  const made = await keysOfNextVisit();
  expect(await rawOf((await keysOfNextVisit()).signing.publicKey)).toEqual(
    await rawOf(made.signing.publicKey),
  );
});

test.each(['Ed25519', 'X25519'])(
  'a browser that cannot make %s keys is distinguished from a disk that fails',
  async algorithm => {
    vi.spyOn(subtle, 'generateKey').mockImplementation((asked: unknown, ...rest: unknown[]) =>
      asked === algorithm
        ? Promise.reject(new DOMException('Unrecognized name.', 'NotSupportedError'))
        : (generateKey as (...args: unknown[]) => Promise<CryptoKeyPair>)(asked, ...rest),
    );
    await expect(makeDeviceKeys()).rejects.toMatchObject({ name: 'MissingInBrowser', what: algorithm });
  },
);

test('a device is not created if its signing key could not be read back', async () => {
  clonesNo('Ed25519');
  await expect(keysOfNextVisit()).rejects.toMatchObject({ name: 'MissingInBrowser' });
});
