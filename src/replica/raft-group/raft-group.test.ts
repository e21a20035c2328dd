/**
 * The group of a space: found, joined, grown, split, killed, lost and begun anew, over links and
 * disks of a small world.
 */
import { expect, test } from 'vitest';
import { FencedResource } from '../../consensus/machine/held-lease.ts';
import { utf8 } from '../../base/bytes.ts';
import { thereMinutesOf } from './attendance.ts';
import type { Answer, Locked, Wished, Written } from './client.ts';
import { Groups, stepMs, tuning, type Tab } from '../../sim/raft-group/groups.ts';

async function five(): Promise<{ world: Groups; tabs: readonly Tab[] }> {
  const world = new Groups();
  const tabs = [await world.add({ isFounder: true })];
  for (let n = 1; n < 5; n++) tabs.push(await world.add());
  return { world, tabs };
}
const votersOf = (tab: Tab): number => tab.group.view().voters.length;
/** Three voters are stable, and everybody knows. */
const grown = (world: Groups, tabs: readonly Tab[]): void =>
  world.until(() =>
    tabs.every(tab => votersOf(tab) === 3 && tab.group.view().decides && !tab.group.view().isChanging),
  );
const isVoter = (asked: Tab, tab: Tab): boolean =>
  asked.group.view().voters.some(({ replicaId }) => replicaId === tab.replicaId);
const slot = { resource: 'sheet/sat', places: 1, place: 1 };
function book(tab: Tab, requestId: string): { answer: Answer<Wished> | undefined } {
  const asked: { answer: Answer<Wished> | undefined } = { answer: undefined };
  tab.client.book(requestId, slot, answer => (asked.answer = answer));
  return asked;
}
const stateOf = (tab: Tab, requestId: string): string | undefined => tab.client.decisionOf(requestId)?.type;

test(
  '[AGREE1] the device that created the space decides alone, and reports that; a second joins as a non-voting learner',
  { tags: 'rest' },
  async () => {
    const world = new Groups();
    const ana = await world.add({ isFounder: true });
    world.until(() => ana.group.view().decides);
    expect(ana.group.view()).toMatchObject({
      state: 'member',
      role: 'leader',
      epoch: 1,
      protection: { type: 'alone' },
    });
    const bo = await world.add();
    world.until(() => bo.group.view().decides);
    world.pass(10_000);
    expect(bo.group.view()).toMatchObject({ role: 'follower', learners: 1, majority: 1 });
    expect(bo.group.view().leader?.deviceId).toBe(ana.deviceId);
    const booked = book(bo, 'w1');
    world.until(() => booked.answer !== undefined);
    expect(booked.answer).toEqual({
      ok: true,
      value: { type: 'decided', state: { type: 'confirmed', place: 1 } },
    });
    expect(stateOf(ana, 'w1')).toBe('confirmed');
  },
);

test('[AGREE2] only the creator of the space founds the Raft group; a newcomer learns of it from anyone', async () => {
  const world = new Groups();
  const bo = await world.add();
  const cleo = await world.add();
  world.pass(10_000);
  expect([bo.group.view().state, cleo.group.view().state]).toEqual(['none', 'none']);
  const ana = await world.add({ isFounder: true });
  world.split(ana, bo);
  world.until(() => bo.group.view().state === 'member');
  expect(cleo.group.view().state).toBe('none');
  world.heal();
  world.split(ana);
  world.until(() => cleo.group.view().epoch === 1);
  world.until(() => cleo.group.view().state === 'waiting');
  expect(bo.group.view().decides).toBe(false);
});

