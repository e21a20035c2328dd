import { sha512 } from '@noble/hashes/sha2.js';
import { expect, onTestFinished, test, vi } from 'vitest';
import { equalBytes } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { TransportEvent } from '../../net/transport.ts';
import { Transient } from './transient.ts';

/** `steps`: how far along the ring each member's neighbours are. */
function ringOf(count: number, steps: readonly number[]) {
  const ids = Array.from({ length: count }, (_, at) => String(at).padStart(32, '0') as ReplicaId);
  const receivers = new Map<string, (event: TransportEvent) => void>();
  const seen = { verified: 0, packets: [] as Uint8Array[] };
  const memberAt = (id: ReplicaId, at: number) => {
    const links = steps
      .map(step => ids.at((at + step) % ids.length)!)
      .map(peer => ({ linkId: peer, peer, silent: false, resyncing: false }));
    const transient = new Transient({
      driver: {
        isClosed: false,
        replica: { canReach: () => true, links },
        subscribe: step => clearInterval.bind(undefined, setInterval(step, 250)),
      },
      mesh: {
        subscribe: notify => (receivers.set(id, notify), () => undefined),
        send(to, lane, bytes) {
          seen.packets.push(bytes);
          queueMicrotask(() => receivers.get(to)?.({ type: 'message', linkId: id, lane, bytes }));
          return { ok: true };
        },
      },
      overlay: {
        self: () => ({ from: id, session: id }),
        presentIds: () => ids.filter(other => other !== id),
        memberOf: session => ({ session, deviceKey: new Uint8Array(32) }),
        sign: signed => Promise.resolve(sha512(signed)),
        verify: (_, signed, signature) => (
          seen.verified++,
          Promise.resolve(equalBytes(sha512(signed), signature))
        ),
      },
    });
    const heard = new Map<ReplicaId, unknown[]>();
    transient.listen((_, value, from) => heard.set(from, [...(heard.get(from) ?? []), value]));
    transient.setState('t', id);
    onTestFinished(() => transient.close());
    return { transient, heard };
  };
  return { ids, seen, memberAt };
}

test('a message with `to` keeps its order, and those who pass it on cannot read it', async () => {
  const { ids, seen, memberAt } = ringOf(6, [-1, 1]);
  const members = ids.map(memberAt);
  const [{ transient }, recipient] = [members[0]!, members[3]!];
  await vi.waitFor(() => expect(transient.statesOf('t').size).toBe(5), 20_000);
  const long = 'secret'.padEnd(15_990);
  transient.send('t', 'secret', ids[3]);
  transient.send('t', 'public', undefined);
  transient.send('t', long, ids[3]);
  await vi.waitFor(() => expect(recipient.heard.get(ids[0]!)).toEqual(['secret', 'public', long]), 20_000);
  const passedOn = seen.packets.map(bytes => new TextDecoder().decode(bytes)).join();
  expect([passedOn.includes('public'), passedOn.includes('secret')]).toEqual([true, false]);
});

test(
  '32 members with six links each all reach each other, around four more that forward nothing',
  { tags: 'rest' },
  async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const { ids, seen, memberAt } = ringOf(36, [-7, -2, -1, 1, 2, 7]);
    const members = ids.flatMap((id, at) => (at % 9 === 0 ? [] : memberAt(id, at)));
    await vi.advanceTimersByTimeAsync(300);
    await vi.dynamicImportSettled();
    await vi.advanceTimersByTimeAsync(400);
    for (const { transient } of members)
      expect([...transient.statesOf('t')].filter(([id, state]) => id === state)).toHaveLength(31);

    seen.verified = 0;
    for (const value of [1, 2]) for (const { transient } of members) transient.send('t', value, undefined);
    await vi.advanceTimersByTimeAsync(1);
    for (const { heard } of members)
      expect([...heard.values()]).toEqual(Array.from({ length: 31 }, () => [1, 2]));
    expect(seen.verified).toBe(2 * 32 * 31);
  },
);
