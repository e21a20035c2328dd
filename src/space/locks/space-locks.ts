/**
 * The locks of an open space, in a tab and in Node. This is the edge: it hears of locks, keeps the
 * keyring, opens a sealed key with WebCrypto and has the space opened again. What to do is decided
 * in `sync/locks/succession.ts`, and what counts in `replica/locks/gate.ts`.
 */
import { toBase64Url, toHex } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import type { Keyring } from '../../base/keyring.ts';
import { lockDevicesMax, lockRecordsMax } from '../../base/limits.ts';
import { encodeLinkFragment } from '../../base/space-keys.ts';
import type { Servers } from '../../net/webrtc/old-room.ts';
import { readWholeLog } from '../backup/whole-log.ts';
import { newLock, writersIn } from '../../replica/locks/new-lock.ts';
import type { ReplicaDriver, Shown } from '../../replica/replica-driver.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { idsOf, rootOf } from '../../sync/locks/access.ts';
import {
  bytesIn,
  emptyKeyring,
  recordsIn,
  withDeclined,
  withMove,
  withoutInvitation,
  withRecords,
} from '../../sync/locks/keyring.ts';
import { linkKeyOf, lockChanceBytes } from '../../sync/locks/lock-keys.ts';
import { decodeRecord, encodeRecord, isSigned, lockKeyBytes, type Lock } from '../../sync/locks/records.ts';
import {
  firstOf,
  moveOf,
  successionOf,
  type Holder,
  type Succession,
  type LockTransition,
} from '../../sync/locks/succession.ts';
import { deviceOf, lockStateOf } from './lock-state.ts';
import type { Candidate, Locks, LockState, NewLock } from './locks.ts';
import { tellOlderTabs } from './older-tabs.ts';
import { OldRooms } from './old-rooms.ts';
import { ciphers, keysOf, type SpaceCredentials } from './opening.ts';

export { gateOf, keyringWith, keysOf } from './opening.ts';

export interface LocksHost {
  readonly driver: ReplicaDriver;
  /** As it was when the space opened. */
  readonly held: SpaceCredentials;
  readonly device: { readonly deviceKey: Uint8Array; readonly sealingKey: Uint8Array };
  /** The private half of the sealing key. */
  readonly unsealingKey: CryptoKey;
  /** Applies the change to what the disk has, and resolves with the result once that is kept. */
  readonly keep: (change: (keyring: Keyring | undefined) => Keyring) => Promise<Keyring>;
  readonly servers: Servers;
  readonly mesh: { sendNote(to: string, text: string): void; close(): void };
  readonly linkOf: (fragment: string) => string;
  /** Opening again loses what is typed meanwhile, so it waits for a pause this long. */
  readonly pauseMs: number;
  readonly reopen: () => void;
  /** Nobody can be asked: a link that the device was given is followed to any root. */
  readonly trustsLinks?: boolean;
}

/** The signer's links stay for this long, so that the lock leaves on them. */
const pushedWithinMs = 300;
const lookEveryMs = 50;
const retryMs = 2000;

export class SpaceLocks implements Locks {
  readonly #host: LocksHost;
  readonly #rooms: OldRooms;
  /** Each has been verified. */
  readonly #heard = new Map<BatchId, Lock>();
  readonly #subscribers = new Set<() => void>();
  #keyring: Keyring;
  #next: Succession = { line: [] };
  #state: LockState | undefined;
  /** What `#state` was derived from. A new device shows as a new log. */
  #inputs: readonly unknown[] = [];
  #hasWrittenLink = false;
  #isMoving = false;
  #isClosed = false;

