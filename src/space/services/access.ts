/**
 * `space.locks`: access control for an open space. Only a space with an access list needs that code, so it is
 * loaded when the first access list or signaling note arrives, or on first use. Until then this class answers
 * for an unrestricted space.
 */
import { checkKnown, checkLength } from '../../base/arguments.ts';
import { equalBytes } from '../../base/bytes.ts';
import { nameLengthMax } from '../../base/limits.ts';
import { Listeners } from '../../base/listeners.ts';
import { encodeLinkFragment } from '../../base/space-keys.ts';
import type { Shown } from '../../replica/replica-driver.ts';
import { founderBySecret } from '../access/founder.ts';
import type { Locks, LockState, NewLock } from '../access/api.ts';
import type { SpaceAccess } from '../access/space-access.ts';
import type { HostEvent, AccessChunk } from '../runtime/platform.ts';
import type { Service } from '../runtime/service.ts';
import type { RuntimeOptions, SpaceRuntime } from '../runtime/space-runtime.ts';
import { AccessCheck } from './access-check.ts';
import type { Readers } from '../readers/readers.ts';
import type { Erasure } from '../erasure/erasure.ts';

const lockOptions = ['stay', 'leave', 'name', 'keepsLink', 'lost', 'keepCodes', 'withdrawsAtOnce'];

export class AccessService implements Locks, Service {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'Locks';
  /** Undefined until the code is loaded. */
  loaded: SpaceAccess | undefined;
  erasure: Erasure | undefined;
  readers: Readers | undefined;
  readonly check: AccessCheck;
  /** Fetches what waits in the mailbox, before a key rotation. */
  catchUp: (() => Promise<unknown>) | undefined;
  readonly #runtime: SpaceRuntime;
  readonly #options: RuntimeOptions;
  readonly #subscribers = new Listeners();
  #isOnline = false;
  /** Settles once all events so far have been handed to the loaded code. */
  #handedOver: Promise<unknown> | undefined;
  /** Events that arrived while the code failed to load, in order. They concern the next replica too. */
  readonly #missed: ((access: SpaceAccess) => void)[] = [];
  #state: LockState | undefined;
  /** What `#state` was derived from: the state of `loaded`, or the number of logs. */
  #input: LockState | number | undefined;

