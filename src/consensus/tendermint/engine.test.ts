/** Whole members in one process: see SPEC.md. Under faults, and with liars: src/sim/consensus. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { toHex, utf8 } from '../../base/bytes.ts';
import { encodeEntry } from '../machine/entries-codec.ts';
import { put } from '../machine/commands.ts';
import { MemoryChain } from './chain.ts';
import { decodeMessage, encodeMessage } from './codec.ts';
import { hash } from '../bft/members.testing.ts';
import { Members, signedVote } from './members.testing.ts';
import { encodeItem, encodeValue } from '../bft/value.ts';

const four = [1, 2, 3, 4];
/** All have a session, and nothing is on its way. */
function settled(members = new Members(four)) {
  const ids = [...members.all.keys()];
  const asked = ids.map(id => members.ask(id, `first of ${id}`));
  members.pass(3000);
  expect(ids.map((id, n) => members.isAnswered(id, asked[n]!))).toEqual(ids.map(() => true));
  return members;
}
const valueOf = (...keys: readonly string[]) =>
  encodeValue(keys.map(key => encodeItem({ type: 'command', data: utf8(key) })));
const proposerOf = (members: Members, round = 0) => {
  const { height, voters } = members.get(1);
  return voters[(height + round) % voters.length]!;
};

test('[TEND1] four members agree, and all apply the same', () => {
  const members = settled();
  const machines = four.map(id => members.get(id).machine);
  expect(machines.map(({ revision }) => revision)).toEqual([4, 4, 4, 4]);
  expect(new Set(machines.map(machine => machine.snapshot().join())).size).toBe(1);
});

test('[TEND16] a decision takes three message delays and three writes, and 3 + 12 + 12 messages', () => {
  const members = settled();
  const proposer = proposerOf(members);
  const writes = () => four.map(id => members.get(id).metrics().writes);
  const before = writes();
  const request = members.ask(proposer, 'quick');
  const sent = [];
  for (let delays = 1; delays <= 3; delays++) {
    const types = members.messages().map(({ message }) => message.type);
    sent.push(types.filter(type => type === 'proposal' || type === 'votes').length);
    members.step();
  }
  expect(members.isAnswered(proposer, request)).toBe(true);
  expect(four.map(id => members.get(id).machine.get('quick')?.revision)).toEqual([5, 5, 5, 5]);
  expect(sent.reduce((sum, count) => sum + count)).toBe(3 + 12 + 12);
  // The last has the decision, and nobody waits for it.
  expect(writes().map((count, n) => count - before[n]!)).toEqual([3, 3, 3, 3]);
});

test('[TEND3] a member that is restarted says again what it said, and nothing else', () => {
  const members = settled();
  const proposer = proposerOf(members);
  const voter = four.find(id => id !== proposer)!;
  const { height } = members.get(voter);
  members.ask(proposer, 'a');
  members.step();
  const votes = () =>
    members.messages().flatMap(({ from, message }) => {
      if (from !== voter || message.type !== 'votes') return [];
      return message.votes.filter(({ by, round }) => by === voter && round === 0);
    });
  const [said] = votes();
  expect([said?.type, said?.value === undefined]).toEqual(['prevote', false]);
  members.sent = [];
  members.run(voter, MemoryChain.restored(members.diskOf(voter).stored()), 1);
  members.pass(0);
  // The proposer, who lies, wants something else now.
  const value = valueOf('b');
  const other = { type: 'proposal', height, round: 0, value, validRound: -1, proof: [] } as const;
  members.say(proposer, [voter], other);
  members.step();
  members.do(voter, members.get(voter).pass(members.nowMs + 100));
  const again = votes();
  expect(again.length).toBeGreaterThan(0);
  expect(new Set(again.map(({ type, value: voted }) => `${type} ${voted}`))).toEqual(
    new Set([`prevote ${said?.value}`]),
  );
});

test('[TEND3] after a restart of all, what two thirds wanted is proposed again and decided', () => {
  const members = settled();
  const [first, late, second, away] = [0, 1, 2, 3].map(round => proposerOf(members, round)) as [
    number,
    number,
    number,
    number,
  ];
  members.ask(first, 'kept');
  members.ask(late, 'other');
  // One does not hear what is proposed; another one's precommit is lost, as those to it are, and
  // then it is gone.
  members.pass(1000, ({ from, to, bytes }) => {
    const decoded = decodeMessage(bytes.subarray(2));
    if (!decoded.ok) return false;
    const { value: message } = decoded;
    if (message.type === 'proposal') return to === late;
    const isPrecommit = message.type === 'votes' && message.votes.some(({ type }) => type === 'precommit');
    return isPrecommit && (from === away || to === away);
  });
  members.cut.add(away);
  expect([first, late, second].map(id => members.diskOf(id).said?.locked?.round)).toEqual([0, undefined, 0]);
  for (const id of [first, late, second])
    members.run(id, MemoryChain.restored(members.diskOf(id).stored()), 1);
  members.sent = [];
  members.pass(15_000);
  const machines = [first, late, second].map(id => members.get(id).machine);
  expect(machines.map(machine => machine.get('kept')?.revision)).toEqual([5, 5, 5]);
});