test(
  '[AGREE3] the same place requested on both sides of a partition is confirmed once, on the majority side',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await five();
    grown(world, tabs);
    const voters = new Set(tabs[0]!.group.view().voters.map(({ deviceId }) => deviceId));
    // The leader and one who does not vote, against the rest.
    const { leader } = world;
    const learner = tabs.find(tab => !voters.has(tab.deviceId))!;
    world.split(leader!, learner);
    const rest = tabs.filter(tab => tab !== leader && tab !== learner);
    const [here, there] = [book(leader!, 'minority'), book(rest[0]!, 'majority')];
    world.until(() => there.answer !== undefined);
    expect(there.answer).toMatchObject({ value: { state: { type: 'confirmed' } } });
    world.pass(5000);
    expect(here.answer).toBeUndefined();
    expect(leader!.group.view()).toMatchObject({ decides: false, reachable: 1, majority: 2 });
    expect(stateOf(leader!, 'minority')).toBeUndefined();
    world.heal();
    world.until(() => here.answer !== undefined);
    for (const tab of tabs) {
      world.until(() => stateOf(tab, 'minority') !== undefined);
      expect([stateOf(tab, 'minority'), stateOf(tab, 'majority')]).toEqual(['taken', 'confirmed']);
      expect(tab.client.owners(slot.resource)).toEqual(new Map([[1, 'majority']]));
    }
  },
);

test(
  '[AGREE4] a killed leader is replaced, and a request that was sent twice is applied once',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await five();
    grown(world, tabs);
    const leader = world.leader!;
    const other = tabs.find(tab => tab !== leader)!;
    const first = book(other, 'w');
    world.pass(10);
    leader.kill();
    const again = book(other, 'w');
    world.until(() => first.answer !== undefined && again.answer !== undefined);
    expect(first.answer).toEqual(again.answer);
    expect(first.answer).toMatchObject({ value: { state: { type: 'confirmed' } } });
    const atMs = world.nowMs;
    // Who was killed is back with what it had, under its number.
    await leader.open();
    world.until(() => stateOf(leader, 'w') === 'confirmed' && leader.group.view().state === 'member');
    expect(world.nowMs - atMs).toBeLessThan(30_000);
  },
);

test('[AGREE5] all are killed and come back: what was confirmed is confirmed', { tags: 'rest' }, async () => {
  const { world, tabs } = await five();
  grown(world, tabs);
  for (let n = 0; n < 60; n++) {
    const asked = { done: false };
    tabs[n % 5]!.client.put(`key ${n % 7}`, utf8(String(n)), () => (asked.done = true));
    world.until(() => asked.done);
  }
  const booked = book(tabs[3]!, 'w');
  world.until(() => booked.answer !== undefined);
  for (const tab of tabs) tab.kill();
  world.pass(1000);
  for (const tab of tabs) await tab.open();
  world.until(() => tabs.every(tab => stateOf(tab, 'w') === 'confirmed'));
  expect(tabs.map(tab => [...(tab.group.machine?.get('key 3')?.value ?? [])])).toEqual(
    tabs.map(() => [...utf8('59')]),
  );
  expect(tabs.map(tab => tab.refusals.entries().size)).toEqual(tabs.map(() => 0));
});

test(
  '[AGREE6] a store that is damaged or gone is another member, and never votes under its old number',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await five();
    grown(world, tabs);
    const voters = tabs[0]!.group.view().voters;
    const lost = tabs.find(
      tab => tab !== tabs[0] && voters.some(({ deviceId }) => deviceId === tab.deviceId),
    )!;
    const before = voters.find(({ deviceId }) => deviceId === lost.deviceId)!.member;
    lost.kill();
    const [row] = [...lost.store.rows.agreement.values()];
    row!.record[row!.record.length - 1]! ^= 1;
    await lost.open();
    expect(lost.group.view().state).toBe('none');
    world.until(() => tabs.every(tab => votersOf(tab) === 3 && tab.group.view().decides));
    world.until(() => tabs.every(tab => tab.group.view().voters.every(({ member }) => member !== before)));
    expect(lost.refusals.get('agreement: stored member lost')).toBe(1);
  },
);

