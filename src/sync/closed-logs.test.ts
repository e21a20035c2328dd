import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { utf8 } from '../base/bytes.ts';
import { replicaIdOf, type BatchId, type ReplicaId } from '../base/ids.ts';
import { spaceKeysOf } from '../base/space-keys.ts';
import type { VectorClock } from '../clocks/vector-clock.ts';
import { decodeBatch, encodeUnsigned, unsignedBatch, type Batch } from './batch.ts';
import { BatchLog } from './batch-log.ts';
import { certificateFor } from './certificate.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { foldClock, unfoldClock } from './fold-clock.ts';

const keys = spaceKeysOf(nobleCrypto, new Uint8Array(32).fill(7));
const deviceOf = (name: string) => ({
  deviceKey: nobleCrypto.sha256(utf8(`device ${name}`)),
  sealingKey: nobleCrypto.sha256(utf8(`sealing ${name}`)),
});

/**
 * A log of `count` batches of one incarnation of a tab index, which closes the log that ends with `seals`.
 */
function logOf(
  device: string,
  incarnation: number,
  count: number,
  closes?: BatchId,
  dependencies: readonly BatchId[] = closes === undefined ? [] : [closes],
): { readonly name: ReplicaId; readonly batches: readonly Batch[]; readonly end: BatchId } {
  const { deviceKey } = deviceOf(device);
  const name = replicaIdOf(nobleCrypto, deviceKey, keys.spaceId, 0, incarnation);
  const batches: Batch[] = [];
  for (let sequence = 0; sequence < count; sequence++) {
    const header = {
      spaceId: keys.spaceId,
      replicaId: name,
      incarnation,
      sequence,
      previous: batches.at(-1)?.id,
      dependencies: sequence === 0 ? dependencies : [],
      stamp: { wallMs: 1, logical: sequence },
    };
    const certificate = certificateFor(nobleCrypto, keys, name, deviceOf(device), 0);
    const body =
      sequence === 0
        ? { ...certificate, ...(closes === undefined ? {} : { closes }) }
        : ({ type: 'operations', firstCounter: 0, sections: [] } as const);
    const { id, unsigned } = encodeUnsigned(nobleCrypto, header, body);
    batches.push(unsignedBatch(id, header, body, unsigned));
  }
  return { name, batches, end: (batches.at(-1) as Batch).id };
}

function take(log: BatchLog, batches: readonly Batch[]): void {
  for (const batch of batches) expect(log.admit(batch, () => undefined)).toBe('delivered');
}

/** The clock of a peer that knows as much. */
const heardOf = (log: BatchLog): VectorClock => new Map(log.clock);

describe('closing a log by the certificate of its successor', () => {
  test('[SYNC65] a certificate that closes a log round-trips, and is refused unless it depends on the end of that log', () => {
    const old = logOf('ana', 0, 3);
    const [first] = logOf('ana', 1, 1, old.end).batches;
    const decoded = decodeBatch(nobleCrypto, first?.bytes ?? new Uint8Array());
    expect(decoded.ok && decoded.value.body).toEqual(first?.body);
    const [apart] = logOf('ana', 1, 1, old.end, []).batches;
    expect(decodeBatch(nobleCrypto, apart?.bytes ?? new Uint8Array())).toEqual({
      ok: false,
      reason: 'seal out of place',
    });
  });

  test('[SYNC65] only an earlier log of the same device and tab can be closed; a certificate that names another begins its log and closes nothing', () => {
    const [old, other] = [logOf('ana', 1, 3), logOf('ben', 0, 2)];
    for (const pretender of [logOf('ana', 2, 1, other.end), logOf('ana', 0, 1, old.end)]) {
      const log = new BatchLog(nobleCrypto);
      take(log, [...old.batches, ...other.batches, ...pretender.batches]);
      expect(log.closedLogs.size).toBe(0);
      expect(foldClock(log, log.clock, heardOf(log))).toEqual(log.clock);
    }
  });

  test('[SYNC66] closed logs are omitted from version vectors, one after the other, and restored in full', () => {
    const a = logOf('ana', 0, 4);
    const b = logOf('ana', 1, 2, a.end);
    const c = logOf('ana', 2, 3, b.end);
    const ben = logOf('ben', 0, 5);
    const log = new BatchLog(nobleCrypto);
    take(log, [...a.batches, ...ben.batches, ...b.batches, ...c.batches]);
    const folded = foldClock(log, log.clock, heardOf(log));
    expect(folded).toEqual(
      new Map([
        [ben.name, 5],
        [c.name, 3],
      ]),
    );
    const whole = new Map(folded);
    unfoldClock(log, whole);
    expect(whole).toEqual(log.clock);
  });

  test('[SYNC66] a closed log is not omitted for a peer that may not know that it is closed, and batches beyond its end are counted', () => {
    const old = logOf('ana', 0, 4);
    const next = logOf('ana', 1, 2, old.batches[1]?.id);
    const log = new BatchLog(nobleCrypto);
    take(log, [...old.batches.slice(0, 2), ...next.batches]);
    expect(foldClock(log, log.clock, new Map([[old.name, 2]]))).toEqual(log.clock);
    expect(foldClock(log, log.clock, new Map([[next.name, 1]]))).toEqual(new Map([[next.name, 2]]));
    take(log, old.batches.slice(2));
    expect(foldClock(log, log.clock, heardOf(log))).toEqual(log.clock);
  });

  test(
    '[SYNC66] omitting closed logs from a version vector and restoring them is lossless, at any point in a chain of logs',
    { tags: 'rest' },
    async () => {
      await fc.assert(
        fc.property(
          fc.array(fc.record({ count: fc.integer({ min: 1, max: 4 }), cut: fc.nat(3) }), { maxLength: 6 }),
          fc.nat(30),
          (logs, known) => {
            const log = new BatchLog(nobleCrypto);
            let sealed: BatchId | undefined;
            const clocks: VectorClock[] = [];
            for (const [incarnation, { count, cut }] of logs.entries()) {
              const { batches } = logOf('ana', incarnation, count, sealed);
              for (const batch of batches) {
                take(log, [batch]);
                clocks.push(new Map(log.clock));
              }
              sealed = batches[Math.max(0, count - 1 - cut)]?.id;
            }
            const clock = clocks[Math.min(known, clocks.length - 1)] ?? new Map();
            const whole = new Map(foldClock(log, clock, heardOf(log)));
            unfoldClock(log, whole);
            expect(whole).toEqual(clock);
          },
        ),
      );
    },
  );
});
