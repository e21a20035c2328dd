import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeDatagram, encodeDatagram } from './codec.ts';
import type { ChannelMessage, Datagram } from './messages.ts';

const counter = fc.oneof(fc.nat(300), fc.integer({ min: 0, max: 2 ** 40 }));
const epoch = counter.map(n => n + 1);
const zxid = fc.record({ epoch: counter, counter });
const standing = { currentEpoch: counter, last: zxid };
const voters = fc.uniqueArray(fc.integer({ min: 1, max: 2 ** 40 }), { minLength: 1, maxLength: 5 });
const ascending = voters.map(ids => ids.sort((a, b) => a - b));
const data = fc.uint8Array({ maxLength: 20 });
const entry = fc.record({
  zxid: fc.record({ epoch, counter: epoch }),
  value: fc.oneof(
    data.map(bytes => ({ type: 'command' as const, data: bytes })),
    ascending.map(ids => ({ type: 'members' as const, voters: ids })),
  ),
});
const is = <T extends string>(...types: T[]) => fc.constantFrom(...types);
const message: fc.Arbitrary<ChannelMessage> = fc.oneof(
  fc.record({ type: is('follower-info'), acceptedEpoch: counter }),
  fc.record({ type: is('leader-info', 'new-leader', 'ack-new-leader', 'up-to-date'), epoch }),
  fc.record({ type: is('ack-epoch'), epoch, isNew: fc.boolean(), ...standing }),
  fc.record({ type: is('diff', 'trunc', 'ack', 'commit'), zxid }),
  fc.record({ type: is('proposal'), entry }),
  fc.record({ type: is('request'), data }),
  fc.record({ type: is('read'), context: data }),
  fc.record({ type: is('readable'), context: data, index: counter }),
);
const header = { type: is('frame'), channel: counter, got: counter, round: counter };
const datagram: fc.Arbitrary<Datagram> = fc.oneof(
  fc.record({
    type: is('look'),
    asks: fc.boolean(),
    ...standing,
    choice: counter,
    stands: fc.boolean(),
    committed: zxid,
  }),
  fc.record({ type: is('welcome', 'leave'), channel: counter }),
  fc.record({ ...header, number: epoch, messages: fc.array(message, { minLength: 1, maxLength: 5 }) }),
  fc.record({ ...header, number: fc.constant(0), messages: fc.constant([]) }),
  fc.record({
    type: is('install-snapshot'),
    snapshot: fc.record({ index: epoch, zxid, voters: ascending, data }),
  }),
);

test('[ZAB13] what was written is read as it was', async () => {
  await fc.assert(
    fc.property(datagram, one => {
      expect(decodeDatagram(encodeDatagram(one))).toEqual({ ok: true, value: one });
    }),
  );
});

test('[ZAB13] whatever bytes come, they are read as what they are, or refused with a reason', async () => {
  const changed = fc.tuple(datagram, fc.nat(), fc.nat(255)).map(([one, at, byte]) => {
    const bytes = encodeDatagram(one);
    bytes[at % bytes.length] = byte;
    return bytes;
  });
  await fc.assert(
    fc.property(fc.oneof(changed, fc.uint8Array({ maxLength: 60 })), bytes => {
      const decoded = decodeDatagram(bytes);
      if (decoded.ok) expect(encodeDatagram(decoded.value)).toEqual(bytes);
      else expect(decoded.reason).not.toBe('');
    }),
  );
});
