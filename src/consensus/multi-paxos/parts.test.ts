/** Acceptor, learner and leader of a ballot, each by itself: see SPEC.md. */
import { expect, test } from 'vitest';
import { utf8 } from '../../base/bytes.ts';
import { Acceptor } from './acceptor.ts';
import type { Ballot } from './ballot.ts';
import { foundingSlots } from './driver.ts';
import { Leader } from './leader.ts';
import { Learner } from './learner.ts';
import { changeMembers, votersAt } from './members.ts';
import type { PrepareResponse } from './messages.ts';
import { changeSlots, MemorySlots, nothing, type Accepted, type Value } from './slots.ts';

const ballot = (round: number, owner = 1): Ballot => ({ round, owner });
const command = (text: string): Value => ({ type: 'command', data: utf8(text) });
const founded = (voters = [1, 2, 3], window = 8) => MemorySlots.restored(foundingSlots(voters, window));
function started(voters?: readonly number[], window?: number) {
  const acceptor = new Acceptor(founded([...(voters ?? [1, 2, 3])], window));
  return { acceptor, learner: new Learner(acceptor) };
}
const told = (by: Ballot, accepted: readonly Accepted[] = [], upTo = 0): PrepareResponse => ({
  type: 'prepare-response',
  ballot: by,
  slot: 2,
  upTo,
  accepted,
});
const all = [64, 1 << 20] as const;

test('[MPX10] an acceptor accepts nothing below what it promised, and to accept is to promise', () => {
  const { acceptor } = started();
  expect(acceptor.promise(ballot(2))).toBe(true);
  expect(acceptor.promise(ballot(1, 3))).toBe(false);
  expect(acceptor.accept({ ballot: ballot(1, 3), slot: 2, values: [command('a')] })).toBe(false);
  expect(acceptor.accept({ ballot: ballot(2, 2), slot: 2, values: [command('b')] })).toBe(true);
  expect(acceptor.promise(ballot(2))).toBe(false);
  expect(acceptor.slots.promised).toEqual(ballot(2, 2));
});

test('[MPX10] a promise is in the next transaction, and there after a restart', () => {
  const { acceptor } = started();
  const disk = founded();
  acceptor.accept({ ballot: ballot(3, 2), slot: 4, values: [command('a')] });
  changeSlots(disk, acceptor.take()!);
  const again = MemorySlots.restored(disk.stored());
  expect([again.promised, again.at(4)?.ballot, again.at(3)]).toEqual([ballot(3, 2), ballot(3, 2), undefined]);
  expect(acceptor.take()).toBeUndefined();
});

test('[MPX5] slots are forgotten up to where a snapshot allows, and what is above stays', () => {
  const { acceptor, learner } = started();
  acceptor.accept({ ballot: ballot(1), slot: 2, values: ['a', 'b', 'c', 'd'].map(command) });
  learner.follow(ballot(1), 4);
  acceptor.slots.keep(learner.snapshot(4, new Uint8Array()), 3);
  expect(acceptor.slots.from(0).map(({ slot }) => slot)).toEqual([4, 5]);
  expect(() => {
    acceptor.slots.keep(learner.snapshot(4, new Uint8Array()), 5);
  }).toThrow('only below a snapshot');
});

test('[MPX3] a leader proposes nothing before a majority has promised', () => {
  const { learner } = started();
  const leader = new Leader(ballot(2), learner);
  leader.propose(command('a'));
  leader.promised(1, told(ballot(2)));
  expect(leader.drain(0, ...all)).toBeUndefined();
  leader.promised(3, told(ballot(2)));
  expect(leader.drain(0, ...all)?.values).toEqual([command('a')]);
});

test('[MPX3] of what was accepted, the value of the highest ballot is sent out again, no matter who answers last', () => {
  const { learner } = started();
  const leader = new Leader(ballot(5), learner);
  leader.promised(1, told(ballot(5), [{ slot: 2, ballot: ballot(4, 2), value: command('new') }]));
  leader.promised(3, told(ballot(5), [{ slot: 2, ballot: ballot(3, 3), value: command('old') }]));
  expect(leader.drain(0, ...all)?.values).toEqual([command('new')]);
});

test('[MPX3] a promise that reports only some accepted values opens only those slots', () => {
  const { learner } = started();
  const leader = new Leader(ballot(5), learner);
  for (const text of ['x', 'y', 'z']) leader.propose(command(text));
  leader.promised(1, told(ballot(5)));
  leader.promised(2, told(ballot(5), [{ slot: 3, ballot: ballot(1), value: command('b') }], 3));
  expect(leader.drain(0, ...all)?.values).toEqual([nothing, command('b')]);
  expect(leader.untold(2)).toBe(4);
  leader.promised(2, { ...told(ballot(5)), slot: 4 });
  expect(leader.drain(0, ...all)).toMatchObject({
    slot: 4,
    values: [command('x'), command('y'), command('z')],
  });
});

