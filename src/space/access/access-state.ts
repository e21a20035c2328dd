/**
 * Derives the `LockState` that screens and programs see, from the replica's gate (its write filter) and the
 * access lists received. An **offer** is a list that the user must accept or decline, because it starts a new
 * chain and the founder has not signed it.
 */
import { fromHex } from '../../base/bytes.ts';
import { deviceIdOf, type DeviceId, isId } from '../../base/ids.ts';
import type { Gate } from '../../replica/access/gate.ts';
import type { Replica } from '../../replica/replica.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { isListed, rootOf } from '../../sync/access/access.ts';
import type { AccessList, PublicKey } from '../../sync/access/records.ts';
import {
  isFounders,
  type Holder,
  type LeftBehind,
  type AccessTransition,
  type Succession,
  firstOf,
} from '../../sync/access/succession.ts';
import { kindIn } from './device-kind.ts';
import { founderBySecret } from './founder.ts';
import type { EditingLink, LockInForce, LockState, Offer, LockSigner } from './api.ts';
import type { Statements } from './statements.ts';
import type { KnownTerms } from './terms.ts';

export type { PublicKey };

export function deviceOf(key: PublicKey): DeviceId {
  return deviceIdOf(nobleCrypto, fromHex(key));
}

export function accessStateOf(
  replica: Replica,
  holder: Holder,
  next: Succession,
  {
    isMoving,
    hasEditLink,
    leftBehind,
    offer,
  }: Pick<LockState, 'isMoving' | 'hasEditLink' | 'offer'> & { leftBehind: LeftBehind | undefined },
): LockState {
  const { gate } = replica;
  const founder = founderOf(replica, holder, next);
  // If the founder is known, somebody else's access list matters only to a joiner that has not connected to
  // anybody.
  const isRelevant = founder === undefined || replica.status().devices.length === 0;
  const leftOut = next.leftOut ?? (isRelevant && next.offer === undefined ? next.elsewhere : undefined);
  const writes = gate === undefined || gate.access.writers.has(holder.device);
  return {
    role: replica.isReader ? 'reader' : writes ? 'writer' : 'entering',
    isFounder: founder === replica.deviceId,
    founder,
    lock: gate && accessListInForceOf(gate, offeredMsOf(holder, next)),
    links: gate === undefined ? [] : linksOf(gate),
    leftOut: leftOut && signedOf(leftOut),
    leftBehind: leftBehind && {
      ...signedOf(leftBehind.lock),
      acceptedBy: leftBehind.acceptance && deviceOf(leftBehind.acceptance.signer),
    },
    removed: replica.removedDevices,
    hasEditLink,
    offer,
    isInvited: holder.keyring.invited !== undefined && next.offer?.isByLink !== true,
    isMoving,
  };
}

export function founderOf(
  replica: Replica,
  holder: Holder,
  { line: [first] }: Succession,
): DeviceId | undefined {
  const { firstSecret, device } = holder;
  if (first !== undefined) return deviceOf(first.signer);
  if (replica.gate !== undefined || firstSecret === undefined) return undefined;
  return founderBySecret(replica, firstSecret, fromHex(device));
}

export function signedOf({ signer, name, batch }: AccessList): LockSigner {
  return { deviceId: deviceOf(signer), name, wallMs: batch.stamp.wallMs };
}

/** A device without the space's first secret can recognize an offer only if an access list came before it. */
function offeredMsOf(holder: Holder, { line }: Succession): number | undefined {
  const [first] = line;
  if (first === undefined || isFounders(holder, line)) return undefined;
  return holder.firstSecret !== undefined || first.older.length > 1 ? first.batch.stamp.wallMs : undefined;
}

function accessListInForceOf(gate: Gate, offeredMs: number | undefined): LockInForce | undefined {
  const {
    access: { accessLists, writers, links },
    records,
  } = gate;
  const [accessList] = accessLists;
  if (accessList === undefined) return undefined;
  // Everything that a device sends under an access list uses that list's key, which shows that it has the
  // key.
  const have = new Set([
    accessList.signer,
    ...records.filter(one => one.type !== 'lock').map(one => one.signer),
  ]);
  return {
    ...signedOf(accessList),
    devices: [...writers].map(key => ({ deviceId: deviceOf(key), hasLock: have.has(key) })),
    keepsLink: [...links.values()].includes(accessList),
    isSeveral: accessLists.length > 1,
    offeredMs,
    ...(!gate.hidesPast && { showsHistory: true }),
    ...(gate.generation > 0 && {
      erasure: {
        isNew: accessLists.some(({ batch }) => gate.isErased(batch)),
        unmoved: [...writers].filter(key => !gate.hasMoved(key)).map(deviceOf),
      },
    }),
  };
}

function linksOf({ access: { links, entries } }: Gate): EditingLink[] {
  return [...links]
    .map(([link, { type, signer, batch }]) => ({
      deviceId: type === 'link' ? deviceOf(signer) : undefined,
      wallMs: batch.stamp.wallMs,
      entered: [...new Set(entries.filter(one => one.link === link).map(one => deviceOf(one.signer)))],
    }))
    .sort((one, other) => one.wallMs - other.wallMs);
}

export function offerOf(
  { line, accessLists }: AccessTransition,
  holder: Holder,
  known: KnownTerms,
  statements: Statements,
): Offer {
  const accessList = firstOf(accessLists);
  const devices = accessList.devices
    .filter(({ deviceKey }) => accessLists.every(one => isListed(one, deviceKey)))
    .map(({ deviceKey }) => deviceOf(deviceKey));
  const terms = known.of(firstOf(line));
  const lost = ((terms?.lost.filter(isId) ?? []) as DeviceId[])
    .filter(deviceId => !devices.includes(deviceId))
    .map(deviceId => ({
      deviceId,
      kind: kindIn(statements, deviceId),
      isOwn: terms?.own.includes(deviceId) === true,
    }));
  return {
    ...signedOf(accessList),
    devices,
    ...(holder.adminRoots?.has(rootOf(firstOf(line))) === true && { isByAdmin: true }),
    ...(isFounders(holder, line) && { isByFounder: true }),
    ...(terms && lost.length > 0 && { ...signedOf(firstOf(line)), lost, kind: terms.kind }),
  };
}
