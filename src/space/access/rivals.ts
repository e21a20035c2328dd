/**
 * Handles a rival root. A **root** is the first access list of a chain, and stands for that chain; a rival is
 * one that was started without knowing of a removal here (LOCK27). Concurrent access lists under one root
 * intersect automatically. Two roots do not, so an admin signs their intersection as a third.
 */
import { spaceKeysOf } from '../../base/space-keys.ts';
import type { Replica } from '../../replica/replica.ts';
import { generationUnder, accessOf, rootOf } from '../../sync/access/access.ts';
import { bytesIn } from '../../sync/access/keyring.ts';
import { isKeyOf, olderKeysOf, rootIn } from '../../sync/access/key-rotation.ts';
import type { AccessList } from '../../sync/access/records.ts';
import {
  firstOf,
  moveOf,
  successionOf,
  type Holder,
  type AccessTransition,
  type Succession,
} from '../../sync/access/succession.ts';
import type { Device } from '../runtime/platform.ts';
import { deviceOf } from './access-state.ts';
import type { Merged } from './sign-access-list.ts';

export function readmits(
  { gate, removedDevices }: Replica,
  { keyring, writers }: Holder,
  transition: AccessTransition,
): boolean {
  // Opening a link is a person's decision to join that side.
  if (gate === undefined || transition.isByLink === true) return false;
  if (rootOf(firstOf(transition.line)) === rootIn(bytesIn(keyring.key?.secret ?? ''))) return false;
  const listed = accessOf([], transition.accessLists).writers;
  // A root that leaves out the remover disputes the removal, unless the person has already sided with it (LOCK39).
  const wasDeclined = keyring.declined.includes(rootOf(firstOf(transition.line)));
  if (!wasDeclined && !gate.access.accessLists.some(({ signer }) => listed.has(signer))) return false;
  return [...listed].some(key => writers?.has(key) === false && removedDevices.includes(deviceOf(key)));
}

/**
 * For a device that cannot merge roots. A root that it must not follow would otherwise hide the merged one.
 */
export function successionWithoutRivals(
  replica: Replica,
  holder: Holder,
  received: readonly AccessList[],
): Succession {
  const next = successionOf(holder, received);
  const rival = [next.follow, next.offer].find(
    transition => transition !== undefined && readmits(replica, holder, transition),
  );
  if (rival === undefined) return next;
  const rest = received.filter(({ batch }) => batch.id !== firstOf(rival.line).batch.id);
  return successionWithoutRivals(replica, holder, rest);
}

/** Undefined if the other root holds no key for this device. */
export async function mergedWith(
  device: Device,
  holder: Holder,
  transition: AccessTransition,
): Promise<Merged | undefined> {
  const move = moveOf(
    holder,
    transition,
    await Promise.all(transition.accessLists.map(accessList => device.agree(accessList.ephemeral))),
  );
  if (move === undefined) return undefined;
  const [{ crypto }, secret] = [holder, bytesIn(move.key.secret)];
  const older = transition.accessLists.flatMap(accessList =>
    isKeyOf(crypto, accessList, secret) ? olderKeysOf(crypto, accessList, secret) : [],
  );
  return {
    stay: [...accessOf([], transition.accessLists).writers],
    generation: generationUnder(transition.accessLists),
    storageKeys: [...older, spaceKeysOf(crypto, secret).storage],
  };
}

/** Following it would bring erased history back (ERASE8). */
export const predatesErasure = ({ gate }: Replica, { accessLists }: AccessTransition): boolean =>
  generationUnder(accessLists) < (gate?.generation ?? 0);
