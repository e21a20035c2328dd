/**
 * Whose devices are whose, against an obvious model: sets that are joined and left. Between what
 * honest devices say others write whatever they can: forged, half-signed, of another space, again.
 */
import { generateKeyPairSync, sign, verify } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { toHex } from '../../base/bytes.ts';
import { deviceIdOf, type DeviceId, type SpaceId } from '../../base/ids.ts';
import type { Version } from '../../consensus/machine/commands.ts';
import { nobleCrypto as crypto } from '../../base/crypto.ts';
import { personKeyOf } from './person-keys.ts';
import {
  decodePersonRecord,
  encodePersonRecord,
  messageOf,
  statementIdOf,
  type Signed,
  type Statement,
} from './person-records.ts';
import { Persons, readRelease } from './persons.ts';

const spaceId = 'ab'.repeat(16) as SpaceId;
const elsewhere = 'cd'.repeat(16) as SpaceId;

const all = Array.from({ length: 5 }, () => {
  const { privateKey, publicKey } = generateKeyPairSync('ed25519');
  const deviceKey = new Uint8Array(Buffer.from(publicKey.export({ format: 'jwk' }).x ?? '', 'base64url'));
  return { id: deviceIdOf(crypto, deviceKey), deviceKey, privateKey, publicKey };
});
type Device = (typeof all)[number];
const [phone, laptop, tablet, stranger, founder] = all as [Device, Device, Device, Device, Device];

/** Checked once: a test reads the same records hundreds of times. */
const checked = new Map<string, boolean>();
function holds({ deviceKey, message, signature }: Signed): boolean {
  const name = [deviceKey, message, signature].map(toHex).join();
  let known = checked.get(name);
  if (known === undefined) {
    const by = all.find(one => toHex(one.deviceKey) === toHex(deviceKey));
    known = by !== undefined && verify(null, message, by.publicKey, signature);
    checked.set(name, known);
  }
  return known;
}
const readable = { crypto, spaceId, holds };

/** The group's store, as far as it is about persons. */
class Store {
  readonly versions = new Map<string, Version>();
  #revision = 0;

  put(key: string, value: Uint8Array): void {
    const revision = ++this.#revision;
    const createdRevision = this.versions.get(key)?.createdRevision ?? revision;
    this.versions.set(key, { key, value, revision, createdRevision });
  }
  say(statement: Statement, by: readonly Device[], space = spaceId): string {
    const message = messageOf(crypto, space, statement);
    const signatures = by.map(({ deviceKey, privateKey }) => ({
      deviceKey,
      signature: new Uint8Array(sign(null, message, privateKey)),
    }));
    const id = statementIdOf(message);
    this.put(personKeyOf(id), encodePersonRecord({ statement, signatures }));
    return id;
  }
  same(asker: Device, asked: Device, nonce: number, by = [asker, asked], space = spaceId): string {
    const name = nonce.toString(16).padStart(32, '0');
    return this.say({ type: 'same', asker: asker.id, asked: asked.id, nonce: name }, by, space);
  }
  takeOut(device: Device, by: Device, ended = this.read().threadsOf(device.id)): string {
    return this.say({ type: 'apart', device: device.id, ended }, [by]);
  }
  read(versions: Iterable<Version> = this.versions.values()): Persons {
    return new Persons([...versions], founder.id, readable);
  }
}
const idsOf = (...devices: readonly Device[]): readonly DeviceId[] => devices.map(({ id }) => id).sort();

