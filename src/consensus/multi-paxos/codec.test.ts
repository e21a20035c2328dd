import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fromHex, toHex, utf8 } from '../../base/bytes.ts';
import { decodeMessage, encodeMessage } from './codec.ts';
import type { Message } from './messages.ts';
import type { Accepted, Value } from './slots.ts';

const counter = fc.oneof(fc.nat(300), fc.integer({ min: 0, max: 2 ** 40 }));
const above = counter.map(value => value + 1);
const ballot = fc.record({ round: above, owner: above });
const data = fc.uint8Array({ maxLength: 20 });
const voters = fc.uniqueArray(above, { minLength: 1, maxLength: 5 }).map(ids => ids.sort((a, b) => a - b));
const value: fc.Arbitrary<Value> = fc.oneof(
  data.map(bytes => ({ type: 'command' as const, data: bytes })),
  voters.map(ids => ({ type: 'members' as const, voters: ids })),
);
const accepted = (step: fc.Arbitrary<number>): fc.Arbitrary<readonly Accepted[]> =>
  fc.array(fc.record({ slot: step, ballot, value }), { maxLength: 5 }).map(all => {
    let slot = 0;
    return all.map(one => ({ ...one, slot: (slot += one.slot) }));
  });
const messages: fc.Arbitrary<Message> = fc.oneof(
  fc.record({ type: fc.constantFrom('canvass' as const, 'prepare' as const), ballot, slot: above }),
  fc.record({ type: fc.constant('canvass-response' as const), ballot }),
  accepted(above).map(all => ({
    type: 'prepare-response' as const,
    ballot: { round: 2 ** 41, owner: 7 },
    slot: all[0]?.slot ?? 1,
    upTo: all.length % 2 === 0 ? 0 : (all.at(-1)?.slot ?? 0),
    accepted: all,
  })),
  fc.record({
    type: fc.constant('accept' as const),
    ballot,
    decidedTo: counter,
    slot: above,
    values: fc.array(value, { minLength: 1, maxLength: 5 }),
  }),
  fc
    .tuple(ballot, above, counter)
    .map(([by, slot, more]) => ({ type: 'accept-response' as const, ballot: by, slot, upTo: slot + more })),
  fc.record({ type: fc.constant('refuse' as const), ballot, decidedTo: counter }),
  fc.record({ type: fc.constant('heartbeat' as const), ballot, decidedTo: counter, round: counter }),
  fc.record({ type: fc.constant('heartbeat-response' as const), ballot, round: counter }),
  fc.record({ type: fc.constant('learn' as const), slot: above }),
  accepted(fc.constant(1)).map(all => ({ type: 'decided' as const, accepted: all })),
  fc.tuple(above, voters, data).map(([index, ids, bytes]) => ({
    type: 'install-snapshot' as const,
    snapshot: { index, members: { window: 8, voters: [{ from: index + 1, ids }] }, data: bytes },
  })),
  fc.record({
    type: fc.constant('propose' as const),
    commands: fc.array(data, { minLength: 1, maxLength: 3 }),
  }),
  fc.record({ type: fc.constant('read' as const), context: data }),
  fc.record({ type: fc.constant('read-response' as const), context: data, index: counter }),
);

test('[MPX20] a message is the same after encoding and decoding', async () => {
  await fc.assert(
    fc.property(messages, message => {
      expect(decodeMessage(encodeMessage(message))).toEqual({ ok: true, value: message });
    }),
  );
});

test('[MPX20] the bytes of version 1 stay as they are', () => {
  const by = { round: 300, owner: 2 };
  const command: Value = { type: 'command', data: utf8('hi') };
  const known: readonly (readonly [Message, string])[] = [
    [{ type: 'prepare', ballot: by, slot: 7 }, '0102ac020207'],
    [
      {
        type: 'prepare-response',
        ballot: by,
        slot: 7,
        upTo: 0,
        accepted: [{ slot: 9, ballot: { round: 1, owner: 1 }, value: command }],
      },
      '0103ac02020700010201010002' + '6869',
    ],
    [
      {
        type: 'accept',
        ballot: by,
        decidedTo: 6,
        slot: 7,
        values: [command, { type: 'members', voters: [1, 3] }],
      },
      '0104ac0202060702000268690102' + '0102',
    ],
    [{ type: 'heartbeat', ballot: by, decidedTo: 6, round: 4 }, '0107ac02020604'],
  ];
  for (const [message, hex] of known) expect(toHex(encodeMessage(message))).toBe(hex);
});

test('[MPX21] whatever bytes arrive, decoding does not throw', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 60 }), fc.nat(14), (bytes, type) => {
      expect(typeof decodeMessage(Uint8Array.of(1, type, ...bytes)).ok).toBe('boolean');
    }),
  );
});

test.each([
  ['unknown version of a Multi-Paxos message', '0202010107'],
  ['unknown type of a Multi-Paxos message', '01ff'],
  ['a ballot before the first', '0102000107'],
  ['nobody', '0102010007'],
  ['no slot', '0102010100'],
  ['nothing to accept', '010401010102' + '00'],
  ['a slot twice', '01030202020002' + '0001010000' + '0001010000'],
  ['a slot beyond the last', '01030202020201' + '0101010000'],
  ['accepted above what is promised', '01030202020001' + '0003010000'],
  ['slots that end before they begin', '010501010504'],
  ['a hole', '010a02' + '0101010000' + '0201010000'],
  ['trailing bytes', '010201010700'],
  ['short', '0102'],
])('[MPX21] %s is refused', (reason, hex) => {
  expect(decodeMessage(fromHex(hex))).toEqual({ ok: false, reason });
});