  /** `chunk` is needed if the device has a keyring. */
  constructor(runtime: SpaceRuntime, chunk: AccessChunk | undefined, options: RuntimeOptions) {
    this.#runtime = runtime;
    this.#options = options;
    this.check = new AccessCheck(runtime, () => this.#subscribers.notify());
    runtime.platform.network.mesh.subscribe(event => {
      if (event.type === 'joining') this.check.joining(event.server);
      if (event.type === 'met' && event.isMet) void this.check.run();
      if (event.type === 'signaling' && event.state === 'unreachable') this.check.forget();
    });
    if (chunk !== undefined) this.#create(chunk);
  }

  async load(): Promise<SpaceAccess> {
    return this.loaded ?? this.#create(await this.#runtime.platform.load.access());
  }
  #create({
    SpaceAccess: SpaceAccessClass,
    Erasure,
    Readers,
    enterOldRoom,
    loadMover,
  }: AccessChunk): SpaceAccess {
    if (this.loaded !== undefined) return this.loaded;
    const runtime = this.#runtime;
    const { driver, platform, credentials } = runtime;
    const notifyAll = (): void => {
      this.#subscribers.notify();
    };
    const access = (this.loaded = new SpaceAccessClass(credentials, {
      driver,
      platform,
      jobs: () => runtime.jobs,
      // A room drops what its handler throws.
      enterOldRoom: (keys, servers, events) =>
        enterOldRoom(keys, servers, {
          ...events,
          note: (from, text) => void runtime.jobs.attempt('reading a note', () => events.note(from, text)),
        }),
      trustsLinks: this.#options.trustsLinks === true,
      catchUp: () => this.catchUp?.(),
      readingLinkMade: () => this.readers?.linkMade(),
      reopen: isSameKey => runtime.reopen('key-changed', isSameKey),
    }));
    this.erasure = new Erasure(runtime, access, loadMover);
    this.readers = new Readers(runtime, access, loadMover);
    access.subscribe(notifyAll);
    if (driver.isClosed) access.close();
    else access.setOnline(this.#isOnline);
    notifyAll();
    return access;
  }

  // ── For screens and programs ──────────────────────────────────────────────────────────────────────────────

  /** A later access list omits this device. */
  get isRemoved(): boolean {
    return this.loaded?.state.leftOut !== undefined;
  }
  /** For `Persons`: the statements that count although a signer was removed. */
  get storedPersons(): ReadonlySet<string> | undefined {
    return this.loaded?.terms.storedPersons;
  }

  get state(): LockState {
    const input = this.loaded?.state ?? this.#runtime.replica.clock.size;
    if (this.#state !== undefined && input === this.#input) return this.#state;
    this.#input = input;
    const state = typeof input === 'number' ? this.#unrestrictedState() : input;
    if (this.#state === undefined || JSON.stringify(state) !== JSON.stringify(this.#state))
      this.#state = state;
    return this.#state;
  }
  #unrestrictedState(): LockState {
    const { replica, credentials, platform } = this.#runtime;
    const founder =
      credentials.secret && founderBySecret(replica, credentials.secret, platform.device.deviceKey);
    return {
      role: 'writer',
      isFounder: founder === replica.deviceId,
      founder,
      lock: undefined,
      links: [],
      leftOut: undefined,
      leftBehind: undefined,
      removed: [],
      hasEditLink: true,
      offer: undefined,
      isInvited: false,
      isMoving: false,
    };
  }
  subscribe(notify: () => void): () => void {
    return this.#subscribers.subscribe(notify);
  }

  link(kind: 'edit' | 'read'): string | undefined {
    if (!['edit', 'read'].includes(kind))
      throw new TypeError(`locks.link() takes 'edit' or 'read'; got ${kind}`);
    if (this.loaded !== undefined) return this.loaded.link(kind);
    const { credentials, platform } = this.#runtime;
    const { secret } = credentials;
    return kind === 'edit' ? secret && platform.network.linkOf(encodeLinkFragment(secret)) : undefined;
  }
  /** A link that gives this device's own rights. Empty while there is none. */
  shareLink(): string {
    return this.link(this.#runtime.replica.isReader ? 'read' : 'edit') ?? '';
  }
  async candidates(): ReturnType<Locks['candidates']> {
    return (await this.load()).candidates();
  }
  async lock(lock: NewLock): ReturnType<Locks['lock']> {
    checkKnown('locks.lock()', lock, lockOptions);
    checkLength('name', lock.name, nameLengthMax);
    return (await this.load()).lock(lock);
  }
  async addAdmin(deviceId: Parameters<Locks['addAdmin']>[0]): Promise<boolean> {
    return (await this.load()).addAdmin(deviceId);
  }
  async eraseHistory(name: string): ReturnType<Locks['eraseHistory']> {
    checkLength('name', name, nameLengthMax);
    await this.load();
    return (this.erasure as Erasure).erase(name);
  }
  answer(goesAlong: boolean): void {
    this.loaded?.answer(goesAlong);
  }
  goOnSeparately(): void {
    this.loaded?.goOnSeparately();
  }

  // ── For the runtime and other services ────────────────────────────────────────────────────────────────────

  /**
   * Once it resolves, `loaded` knows every access list that this replica has received or another tab has
   * stored.
   */
  async current(): Promise<void> {
    await this.#handedOver;
    await this.reread();
  }
  /** As `SpaceAccess.settled`. It waits for no server. */
  async settled(): Promise<void> {
    await this.current();
    await this.loaded?.settled();
  }
  /**
   * Rejects on a device that knows it was removed: absent members must not build on its edits (LOCK22). Another tab
   * of this device has the same disk, so its link does not wait for the mailbox's access lists.
   */
  async signHandshake(message: Uint8Array, theirKey?: Uint8Array): Promise<Uint8Array> {
    if (theirKey === undefined || !equalBytes(theirKey, this.#runtime.platform.device.deviceKey))
      await this.check.run();
    await this.settled();
    if (this.loaded?.isShutOut === true) throw new Error('this device was removed from the space');
    if (this.loaded?.isPaused === true) throw new Error('an admin’s offer has to be answered first');
    return this.#runtime.platform.device.sign(message);
  }
  tick(): void {
    if (this.#missed.length > 0)
      this.#runtime.jobs.poll('loading the code for locks', async () => {
        const access = await this.load();
        for (const event of this.#missed.splice(0)) event(access);
      });
    this.loaded?.tick();
    this.erasure?.tick();
    this.readers?.tick();
  }
  async finish(): Promise<void> {
    await this.readers?.hurry();
  }
  /** As `SpaceAccess.reread`. Another tab may have stored the first keyring. */
  async reread(): Promise<void> {
    if (this.loaded === undefined && (await this.#runtime.platform.disk.readKeyring()) === undefined) return;
    const access = await this.load().catch((error: unknown) => {
      this.#failedToLoad(error, () => this.#rereadInBackground());
      throw error;
    });
    await access.reread();
  }

  onEffect(effect: Shown): void {
    if (effect.type === 'lock-came' || effect.type === 'access-changed')
      this.#handOver(access => access.onEffect(effect));
  }
  onNote(from: string, text: string): void {
    this.#handOver(access => access.noteCame(from, text));
  }
  onHostEvent(event: HostEvent): void {
    if (event === 'keyring') this.#rereadInBackground();
  }
  /** A failure needs no retry: the keyring is read again before each link and each upload. */
  #rereadInBackground(): void {
    void this.#runtime.jobs.attempt('reading the keyring', () => this.reread());
  }
  #handOver(event: (access: SpaceAccess) => void): void {
    this.#handedOver = this.#runtime.jobs.attempt('reading a lock', () =>
      this.load().then(event, (error: unknown) => this.#failedToLoad(error, event)),
    );
  }
  #failedToLoad(error: unknown, event: (access: SpaceAccess) => void): void {
    const runtime = this.#runtime;
    if (this.#options.retriesAccess === true) this.#missed.push(event);
    else {
      // The key may be an old one by now.
      runtime.platform.network.mesh.leave();
      runtime.requireReopen(error);
    }
  }

  /** The driver has a new replica, which has not started yet. */
  resume(): void {
    this.erasure?.resume();
    this.readers?.resume();
    this.check.restart();
    this.loaded?.resume(this.#runtime.credentials);
  }
  setOnline(online: boolean): void {
    if (!online) this.check.forget();
    this.#isOnline = online;
    this.loaded?.setOnline(online);
  }
  close(): void {
    this.loaded?.close();
  }
}