test(
  '[AGREE7] a disk that refuses is tried again; meanwhile its member promises nothing',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await five();
    grown(world, tabs);
    for (const tab of tabs) tab.diskFails = true;
    const booked = book(tabs[1]!, 'w');
    world.pass(6000);
    expect(booked.answer).toBeUndefined();
    for (const tab of tabs) tab.diskFails = false;
    world.until(() => booked.answer !== undefined);
    expect(booked.answer).toMatchObject({ value: { state: { type: 'confirmed' } } });
  },
);

test(
  '[AGREE8] a leader whose tab is hidden for long hands over leadership; one that freezes does so at once',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await five();
    grown(world, tabs);
    const first = world.leader!;
    first.run(group => group.setAway(true));
    world.pass(tuning.hiddenMs / 2);
    expect(world.leader).toBe(first);
    world.until(() => world.leader !== undefined && world.leader !== first);
    const second = world.leader!;
    world.pass(1000);
    second.run(group => group.freezing());
    world.until(() => world.leader !== undefined && world.leader !== second);
    // Who is hidden comes last.
    expect(world.leader).not.toBe(first);
  },
);

test(
  '[AGREE8] a leader that freezes hands over at any moment between two checks of its quorum',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await five();
    grown(world, tabs);
    for (let ledMs = 200; ledMs <= 2500; ledMs += stepMs) {
      const leader = world.leader!;
      world.pass(ledMs);
      leader.run(group => group.freezing());
      world.until(() => world.leader !== undefined && world.leader !== leader);
    }
  },
);

test('[AGREE8] a sole voter hands over its vote when its tab is hidden, but not when it is closed', async () => {
  const world = new Groups();
  const [ana, bo] = [await world.add({ isFounder: true }), await world.add()];
  const decider = () => world.leader?.group.view().protection;
  world.until(() => bo.group.view().decides);
  world.pass(5000);
  // A page that closes is hidden for a moment before.
  ana.run(group => group.setAway(true));
  world.pass(tuning.hiddenMs / 2);
  ana.kill();
  world.pass(10_000);
  expect(world.leader).toBeUndefined();
  await ana.open();
  world.until(() => world.leader === ana && bo.group.view().decides);
  world.pass(5000);
  ana.run(group => group.setAway(true));
  world.until(() => world.leader === bo);
  expect(decider()).toMatchObject({ type: 'alone' });
  ana.kill();
  const booked = book(bo, 'w');
  world.until(() => booked.answer !== undefined);
  expect(stateOf(bo, 'w')).toBe('confirmed');
});

test(
  '[AGREE19] each device counts its time online, across restarts, and the group records it',
  { tags: 'slow' },
  async () => {
    const world = new Groups();
    const [ana, bo] = [await world.add({ isFounder: true }), await world.add()];
    const minutesOf = (tab: Tab) => thereMinutesOf(ana.group.machine!, tab.deviceId);
    world.pass(5.5 * 60_000);
    expect([ana, bo].map(minutesOf)).toEqual([5, 5]);
    // Nobody who decides is there, and it counts all the same.
    ana.kill();
    world.pass(5 * 60_000);
    bo.kill();
    await bo.open();
    await ana.open();
    world.until(() => minutesOf(bo) === 10);
    expect(minutesOf(ana)).toBe(5);
  },
);

