import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { toBase64Url } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import type { Keyring } from '../../base/keyring.ts';
import { asideBatchesMax } from '../../base/limits.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import { BatchLog } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import { accessOf, inForce, chainOf, rootOf } from '../../sync/access/access.ts';
import { Aside } from '../../sync/access/aside.ts';
import { Club, seedOf, type Device } from '../../sync/access/club.model.ts';
import { emptyKeyring, keyOf } from '../../sync/access/keyring.ts';
import { linkKeyOf, makeEntry } from '../../sync/access/key-rotation.ts';
import { readRecord, type AccessList } from '../../sync/access/records.ts';
import { Gate, type GateConfig } from './gate.ts';

function gateOf(
  club: Club,
  keyring: GateConfig['keyring'],
  deviceKey: Uint8Array = new Uint8Array(32).fill(9),
): Gate {
  return new Gate({ crypto: club.crypto, curves: club.curves, spaceId: club.spaceId, deviceKey, keyring });
}

/** A gate before a real log. As in the inbox, a batch waits for its log's certificate. */
function logAfter(club: Club, gate: Gate, order: readonly Batch[]): Set<BatchId> {
  const log = new BatchLog(club.crypto);
  const delivered = new Set<BatchId>();
  let left: Batch[] = [];
  for (const next of order) {
    left.push(next);
    for (const batch of left.sort((a, b) => Math.sign(a.sequence) - Math.sign(b.sequence))) {
      if (batch.sequence > 0 && gate.keyOf(batch.replicaId) === undefined) continue;
      left = left.filter(other => other !== batch);
      for (const passed of gate.admit({ batch }, id => log.has(id) || log.isWaiting(id)))
        log.admit(passed.batch, ({ id }) => delivered.add(id));
    }
  }
  return delivered;
}

function* ordersOf<T>(items: readonly T[]): Generator<T[]> {
  if (items.length === 0) yield [];
  for (const [at, item] of items.entries())
    for (const rest of ordersOf(items.toSpliced(at, 1))) yield [item, ...rest];
}

const names = ['Ana', 'Bo', 'Cy', 'Dee', 'Eli'];
const few = fc.nat(40);
const steps = fc.array(
  fc.record({
    what: fc.constantFrom('write', 'write', 'fork', 'lock', 'lock', 'link', 'link', 'enter', 'enter'),
    who: few,
    a: few,
    b: few,
    list: fc.subarray(names),
  }),
  { minLength: 8, maxLength: 30 },
);

/** Anybody does anything. Who may write is worked out beside it, from the steps and not from the records. */
function played(story: typeof steps extends fc.Arbitrary<infer Steps> ? Steps : never) {
  const club = new Club();
  const devices = names.map(name => club.device(name));
  const pick = <T>(of: readonly T[], at: number) => of[at % of.length] as T;
  const ana = pick(devices, 0);
  const first = club.lock(ana, devices.slice(0, 2));
  const locks = [{ lock: first, counts: true, list: names.slice(0, 2), before: [] as AccessList[] }];
  const tips = () =>
    locks.filter(one => one.counts && !locks.some(later => later.counts && later.before.includes(one.lock)));
  const links: { by: string; under: AccessList[] }[] = [];
  const entries: { who: string; link: number }[] = [];
  for (const { what, who, a, b, list } of story) {
    const device = pick(devices, what === 'lock' && who < 25 ? 0 : who);
    if (what === 'fork')
      device.last = pick(
        club.batches.filter(one => one.replicaId === device.replicaId),
        a,
      );
    if (what === 'write' || what === 'fork') device.write(pick(club.batches, a), pick(club.batches, b));
    else if (what === 'lock') {
      const before = a < 20 ? tips() : [pick(locks, b)];
      const accessList = club.lock(
        device,
        list.map(name => club.device(name)),
        before.map(one => one.lock),
      );
      locks.push({
        lock: accessList,
        list,
        before: before.map(one => one.lock),
        counts: device === ana && before.every(one => one.counts),
      });
    } else if (what === 'link') {
      const under = (a < 30 ? tips() : [pick(locks, b)]).map(one => one.lock);
      device.link(String(links.length), under);
      links.push({ by: device.name, under });
    } else {
      // Perhaps by a link that is made later, or never.
      const link = a % (links.length + 1);
      device.enter(String(link));
      entries.push({ who: device.name, link });
    }
  }
  const last = tips();
  const writers = new Set(['Ana', ...names.filter(name => last.every(({ list }) => list.includes(name)))]);
  const isGood = (link: (typeof links)[number] | undefined) =>
    link !== undefined &&
    writers.has(link.by) &&
    link.under.length === last.length &&
    last.every(({ lock: accessList }) => link.under.includes(accessList));
  const listed = writers.size;
  for (const _ of entries) for (const { who, link } of entries) if (isGood(links[link])) writers.add(who);
  const keys = new Set([...writers].map(name => club.device(name).key));
  return {
    club,
    first,
    last: last.map(({ lock: accessList }) => accessList),
    writers: keys,
    entered: writers.size - listed,
  };
}

