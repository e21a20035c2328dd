/** The decider's record, written from real groups, and read by those who do not meet their leader. */
import { expect, test } from 'vitest';
import type { Value } from '../../crdt/value.ts';
import { documentOf, syncAll } from '../../crdt/document/shared.testing.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { DecisionRecord } from './decision-record.ts';
import { Groups, spaceId, type Tab } from '../../sim/raft-group/groups.ts';

let copies = 0;
/** A replica's copy of the record. Without a tab, it is a reader's. */
function copyOf(tab?: Tab) {
  const document = documentOf((0xa0 + copies++).toString(16));
  const copy = {
    document,
    writes: 0,
    record: new DecisionRecord(nobleCrypto, spaceId, {
      replica: {
        get group() {
          return tab?.group;
        },
        gate: undefined,
        document: () => document,
      },
      transact: (_, edits): unknown => {
        copy.writes++;
        return document.transact(() => edits(document));
      },
    }),
    owners: (resource: string): unknown =>
      Object.fromEntries(copy.record.owners(resource, tab?.group.machine?.owners(resource) ?? new Map())),
  };
  return copy;
}
const sync = (...all: readonly ReturnType<typeof copyOf>[]) =>
  syncAll(...all.map(({ document }) => document));

function book(tab: Tab, requestId: string, resource: string, places = 1): void {
  tab.client.book(requestId, { resource, places, place: places === 1 ? 1 : 0 }, () => undefined);
  tab.world.until(() => tab.client.decisionOf(requestId) !== undefined);
}
function cancel(tab: Tab, requestId: string): void {
  tab.client.cancel(requestId, () => undefined);
  tab.world.until(() => tab.client.decisionOf(requestId)?.type === 'cancelled');
}
async function two() {
  const world = new Groups();
  const [ana, bo] = [await world.add({ isFounder: true }), await world.add()];
  world.until(() => bo.group.view().decides);
  return { world, ana, bo, anas: copyOf(ana), bos: copyOf(bo) };
}

test('[AGREE31] a reader and an absent member see confirmations, and cancellations after them', async () => {
  const { world, ana, bo, anas, bos } = await two();
  const reader = copyOf();
  book(ana, 'first', 'monday');
  world.until(() => bo.client.decisionOf('first') !== undefined);
  anas.record.write(0);
  sync(anas, bos, reader);
  expect(reader.owners('monday')).toEqual({ 1: 'first' });

  world.split(ana);
  book(ana, 'late', 'monday');
  cancel(ana, 'first');
  book(ana, 'second', 'monday');
  anas.record.write(0);
  sync(anas, bos, reader);
  expect(bo.client.decisionOf('first')?.type).toBe('confirmed');
  for (const { owners, record } of [reader, bos]) {
    expect(owners('monday')).toEqual({ 1: 'second' });
    expect(['first', 'late'].map(requestId => record.decisionOf(requestId)?.type)).toEqual([
      'cancelled',
      'taken',
    ]);
  }
  // The member that lags never writes its older state over it.
  for (const nowMs of [0, 60_000]) bos.record.write(nowMs);
  expect(bos.writes).toBe(0);
});

test('[AGREE31] a follower records only what the leader has not, and after a while', async () => {
  const { world, ana, bo, bos } = await two();
  book(ana, 'first', 'monday');
  world.until(() => bo.client.decisionOf('first') !== undefined);
  const waitMs = bos.record.write(0) ?? NaN;
  expect(bos.writes).toBe(0);
  bos.record.write(waitMs);
  bos.record.write(2 * waitMs);
  expect(bos.writes).toBe(1);
});

test(
  '[AGREE32] a restored device continues from the recorded decisions in a higher Raft epoch, whose entries count',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, anas } = await two();
    bo.kill();
    book(ana, 'kept', 'monday');
    book(ana, 'refused', 'monday');
    for (const requestId of ['one', 'two']) book(ana, requestId, 'bus', 5);
    cancel(ana, 'one');
    anas.record.write(0);
    const fresh = await world.add();
    world.split(ana);
    const [restored, reader] = [copyOf(fresh), copyOf()];
    sync(anas, restored);
    const { decisions, epochBefore } = restored.record.inheritance();
    fresh.run(group => expect(group.restore(decisions, epochBefore)).toBeUndefined());
    world.until(() => fresh.group.view().decides);
    expect(fresh.group.view().epoch).toBe(2);
    expect(new Map([...(fresh.group.machine?.decisions() ?? [])].map(one => [one.wish, one]))).toEqual(
      new Map([...(ana.group.machine?.decisions() ?? [])].map(one => [one.wish, one])),
    );
    restored.record.write(0);
    expect(restored.writes).toBe(0);

    // The old decider was not lost after all, and has a longer log.
    for (const requestId of ['a', 'b', 'c']) book(ana, requestId, requestId);
    book(ana, 'theirs', 'friday');
    book(fresh, 'ours', 'friday');
    for (const { record } of [anas, restored]) record.write(0);
    sync(anas, restored, reader);
    for (const { owners } of [anas, restored, reader]) expect(owners('friday')).toEqual({ 1: 'ours' });
    for (const { record } of [anas, reader]) expect(record.decisionOf('theirs')).toEqual({ type: 'taken' });
    expect(restored.record.placeBefore('a')).toBe(1);
    world.heal();
    world.until(() => ana.group.view().epoch === 2 && ana.group.view().decides);
    expect(ana.group.view().conflicts).toContainEqual({
      wish: 'theirs',
      resource: 'friday',
      place: 1,
      owner: 'ours',
    });
  },
);

test('[LOCK21] a conflict is still known after the later epoch has recorded its refusal', async () => {
  const { world, ana, bo, anas } = await two();
  bo.kill();
  const fresh = await world.add();
  world.split(ana);
  fresh.run(group => expect(group.restore([], 1)).toBeUndefined());
  world.until(() => fresh.group.view().decides);
  const restored = copyOf(fresh);
  book(ana, 'theirs', 'friday');
  anas.record.write(0);
  sync(anas, restored);
  for (const requestId of ['ours', 'theirs', 'never-confirmed']) book(fresh, requestId, 'friday');
  restored.record.write(0);
  sync(anas, restored);
  for (const { record } of [restored, anas])
    expect(record.conflicts()).toContainEqual({
      wish: 'theirs',
      resource: 'friday',
      place: 1,
      owner: 'ours',
    });
  expect(restored.record.conflicts()).toHaveLength(1);
});

test('[AGREE32] a member that has the group’s state, or reaches its leader, does not restore', async () => {
  const { ana, bo } = await two();
  for (const tab of [ana, bo])
    tab.run(group => expect(group.restore([], 5)).toEqual({ reason: 'not-needed' }));
});

test('the stored form of an entry is read, and anything else is passed over', () => {
  const { document, record, owners } = copyOf();
  const good: Value[] = [1, 'confirmed', 'monday', 1, '', 1, '0123456789abcdef', 7, 4];
  const others: Value[] = [
    null,
    [],
    [2, ...good.slice(1)],
    good.with(1, 'reserved'),
    good.with(3, 0),
    good.with(3, 1e9),
    good.with(5, -1),
    good.with(2, 'x'.repeat(5000)),
  ];
  for (const [at, value] of others.entries()) document.root.mvRegister(`bad${String(at)}`).set(value);
  document.root.mvRegister('good').set(good);
  expect(owners('monday')).toEqual({ 1: 'good' });
  expect(record.inheritance().decisions.map(({ wish: requestId }) => requestId)).toEqual(['good']);
});
