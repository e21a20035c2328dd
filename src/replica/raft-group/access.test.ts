/** The Raft group under access lists: who is a member, which epoch records count, and how bookings go on. */
import { expect, test, vi } from 'vitest';
import { share } from '../../../scripts/commit.mjs';
import { toHex } from '../../base/bytes.ts';
import { counterMax } from '../../base/limits.ts';
import { SeededRandom } from '../../base/random.ts';
import { foundingLog } from '../../consensus/raft/driver.ts';
import { nobleCrypto as crypto } from '../../base/crypto.ts';
import { Wiring } from '../wiring.ts';
import { epochIdOf, signedBytes } from './epoch-record.ts';
import { Groups, spaceId, type Tab, type TabOptions } from '../../sim/raft-group/groups.ts';
import {
  alwaysOn,
  ask,
  believing,
  book,
  cyBringsElisEpochRecord,
  follow,
  highestEpochRecord,
  nobodyIsMoved,
  readerHasNoVote,
  readerWantsAVote,
  renewed,
  stateOf,
  tell,
} from './access.testing.ts';
import { decodeRaftGroupMessage, encodeEpochRecordMessage } from './messages.ts';
import { inFirstTerms } from './renewal.ts';
import { readMemberState } from './rows.ts';

/** Ana made the space. `decider` decides alone, or else three vote. All know of one booking. */
async function club(decider?: 'ana' | 'bo' | 'eli') {
  const world = new Groups();
  const of = (name: string): TabOptions => (name === decider ? alwaysOn : {});
  const ana = await world.add({ isFounder: true, ...of('ana') });
  const tabs = { ana, bo: await world.add(of('bo')), eli: await world.add(of('eli')) };
  const isSettled = ({ group }: Tab): boolean => {
    const { voters, decides, isChanging } = group.view();
    const areChosen = decider ? voters[0]?.deviceId === tabs[decider].deviceId : voters.length === 3;
    return decides && !isChanging && areChosen;
  };
  world.until(() => world.tabs.every(isSettled));
  const cy = await world.add();
  book([ana, tabs.bo, tabs.eli, cy], 'early', 1);
  return { world, ...tabs, cy };
}
const signerOf = (tab: Tab): Tab | undefined =>
  tab.world.tabs.find(({ deviceKey }) => toHex(deviceKey) === tab.group.epochRecord?.record.signer);
/** They are one group under their access list, have lost nothing, and confirm a new booking. */
function goOn(tabs: readonly [Tab, ...Tab[]], ...kept: readonly string[]): void {
  renewed(...tabs);
  const place = 50 + tabs[0].client.owners('hall').size;
  book(tabs, `new ${place}`, place);
  for (const tab of tabs) {
    for (const requestId of ['early', ...kept, `new ${place}`])
      expect(stateOf(tab, requestId), requestId).toBe('confirmed');
    expect(tab.group.view().conflicts).toEqual([]);
  }
}

test('[AGREE26] an epoch record of version 2 keeps its bytes, and its signature and id cover the access lists', () => {
  const record = {
    epoch: 3,
    before: 2,
    signer: 'ab'.repeat(32),
    member: 7,
    lastTerm: 1,
    lastIndex: 9,
    term: 2,
  };
  const epochRecord = { record, accessHash: 'cd'.repeat(16), signature: new Uint8Array(64).fill(0xef) };
  const bytes = encodeEpochRecordMessage(epochRecord);
  expect(toHex(bytes)).toBe(`d35902${'cd'.repeat(16)}01030240${'6162'.repeat(32)}07010902${'ef'.repeat(64)}`);
  expect(decodeRaftGroupMessage(bytes)).toEqual({ ok: true, value: { type: 'charter', epochRecord } });
  for (let length = 0; length < 0x59; length++) {
    const short = Uint8Array.of(0xd3, length, ...bytes.subarray(2, 2 + length), ...epochRecord.signature);
    expect(decodeRaftGroupMessage(short).ok).toBe(false);
  }
  const all = [epochRecord.accessHash, '00'.repeat(16), undefined].map(accessHash => ({
    ...epochRecord,
    accessHash,
  }));
  expect(new Set(all.map(one => toHex(signedBytes(crypto, spaceId, one)))).size).toBe(3);
  expect(new Set(all.map(one => epochIdOf(crypto, one))).size).toBe(3);
});

