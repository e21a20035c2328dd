/**
 * What `npm run crash-points` kills: a replica on the real store, in a process of its own. It writes together
 * with another replica in the same process, whose disk is memory, so that both kinds of transaction happen
 * all the time. Everything that leaves it is a promise, which it reports to the parent first:
 *
 *     {"loaded": {replica: count}, "ids": […], …}    what was found on the disk
 *     {"sent": [replica, sequence, id]}              a batch of its own that another may have now
 *     {"acknowledged": {replica: count}}             what it has acknowledged as stored
 *     {"done": {point: times}}                       how often it passed each point
 *
 * Arguments: the folder, what happens (`none`, `kill`, `full`), at which point, at which visit to that point,
 * a seed, and a planted bug.
 */
import { join } from 'node:path';
import { firstPageIdOf } from '../src/base/ids.ts';
import { SeededRandom } from '../src/base/random.ts';
import { spaceKeysOf } from '../src/base/space-keys.ts';
import { countAhead } from '../src/clocks/vector-clock.ts';
import { isGossip } from '../src/membership/codec.ts';
import type { TransportEvent } from '../src/net/transport.ts';
import { PeerNetwork } from '../src/replica/peers/peer-network.ts';
import { documentEngine } from '../src/replica/documents/document-engine.ts';
import { openReplica } from '../src/replica/open-replica.ts';
import type { Replica } from '../src/replica/replica.ts';
import { MemoryStore } from '../src/storage/memory-store.ts';
import type { PackReader, Store } from '../src/storage/store.ts';
import { decodeBatch } from '../src/sync/batch.ts';
import { nobleCrypto } from '../src/base/crypto.ts';
import { unbundled } from '../src/sync/bundle.ts';
import { decodeSyncMessage } from '../src/sync/messages.ts';
import { committingThrough } from './committing-through.ts';
import { openDevice } from '../src/space/process/device.ts';
import { LevelStore } from '../src/space/process/level-store.ts';
import { signEd25519 } from '../src/net/webrtc/ed25519.ts';
import { processPlatform } from '../src/space/process/process-platform.ts';
import { PlatformDriver } from '../src/space/runtime/platform-driver.ts';
import { storeDisk } from '../src/space/runtime/store-disk.ts';
import { counts, folder, plant, reach, report, seed } from './failpoints.testing.ts';

const edits = 36;