test('[TEND6] two votes of one member for one thing count once, and are told', () => {
  const members = settled();
  const { height } = members.get(1);
  const vote = (value: string) =>
    signedVote(height, { type: 'precommit', round: 0, value: toHex(hash(utf8(value))) }, 4);
  for (const value of ['a', 'b', 'b', 'c'])
    members.say(4, [1], { type: 'votes', height, votes: [vote(value)] });
  members.step();
  expect(members.caught).toHaveLength(1);
  expect(members.caught[0]).toMatchObject({ by: 4, votes: [vote('a'), vote('b')] });
});

test('[TEND6] a proposal from a member that is not the round’s proposer is refused', () => {
  const members = settled();
  const { height } = members.get(1);
  const proposer = proposerOf(members);
  const [liar, voter] = four.filter(id => id !== proposer) as [number, number];
  const value = valueOf('a');
  members.say(liar, [voter], { type: 'proposal', height, round: 0, value, validRound: -1, proof: [] });
  members.step();
  expect(members.get(voter).metrics().misnamed).toBe(1);
  expect(members.messages()).toEqual([]);
});

test('[TEND8] more than fits into one message gets through', { tags: 'rest' }, () => {
  const members = settled();
  const value = new Uint8Array(60_000);
  const asked = Array.from({ length: 30 }, (_, n) => {
    const { request, effects } = members.get(2).request(put(`large ${n}`, value));
    members.do(2, effects);
    return request ?? -1;
  });
  members.pass(20_000);
  expect(asked.filter(request => !members.isAnswered(2, request))).toEqual([]);
});

test('[TEND9] while nothing waits nothing is written, and members say only where they are', () => {
  const members = settled();
  const writes = () => four.map(id => members.get(id).metrics().writes);
  // Every ten seconds the machine is told the time.
  members.pass(9000);
  const before = writes();
  const said = new Set<string>();
  members.pass(5000, ({ bytes }) => {
    const decoded = decodeMessage(bytes.subarray(2));
    said.add(decoded.ok ? decoded.value.type : 'unreadable');
    return false;
  });
  expect(writes()).toEqual(before);
  expect(said).toEqual(new Set(['status']));
});

test('[TEND8] with one of four away all is decided, and it gets there when it is back', () => {
  const members = settled();
  members.cut.add(4);
  const asked = [1, 2, 3].flatMap(id => [1, 2, 3].map(n => [id, members.ask(id, `${id}/${n}`)] as const));
  members.pass(8000);
  expect(asked.filter(([id, request]) => !members.isAnswered(id, request))).toEqual([]);
  members.cut.clear();
  members.pass(2000);
  expect(members.get(4).machine.revision).toBe(members.get(1).machine.revision);
});

test('[TEND10] a decision is believed by its signatures alone, no matter who sends it, and not without them', () => {
  const members = settled();
  members.cut.add(4);
  const { height } = members.get(4);
  members.ask(1, 'away');
  members.pass(3000);
  members.cut.clear();
  members.sent = [];
  const decision = members.get(1).decision(height)!;
  const [first, second, third] = decision.signatures;
  const forged = [
    { ...decision, signatures: [first!, second!] },
    { ...decision, value: valueOf('forged') },
    { ...decision, signatures: [first!, second!, { ...third!, signature: first!.signature }] },
  ];
  for (const one of forged) members.say(3, [4], { type: 'decisions', decisions: [one] });
  members.step();
  expect(members.get(4).height).toBe(height);
  members.do(4, members.get(4).pass(members.nowMs + 100));
  members.sent = [];
  members.say(3, [4], { type: 'decisions', decisions: [decision] });
  members.step();
  expect(members.get(4).height).toBe(height + 1);
});

test(
  '[TEND11] a member that joins believes a snapshot that more than a third vouch for, and no liar',
  { tags: 'rest' },
  () => {
    const members = new Members(four, { joining: [5], snapshotEveryEntries: 10 });
    for (let n = 0; n < 40; n++) {
      members.ask(1, `key ${n}`);
      members.pass(100, ({ to, from }) => to === 5 || from === 5);
    }
    members.sent = [];
    for (const from of [3, 5])
      members.say(from, [5], { type: 'vouch', height: 9, hash: toHex(hash(utf8('lie'))) });
    members.step();
    expect(members.messages().filter(({ message }) => message.type === 'fetch')).toEqual([]);
    members.pass(3000);
    expect(members.get(5).machine.get('key 7')?.revision).toBe(8);
    expect(members.get(5).height).toBe(members.get(1).height);
  },
);

