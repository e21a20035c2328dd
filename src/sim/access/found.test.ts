/** Stories of key rotations that once broke something, or that few seeds produce. */
import { expect, test } from 'vitest';
import type { Fault } from '../sync/plan.ts';
import { ana, bo, cy, eli, pickAccessPlan, type Deed, type AccessPlan, type Part } from './plan.ts';
import { runAccessPlan } from './run.ts';

const workload = { editsPerS: 1, burst: 1, place: 'end', deletes: 0.2, lengthMax: 400, pastes: 0 } as const;

interface Story {
  /** Beside Ana, Bo, Cy and Eli. */
  readonly others?: readonly Part[];
  /** Devices with a second tab. */
  readonly tabs?: readonly number[];
  readonly safetyMs?: number;
  readonly deeds: readonly (readonly [atMs: number, Deed])[];
  readonly faults?: readonly (readonly [atMs: number, forMs: number, Fault['harm']])[];
}

async function played(
  { others = [], tabs = [], deeds, faults = [], safetyMs = 10_000 }: Story,
  seed = 'found',
) {
  const parts: Part[] = ['ana', 'bo', 'cy', 'eli', ...others];
  const plan: AccessPlan = {
    seed,
    parts,
    isFounded: true,
    longLogBatches: 16,
    nodes: [...parts.keys(), ...tabs].map(device => ({ device, workload })),
    strangers: [],
    latencyMs: [100, 100],
    weather: {},
    disk: { strictMs: 5, relaxedMs: 1, jitterMs: 4 },
    documents: 1,
    safetyMs,
    core: undefined,
    deeds: deeds.map(([atMs, deed]) => ({ atMs, deed })),
    faults: faults.map(([atMs, forMs, harm]) => ({ atMs, forMs, draw: 0, harm })),
  };
  const { violation, counts } = await runAccessPlan(plan);
  expect(violation?.message, `seed ${seed}`).toBeUndefined();
  return counts;
}

const lock = (node: number, removes: boolean): Deed => ({ type: 'lock', node, removes, keepsLink: false });

test(
  '[LOCK1] a slow tab took its device back to an access list that had lost',
  { tags: 'rest' },
  async () => {
    const deeds = [
      [4000, lock(ana, true)],
      [4000, lock(eli + 1, false)],
    ] as const;
    expect(await played({ tabs: [ana], deeds })).toMatchObject({ twoRoots: 1, stayers: 3 });
  },
);

test(
  '[LOCK5] a first access list by an old copy of the founder’s profile let a removed member in again',
  { tags: 'rest' },
  async () => {
    const deeds = [
      [2500, { type: 'copy', device: ana, to: eli + 1 }],
      [3000, lock(ana, false)],
      [4000, lock(ana, true)],
      [8000, { type: 'open', device: eli + 1, locks: { removes: false } }],
    ] as const;
    // Which of the two wins hangs on their ids.
    for (const seed of ['0', '1'])
      expect(await played({ others: ['copy'], deeds }, seed)).toMatchObject({ twoRoots: 1, removals: 1 });
  },
);

test(
  '[LOCK1] a device whose request for access lists was lost never asked again, and stayed in the room with a removed member',
  { tags: 'rest' },
  async () => {
    const faults = [
      [2500, 5000, { type: 'offline', node: cy }],
      [2500, 60_000, { type: 'offline', node: eli }],
      // Greetings leave within a tick of Cy's return, and each note takes 200 ms.
      [8000, 1000, { type: 'signaling' }],
    ] as const;
    expect(await played({ deeds: [[3000, lock(ana, true)]], faults })).toMatchObject({ stayers: 3 });
  },
);

test(
  '[LOCK2] a member’s offline edits stayed excluded, since the certificate of its log was corrupted',
  { tags: 'rest' },
  async () => {
    const deeds = [
      [3000, lock(ana, true)],
      // The first record of a disk is its own certificate.
      [4000, { type: 'rot', device: cy, record: 0 }],
    ] as const;
    const faults = [
      [2500, 5500, { type: 'offline', node: cy }],
      [3900, 1000, { type: 'close', node: cy }],
      [2000, 60_000, { type: 'offline', node: eli }],
    ] as const;
    expect(await played({ deeds, faults })).toMatchObject({ rotten: 1, stayers: 3 });
  },
);

test(
  '[LOCK19] a tab that slept through its device’s key rotation woke beside a removed member, and sent him its edits',
  { tags: 'rest' },
  async () => {
    const sleeper = eli + 1;
    const groups = [
      [sleeper, eli],
      [ana, bo, cy],
    ];
    for (const type of ['offline', 'freeze'] as const) {
      const faults = [
        [2500, 4500, { type, node: sleeper }],
        [2500, 7000, { type: 'partition', groups, oneWay: false }],
      ] as const;
      const counts = await played({ tabs: [ana], deeds: [[3000, lock(ana, true)]], faults });
      expect(counts.staleAtLink + counts.staleAtBatch).toBeGreaterThan(0);
    }
  },
);

test(
  '[LOCK20] [LOCK21] the founder came back after another member’s access list, and nobody was told that a booking slot had two owners',
  { tags: 'rest' },
  async () => {
    const deeds = [
      [4000, { type: 'lose', removes: false, awayMs: 11_000 }],
      [4500, { type: 'book', node: ana, slot: 0 }],
      [11_000, { type: 'book', node: bo, slot: 0 }],
    ] as const;
    const counts = await played({ deeds, safetyMs: 17_000 });
    expect(counts).toMatchObject({ foundersBack: 1, twoOwners: 1 });
    expect(counts.leftBehind).toBeGreaterThan(0);
  },
);

test(
  '[LOCK6] one of two concurrent access lists keeps a removed member, and his second browser joins by his link under it',
  { tags: 'rest' },
  async () => {
    const [copy, browser] = [eli + 1, eli + 2];
    const deeds = [
      [3500, lock(ana, false)],
      [8500, { type: 'copy', device: ana, to: copy }],
      [9000, lock(ana, true)],
      [9000, { type: 'open', device: copy, locks: { removes: false } }],
      [13_000, { type: 'link', node: eli, to: browser, edits: true }],
    ] as const;
    const groups = [
      [ana, bo],
      [cy, eli, copy, browser],
    ];
    const faults = [[8900, 60_000, { type: 'partition', groups, oneWay: false }]] as const;
    const counts = await played({ others: ['copy', 'eli-browser'], deeds, faults, safetyMs: 16_000 });
    expect(counts.movesToTwoAgainstEli).toBeGreaterThan(0);
    expect(counts.movesToTwoPastAnEntry).toBeGreaterThan(0);
  },
);

test.each([
  [2, 'a reader’s log begins at the floor'],
  [28, 'a reader acknowledged its certificate, which its full disk lacked'],
  [136, 'a reader has the same log as the writers, without its past'],
])('seed %i: %s', { tags: 'rest' }, async seed => {
  const { violation } = await runAccessPlan(pickAccessPlan(String(seed), 0.5));
  expect(violation?.message).toBeUndefined();
});