test(
  '[LOCK13] a tab that does not know the access list leaves alone the Raft records stored under it',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo } = await club('ana');
    const lock = world.lock(ana, [bo]);
    await follow(lock, ana, bo);
    renewed(ana, bo);
    const { options } = ana;
    ana.kill();
    ana.options = {};
    await ana.open();
    world.until(() => ana.group.view().state === 'waiting');
    world.pass(100);
    ana.options = options;
    await ana.follow(lock);
    goOn([ana, bo]);
  },
);

test('[LOCK8] a reader’s replica joins no group', () => {
  const begin = vi.fn();
  Wiring.prototype.joinRaftGroup.call({ config: { gate: { isReader: true } } }, begin);
  expect(begin).not.toHaveBeenCalled();
});

test(
  '[LOCK8] a reader with a changed client is no member, has no vote and books nothing',
  { tags: 'rest' },
  async () => {
    expect(await readerWantsAVote()).toEqual(readerHasNoVote);
  },
);

test(
  '[LOCK8] a removed voter that returns by a read-only link with its Raft records makes no majority',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, eli, cy } = await club();
    const lock = world.lock(ana, [bo, cy]);
    bo.kill();
    eli.options = { gate: believing(lock), grants: [] };
    await follow(lock, ana, eli, cy);
    ask(ana, 'with his vote', 2);
    ask(eli, 'his own', 3);
    world.pass(15_000);
    expect(world.tabs.filter(tab => tab.isUp && tab.group.view().role === 'leader')).toEqual([]);
    expect(ana.client.owners('hall').size).toBe(1);
    eli.run(group => expect(group.recover()).toBeUndefined());
    world.until(() => stateOf(eli, 'early') === 'confirmed' && eli.group.view().decides);
    await bo.follow(lock);
    goOn([ana, bo, cy]);
    expect(signerOf(ana)).not.toBe(eli);
  },
);

test(
  '[LOCK8] nothing goes through a reader, and what it passes on is not heard',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, eli, cy } = await club('ana');
    const lock = world.lock(ana, [bo, cy]);
    await follow(lock, ana, bo, cy);
    renewed(ana, bo, cy);
    const relayed: Uint8Array[] = [];
    const reached = new Set<Tab>();
    world.onSend = (from, to, bytes) => {
      reached.add(to);
      if (from === bo && bytes[0] === 0xd4) relayed.push(bytes);
    };
    world.unlink(ana, bo);
    book([bo, ana], 'through Cy', 2);
    // Cy takes what Bo asks next, and only the reader passes it on.
    cy.options = { ...cy.options, changed: effect => (effect.type === 'send' ? nothing : effect) };
    ask(bo, 'through Eli', 3);
    world.pass(200);
    cy.kill();
    eli.options = { gate: believing(lock) };
    await eli.follow(lock);
    reached.clear();
    const replay = (from: Tab): void => {
      for (const bytes of relayed) ana.run(group => group.message(from.replicaId, bytes));
      world.pass(1000);
    };
    replay(eli);
    expect(stateOf(ana, 'through Eli')).toBeUndefined();
    expect([reached.has(eli), bo.group.view().decides]).toEqual([false, false]);
    // The same bytes from a writer are heard.
    replay(cy);
    expect(stateOf(ana, 'through Eli')).toBe('confirmed');
  },
);
const nothing = { type: 'group', told: { type: 'changed' } } as const;

test(
  '[LOCK12] no Raft epoch record from before the key rotation, or by a removed device, is adopted',
  { tags: 'rest' },
  async () => {
    expect(await cyBringsElisEpochRecord()).toEqual(nobodyIsMoved);
  },
);