test('[AGREE20] a temporary reservation expires at its wall-clock time, even if there was no leader meanwhile', async () => {
  const world = new Groups();
  const [ana, bo] = [await world.add({ isFounder: true }), await world.add()];
  world.until(() => bo.group.view().decides);
  bo.client.book('held', { ...slot, ttlMs: 60_000 }, () => undefined);
  world.until(() => bo.client.heldUntilMs('held') !== undefined);
  const untilMs = bo.client.heldUntilMs('held')!;
  expect(Math.abs(untilMs - world.nowMs - 60_000)).toBeLessThan(2000);
  expect(ana.group.machine!.confirmed()).toEqual([]);
  world.pass(10_000);
  ana.kill();
  world.pass(untilMs - world.nowMs + 1000);
  expect(stateOf(bo, 'held')).toBe('reserved');
  await ana.open();
  world.until(() => stateOf(bo, 'held') === 'cancelled');
  // By the machine's time it had most of a minute left.
  expect(world.nowMs - untilMs).toBeLessThan(15_000);
  const booked = book(ana, 'w');
  world.until(() => booked.answer !== undefined && stateOf(bo, 'w') === 'confirmed');
  expect(bo.client.heldUntilMs('held')).toBeUndefined();
});

test(
  '[AGREE20] a clock that jumps ahead does not cancel a temporary reservation whose confirmation is in the log',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await five();
    grown(world, tabs);
    const leader = tabs.find(tab => tab.group.view().role === 'leader')!;
    leader.client.book('held', { ...slot, ttlMs: 60_000 }, () => undefined);
    world.until(() => leader.client.heldUntilMs('held') !== undefined);
    world.split(leader);
    leader.client.confirm('held', () => undefined);
    leader.clockOffsetMs = 86_400_000;
    world.pass(300);
    world.heal();
    world.pass(10_000);
    expect(stateOf(leader, 'held')).toBe('confirmed');
  },
);

test('[AGREE26] a founder that closes before its disk has the first epoch founds the group again', async () => {
  const world = new Groups();
  const [founder, other] = [await world.add({ isFounder: true }), await world.add()];
  founder.diskFails = true;
  world.pass(3000);
  expect(other.group.view().epoch).toBe(0);
  founder.kill();
  founder.diskFails = false;
  await founder.open();
  world.until(() => other.group.view().decides);
  book(other, 'first');
  world.until(() => stateOf(other, 'first') === 'confirmed');
});

test('[AGREE26] a takeover on a full disk deposes nobody', { tags: 'rest' }, async () => {
  const { world, tabs } = await five();
  grown(world, tabs);
  const taker = tabs.find(tab => !tab.group.view().voters.some(({ isSelf }) => isSelf))!;
  const others = tabs.filter(tab => tab !== taker);
  world.split(taker);
  world.until(() => taker.group.recoverable() === undefined);
  taker.diskFails = true;
  expect(taker.group.recover()).toBeUndefined();
  world.heal();
  world.pass(10_000);
  taker.kill();
  expect(others.map(tab => tab.group.view().epoch)).toEqual([1, 1, 1, 1]);
  book(others[0]!, 'later');
  world.until(() => stateOf(others[0]!, 'later') === 'confirmed');
});

test(
  '[AGREE9] a majority lost for good: a person begins anew where most is known, and the old quorum freezes when it returns',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await five();
    grown(world, tabs);
    const isVoter = (tab: Tab) =>
      tabs[0]!.group.view().voters.some(({ deviceId }) => deviceId === tab.deviceId);
    const voters = tabs.filter(isVoter);
    const learners = tabs.filter(tab => !isVoter(tab));
    const early = book(learners[0]!, 'early');
    world.until(() => early.answer !== undefined);
    world.pass(1000);
    expect(learners[0]!.group.recover()).toEqual({ reason: 'not-needed' });
    world.split(...voters);
    // The old side goes on, as it must: nobody can tell that it is not lost.
    const old = book(voters[0]!, 'old');
    world.until(() => old.answer !== undefined);
    expect(old.answer).toMatchObject({ value: { state: { type: 'taken' } } });
    voters[0]!.client.book('old seat', { resource: 'r', places: 1, place: 1 }, () => undefined);
    world.until(() => stateOf(voters[0]!, 'old seat') === 'confirmed');
    expect(learners[0]!.group.recover()).toBeUndefined();
    world.until(() => learners.every(tab => tab.group.view().epoch === 2 && tab.group.view().decides));
    expect(learners.map(tab => stateOf(tab, 'early'))).toEqual(['confirmed', 'confirmed']);
    learners[1]!.client.book('new seat', { resource: 'r', places: 1, place: 1 }, () => undefined);
    world.until(() => learners.every(tab => stateOf(tab, 'new seat') === 'confirmed'));
    world.heal();
    world.until(() => tabs.every(tab => tab.group.view().epoch === 2 && tab.group.view().decides));
    for (const tab of voters)
      expect(tab.group.view().conflicts).toEqual([
        { wish: 'old seat', resource: 'r', place: 1, owner: 'new seat' },
      ]);
    expect(tabs.map(tab => stateOf(tab, 'old seat'))).toEqual(tabs.map(() => undefined));
    // It is remembered.
    voters[1]!.kill();
    await voters[1]!.open();
    world.until(() => voters[1]!.group.view().decides);
    expect(voters[1]!.group.view().conflicts.length).toBe(1);
  },
);

