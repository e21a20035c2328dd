/**
 * Rotates the key by writing a new access list into the log. The device then switches to that list's key, or
 * **follows** it, as it would anybody else's.
 */
import { toHex } from '../../base/bytes.ts';
import type { DeviceId } from '../../base/ids.ts';
import { accessListDevicesMax } from '../../base/limits.ts';
import { newAccessList, writersIn } from '../../replica/access/new-access-list.ts';
import { rotationRandomBytes, newKeyHashOf } from '../../sync/access/key-rotation.ts';
import type { PublicKey } from '../../sync/access/records.ts';
import { within } from '../until.ts';
import { writeCuts, writeLineage } from './rotation-context.ts';
import { deviceOf } from './access-state.ts';
import type { LockRefusal, LockState, NewLock } from './api.ts';
import { readLogEnds } from './log-ends.ts';
import { keysOf, type SpaceCredentials } from './opening.ts';
import { type RemovalContext, termsFor } from './removal.ts';
import { ignoreExpected } from '../runtime/failures.ts';

/** A device follows its own access list once that is stored, unless another outranks it. */
const followedWithinMs = 30_000;

/** What an access list takes over from a concurrent chain of lists (rivals.ts). */
export interface Merged {
  readonly stay: readonly PublicKey[];
  readonly storageKeys: readonly Uint8Array[];
  readonly generation: number;
}

interface Request extends NewLock {
  readonly held: SpaceCredentials;
  readonly hasMoved: () => boolean;
  readonly merged: Merged | undefined;
  readonly erases: boolean;
}

export async function signAccessList(
  access: RemovalContext & { readonly state: LockState; isListedLater(deviceId: DeviceId): boolean },
  request: Request,
): Promise<LockRefusal | 'unconfirmed' | undefined> {
  const { admins, codes, statements } = access;
  const { stay, leave, name, keepsLink = false, held, hasMoved, merged, erases } = request;
  const { ciphers, driver, platform, spaceId } = admins.context;
  const [{ replica }, signer] = [driver, toHex(platform.device.deviceKey)];
  const isRefused = (): boolean => replica.status().keeping.type === 'not-kept';
  const readEnds = () => readLogEnds(driver, replica, 1).catch(ignoreExpected);
  let ends = await readEnds();
  const allWriters = () => writersIn({ gate: replica.gate, delivered: ends?.() ?? [] });
  const listWriters = () => allWriters().filter(({ deviceKey }) => stay.includes(deviceOf(deviceKey)));
  // A device that is not admitted yet may have been restored from a backup, with nobody left to admit it
  // (LOCK15).
  if (replica.isReader || replica.gate?.access.accessLists.length === 0) return 'reader';
  if (hasMoved()) return 'moving';
  if (ends === undefined || isRefused()) return 'not-kept';
  if (listWriters().length >= accessListDevicesMax) return 'too-many';
  const chance = platform.randomBytes(rotationRandomBytes);
  const terms = termsFor(access, request);
  const signedTerms =
    terms &&
    (await statements.sign({ type: 'terms', lock: toHex(newKeyHashOf(ciphers.crypto, chance)), ...terms }));
  // Batches that arrived during that wait may have been dropped from memory.
  if (replica.history !== undefined) ends = await readEnds();
  if (hasMoved()) return 'moving';
  if (ends === undefined) return 'not-kept';
  // A device may have joined while the person chose, or just now.
  const writers = listWriters();
  if (writers.length >= accessListDevicesMax) return 'too-many';
  const gone = allWriters()
    .map(({ deviceKey }) => deviceOf(deviceKey))
    .filter(id => id !== replica.deviceId && !stay.includes(id));
  if (leave && gone.some(id => !leave.includes(id) && access.isListedLater(id))) return 'new-device';

  const staying = new Set([signer, ...writers.map(({ deviceKey }) => deviceKey)]);
  for (const { key } of codes.all().filter(({ device }) => staying.has(device))) staying.add(key.signingKey);
  const grants =
    merged === undefined && admins.ever.every(key => staying.has(key)) ? admins.all.get(signer) : undefined;
  const chain = admins.context.chain();
  if (signedTerms !== undefined) statements.add(signedTerms);
  writeCuts(driver, spaceId, gone);
  if (grants === undefined) writeLineage(driver, spaceId, chain);
  const rotation = {
    own: platform.device,
    name,
    stay: writers,
    grants,
    generation: Math.max(replica.gate?.generation ?? 0, merged?.generation ?? 0) + Number(erases),
    admins: admins.isOwn ? [...admins.all.keys()] : [],
    line: grants === undefined ? [] : chain,
    storageKeys: [...(merged?.storageKeys ?? []), ...(replica.gate?.olderKeys() ?? []), keysOf(held).storage],
    keptSecret: keepsLink && replica.gate === undefined ? held.secret : undefined,
  };
  driver.record(newAccessList(ciphers, rotation, chance));
  // The rotation can no longer be refused. If the disk write fails, the status shows that and it is retried.
  const isSettled = await within(platform, followedWithinMs, driver, () => hasMoved() || isRefused());
  return isSettled ? undefined : 'unconfirmed';
}
