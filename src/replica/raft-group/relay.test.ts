/**
 * Members that have no link with each other: their words go through neighbours, who can lose and
 * repeat them, and nothing worse.
 */
import { expect, test } from 'vitest';
import { relayedBytesMax, relayHopsMax } from '../../base/limits.ts';
import { Groups, type Tab } from '../../sim/raft-group/groups.ts';
import { decodeRaftGroupMessage, encodeRelayed, type Relayed } from './messages.ts';

const slot = { resource: 'sheet/sat', places: 1, place: 1 };
const decides = (tab: Tab, voters: number): boolean => {
  const view = tab.group.view();
  return view.decides && view.voters.length === voters && !view.isChanging;
};
const stateOf = (tab: Tab, requestId: string): string | undefined => tab.client.decisionOf(requestId)?.type;
const relayedIn = (bytes: Uint8Array): Relayed | undefined => {
  const decoded = decodeRaftGroupMessage(bytes);
  return decoded.ok && decoded.value.type === 'relayed' ? decoded.value.relayed : undefined;
};
const refused = (tab: Tab, reason: string): number => tab.refusals.entries().get(`agreement: ${reason}`) ?? 0;

/** One beside the other: each has links with the one before and the one after. */
async function chain(count: number): Promise<{ world: Groups; tabs: readonly Tab[] }> {
  const world = new Groups();
  const tabs: Tab[] = [];
  for (let n = 0; n < count; n++) {
    const tab = await world.add({ isFounder: n === 0 });
    for (const other of tabs.slice(0, -1)) world.unlink(tab, other);
    tabs.push(tab);
  }
  return { world, tabs };
}

test(
  '[AGREE14] five in a row, of whom nobody has more than two links, are one group: voters without a link between them decide',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await chain(5);
    world.until(() => tabs.every(tab => decides(tab, 3)));
    tabs[4]!.client.book('far', slot, () => undefined);
    tabs[0]!.client.book('near', slot, () => undefined);
    world.until(() =>
      tabs.every(tab => ['far', 'near'].every(requestId => stateOf(tab, requestId) !== undefined)),
    );
    expect(new Set(tabs.map(tab => stateOf(tab, 'far'))).size).toBe(1);
    expect([stateOf(tabs[0]!, 'far'), stateOf(tabs[0]!, 'near')].toSorted()).toEqual(['confirmed', 'taken']);
    for (const tab of tabs) expect(tab.refusals.entries().size).toBe(0);
    // The row is cut behind its second: who is left over knows that it is.
    const voters = new Set(tabs[0]!.group.view().voters.map(({ deviceId }) => deviceId));
    const [left, right] = [tabs.slice(0, 2), tabs.slice(2)];
    const majority = left.filter(tab => voters.has(tab.deviceId)).length >= 2 ? left : right;
    world.split(...left);
    world.until(() => tabs.every(tab => tab.group.view().decides === majority.includes(tab)));
  },
);

test(
  '[AGREE14] a leader that is reached through others only is followed; one that is killed is followed by another',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await chain(5);
    world.until(() => tabs.every(tab => decides(tab, 3)));
    expect(world.leader).toBe(tabs[0]);
    tabs[0]!.kill();
    const rest = tabs.slice(1);
    world.until(() => rest.every(tab => tab.group.view().decides));
    rest[0]!.client.book('after', slot, () => undefined);
    world.until(() => rest.every(tab => stateOf(tab, 'after') === 'confirmed'));
  },
);

test('[AGREE15] what a neighbour changes, makes up or turns to another is refused and counted; what it repeats changes nothing', async () => {
  const { world, tabs } = await chain(3);
  const [ana, bo, cleo] = tabs as [Tab, Tab, Tab];
  const passed: Relayed[] = [];
  world.onSend = (from, to, bytes) => {
    const relayed = relayedIn(bytes);
    if (from === bo && to === ana && relayed !== undefined) passed.push(relayed);
  };
  world.until(() => tabs.every(tab => decides(tab, 3)));
  world.onSend = undefined;
  cleo.client.book('once', slot, () => undefined);
  world.until(() => tabs.every(tab => stateOf(tab, 'once') === 'confirmed'));
  const word = passed.at(-1)!;
  expect([word.from, word.to]).toEqual([cleo.replicaId, ana.replicaId]);
  const comes = (to: Tab, relayed: Relayed): void => {
    to.run(group => group.message(bo.replicaId, encodeRelayed(relayed)));
    world.pass(50);
  };
  const changed = Uint8Array.from(word.bytes);
  changed[changed.length - 1]! ^= 1;
  comes(ana, { ...word, bytes: changed });
  comes(ana, { ...word, from: bo.replicaId });
  comes(cleo, { ...word, from: ana.replicaId, to: cleo.replicaId });
  expect([ana, cleo].map(tab => refused(tab, 'signature of a relayed word'))).toEqual([2, 1]);
  // All that ever passed, again: terms, bookings and who votes stay as they are.
  const before = [ana.group.view().term, ana.group.view().voters.map(({ member }) => member)];
  for (const old of passed) ana.run(group => group.message(bo.replicaId, encodeRelayed(old)));
  world.pass(5000);
  expect([ana.group.view().term, ana.group.view().voters.map(({ member }) => member)]).toEqual(before);
  expect(tabs.every(tab => decides(tab, 3))).toBe(true);
});