test('[TEND12] a lease ends after its time, and not when a liar says so', { tags: 'rest' }, () => {
  const members = settled();
  const { effects } = members.get(1).request({ type: 'grant', ttlMs: 2000 });
  members.do(1, effects);
  members.pass(600);
  expect(members.get(1).machine.expiresSoon).toBe(true);
  const value = encodeValue([
    encodeItem({ type: 'command', data: encodeEntry({ type: 'advance', byMs: 9000 }) }),
  ]);
  const liar = proposerOf(members);
  const { height } = members.get(1);
  const others = four.filter(id => id !== liar);
  members.say(liar, others, { type: 'proposal', height, round: 0, value, validRound: -1, proof: [] });
  members.step();
  const prevoted = members
    .messages()
    .flatMap(({ message }) => (message.type === 'votes' ? message.votes : []));
  expect(new Set(prevoted.map(vote => vote.value))).toEqual(new Set([undefined]));
  members.pass(900);
  expect(members.get(1).machine.expiresSoon).toBe(true);
  members.pass(15_000);
  expect(members.get(1).machine.expiresSoon).toBe(false);
});

test('[TEND13] other voters are decided when two thirds ask for them, and not for one', () => {
  const members = settled(new Members([1, 2, 3, 4, 5]));
  members.do(5, members.get(5).wishVoters([5]));
  members.pass(6000);
  expect(members.get(1).voters).toEqual([1, 2, 3, 4, 5]);
  for (const id of four) members.do(id, members.get(id).wishVoters(four));
  members.pass(3000);
  expect(four.map(id => members.get(id).voters)).toEqual(four.map(() => four));
});

test('[TEND14] a read sees what was answered before it was asked for', () => {
  const members = settled();
  const request = members.ask(1, 'seen');
  members.pass(2000);
  expect(members.isAnswered(1, request)).toBe(true);
  const { read, effects } = members.get(3).read();
  members.do(3, effects);
  const isReadable = () =>
    members.told.some(told => told.type === 'readable' && told.by === 3 && told.read === read);
  expect(isReadable()).toBe(false);
  members.pass(2000);
  expect(isReadable()).toBe(true);
  expect(members.get(3).machine.get('seen')?.revision).toBe(5);
});

test('[TEND15] whatever bytes arrive, nothing throws', async () => {
  const members = settled();
  members.ask(1, 'under way');
  const frames = members.sent.map(({ bytes }) => bytes);
  const changed = fc
    .tuple(fc.constantFrom(...frames), fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 4 }))
    .map(([frame, edits]) => {
      const bytes = frame.slice();
      for (const [at, byte] of edits) bytes[2 + (at % (bytes.length - 2))] = byte;
      return bytes;
    });
  await fc.assert(
    fc.property(
      fc.oneof(changed, fc.uint8Array({ maxLength: 200 })),
      fc.constantFrom(...four),
      (bytes, from) => {
        members.do(from === 1 ? 2 : 1, members.get(from === 1 ? 2 : 1).receive(from, bytes));
      },
    ),
  );
});

test('[TEND15] messages come through as they were, and golden bytes stay readable', () => {
  const value = valueOf('a');
  const signature = Uint8Array.of(7, 8);
  const signatures = [1, 3].map(by => ({ by, signature }));
  const voted = toHex(hash(value));
  const all = [
    { type: 'pending', height: 3, items: [encodeItem({ type: 'read', by: 1, context: signature })] },
    { type: 'proposal', height: 3, round: 2, value, validRound: 1, proof: signatures },
    { type: 'votes', height: 3, votes: [{ type: 'precommit', round: 0, value: voted, by: 4, signature }] },
    { type: 'status', height: 300, round: 1 },
    { type: 'ask', height: 0 },
    { type: 'decisions', decisions: [{ height: 3, round: 0, value, signatures }] },
    { type: 'vouch', height: 9, hash: voted },
    { type: 'fetch', hash: voted },
    { type: 'snapshot', snapshot: { height: 9, index: 12, voters: four, data: signature } },
  ] as const;
  for (const message of all)
    expect(decodeMessage(encodeMessage(message))).toEqual({ ok: true, value: message });
  expect(toHex(encodeMessage(all[1]))).toBe('01010302040100016102020102070802020708');
  expect(toHex(encodeMessage(all[3]))).toBe('0103ac0201');
});
