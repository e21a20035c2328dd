import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { TestNetwork } from '../../space/testing.ts';
import { countsWrites, diskBytes, fill, heapBytes, patient, writtenBytes } from './costs.testing.ts';
import { joinCluster, protocolNames } from './node.ts';

let network: TestNetwork;
beforeEach(() => void (network = new TestNetwork()));
afterEach(() => network.close());

describe.each(protocolNames)('%s', protocol => {
  const options = { name: 'test', protocol, size: 1, member: 1 };
  const tags = protocol === 'chain' ? 'rest' : 'slow';

  test('the disk stays below five times the live data plus 30 MB', { tags }, async () => {
    const space = await network.open('ana');
    const cluster = await joinCluster(space, options);
    for (let round = 0; round < 160; round++) {
      await fill(cluster, 0, 20, 15_000);
      expect(diskBytes(space)).toBeLessThan(5 * 300_000 + 30e6);
    }
  });

  test('at ten times the keys, a write costs at most twice the bytes', { tags }, async context => {
    context.skip(!countsWrites, 'only Linux counts the bytes that a process writes');
    const cluster = await joinCluster(await network.open('ana'), options);
    const before = writtenBytes();
    await fill(cluster, 0, 500, 1000);
    const small = (writtenBytes() - before) / 500;
    await fill(cluster, 500, 5000, 1000);
    expect((writtenBytes() - before) / 5000).toBeLessThan(2 * small);
  });

  test('closing frees the memory, although the program keeps its handle', { tags }, async () => {
    const space = await network.open('ana');
    const before = await heapBytes();
    const cluster = await joinCluster(space, options);
    await fill(cluster, 0, 400, 15_000);
    const filled = await heapBytes();
    await cluster.close();
    const closed = await heapBytes();
    // Of 6 MB of values. `before` is no baseline for this, since it can hold what earlier tests have yet to release.
    expect(filled - closed).toBeGreaterThan(4e6);
    expect(closed - before).toBeLessThan(2e6);
    await expect(cluster.get('key 0', patient)).rejects.toMatchObject({ reason: 'closed' });
  });
});