test(
  '[AGREE10] recovery where less is known is refused, with who knows more; two recoveries end in one',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await five();
    grown(world, tabs);
    const voters = tabs[0]!.group.view().voters;
    const learners = tabs.filter(tab => !voters.some(({ deviceId }) => deviceId === tab.deviceId));
    const others = tabs.filter(tab => !learners.includes(tab));
    const [one, two] = [learners[0]!, learners[1]!];
    world.split(one);
    const booked = book(two, 'w');
    world.until(() => booked.answer !== undefined && stateOf(two, 'w') === 'confirmed');
    for (const tab of others) tab.kill();
    world.heal();
    world.pass(5000);
    expect(one.group.recover()).toEqual({ reason: 'behind', further: two.replicaId });
    world.split(one);
    world.pass(5000);
    expect(one.group.recover()).toBeUndefined();
    expect(two.group.recover()).toBeUndefined();
    world.until(() => one.group.view().decides && two.group.view().decides);
    world.heal();
    world.until(() => {
      const [a, b] = [one.group.view(), two.group.view()];
      return a.decides && b.decides && a.leader?.member === b.leader?.member;
    });
  },
);

test('[AGREE11] what no honest member says is refused and counted, and changes nothing', async () => {
  const world = new Groups();
  const ana = await world.add({ isFounder: true });
  const bo = await world.add();
  world.until(() => bo.group.view().decides);
  const before = JSON.stringify(ana.group.view());
  const hostile = [
    [0xd1],
    [0xd1, ...new Uint8Array(40)],
    [0xd2, 1, 0, 9, 9, 9],
    [0xd2, 1, 7],
    [0xd3, 5, 1, 2, 3, 4, 5],
  ];
  for (const bytes of hostile) ana.run(group => group.message(bo.replicaId, Uint8Array.from(bytes)));
  expect([...ana.refusals.entries().values()].reduce((sum, count) => sum + count, 0)).toBeGreaterThanOrEqual(
    4,
  );
  expect(JSON.stringify(ana.group.view())).toBe(before);
});

test('[AGREE12] of one device one member votes, and every tab of it knows what was decided', async () => {
  const world = new Groups();
  const ana = await world.add({ isFounder: true, device: 0, tabIndex: 0 });
  const other = await world.add({ device: 0, tabIndex: 1 });
  const bo = await world.add({ device: 1 });
  const cleo = await world.add({ device: 2 });
  const all = [ana, other, bo, cleo];
  world.until(() => all.every(tab => votersOf(tab) === 3 && tab.group.view().decides));
  expect(new Set(ana.group.view().voters.map(({ deviceId }) => deviceId)).size).toBe(3);
  const booked = book(other, 'w');
  world.until(() => booked.answer !== undefined && all.every(tab => stateOf(tab, 'w') === 'confirmed'));
});