/** Two ends in one process. `passes` sees everything that passes. */
class Wire {
  readonly #subscribers = new Set<(event: TransportEvent) => void>();
  other: Wire | undefined;
  readonly #passes: (bytes: Uint8Array) => void;
  constructor(passes: (bytes: Uint8Array) => void) {
    this.#passes = passes;
  }
  send(_link: string, lane: 'data' | 'control', bytes: Uint8Array) {
    this.#passes(bytes);
    const copy = bytes.slice();
    setImmediate(() => this.other?.receive({ type: 'message', linkId: 'wire', lane, bytes: copy }));
    return { ok: true } as const;
  }
  receive(event: TransportEvent): void {
    for (const notify of this.#subscribers) notify(event);
  }
  subscribe(notify: (event: TransportEvent) => void): () => void {
    this.#subscribers.add(notify);
    return () => this.#subscribers.delete(notify);
  }
  drop(): void {
    throw new Error('the wire was dropped');
  }
  dial(): void {
    throw new Error('there is one wire');
  }
  tick(): void {
    // It has no timers.
  }
}

function reportPromises(replica: Replica, bytes: Uint8Array): void {
  if (isGossip(bytes)) return;
  const decoded = decodeSyncMessage(bytes);
  if (!decoded.ok) throw new Error(decoded.reason);
  const message = decoded.value;
  if (message.type === 'clock') report({ acknowledged: Object.fromEntries(message.clock) });
  if (message.type !== 'batches' && message.type !== 'push') return;
  for (const bytes of message.type === 'push' ? [message.batch] : message.batches) {
    const batch = decodeBatch(nobleCrypto, bytes);
    if (!batch.ok) throw new Error(batch.reason);
    const { replicaId, sequence, id } = batch.value;
    if (replicaId === replica.replicaId) report({ sent: [replicaId, sequence, id] });
  }
}

/** Confirms writes that it has not stored. A checker that does not notice this notices nothing. */
function hasty(store: Store & PackReader): Store & PackReader {
  return committingThrough(store, transaction => {
    setTimeout(() => void store.commit(transaction), 20);
    return Promise.resolve({ ok: true });
  });
}

const keys = spaceKeysOf(nobleCrypto, new Uint8Array(32).fill(1));
const page = firstPageIdOf(nobleCrypto, keys.spaceId);
const clock = { monotonicMs: () => performance.now(), wallMs: () => Date.now() };
const shared = { keys, tabIndex: 0, crypto: nobleCrypto, documents: documentEngine, clock };
/** Names of sessions; nobody dials here. */
const [session, farSession] = ['5'.repeat(32), 'f'.repeat(32)];
const wait = (ms: number) => new Promise(resolve => setTimeout(resolve, ms));

/** The runtime's own driver and disk, with their failpoints. */
function drive(
  replica: Replica,
  mesh: Wire,
  store: Store & PackReader,
  key: CryptoKey,
  points?: typeof reach,
) {
  const device = { sign: (message: Uint8Array) => signEd25519(key, message) };
  const platform = {
    ...processPlatform(true, points),
    device,
    disk: storeDisk(store, device, points),
    network: { mesh },
  };
  const driver = new PlatformDriver(replica, platform, () => undefined);
  const stop = platform.scheduler.startTicks(() => driver.tick());
  driver.subscribe(() => driver.isClosed && stop());
  return driver;
}

async function main(): Promise<void> {
  const random = new SeededRandom(seed);
  const device = await openDevice(folder, reach);
  const level = await LevelStore.open(join(folder, 'space'), reach);
  const stored = await level.load();
  const replica = openReplica({ ...shared, random, session, device }, stored);
  report({
    loaded: Object.fromEntries(replica.clock),
    ids: stored.batches.map(({ batchId }) => batchId),
    damaged: stored.damaged.length,
    incarnation: replica.incarnation,
    refusals: Object.fromEntries(replica.refusals.entries()),
  });
  const wire = new Wire(bytes => {
    for (const message of unbundled(bytes)) reportPromises(replica, message);
  });
  const store = plant === 'hasty' ? hasty(level) : level;
  const driver = drive(replica, wire, store, device.signingKey, reach);

  const far = await openFar(wire, random);
  driver.attachNetwork(PeerNetwork);
  driver.open({ name: 'Subject', colour: 1 });
  wire.receive({ type: 'link-up', linkId: 'wire', replicaId: far.replica.replicaId });
  wire.other?.receive({ type: 'link-up', linkId: 'wire', replicaId: replica.replicaId });
  const type = (who: PlatformDriver) => {
    const at = random.below(who.replica.text(page).toString().length + 1);
    who.edit(page, [{ from: at, to: at, insert: `${String(random.below(1000))} ` }]);
  };
  for (let edit = 0; edit < edits; edit++) {
    if (random.below(3) > 0) type(driver);
    else type(far.driver);
    await wait(random.below(6));
    if (edit % 8 === 5) await level.scrub(undefined, 1000);
    // A pause that is longer than the gathering of others' batches, so that the next ones get a transaction
    // of their own.
    if (edit % 12 === 11) {
      type(far.driver);
      await wait(550);
    }
  }
  for (let tries = 0; tries < 500 && !settled(replica, far.replica); tries++) await wait(20);
  if (!settled(replica, far.replica))
    throw new Error('they did not become equal, or it did not keep what it has');
  if (replica.text(page).toString() !== far.replica.text(page).toString())
    throw new Error('they read differently');
  driver.close();
  far.driver.close();
  await level.closed();
  report({ done: counts });
}

function settled(replica: Replica, far: Replica): boolean {
  if (countAhead(replica.clock, replica.durableClock) > 0 || replica.isBatching) return false;
  return countAhead(replica.clock, far.clock) === 0 && countAhead(far.clock, replica.clock) === 0;
}

/** The other replica; it is another device each time. */
async function openFar(wire: Wire, random: SeededRandom) {
  const signing = await crypto.subtle.generateKey('Ed25519', false, ['sign', 'verify']);
  const deviceKey = new Uint8Array(await crypto.subtle.exportKey('raw', signing.publicKey));
  const sealingKey = Uint8Array.from({ length: 32 }, (_, n) => (n === 0 ? 9 : random.below(256) >> 1));
  const store = new MemoryStore();
  const replica = openReplica(
    { ...shared, random, session: farSession, device: { deviceKey, sealingKey } },
    await store.load(),
  );
  const links = new Wire(() => undefined);
  [links.other, wire.other] = [wire, links];
  const driver = drive(replica, links, store, signing.privateKey);
  driver.attachNetwork(PeerNetwork);
  driver.open({ name: 'Far', colour: 2 });
  return { replica, driver };
}

await main();
