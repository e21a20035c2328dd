import * as fc from 'fast-check';
import { beforeEach, expect, test } from 'vitest';
import type { ReplicaId } from '../../../base/ids.ts';
import { readLectureState, type LectureState } from '../../session/lecture-state.ts';
import { replica } from '../../testing/plain-status.ts';
import { Lecture } from './lecture.ts';

/** A device receives from another unless either of them blocks the link. */
class Room {
  nowMs = 0;
  readonly halls: Lecture[] = [];
  readonly #said: (LectureState | undefined)[] = [];
  readonly #company: (ReadonlySet<ReplicaId> | undefined)[] = [];
  /** Those whose presence does not arrive at the moment. */
  silent: number | undefined;

  constructor(count: number) {
    for (let n = 0; n < count; n++)
      this.halls.push(
        new Lecture({
          nowMs: () => this.nowMs,
          states: () =>
            new Map(
              this.halls.flatMap((_, other) =>
                other !== n && other !== this.silent && this.hears(n, other)
                  ? [[replica(other), this.#said[other]] as const]
                  : [],
              ),
            ),
          announce: word => (this.#said[n] = word),
          restrictTo: company => (this.#company[n] = company),
        }),
      );
  }
  hears(a: number, b: number): boolean {
    const lets = (one: number, other: number): boolean => this.#company[one]?.has(replica(other)) !== false;
    return lets(a, b) && lets(b, a);
  }
  /** Until nobody does anything more. */
  look(): void {
    for (let round = 0; round < 3; round++) for (const lecture of this.halls) lecture.update();
  }
  /** Whom a word of `from` reaches, over whatever ways there are. */
  reachedFrom(from: number): ReadonlySet<number> {
    const reached = new Set([from]);
    for (const one of reached)
      for (const other of this.halls.keys()) if (this.hears(one, other)) reached.add(other);
    return reached;
  }
}

let room: Room;
const [lecturer, front, back, guest] = [0, 1, 2, 3];
const lecture = (n: number): Lecture => room.halls[n] as Lecture;
beforeEach(() => {
  room = new Room(4);
  lecture(lecturer).begin();
  lecture(front).sit(replica(lecturer), 1);
  lecture(back).sit(replica(lecturer), 5);
  room.look();
});

test('no path crosses a lecturer’s partition, whoever sits where and whoever consents', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.option(fc.integer({ min: 1, max: 6 })), { minLength: 1, maxLength: 12 }),
      fc.integer({ min: 1, max: 6 }),
      (rows, fromRow) => {
        room = new Room(rows.length + 1);
        lecture(0).begin();
        for (const [n, row] of rows.entries()) if (row !== null) lecture(n + 1).sit(replica(0), row);
        lecture(0).part(fromRow, 60);
        room.look();
        const behind = rows.flatMap((row, n) => (row !== null && row >= fromRow ? [n + 1] : []));
        const others = [...room.halls.keys()].filter(n => !behind.includes(n));
        expect([...room.reachedFrom(0)].sort()).toEqual(others.sort());
        for (const one of behind) expect([...room.reachedFrom(one)].sort()).toEqual([...behind].sort());
        room.nowMs += 60_000;
        room.look();
        expect(room.reachedFrom(0).size).toBe(room.halls.length);
      },
    ),
  );
});

test('a device is asked for consent once per lecture, and obeys only a lecturer whom it has accepted', () => {
  expect(lecture(guest).asks).toBe(replica(lecturer));
  lecture(guest).refuse(replica(lecturer));
  room.look();
  expect(lecture(guest).asks).toBeUndefined();
  lecture(guest).begin();
  lecture(guest).part(1, 60);
  room.look();
  expect(room.reachedFrom(lecturer).size).toBe(4);
});

test('consent to a partition can be withdrawn at any moment, and that device reconnects to everybody at once', () => {
  lecture(lecturer).part(2, 60);
  room.look();
  expect(room.hears(back, front)).toBe(false);
  lecture(back).standUp();
  expect(room.hears(back, front)).toBe(true);
  room.look();
  expect(room.hears(back, front)).toBe(true);
});

test('a device that falls silent behind the partition is heard from there again', () => {
  lecture(guest).sit(replica(lecturer), 6);
  lecture(lecturer).part(2, 60);
  room.look();
  room.silent = back;
  room.look();
  room.silent = undefined;
  room.look();
  expect(room.hears(guest, back)).toBe(true);
  expect(room.hears(guest, front)).toBe(false);
});

test('consent ends with the lecture, and the next lecture asks again', () => {
  lecture(lecturer).end();
  room.look();
  expect([front, back].map(n => lecture(n).seat)).toEqual([undefined, undefined]);
  lecture(lecturer).begin();
  expect(lecture(back).asks).toBe(replica(lecturer));
});

test('a partition does not apply to a device that took its seat after it began', () => {
  lecture(lecturer).part(2, 60);
  room.look();
  lecture(guest).sit(replica(lecturer), 5);
  room.look();
  expect(lecture(guest).seat?.apart).toBeUndefined();
});

test('malformed lecture state is rejected', () => {
  const sits = { type: 'sits', row: 3, lecturer: replica(1) };
  expect(readLectureState(sits)).toEqual(sits);
  const parting = { number: 1, fromRow: 2, forS: 60 };
  expect(readLectureState({ type: 'lectures', parting })).toEqual({ type: 'lectures', parting });
  expect(readLectureState({ type: 'lectures', parting: { ...parting, forS: 86_400 } })).toEqual({
    type: 'lectures',
  });
  for (const other of [null, 7, {}, { ...sits, row: 0 }, { ...sits, row: 1.5 }, { ...sits, lecturer: 'Ana' }])
    expect(readLectureState(other)).toBeUndefined();
});