test(
  '[AGREE15] relaying is bounded: no loops, a quota for each peer, and only status messages and Raft frames',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await chain(4);
    const [ana, bo, cleo, dev] = tabs as [Tab, Tab, Tab, Tab];
    world.until(() => tabs.every(tab => decides(tab, 3)));
    const word: Relayed = {
      from: ana.replicaId,
      to: dev.replicaId,
      hopsLeft: relayHopsMax,
      signature: new Uint8Array(64),
      bytes: Uint8Array.of(0xd2, 0),
    };
    let sent = 0;
    world.onSend = (_from, _to, bytes) => {
      const relayed = relayedIn(bytes);
      if (relayed?.signature.every(byte => byte === 0) === true) sent++;
    };
    const comes = (to: Tab, by: Tab, bytes: Uint8Array): void =>
      to.run(group => group.message(by.replicaId, bytes));
    comes(bo, ana, encodeRelayed({ ...word, hopsLeft: 0 }));
    comes(ana, bo, encodeRelayed(word));
    comes(cleo, bo, encodeRelayed({ ...word, to: ana.replicaId, from: dev.replicaId }));
    expect(sent).toBe(0);
    expect([refused(bo, 'passed on too often'), refused(ana, 'our own word came back')]).toEqual([1, 1]);
    for (const bytes of [[0xd3, 1], [0xd4, 1], [1], []])
      comes(bo, ana, encodeRelayed({ ...word, bytes: Uint8Array.from(bytes) }));
    expect(refused(bo, 'not to be relayed')).toBe(4);
    comes(bo, ana, encodeRelayed({ ...word, hopsLeft: relayHopsMax + 1 }));
    expect(refused(bo, 'too many hops')).toBe(1);
    const piece = new Uint8Array(64 * 1024).fill(0xd2);
    for (let bytes = 0; bytes <= relayedBytesMax; bytes += piece.length)
      comes(bo, ana, encodeRelayed({ ...word, bytes: piece }));
    expect(refused(bo, 'too much to pass on')).toBeGreaterThanOrEqual(1);
    expect(sent).toBeLessThanOrEqual(relayedBytesMax / piece.length);
    expect(sent).toBeGreaterThan(20);
    // Others' words have a share of their own.
    const before = sent;
    comes(bo, cleo, encodeRelayed({ ...word, from: dev.replicaId, to: ana.replicaId }));
    expect(sent).toBe(before + 1);
    world.onSend = undefined;
    world.pass(2000);
    expect(tabs.every(tab => decides(tab, 3))).toBe(true);
  },
);

test(
  '[AGREE14] idle learners without links cost the leader a heartbeat a second, and each other next to nothing',
  { tags: 'rest' },
  async () => {
    const world = new Groups();
    const tabs: Tab[] = [];
    for (let n = 0; n < 8; n++) tabs.push(await world.add({ isFounder: n === 0 }));
    world.until(() => tabs.every(tab => decides(tab, 3)));
    const leader = world.leader!;
    const [ana, bo] = tabs.filter(tab => !tab.group.votesWithOthers) as [Tab, Tab];
    world.unlink(ana, leader);
    world.unlink(ana, bo);
    world.pass(1000);
    const senders: string[] = [];
    world.onSend = (_from, to, bytes) => {
      if (to === ana) senders.push(relayedIn(bytes)?.from ?? '');
    };
    world.pass(10_000);
    // Ten heartbeats, and a few other messages. A heartbeat in every tick would make forty.
    expect(senders.filter(id => id === leader.replicaId).length).toBeLessThan(20);
    expect(senders).not.toContain(bo.replicaId);
    ana.client.book('far', slot, () => undefined);
    world.until(() => stateOf(ana, 'far') === 'confirmed');
  },
);
