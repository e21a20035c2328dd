/** Makes, uploads and opens single parts. A part is a voucher (keys.ts) and then a sealed backup. */
import { concatBytes, toHex } from '../base/bytes.ts';
import { mailboxLockBytesMax } from '../base/limits.ts';
import { isWeakKey } from '../base/weak-keys.ts';
import type { Batch } from '../sync/batch.ts';
import { runsOf } from './coverage.ts';
import { maskDeviceKey, vouchedMessage, voucherBytes, type MailboxKeys } from './keys.ts';
import { partIdOf, signedPut, type Part, type Put } from './messages.ts';
import { wait, type MailboxFailure, type MailboxPorts, type Reply, type Steps } from './ports.ts';

export const failureOf = (reply: Reply): MailboxFailure =>
  reply.type === 'refused' ? reply.reason : 'malformed';

/** Returns the part once the host has it. */
export function* putPart(
  ports: MailboxPorts,
  keys: MailboxKeys,
  batches: readonly Batch[],
  terms: Pick<Put, 'isLock' | 'replaces' | 'seenLocks'>,
): Steps<Part | MailboxFailure> {
  const { crypto, spaceId, deviceKey } = ports;
  const key = yield* wait(ports.uploadKey(keys.name));
  const { owner } = key;
  const runs = runsOf(batches);
  const backup = {
    spaceId,
    since: new Map(runs.flatMap(({ replicaId, from }) => (from > 0 ? [[replicaId, from] as const] : []))),
    clock: new Map(runs.map(({ replicaId, to }) => [replicaId, to])),
    batches: batches.map(({ bytes }) => bytes),
  };
  const bytes = concatBytes(
    maskDeviceKey(crypto, keys, owner, deviceKey),
    yield* wait(ports.signAsDevice(vouchedMessage(crypto, keys, owner))),
    yield* wait(ports.seal(keys.sealing, backup)),
  );
  const id = partIdOf(crypto, owner, bytes);
  const put = { type: 'put', token: keys.token, owner, bytes, ...terms } as const;
  const signature = yield* wait(key.sign(signedPut(put, id)));
  const reply = yield* wait(ports.request({ ...put, signature }));
  return reply.type === 'stored' ? { id, owner, isLock: terms.isLock, size: bytes.length } : failureOf(reply);
}

export interface OpenedPart {
  /** The key of the device that vouches for the part's owner, in hex; empty if none does. */
  readonly device: string;
  /** Not checked here. The clocks that the backup claims are never read. */
  readonly batches: readonly Uint8Array[];
}

/** A part that does not open holds nothing. */
export function* openPart(
  ports: MailboxPorts,
  keys: MailboxKeys,
  owner: string,
  bytes: Uint8Array,
): Steps<OpenedPart> {
  const { crypto } = ports;
  const backup = yield* wait(ports.open(keys.sealing, bytes.subarray(voucherBytes)));
  if (backup?.spaceId !== ports.spaceId) return { device: '', batches: [] };
  const deviceKey = maskDeviceKey(crypto, keys, owner, bytes);
  const [message, signature] = [vouchedMessage(crypto, keys, owner), bytes.subarray(32, voucherBytes)];
  const isVouched = !isWeakKey(deviceKey) && (yield* wait(ports.verify(deviceKey, message, signature)));
  return { device: isVouched ? toHex(deviceKey) : '', batches: backup.batches };
}

/** What a lock part needs beside its batches, with room for their clocks. */
const lockOverheadBytes = 4096;

/**
 * Leaves records in the mailbox of a key that this device has left, and withdraws its other parts
 * there (MAIL10). `records`: the most needed first; those that do not fit are left out.
 */
export function* leaveLocks(
  ports: MailboxPorts,
  keys: MailboxKeys,
  records: readonly Batch[],
): Steps<MailboxFailure | undefined> {
  const { owner } = yield* wait(ports.uploadKey(keys.name));
  const look = { type: 'fetch', token: keys.token, isVisit: false, wantsBytes: false, known: [] } as const;
  const reply = yield* wait(ports.request(look));
  if (reply.type !== 'parts') return failureOf(reply);
  const replaces = reply.parts.filter(part => part.owner === owner).map(({ id }) => id);
  let left = mailboxLockBytesMax - lockOverheadBytes;
  const fitting = records.filter(({ bytes }) => (left -= bytes.length) >= 0);
  const put = yield* putPart(ports, keys, fitting, { isLock: true, replaces, seenLocks: [] });
  return typeof put === 'string' ? put : undefined;
}