describe('[AGREE22] two devices are one person’s when both have signed that', () => {
  test('one signature asks the other device to confirm, and its answer closes the request', () => {
    const store = new Store();
    store.same(phone, laptop, 1, [phone]);
    expect(store.read().of(phone.id)).toEqual([phone.id]);
    expect(store.read().questions).toMatchObject([{ asker: phone.id, asked: laptop.id }]);
    store.same(phone, laptop, 1);
    expect(store.read().of(phone.id)).toEqual(idsOf(phone, laptop));
    expect(store.read().questions).toEqual([]);
  });

  test('nobody else signs in their place, asks in their name, or brings it from another space', () => {
    const store = new Store();
    store.same(phone, laptop, 1, [phone, stranger]);
    store.same(phone, laptop, 2, [phone, phone]);
    store.same(phone, laptop, 3, [stranger]);
    store.same(phone, laptop, 4, [phone, laptop], elsewhere);
    store.same(phone, phone, 5);
    expect(store.read().of(phone.id)).toEqual([phone.id]);
    // A question of the phone's own, though nobody can answer it for the laptop.
    expect(store.read().questions).toHaveLength(2);
  });

  test('changing any byte invalidates the signed statement', { tags: 'rest' }, () => {
    const store = new Store();
    store.same(phone, laptop, 1);
    const [version] = [...store.versions.values()] as [Version];
    const value = version.value!;
    for (let at = 0; at < value.length; at++) {
      const changed = value.slice();
      changed[at] = changed[at]! ^ 1;
      expect(store.read([{ ...version, value: changed }]).of(phone.id)).toEqual([phone.id]);
      expect(store.read([{ ...version, value: value.slice(0, at) }]).of(phone.id)).toEqual([phone.id]);
    }
    expect(decodePersonRecord(Uint8Array.of(...value, 0)).ok).toBe(false);
  });
});

describe('[AGREE23] a device is unpaired by another device of its person, or by the founder', () => {
  const three = (): Store => {
    const store = new Store();
    store.same(phone, laptop, 1);
    store.same(laptop, tablet, 2);
    return store;
  };

  test('the remaining devices stay one person, although they were paired through the removed one', () => {
    const store = three();
    store.takeOut(laptop, phone);
    expect(store.read().of(phone.id)).toEqual(idsOf(phone, tablet));
    expect(store.read().of(laptop.id)).toEqual([laptop.id]);
  });

  test('neither the device itself nor a stranger can unpair it, even a stranger who is paired later', () => {
    const store = three();
    store.takeOut(laptop, stranger);
    store.takeOut(laptop, laptop);
    store.same(tablet, stranger, 3);
    expect(store.read().of(laptop.id)).toEqual(idsOf(phone, laptop, tablet, stranger));
    store.takeOut(laptop, founder);
    expect(store.read().of(laptop.id)).toEqual([laptop.id]);
  });

  test('an unpaired device can neither unpair nor pair another', () => {
    const store = three();
    const before = store.read().threadsOf(laptop.id);
    store.takeOut(laptop, phone);
    store.takeOut(phone, laptop, before);
    store.same(laptop, stranger, 3);
    expect(store.read().of(phone.id)).toEqual(idsOf(phone, tablet));
    expect(store.read().of(laptop.id)).toEqual(idsOf(laptop, stranger));
  });

  test('a statement that is rewritten, or stored under an older key, does not gain precedence', () => {
    const store = three();
    const before = store.read().threadsOf(laptop.id);
    const early = personKeyOf('0'.repeat(32));
    store.put(early, new Uint8Array());
    const first = personKeyOf(store.takeOut(laptop, phone));
    const second = personKeyOf(store.takeOut(phone, laptop, before));
    store.put(first, store.versions.get(first)!.value!);
    store.put(early, store.versions.get(second)!.value!);
    expect(store.read().of(phone.id)).toEqual(idsOf(phone, tablet));
  });

  test('rewriting an old statement does not pair a device again; one newly signed by both does', () => {
    const store = three();
    const old = [...store.versions.values()];
    store.takeOut(laptop, phone);
    for (const { key } of old) store.versions.delete(key);
    for (const { key, value } of old) {
      store.put(key, value!);
      store.put(`${key}0`, value!);
    }
    expect(store.read().of(phone.id)).toEqual(idsOf(phone, tablet));
    store.same(laptop, phone, 3);
    expect(store.read().of(phone.id)).toEqual(idsOf(phone, laptop, tablet));
  });
});