test(
  '[LOCK12] if all had adopted the highest possible Raft epoch before the key rotation, the group restarts',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, eli } = await club('eli');
    for (const tab of [ana, bo]) tell(eli, tab, highestEpochRecord(eli));
    expect(ana.group.view().epoch).toBe(counterMax);
    await follow(world.lock(ana, [bo]), ana, bo);
    renewed(ana, bo);
    // His epoch record took the logs. What they had is reported until it is asked for again.
    expect(bo.group.view().conflicts).toMatchObject([{ wish: 'early' }]);
    book([bo, ana], 'early', 1);
    goOn([ana, bo]);
  },
);

test('[LOCK12] a Raft epoch under an access list restarts its terms, even if they were exhausted', () => {
  const log = foundingLog([1]);
  const record = { ...highestEpochRecord({ deviceKey: new Uint8Array(32) }).record, term: counterMax + 1 };
  const last = { index: 1, term: counterMax };
  const used = { ...log, snapshot: { ...log.snapshot!, ...last }, compacted: last };
  expect(inFirstTerms({ record: { ...record, lastTerm: counterMax }, log: used })).toEqual({
    record: { ...record, lastTerm: 1, term: 2 },
    log: { ...log, hardState: { ...log.hardState, term: 2 } },
  });
});

test(
  '[LOCK12] a leader of a removed device’s Raft epoch does not continue that epoch under the new access list',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, eli, cy } = await club('bo');
    const lock = world.lock(ana, [bo, cy]);
    bo.kill();
    await ana.follow(lock);
    world.pass(1000);
    eli.run(group => expect(group.recover()).toBeUndefined());
    book([eli, cy], 'in the old room', 2);
    eli.run(group => group.setAway(true));
    world.until(() => world.leader === cy);
    await cy.follow(lock);
    const newcomer = await world.add({ lock });
    lock.access.writers.add(toHex(newcomer.deviceKey));
    world.pass(15_000);
    expect([ana, cy, newcomer].map(({ group }) => group.epochRecord?.accessHash)).toEqual(
      Array(3).fill(undefined),
    );
    await bo.follow(lock);
    renewed(ana, bo, cy, newcomer);
    expect(cy.group.view().conflicts).toMatchObject([{ wish: 'in the old room' }]);
  },
);

test(
  '[AGREE27] if the Raft leader stays a member but is offline, nobody begins an epoch without it, and nothing is lost',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, eli, cy } = await club('bo');
    world.split(bo);
    book([bo], 'known to Bo alone', 2);
    bo.kill();
    world.heal();
    const lock = world.lock(ana, [bo, eli, cy]);
    await follow(lock, ana, eli, cy);
    ask(ana, 'the same place', 2);
    world.pass(30_000);
    expect([stateOf(ana, 'early'), stateOf(ana, 'the same place')]).toEqual(['confirmed', undefined]);
    await bo.follow(lock);
    goOn([ana, bo, eli, cy], 'known to Bo alone');
    expect(stateOf(ana, 'the same place')).toBe('taken');
    expect([signerOf(ana), ana.group.view().founderKey]).toEqual([bo, toHex(ana.deviceKey)]);
  },
);

test('[AGREE27] one of three voters is removed and replaced', { tags: 'rest' }, async () => {
  const { world, ana, bo, cy } = await club();
  await follow(world.lock(ana, [bo, cy]), ana, bo, cy);
  goOn([ana, bo, cy]);
  world.until(() => ana.group.view().voters.length === 3);
  const voters = ana.group.view().voters.map(({ deviceId }) => deviceId);
  expect(voters.toSorted()).toEqual([ana, bo, cy].map(({ deviceId }) => deviceId).toSorted());
});

