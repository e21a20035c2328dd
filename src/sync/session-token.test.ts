import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '../base/ids.ts';
import { countAhead, covers, mergeInto, type VectorClock } from '../clocks/vector-clock.ts';
import {
  afterRead,
  afterWrite,
  brokenBy,
  decodeSessionToken,
  encodeSessionToken,
  missingFrom,
  newSession,
  type SessionToken,
} from './session-token.ts';

const id = (n: number) => String(n).repeat(32) as ReplicaId;
const clock: fc.Arbitrary<VectorClock> = fc
  .array(fc.tuple(fc.nat({ max: 4 }), fc.integer({ min: 1, max: 6 })), { maxLength: 5 })
  .map(entries => new Map(entries.map(([n, count]) => [id(n), count])));
const token: fc.Arbitrary<SessionToken> = fc.record({ reads: clock, writes: clock });
const missing = (session: SessionToken, at: VectorClock) =>
  missingFrom(session, seen => countAhead(seen, at));

describe('[SYNC59] a session token', () => {
  test('is satisfied by a replica exactly when its clock covers all that was read and written', async () => {
    await fc.assert(
      fc.property(token, clock, (session, at) => {
        const all = covers(at, session.reads) && covers(at, session.writes);
        expect(brokenBy(session, at).length === 0).toBe(all);
        expect(missing(session, at) === 0).toBe(all);
      }),
    );
  });

  test('is monotonic: a replica that fails it still fails it after more reads or writes', async () => {
    await fc.assert(
      fc.property(
        token,
        clock,
        clock,
        fc.nat({ max: 4 }),
        fc.nat({ max: 9 }),
        (session, read, at, n, count) => {
          const later = afterWrite(afterRead(session, read), id(n), count);
          for (const guarantee of brokenBy(session, at)) expect(brokenBy(later, at)).toContain(guarantee);
          expect(brokenBy(afterRead(session, read), at)).toEqual(
            expect.arrayContaining(
              countAhead(read, at) > 0 ? ['monotonic reads', 'writes follow reads'] : [],
            ),
          );
        },
      ),
    );
  });

  test('does not depend on the order of what was read', async () => {
    await fc.assert(
      fc.property(token, clock, clock, (session, a, b) => {
        const [one, other] = [afterRead(afterRead(session, a), b), afterRead(afterRead(session, b), a)];
        expect(new Map(one.reads)).toEqual(new Map(other.reads));
        expect(new Map(afterRead(one, a).reads)).toEqual(new Map(one.reads));
      }),
    );
  });

  test('goes as bytes, and malformed ones are refused', async () => {
    await fc.assert(
      fc.property(token, session => {
        const decoded = decodeSessionToken(encodeSessionToken(session));
        expect(decoded.ok && new Map(decoded.value.reads)).toEqual(new Map(session.reads));
        expect(decoded.ok && new Map(decoded.value.writes)).toEqual(new Map(session.writes));
      }),
    );
    await fc.assert(
      fc.property(
        fc.uint8Array({ maxLength: 60 }),
        bytes => typeof decodeSessionToken(bytes).ok === 'boolean',
      ),
    );
    expect(decodeSessionToken(Uint8Array.of(2, 0, 0)).ok).toBe(false);
  });

  /**
   * Copies tell each other what they have. One person goes from copy to copy, and reads and writes
   * only where the session is kept. The history must have all four guarantees, both in what that
   * person saw and in what each write builds on.
   */
  test('gives all four session guarantees if only replicas that satisfy it are used', async () => {
    const step = fc.oneof(
      fc.record({ type: fc.constant('tell' as const), from: fc.nat({ max: 2 }), to: fc.nat({ max: 2 }) }),
      fc.record({ type: fc.constant('read' as const), at: fc.nat({ max: 2 }) }),
      fc.record({ type: fc.constant('write' as const), at: fc.nat({ max: 2 }) }),
      fc.record({ type: fc.constant('others' as const), at: fc.nat({ max: 2 }) }),
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), steps => {
        const copies = [0, 1, 2].map((): VectorClock => new Map());
        let session = newSession;
        let [seen, wrote]: [VectorClock, VectorClock] = [new Map(), new Map()];
        const add = (at: number): void =>
          void (copies[at] as VectorClock).set(id(at), ((copies[at] as VectorClock).get(id(at)) ?? 0) + 1);
        for (const doing of steps) {
          if (doing.type === 'tell')
            mergeInto(copies[doing.to] as VectorClock, copies[doing.from] as VectorClock);
          else if (doing.type === 'others') add(doing.at);
          else {
            const at = copies[doing.at] as VectorClock;
            if (missing(session, at) > 0) continue;
            // What is shown here, and what a write here builds on.
            expect(covers(at, seen)).toBe(true);
            expect(covers(at, wrote)).toBe(true);
            if (doing.type === 'write') {
              add(doing.at);
              wrote = new Map(wrote).set(id(doing.at), at.get(id(doing.at)) ?? 0);
              session = afterWrite(session, id(doing.at), at.get(id(doing.at)) ?? 0);
            } else {
              seen = new Map(at);
              session = afterRead(session, at);
            }
          }
        }
      }),
    );
  });
});
