/** Whole members in one process. Under faults they are the simulator's: src/sim/consensus. */
import { expect, test } from 'vitest';
import { utf8 } from '../../base/bytes.ts';
import { DriversOf, type Sent } from '../driver/drivers.testing.ts';
import { put } from '../machine/commands.ts';
import { decodeMessage, encodeMessage } from './codec.ts';
import { multiPaxos } from './driver.ts';
import { votersAt } from './members.ts';
import type { Message } from './messages.ts';

const group = (voters: readonly number[], window = 8, options = {}) =>
  new DriversOf(multiPaxos(window), voters, options);
type Group = ReturnType<typeof group>;
function ask(drivers: Group, id: number, key: string): number {
  const { request, effects } = drivers.get(id).request(put(key, utf8(key)));
  drivers.do(id, effects);
  return request ?? -1;
}
const isAnswered = (drivers: Group, by: number, request: number) =>
  drivers.told.some(told => told.type === 'answered' && told.by === by && told.request === request);

/** Epoch and kind stand before it in a frame. */
function messageOf({ bytes }: Sent): Message | undefined {
  const decoded = bytes[1] === 0 ? decodeMessage(bytes.subarray(2)) : undefined;
  return decoded?.ok === true ? decoded.value : undefined;
}
const framed = (message: Message): Uint8Array => encodeMessage(message, new Uint8Array(2));
function told(sent: Sent): string {
  const message = messageOf(sent);
  if (message === undefined) return `${sent.from}→${sent.to} a piece`;
  const { type } = message;
  const parts: (string | number)[] = [`${sent.from}→${sent.to} ${type}`];
  if ('ballot' in message) parts.push(`${message.ballot.round}.${message.ballot.owner}`);
  if ('slot' in message) parts.push(`from ${message.slot}`);
  if ('values' in message) parts.push(`${message.values.length} values`);
  if (type === 'accept-response') parts.push(`to ${message.upTo}`);
  if ('decidedTo' in message) parts.push(`decided ${message.decidedTo}`);
  return parts.join(' ');
}
/** One round of messages after the other, each as it is told. */
function rounds(drivers: Group): readonly (readonly string[])[] {
  const all: (readonly string[])[] = [];
  while (drivers.sent.length > 0) {
    const { sent } = drivers;
    all.push(sent.map(told));
    drivers.sent = [];
    for (const { from, to, bytes } of sent) drivers.do(to, drivers.get(to).receive(from, bytes));
  }
  return all;
}

test('a trace: a member sends prepare, gets promises, and leads', () => {
  const drivers = group([1, 2, 3]);
  while (drivers.sent.length === 0) {
    drivers.nowMs += 100;
    for (const [id, driver] of drivers.all) drivers.do(id, driver.pass(drivers.nowMs));
  }
  expect(rounds(drivers)).toEqual([
    ['3→1 canvass 1.3 from 2', '3→2 canvass 1.3 from 2'],
    ['1→3 canvass-response 1.3', '2→3 canvass-response 1.3'],
    ['3→1 prepare 1.3 from 2', '3→2 prepare 1.3 from 2'],
    ['1→3 prepare-response 1.3 from 2', '2→3 prepare-response 1.3 from 2'],
    ['3→1 heartbeat 1.3 decided 1', '3→2 heartbeat 1.3 decided 1'],
    ['1→3 heartbeat-response 1.3', '2→3 heartbeat-response 1.3'],
  ]);
});

test('a trace: a command takes one round trip, and followers learn of it from the next message', () => {
  const drivers = group([1, 2, 3]);
  const leader = drivers.elect();
  ask(drivers, leader.id, 'the first opens a session');
  rounds(drivers);
  const [one, other] = [1, 2, 3].filter(id => id !== leader.id) as [number, number];
  const ballot = `${leader.ballot.round}.${leader.ballot.owner}`;
  const { id, decidedTo } = leader;
  const request = ask(drivers, id, 'seat 12');
  expect(rounds(drivers)).toEqual([
    [one, other].map(
      to => `${id}→${to} accept ${ballot} from ${decidedTo + 1} 1 values decided ${decidedTo}`,
    ),
    [one, other].map(
      from => `${from}→${id} accept-response ${ballot} from ${decidedTo + 1} to ${decidedTo + 1}`,
    ),
  ]);
  expect(isAnswered(drivers, id, request)).toBe(true);
  expect(drivers.get(one).decidedTo).toBe(decidedTo);
  drivers.pass(100);
  expect(drivers.get(one).decidedTo).toBe(decidedTo + 1);
});

