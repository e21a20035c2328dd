/**
 * Keeps the vault (services/vault) of the open space up to date. On the device that set it up, each tab polls
 * whether a file is due. A Web Lock lets one tab at a time contact the vault (a "visit"), and notes.ts tells
 * the others that it has.
 */
import { equalBytes } from '../../base/bytes.ts';
import { deviceIdOf } from '../../base/ids.ts';
import { Listeners } from '../../base/listeners.ts';
import { decodeLinkFragment } from '../../base/space-keys.ts';
import { countAhead } from '../../clocks/vector-clock.ts';
import { browserPlatform } from '../../net/webrtc/platform.ts';
import { serversInQuery } from '../../net/webrtc/server-addresses.ts';
import { fileListIdOf, hasFiles } from '../../space/files/list-id.ts';
import { UnreadableLog } from '../../space/reading/log-reader.ts';
import { listedFiles } from '../../space/backup/attachments.ts';
import { attachedIn, fetchAttached, type AttachedFiles } from '../../space/vault/attachments.ts';
import { asVisitor, fetchFiles, type Fetched, type Whereabouts } from '../../space/vault/fetch.ts';
import {
  bringUpToDate,
  generateKey,
  entryOf,
  holdingOf,
  KeeperStopped,
  needsAccessFile,
  needsNewKey,
  type Holdings,
  type StoredSpace,
} from '../../space/vault/keeper.ts';
import type { Network, Signer } from '../../space/vault/room.ts';
import { VisitFailed } from '../../space/vault/visit.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { Entry } from '../../services/vault/entry.ts';
import { decodeKeepFragment, encodeKeepFragment } from '../../services/vault/link.ts';
import { bytesIn, fileEveryMs, hasNewStore, isDue } from '../../services/vault/plan.ts';
import { filesIfAny } from '../attachments/entrance.ts';
import { linkOf, pageServers } from '../session/page-servers.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { LocalNotes } from './notes.ts';
import type {
  VaultFault,
  VaultOutcome,
  VaultReading,
  VaultSession,
  VaultView,
} from '../session/vault-session.ts';
import { entryKey, notesKeyOf } from './vault-watch.ts';
import { strings } from './strings.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { committedStore } from '../../space/services/restored-store.ts';
import { acquire, inOneTab } from '../../space/runtime/frozen-tabs.ts';
import { thisTab } from '../../space/tab/this-tab.ts';

const pollEveryMs = 2000;

type Session = SpaceSession &
  Pick<StoredSpace, 'replica' | 'keys' | 'driver'> & { readonly runtime: SpaceRuntime };

const vaults = new WeakMap<SpaceSession, VaultSession>();

export function vaultOf(session: Session, device: Signer): VaultSession {
  const vault = vaults.get(session) ?? new LocalVault(session, device);
  vaults.set(session, vault);
  return vault;
}

class LocalVault implements VaultSession {
  readonly #session: Session;
  readonly #space: StoredSpace;
  readonly #notes: LocalNotes;
  readonly #subscribers = new Listeners();
  #report: (message: string) => void = () => undefined;
  #entry: Entry | undefined;
  #isChecked = false;
  #checking = Promise.resolve();
  #reading: VaultReading | undefined;
  #fault: VaultFault | undefined;
  /** Ends the visits that are under way. */
  #leaving = new AbortController();
  #isVisiting = false;
  /** When this tab has last put attached files, and whether some may still wait. */
  #filesVisit = { sinceMs: -Infinity, mayLack: true };
  /** While visits fail: since when, and when to try again. */
  #failing: { readonly sinceMs: number; readonly againMs: number } | undefined;