test(
  '[AGREE27] if the access list’s signer leaves at once, an always-on copy continues the Raft group, and a newcomer joins',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo } = await club('bo');
    const lock = world.lock(ana, [bo]);
    ana.kill();
    await bo.follow(lock);
    book([bo], 'alone', 2);
    // It knows no access list at first, and nobody knows its entry.
    const gate = {
      access: {
        ...lock.access,
        accessLists: lock.access.accessLists.slice(0, 0),
        writers: new Set<string>(),
      },
    };
    const newcomer = await world.add({ lock, gate });
    world.pass(10_000);
    expect([newcomer.group.view().state, newcomer.group.found()]).toEqual(['none', { reason: 'under-way' }]);
    lock.access.writers.add(toHex(newcomer.deviceKey));
    gate.access = { ...lock.access, accessLists: [...lock.access.accessLists] };
    goOn([bo, newcomer], 'alone');
    await ana.follow(lock);
    goOn([ana, bo, newcomer], 'alone');
  },
);

test(
  '[AGREE27] what is asked while the leader begins the next epoch is not confirmed and lost',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo } = await club('ana');
    await follow(world.lock(ana, [bo]), ana, bo);
    ana.signMs = 1000;
    const confirmed: string[] = [];
    for (let place = 2; ana.group.view().restrictedEpochId === undefined; place++) {
      const requestId = String(place);
      ana.client.book(
        requestId,
        { resource: 'hall', places: 99, place },
        ({ ok }) => ok && confirmed.push(requestId),
      );
      world.pass(300);
    }
    expect(confirmed.length).toBeGreaterThan(5);
    goOn([ana, bo], ...confirmed);
  },
);

test(
  '[AGREE28] if the Raft leader is removed, the access list’s signer begins a new epoch, and bookings it never saw are conflicts',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, eli, cy } = await club('eli');
    const lock = world.lock(ana, [bo, cy]);
    await follow(lock, ana, bo);
    book([cy, eli], 'in the old room', 2);
    goOn([ana, bo]);
    expect(signerOf(bo)).toBe(ana);
    book([bo, ana], 'under the lock', 2);
    await cy.follow(lock);
    renewed(ana, bo, cy);
    const conflict = { wish: 'in the old room', resource: 'hall', place: 2, owner: 'under the lock' };
    expect(cy.group.view().conflicts).toEqual([conflict]);
  },
);

test(
  '[AGREE28] a member that knows more of the Raft log than the access list’s signer begins the new epoch instead',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, eli } = await club('eli');
    ana.kill();
    book([bo, eli], 'unknown to Ana', 2);
    await follow(world.lock(ana, [bo]), ana, bo);
    goOn([ana, bo], 'unknown to Ana');
    expect(signerOf(ana)).toBe(bo);
  },
);

test(
  '[AGREE28] the access list’s signer waits for a Raft leader that has handed over to the removed device',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, eli, cy } = await club('bo');
    for (const tab of [ana, cy, bo, eli]) tab.kill();
    [bo.options, eli.options] = [{}, alwaysOn];
    for (const tab of [bo, eli]) await tab.open();
    world.until(() => world.leader === eli);
    book([bo, eli], 'unknown to Ana', 2);
    const lock = world.lock(ana, [bo]);
    await ana.follow(lock);
    world.pass(15_000);
    await bo.follow(lock);
    goOn([ana, bo], 'unknown to Ana');
  },
);

test(
  '[AGREE28] nobody begins a Raft epoch while the access list’s signer is offline, and the signer does when it returns',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, cy } = await club('eli');
    const lock = world.lock(ana, [bo, cy]);
    ana.kill();
    await follow(lock, bo, cy);
    world.pass(30_000);
    expect([bo.group.view().decides, stateOf(bo, 'early')]).toEqual([false, 'confirmed']);
    await ana.follow(lock);
    goOn([ana, bo, cy]);
  },
);

test(
  '[AGREE28] a new chain of access lists, two concurrent lists, and one after them each begin a Raft epoch',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, cy } = await club('ana');
    await follow(world.lock(ana, [bo, cy]), ana, bo, cy);
    goOn([ana, bo, cy]);
    const earlier = highestEpochRecord(cy, cy.options.lock);
    for (const atOnce of [1, 2, 1]) {
      await follow(world.lock(bo, [cy], atOnce), bo, cy);
      goOn([bo, cy]);
      tell(cy, bo, earlier);
      expect(bo.group.view()).toMatchObject({ decides: true, founderKey: toHex(bo.deviceKey) });
    }
  },
);

