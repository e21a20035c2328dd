import { expect, test } from 'vitest';
import { utf8 } from '../../base/bytes.ts';
import { SeededRandom } from '../../base/random.ts';
import { accept, nothingAccepted, prepare } from './acceptor.ts';
import { valueToGoOnFrom } from './choice.ts';
import { decodeMessage, encodeMessage } from './messages.ts';
import { Registers, type RegistersEffect } from './registers.ts';
import { MemoryRegisters } from './storage.ts';

const ballot = (round: number, proposer = 1) => ({ round, proposer });
const words = (value: Uint8Array | undefined) => value && new TextDecoder().decode(value);

/** Three members whose disks and links work at once, but for those that are `away`. */
class Three {
  readonly away = new Set<number>();
  readonly answers: Extract<RegistersEffect, { type: 'answered' }>['outcome'][] = [];
  readonly disks = [1, 2, 3].map(() => new MemoryRegisters());
  readonly members = this.disks.map((_, n) => this.open(n + 1));
  sent = 0;
  nowMs = 0;

  open(id: number) {
    const random = new SeededRandom(id);
    const disk = this.disks[id - 1]!;
    return new Registers({ id, members: [1, 2, 3], random }, disk);
  }
  does(id: number, effects: readonly RegistersEffect[]): void {
    const member = this.members[id - 1]!;
    for (const effect of effects) {
      if (effect.type === 'persist') {
        for (const change of effect.changes) this.disks[id - 1]!.change(change);
        this.does(id, member.persisted(effect.token));
      } else if (effect.type === 'send') {
        this.sent++;
        if (!this.away.has(effect.to) && !this.away.has(id))
          this.does(effect.to, this.members[effect.to - 1]!.receive(id, effect.bytes));
      } else if (effect.type === 'answered') this.answers.push(effect.outcome);
    }
  }
  /** A proposer that was in another's way tries again when its time comes. */
  asks(id: number, ask: Parameters<Registers['ask']>[1]) {
    const { length } = this.answers;
    const member = this.members[id - 1]!;
    this.does(id, member.ask(1, ask));
    const fromMs = this.nowMs;
    while (this.answers.length === length && this.nowMs < fromMs + 30_000)
      this.does(id, member.pass((this.nowMs += 10)));
    return this.answers.at(-1);
  }
  write(id: number, value: string, ifVersion?: number) {
    const condition = ifVersion === undefined ? {} : { ifVersion };
    return this.asks(id, { type: 'write', key: 'a', value: utf8(value), ...condition });
  }
  read(id: number) {
    const answer = this.asks(id, { type: 'read', key: 'a' });
    return answer?.ok === true ? [answer.version, words(answer.value)] : answer;
  }
}

test('[CAS7] what one member writes all read, and nobody leads', () => {
  const three = new Three();
  expect(three.write(1, 'Ana')).toMatchObject({ ok: true, written: true, version: 1 });
  expect([1, 2, 3].map(id => three.read(id))).toEqual([1, 2, 3].map(() => [1, 'Ana']));
  expect(three.write(2, 'Bo', 1)).toMatchObject({ written: true, version: 2 });
  const refused = three.write(3, 'Cleo', 1);
  expect(refused).toMatchObject({ ok: true, written: false, version: 2 });
  expect(three.read(3)).toEqual([2, 'Bo']);
});

test('[CAS7] one of three may be away, and knows all that was written once it is back', () => {
  const three = new Three();
  three.away.add(3);
  three.write(1, 'Ana');
  three.away.delete(3);
  three.away.add(1);
  expect(three.read(3)).toEqual([1, 'Ana']);
});

test('[CAS10] nothing is sent or due while nobody asks; a member that goes on alone needs one round trip', () => {
  const three = new Three();
  expect(three.members.map(({ nextTickMs }) => nextTickMs)).toEqual([Infinity, Infinity, Infinity]);
  three.write(1, 'Ana');
  const first = three.sent;
  three.write(1, 'Bo');
  expect([first, three.sent - first]).toEqual([8, 4]);
  expect(three.members.map(({ nextTickMs }) => nextTickMs)).toEqual([Infinity, Infinity, Infinity]);
});

