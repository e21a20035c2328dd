/** What a member with a changed client sends. It has seen every batch, but has no other device's key. */
import { toHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { System } from '../../space/runtime/platform.ts';
import { encodeUnsigned, signatureBytes, withSignature, type Batch } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { encodePack } from '../../sync/packs/pack.ts';
import { countersOf } from '../../sync/spot.ts';
import { pick } from '../year/steps.ts';

/** An empty batch that would continue the log, under a made-up signature. */
function successorOf(last: Batch, replicaId: ReplicaId, { randomBytes }: System): Batch {
  const firstCounter = last.body.type === 'operations' ? last.body.firstCounter + countersOf(last) : 0;
  const header = { ...last, replicaId, sequence: last.sequence + 1, previous: last.id, dependencies: [] };
  const body = { type: 'operations', firstCounter, sections: [] } as const;
  const { id, unsigned } = encodeUnsigned(nobleCrypto, header, body);
  return withSignature(id, header, body, unsigned, randomBytes(signatureBytes));
}

/** A pack that hides a forgery among `genuine`, which is not empty, or a forged single batch. */
export function forgedItem(genuine: readonly Batch[], system: System): Uint8Array {
  const { random, randomBytes } = system;
  const last = genuine.at(-1) as Batch;
  const victim = pick(random, genuine);
  const packed = (batches: readonly Batch[]): Uint8Array => encodePack(nobleCrypto, batches).bytes;
  const forgeries = {
    single: () => successorOf(last, last.replicaId, system).bytes,
    appended: () => packed([...genuine, successorOf(last, last.replicaId, system)]),
    uncertified: () => packed([...genuine, successorOf(last, toHex(randomBytes(16)) as ReplicaId, system)]),
    changed: () =>
      packed(genuine.map(one => (one === victim ? { ...one, stamp: { wallMs: 1, logical: 0 } } : one))),
    flipped: () => {
      const bytes = packed(genuine);
      return flipped(bytes, random.below(bytes.length));
    },
  };
  return pick(random, Object.values(forgeries))();
}

const flipped = (bytes: Uint8Array, at: number): Uint8Array => bytes.with(at, (bytes[at] ?? 0) ^ 1);