test(
  '[AGREE22] [AGREE23] in any order, with anything written between, persons are the sets that honest devices made',
  { tags: 'rest' },
  async () => {
    const n = fc.nat({ max: 3 });
    const step = fc.record({
      what: fc.constantFrom('same', 'same', 'out', 'out', 'half', 'forged', 'outsider', 'again', 'elsewhere'),
      a: n,
      b: n,
      c: n,
      shuffle: fc.nat(),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 14 }), steps => {
        const store = new Store();
        const model = new Map(all.map(({ id }) => [id, new Set([id])]));
        steps.forEach(({ what, a, b, c, shuffle }, nonce) => {
          const [one, other, third] = [all[a]!, all[b]!, all[c]!];
          const person = model.get(one.id)!;
          const isMember = one !== other && person.has(other.id);
          if (what === 'same' && one !== other) {
            store.same(one, other, nonce);
            const joined = new Set([...person, ...model.get(other.id)!]);
            for (const id of joined) model.set(id, joined);
          } else if (what === 'out' && (isMember || c === 0)) {
            store.takeOut(other, isMember ? one : founder);
            model.get(other.id)!.delete(other.id);
            model.set(other.id, new Set([other.id]));
          } else if (what === 'half') store.same(one, other, nonce, [one]);
          else if (what === 'forged') store.same(one, other, nonce, [one, third === other ? one : third]);
          else if (what === 'elsewhere') store.same(one, other, nonce, [one, other], elsewhere);
          else if (what === 'outsider' && !person.has(other.id)) store.takeOut(other, one);
          else if (what === 'again' && store.versions.size > 0) {
            const versions = [...store.versions.values()];
            const { key, value } = versions[shuffle % versions.length]!;
            store.put(key, value!);
            store.put(personKeyOf(nonce.toString(16).padStart(32, '0')), value!);
          }
          const versions = [...store.versions.values()];
          const turned = [...versions.slice(shuffle % 7), ...versions.slice(0, shuffle % 7)].reverse();
          const read = store.read(turned);
          for (const [id, devices] of model) expect(read.of(id)).toEqual([...devices].sort());
        });
      }),
      { numRuns: 300 },
    );
  },
);

describe('[AGREE24] cancelling another device’s booking needs a signature', () => {
  const requestId = `${laptop.id}.00112233445566aa`;
  const statement: Statement = { type: 'released', wish: requestId, who: 'Ana', wallMs: 1_800_000_000_000 };
  const valueOf = (by: readonly Device[], space = spaceId): Uint8Array => {
    const store = new Store();
    return store.versions.get(personKeyOf(store.say(statement, by, space)))!.value!;
  };

  test('the record says who cancelled and when; one that is unsigned, or for another request, is ignored', () => {
    const release = { by: phone.id, who: 'Ana', wallMs: 1_800_000_000_000 };
    expect(readRelease(requestId, valueOf([phone]), readable)).toEqual(release);
    expect(readRelease(`${requestId}0`, valueOf([phone]), readable)).toBeUndefined();
    expect(readRelease(requestId, valueOf([]), readable)).toBeUndefined();
    expect(readRelease(requestId, valueOf([phone], elsewhere), readable)).toBeUndefined();
  });

  test('another device of the same person may cancel, and the founder if there is none', () => {
    const store = new Store();
    expect(store.read().canRelease(founder.id, laptop.id)).toBe(true);
    expect(store.read().canRelease(phone.id, laptop.id)).toBe(false);
    store.same(phone, laptop, 1);
    expect(store.read().canRelease(founder.id, laptop.id)).toBe(false);
    expect(store.read().canRelease(phone.id, laptop.id)).toBe(true);
    expect(store.read().canRelease(laptop.id, laptop.id)).toBe(false);
    store.takeOut(laptop, phone);
    expect(store.read().canRelease(founder.id, laptop.id)).toBe(false);
    expect(store.read().canRelease(phone.id, laptop.id)).toBe(true);
    expect(store.read().canRelease(laptop.id, phone.id)).toBe(false);
    expect(store.read().canRelease(founder.id, phone.id)).toBe(true);
  });
});

test('[AGREE30] under an access list nothing counts that a removed device has signed', () => {
  const store = new Store();
  store.same(phone, tablet, 1);
  store.same(phone, laptop, 2);
  store.takeOut(tablet, laptop);
  store.same(laptop, stranger, 3);
  store.same(laptop, founder, 4, [laptop]);
  expect(store.read().of(phone.id)).toEqual([phone.id, laptop.id, stranger.id].sort());
  const writers = new Set(all.filter(one => one !== laptop).map(({ deviceKey }) => toHex(deviceKey)));
  const persons = new Persons([...store.versions.values()], founder.id, { ...readable, writers });
  expect(persons.of(phone.id)).toEqual([phone.id, tablet.id].sort());
  expect(persons.questions.filter(({ asked }) => asked !== laptop.id)).toEqual([]);
  for (const by of [laptop, stranger])
    expect([persons.canRemove(by.id, phone.id), persons.canRelease(by.id, phone.id)]).toEqual([false, false]);
  expect(persons.canRelease(founder.id, laptop.id)).toBe(true);
});
