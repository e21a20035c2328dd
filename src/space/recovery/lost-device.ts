/**
 * "I lost a device": removes it from one of the person's spaces, and reports the progress (LOCK40). The
 * person's **record** is the signed list of their devices, spaces and codes (person-record.ts). An **offer**
 * is an access list that members have to accept.
 */
import { toHex } from '../../base/bytes.ts';
import type { PublicKey } from '../../sync/access/records.ts';
import { deviceOf } from '../access/access-state.ts';
import type { LockRefusal } from '../access/api.ts';
import { codesAtStake, pairingsOf } from '../access/removal.ts';
import type { SpaceAccess } from '../access/space-access.ts';
import type { MailboxStatus } from '../mailbox/mailbox.ts';
import { isAccessListUnsent } from '../mailbox/promises.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { fingerprintOf, isRecoveryKey } from './code.ts';
import { ingestCopies } from './person-sync.ts';
import type { Person } from './person.ts';
import { personsIn, tiedTo } from './same-person.ts';

/**
 * `absent`: it was never in the space. `unsent`: the access list or the report is only on this device.
 * `asked`: the admins have yet to act. `spreading`: some members lack the access list, or have not accepted
 * it. `unable`: this device may not write. `offered`: another admin's offer already leaves it out, and waits
 * for an answer here.
 */
export type LossState = 'absent' | 'in' | 'offered' | 'unable' | 'unsent' | 'asked' | 'spreading' | 'out';

/** The other devices of this one's person that may write. */
export function ownDevicesIn(access: SpaceAccess): PublicKey[] {
  const self = toHex(access.admins.context.platform.device.deviceKey);
  const { ties } = personsIn(access);
  return [...tiedTo(self, ties)].filter(
    key => key !== self && access.codes.mayWrite(key) && !ties.some(({ code }) => code === key),
  );
}

/** Those of `lost` that have the space's current key. */
export function stillIn({ replica, locks }: SpaceRuntime, lost: readonly PublicKey[]): PublicKey[] {
  const { gate } = replica;
  if (gate !== undefined) return lost.filter(key => gate.access.writers.has(key));
  const known = replica.status().devices.map(({ deviceId }) => deviceId);
  return lost.filter(key => known.includes(deviceOf(key)) || locks.loaded?.admins.all.has(key) === true);
}

export interface Loss {
  /** The devices that the person has lost. */
  readonly lost: readonly PublicKey[];
  /** The devices that are removed with them, since a thief may have admitted them. */
  readonly strangers: readonly PublicKey[];
  /** Those that only a lost device has vouched for, and that the person says are theirs. */
  readonly recognized: readonly PublicKey[];
  /** The fingerprint of the code on the person's printout. */
  readonly fingerprint: string | undefined;
  /** As in `NewLock`. */
  readonly name: string;
}

/** The other devices that the record or one of the spaces counts as the person's. */
export const devicesOf = ({ record }: Person, spaces: readonly SpaceAccess[]): PublicKey[] => [
  ...new Set([...record.devices.map(({ key }) => key), ...spaces.flatMap(ownDevicesIn)]),
];

/** What to ask the person, since it may be a thief's work. */
export interface Doubts {
  readonly devices: readonly PublicKey[];
  /** The fingerprints of the codes that may be on the printout. Empty if the current one is beyond doubt. */
  readonly fingerprints: readonly string[];
}

export function doubtsAbout(
  person: Person,
  spaces: readonly SpaceAccess[],
  lost: readonly PublicKey[],
): Doubts {
  const { record, key: self } = person;
  const lostIds = lost.map(deviceOf);
  const tied = spaces.flatMap(ownDevicesIn);
  const paired = spaces.flatMap(access => pairingsOf(access, lostIds)).map(({ deviceId }) => deviceId);
  const isVouched = (key: PublicKey): boolean =>
    tied.includes(key) || record.devices.some(one => one.key === key && one.addedBy.includes(self));
  const devices = devicesOf(person, spaces).filter(
    key =>
      !lost.includes(key) &&
      !record.lost.includes(key) &&
      (paired.includes(deviceOf(key)) || !isVouched(key)),
  );

  const current = record.current && fingerprintOf(record.current.key);
  const atStake = spaces
    .flatMap(access => codesAtStake(access, id => lostIds.includes(id)))
    .flatMap(({ reason, fingerprint }) => (reason === 'kept' ? [] : fingerprint));
  const isOwnChoice = record
    .of('code', self)
    .some(({ body }) => isRecoveryKey(body.key) && fingerprintOf(body.key) === current);
  const isSuspect = !isOwnChoice && [...lost, ...devices].includes(record.current?.by ?? '');
  if (!isSuspect && atStake.every(fingerprint => fingerprint === current))
    return { devices, fingerprints: [] };
  // A recovered device that this one does not know yet may have made a new code.
  const theirs = spaces.flatMap(({ codes }) => codes.all()).filter(({ device }) => devices.includes(device));
  const known = [...record.codes, ...theirs].map(({ key }) => fingerprintOf(key));
  return { devices, fingerprints: [...new Set([...known, ...atStake])] };
}