  constructor(host: LocksHost) {
    this.#host = host;
    this.#keyring = host.held.keyring ?? emptyKeyring;
    this.#rooms = new OldRooms({
      servers: host.servers,
      line: () => this.#next.line,
      isHeard: id => this.#heard.has(id),
      heard: locks => this.#locksCame(locks),
      send: (to, text) => host.mesh.sendNote(to, text),
    });
    for (const record of recordsIn(nobleCrypto, host.held.spaceId, this.#keyring))
      if (record.type === 'lock') this.#heard.set(record.batch.id, record);
    this.#accessChanged();
  }

  // ── What screens and programs do ──────────────────────────────────────────────────────────────────────────

  get state(): LockState {
    const { replica } = this.#host.driver;
    // Screens ask at every render, and the answer costs a hash for each device.
    const inputs = [replica.gate?.access, replica.clock.size, this.#keyring, this.#next, this.#isMoving];
    if (this.#state !== undefined && inputs.every((input, at) => input === this.#inputs[at]))
      return this.#state;
    this.#inputs = inputs;
    const state = lockStateOf(replica, this.#holder, this.#next, this.#isMoving);
    if (this.#state === undefined || JSON.stringify(state) !== JSON.stringify(this.#state))
      this.#state = state;
    return this.#state;
  }
  subscribe(notify: () => void): () => void {
    this.#subscribers.add(notify);
    return () => this.#subscribers.delete(notify);
  }

  link(kind: 'edit' | 'read'): string | undefined {
    const { held, driver, linkOf } = this.#host;
    const { gate } = driver.replica;
    const key = held.keyring?.key;
    if (gate === undefined || key === undefined)
      return kind === 'edit' ? held.secret && linkOf(encodeLinkFragment(held.secret)) : undefined;
    if (gate.access.locks.length > 1 || (kind === 'edit' && gate.isReader)) return undefined;
    // A device that is not in yet passes on the link by which it came.
    const seedOf = () =>
      this.state.role === 'writer' ? this.#ownSeed() : bytesIn(key.seed ?? this.#keyring.ownSeed ?? '');
    const seed = kind === 'edit' ? seedOf() : undefined;
    return linkOf(encodeLinkFragment(bytesIn(key.secret), { spaceId: held.spaceId, seed }));
  }
  /** The seed of this device's editing link. The first call makes the link. */
  #ownSeed(): Uint8Array {
    const ownSeed = this.#keyring.ownSeed ?? toBase64Url(randomBytes(lockKeyBytes));
    if (ownSeed !== this.#keyring.ownSeed) this.#change(keyring => ({ ownSeed, ...keyring }));
    const { driver } = this.#host;
    const { locks = [], links } = driver.replica.gate?.access ?? {};
    const link = linkKeyOf(ciphers, bytesIn(ownSeed));
    if (links?.has(link) === false && !this.#hasWrittenLink)
      driver.record(encodeRecord({ type: 'link', signer: this.#holder.device, under: idsOf(locks), link }));
    this.#hasWrittenLink = true;
    return bytesIn(ownSeed);
  }

  async candidates(): Promise<Candidate[]> {
    const { replica } = this.#host.driver;
    await readWholeLog(replica);
    const { links } = this.state;
    return writersIn(replica)
      .map(({ deviceKey, firstMs, lastMs }) => ({ deviceId: deviceOf(deviceKey), firstMs, lastMs }))
      .filter(({ deviceId }) => deviceId !== replica.deviceId)
      .map(one => ({
        ...one,
        invitedBy: links.find(({ entered }) => entered.includes(one.deviceId))?.deviceId,
      }));
  }

  async lock({ stay, name, keepsLink = false }: NewLock): ReturnType<Locks['lock']> {
    const { driver, device, held } = this.#host;
    const { replica } = driver;
    const isRead = await readWholeLog(replica).then(
      () => true,
      () => false,
    );
    if (this.state.role !== 'writer') return { ok: false, reason: 'reader' };
    if (this.#isMoving || this.#isClosed) return { ok: false, reason: 'moving' };
    if (!isRead || replica.status().keeping.type === 'not-kept') return { ok: false, reason: 'not-kept' };
    const writers = writersIn(replica).filter(({ deviceKey }) => stay.includes(deviceOf(deviceKey)));
    if (writers.length >= lockDevicesMax) return { ok: false, reason: 'too-many' };
    if (replica.gate === undefined) await tellOlderTabs(driver, held.spaceId);
    if (this.state.isMoving || !this.#isOpen()) return { ok: false, reason: 'moving' };
    const wish = {
      own: device,
      name,
      stay: writers,
      line: this.#next.line,
      storageKeys: [...(replica.gate?.olderKeys() ?? []), keysOf(held).storage],
      keptSecret: keepsLink && replica.gate === undefined ? held.secret : undefined,
    };
    driver.record(newLock(ciphers, wish, randomBytes(lockChanceBytes)));
    // The lock is in the log now, and cannot be refused any more. The device follows it like any
    // other once the disk has it; if the disk refuses, the status says so and it is tried again.
    const isRefused = () => replica.status().keeping.type === 'not-kept';
    const isMoving = () => this.#isMoving;
    while (!isMoving() && !isRefused() && this.#isOpen()) await pause(lookEveryMs);
    return { ok: true };
  }

  answer(goesAlong: boolean): void {
    const { offer } = this.#next;
    if (offer === undefined) return;
    if (goesAlong) void this.#follow(offer);
    else this.#change(keyring => withDeclined(keyring, rootOf(firstOf(offer.line))));
    this.#decide();
  }

  // ── What the space hands in ───────────────────────────────────────────────────────────────────────────────

  /** Bytes from anybody. */
  #locksCame(locks: readonly Uint8Array[]): void {
    const { size } = this.#heard;
    for (const bytes of locks) {
      const lock = decodeRecord(nobleCrypto, this.#host.held.spaceId, bytes);
      if (lock?.type !== 'lock' || this.#heard.has(lock.batch.id) || !isSigned(ciphers.curves, lock))
        continue;
      this.#heard.set(lock.batch.id, lock);
    }
    if (this.#heard.size > size) this.#decide();
    // Another tab of this device may have answered, and says so in the room that it has left.
    else if (this.#next.offer !== undefined) this.#change(keyring => keyring);
  }
  /** Takes the effects that concern locks, and passes over the others. */
  shown(effect: Shown): void {
    if (effect.type === 'lock-came') this.#locksCame([effect.bytes]);
    else if (effect.type === 'access-changed') this.#accessChanged();
  }
  #accessChanged(): void {
    const { gate } = this.#host.driver.replica;
    for (const record of gate?.records ?? [])
      if (record.type === 'lock') this.#heard.set(record.batch.id, record);
    this.#decide();
  }
  noteCame(from: string, text: string): void {
    this.#rooms.noteCame(from, text);
  }
  /**
   * A link is proven only after this. A device that comes back into an old room is greeted sooner
   * than a link comes up, so it hears of the lock before it says anything to a removed device.
   */
  async settled(): Promise<void> {
    while ((this.#rooms.isInDoubt || this.#isMoving) && this.#isOpen()) await pause(lookEveryMs);
  }
  answerPasted(offer: string): Promise<string | undefined> {
    return this.#rooms.answerPasted(offer);
  }
  setOnline(online: boolean): void {
    this.#rooms.setOnline(online);
  }
  close(): void {
    this.#isClosed = true;
    this.#rooms.close();
  }

  // ── What follows from it ──────────────────────────────────────────────────────────────────────────────────

  get #holder(): Holder {
    const { device, held, driver } = this.#host;
    return {
      crypto: nobleCrypto,
      device: toHex(device.deviceKey),
      firstSecret: held.secret,
      keyring: this.#keyring,
      writers: driver.replica.gate?.access.writers,
    };
  }
  #isOpen(): boolean {
    return !this.#isClosed;
  }

  #decide(): void {
    if (this.#isMoving || this.#isClosed) return;
    const { driver, trustsLinks } = this.#host;
    this.#keepRecords();
    const next = (this.#next = successionOf(this.#holder, [...this.#heard.values()]));
    for (const [id, lock] of this.#heard)
      if (this.#heard.size > lockRecordsMax && !next.line.includes(lock)) this.#heard.delete(id);
    if (next.isInvitationOld === true) this.#change(withoutInvitation);
    const way =
      next.follow ?? (trustsLinks === true && next.offer?.key !== undefined ? next.offer : undefined);
    if (way !== undefined) void this.#follow(way);
    else {
      this.#keepRecords();
      this.#rooms.sit(this.#keyring, this.state.lock?.keepsLink === true);
      // A guest with an old link meets no member, and learns here which lock its key belongs to.
      if (driver.replica.gate?.access.locks.length === 0)
        queueMicrotask(() => driver.takeRecords(next.line.map(({ batch }) => batch.bytes)));
    }
    this.#tell();
  }

  #keepRecords(): void {
    const { gate } = this.#host.driver.replica;
    const [records, under] = [gate?.records ?? this.#next.line, idsOf(gate?.access.locks ?? [])];
    const changed = (keyring: Keyring) => withRecords(keyring, this.#secret, under, records);
    const { records: all, under: known } = changed(this.#keyring);
    if (all.length > this.#keyring.records.length || String(known) !== String(this.#keyring.under))
      this.#change(changed);
  }

  /** Under which this replica works; undefined without a lock. */
  get #secret(): string | undefined {
    return this.#host.held.keyring?.key?.secret;
  }

  /** If the disk refuses, the change is lost with this tab, and the others say it again. */
  #change(change: (keyring: Keyring) => Keyring): void {
    const isOurs = (keyring: Keyring) => keyring.key?.secret === this.#secret;
    this.#keyring = change(this.#keyring);
    this.#host
      .keep((keyring = emptyKeyring) => (isOurs(keyring) ? change(keyring) : keyring))
      .then(kept => (isOurs(kept) || this.#isMoving ? undefined : this.#leave()))
      .catch(() => undefined);
  }

  async #follow(way: LockTransition): Promise<void> {
    if (this.#isMoving) return;
    this.#isMoving = true;
    const holder = this.#holder;
    const agreed = await Promise.all(way.locks.map(lock => agree(this.#host.unsealingKey, lock.ephemeral)));
    const move = moveOf(holder, way, agreed);
    if (move === undefined) {
      // It lists this device and holds no key for it, which comes to the same as leaving it out.
      this.#isMoving = false;
      this.#next = { line: this.#next.line, leftOut: firstOf(way.locks) };
      this.#tell();
      return;
    }
    if (way.locks.some(({ signer }) => signer === holder.device)) await pause(pushedWithinMs);
    await this.#leave((keyring = emptyKeyring) => withMove(keyring, move, holder.firstSecret, Date.now()));
  }

  /** From here on nothing leaves under the old key. What was typed is kept under it first (LOCK10). */
  async #leave(change?: (keyring: Keyring | undefined) => Keyring): Promise<void> {
    const { driver, mesh, keep, pauseMs, reopen } = this.#host;
    const { replica } = driver;
    this.#isMoving = true;
    this.#tell();
    this.#rooms.close();
    if (this.#isOpen()) driver.leave();
    mesh.close();
    if (replica.isAsking) driver.step({ type: 'online', online: false });
    while (change && this.#isOpen() && (await keep(change).catch(() => undefined)) === undefined)
      await pause(retryMs);
    let [end, sinceMs] = [replica.ownEnd, performance.now()];
    while (this.#isOpen()) {
      if (replica.ownEnd !== end) [end, sinceMs] = [replica.ownEnd, performance.now()];
      if (performance.now() - sinceMs >= pauseMs && replica.status().keeping.type === 'kept') {
        reopen();
        return;
      }
      await pause(lookEveryMs);
    }
  }

  #tell(): void {
    for (const notify of [...this.#subscribers]) notify();
  }
}

/** X25519. Empty if the browser refuses the other's key. */
async function agree(unsealingKey: CryptoKey, theirs: Uint8Array): Promise<Uint8Array> {
  const { subtle } = crypto;
  try {
    const publicKey = await subtle.importKey('raw', theirs.slice(), 'X25519', false, []);
    return new Uint8Array(await subtle.deriveBits({ name: 'X25519', public: publicKey }, unsealingKey, 256));
  } catch {
    return new Uint8Array();
  }
}

function randomBytes(length: number): Uint8Array {
  return crypto.getRandomValues(new Uint8Array(length));
}

function pause(ms: number): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, ms));
}
