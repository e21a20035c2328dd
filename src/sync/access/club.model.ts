/**
 * For tests: devices that write batches and records by hand, and what counts by the plain reading of
 * the rules.
 */
import { equalBytes, toHex, utf8 } from '../../base/bytes.ts';
import { replicaIdOf, type BatchId } from '../../base/ids.ts';
import type { Keyring } from '../../base/keyring.ts';
import { foundedSecret, spaceKeysOf } from '../../base/space-keys.ts';
import { signatureOf } from '../../sim/signer.ts';
import {
  encodeUnsigned,
  signedMessage,
  withSignature,
  type Batch,
  type Certificate,
  type Operations,
  type RecordBody,
} from '../batch.ts';
import { nobleCrypto as crypto } from '../../base/crypto.ts';
import { idsOf, rootOf } from './access.ts';
import type { Curves } from './curves.ts';
import { emptyKeyring, keyOf } from './keyring.ts';
import { linkKeyOf, makeEntry, rotateKey, secretOf, type Ciphers } from './key-rotation.ts';
import { encodeRecord, readRecord, type AccessList, type PublicKey, type RecordFields } from './records.ts';

const hashOf = (text: string): Uint8Array => crypto.sha256(utf8(text));
const belowField = (key: Uint8Array): Uint8Array => key.map((byte, at) => (at === 31 ? byte & 0x3f : byte));

/** A thousand times cheaper than the real ones, and as good against those who do not try. */
export const plainCurves: Curves = {
  signingKeyOf: secret => belowField(crypto.sha256(secret)),
  sign: (secret, message) => signatureOf(plainCurves.signingKeyOf(secret), message),
  verify: (key, message, signature) => equalBytes(signatureOf(key, message), signature),
  encryptionKeyOf: secret => belowField(crypto.sha256(secret)),
  agree: (secret, key) => plainCurves.encryptionKeyOf(secret).map((byte, at) => byte ^ (key[at] ?? 0)),
};

export class Club implements Ciphers {
  readonly crypto = crypto;
  readonly curves: Curves;
  /** Names Ana as the founder. */
  readonly firstSecret: Uint8Array;
  readonly spaceId;
  /** In the order of their making. */
  readonly batches: Batch[] = [];
  readonly #devices = new Map<string, Device>();
  readonly #keys = new Map<BatchId, Uint8Array>();

  constructor(curves = plainCurves) {
    this.curves = curves;
    this.firstSecret = foundedSecret(crypto, curves.signingKeyOf(hashOf('Ana')), new Uint8Array(16));
    this.spaceId = spaceKeysOf(crypto, this.firstSecret).spaceId;
  }

  device(name: string): Device {
    const device = this.#devices.get(name) ?? new Device(this, name);
    this.#devices.set(name, device);
    return device;
  }

  lock(
    signer: Device,
    stay: readonly Device[],
    before: readonly AccessList[] = [],
    more: { keepsLink?: boolean; older?: Uint8Array[] } = {},
  ): AccessList {
    const drawn = String(this.batches.length);
    const chance = Uint8Array.of(...hashOf(`key ${drawn}`).subarray(0, 16), ...hashOf(`seal ${drawn}`));
    const plan = {
      signer: signer.key,
      name: signer.name,
      before: idsOf(before).sort(),
      devices: [...new Set([signer, ...stay])].map(({ key, sealingKey }) => ({ deviceKey: key, sealingKey })),
      older: more.older ?? [],
      keptSecret: more.keepsLink ? this.firstSecret : undefined,
    };
    const accessList = readRecord(signer.record(rotateKey(this, plan, chance))) as AccessList;
    this.#keys.set(accessList.batch.id, chance.subarray(0, 16));
    return accessList;
  }

