/**
 * Which files a device makes, drops and fetches (VAULT6 to VAULT9 in SPEC.md).
 *
 * A vault holds a **chain**: one whole file, then files with what came since. It cannot read what they hold,
 * so the device keeps a receipt of that. The obvious way, to replace the chain whenever it is in doubt, would
 * let a device that was restored from last month replace a good copy by a poor one. So a device first fetches
 * what it cannot vouch for.
 */
import { covers, mergeInto, type ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { ListedFile, Listing, VaultFile } from './messages.ts';

/** The least time between two files that nobody has asked for. */
export const fileEveryMs = 10 * 60_000;
/** After so many files a chain begins again: each is a round trip more for those who fetch. */
export const chainFilesMax = 100;

/** A state of `space.store`, by its last commit. No log holds the store, so no clock shows that it has changed. */
export interface StoreVersion {
  readonly epochId: string;
  readonly revision: number;
}

/** What a device has put into its vault since the last whole file. */
export interface Receipt {
  readonly names: readonly string[];
  /** What those files hold together. */
  readonly clock: ReadonlyVectorClock;
  /** The mark of the storage key that encrypted them. */
  readonly mark: string;
  /** When the vault stored the last one, in milliseconds since 1970. */
  readonly wallMs: number;
  /** The last copy of the store in those files, and the size of all its copies there. */
  readonly store?: StoreVersion & { readonly bytes: number };
}

/** What the device has. */
export interface Holding {
  readonly clock: ReadonlyVectorClock;
  readonly mark: string;
  readonly store?: StoreVersion | undefined;
}

/** The vault has a store that this device lacks, or a later state of it. */
function lacksStore({ store: kept }: Receipt, { store }: Holding): boolean {
  if (kept === undefined || store === undefined) return kept !== undefined;
  return store.epochId === kept.epochId && store.revision < kept.revision;
}
/** The device has a state of the store that the vault lacks. */
export function hasNewStore({ store: kept }: Receipt, { store }: Holding): boolean {
  return store !== undefined && (store.epochId !== kept?.epochId || store.revision > kept.revision);
}
const hasNews = (receipt: Receipt, own: Holding): boolean =>
  !covers(receipt.clock, own.clock) || hasNewStore(receipt, own);

export type Plan =
  | { readonly type: 'nothing' }
  | { readonly type: 'part'; readonly since: ReadonlyVectorClock }
  /** `fetchesFirst`: the vault may hold what the device lacks. */
  | { readonly type: 'whole'; readonly fetchesFirst: boolean };

export function planOf({ files, bytesMax }: Listing, receipt: Receipt | undefined, own: Holding): Plan {
  if (files.length === 0) return { type: 'whole', fetchesFirst: false };
  if (receipt === undefined) return { type: 'whole', fetchesFirst: true };
  const [chain = []] = chainsOf(files);
  const isKnown = chain.every(({ name }) => receipt.names.includes(name));
  const fetchesFirst = !isKnown || !covers(own.clock, receipt.clock) || lacksStore(receipt, own);
  const whole = { type: 'whole', fetchesFirst } as const;
  const isIntact =
    chain.length === receipt.names.length &&
    chain.every(({ name, isDamaged }, at) => name === receipt.names[at] && !isDamaged);
  if (!isIntact || receipt.mark !== own.mark) return whole;
  if (!hasNews(receipt, own)) return { type: 'nothing' };
  // Each copy of the store makes the earlier ones needless, and they would fill the quota.
  const isMostlyStale = hasNewStore(receipt, own) && 2 * (receipt.store?.bytes ?? 0) > bytesIn(chain);
  // For a moment the vault holds everything twice. Without room for that, the chain grows on.
  const isRenewed = (chain.length >= chainFilesMax || isMostlyStale) && 2 * bytesIn(chain) < bytesMax;
  return isRenewed ? whole : { type: 'part', since: receipt.clock };
}

/** The receipt once the vault has stored `file`, which was made from `own`, with `storeBytes` of its store. */
export function receiptAfter(
  before: Receipt | undefined,
  file: VaultFile,
  own: Holding,
  wallMs: number,
  storeBytes = 0,
): Receipt {
  const earlier = file.isWhole ? undefined : before;
  const clock = new Map(earlier?.clock);
  mergeInto(clock, own.clock);
  const store = own.store
    ? { ...own.store, bytes: (earlier?.store?.bytes ?? 0) + storeBytes }
    : earlier?.store;
  return {
    names: [...(earlier?.names ?? []), file.name],
    clock,
    mark: own.mark,
    wallMs,
    ...(store && { store }),
  };
}

/** Whether an automatic visit to the vault is due. A wall clock that was set back does not delay it. */
export function isDue(receipt: Receipt | undefined, own: Holding, wallMs: number): boolean {
  if (receipt?.mark !== own.mark) return true;
  return hasNews(receipt, own) && Math.abs(wallMs - receipt.wallMs) >= fileEveryMs;
}

/** The newest chain comes first. Files before the first whole one belong to none. */
export function chainsOf(files: readonly ListedFile[]): ListedFile[][] {
  const chains: ListedFile[][] = [];
  for (const file of files) {
    if (file.isWhole) chains.unshift([file]);
    else chains[0]?.push(file);
  }
  return chains;
}

/** The newest sound whole file, if there are older files that it makes needless. */
export function dropBefore(files: readonly ListedFile[]): string | undefined {
  const at = files.findLastIndex(({ isWhole, isDamaged }) => isWhole && !isDamaged);
  return at > 0 ? files[at]?.name : undefined;
}

export function bytesIn(files: readonly VaultFile[]): number {
  return files.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** What is left for attached files. The chain comes first, and needs room to be replaced once (VAULT17). */
export const roomForSegments = ({ files, bytesMax }: Listing, segments: readonly VaultFile[]): number =>
  bytesMax - 2 * bytesIn(files) - bytesIn(segments);