describe('which batches the access filter admits', () => {
  test(
    '[LOCK1] [LOCK6] [LOCK7] the active access lists, writers and log match a reference model, in any order',
    { tags: 'slow' },
    async () => {
      const seen = { several: 0, entered: 0, aside: 0, broughtAlong: 0 };
      await fc.assert(
        fc.property(steps, fc.array(fc.nat(), { minLength: 70, maxLength: 70 }), (story, ranks) => {
          const { club, first, last, writers, entered } = played(story);
          const order = club.batches
            .map((batch, at) => ({ batch, rank: ranks[at] ?? 0 }))
            .sort((a, b) => a.rank - b.rank)
            .map(one => one.batch);
          const records = order.flatMap(batch => readRecord(batch) ?? []);
          const accessLists = inForce(chainOf(records, rootOf(first)));
          expect(accessLists.map(one => one.batch.id)).toEqual(last.map(one => one.batch.id).sort());
          expect(accessOf(records, accessLists).writers).toEqual(writers);

          const counting = club.counting(writers);
          const keyring = club.keyringUnder(first, ...last);
          expect(logAfter(club, gateOf(club, keyring), order)).toEqual(counting);
          expect(
            new Set(
              gateOf(club, keyring)
                .open(order)
                .map(({ id }) => id),
            ),
          ).toEqual(counting);
          seen.several += Number(last.length > 1);
          seen.entered += Number(entered > 0);
          seen.aside += Number(counting.size < order.length);
          seen.broughtAlong += Number(
            order.some(one => counting.has(one.id) && !writers.has(club.authorOf(one))),
          );
        }),
        { numRuns: 300 },
      );
      expect(Math.min(...Object.values(seen))).toBeGreaterThan(0);
    },
  );

  test(
    '[LOCK2] [LOCK3] [LOCK4] in all 5,040 orders Cy brings along what he built on, and no more of Eli counts',
    { tags: 'rest' },
    () => {
      const club = new Club();
      const [ana, cy, eli] = ['Ana', 'Cy', 'Eli'].map(name => club.device(name)) as [Device, Device, Device];
      const certificates = [...club.batches];
      const seen = eli.write();
      const accessList = club.lock(ana, [cy]);
      const [byAna, late] = [ana.write(seen), eli.write()];
      const [byCy, later] = [cy.write(late), eli.write()];
      eli.last = certificates[2] as Batch;
      const forked = eli.write();
      const counting = [...certificates, seen, accessList.batch, byAna, late, byCy]
        .map(({ id }) => id)
        .sort()
        .join();
      const keyring = club.keyringUnder(accessList);
      const results = new Set<string>();
      for (const order of ordersOf([seen, accessList.batch, byAna, late, byCy, later, forked]))
        results.add([...logAfter(club, gateOf(club, keyring), [...certificates, ...order])].sort().join());
      expect([...results]).toEqual([counting]);
    },
  );

  test('[LOCK6] with only one of two concurrent access lists, a newcomer invited under the other is briefly not a writer', () => {
    const club = new Club();
    const [ana, eli, mask] = ['Ana', 'Eli', 'Mask'].map(name => club.device(name)) as [
      Device,
      Device,
      Device,
    ];
    const first = club.lock(ana, [eli]);
    const [withEli, without] = [club.lock(ana, [eli], [first]), club.lock(ana, [], [first])];
    const gate = gateOf(club, club.keyringUnder(first, withEli, without));
    gate.receive(
      [first.batch, withEli.batch, eli.link('his', [withEli]), mask.enter('his')].map(one => one.bytes),
    );
    expect([...gate.access.writers]).toEqual([]);
    gate.receive([without.batch.bytes]);
    expect([...gate.access.writers]).toEqual([ana.key]);
  });

  test('[LOCK8] a reader gets in neither by a link of its own, nor by a forged entry, nor in a writer’s name', () => {
    const club = new Club();
    const [ana, reader] = [club.device('Ana'), club.device('Reader')];
    const accessList = club.lock(ana, []);
    ana.link('good', [accessList]);
    reader.link('own', [accessList]);
    reader.enter('own');
    reader.record({
      ...makeEntry(club, club.spaceId, reader.key, seedOf('own')),
      link: linkKeyOf(club, seedOf('good')),
    } as never);
    reader.record({
      type: 'link',
      signer: ana.key,
      under: [accessList.batch.id],
      link: linkKeyOf(club, seedOf('own')),
    });
    club.lock(reader, [], [accessList]);
    reader.write();
    const gate = gateOf(club, club.keyringUnder(accessList));
    expect(logAfter(club, gate, club.batches)).toEqual(club.counting(new Set([ana.key])));
    expect([...gate.access.writers]).toEqual([ana.key]);
  });

  test('[LOCK8] a newcomer takes nothing before it has the access list of its key, although it is shown an earlier one', () => {
    const club = new Club();
    const [ana, eli] = [club.device('Ana'), club.device('Eli')];
    const first = club.lock(ana, [eli]);
    eli.write();
    const early = [...club.batches];
    const second = club.lock(ana, [], [first]);
    const gate = gateOf(club, { ...emptyKeyring, key: keyOf(club.secretUnder(first, second), undefined) });
    expect(logAfter(club, gate, early).size).toBe(0);
    gate.receive([second.batch.bytes]);
    expect(gate.release(() => false).map(({ batch }) => club.authorOf(batch))).toEqual([ana.key, ana.key]);
  });
});

