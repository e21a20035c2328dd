/** Visitors: devices that came once and left only a log, which disks hold before a run begins. */
import { assert } from '../../base/assert.ts';
import { utf8 } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { decodeBatch, type Batch } from '../../sync/batch.ts';
import { Author } from './author.ts';
import { encryptionKeyOf, type Device } from '../node.ts';
import type { World } from './world.ts';

/** Fills a disk with old batches. `own`: the device has written the last batch of this log. */
export function stock(
  world: World,
  { index, disk }: Device,
  batches: readonly Batch[],
  own?: ReplicaId,
): void {
  const { ledger } = world;
  for (const { replicaId, sequence, id } of batches) {
    const entry =
      ledger.entry(replicaId, sequence) ?? ledger.note(replicaId, sequence, { id, past: undefined });
    entry.holders |= 1n << BigInt(index);
    entry.everHeld |= 1n << BigInt(index);
  }
  const rows = batches.map(({ id: batchId, ...batch }) => ({ ...batch, batchId }));
  const last = rows.findLast(({ replicaId }) => replicaId === own);
  disk.commit({ batches: rows, heads: last === undefined ? [] : [last], durability: 'strict' });
}

/**
 * Each of them is known to at least one of the devices, and to each of the others as chance has it.
 */
export function visited(world: World, devices: readonly Device[], visitors: number): void {
  const random = world.random.split('visitors');
  const known = devices.map((): Batch[] => []);
  for (let n = 0; n < visitors; n++) {
    const name = (what: string): Uint8Array => world.crypto.sha256(utf8(`${what} of visitor ${String(n)}`));
    const keys = { deviceKey: name('device'), sealingKey: encryptionKeyOf(name('sealing')) };
    const author = new Author(world.crypto, world.keys, keys);
    const read = decodeBatch(world.crypto, author.add(author.header(world.wallMs), author.certificateBody()));
    assert(read.ok, 'a certificate is well-formed');
    const first = random.below(devices.length);
    for (const [index, batches] of known.entries())
      if (index === first || random.below(2) === 0) batches.push(read.value);
  }
  for (const [index, device] of devices.entries()) stock(world, device, known[index] ?? []);
}
