/** A joiner's start from a checkpoint. `year` runs these arrivals in every combination. */
import { expect, test, vi } from 'vitest';
import { addPiece, decodeShared } from '../../../replica/history/shared-checkpoint.ts';
import { interruptions, lies, runArrival, type Arrival } from '../../../sim/year/checkpoints.ts';
import { VirtualDevice } from '../../../sim/year/device.ts';
import { nobleCrypto } from '../../../base/crypto.ts';
import type { BatchId } from '../../../base/ids.ts';
import { SeededRandom } from '../../../base/random.ts';
import { checkpointMessage } from '../../../replica/history/history.ts';
import { decodeSyncMessage } from '../../../sync/messages.ts';
import { copyLog } from '../../backup/copy-log.ts';
import { until } from '../../until.ts';
import { reopen, Scene } from '../scene.testing.ts';
import { UnverifiedHistory } from './unverified-history.ts';

const plain: Arrival = { seed: '1', byMailbox: false, past: 'nothing', lie: 'none', interruption: 'none' };
const arrive = async (plan: Partial<Arrival>) =>
  expect((await runArrival({ ...plain, ...plan })).violation).toBeUndefined();
const rest = { tags: 'rest', timeout: 120_000 };

for (const interruption of interruptions)
  test(`[START2] a new device's history is verified after this interruption: ${interruption}`, rest, () =>
    arrive({ interruption }),
  );
for (const lie of lies.slice(1))
  test(
    `[START3] the signer of a checkpoint with false ${lie} is named, and no word is lost`,
    { tags: 'slow' },
    () => arrive({ lie }),
  );
test(
  '[START3] words typed on top of a forged checkpoint survive an erasure of history',
  { tags: 'slow' },
  () => arrive({ seed: '127', past: 'compaction', lie: 'words', interruption: 'erasure' }),
);
test(
  '[MAIL18] a new device starts from the checkpoint in the server mailbox of a restricted space',
  rest,
  () => arrive({ byMailbox: true, past: 'lock' }),
);

const typed = 'a'.repeat(100);

function story(
  name: string,
  tags: string[],
  run: (scene: Scene, guest: VirtualDevice) => Promise<void>,
): void {
  test(name, { tags, timeout: 120_000 }, () => {
    const scene = new Scene();
    scene.world.longLogBatches = 16;
    return scene.world.run(async () => {
      await scene.ana.open();
      await scene.type(scene.ana, typed.length);
      await scene.settle(5000);
      const guest = new VirtualDevice(scene.world, 'Bo', scene.ana.runtime.locks.shareLink());
      guest.startsFromCheckpoint = true;
      await run(scene, guest);
    });
  });
}

story(
  '[START1] a new device writes before any history has arrived, and makes no backup, access list or checkpoint',
  [],
  async (scene, guest) => {
    const { ana } = scene;
    const failing = vi
      .spyOn(ana.store, 'readPacks')
      .mockRejectedValue(new DOMException('EIO', 'UnknownError'));
    const runtime = await guest.open();
    await until(runtime.driver, () => guest.page.text() === typed);
    guest.append('b');
    await until(ana.runtime.driver, () => ana.page.text() === `${typed}b`);
    await expect(copyLog(runtime)).rejects.toThrow('still waiting for the history');
    expect(await runtime.locks.lock({ stay: [], name: 'Bo' })).toMatchObject({ ok: false });
    expect(await runtime.replica.history?.share()).toEqual([]);
    expect(runtime.replica.status()).toMatchObject({
      lost: 0,
      copies: { holding: 1 },
      verification: { type: 'promised', isStalled: true },
    });
    failing.mockRestore();
    await scene.settle(20_000);
    expect([ana, guest].map(device => device.runtime.replica.status().copies.holding)).toEqual([2, 2]);
    expect((await copyLog(runtime)).missing).toBe(0);
  },
);

story('[START1] a checkpoint resumes after its link has broken', [], async (scene, guest) => {
  const { ana } = scene;
  const random = new SeededRandom('text');
  for (let paste = 0; paste < 8; paste++)
    ana.append(Array.from({ length: 30_000 }, () => String.fromCharCode(48 + random.below(64))).join(''));
  await scene.settle(5000);
  const port = ana.runtime.replica.historyPort;
  const send = port.send.bind(port);
  const numbers: number[] = [];
  let isBroken = false;
  vi.spyOn(port, 'send').mockImplementation((link, bytes) => {
    const read = decodeSyncMessage(bytes);
    const [item] = read.ok && read.value.type === 'batches' ? read.value.batches : [];
    if (isBroken) return;
    send(link, bytes);
    if (item?.[0] === checkpointMessage) isBroken = numbers.push(item[1]!) === 2;
  });
  await guest.open();
  await scene.settle(1000);
  scene.isolate('Ana', 'Bo');
  ana.append('later');
  await scene.settle(1000);
  expect(numbers).toEqual([0, 1]);
  isBroken = false;
  scene.isolate();
  await scene.settle();
  expect(numbers).toEqual([0, 1, 2, 3]);
  expect([guest.page.text(), guest.runtime.replica.verification.type]).toEqual([ana.page.text(), 'verified']);
  expect([...guest.runtime.replica.refusals.entries()]).toEqual([]);
});