test('[CAS8] without a quorum a write is in doubt only where it may have been accepted', () => {
  const three = new Three();
  three.away.add(2).add(3);
  expect(three.write(1, 'Ana')).toEqual({ ok: false, reason: 'no-quorum' });
  three.away.clear();
  three.write(1, 'Ana');
  // Its next ballot is promised, so this one is proposed at once.
  three.away.add(2).add(3);
  expect(three.write(1, 'Bo')).toEqual({ ok: false, reason: 'in-doubt' });
});

test('[CAS3] after a restart no ballot or query number is reused', () => {
  const three = new Three();
  three.write(1, 'Ana');
  const before = three.disks[0]!.registers.get('a')!.accepted.round;
  three.members[0] = three.open(1);
  three.write(1, 'Bo');
  expect(three.disks[0]!.registers.get('a')!.accepted.round).toBeGreaterThan(before + 500);
  expect(three.read(2)).toEqual([2, 'Bo']);
});

test('[CAS1][CAS2] a ballot below the promised one is refused, and the refusal names the promised ballot', () => {
  const { state } = prepare(nothingAccepted, ballot(3, 2));
  expect(prepare(state, ballot(3, 1)).answer).toMatchObject({ type: 'refused', conflict: ballot(3, 2) });
  expect(accept(state, ballot(2), utf8('a'))).toMatchObject({ state, answer: { type: 'refused' } });
  const taken = accept(state, ballot(4), utf8('a')).state;
  expect(prepare(taken, ballot(3, 3)).answer).toMatchObject({ type: 'refused', conflict: ballot(4) });
});

test('[CAS4] a proposer continues from the value of the highest ballot, however many acceptors have another', () => {
  const promise = (round: number, value: string) => ({ accepted: ballot(round), value: utf8(value) });
  expect(words(valueToGoOnFrom([promise(1, 'a'), promise(1, 'a'), promise(2, 'b')], 5))).toBe('b');
});

test('[CAS5] after a fast ballot, a proposer continues from the one value that three quarters may have accepted', () => {
  const promise = (value: string) => ({ accepted: ballot(1, 0), value: utf8(value) });
  // Of five, two are unheard: 'b' may have four, 'a' can have three at most.
  expect(words(valueToGoOnFrom([promise('a'), promise('b'), promise('b')], 5))).toBe('b');
});

test('[CAS9] strangers, ballots of others and values that are none are refused and named', () => {
  const three = new Three();
  const [one] = three.members;
  const says = (from: number, proposer: number, value = Uint8Array.of(1)) => {
    const body = { type: 'accept', ballot: ballot(1, proposer), value, next: undefined } as const;
    return one!.receive(from, encodeMessage({ key: 'a', question: 1, body }));
  };
  const empty = Uint8Array.of(0, 0, 0);
  expect(says(9, 9, empty)).toEqual([{ type: 'refused', from: 9, reason: 'from no member' }]);
  expect(says(2, 3, empty)).toEqual([{ type: 'refused', from: 2, reason: 'a ballot of another member' }]);
  expect(says(2, 2)).toMatchObject([{ type: 'refused', from: 2 }]);
  expect(one!.receive(2, Uint8Array.of(7, 7, 7))).toMatchObject([{ type: 'refused', from: 2 }]);
  expect(three.read(1)).toEqual([0, undefined]);
});

test('[CAS9] whatever bytes come, they are read or refused', () => {
  const random = new SeededRandom('bytes');
  const body = { type: 'promise', ballot: ballot(7), accepted: ballot(5, 2), value: utf8('x') } as const;
  const whole = encodeMessage({ key: 'seat', question: 300, body });
  expect(decodeMessage(whole)).toEqual({ ok: true, value: { key: 'seat', question: 300, body } });
  for (let n = 0; n < 3000; n++) {
    const bytes = whole.slice(0, random.below(whole.length + 1));
    if (bytes.length > 0) bytes[random.below(bytes.length)] = random.below(256);
    const decoded = decodeMessage(bytes);
    if (decoded.ok) expect(encodeMessage(decoded.value)).toEqual(bytes);
  }
});