test('[MPX1] three members agree, and all apply the same', () => {
  const drivers = group([1, 2, 3]);
  drivers.elect();
  for (const id of [1, 2, 3]) ask(drivers, id, `of ${id}`);
  drivers.pass(1000);
  const machines = [1, 2, 3].map(id => drivers.get(id).machine);
  expect(machines.map(({ revision }) => revision)).toEqual([3, 3, 3]);
  expect(new Set(machines.map(machine => machine.snapshot().join())).size).toBe(1);
});

test('[MPX6] a member that joins is sent the snapshot, and votes from w slots later on', () => {
  const drivers = group([1, 2, 3], 8, { joining: [4], snapshotEveryEntries: 10 });
  const leader = drivers.elect();
  for (let n = 0; n < 30; n++) ask(drivers, leader.id, `key ${n}`);
  drivers.pass(500);
  const { result, effects } = leader.changeVoters([1, 2, 3, 4]);
  expect(result.ok).toBe(true);
  expect(leader.changeVoters([1, 2]).result).toEqual({ ok: false, reason: 'too-much-pending' });
  drivers.do(leader.id, effects);
  drivers.pass(2000);
  const newcomer = drivers.get(4);
  expect(newcomer.machine.get('key 7')?.revision).toBe(8);
  expect(votersAt(newcomer.members, newcomer.decidedTo + 1)).toEqual([1, 2, 3, 4]);
});

test('[MPX8] a member that lost its disk is replaced by another, which votes before it has the log', () => {
  const drivers = group([1, 2, 3], 4, { joining: [4] });
  const leader = drivers.elect();
  const [lost, other] = [1, 2, 3].filter(id => id !== leader.id) as [number, number];
  for (let n = 0; n < 5; n++) ask(drivers, leader.id, `key ${n}`);
  drivers.pass(500);
  drivers.cut.add(lost);
  drivers.do(leader.id, leader.changeVoters([leader.id, other, 4]).effects);
  drivers.pass(500);
  drivers.cut.add(other);
  const request = ask(drivers, leader.id, 'with the newcomer');
  drivers.pass(500);
  expect(isAnswered(drivers, leader.id, request)).toBe(true);
});

test('[MPX5] a snapshot that was lost with its leader is sent again by a member that leads once more', () => {
  const drivers = group([1, 2, 3], 8, { snapshotEveryEntries: 10 });
  const leader = drivers.elect();
  const [late, other] = [1, 2, 3].filter(id => id !== leader.id) as [number, number];
  drivers.cut.add(late);
  for (let n = 0; n < 40; n++) ask(drivers, leader.id, `key ${n}`);
  drivers.pass(1000);
  drivers.cut.delete(late);
  // No piece of it arrives, and the leader is cut off, until it leads again.
  const isPiece = (sent: Sent): boolean => messageOf(sent) === undefined;
  drivers.pass(500, isPiece);
  expect(drivers.get(late).machine.revision).toBe(0);
  drivers.cut.add(leader.id);
  drivers.pass(3000, isPiece);
  drivers.cut.delete(leader.id);
  drivers.cut.add(other);
  for (let tries = 0; tries < 100 && !leader.isLeader; tries++) drivers.pass(100, isPiece);
  drivers.pass(3000);
  expect(drivers.get(late).machine.revision).toBe(40);
});

test('[MPX5] voters that know nothing are told by a member that was removed', () => {
  const drivers = group([1, 2, 3], 4, { joining: [4], snapshotEveryEntries: 10 });
  const leader = drivers.elect();
  const [late, other] = [1, 2, 3].filter(id => id !== leader.id) as [number, number];
  drivers.cut.add(late).add(4);
  for (let n = 0; n < 40; n++) ask(drivers, leader.id, `key ${n}`);
  drivers.pass(1000);
  drivers.do(leader.id, leader.changeVoters([late, other, 4]).effects);
  drivers.pass(3000);
  drivers.cut.delete(late);
  drivers.cut.delete(4);
  drivers.cut.add(other);
  drivers.pass(20_000);
  expect([late, 4].map(id => drivers.get(id).machine.revision)).toEqual([40, 40]);
  expect([late, 4]).toContain(drivers.leader?.id);
});

test('[MPX7] a leader that was cut off answers no read, and the next one does with all that was decided', () => {
  const drivers = group([1, 2, 3]);
  const old = drivers.elect();
  drivers.cut.add(old.id);
  drivers.do(old.id, old.read().effects);
  const next = drivers.elect();
  ask(drivers, next.id, 'new');
  drivers.pass(500);
  drivers.do(next.id, next.read().effects);
  drivers.pass(500);
  const readers = drivers.told.filter(({ type }) => type === 'readable').map(({ by }) => by);
  expect(readers).toEqual([next.id]);
  expect(next.machine.revision).toBe(1);
});

