/**
 * The Worker of an open space. It signs batches, keeps them and then sends them, one after another,
 * while the page draws what was typed. It checks others' signatures if many are due. And it
 * provides the beat, since a hidden tab's own timers slow down to one per second or per minute.
 *
 * Before a batch leaves, it rereads the device's keyring. A tab that slept through a lock still has
 * its old links, and no event is sure to reach it before the next keystroke does.
 */
import { assertNever } from '../../base/assert.ts';
import { isReplaced } from '../../base/keyring.ts';
import type { LinkId } from '../../net/transport.ts';
import { Ed25519Verifier } from '../../net/webrtc/ed25519.ts';
import { OutboxLane } from '../../net/webrtc/outbox-lane.ts';
import { IndexedDbStore } from '../../storage/indexeddb/indexeddb-store.ts';
import { keyringReader } from '../../storage/indexeddb/keyring-reader.ts';
import { fillIn, type Keep } from '../../replica/replica-driver.ts';
import type { CommitResult } from '../../storage/store.ts';
import type { FromCourier, ToCourier } from './courier-messages.ts';

const tickEveryMs = 250;

const lane = new OutboxLane();
const verifier = new Ed25519Verifier();
let opening: Promise<IndexedDbStore | undefined> = Promise.resolve(undefined);
let signingKey: CryptoKey | undefined;
let secret: string | undefined;
let isKeyReplaced = (): Promise<boolean> => Promise.resolve(false);
/** For each commit under way, the links it goes to. */
const going = new Set<Set<LinkId>>();

const say = (message: FromCourier): void => {
  self.postMessage(message);
};

const beatEvery = (ms: number) => setInterval(() => say({ type: 'tick' }), ms);
let beat = beatEvery(tickEveryMs);

async function commit({ number, commit }: Extract<ToCourier, { type: 'commit' }>): Promise<void> {
  const linkIds = new Set(commit.linkIds);
  going.add(linkIds);
  const store = await opening;
  const signature = commit.sign && (await signed(commit.sign.message));
  const keeping = keep(store, commit, signature);
  // Read while the strict write is under way, which takes longer.
  const checking = commit.sign && isKeyReplaced();
  const result = await keeping;
  if (await checking) {
    linkIds.clear();
    say({ type: 'key-replaced' });
  }
  going.delete(linkIds);
  const { frame } = commit;
  const sent = result.ok && frame !== undefined ? [...linkIds].filter(id => lane.send(id, frame)) : [];
  // A cause can be anything, and not everything can be passed between threads.
  const told = result.ok ? result : { ok: false as const, reason: result.reason };
  say({ type: 'committed', number, committed: { result: told, signature, sent } });
}

async function scrub({ number, after, recordsMax }: Extract<ToCourier, { type: 'scrub' }>): Promise<void> {
  const store = await opening;
  const step = (await store?.scrub(after, recordsMax)) ?? { ok: false, reason: 'closed' };
  say({ type: 'scrubbed', number, step });
}

async function verify({ number, signed }: Extract<ToCourier, { type: 'verify' }>): Promise<void> {
  const holds = await Promise.all(
    signed.map(({ deviceKey, message, signature }) => verifier.verify(deviceKey, message, signature)),
  );
  say({ type: 'verified', number, holds });
}

async function signed(message: Uint8Array): Promise<Uint8Array | undefined> {
  if (signingKey === undefined) return undefined;
  try {
    const bytes = message as Uint8Array<ArrayBuffer>;
    return new Uint8Array(await crypto.subtle.sign('Ed25519', signingKey, bytes));
  } catch {
    return undefined;
  }
}

/** A batch that cannot be signed is not kept: without its signature it belongs to nobody. */
async function keep(
  store: IndexedDbStore | undefined,
  commit: Keep,
  signature: Uint8Array | undefined,
): Promise<CommitResult> {
  if (store === undefined || (commit.sign !== undefined && signature === undefined))
    return { ok: false, reason: 'failed' };
  if (signature !== undefined) fillIn(commit, signature);
  return store.commit(commit.transaction);
}

self.onmessage = ({ data: message }: MessageEvent<ToCourier>) => {
  switch (message.type) {
    case 'open': {
      const { spaceId } = message;
      signingKey = message.signingKey;
      opening = IndexedDbStore.open(spaceId).catch(() => undefined);
      const readKeyring = keyringReader(spaceId);
      isKeyReplaced = async () => isReplaced(await readKeyring(), secret);
      break;
    }
    case 'key':
      ({ secret } = message);
      break;
    case 'commit':
      void commit(message);
      break;
    case 'scrub':
      void scrub(message);
      break;
    case 'verify':
      void verify(message);
      break;
    case 'adopt':
      lane.adopt(message.linkId, message.channel);
      break;
    case 'divert':
      lane.divert(message.linkId, message.port);
      break;
    case 'recall':
      for (const linkIds of going) for (const linkId of message.linkIds) linkIds.delete(linkId);
      break;
    case 'pace':
      clearInterval(beat);
      beat = beatEvery(message.isSlow ? 2 * tickEveryMs : tickEveryMs);
      break;
    case 'close':
      void opening.then(store => {
        store?.close();
        self.close();
      });
      break;
    default:
      assertNever(message);
  }
};
