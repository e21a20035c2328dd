/**
 * Measures how long this device is online. The vote stays with the device that is online most, and others see
 * little of that. So each device counts its own time, on its disk, and writes it to the Raft group's store
 * when it reaches the leader.
 */
import { equalBytes } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';
import type { DeviceId } from '../../base/ids.ts';
import { counterMax } from '../../base/limits.ts';
import { put } from '../../consensus/machine/commands.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import { membersOf } from '../../consensus/raft/configuration.ts';
import type { Driver, DriverEffect } from '../../consensus/raft/driver.ts';
import {
  attendanceStepMinutes,
  attendedOnceMore,
  noAttendance,
  type Attendance,
} from '../../consensus/voters/attendance.ts';
import type { StoredSpace, StoreTransaction } from '../../storage/store.ts';
import { attendanceKeyOf } from './rows.ts';

const version = 1;
const minuteMs = 60_000;
/** A longer gap between two ticks is not counted: the device slept. */
const awakeMs = 5000;
/** The stored value is not updated on the same day while it is off by no more than this. */
const toleratedShare = 1 / 8;
const proposeAgainMs = minuteMs;

const written = 'peerloom/there/';
const writtenKeyOf = (device: DeviceId): string => `${written}${device}`;
/** The end of their key range. */
const afterWritten = 'peerloom/there0';

/** As the device has reported it; 0 if it has not. */
export function thereMinutesOf(machine: Machine, device: DeviceId): number {
  const value = machine.get(writtenKeyOf(device))?.value;
  return (value && read(value))?.minutes ?? 0;
}

function attendancesIn(machine: Machine): readonly Attendance[] {
  const told = machine.range({ from: written, to: afterWritten });
  return told.ok ? told.items.flatMap(({ value }) => (value && read(value)) ?? []) : [];
}
/** Those that have ever been there for long enough to be counted. */
export const devicesOf = (machine: Machine): number => attendancesIn(machine).length;

function encode({ minutes, day }: Attendance): Uint8Array<ArrayBuffer> {
  return new Writer().byte(version).varUint(minutes).varUint(day).finish();
}
function read(bytes: Uint8Array): Attendance | undefined {
  const decoded = decode(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version of an attendance');
    return { minutes: reader.varUint(counterMax), day: reader.varUint(counterMax) };
  });
  return decoded.ok ? decoded.value : undefined;
}

/**
 * Of one tab index (a tab's number on its device). The tabs of a device are online together, so the primary
 * tab counts for all.
 */
export class TabAttendance {
  readonly #key: Uint8Array;
  #attendance: Attendance;
  #countedMs = 0;
  #lastMs: number | undefined;
  #proposedMs = -Infinity;

  constructor(stored: Pick<StoredSpace, 'agreement'>, tabIndex: number) {
    this.#key = attendanceKeyOf(tabIndex);
    const row = stored.agreement.find(({ key }) => equalBytes(key, this.#key));
    this.#attendance = (row && read(row.value)) ?? noAttendance;
  }

  /** The transaction to store, every few minutes. */
  pass(nowMs: number, wallMs: number): StoreTransaction | undefined {
    this.#countedMs += Math.min(awakeMs, nowMs - (this.#lastMs ?? nowMs));
    this.#lastMs = nowMs;
    if (this.#countedMs < attendanceStepMinutes * minuteMs) return undefined;
    this.#countedMs = 0;
    this.#attendance = attendedOnceMore(this.#attendance, wallMs);
    return { agreement: [{ key: this.#key, value: encode(this.#attendance) }], durability: 'relaxed' };
  }

  /** Proposes the new value if there is a leader, and the stored one is outdated. */
  notify(nowMs: number, driver: Driver, device: DeviceId): readonly DriverEffect[] {
    const { minutes, day } = this.#attendance;
    const value = driver.machine.get(writtenKeyOf(device))?.value;
    const before = (value && read(value)) ?? noAttendance;
    const tolerated = Math.max(attendanceStepMinutes, before.minutes * toleratedShare);
    const isOff = Math.abs(minutes - before.minutes) >= tolerated || day !== before.day;
    if (!isOff || nowMs - this.#proposedMs < proposeAgainMs) return [];
    const { leaderId, configuration, id } = driver.status();
    if (leaderId === 0 || !membersOf(configuration).has(id)) return [];
    this.#proposedMs = nowMs;
    return driver.request(put(writtenKeyOf(device), encode(this.#attendance))).effects;
  }
}
