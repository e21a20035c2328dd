/** The rules for voters (src/consensus/voters/SPEC.md) in whole groups, with their disks and links. */
import { expect, test } from 'vitest';
import type { VoterRule } from '../../consensus/voters/policy.ts';
import { book, follow, renewed } from './access.testing.ts';
import { Groups, tuning, type Tab } from '../../sim/raft-group/groups.ts';

const { goneMs, silentMs, stableMs } = tuning.bounds;
const majorityOf = (voters: 3 | 5): VoterRule => ({ type: 'majority', voters, waitsForSilent: true });
const votersOf = (tab: Tab): Tab[] =>
  tab.world.tabs.filter(one =>
    tab.group.view().voters.some(({ member }) => member === one.group.member?.status().id),
  );
const isSettled = (tab: Tab, voters: number): boolean =>
  tab.group.view().decides && !tab.group.view().isChanging && tab.group.view().voters.length === voters;

async function group(devices: number, rule: VoterRule, voters = 3) {
  const world = new Groups();
  for (let at = 0; at < devices; at++) (await world.add({ isFounder: at === 0 })).group.setVoterRule(rule);
  world.until(() => world.tabs.every(tab => isSettled(tab, voters)));
  return { world, tabs: world.tabs as [Tab, Tab, Tab, Tab, Tab] };
}

test('[VOTE13] a voter that comes back votes at once under a new leader, and a newcomer waits', async () => {
  const { world, tabs } = await group(3, undefined);
  const [ana, bo] = tabs;
  world.split(ana);
  world.until(() => isSettled(bo, 1));
  const newcomer = await world.add();
  world.split(ana);
  world.pass(stableMs / 2);
  expect(votersOf(bo)).toHaveLength(1);
  newcomer.kill();
  world.pass(10_000);
  world.heal();
  world.pass(stableMs - 200);
  expect(votersOf(bo)).toEqual(tabs.slice(0, 3));
});

test('[VOTE14] five members become voters without waiting to be stable, and three of them decide in a partition', async () => {
  const { world, tabs } = await group(5, majorityOf(5), 5);
  const [ana, bo, ...others] = tabs;
  world.split(ana, bo);
  book(others, 'dinghy', 1);
  expect(ana.group.view().decides).toBe(false);
});

test('[AGREE40] the founder leads before an election timeout, and five vote within two more', async () => {
  const world = new Groups();
  const founder = await world.add({ isFounder: true });
  founder.group.setVoterRule(majorityOf(5));
  world.pass(2 * tuning.tickMs);
  expect(founder.group.view().role).toBe('leader');
  for (let at = 1; at < 5; at++) (await world.add()).group.setVoterRule(majorityOf(5));
  world.pass(2 * tuning.electionTicks * tuning.tickMs);
  expect(world.tabs.map(tab => isSettled(tab, 5))).toEqual([true, true, true, true, true]);
});

test('[AGREE40] a member whose group loads late joins within two ticks', async () => {
  const { world, tabs } = await group(1, undefined, 1);
  // Its link is up, and it drops what arrives.
  const late = await world.add({
    changed: effect => (effect.type === 'send' ? { ...effect, linkId: '' } : effect),
  });
  late.group.message = () => undefined;
  world.pass(300);
  late.options = {};
  await late.open();
  world.pass(2 * tuning.tickMs);
  expect(late.group.epochId).toBe(tabs[0].group.epochId);
});

test('[AGREE40] a status that arrives before its certificate counts as soon as that has arrived', async () => {
  const { world, tabs } = await group(1, undefined, 1);
  const joiner = await world.add();
  joiner.isCertified = false;
  world.pass(3 * tuning.tickMs);
  expect(tabs[0].group.view().learners).toBe(0);
  joiner.isCertified = true;
  world.pass(tuning.tickMs);
  expect(tabs[0].group.view().learners).toBe(1);
});

test('[AGREE40] a sole voter that restarts waits for its election timeout', async () => {
  const { world, tabs } = await group(1, undefined, 1);
  tabs[0].kill();
  await tabs[0].open();
  world.pass(tuning.tickMs * (tuning.electionTicks - 1));
  expect(world.leader).toBeUndefined();
  world.until(() => world.leader === tabs[0]);
});

test('[VOTE14] with four of five devices, three vote', async () => {
  const { world, tabs } = await group(4, majorityOf(5));
  world.pass(10_000);
  expect(votersOf(tabs[0])).toHaveLength(3);
});

test(
  '[VOTE15] a silent voter keeps its vote for a minute, and one that has left does not',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await group(5, majorityOf(3));
    const [leader] = tabs;
    const [, silent, leaver] = votersOf(leader) as [Tab, Tab, Tab];
    leaver.leave();
    world.pass(goneMs + 1000);
    expect(votersOf(leader)).toHaveLength(3);
    expect(votersOf(leader)).not.toContain(leaver);
    silent.kill();
    world.pass(silentMs - 1000);
    expect(votersOf(leader)).toContain(silent);
    world.pass(3000);
    expect(votersOf(leader)).toHaveLength(3);
    expect(votersOf(leader)).not.toContain(silent);
  },
);

test('[VOTE15] a voter whose device has another tab keeps its vote', async () => {
  const { world, tabs } = await group(4, majorityOf(3));
  const voter = votersOf(tabs[0])[1]!;
  await world.add({ device: voter.index, tabIndex: 1 });
  world.pass(1000);
  voter.leave();
  world.pass(5 * goneMs);
  expect(votersOf(tabs[0])).toContain(voter);
});

test('[VOTE15] a majority that was chosen before 1.5 does not wait for a silent voter', async () => {
  const { world, tabs } = await group(3, { type: 'majority', voters: 3, waitsForSilent: false });
  tabs[2].kill();
  world.pass(goneMs + 1000);
  expect(votersOf(tabs[0])).toEqual([tabs[0]]);
});

test('[VOTE14] an always-on copy confirms although a majority is chosen', async () => {
  const { world, tabs } = await group(3, majorityOf(3));
  const copy = await world.add({ traits: { isAlwaysOn: true } });
  copy.group.setVoterRule(majorityOf(3));
  world.until(() => isSettled(tabs[0], 1));
  expect(votersOf(tabs[0])).toEqual([copy]);
});

test('[VOTE12] the vote is handed over after a key rotation, whose epoch repeats the leader’s term', async () => {
  const { world, tabs } = await group(2, undefined, 1);
  const [ana, bo] = tabs;
  // A rotation's epoch elects in term 3, and each restart of a sole voter takes one term.
  ana.kill();
  await ana.open();
  world.until(() => ana.group.view().role === 'leader');
  await follow(world.lock(ana, [bo]), ana, bo);
  world.until(() => ana.group.view().role === 'leader');
  const { term } = ana.group.view();
  renewed(ana, bo);
  expect(ana.group.view().term).toBe(term);
  ana.group.setVoterRule({ type: 'person', chosen: [bo.deviceId], own: [ana.deviceId] });
  world.until(() => bo.group.view().role === 'leader');
  expect(votersOf(ana)).toEqual([bo]);
});