/** Puts the person's answers into their record. This comes before any removal (LOCK40). */
export async function recordLoss(
  person: Person,
  spaces: readonly SpaceAccess[],
  { lost, strangers, recognized, fingerprint }: Loss,
): Promise<void> {
  const own = devicesOf(person, spaces);
  const hasUnseen = lost.some(
    key => !person.record.lost.includes(key) && person.record.of('device', key).length === 0,
  );
  await person.lose([...lost, ...strangers.filter(key => own.includes(key))]);
  await person.addDevices(recognized);
  const printed = () => person.record.codes.find(({ key }) => fingerprintOf(key) === fingerprint);
  if (fingerprint !== undefined && printed() === undefined)
    for (const access of spaces) await ingestCopies(person, access);

  const { record, withheld } = person;
  const code = printed();
  const isConfirmed = code?.key.signingKey === record.current?.key.signingKey && withheld.length === 0;
  // The loss drops the choices that this device has not seen. On other devices, an older code would take their place.
  const dropsChoices = hasUnseen && code?.version === 2;
  // A printout that matches no code here may be of one that has yet to arrive.
  if (!isConfirmed || dropsChoices) await person.choose(code, code === undefined ? 'known' : 'earlier');
}

/** `hadLink`: the record says that a lost device had this space. Its first change may not have arrived yet. */
export async function removeLost(
  runtime: SpaceRuntime,
  { lost, strangers, fingerprint, name }: Loss,
  hadLink: boolean,
): Promise<LockRefusal | undefined> {
  const access = await runtime.locks.load();
  const candidates = await access.candidates();
  const { statements, state } = access;
  const going = stillIn(runtime, [...lost, ...strangers]);
  const isUnseen = hadLink && !lost.some(key => state.removed.includes(deviceOf(key)));
  if ((going.length === 0 && !isUnseen) || state.role === 'reader' || access.isShutOut) return undefined;
  // A second offer would split the members.
  if (isOffered(runtime, lost)) return undefined;
  if (!access.admins.isOwn) {
    for (const device of going.length > 0 ? going : lost)
      if (!isReported(runtime, device))
        statements.add(
          await statements.sign({ type: 'lost', device, wallMs: runtime.platform.clock.wallMs() }),
        );
    return undefined;
  }
  const leave = going.map(deviceOf);
  const kept = codesAtStake(access, device => leave.includes(device)).filter(
    code => code.reason === 'kept' || code.fingerprint === fingerprint,
  );
  const made = await access.lock({
    name,
    leave,
    stay: candidates.map(({ deviceId }) => deviceId).filter(device => !leave.includes(device)),
    lost: lost.map(deviceOf),
    keepCodes: kept.map(code => code.fingerprint),
  });
  return made.ok ? undefined : made.reason;
}

function isOffered(runtime: SpaceRuntime, lost: readonly PublicKey[]): boolean {
  const { offer } = runtime.locks.state;
  const named = offer?.isByAdmin === true ? (offer.lost ?? []).map(({ deviceId }) => deviceId) : [];
  const inside = stillIn(runtime, lost);
  return inside.length > 0 && inside.every(key => named.includes(deviceOf(key)));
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
    if (isOffered(runtime, lost)) return 'offered';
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
  if (isAccessListUnsent(runtime, mailbox)) return 'unsent';
  return lock.devices.every(({ hasLock }) => hasLock) ? 'out' : 'spreading';
}
