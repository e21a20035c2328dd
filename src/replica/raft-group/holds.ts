/**
 * Ends holds (reservations that expire unless they are confirmed) by the wall clock. The state machine's own
 * time stands still while there is no leader, so a hold of two minutes would last for as long as the leader
 * is away, and two minutes more. So the leader stores when each hold ends, and cancels those that are past
 * it, as the next leader does too.
 *
 * The clocks of two leaders may differ, and a hold then ends that much sooner or later. Nobody has been
 * promised the place.
 */
import { decode, Writer } from '../../base/codec.ts';
import { commandBytesMax, counterMax, storeKeyBytesMax, bookingRequestsMax } from '../../base/limits.ts';
import { put } from '../../consensus/machine/commands.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import type { Driver, DriverEffect } from '../../consensus/raft/driver.ts';

const version = 1;
const key = 'peerloom/holds';
/** More than these are not written down: they end by the machine's time alone. */
const holdsBytesMax = commandBytesMax / 2;
/** Where nobody was away the machine's own time comes first, and says *expired*. */
const graceMs = 2000;
/** How long a proposal may take to commit before it is repeated. */
const askAgainMs = 5000;

function encode(holds: ReadonlyMap<string, number>): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte(version).varUint(holds.size);
  for (const [requestId, untilMs] of holds) writer.varString(requestId).varUint(untilMs);
  return writer.finish();
}
function holdsOf(machine: Machine): ReadonlyMap<string, number> {
  const value = machine.get(key)?.value;
  const decoded =
    value &&
    decode(value, reader => {
      if (reader.byte() !== version) reader.fail('unknown version of holds');
      const holds = new Map<string, number>();
      for (let left = reader.varUint(bookingRequestsMax); left > 0; left--)
        holds.set(reader.varString(storeKeyBytesMax), reader.varUint(counterMax));
      return holds;
    });
  return decoded?.ok === true ? decoded.value : new Map<string, number>();
}

/**
 * Milliseconds since 1970; undefined: it holds nothing, or nobody has written down yet until when.
 */
export function heldUntilMs(machine: Machine, requestId: string): number | undefined {
  return machine.reservedForMs(requestId) === undefined ? undefined : holdsOf(machine).get(requestId);
}

/**
 * `cancel` also ends a confirmed booking. So it must directly follow, in the log, the state in which
 * these are still holds: no entry may be unapplied, and it is never retried.
 */
function cancelHolds(driver: Driver, requestIds: readonly string[]): readonly DriverEffect[] {
  if (requestIds.length === 0 || driver.machine.index !== driver.status().lastIndex) return [];
  return driver.requestOnce(requestIds.map(requestId => ({ type: 'cancel', wish: requestId }))) ?? [];
}

/** What the leader does about them. */
export class Holds {
  #wroteMs = -Infinity;

  lead(nowMs: number, wallMs: number, driver: Driver): readonly DriverEffect[] {
    const { machine } = driver;
    const written = holdsOf(machine);
    const holds = new Map<string, number>();
    let bytes = 0;
    for (const requestId of machine.reserved()) {
      // A letter has three bytes at most, and a time seven.
      bytes += 3 * requestId.length + 10;
      if (bytes > holdsBytesMax) break;
      holds.set(
        requestId,
        written.get(requestId) ?? Math.floor(wallMs) + (machine.reservedForMs(requestId) ?? 0),
      );
    }
    const overdue = [...holds].flatMap(([requestId, untilMs]) =>
      untilMs + graceMs <= wallMs ? requestId : [],
    );
    const effects = [...cancelHolds(driver, overdue)];
    const isSame =
      holds.size === written.size && [...holds.keys()].every(requestId => written.has(requestId));
    if (!isSame && nowMs - this.#wroteMs >= askAgainMs) {
      this.#wroteMs = nowMs;
      effects.push(...driver.request(put(key, encode(holds))).effects);
    }
    return effects;
  }
}
