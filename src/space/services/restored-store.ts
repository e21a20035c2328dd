/**
 * The store and the bookings in a backup (AGREE32). A device that restores them keeps them apart, in one row. Only
 * a takeover begins from them, and they are dropped once any Raft group decides, so they never change a live store.
 */
import { equalBytes } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';
import { counterMax } from '../../base/limits.ts';
import { Machine } from '../../consensus/machine/machine.ts';
import type { DecisionRecord } from '../../replica/raft-group/decision-record.ts';
import { machinesOf } from '../../replica/raft-group/former-stores.ts';
import { hasCommits, lastCommitOf } from '../../replica/raft-group/lost-writes.ts';
import { readMemberState, restoredStoreKey } from '../../replica/raft-group/rows.ts';
import type { CommitResult } from '../../storage/store.ts';
import { TransientFailure } from '../runtime/failures.ts';
import type { MemberStorage } from '../runtime/platform.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';

const version = 1;

/** Newer than the runtime's `memberStorage`. */
const rows = new WeakMap<SpaceRuntime, Uint8Array | undefined>();

const rowIn = ({ agreement }: MemberStorage['stored']): Uint8Array | undefined =>
  agreement.find(({ key }) => equalBytes(key, restoredStoreKey))?.value;

function rowOf(runtime: SpaceRuntime): Uint8Array | undefined {
  if (!rows.has(runtime)) rows.set(runtime, rowIn(runtime.memberStorage.stored));
  return rows.get(runtime);
}

function decodeStore(bytes: Uint8Array | undefined): { epoch: number; machine: Machine } | undefined {
  const decoded = decode(bytes ?? new Uint8Array(), reader => {
    if (reader.byte() !== version) reader.fail('unknown version');
    const epoch = reader.varUint(counterMax);
    const machine = Machine.restore(reader.bytes(reader.left));
    return machine.ok ? { epoch, machine: machine.value } : reader.fail(machine.reason);
  });
  return decoded.ok ? decoded.value : undefined;
}

function memberStateOf({ replica, memberStorage }: SpaceRuntime) {
  const { tabIndex, agreement } = replica.group?.rows() ?? { ...memberStorage.stored, tabIndex: 0 };
  return readMemberState({ agreement, damaged: [] }, tabIndex);
}

/** Only the Raft group's members get the store. Nothing tells any other device whether the space has one. */
export const mayLackStore = (runtime: SpaceRuntime): boolean =>
  memberStateOf(runtime).type !== 'kept' && rowOf(runtime) === undefined;

/** What a takeover by this member would begin with. Undefined if it has no commit and no booking. */
function ownStore(runtime: SpaceRuntime): Uint8Array | undefined {
  const read = memberStateOf(runtime);
  if (read.type !== 'kept') return undefined;
  const { epochRecord } = read.memberState;
  const machines = machinesOf(read.memberState);
  const machine = machines.find(hasCommits) ?? machines.find(one => [...one.decisions()].length > 0);
  machine?.dropRevisions();
  return (
    machine && new Writer().byte(version).varUint(epochRecord.record.epoch).bytes(machine.snapshot()).finish()
  );
}

export const storeForBackup = (runtime: SpaceRuntime): Uint8Array | undefined =>
  ownStore(runtime) ?? rowOf(runtime);

/** The same with its last commit. Undefined if it has only bookings, which the log has too. */
export function committedStore(runtime: SpaceRuntime) {
  const bytes = storeForBackup(runtime);
  const machine = decodeStore(bytes)?.machine;
  const version = machine && lastCommitOf(machine);
  return bytes && version && { bytes, version };
}

/** False if this device has a store already, or can never take over. */
export async function keepRestoredStore(runtime: SpaceRuntime, value: Uint8Array): Promise<boolean> {
  const { replica, driver } = runtime;
  if (replica.isReader || replica.group?.view().decides === true || ownStore(runtime) !== undefined)
    return false;
  const offered = decodeStore(value);
  const kept = decodeStore(rowOf(runtime));
  if (offered === undefined) return false;
  // Backups may be restored in any order.
  if (kept && (kept.epoch - offered.epoch || kept.machine.index - offered.machine.index) > 0) return true;
  const result = await new Promise<CommitResult>(answer =>
    driver.store({ agreement: [{ key: restoredStoreKey, value }], durability: 'strict' }, answer),
  );
  if (!result.ok) throw new TransientFailure(`the disk refuses: ${result.reason}`, result);
  rows.set(runtime, value);
  return true;
}

/** Another tab may have restored the backup. */
export async function rereadRestoredStore(runtime: SpaceRuntime): Promise<void> {
  const stored = await runtime.platform.disk.shared?.readMemberStates();
  if (stored !== undefined) rows.set(runtime, rowIn(stored));
}

export function dropRestoredStoreIfLive(runtime: SpaceRuntime): void {
  if (rowOf(runtime) === undefined || runtime.replica.group?.view().decides !== true) return;
  rows.set(runtime, undefined);
  // If that fails, the next run drops it.
  runtime.driver.store({ forgotten: [restoredStoreKey], durability: 'relaxed' }, () => undefined);
}

/** What an epoch begins with on a device without a member's state. The record's decisions come first, and win. */
export function inheritanceOf(runtime: SpaceRuntime, record: Pick<DecisionRecord, 'inheritance'>) {
  const { decisions, epochBefore } = record.inheritance();
  const { epoch = 0, machine: store } = decodeStore(rowOf(runtime)) ?? {};
  return {
    decisions: [...decisions, ...(store?.decisions() ?? [])],
    epochBefore: Math.max(epochBefore, epoch),
    store,
  };
}
