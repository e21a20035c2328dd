/**
 * The commit Worker of an open space. It signs batches (Ed25519), persists them in IndexedDB with group
 * commit, and only then sends them, while the page draws what was typed. It verifies others' signatures if
 * many are due. And it provides the ticks, since a hidden tab's own timers slow down to one per second or per
 * minute.
 *
 * Before a batch leaves, it rereads the device's keyring. A tab that slept through a key rotation still has
 * its old links, and no event is sure to reach it before the next keystroke does.
 */
import { assertNever } from '../../base/assert.ts';
import { isReplaced } from '../../base/keyring.ts';
import type { LinkId } from '../../net/transport.ts';
import { Ed25519Verifier } from '../../net/webrtc/ed25519.ts';
import { OutboxLane } from '../../net/webrtc/outbox-lane.ts';
import { IndexedDbStore } from '../../storage/indexeddb/indexeddb-store.ts';
import { keyringReader } from '../../storage/indexeddb/keyring-reader.ts';
import { CommitQueue } from '../../replica/disk/commit-queue.ts';
import { fillIn, type Committed, type CommitRequest } from '../../replica/replica-driver.ts';
import type { CommitResult } from '../../storage/store.ts';
import type { FromCommitWorker, ToCommitWorker } from './commit-messages.ts';

const tickEveryMs = 250;

const lane = new OutboxLane();
const verifier = new Ed25519Verifier();
let opening: Promise<IndexedDbStore | undefined> = Promise.resolve(undefined);
let signingKey: CryptoKey | undefined;
let secret: string | undefined;
let otherTabs: BroadcastChannel | undefined;
let isKeyReplaced = (): Promise<boolean> => Promise.resolve(false);

interface PendingCommit extends CommitRequest {
  readonly number: number;
  /** Its links, without those that were recalled. */
  readonly to: Set<LinkId>;
}
const unanswered = new Set<PendingCommit>();
const commits = new CommitQueue<PendingCommit>({
  write: (group, done) => void commit(group).then(done),
  refuse: (pending, result) => answer(pending, { result, signature: undefined, sent: [] }),
});

const post = (message: FromCommitWorker): void => {
  self.postMessage(message);
};

const beatEvery = (ms: number) => setInterval(() => post({ type: 'tick' }), ms);
let beat = beatEvery(tickEveryMs);

// A process's first number format reads the locale data, for some 40 ms. Here that does not delay the app's
// page. A library's page may never need it.
if (self.name === 'app') new Intl.NumberFormat().format(0);

async function commit(group: readonly [PendingCommit, ...PendingCommit[]]): Promise<CommitResult> {
  const store = await opening;
  const signatures = await Promise.all(group.map(async ({ sign }) => sign && (await signed(sign.message))));
  const persisting = persist(store, group, signatures);
  // Read while the strict write is under way, which takes longer.
  const checking = group.some(({ sign }) => sign !== undefined) && isKeyReplaced();
  const persisted = await persisting;
  if (await checking) {
    for (const { to } of unanswered) to.clear();
    post({ type: 'key-replaced' });
  }
  // A cause can be anything, and not everything can be passed between threads.
  const result = persisted.ok ? persisted : { ok: false as const, reason: persisted.reason };
  for (const [at, pending] of group.entries()) {
    const { frame, to } = pending;
    const sent = result.ok && frame !== undefined ? [...to].filter(id => lane.send(id, frame)) : [];
    answer(pending, { result, signature: signatures[at], sent });
  }
  return result;
}

function answer(pending: PendingCommit, committed: Committed): void {
  unanswered.delete(pending);
  post({ type: 'committed', number: pending.number, committed });
}

/**
 * Returns what to call when the database is found gone. It tells the other tabs too: one that reconnects after
 * this tab has created the database again would notice nothing.
 */
function listenForClearing(spaceId: string): () => void {
  const cleared = (): void => {
    void opening.then(store => store?.close());
    post({ type: 'cleared' });
  };
  otherTabs ??= new BroadcastChannel(`peerloom-cleared-${spaceId}`);
  otherTabs.onmessage = cleared;
  return () => {
    otherTabs?.postMessage(undefined);
    cleared();
  };
}

async function scrub({
  number,
  after,
  recordsMax,
}: Extract<ToCommitWorker, { type: 'scrub' }>): Promise<void> {
  const store = await opening;
  const step = (await store?.scrub(after, recordsMax)) ?? { ok: false, reason: 'closed' };
  post({ type: 'scrubbed', number, step });
}

async function verify({ number, signed }: Extract<ToCommitWorker, { type: 'verify' }>): Promise<void> {
  const holds = await Promise.all(
    signed.map(({ deviceKey, message, signature }) => verifier.verify(deviceKey, message, signature)),
  );
  post({ type: 'verified', number, holds });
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

/** A batch that cannot be signed is not stored: without its signature it belongs to nobody. */
async function persist(
  store: IndexedDbStore | undefined,
  group: readonly [CommitRequest, ...CommitRequest[]],
  signatures: readonly (Uint8Array | undefined)[],
): Promise<CommitResult> {
  const isUnsigned = group.some(({ sign }, at) => sign !== undefined && signatures[at] === undefined);
  if (store === undefined || isUnsigned) return { ok: false, reason: 'failed' };
  for (const [at, commit] of group.entries()) {
    const signature = signatures[at];
    if (signature !== undefined) fillIn(commit, signature);
  }
  return store.commit(...group.map(({ transaction }) => transaction));
}

self.onmessage = ({ data: message }: MessageEvent<ToCommitWorker>) => {
  switch (message.type) {
    case 'open': {
      const { spaceId } = message;
      signingKey = message.signingKey;
      // The page replaces a Worker that reports an error.
      opening = IndexedDbStore.open(spaceId, { cleared: listenForClearing(spaceId) }).catch(
        (error: unknown) => {
          reportError(error);
          return undefined;
        },
      );
      const readKeyring = keyringReader(spaceId);
      isKeyReplaced = async () => isReplaced(await readKeyring(), secret);
      break;
    }
    case 'key':
      ({ secret } = message);
      break;
    case 'commit': {
      const pending = { ...message.commit, number: message.number, to: new Set(message.commit.linkIds) };
      unanswered.add(pending);
      if (pending.follows === undefined) void commit([pending]);
      else commits.add(pending);
      break;
    }
    case 'scrub':
      void scrub(message);
      break;
    case 'verify':
      void verify(message);
      break;
    case 'adopt':
      lane.adopt(message.linkId, message.channel);
      break;
    case 'recall':
      for (const { to } of unanswered) for (const linkId of message.linkIds) to.delete(linkId);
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
