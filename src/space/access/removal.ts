/**
 * What removing devices means for their recovery codes, and for the signed statements that tie them to a
 * person (LOCK35, LOCK36, LOCK40). What is to outlast the removal goes into the key rotation's **terms**, a
 * statement by its signer (terms.ts).
 */
import { toHex } from '../../base/bytes.ts';
import type { DeviceId } from '../../base/ids.ts';
import type { PublicKey } from '../../sync/access/records.ts';
import { codeIdOf, fingerprintOf, isKey } from '../recovery/code.ts';
import type { Codes } from '../recovery/codes.ts';
import { personsIn, tiedTo } from '../recovery/same-person.ts';
import type { Admins } from './admins.ts';
import { kindIn, ownKind } from './device-kind.ts';
import { deviceOf } from './access-state.ts';
import type { LockState, NewLock } from './api.ts';
import type { Statements } from './statements.ts';
import type { KnownTerms, Terms } from './terms.ts';

export interface RemovalContext {
  readonly admins: Admins;
  readonly codes: Codes;
  readonly statements: Statements;
  readonly terms: KnownTerms;
}

/** A recovery code that works after the key rotation only if the rotation's terms keep it. */
export interface CodeAtStake {
  readonly fingerprint: string;
  /** A device that has registered it. */
  readonly deviceId: DeviceId;
  /**
   * `last-device`: all devices that have it are being removed. `kept`: they were removed earlier. `ended`:
   * only devices that are being removed have ended it.
   */
  readonly reason: 'last-device' | 'kept' | 'ended';
}

/** A device whose only tie to its person was signed by a device that is being removed. */
export interface Pairing {
  readonly deviceId: DeviceId;
  /** Set if it joined by a recovery code. */
  readonly fingerprint: string | undefined;
}

export function codesAtStake({ codes }: RemovalContext, goes: (device: DeviceId) => boolean): CodeAtStake[] {
  const stays = (key: PublicKey): boolean => codes.mayWrite(key) && !goes(deviceOf(key));
  const registered = codes.registered();
  const atStake = new Map<string, CodeAtStake>();
  for (const { key, device } of registered) {
    const fingerprint = fingerprintOf(key);
    const devices = registered.filter(one => codeIdOf(one.key) === codeIdOf(key)).map(one => one.device);
    const add = (reason: CodeAtStake['reason']) =>
      atStake.set(fingerprint, { fingerprint, reason, deviceId: deviceOf(device) });
    if (codes.isEnded(key)) {
      const enders = codes.endersOf(key);
      if (enders.some(one => codes.mayWrite(one)) && !enders.some(stays)) add('ended');
    } else if (!devices.some(stays)) add(devices.some(one => codes.mayWrite(one)) ? 'last-device' : 'kept');
  }
  return [...atStake.values()];
}

/**
 * The devices that the lost devices have tied to their person, unless this device has vouched for them too.
 */
export function pairingsOf(parts: RemovalContext, lost: readonly DeviceId[]): Pairing[] {
  const { ties } = personsIn(parts);
  const { codes, admins } = parts;
  const isLost = (key: PublicKey): boolean => lost.includes(deviceOf(key));
  // A code cannot vouch: a device registers the code that its record names, and the lost device may have made
  // that.
  const vouched = tiedTo(
    toHex(admins.context.platform.device.deviceKey),
    ties.filter(({ keys, code }) => code === undefined && !keys.some(isLost)),
  );
  const tied = new Set(
    ties.flatMap(({ keys }) => keys.filter(isLost)).flatMap(key => [...tiedTo(key, ties)]),
  );
  return [...tied].flatMap(key => {
    if (isLost(key) || vouched.has(key) || !codes.mayWrite(key) || ties.some(({ code }) => code === key))
      return [];
    const own = ties.filter(({ keys }) => keys.includes(key));
    const by = own.every(({ code }) => code !== undefined)
      ? codes.registered().find(one => one.key.signingKey === own[0]?.code)
      : undefined;
    return { deviceId: deviceOf(key), fingerprint: by && fingerprintOf(by.key) };
  });
}

/** The terms of the key rotation. Undefined if it needs none. */
export function termsFor(
  parts: RemovalContext,
  { stay, lost = [], keepCodes, withdrawsAtOnce = false }: NewLock,
): Terms | undefined {
  const { admins, codes, terms } = parts;
  const { platform } = admins.context;
  const signer = toHex(platform.device.deviceKey);
  const goes = (device: DeviceId): boolean => device !== deviceOf(signer) && !stay.includes(device);
  const atStake = codesAtStake(parts, goes);
  const registrations = codes.registered().filter(({ key }) => {
    const code = atStake.find(({ fingerprint }) => fingerprint === fingerprintOf(key));
    return code === undefined
      ? !codes.isEnded(key)
      : (keepCodes?.includes(code.fingerprint) ?? code.reason === 'kept');
  });
  const { ties } = personsIn(parts);
  const persons = new Set([
    ...terms.storedPersons,
    ...ties
      .filter(({ keys, code }) => keys.some(key => key !== code && goes(deviceOf(key))))
      .map(({ id }) => id),
    // The code signs its half of these when it is used.
    ...registrations
      .filter(({ device }) => codes.mayWrite(device) && goes(deviceOf(device)))
      .map(one => codes.tieIdOf(one)),
  ]);
  const grants = admins.all.get(signer)?.length ? admins.grantsOf(signer) : '';
  if (registrations.length + persons.size + lost.length + grants.length === 0 && !withdrawsAtOnce)
    return undefined;
  return {
    codes: [...new Set(registrations.map(({ key }) => codeIdOf(key)))],
    persons: [...persons],
    lost,
    own: [...tiedTo(signer, ties)].map(deviceOf).filter(device => lost.includes(device)),
    grants,
    kind: ownKind(platform),
    withdraws: withdrawsAtOnce,
  };
}

/** Writers' reports of lost devices that may still write. */
export function reportsIn({
  statements,
  codes,
  admins,
}: RemovalContext): NonNullable<LockState['reportedLost']> {
  const found = statements.find({ type: 'found' });
  return statements.find({ type: 'lost' }).flatMap(({ signer, signature, body: { device } }) => {
    if (!isKey(device) || !codes.mayWrite(signer) || !codes.mayWrite(device)) return [];
    const isClosed = found.some(
      one =>
        one.body.report === signature &&
        one.signer !== device &&
        (one.signer === signer || admins.all.has(one.signer)),
    );
    return isClosed
      ? []
      : { deviceId: deviceOf(device), kind: kindIn(statements, deviceOf(device)), by: deviceOf(signer) };
  });
}

/** For an admin who keeps the device, or a reporter who has it again. */
export async function dismissReports({ statements }: RemovalContext, deviceId: DeviceId): Promise<void> {
  for (const { signature, body } of statements.find({ type: 'lost' }))
    if (isKey(body.device) && deviceOf(body.device) === deviceId)
      statements.add(await statements.sign({ type: 'found', report: signature }));
}
