/**
 * What `npm run crash-points` kills while it packs or compacts: a runtime on the real store, alone. It
 * reports as `crash-subject.testing.ts` does, and promises every batch that its disk has confirmed.
 */
import { join } from 'node:path';
import { firstPageIdOf } from '../src/base/ids.ts';
import { foundedSecret } from '../src/base/space-keys.ts';
import { documentEngine } from '../src/replica/documents/document-engine.ts';
import { spaceIdOf } from '../src/space/access/opening.ts';
import { openDevice } from '../src/space/process/device.ts';
import { LevelStore } from '../src/space/process/level-store.ts';
import { processPlatform } from '../src/space/process/process-platform.ts';
import { storedBatches } from '../src/space/reading/whole-log.testing.ts';
import type { Platform } from '../src/space/runtime/platform.ts';
import { RenewableMesh } from '../src/space/runtime/renewable-mesh.ts';
import { SpaceRuntime } from '../src/space/runtime/space-runtime.ts';
import { storeDisk } from '../src/space/runtime/store-disk.ts';
import { until } from '../src/space/until.ts';
import { webDevice } from '../src/space/web/device.ts';
import { signatureBytes } from '../src/sync/batch.ts';
import { shortKeyOf } from '../src/sync/packs/key.ts';
import { nobleCrypto } from '../src/base/crypto.ts';
import { counts, folder, point, reach, report } from './failpoints.testing.ts';

const unused = (): never => {
  throw new Error('this device is alone');
};

const device = webDevice(await openDevice(folder));
const store = await LevelStore.open(join(folder, 'space'), reach);
const secret = foundedSecret(nobleCrypto, device.deviceKey, new Uint8Array(16));
const system = processPlatform();
const platform: Platform = {
  ...system,
  // Each pause before packing or retrying is over by the next tick.
  clock: { monotonicMs: () => 50 * performance.now(), wallMs: () => Date.now() },
  device,
  disk: { ...storeDisk(store, device), longLogBatches: 4 },
  load: { access: unused, files: unused, mailbox: unused },
  network: {
    mesh: new RenewableMesh(system),
    canConnect: false,
    servers: { urls: [], random: system.random, openSocket: unused },
    linkOf: fragment => fragment,
    enter: () => undefined,
  },
};
const [stored, credentials] = [await store.resume(), { spaceId: spaceIdOf({ secret }), secret }];
const runtime = await SpaceRuntime.open(
  {
    platform,
    initial: { credentials, stored, wasClosedCleanly: false, incarnationMin: 0, isFounder: false },
  },
  { profile: { name: 'Subject', colour: 1 }, replica: { documents: documentEngine }, reopensInPlace: unused },
);
const { driver, replica } = runtime;
const [loaded, refusals] = [
  Object.fromEntries(replica.clock),
  Object.fromEntries(replica.refusals.entries()),
];
await runtime.start();
const history = await runtime.history();
const ids = (await storedBatches({ driver, replica })).map(({ id }) => id);
report({
  loaded,
  ids,
  damaged: stored.damaged.length + history.lostCount,
  incarnation: replica.incarnation,
  refusals,
});

for (let key = 0; key < 36; key++) {
  driver.edit(firstPageIdOf(nobleCrypto, runtime.spaceId), [{ from: 0, to: 0, insert: 'a' }]);
  await until(driver, () => replica.status().whole);
  report({ sent: [replica.replicaId, replica.delivered.length - 1, replica.ownEnd] });
}
await until(driver, () => replica.delivered.length - history.log.directory.firstLoose(replica.replicaId) < 4);
if (point.startsWith('commit.compact')) {
  // As versions up to 2.0 left them.
  const packs = [...history.log.directory.packs].map(([key, ranges]) => ({
    key: shortKeyOf(key),
    bytes: new Uint8Array(signatureBytes * ranges.reduce((sum, { count }) => sum + count, 0)).fill(1),
  }));
  await store.commit({ packs, durability: 'strict' });
  await history.compact();
}
await runtime.close();
await store.closed();
report({ done: counts });