test('[AGREE26] an epoch record is not sent before it is stored', { tags: 'rest' }, async () => {
  const { world, ana, bo } = await club('eli');
  const lock = world.lock(ana, [bo]);
  await follow(lock, ana, bo);
  world.pass(1000);
  ana.diskFails = true;
  world.until(() => ana.group.epochRecord?.accessHash !== undefined);
  world.pass(5000);
  expect(bo.group.epochRecord?.accessHash).toBeUndefined();
  ana.diskFails = false;
  await ana.follow(lock);
  goOn([ana, bo]);
  expect(readMemberState(await ana.store.load(), 0)).toMatchObject({
    memberState: { epochRecord: { signature: ana.group.epochRecord?.signature } },
  });
});

test(
  '[AGREE29] a member shows earlier confirmations until it has the new state; a later cancellation is no conflict',
  { tags: 'rest' },
  async () => {
    const { world, ana, bo, cy } = await club('ana');
    const lock = world.lock(ana, [bo, cy]);
    await follow(lock, ana, bo);
    renewed(ana, bo);
    ana.kill();
    await cy.follow(lock);
    world.until(() => cy.group.view().state === 'waiting');
    expect(cy.group.confirmedBefore).toEqual([{ wish: 'early', resource: 'hall', place: 1 }]);
    await ana.open();
    goOn([ana, bo, cy]);
    expect(cy.group.confirmedBefore).toEqual([]);
    bo.client.cancel('early', () => undefined);
    world.until(() => stateOf(cy, 'early') === 'cancelled');
    expect(cy.group.view().conflicts).toEqual([]);
  },
);

test(
  '[AGREE27] whatever happens around key rotations, all end in one Raft group and no booking’s outcome goes unreported',
  { tags: 'rest' },
  async () => {
    for (let seed = 0; seed < share(8); seed++) {
      const random = new SeededRandom(`locks ${seed}`);
      const { world, ana, bo, eli, cy } = await club(([undefined, 'eli', 'ana', 'bo'] as const)[seed % 4]);
      const stay = [ana, bo, cy] as const;
      let lock = world.lock(ana, [bo, cy]);
      const confirmed = new Map<Tab, Set<string>>(stay.map(tab => [tab, new Set()]));
      for (let turn = 0; turn < 20; turn++) {
        const tab = world.tabs[random.below(4)]!;
        const what = random.below(8);
        if (!tab.isUp) await tab.open();
        else if (what === 0) tab.kill();
        else if (what === 1) tab.run(group => group.setAway(random.below(2) === 0));
        else if (what === 2) world.split(...world.tabs.filter(() => random.below(2) === 0));
        else if (what === 3) world.heal();
        else if (what === 4 && tab === ana) lock = world.lock(ana, [bo, cy]);
        else if (tab !== eli) await follow(lock, ...[ana, tab].filter(one => one.options.lock !== lock));
        if (tab.isUp) ask(tab, `${turn}`, 2 + random.below(8));
        world.pass(500 * (1 + random.below(10)));
        for (const one of stay)
          if (one.isUp && one.group.hasStored(one.group.machine?.index ?? 0))
            for (const requestId of one.client.owners('hall').values()) confirmed.get(one)!.add(requestId);
      }
      world.heal();
      await follow(lock, ...stay);
      world.pass(5000);
      expect(() => renewed(...stay), `seed ${seed}`).not.toThrow();
      book(stay, 'last', 99);
      for (const tab of stay) {
        const told = tab.group.view().conflicts.map(({ wish: requestId }) => requestId);
        const untold = [...confirmed.get(tab)!].filter(
          w => stateOf(tab, w) !== 'confirmed' && !told.includes(w),
        );
        expect([stateOf(tab, 'early'), untold], `seed ${seed}`).toEqual(['confirmed', []]);
      }
    }
  },
);