/** The guest receives Ana's certificate, then her checkpoint, writes, and gets no history. Returns its text. */
async function writeOnEarlyCertificate(scene: Scene, guest: VirtualDevice): Promise<string> {
  const { ana } = scene;
  const history = await ana.runtime.history();
  const pieces = await history.share();
  const certificate = (await history.readSome([0]))[0]!;
  vi.spyOn(history, 'share').mockImplementation(() => scene.settle(1000).then(() => pieces));
  vi.spyOn(ana.store, 'readPacks').mockRejectedValue(new DOMException('EIO', 'UnknownError'));
  const { replica } = await guest.open();
  await scene.settle(100);
  replica.historyPort.admit(certificate, certificate.replicaId);
  await scene.settle(400);
  // So its edit depends on Ana's certificate, which the checkpoint covers and does not name.
  expect(replica.clock.get(certificate.replicaId)).toBe(1);
  guest.append('b');
  await scene.settle(2000);
  const text = guest.page.text();
  expect([text.length, replica.verification.type]).toEqual([typed.length + 1, 'promised']);
  return text;
}

async function expectVerifiedAfterHealing(scene: Scene, guest: VirtualDevice): Promise<void> {
  vi.restoreAllMocks();
  scene.isolate();
  await scene.settle(30_000);
  expect(scene.ana.page.text()).toContain('b');
  expect([guest.page.text(), guest.runtime.replica.verification.type]).toEqual([
    scene.ana.page.text(),
    'verified',
  ]);
}

story(
  '[START1] a new device that wrote before the checkpoint arrived still has the page after a reload, without peers',
  [],
  async (scene, guest) => {
    const text = await writeOnEarlyCertificate(scene, guest);
    scene.isolate('Ana', 'Bo');
    await reopen(guest);
    expect([guest.page.text(), guest.runtime.replica.verification.type]).toEqual([text, 'promised']);
    const { replica } = guest.runtime;
    await expectVerifiedAfterHealing(scene, guest);
    expect(Object.fromEntries(replica.refusals.entries())).not.toHaveProperty('checkpoint: other-history');
  },
);

story(
  '[START3] a new device drops a checkpoint that contradicts a batch on its disk, and keeps its own words',
  ['rest'],
  async (scene, guest) => {
    await writeOnEarlyCertificate(scene, guest);
    scene.isolate('Ana', 'Bo');
    await guest.runtime.close();
    // As if the device had received Ana's second batch from another branch of her log.
    const { replicaId } = scene.ana.runtime.replica;
    const { assume } = UnverifiedHistory.prototype;
    vi.spyOn(UnverifiedHistory.prototype, 'assume').mockImplementation(function (
      this: UnverifiedHistory,
      stored,
    ) {
      assume.call(this, [...stored, { replicaId, sequence: 1, batchId: 'ab'.repeat(32) as BatchId }]);
    });
    const { replica } = await guest.open();
    expect(replica.verification.type).toBe('promised');
    await expectVerifiedAfterHealing(scene, guest);
    expect(Object.fromEntries(replica.refusals.entries())).toMatchObject({ 'checkpoint: other-history': 1 });
  },
);

story(
  '[START1] a checkpoint with a wrong signature is refused, and the history comes as usual',
  ['rest'],
  async (scene, guest) => {
    vi.spyOn(scene.ana.device, 'sign').mockResolvedValue(new Uint8Array(64));
    const { replica } = await guest.open();
    await scene.settle();
    expect(Object.fromEntries(replica.refusals.entries())).toMatchObject({ 'checkpoint: signature': 1 });
    expect([guest.page.text(), replica.verification.type]).toEqual([typed, 'verified']);
  },
);

story(
  '[START1] a checkpoint that is cut short is refused, and no changed byte makes its decoder throw',
  ['rest'],
  async ({ ana: { runtime } }) => {
    const signed = addPiece([], (await (await runtime.history()).share())[0]!)!;
    const isRead = (bytes: Uint8Array) => decodeShared(nobleCrypto, runtime.spaceId, bytes).ok;
    expect(isRead(signed)).toBe(true);
    for (const [at, byte] of signed.entries()) {
      expect(isRead(signed.subarray(0, at))).toBe(false);
      expect(() => isRead(signed.with(at, byte ^ 0xff))).not.toThrow();
    }
  },
);

story('[START2] the page verifies if its Worker does not load', ['rest'], async (scene, guest) => {
  const { platform, replica } = await guest.open();
  const verifier = vi.fn(() => Promise.reject(new TypeError('Failed to fetch dynamically imported module')));
  Object.assign(platform.load, { verifier });
  await scene.settle(20_000);
  expect([verifier.mock.calls.length, guest.page.text(), replica.verification.type]).toEqual([
    1,
    typed,
    'verified',
  ]);
});