  constructor(session: Session, device: Signer) {
    const { catalogue, storage } = session;
    this.#session = session;
    this.#notes = new LocalNotes(session.spaceId, () => this.#notify());
    this.#space = {
      // A key rotation replaces both.
      get keys() {
        return session.keys;
      },
      get replica() {
        return session.replica;
      },
      driver: session.driver,
      device,
      notes: this.#notes,
      isKeyReplaced: async () => {
        await session.runtime.locks.reread();
        // A visit that was ended is no failure, so the next one is not put off.
        if (!this.#mayWrite()) this.#leave();
        return !this.#mayWrite();
      },
      take: encrypted => storage.importFile(new Blob([encrypted])),
      store: () => committedStore(session.runtime),
      attached: () => attachedOf(session),
      entry: {
        get: () => catalogue.document.root.get(entryKey),
        set: value => catalogue.transact(({ root }) => root.set(entryKey, value)),
      },
    };
    catalogue.subscribe(() => this.#check());
    session.subscribe(() => {
      if (!session.status().online || !isKeyUsable(session)) this.#leave();
      this.#notify();
    });
    this.#check();
    const looking = setInterval(() => void this.#keepFresh(), pollEveryMs);
    addEventListener('pagehide', () => {
      clearInterval(looking);
      this.#leave();
    });
  }

  view(): VaultView | undefined {
    if (!this.#isChecked) return undefined;
    const { pending, receipt, saved } = this.#notes.get();
    const keeper = this.#keeper(pending);
    const entry = pending === undefined ? this.#entry : undefined;
    const link = pending === undefined ? entry : { key: pending, owner: this.#space.device.deviceKey };
    const own = holdingOf(this.#space);
    const { clock, mark } = own;
    const isKept = keeper === 'this' || keeper === 'other';
    return {
      keeper,
      link: link === undefined ? '' : linkOf(encodeKeepFragment(link), this.#session.network.servers()),
      awaitsKey:
        isKept && (entry === undefined || needsNewKey(this.#space, entry) || entry.former.length > 0),
      hasNewLinks: isKept && entry?.isRekeyed === true && entry.mark === mark && saved !== mark,
      behind:
        keeper === 'this' && receipt?.mark === mark
          ? countAhead(clock, receipt.clock) + Number(hasNewStore(receipt, own))
          : undefined,
      reading: this.#reading,
      fault: this.#fault,
    };
  }
  #keeper(pending: Uint8Array | undefined): VaultView['keeper'] {
    if (pending !== undefined) return 'pending';
    if (this.#entry === undefined) return 'none';
    if (equalBytes(this.#entry.owner, this.#space.device.deviceKey)) return 'this';
    const owner = deviceIdOf(nobleCrypto, this.#entry.owner);
    const isOut = this.#session.lockState()?.lock?.devices.every(({ deviceId }) => deviceId !== owner);
    return isOut === true ? 'out' : 'other';
  }

  subscribe(notify: () => void): () => void {
    return this.#subscribers.subscribe(notify);
  }
  reportWith(report: (message: string) => void): void {
    this.#report = report;
  }

  setUp(): void {
    if (this.#session.isReader) return;
    this.#forget();
    this.#notes.set({ pending: generateKey() });
    void this.#keepFresh();
  }
  stop(): void {
    this.#forget();
    if (this.#notes.get().pending !== undefined) this.#notes.set({ pending: undefined });
    else {
      this.#session.catalogue.transact(({ root }) => root.delete(entryKey));
      this.#notes.set({ drawn: undefined, receipt: undefined, saved: undefined });
    }
  }
  linksSaved(): void {
    this.#notes.set({ saved: holdingOf(this.#space).mark });
  }

  async poll(): Promise<void> {
    await this.#checking;
    const entry = this.#entry;
    if (entry === undefined || this.#notes.get().pending !== undefined) return;
    await this.#noted(async signal => {
      const listing = await asVisitor(this.#network(), entry, signal, async visit => {
        const chain = await visit.list();
        const own = await attachedOf(this.#session);
        return own === undefined ? chain : { ...chain, attached: await attachedIn(visit, chain, own) };
      });
      const { receipt } = this.#notes.get();
      const isLost = receipt?.names.some(
        name => !listing.files.some(file => file.name === name && !file.isDamaged),
      );
      // Otherwise it would be mended only with the next change.
      if (isLost === true && this.#keeper(undefined) === 'this') void this.bringUpToDate();
      return listing;
    });
  }

  bringUpToDate(): Promise<VaultOutcome<object>> {
    // A visit in the background may be waiting for a vault that is offline.
    if (this.#fault !== undefined) this.#leave();
    const held = new AbortController();
    return acquire(thisTab, notesKeyOf(this.#session.spaceId), held.signal)
      .then(() => this.#visit())
      .finally(() => held.abort());
  }

  async fetch(text?: string): Promise<VaultOutcome<Fetched>> {
    const found = text === undefined ? this.#entry && { vault: this.#entry, servers: [] } : keepLinkIn(text);
    if (found === undefined)
      return { ok: false, reason: isSpaceLinkIn(text ?? '') ? 'space-link' : 'no-link' };
    const { keys } = this.#space;
    let taking: Promise<unknown> | undefined;
    const take: StoredSpace['take'] = encrypted => (taking = this.#space.take(encrypted));
    const outcome = await this.#tried(signal =>
      asVisitor(this.#network(found.servers), found.vault, signal, async visit => {
        const fetched = await fetchFiles(visit, (await visit.list()).files, take);
        const own = await attachedOf(this.#session);
        return own === undefined ? fetched : { ...fetched, files: await fetchAttached(visit, own) };
      }),
    );
    // An access file ends the visit, and gives this device the key of the other files.
    await taking?.catch(() => undefined);
    return this.#space.keys === keys ? outcome : this.fetch(text);
  }

  async #keepFresh(): Promise<void> {
    if (this.#isVisiting || performance.now() < (this.#failing?.againMs ?? 0) || !this.#isDue()) return;
    this.#isVisiting = true;
    await inOneTab(thisTab.locks, notesKeyOf(this.#session.spaceId), async () => {
      if (this.#isDue()) await this.#visit();
    }).finally(() => (this.#isVisiting = false));
  }
  #isDue(): boolean {
    const { pending, receipt } = this.#notes.get();
    const keeper = this.#keeper(pending);
    if ((keeper !== 'pending' && keeper !== 'this') || !this.#mayWrite()) return false;
    if (!this.#session.status().online) return false;
    const own = holdingOf(this.#space);
    const isRekeying = this.#entry?.mark !== own.mark || this.#entry.former.length > 0;
    // The store on the disk may differ from the applied one, and then no visit brings the two versions together.
    const isJustVisited = performance.now() - this.#filesVisit.sinceMs < fileEveryMs;
    return (
      keeper === 'pending' ||
      isRekeying ||
      needsAccessFile(this.#space) ||
      isDue(receipt, isJustVisited ? { ...own, store: undefined } : own, Date.now()) ||
      this.#areFilesDue
    );
  }
  /** An upload that was cut, or a file that has arrived since, leaves the log as it is. */
  get #areFilesDue(): boolean {
    const { sinceMs, mayLack } = this.#filesVisit;
    if (!mayLack || performance.now() - sinceMs < fileEveryMs) return false;
    return hasFiles(this.#session.valuesOf(fileListIdOf(this.#session.spaceId)).document);
  }
  /** A tab that is about to open the space again has the keys from before a rotation. */
  #mayWrite(): boolean {
    return !this.#session.isReader && isKeyUsable(this.#session);
  }

  /** Call it with the Web Lock. */
  async #visit(): Promise<VaultOutcome<object>> {
    if (!this.#mayWrite()) return { ok: false, reason: 'not-kept' };
    const { signal } = this.#leaving;
    const outcome = await this.#noted(signal => bringUpToDate(this.#space, this.#network(), signal));
    await this.#checking;
    if (outcome.ok)
      this.#filesVisit = {
        sinceMs: performance.now(),
        mayLack: (this.#reading?.lacks?.waiting.length ?? 0) > 0,
      };
    else this.#filesVisit = { sinceMs: -Infinity, mayLack: true };
    if (outcome.ok || signal.aborted) this.#failing = undefined;
    else {
      // The longer it has failed, the less often it is tried. A refusal costs an encrypted file each time.
      const nowMs = performance.now();
      const sinceMs = this.#failing?.sinceMs ?? nowMs;
      const isUnreached = ['away', 'cut', 'no-server', 'offline'].includes(outcome.reason);
      const pauseMs = isUnreached ? Math.min(fileEveryMs, (nowMs - sinceMs) / 4) : fileEveryMs;
      this.#failing = { sinceMs, againMs: nowMs + pauseMs };
    }
    return outcome;
  }

  /** Shows what a visit to the space's own vault has found. */
  async #noted(visit: (signal: AbortSignal) => Promise<Holdings | undefined>): Promise<VaultOutcome<object>> {
    const { signal } = this.#leaving;
    const outcome = await this.#tried(async signal => ({ listing: await visit(signal) }));
    if (signal.aborted) return outcome;
    this.#fault = outcome.ok ? undefined : outcome.reason;
    if (outcome.ok) this.#reading = outcome.listing && readingOf(outcome.listing);
    this.#notify();
    return outcome;
  }

  async #tried<T>(work: (signal: AbortSignal) => Promise<T>): Promise<VaultOutcome<T>> {
    if (!this.#session.status().online) return { ok: false, reason: 'offline' };
    try {
      return { ok: true, ...(await work(this.#leaving.signal)) };
    } catch (error) {
      if (error instanceof VisitFailed || error instanceof KeeperStopped)
        return { ok: false, reason: error.reason };
      if (!(error instanceof UnreadableLog)) console.error(error);
      return { ok: false, reason: 'unreadable' };
    }
  }

  #network(named: readonly string[] = []): Network {
    return {
      platform: browserPlatform,
      signalingUrls: pageServers([...named, ...this.#session.network.servers()]),
    };
  }

  #check(): void {
    this.#checking = this.#checking.then(async () => {
      const before = this.#entry;
      const entry = await entryOf(this.#space);
      [this.#entry, this.#isChecked] = [entry, true];
      if (entry?.host !== before?.host) this.#reading = this.#fault = undefined;
      else if (String(entry?.key) !== String(before?.key) && this.#keeper(undefined) === 'this')
        this.#report(strings.changedRemark);
      this.#notify();
    });
  }

  #forget(): void {
    this.#leave();
    this.#reading = this.#fault = this.#failing = undefined;
  }
  #leave(): void {
    this.#leaving.abort();
    this.#leaving = new AbortController();
  }
  #notify(): void {
    this.#subscribers.notify();
  }
}

async function attachedOf(session: Session): Promise<AttachedFiles | undefined> {
  const running = await (await filesIfAny(session))?.driver.start();
  if (running === undefined) return undefined;
  const { node, store } = running;
  return {
    spaceId: session.spaceId,
    files: listedFiles(session.runtime).filter(({ deletedMs }) => deletedMs === undefined),
    copies: node.copies,
    freeBytes: () => store.freeBytes(),
    fetch: ({ id, size }) => {
      const isDeclined = node.copies.records.get(id)?.state === 'declined';
      if (!isDeclined && size <= node.roomBytes()) node.fetch(id, size, () => undefined);
    },
  };
}

function readingOf({ files, bytesMax, attached }: Holdings): VaultReading {
  const newest = files.at(-1);
  return {
    ...{
      files: files.length,
      bytes: bytesIn(files) + (attached?.bytes ?? 0),
      bytesMax,
      lacks: attached?.lacks,
    },
    newestMs: newest && Date.now() - newest.ageMs,
    isDamaged: files.some(({ isDamaged }) => isDamaged),
  };
}

/** People paste a link, the command, or the whole file with both links. */
const linksIn = (text: string): URL[] =>
  (text.match(/https?:\/\/[^\s#]{1,2000}#[\w-]{1,88}/g) ?? [])
    .filter(link => URL.canParse(link))
    .map(link => new URL(link));

function keepLinkIn(text: string): { vault: Whereabouts; servers: readonly string[] } | undefined {
  for (const url of linksIn(text)) {
    const vault = decodeKeepFragment(url.hash.slice(1));
    if (vault !== undefined) return { vault, servers: serversInQuery(url.search) };
  }
  return undefined;
}
const isSpaceLinkIn = (text: string): boolean =>
  linksIn(text).some(url => decodeLinkFragment(url.hash.slice(1)).ok);

/** A stolen device could fetch from the vault what is encrypted with the key that it has (LOCK37). */
function isKeyUsable(session: Pick<SpaceSession, 'lockState'>): boolean {
  const { isMoving = false, offer } = session.lockState() ?? {};
  return !isMoving && offer?.isByAdmin !== true;
}