test(
  '[AGREE12] a leader that never met a voter knows whose it is: another tab of that device does not vote beside it',
  { tags: 'rest' },
  async () => {
    const world = new Groups();
    const tabs: Tab[] = [];
    for (let device = 0; device < 6; device++)
      tabs.push(await world.add({ isFounder: device === 0, device, tabIndex: 0 }));
    grown(world, tabs);
    const [ana] = tabs as [Tab];
    const gone = tabs.find(tab => tab !== ana && isVoter(ana, tab))!;
    for (const tab of tabs) tab.kill();
    for (const tab of tabs) if (tab !== gone) await tab.open();
    // The seventh device that could vote, were it one, and the first that would.
    await world.add({ device: gone.options.device!, tabIndex: 1, traits: { isPersisted: true } });
    for (let ms = 0; ms < 10_000; ms += stepMs) {
      world.pass(stepMs);
      const devices = world.leader?.group.view().voters.map(({ deviceId }) => deviceId) ?? [];
      expect(new Set(devices).size).toBe(devices.length);
    }
    expect(votersOf(ana)).toBeGreaterThanOrEqual(3);
    expect(isVoter(ana, gone)).toBe(false);
  },
);

test('[AGREE17] the tab that votes for its device is closed, and another tab of it goes on as that member, with its log', async () => {
  const world = new Groups();
  const ana = await world.add({ isFounder: true, device: 0, tabIndex: 0 });
  const second = await world.add({ device: 0, tabIndex: 1 });
  const bo = await world.add({ device: 1 });
  const all = [ana, second, bo];
  world.until(() => all.every(tab => tab.group.view().decides));
  expect(votersOf(bo)).toBe(1);
  const booked = book(bo, 'w');
  world.until(() => booked.answer !== undefined && stateOf(second, 'w') === 'confirmed');
  ana.kill();
  world.until(() => !second.group.view().decides && !bo.group.view().decides);
  const asked = book(second, 'x');
  await second.take(0);
  expect(asked.answer).toEqual({ ok: false, reason: 'in-doubt' });
  world.until(() => second.group.view().decides && bo.group.view().decides);
  expect(second.group.view()).toMatchObject({ role: 'leader', epoch: 1 });
  expect([second, bo].map(tab => stateOf(tab, 'w'))).toEqual(['confirmed', 'confirmed']);
  bo.client.book('other', { ...slot, resource: 'sheet/sun' }, () => undefined);
  world.until(() => stateOf(second, 'other') === 'confirmed');
  expect(bo.group.view().leader?.replicaId).toBe(second.replicaId);
});

test(
  '[AGREE13] store, watches and locks: a paused holder is refused by its token',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await five();
    grown(world, tabs);
    const [, bo, cleo] = tabs as [Tab, Tab, Tab];
    const seen: string[] = [];
    cleo.client.watch({ from: 'pen', to: 'peo' }, 1, changes => {
      for (const { value } of changes ?? []) seen.push(new TextDecoder().decode(value));
    });
    const locked: { one?: Answer<Locked>; two?: Answer<Locked> } = {};
    bo.client.lock('pen', 2000, answer => (locked.one = answer));
    world.until(() => locked.one !== undefined);
    if (locked.one?.ok !== true || locked.one.value.type !== 'acquired') throw new Error('no lock');
    const first = locked.one.value.lock;
    expect(first.holds).toBe(true);
    const resource = new FencedResource();
    expect(resource.admits(first.token)).toBe(true);
    const held: { answer?: Answer<Locked> } = {};
    cleo.client.lock('pen', 2000, answer => (held.answer = answer));
    world.until(() => held.answer !== undefined);
    expect(held.answer).toEqual({ ok: true, value: { type: 'held' } });
    const written: Answer<Written>[] = [];
    first.put('pen', utf8('bo'), answer => written.push(answer));
    world.until(() => written.length === 1);
    // Bo is paused for longer than its lease lasts.
    world.pass(4000);
    expect(first.holds).toBe(false);
    cleo.client.lock('pen', 2000, answer => (locked.two = answer));
    world.until(() => locked.two !== undefined);
    if (locked.two?.ok !== true || locked.two.value.type !== 'acquired') throw new Error('no lock');
    const second = locked.two.value.lock;
    expect(second.token).toBeGreaterThan(first.token);
    second.put('pen', utf8('cleo'), answer => written.push(answer));
    first.put('pen', utf8('bo again'), answer => written.push(answer));
    world.until(() => written.length === 3);
    expect(written.map(answer => answer.ok && answer.value.succeeded).toSorted()).toEqual([
      false,
      true,
      true,
    ]);
    expect([resource.admits(second.token), resource.admits(first.token)]).toEqual([true, false]);
    world.until(() => seen.length === 2);
    expect(seen).toEqual(['bo', 'cleo']);
  },
);

