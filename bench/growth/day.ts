/**
 * A day with an open tab: three people write in one page for hours, on the production runtime with its
 * default settings, in virtual time. It reports what a runtime holds in memory beside the documents.
 *
 * The virtual disks are in the same heap. So after each hour, copies of the disks and of the page are made,
 * and what those add to the heap is subtracted.
 */
import process from 'node:process';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { firstPageIdOf } from '../../src/base/ids.ts';
import type { RelativePosition } from '../../src/crdt/text/messages.ts';
import { VirtualDevice } from '../../src/sim/year/device.ts';
import { VirtualWorld } from '../../src/sim/year/world.ts';
import { nobleCrypto } from '../../src/base/crypto.ts';
import { rowOf, type Row } from '../report.ts';

const hourMs = 3_600_000;
/** Between two keys of one person: 200 a minute. */
const keyMs = 300;
/** On average a person writes for a minute and reads for two: 32,000 keys each in eight hours. */
const spellMs = 60_000;
const restMs = 120_000;
const words = 'the page that we weave is held by all who write in it and by nobody else ';

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

function heapBytes(): number {
  collect();
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

function bytesOf(make: () => unknown): number {
  const alive = [make()];
  const withIt = heapBytes();
  alive.pop();
  return withIt - heapBytes();
}

function copyOfDocuments({ runtime }: VirtualDevice): unknown {
  return runtime.replica.inspect(({ delivery }) => {
    const copy = delivery.newDocuments();
    copy.restore(delivery.documents.save());
    return copy.text(firstPageIdOf(nobleCrypto, runtime.spaceId));
  });
}

/** Writes at its own caret. Now and then it deletes a letter, or moves to another place. */
async function type(world: VirtualWorld, { runtime, page }: VirtualDevice, untilMs: number): Promise<void> {
  const { random } = world;
  const about = (ms: number): number => ms * (0.25 + 1.5 * random.fraction());
  const text = runtime.replica.text(firstPageIdOf(nobleCrypto, runtime.spaceId));
  let caret: RelativePosition | undefined;
  let typed = 0;
  while (world.nowMs < untilMs) {
    for (const endMs = Math.min(untilMs, world.nowMs + about(spellMs)); world.nowMs < endMs;) {
      if (random.below(400) === 0) caret = text.relativePosition(random.below(text.length + 1), -1);
      const at = (caret && text.indexOf(caret)) ?? text.length;
      const isBack = at > 0 && random.below(12) === 0;
      page.write([
        { from: isBack ? at - 1 : at, to: at, insert: isBack ? '' : words.charAt(typed++ % words.length) },
      ]);
      caret = text.relativePosition(isBack ? at - 1 : at + 1, -1);
      await world.sleep(about(keyMs));
    }
    await world.sleep(Math.min(untilMs - world.nowMs, about(restMs)));
  }
}

/** After each hour: what one runtime holds beside its documents, and those. */
export function day(hours: number): Promise<Row[]> {
  const before = heapBytes();
  const world = new VirtualWorld(1);
  return world.run(async () => {
    const ana = new VirtualDevice(world, 'Ana');
    const link = (await ana.open()).locks.shareLink();
    const guests = ['Bo', 'Cy'].map(name => new VirtualDevice(world, name, link));
    for (const guest of guests) await guest.open();
    const devices = [ana, ...guests];
    const rows: Row[] = [];
    for (let hour = 1; hour <= hours; hour++) {
      // The world's limit on events is meant for stories that are stuck.
      world.events = 0;
      await Promise.all(devices.map(device => type(world, device, hour * hourMs)));
      await world.sleep(10_000);
      if (guests.some(({ page }) => page.text() !== ana.page.text())) throw new Error('the texts differ');
      for (const { disk } of devices) disk.sync();
      const disks = bytesOf(() => devices.map(({ store }) => structuredClone(store.rows)));
      const documents = bytesOf(() => copyOfDocuments(ana));
      const each = (heapBytes() - before - disks) / devices.length;
      const subject = `three typists, ${String(hour)} h`;
      const row = (measure: string, value: number): Row =>
        rowOf({ subject, measure, library: 'peerloom', unit: 'bytes' }, [value], undefined);
      rows.push(row('memory beside the documents', each - documents), row('documents', documents));
    }
    for (const { runtime } of devices) await runtime.close();
    return rows;
  });
}
