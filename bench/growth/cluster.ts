/** What a cluster's only member costs on disk as its keys grow. Each key is written twice, with 1 kB. */
import { assert } from '../../src/base/assert.ts';
import {
  countsWrites,
  diskBytes,
  fill,
  heapBytes,
  patient,
  writtenBytes,
} from '../../src/toolkit/cluster/costs.testing.ts';
import { joinCluster, protocolNames, type ProtocolName } from '../../src/toolkit/cluster/node.ts';
import { TestNetwork } from '../../src/space/testing.ts';
import { rowOf, targetOf, type Row, type Target } from '../report.ts';

const valueBytes = 1000;
const measures = { disk: 'disk', heap: 'heap', written: 'written for a write', restart: 'restart' };

async function measure(protocol: ProtocolName, keys: number): Promise<Row[]> {
  const rows: Row[] = [];
  const add = (measure: string, unit: Row['unit'], values: number[]) =>
    rows.push(
      rowOf({ subject: `${keys} keys, ${protocol}`, measure, library: 'peerloom', unit }, values, undefined),
    );
  const network = new TestNetwork();
  const space = await network.open('ana');
  const join = () => joinCluster(space, { name: 'bench', protocol, size: 1, member: 1 });
  const heapBefore = await heapBytes();
  let member = await join();
  const writtenBefore = countsWrites ? writtenBytes() : 0;
  for (let round = 0; round < 2; round++) await fill(member, 0, keys, valueBytes);
  if (countsWrites) add(measures.written, 'bytes', [(writtenBytes() - writtenBefore) / (2 * keys)]);
  add(measures.disk, 'bytes', [diskBytes(space)]);
  add(measures.heap, 'bytes', [(await heapBytes()) - heapBefore]);
  const restartsMs = [];
  for (let run = 0; run < 3; run++) {
    await member.close();
    const beganMs = performance.now();
    member = await join();
    restartsMs.push(performance.now() - beganMs);
  }
  add(measures.restart, 'ms', restartsMs);
  assert((await member.keys(patient)).length === keys, 'a restarted member has all keys');
  await network.close();
  return rows;
}

export async function cluster(sizes: readonly number[]): Promise<Row[]> {
  const rows: Row[] = [];
  for (const protocol of protocolNames)
    for (const keys of sizes) rows.push(...(await measure(protocol, keys)));
  return rows;
}

/** `before`: the same measure at a tenth of the keys. */
export function clusterTarget(name: string, row: Row, before: Row | undefined): Target | undefined {
  if (row.measure === measures.written) return targetOf(`${name} ÷ a size smaller`, row, before, 2);
  if (row.measure !== measures.disk || 'failed' in row) return undefined;
  const limit = 5 * Number.parseInt(row.subject) * valueBytes + 30e6;
  return { name, value: row.median, limit, holds: row.median <= limit };
}