describe('the records that a device writes under an access list', () => {
  const club = new Club();
  const [ana, bo, fay] = ['Ana', 'Bo', 'Fay'].map(name => club.device(name)) as [Device, Device, Device];
  const accessList = club.lock(ana, [bo], [], {
    older: [new Uint8Array(32).fill(1), new Uint8Array(32).fill(2)],
  });
  const opened = ({ deviceKey }: Device, more: Partial<Keyring> = {}) =>
    gateOf(
      club,
      {
        ...club.keyringUnder(accessList),
        records: [Buffer.from(accessList.batch.bytes).toString('base64url')],
        ...more,
      },
      deviceKey,
    );
  const kindsOf = (gate: Gate) => gate.due().map(({ kind }) => kind);

  test('the founder writes nothing, a listed device a receipt, a newcomer its join record, each once; a reader nothing', () => {
    const byLink = { key: keyOf(club.secretUnder(accessList), seedOf('unknown yet')) };
    const gates = [opened(ana), opened(bo), opened(fay, byLink), opened(fay)];
    expect(gates.map(kindsOf)).toEqual([[], [5], [4], []]);
    expect(gates.map(gate => gate.isReader)).toEqual([false, false, false, true]);
    const said = [
      bo.record({ type: 'receipt', signer: bo.key, under: [accessList.batch.id] }),
      fay.enter('unknown yet'),
    ];
    for (const gate of gates) gate.open(said);
    expect(gates.flatMap(kindsOf)).toEqual([]);
  });

  test('[LOCK18] the access list gives the older storage keys to all who have its key', () => {
    expect(
      opened(fay)
        .olderKeys()
        .map(key => key[0]),
    ).toEqual([1, 2]);
    expect(accessList.older.map(key => new Set(key).size > 8)).toEqual([true, true]);
  });

  test('[LOCK18] under two concurrent access lists a device gets the older storage keys by its previous secret', () => {
    const both = [club.lock(ana, [bo], [accessList]), club.lock(ana, [bo], [accessList])];
    const rooms = [{ secret: club.keyringUnder(accessList).key.secret, leftMs: 0 }];
    const keys = opened(bo, {
      ...club.keyringUnder(accessList, ...both),
      rooms,
      records: opened(bo).records.map(({ batch }) => toBase64Url(batch.bytes)),
    }).olderKeys();
    expect(keys.slice(0, 2).map(key => key[0])).toEqual([1, 2]);
    expect(keys[2]).toEqual(spaceKeysOf(club.crypto, club.secretUnder(accessList)).storage);
  });
});

test(
  'batches that wait for admission are bounded, and a chain deeper than the call stack is admitted in order',
  { tags: 'rest' },
  () => {
    const aside = new Aside<{ batch: Batch }>();
    const bytes = new Uint8Array(1);
    const item = (n: number) => ({
      batch: {
        id: String(n),
        previous: n > 0 ? String(n - 1) : undefined,
        dependencies: [],
        bytes,
      } as unknown as Batch,
    });
    for (let n = 0; n <= asideBatchesMax; n++) aside.add(item(n));
    aside.trim();
    const admitted: { batch: Batch }[] = [];
    aside.drain(item(asideBatchesMax + 1), () => false, admitted);
    const oldest = Number(admitted[0]?.batch.id);
    expect(oldest).toBeGreaterThan(0);
    expect(admitted.every(({ batch }, at) => Number(batch.id) === oldest + at)).toBe(true);
    expect(admitted.length).toBeGreaterThan(100_000);
    expect(aside.isNamed(String(oldest - 1) as BatchId)).toBe(true);
  },
);