/** Three voters, one of which has been opened again: what is copied of it is its number. */
async function copiedVoter(options: { isOriginal?: boolean } = {}) {
  const world = new Groups();
  const tabs = [await world.add({ isFounder: true, ...options })];
  for (let n = 1; n < 3; n++) tabs.push(await world.add(options));
  grown(world, tabs);
  const [here, voter, there] = tabs as [Tab, Tab, Tab];
  // What is opened again has its number from its disk.
  voter.kill();
  await voter.open();
  grown(world, tabs);
  return { world, tabs, voter, here, there };
}
const memberOf = (tab: Tab): number | undefined => {
  const { voters } = tab.group.view();
  return voters.find(({ isSelf }) => isSelf)?.member;
};

test(
  '[AGREE18] a database known to be a copy gets its own member id, so no side of a partition counts one voter twice',
  { tags: 'rest' },
  async () => {
    const { world, voter, here, there } = await copiedVoter({ isOriginal: true });
    const copy = await world.add({ copyOf: voter, isOriginal: true, isCopy: true });
    // Long enough ago that nobody has a link to the other side any more.
    const sides = [copy, there].flatMap(tab => [voter, here].map(other => [tab, other] as const));
    for (const [tab, other] of sides) world.unlink(tab, other);
    const [right, wrong] = [book(here, 'right'), book(there, 'wrong')];
    world.until(() => right.answer !== undefined);
    world.pass(20_000);
    expect(wrong.answer).toBeUndefined();
    expect(there.group.view().decides).toBe(false);
    expect(copy.group.view().role).toBe('none');
    for (const [tab, other] of sides) world.link(tab, other);
    world.until(() => stateOf(copy, 'wrong') === 'taken' && stateOf(there, 'wrong') === 'taken');
    expect(copy.client.owners(slot.resource)).toEqual(new Map([[1, 'right']]));
    // The original has kept its number.
    expect(voter.refusals.get('agreement: member copied')).toBe(0);
  },
);

test(
  '[AGREE18] when two databases cannot tell which is the copy, both give up their shared member id as soon as they meet',
  { tags: 'rest' },
  async () => {
    const { world, voter, here, there } = await copiedVoter();
    const before = memberOf(voter);
    const copy = await world.add({ copyOf: voter });
    world.until(() => voter.refusals.get('agreement: member copied') > 0);
    world.until(() => copy.refusals.get('agreement: member copied') > 0);
    const votersNow = () => here.group.view().voters.map(({ member }) => member);
    // Of their device one votes again, under a number that is its own.
    world.until(() => !votersNow().includes(before ?? 0) && votersNow().length === 3);
    world.until(() => [voter, copy].filter(tab => memberOf(tab) !== undefined).length === 1);
    world.pass(20_000);
    expect([voter, copy].map(tab => tab.refusals.get('agreement: member copied'))).toEqual([1, 1]);
    const booked = book(copy, 'w');
    world.until(() => booked.answer !== undefined && stateOf(there, 'w') === 'confirmed');
  },
);
