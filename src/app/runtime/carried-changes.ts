/**
 * Carries unsaved changes across a reload. After WebKit's network process has ended, a page may never
 * reach IndexedDB again, but the next page does. So the changes go into local storage as unsigned
 * batches, the page reloads, and the next one signs and stores them before it opens the space.
 */
import { fromBase64Url, toBase64Url } from '../../base/bytes.ts';
import { signEd25519 } from '../../net/webrtc/ed25519.ts';
import { decodeUnsaved, signingOf, unsavedOf, type Unsaved } from '../../replica/disk/unsaved.ts';
import { tryClaimTabIndex } from '../../space/runtime/tab-locks.ts';
import type { StoredBatch, StoredSpace, StoreTransaction } from '../../storage/store.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { appRoot } from '../session/app-root.ts';
import { carriedKeys, carriedPrefixOf, isDisconnected } from './disconnected.ts';
import { OpenFailure, type Gathered } from './gather.ts';
import type { LocalSession } from './local-session.ts';
import { isInRange, rangesOf } from '../../sync/packs/key.ts';
import { webLocks } from '../../space/tab/web-locks.ts';

/** The store tries a new connection every two seconds. It gets one chance before the page reloads. */
const reconnectWithinMs = 3000;
/** Keys that are pressed during a reload go nowhere, so it waits for a pause. */
const typingPauseMs = 1500;
/** Bounds the rate of reloads if every page loses its disk. */
const pageAgeMinMs = 10_000;
const checkEveryMs = 500;

/** In local storage, as JSON. Batches are in base64url. Pinned: stored by field name. */
interface Carried {
  readonly version: 1;
  /** The device whose key must sign `own`. */
  readonly deviceKey: string;
  readonly received: readonly string[];
  readonly own: readonly string[];
  /** By key, the packs that received batches came in. Those batches are not in `received`. */
  readonly packs?: Readonly<Record<string, string>>;
}

type Decoded = Unsaved & Required<Pick<StoreTransaction, 'packs'>>;

/** Reloads the page unless the store reconnects first, in which case this resolves. */
export async function reloadToReconnect(session: LocalSession, tabIndex: number): Promise<void> {
  const key = carriedPrefixOf(session.spaceId) + String(tabIndex);
  const watching = new AbortController();
  const options = { signal: watching.signal, capture: true };
  let dueMs = Math.max(pageAgeMinMs, performance.now() + reconnectWithinMs);
  const postpone = (): void => void (dueMs = Math.max(dueMs, performance.now() + typingPauseMs));
  for (const type of ['keydown', 'beforeinput', 'pointerdown']) addEventListener(type, postpone, options);
  // Also if the person closes or reloads the tab first.
  addEventListener('pagehide', () => carry(session, key), options);
  const isDue = (): boolean => performance.now() >= dueMs && isDisconnected(session);
  while (isDisconnected(session)) {
    if (isDue() && (await canReload()) && isDue() && carry(session, key)) {
      location.reload();
      await new Promise(() => undefined);
    }
    await new Promise(resolve => setTimeout(resolve, checkEveryMs));
  }
  watching.abort();
}

/** Without the server or an offline copy, a reload would end on the browser's error page. */
async function canReload(): Promise<boolean> {
  const answer = await fetch(appRoot, { signal: AbortSignal.timeout(5000) }).catch(() => undefined);
  return answer?.ok === true;
}

/** False if local storage refuses. The page then stays, with its warning. */
function carry({ replica }: LocalSession, key: string): boolean {
  const { received, own, deviceKey } = replica.inspect(parts => ({
    ...unsavedOf(parts),
    deviceKey: parts.config.device.deviceKey,
  }));
  const encoded = (batches: Unsaved['own']) => batches.map(({ bytes }) => toBase64Url(bytes));
  const carried: Carried = {
    version: 1,
    deviceKey: toBase64Url(deviceKey),
    received: encoded(received.filter(({ pack }) => pack === undefined)),
    packs: Object.fromEntries(
      [...new Set(received.flatMap(({ pack }) => pack ?? []))].map(({ key, bytes }) => [
        key,
        toBase64Url(bytes),
      ]),
    ),
    own: encoded(own),
  };
  try {
    if (own.length === 0) localStorage.removeItem(key);
    else localStorage.setItem(key, JSON.stringify(carried));
    return true;
  } catch {
    return false;
  }
}

/** Stores what earlier pages have carried, and resolves with what the store then holds. */
export async function storeCarried(gathered: Gathered, deviceKey: Uint8Array): Promise<StoredSpace> {
  const { spaceId } = gathered.spaceKeys;
  for (const key of carriedKeys(spaceId)) {
    const number = Number(key.slice(carriedPrefixOf(spaceId).length));
    // A tab that holds another tab index handles that index's log itself.
    const other =
      number === gathered.tabClaim.number ? undefined : await tryClaimTabIndex(webLocks, spaceId, number);
    if (number !== gathered.tabClaim.number && other === undefined) continue;
    try {
      const batches = decodeCarried(localStorage.getItem(key), deviceKey);
      if (batches !== undefined && (await store(gathered, batches))) localStorage.removeItem(key);
    } finally {
      other?.release();
    }
  }
  return gathered.store.resume();
}

/** Undefined if it is damaged, of a later version, or of keys that the browser has lost. */
function decodeCarried(text: string | null, deviceKey: Uint8Array): Decoded | undefined {
  const decode = (batches: readonly string[]) =>
    decodeUnsaved(
      nobleCrypto,
      batches.map(batch => fromBase64Url(batch) ?? new Uint8Array()),
    );
  try {
    const carried = JSON.parse(text ?? '') as Omit<Carried, 'version'> & { readonly version: number };
    if (carried.version !== 1 || carried.deviceKey !== toBase64Url(deviceKey)) return undefined;
    const packs = Object.entries(carried.packs ?? {}).map(([key, text]) => ({
      key,
      bytes: fromBase64Url(text) ?? new Uint8Array(),
    }));
    return { packs, received: decode(carried.received), own: decode(carried.own) };
  } catch {
    return undefined;
  }
}

/** False if the disk has lost what they build on. They wait until peers have brought that back. */
async function store({ store, keys }: Gathered, { received, own, packs }: Decoded): Promise<boolean> {
  const [first, last] = [own[0], own.at(-1)];
  if (first === undefined || last === undefined) return true;
  const { batches, heads, packs: packKeys = [] } = await store.load();
  const isPacked = packKeys
    .flatMap(rangesOf)
    .some(range => range.replicaId === first.replicaId && isInRange(range, first.sequence - 1));
  if (first.previous !== undefined && !isPacked && !batches.some(({ batchId }) => batchId === first.previous))
    return false;
  for (const { message, fill } of own.map(signingOf))
    fill(await signEd25519(keys.signing.privateKey, message));
  const { replicaId, sequence, id: batchId } = last;
  const end = heads.find(head => head.replicaId === replicaId)?.batchId;
  // If another page has continued the log meanwhile, these batches become a fork of it.
  const continues = end === first.previous || own.some(({ id }) => id === end);
  const result = await store.commit({
    batches: [...received, ...own].map(storedOf),
    packs,
    heads: continues ? [{ replicaId, sequence, batchId }] : [],
    outbox: own.filter(batch => batch.sequence > 0).map(batch => ({ replicaId, sequence: batch.sequence })),
    durability: 'strict',
  });
  if (!result.ok) throw new OpenFailure('store', result.cause);
  return true;
}

function storedOf({ replicaId, sequence, id, bytes }: Unsaved['own'][number]): StoredBatch {
  return { replicaId, sequence, batchId: id, bytes };
}
