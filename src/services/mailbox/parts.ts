/**
 * Makes, uploads and decrypts single parts. A part is one upload to a mailbox: a voucher, which names the
 * uploading device to members (keys.ts), and then batches in the format of an encrypted backup.
 */
import { concatBytes, toHex } from '../../base/bytes.ts';
import { isWeakKey } from '../../base/weak-keys.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Batch } from '../../sync/batch.ts';
import { runsOf, type LinkedRun, type Run, joinRuns } from './coverage.ts';
import { maskDeviceKey, vouchedMessage, voucherBytes, type MailboxKeys } from './keys.ts';
import { partIdOf, signedPut, type Part, type Put } from './messages.ts';
import { wait, type MailboxFailure, type MailboxPorts, type Reply, type Steps } from './ports.ts';
import type { Item } from '../../sync/packs/items.ts';
import { encryptLabel } from './label.ts';
import type { Summary } from './listing.ts';

export const failureOf = (reply: Reply): MailboxFailure =>
  reply.type === 'refused' ? reply.reason : 'malformed';

export const isFull = (failure: MailboxFailure): boolean => failure.endsWith('-full');

/** An item of a part, and what it holds. A part of packs has too many batches to keep them in memory. */
export interface Content {
  /** Empty if an earlier item holds these runs too. */
  readonly bytes: Uint8Array;
  readonly runs: readonly LinkedRun[];
}

export const contentOf = (item: Batch | Item): Content => ({
  bytes: item.bytes,
  runs: runsOf('batches' in item ? item.batches : [item]),
});

export const runsOfAll = (contents: readonly Content[]): Run[] =>
  joinRuns(contents.flatMap(({ runs }) => runs));

interface Terms extends Pick<Put, 'isLock' | 'replaces' | 'seenLocks'> {
  /** The content of the part's label, if it gets one. */
  readonly summary?: Summary;
}

/**
 * Returns the part once the host has it. `clock`: only for an overflow note, which tells others that changes
 * did not fit.
 */
export function* putPart(
  ports: MailboxPorts,
  keys: MailboxKeys,
  items: readonly (Batch | Content)[],
  terms: Terms,
  clock?: ReadonlyVectorClock,
): Steps<Part | MailboxFailure> {
  return yield* putBytes(ports, keys, yield* encodePart(ports, keys, items, 1, clock), terms);
}

/** Padded to a multiple of `sizeUnit`. Its bytes are different each time. */
export function* encodePart(
  ports: MailboxPorts,
  keys: MailboxKeys,
  items: readonly (Batch | Content)[],
  sizeUnit: number,
  clock?: ReadonlyVectorClock,
): Steps<Uint8Array> {
  const { crypto, spaceId, deviceKey } = ports;
  const { owner } = yield* wait(ports.uploadKey(keys.name));
  const runs = runsOfAll(items.map(item => ('runs' in item ? item : contentOf(item))));
  const backup = {
    spaceId,
    since: new Map(runs.flatMap(({ replicaId, from }) => (from > 0 ? [[replicaId, from] as const] : []))),
    clock: clock ?? new Map(runs.map(({ replicaId, to }) => [replicaId, to])),
    batches: items.map(({ bytes }) => bytes).filter(({ length }) => length > 0),
  };
  let encrypted = yield* wait(ports.encrypt(keys.encryption, backup));
  // Padding has a length of its own, and may begin another chunk.
  for (let padding = 0; (voucherBytes + encrypted.length) % sizeUnit > 0;) {
    padding += sizeUnit - ((voucherBytes + encrypted.length) % sizeUnit);
    encrypted = yield* wait(
      ports.encrypt(keys.encryption, { ...backup, batches: [...backup.batches, new Uint8Array(padding)] }),
    );
  }
  return concatBytes(
    maskDeviceKey(crypto, keys, owner, deviceKey),
    yield* wait(ports.signAsDevice(vouchedMessage(crypto, keys, owner))),
    encrypted,
  );
}

export function* putBytes(
  ports: MailboxPorts,
  keys: MailboxKeys,
  bytes: Uint8Array,
  { summary, ...terms }: Terms,
): Steps<Part | MailboxFailure> {
  const key = yield* wait(ports.uploadKey(keys.name));
  const { owner } = key;
  const id = partIdOf(ports.crypto, owner, bytes);
  const put = { type: 'put', token: keys.token, owner, bytes, ...terms } as const;
  const signature = yield* wait(key.sign(signedPut(put, id)));
  const label = summary && (yield* encryptLabel(ports, keys, id, summary));
  const reply = yield* wait(ports.request({ ...put, signature, label }));
  return reply.type === 'stored' ? { id, owner, isLock: terms.isLock, size: bytes.length } : failureOf(reply);
}

type ReadingPorts = Pick<MailboxPorts, 'crypto' | 'spaceId' | 'open' | 'verify' | 'request'>;

export interface OpenedPart {
  /** The key of the device that vouches for the part's owner, in hex; empty if none does. */
  readonly device: string;
  /** Not checked here. */
  readonly batches: readonly Uint8Array[];
  /** A claim, which never counts towards what the part holds. */
  readonly clock?: ReadonlyVectorClock;
}

/** A part that does not decrypt holds nothing. */
export function* openPart(
  ports: Omit<ReadingPorts, 'request'>,
  keys: MailboxKeys,
  owner: string,
  bytes: Uint8Array,
): Steps<OpenedPart> {
  const { crypto } = ports;
  const backup = yield* wait(ports.open(keys.encryption, bytes.subarray(voucherBytes)));
  if (backup?.spaceId !== ports.spaceId) return { device: '', batches: [] };
  const deviceKey = maskDeviceKey(crypto, keys, owner, bytes);
  const [message, signature] = [vouchedMessage(crypto, keys, owner), bytes.subarray(32, voucherBytes)];
  const isVouched = !isWeakKey(deviceKey) && (yield* wait(ports.verify(deviceKey, message, signature)));
  return { device: isVouched ? toHex(deviceKey) : '', batches: backup.batches, clock: backup.clock };
}

/** By part id: the items of those of `wanted` that the host gives. `listed`: all parts of the mailbox. */
export function* fetchParts(
  ports: ReadingPorts,
  keys: MailboxKeys,
  listed: readonly Part[],
  wanted: readonly Part[],
): Steps<Map<string, readonly Uint8Array[]>> {
  const found = new Map<string, readonly Uint8Array[]>();
  const left = new Set(wanted.map(({ id }) => id));
  for (let before = Infinity; left.size > 0 && left.size < before;) {
    before = left.size;
    const known = listed.flatMap(({ id }) => (left.has(id) ? [] : id));
    const reply = yield* wait(
      ports.request({
        type: 'fetch',
        token: keys.token,
        isVisit: false,
        wantsBytes: true,
        known,
        isPaged: true,
      }),
    );
    for (const { id, owner, bytes } of reply.type === 'parts' ? reply.parts : [])
      if (bytes !== undefined && left.delete(id))
        found.set(id, (yield* openPart(ports, keys, owner, bytes)).batches);
  }
  return found;
}
