/** Two versions repair the same merge. If their repairs differed, each could go on correcting the other's. */
import { createSignalingServer } from '../../signaling-server/server.ts';
import { textsIn } from '../../src/replica/log/divergence.ts';
import { openSpace, type Space } from '../../src/space/node.ts';
import { openWorkspace } from '../../src/workspace/index.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { releasedPath } from './unpack.ts';

const before = 'Trip\n\n- [ ] Book the bus\n\nPrice: 99 euros\n';
const repaired = /^Trip\n\n- \[x\] Book the bus\n\nPrice: (150|180) euros\n$/;
const priceAt = before.indexOf('99');
const boxAt = before.indexOf('[ ]') + 1;
/** A repair runs within ten seconds of the last edit (MERGE5), and a runtime ticks four times a second. */
const quietTicks = 48;

function textBatchesOf({ internals }: Space): number {
  const { delivered } = internals.runtime.replica;
  let count = 0;
  for (let at = 0; at < delivered.length; at++) {
    const batch = delivered.at(at);
    if (batch !== undefined && textsIn(batch.body).length > 0) count += 1;
  }
  return count;
}

function ticksOf({ internals }: Space, count: number): Promise<void> {
  let left = count;
  return new Promise(resolve => {
    internals.runtime.use({
      tick: () => {
        left -= 1;
        if (left === 0) resolve();
      },
    });
  });
}

test('[MERGE1] a program and a tab of 1.4.0 that both repair one page converge, and then write nothing more @rest', async ({
  context,
}, info) => {
  const server = await createSignalingServer({
    distDir: releasedPath('ff654d2c', 'app'),
    host: 'localhost',
    port: 0,
  });
  const address = `localhost:${String(server.port)}`;
  let space: Space | undefined;
  try {
    const tab = await Writer.open(context, `http://${address}`, 'Cy');
    await tab.page.evaluate(text => peerloom!.session.page.replace(0, 0, text), before);
    const link = await tab.shareLink();
    space = await openSpace({
      folder: info.outputPath('program'),
      link,
      signaling: [`ws://${address}/signal`],
    });
    const { page, network } = space;
    await space.whenSynced();
    const shown = (await openWorkspace(space)).open('page', 'Trip');
    expect(page.toString()).toBe(before);

    network.setOnline(false);
    page.delete(priceAt, 2);
    page.insert(priceAt, '150');
    page.delete(boxAt, 1);
    page.insert(boxAt, 'x');
    await tab.page.evaluate(
      ({ priceAt, boxAt }) => {
        peerloom!.session.page.replace(priceAt, priceAt + 2, '180');
        peerloom!.session.page.replace(boxAt, boxAt + 1, 'x');
      },
      { priceAt, boxAt },
    );
    await tab.kept();
    network.setOnline(true);
    await space.whenSynced();
    await space.whenDelivered();

    // Each repairs without the other's repair, unless the machine is too slow to cut the link in time.
    network.setOnline(false);
    await expect.poll(() => page.toString()).toMatch(repaired);
    await expect.poll(() => tab.text()).toMatch(repaired);
    network.setOnline(true);
    await space.whenSynced();
    await space.whenDelivered();

    // Either may remove a repair that both have made.
    await ticksOf(space, quietTicks);
    const written = textBatchesOf(space);
    await ticksOf(space, quietTicks);
    expect(textBatchesOf(space)).toBe(written);
    expect(page.toString()).toMatch(repaired);
    expect(await tab.text()).toBe(page.toString());
    expect(shown.toMarkdown()).toMatch(/Price: (150 \/ 180|180 \/ 150) euros/);
    expect(tab.errors).toEqual([]);
  } finally {
    await space?.close();
    await server.close();
  }
});