test('[MPX11] a follower tells of an acceptance when its disk has it, and not before', () => {
  const drivers = group([1, 2, 3]);
  const leader = drivers.elect();
  ask(drivers, leader.id, 'the first opens a session');
  drivers.pass(200);
  const [slow, away] = [1, 2, 3].filter(id => id !== leader.id) as [number, number];
  drivers.slow.add(slow);
  drivers.cut.add(away);
  const request = ask(drivers, leader.id, 'key');
  drivers.deliver();
  expect(isAnswered(drivers, leader.id, request)).toBe(false);
  drivers.write(slow);
  drivers.deliver();
  expect(isAnswered(drivers, leader.id, request)).toBe(true);
});

test('[MPX12] a ballot is sent only once its owner has it on disk, and a restart uses a higher one', () => {
  const drivers = group([1, 2, 3]);
  drivers.slow.add(1).add(2).add(3);
  const prepares: Sent[] = [];
  drivers.pass(2500, sent => {
    if (messageOf(sent)?.type === 'prepare') prepares.push(sent);
    return false;
  });
  expect(prepares).toEqual([]);
  drivers.slow.clear();
  for (const id of [1, 2, 3]) while ((drivers.writes.get(id)?.length ?? 0) > 0) drivers.write(id);
  const leader = drivers.elect();
  const { ballot } = leader;
  drivers.run(leader.id, drivers.diskOf(leader.id), 1);
  expect(drivers.elect().ballot.round).toBeGreaterThan(ballot.round);
});

test('[MPX13] a member that was cut off does not take the lead from one that works', () => {
  const drivers = group([1, 2, 3]);
  const leader = drivers.elect();
  const [away] = [1, 2, 3].filter(id => id !== leader.id) as [number];
  drivers.cut.add(away);
  drivers.pass(10_000);
  drivers.cut.delete(away);
  const { ballot } = leader;
  drivers.pass(5000);
  expect([leader.isLeader, leader.ballot, drivers.get(away).ballot]).toEqual([true, ballot, ballot]);
});

test('[MPX14] a leader steps down when no majority answers', () => {
  const drivers = group([1, 2, 3]);
  const leader = drivers.elect();
  drivers.cut.add(leader.id);
  drivers.pass(1500);
  expect(leader.isLeader).toBe(false);
});

test('[MPX14] a leader that is removed tells the others, who find another', () => {
  const drivers = group([1, 2, 3, 4]);
  const leader = drivers.elect();
  const rest = [1, 2, 3, 4].filter(id => id !== leader.id);
  drivers.do(leader.id, leader.changeVoters(rest).effects);
  drivers.pass(5000);
  expect(leader.isLeader).toBe(false);
  expect(rest).toContain(drivers.leader?.id);
});

test('[MPX17] a leader does not learn decisions from others', () => {
  const drivers = group([1, 2, 3]);
  const leader = drivers.elect();
  const { decidedTo } = leader;
  const [other] = [1, 2, 3].filter(id => id !== leader.id) as [number];
  const value = { type: 'command', data: utf8('else') } as const;
  const accepted = [{ slot: decidedTo + 1, ballot: { round: 99, owner: other }, value }];
  drivers.do(leader.id, leader.receive(other, framed({ type: 'decided', accepted })));
  expect(leader.decidedTo).toBe(decidedTo);
});

test('[MPX3] what was accepted is reported in as many messages as it takes, by the new leader itself, too', () => {
  const whole = multiPaxos(8);
  const run: typeof whole.run = (config, disk, nowMs) =>
    whole.run({ ...config, messageBytesMax: 100 }, disk, nowMs);
  const drivers = new DriversOf({ ...whole, run }, [1, 2, 3]);
  const leader = drivers.elect();
  ask(drivers, leader.id, 'the first opens a session');
  drivers.pass(500);
  const { decidedTo } = leader;
  for (let n = 0; n < 6; n++) ask(drivers, leader.id, `key ${n}`);
  drivers.deliver(sent => messageOf(sent)?.type === 'accept-response');
  expect(leader.decidedTo).toBe(decidedTo);
  drivers.cut.add(leader.id);
  const next = drivers.elect();
  drivers.pass(1000);
  expect(next.machine.revision).toBe(7);
});

test("[MPX22] nobody speaks for another's ballot", () => {
  const drivers = group([1, 2, 3]);
  const leader = drivers.elect();
  const [one, other] = [1, 2, 3].filter(id => id !== leader.id) as [number, number];
  const heartbeat = {
    type: 'heartbeat',
    ballot: { round: 9, owner: other },
    decidedTo: 1,
    round: 1,
  } as const;
  drivers.do(leader.id, leader.receive(one, framed(heartbeat)));
  expect(drivers.told.at(-1)).toMatchObject({ type: 'refused', from: one });
  expect([leader.isLeader, leader.metrics().misnamed]).toEqual([true, 1]);
});
