import { sha512 } from '@noble/hashes/sha2.js';
import { expect, onTestFinished, test, vi } from 'vitest';
import { equalBytes } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { TransportEvent } from '../../net/transport.ts';
import { Transient } from './transient.ts';

test(
  '32 members with six links each all reach each other, around four more that forward nothing',
  { tags: 'rest' },
  async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const ids = Array.from({ length: 36 }, (_, at) => String(at).padStart(32, '0') as ReplicaId);
    const receivers = new Map<string, (event: TransportEvent) => void>();
    let verified = 0;
    const memberAt = (id: ReplicaId, at: number) => {
      const links = [-7, -2, -1, 1, 2, 7]
        .map(step => ids.at((at + step) % ids.length)!)
        .map(peer => ({ linkId: peer, peer, silent: false, resyncing: false }));
      const transient = new Transient({
        driver: {
          isClosed: false,
          replica: { canReach: () => true, links },
          subscribe: step => (setInterval(step, 250), () => undefined),
        },
        mesh: {
          subscribe: notify => (receivers.set(id, notify), () => undefined),
          send(to, lane, bytes) {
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
            verified++,
            Promise.resolve(equalBytes(sha512(signed), signature))
          ),
        },
      });
      const heard = new Map<ReplicaId, unknown[]>();
      transient.listen((_, value, from) => heard.set(from, [...(heard.get(from) ?? []), value]));
      transient.setState('t', id);
      return { transient, heard };
    };
    const members = ids.flatMap((id, at) => (at % 9 === 0 ? [] : memberAt(id, at)));
    await vi.advanceTimersByTimeAsync(300);
    await vi.dynamicImportSettled();
    await vi.advanceTimersByTimeAsync(400);
    for (const { transient } of members)
      expect([...transient.statesOf('t')].filter(([id, state]) => id === state)).toHaveLength(31);

    verified = 0;
    for (const value of [1, 2]) for (const { transient } of members) transient.send('t', value, undefined);
    await vi.advanceTimersByTimeAsync(1);
    for (const { heard } of members)
      expect([...heard.values()]).toEqual(Array.from({ length: 31 }, () => [1, 2]));
    expect(verified).toBe(2 * 32 * 31);
  },
);
