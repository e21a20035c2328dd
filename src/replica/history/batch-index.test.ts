import { expect, test } from 'vitest';
import { Reader, Writer } from '../../base/codec.ts';
import { BatchLog } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { BatchIndex, indexKeyBytes } from './batch-index.ts';

test('an index of more logs than fit into 16 bits is written and read back', () => {
  const newIndex = () => new BatchIndex(new BatchLog(nobleCrypto), new Uint8Array(indexKeyBytes));
  const [index, copy, writer] = [newIndex(), newIndex(), new Writer()];
  const names = Array.from({ length: 9000 }, (_, n) => String(n).padStart(32, '0'));
  for (const replicaId of names)
    index.add({ id: replicaId.repeat(2), replicaId, incarnation: 0, bytes: new Uint8Array(400) } as Batch);
  index.write(writer, 0);
  copy.read(
    new Reader(writer.finish()),
    index.logs.map(log => ({ ...log, count: 1 })),
    0,
  );
  expect(names.map((_, logIndex) => copy.at(logIndex))).toMatchObject(
    names.map(replicaId => ({ replicaId, length: 640 })),
  );
});