test('[MPX4] a gap below a recovered slot is filled with a no-op', () => {
  const { learner } = started();
  const leader = new Leader(ballot(5), learner);
  leader.propose(command('mine'));
  leader.promised(1, told(ballot(5)));
  leader.promised(2, told(ballot(5), [{ slot: 4, ballot: ballot(1), value: command('found') }]));
  expect(leader.drain(0, ...all)?.values).toEqual([nothing, nothing, command('found'), command('mine')]);
});

test('[MPX2] slots are decided in any order, and delivered in slot order', () => {
  const { acceptor, learner } = started();
  const leader = new Leader(ballot(2), learner);
  for (const from of [1, 2]) leader.promised(from, told(ballot(2)));
  for (const text of ['a', 'b', 'c']) leader.propose(command(text));
  acceptor.accept(leader.drain(0, ...all)!);
  for (const from of [2, 3]) leader.accepted(from, 3, 4);
  expect(learner.decidedTo).toBe(1);
  for (const from of [2, 3]) leader.accepted(from, 2, 2);
  expect(learner.decidedTo).toBe(4);
});

test('[MPX6] a change of members counts w slots later, and nothing is sent out beyond', () => {
  const { acceptor, learner } = started([1, 2, 3], 3);
  const leader = new Leader(ballot(2), learner);
  for (const from of [1, 2]) leader.promised(from, told(ballot(2)));
  leader.propose({ type: 'members', voters: [4, 5] });
  for (const text of ['a', 'b', 'c']) leader.propose(command(text));
  const accept = leader.drain(0, ...all)!;
  // Slots 2, 3 and 4: the last slot that is decided, and three more.
  expect([accept.slot, accept.values.length]).toEqual([2, 3]);
  acceptor.accept(accept);
  for (const from of [1, 2]) leader.accepted(from, 2, 4);
  expect([4, 5].map(slot => votersAt(learner.members, slot))).toEqual([
    [1, 2, 3],
    [4, 5],
  ]);
  // The new voters have promised nothing.
  expect(leader.drain(0, ...all)).toBeUndefined();
  for (const from of [4, 5]) leader.promised(from, { ...told(ballot(2)), slot: 5 });
  expect(leader.drain(0, ...all)).toMatchObject({ slot: 5, values: [command('c')] });
});

test('[MPX6] a change fills the slots until it counts', () => {
  const { acceptor, learner } = started([1], 4);
  const leader = new Leader(ballot(2), learner);
  leader.promised(1, told(ballot(2)));
  leader.propose({ type: 'members', voters: [1, 2] });
  const first = leader.drain(0, ...all)!;
  acceptor.accept(first);
  leader.accepted(1, 2, 2);
  expect(leader.drain(0, ...all)?.values).toEqual([nothing, nothing, nothing]);
  expect(changeMembers(learner.members, 3, [2]).voters.map(({ from }) => from)).toEqual([2, 6, 7]);
});

test('[MPX16] a follower takes as decided only what it accepted under the ballot of who says so', () => {
  const { acceptor, learner } = started();
  acceptor.accept({ ballot: ballot(1), slot: 2, values: [command('a'), command('old')] });
  acceptor.accept({ ballot: ballot(2, 2), slot: 2, values: [command('a')] });
  learner.follow(ballot(2, 2), 3);
  expect(learner.decidedTo).toBe(2);
  learner.learn([{ slot: 3, ballot: ballot(2, 2), value: command('new') }]);
  expect([learner.next()?.value, learner.next()?.value]).toEqual([command('a'), command('new')]);
});

test('[MPX15] what a member has not accepted is sent to it again, the same', () => {
  const { learner } = started();
  const leader = new Leader(ballot(2), learner);
  for (const from of [1, 2]) leader.promised(from, told(ballot(2)));
  for (const text of ['a', 'b', 'c']) leader.propose(command(text));
  leader.drain(5, ...all);
  leader.accepted(3, 2, 2);
  expect(leader.missing(3, 5, ...all)).toBeUndefined();
  expect(leader.missing(3, 6, ...all)).toMatchObject({ slot: 3, values: [command('b'), command('c')] });
});

test('a leader counts the bytes of all that is not decided', () => {
  const { acceptor, learner } = started();
  const leader = new Leader(ballot(2), learner);
  leader.promised(1, told(ballot(2)));
  leader.promised(2, told(ballot(2), [{ slot: 3, ballot: ballot(1), value: command('found') }]));
  leader.propose(command('mine'));
  const one = leader.pendingBytes;
  acceptor.accept(leader.drain(0, ...all)!);
  expect(leader.pendingBytes).toBeGreaterThan(2 * one);
  for (const from of [1, 2]) leader.accepted(from, 2, 4);
  expect([learner.decidedTo, leader.pendingBytes]).toEqual([4, 0]);
});
