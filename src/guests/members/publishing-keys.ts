/**
 * Hands a guest link's publishing key, which signs what guests see, to the writers, and to no reader
 * (GUEST3). Whoever has it encrypts it to each writer that lacks it. Before the first access list everybody
 * writes, so it is also encrypted to the space's first secret, which readers never get: a device that joins
 * then needs nobody to be online.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import { fromHex, toHex } from '../../base/bytes.ts';
import { deviceIdOf } from '../../base/ids.ts';
import { writersIn } from '../../replica/access/new-access-list.ts';
import { readLogEnds } from '../../space/access/log-ends.ts';
import type { ValuesSession } from '../../space/document-sessions.ts';
import { openBox, encryptBox, type BoxCipher } from '../../space/recovery/encrypted-box.ts';
import type { Device } from '../../space/runtime/platform.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { derive, keyBytes } from '../../services/guest-links/keys.ts';
import { isWeakEncryptionKey } from '../../base/weak-keys.ts';
import { entryOf } from '../../services/guest-links/links.ts';
import { ignoreExpected } from '../../space/runtime/failures.ts';

/**
 * The devices' X25519 public keys, in the catalogue; the map's name is stored. Certificates are at the start
 * of the log, which an old space should read only once.
 */
const encryptionKeysMap = 'sealingKeys' satisfies StoredKey<'catalogue'>;

export class PublishingKeys {
  readonly #runtime: SpaceRuntime;
  readonly #catalogue: ValuesSession;
  readonly #tools: BoxCipher;
  /** The devices whose certificates were looked for. */
  readonly #sought = new Set<string>();

  constructor(runtime: SpaceRuntime, catalogue: ValuesSession, tools: BoxCipher) {
    this.#runtime = runtime;
    this.#catalogue = catalogue;
    this.#tools = tools;
  }

  /** The recipients whose boxes (encrypted copies of the key) this device can open. */
  #own(): Map<string, Device> {
    const { platform, replica, keys } = this.#runtime;
    const { curves } = this.#tools;
    const own = new Map<string, Device>([[replica.deviceId, platform.device]]);
    if (replica.gate !== undefined) return own;
    const secret = derive('writers', keys.membership);
    return own.set('space', {
      ...platform.device,
      sealingKey: curves.encryptionKeyOf(secret),
      agree: theirs => Promise.resolve(curves.agree(secret, theirs)),
    });
  }

  async open(id: string): Promise<Uint8Array | undefined> {
    for (const [name, device] of this.#own()) {
      const box = entryOf(this.#catalogue.document, id).get(`key/${name}`);
      const { key } = box instanceof Uint8Array ? await openBox(this.#tools, device, box) : {};
      if (typeof key !== 'string' || !/^[0-9a-f]{64}$/.test(key)) continue;
      if (toHex(this.#tools.curves.signingKeyOf(fromHex(key))) === id) return fromHex(key);
    }
    return undefined;
  }

  /** The values that the link's entry lacks. */
  async missingBoxes(id: string, key: Uint8Array): Promise<Map<string, Uint8Array>> {
    const own = [...this.#own()].map(([name, { sealingKey }]) => [name, sealingKey] as const);
    const boxes = new Map<string, Uint8Array>();
    for (const [name, sealingKey] of [...own, ...(await this.#otherWriters()), ...this.#codes()])
      if (!entryOf(this.#catalogue.document, id).has(`key/${name}`))
        boxes.set(`key/${name}`, await encryptBox(this.#tools, sealingKey, { key: toHex(key) }));
    return boxes;
  }

  /** The writers' recovery codes: a recovered device may have no other writer to get the key from. */
  #codes(): (readonly [string, Uint8Array])[] {
    const registered = this.#runtime.locks.loaded?.codes.all() ?? [];
    return registered
      .map(({ key }) => [key.signingKey, fromHex(key.sealingKey)] as const)
      .filter(([, key]) => !isWeakEncryptionKey(key));
  }

  async #otherWriters(): Promise<(readonly [string, Uint8Array])[]> {
    const { driver, replica } = this.#runtime;
    if (replica.gate === undefined) return [];
    const idOf = (key: string): string => deviceIdOf(this.#tools.crypto, fromHex(key));
    const writers = new Set([...replica.gate.access.writers].map(idOf));
    const devices = replica
      .status()
      .devices.flatMap(({ deviceId }) => (writers.has(deviceId) ? deviceId : []));
    const known = this.#catalogue.document.map(encryptionKeysMap);
    if (devices.some(device => !known.has(device) && !this.#sought.has(device))) {
      const ends = await readLogEnds(driver, replica, 1).catch(ignoreExpected);
      if (driver.isClosed || driver.replica !== replica) return [];
      for (const device of devices) this.#sought.add(device);
      this.#catalogue.transact(() => {
        for (const { deviceKey, sealingKey } of writersIn({ gate: replica.gate, delivered: ends?.() ?? [] }))
          if (!known.has(idOf(deviceKey))) known.set(idOf(deviceKey), sealingKey);
      });
    }
    return devices.flatMap(device => {
      const key = known.get(device);
      return key instanceof Uint8Array && key.length === keyBytes && !isWeakEncryptionKey(key)
        ? [[device, key] as const]
        : [];
    });
  }
}