  /** `accessLists`: those in force, in any order. */
  secretUnder(first: AccessList, ...accessLists: AccessList[]): Uint8Array {
    const ids = idsOf(accessLists.length > 0 ? accessLists : [first]).sort();
    return secretOf(
      crypto,
      ids.map(id => this.#keys.get(id) ?? new Uint8Array()),
      rootOf(first),
      true,
    );
  }

  /** Of a device that has followed these access lists, and keeps no record yet. */
  keyringUnder(first: AccessList, ...accessLists: AccessList[]): Keyring & Required<Pick<Keyring, 'key'>> {
    const under = idsOf(accessLists.length > 0 ? accessLists : [first]).sort();
    return { ...emptyKeyring, key: keyOf(this.secretUnder(first, ...accessLists), undefined), under };
  }

  authorOf({ replicaId }: Batch): PublicKey {
    return [...this.#devices.values()].find(device => device.replicaId === replicaId)?.key ?? '';
  }

  /** The batches of these writers, and all that they name. */
  counting(writers: ReadonlySet<PublicKey>): Set<BatchId> {
    const counts = new Set(
      this.batches.filter(batch => writers.has(this.authorOf(batch))).map(({ id }) => id),
    );
    for (const { id, previous, dependencies } of this.batches.toReversed())
      if (counts.has(id))
        for (const named of [...(previous ? [previous] : []), ...dependencies]) counts.add(named);
    return counts;
  }
}

export class Device {
  readonly name: string;
  readonly deviceKey: Uint8Array;
  readonly key: PublicKey;
  readonly sealingKey: Uint8Array;
  readonly replicaId;
  /** Set it back to fork the log. */
  last: Batch;
  readonly #club: Club;

  constructor(club: Club, name: string) {
    this.#club = club;
    this.name = name;
    this.deviceKey = club.curves.signingKeyOf(hashOf(name));
    this.key = toHex(this.deviceKey);
    this.sealingKey = club.curves.encryptionKeyOf(hashOf(`${name} seals`));
    this.replicaId = replicaIdOf(crypto, this.deviceKey, club.spaceId, 0, 0);
    const { deviceKey, sealingKey } = this;
    this.last = this.#append(
      { type: 'certificate', deviceKey, sealingKey, tabIndex: 0, proof: new Uint8Array(32) },
      undefined,
      [],
    );
  }

  write(...on: Batch[]): Batch {
    return (this.last = this.#append({ type: 'operations', firstCounter: 0, sections: [] }, this.last, on));
  }
  record(fields: RecordFields): Batch {
    return (this.last = this.#append(encodeRecord(fields), this.last, []));
  }
  /** The link's name stands for its seed. */
  link(name: string, under: readonly AccessList[]): Batch {
    const link = linkKeyOf(this.#club, seedOf(name));
    return this.record({ type: 'link', signer: this.key, under: idsOf(under).sort(), link });
  }
  enter(link: string): Batch {
    return this.record(makeEntry(this.#club, this.#club.spaceId, this.key, seedOf(link)));
  }
  agree({ ephemeral }: AccessList): Uint8Array {
    return this.#club.curves.agree(hashOf(`${this.name} seals`), ephemeral);
  }

  #append(
    body: Certificate | Operations | RecordBody,
    before: Batch | undefined,
    on: readonly Batch[],
  ): Batch {
    const { spaceId, batches, curves } = this.#club;
    const header = {
      spaceId,
      replicaId: this.replicaId,
      incarnation: 0,
      sequence: before === undefined ? 0 : before.sequence + 1,
      previous: before?.id,
      dependencies: [...new Set(on.map(({ id }) => id))].sort(),
      stamp: { wallMs: 1_800_000_000_000 + batches.length, logical: 0 },
    };
    const { id, unsigned } = encodeUnsigned(crypto, header, body);
    const batch = withSignature(
      id,
      header,
      body,
      unsigned,
      curves.sign(hashOf(this.name), signedMessage(id)),
    );
    batches.push(batch);
    return batch;
  }
}

export function seedOf(link: string): Uint8Array {
  return hashOf(`link ${link}`).subarray(0, 16);
}
