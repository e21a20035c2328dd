/** "I lost a device": takes it out of one of the person's spaces, and says how far that has come (LOCK40). */
import { toHex } from '../../base/bytes.ts';
import type { PublicKey } from '../../sync/locks/records.ts';
import { deviceOf } from '../locks/lock-state.ts';
import type { LockRefusal } from '../locks/locks.ts';
import { codesAtStake } from '../locks/removal.ts';
import type { SpaceLocks } from '../locks/space-locks.ts';
import type { MailboxStatus } from '../mailbox/mailbox.ts';
import { isLockUnsent } from '../mailbox/promises.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { personsIn, tiedTo } from './same-person.ts';

/**
 * `absent`: it was never in. `unsent`: the lock or the report is only on this device. `asked`: the admins have yet to act.
 * `spreading`: some members lack the lock, or have not accepted it. `unable`: this device may not write.
 */
export type LossState = 'absent' | 'in' | 'unable' | 'unsent' | 'asked' | 'spreading' | 'out';

/** The other devices of this one's person that may write. */
export function ownDevicesIn(locks: SpaceLocks): PublicKey[] {
  const self = toHex(locks.admins.context.platform.device.deviceKey);
  const { ties } = personsIn(locks);
  return [...tiedTo(self, ties)].filter(
    key => key !== self && locks.codes.mayWrite(key) && !ties.some(({ code }) => code === key),
  );
}

/** Those of `lost` that have the space's present key. */
export function stillIn({ replica, locks }: SpaceRuntime, lost: readonly PublicKey[]): PublicKey[] {
  const { gate } = replica;
  if (gate !== undefined) return lost.filter(key => gate.access.writers.has(key));
  const known = replica.status().devices.map(({ deviceId }) => deviceId);
  return lost.filter(key => known.includes(deviceOf(key)) || locks.loaded?.admins.all.has(key) === true);
}

export interface Loss {
  /** The devices that the person has lost. */
  readonly lost: readonly PublicKey[];
  /** Those that go with them, since a thief may have let them in. */
  readonly strangers: readonly PublicKey[];
  /** Of the code on the person's printout. */
  readonly fingerprint: string | undefined;
  /** As in `NewLock`. */
  readonly name: string;
}

/** `hadLink`: the record says that a lost device had this space. Its first change may not have arrived yet. */
export async function removeLost(
  runtime: SpaceRuntime,
  { lost, strangers, fingerprint, name }: Loss,
  hadLink: boolean,
): Promise<LockRefusal | undefined> {
  const locks = await runtime.locks.load();
  const candidates = await locks.candidates();
  const { statements, state } = locks;
  const going = stillIn(runtime, [...lost, ...strangers]);
  const isUnseen = hadLink && !lost.some(key => state.removed.includes(deviceOf(key)));
  if ((going.length === 0 && !isUnseen) || state.role === 'reader' || locks.isShutOut) return undefined;
  if (!locks.admins.isOwn) {
    for (const device of going.length > 0 ? going : lost)
      if (!isReported(runtime, device))
        statements.add(
          await statements.sign({ type: 'lost', device, wallMs: runtime.platform.clock.wallMs() }),
        );
    return undefined;
  }
  const leave = going.map(deviceOf);
  const kept = codesAtStake(locks, device => leave.includes(device)).filter(
    code => code.reason === 'kept' || code.fingerprint === fingerprint,
  );
  const made = await locks.lock({
    name,
    leave,
    stay: candidates.map(({ deviceId }) => deviceId).filter(device => !leave.includes(device)),
    lost: lost.map(deviceOf),
    keepCodes: kept.map(code => code.fingerprint),
  });
  return made.ok ? undefined : made.reason;
}

export const isReported = ({ locks }: SpaceRuntime, key: PublicKey): boolean =>
  locks.state.reportedLost?.some(({ deviceId }) => deviceId === deviceOf(key)) === true;

export function lossStateOf(
  runtime: SpaceRuntime,
  mailbox: MailboxStatus | undefined,
  lost: readonly PublicKey[],
): LossState {
  const { role, leftOut, lock, removed } = runtime.locks.state;
  const inside = stillIn(runtime, lost);
  if (inside.length > 0) {
    if (role === 'reader' || leftOut !== undefined) return 'unable';
    if (!inside.every(key => isReported(runtime, key))) return 'in';
    return mailbox?.isCurrent === true || runtime.replica.status().devices.some(({ lacks }) => lacks === 0)
      ? 'asked'
      : 'unsent';
  }
  const gone = [
    ...removed,
    ...(runtime.locks.loaded?.terms.inForce.flatMap(terms => terms?.lost ?? []) ?? []),
  ];
  if (lock === undefined || !lost.some(key => gone.includes(deviceOf(key)))) return 'absent';
  if (isLockUnsent(runtime, mailbox)) return 'unsent';
  return lock.devices.every(({ hasLock }) => hasLock) ? 'out' : 'spreading';
}
