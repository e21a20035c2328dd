/**
 * Access control for an open space, in a tab and in Node. It receives access lists, stores the keyring,
 * decrypts the new key and has the space reopened. `sync/access/succession.ts` decides which list to follow,
 * and `replica/access/gate.ts` which batches count.
 *
 * To **follow** a list is to switch to its key. Lists form chains, each identified by its first list, the
 * **root**. A new root that the founder has not signed is an **offer**, which the user accepts or declines.
 */
import { toBase64Url, toHex } from '../../base/bytes.ts';
import { isReplaced, type Keyring } from '../../base/keyring.ts';
import { Listeners } from '../../base/listeners.ts';
import { generateLinkSeed, encodeLinkFragment, readingSecretOf } from '../../base/space-keys.ts';
import type { EarlierKey } from '../../services/mailbox/handover.ts';
import type { ReplicaDriver, Shown } from '../../replica/replica-driver.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { accessOf, idsOf, rootOf, type Root, chainOf } from '../../sync/access/access.ts';
import { ReceivedRecords, newsOf } from '../../sync/access/received.ts';
import {
  bytesIn,
  emptyKeyring,
  newsIn,
  recordsIn,
  withDeclined,
  withMove,
  withNews,
  withoutInvitation,
  withRecords,
} from '../../sync/access/keyring.ts';
import { linkKeyOf } from '../../sync/access/key-rotation.ts';
import {
  encodeRecord,
  accessKeyBytes,
  type AccessRecord,
  type Receipt,
  type Evidence,
  type AccessList,
} from '../../sync/access/records.ts';
import {
  acceptancesOf,
  firstOf,
  leftBehindOf,
  moveOf,
  successionOf,
  type Holder,
  type LeftBehind,
  type Succession,
  type AccessTransition,
  declinedOf,
  ownLineOf,
} from '../../sync/access/succession.ts';
import { PointerHosts } from '../recovery/pointer-hosts.ts';
import type { Platform } from '../runtime/platform.ts';
import { until } from '../until.ts';
import { rootsByAdmins } from './admin-offers.ts';
import { readCandidates } from './candidates.ts';
import { founderOf, deviceOf, accessStateOf, offerOf, signedOf } from './access-state.ts';
import type { Candidate, Locks, LockState, NewLock } from './api.ts';
import { OldRooms, type EnterOldRoom } from './old-rooms.ts';
import { ciphers, type SpaceCredentials } from './opening.ts';
import { lineageIn } from './rotation-context.ts';
import { Admins } from './admins.ts';
import { Codes } from '../recovery/codes.ts';
import { earlierKeysOf } from './earlier-keys.ts';
import { reportsIn } from './removal.ts';
import { mergedWith, predatesErasure, readmits, successionWithoutRivals } from './rivals.ts';
import { signAccessList, type Merged } from './sign-access-list.ts';
import type { DeviceId } from '../../base/ids.ts';
import { Statements } from './statements.ts';
import { KnownTerms } from './terms.ts';
import type { Jobs } from '../runtime/jobs.ts';
import { hasGoneOnAlone, splitOf } from './split.ts';

/** A device has no links until its new key is stored, so a full disk is retried without backoff. */
const storeKeyAgainMs = 2000;

export interface AccessHost {
  readonly driver: ReplicaDriver;
  readonly platform: Platform;
  /** The jobs of the driver's current replica. */
  readonly jobs: () => Jobs;
  readonly enterOldRoom: EnterOldRoom;
  /** Called once the device has a new key, its links have ended and every edit is stored. `isSameKey`: only a reader's floor is new. */
  readonly reopen: (isSameKey: boolean) => void;
  /** Fetches what waits in the space's mailbox. */
  readonly catchUp?: () => Promise<unknown> | undefined;
  readonly readingLinkMade?: () => void;
  /** There is no user to ask: a link that the device was given is followed to any root. */
  readonly trustsLinks?: boolean;
}

/** The signer's links stay up for this long, so that the access list is sent on them. */
const pushedWithinMs = 300;

export class SpaceAccess implements Omit<Locks, 'eraseHistory'> {
  readonly admins: Admins;
  readonly codes: Codes;
  readonly pointerHosts: PointerHosts;
  readonly statements: Statements;
  readonly terms: KnownTerms;
  readonly #host: AccessHost;
  readonly ciphers: typeof ciphers;
  readonly #rooms: OldRooms;
  readonly #received: ReceivedRecords;
  readonly #subscribers = new Listeners();
  #held: SpaceCredentials;
  #keyring: Keyring;
  #next: Succession = { line: [] };
  #leftBehind: LeftBehind | undefined;
  #split: AccessList | undefined;
  #adminRoots: ReadonlySet<Root> = new Set();
  /** The offer that could still be accepted (LOCK39). */
  #declined: AccessTransition | undefined;
  #acceptances: readonly Receipt[] = [];
  #state: LockState | undefined;
  /** What `#state` was derived from. A new device shows as a new log. */
  #inputs: readonly unknown[] = [];
  #hasWrittenLink = false;
  #isMoving = false;
  #isMerging = false;
  #greeted = new Set<string>();
  #isClosed = false;

  /** `held`: the credentials with which the driver's replica was opened. */
  constructor(held: SpaceCredentials, host: AccessHost, using = ciphers) {
    this.ciphers = using;
    const { network } = host.platform;
    this.#host = host;
    this.#held = held;
    this.#keyring = held.keyring ?? emptyKeyring;
    this.#received = new ReceivedRecords(this.ciphers, held.spaceId);
    this.#rooms = new OldRooms({
      system: host.platform,
      enter: host.enterOldRoom,
      servers: network.servers,
      chain: () => this.#next.line,
      acceptances: () => this.#evidence,
      hasReceived: id => this.#received.has(id),
      receive: records => this.receive(records),
      send: (to, text) => network.mesh.sendNote(to, text),
    });
    const context = {
      ...host,
      spaceId: held.spaceId,
      ciphers: using,
      firstSecret: held.secret,
      chain: () => this.#next.line,
    };
    this.admins = new Admins(context);
    this.statements = new Statements(this.admins);
    this.terms = new KnownTerms(context, this.statements);
    this.codes = new Codes(context, this);
    this.pointerHosts = new PointerHosts(context, this.codes);
    this.resume(held);
  }

  /** The driver has a replica that was opened with `held`. */
  resume(held: SpaceCredentials): void {
    this.#held = held;
    this.#keyring = held.keyring ?? emptyKeyring;
    this.#isMoving = this.#hasWrittenLink = false;
    for (const record of recordsIn(nobleCrypto, held.spaceId, this.#keyring))
      if (record.type === 'lock') this.#received.add(record);
    for (const record of newsIn(nobleCrypto, held.spaceId, this.#keyring)) this.#received.add(record);
    this.terms.receive(this.#keyring.news?.map(bytesIn) ?? [], this.#received.accessLists);
    this.#accessChanged();
  }

  // ── What screens and programs do ──────────────────────────────────────────────────────────────────────────

  get state(): LockState {
    const { replica } = this.#host.driver;
    // Screens ask at every render, and the answer costs a hash for each device.
    const inputs = [
      replica.gate?.access,
      replica.clock.size,
      replica.verification.type,
      this.#keyring,
      this.#next,
      this.#isMoving,
      this.#hasWrittenLink,
      this.admins.all,
      this.statements.count,
    ];
    if (this.#state !== undefined && inputs.every((input, at) => input === this.#inputs[at]))
      return this.#state;
    this.#inputs = inputs;
    const describe = (transition: AccessTransition) =>
      offerOf(transition, this.#holder, this.terms, this.statements);
    const offer = this.#next.offer && describe(this.#next.offer);
    const own = {
      isMoving: this.#isMoving,
      hasEditLink: this.#hasEditLink(),
      leftBehind: this.#leftBehind,
      offer,
    };
    const reportedLost = reportsIn(this);
    const replacedCodes = [...new Set(this.codes.exposed().map(({ device }) => deviceOf(device)))];
    const admins = [...this.admins.all.keys()].filter(key => !this.codes.isCode(key)).map(deviceOf);
    const state = {
      ...accessStateOf(replica, this.#holder, this.#next, own),
      ...(admins.length > 1 && { admins }),
      ...(this.#declined && {
        declined: { ...describe(this.#declined), canAccept: this.#canAccept(this.#declined) },
      }),
      ...(reportedLost.length > 0 && { reportedLost }),
      ...(replacedCodes.length > 0 && { replacedCodes }),
      ...(this.#split && { split: signedOf(this.#split) }),
    };
    if (this.#state === undefined || JSON.stringify(state) !== JSON.stringify(this.#state))
      this.#state = state;
    return this.#state;
  }
  /** As in `state`, which itself depends on it through the codes. */
  get founder(): DeviceId | undefined {
    return founderOf(this.#host.driver.replica, this.#holder, this.#next);
  }
  subscribe(notify: () => void): () => void {
    return this.#subscribers.subscribe(notify);
  }

  link(kind: 'edit' | 'read'): string | undefined {
    const { driver } = this.#host;
    const { linkOf } = this.#host.platform.network;
    const held = this.#held;
    const { gate } = driver.replica;
    const key = held.keyring?.key;
    if (gate === undefined || key === undefined)
      return kind === 'edit' ? held.secret && linkOf(encodeLinkFragment(held.secret)) : undefined;
    if (gate.access.accessLists.length > 1 || (kind === 'edit' && gate.isReader)) return undefined;
    // A device that is not admitted yet passes on the link by which it joined.
    const seedOf = () =>
      this.state.role === 'writer' ? this.#ownSeed() : bytesIn(key.seed ?? this.#keyring.ownSeed ?? '');
    const seed = kind === 'edit' ? seedOf() : undefined;
    const secret = kind === 'edit' ? bytesIn(key.secret) : readingSecretOf(nobleCrypto, bytesIn(key.secret));
    if (kind === 'read' && !gate.isReader) {
      // Under an access list of a version up to 1.5, it would open the whole history.
      if (!gate.hidesPast) return undefined;
      if (!this.givesReadingLink) this.#change(keyring => ({ ...keyring, givesReadingLink: true }));
      this.#host.readingLinkMade?.();
    }
    return linkOf(encodeLinkFragment(secret, { spaceId: held.spaceId, seed, generation: gate.generation }));
  }
  get givesReadingLink(): boolean {
    return this.#keyring.givesReadingLink === true;
  }
  /** No reading link that was given out here opens deleted content any more. */
  pastClosed(): void {
    this.#change(({ givesReadingLink: _, ...keyring }) => keyring);
    this.#notify();
  }
  #hasEditLink(): boolean {
    const { gate } = this.#host.driver.replica;
    if (gate === undefined || this.#hasWrittenLink) return true;
    if (!gate.access.writers.has(this.#holder.device)) return !gate.isReader;
    const { ownSeed } = this.#keyring;
    return ownSeed !== undefined && gate.access.links.has(linkKeyOf(this.ciphers, bytesIn(ownSeed)));
  }
  /** The seed of this device's editing link. The first call makes the link. */
  #ownSeed(): Uint8Array {
    const ownSeed =
      this.#keyring.ownSeed ??
      toBase64Url(generateLinkSeed(() => this.#host.platform.randomBytes(accessKeyBytes)));
    if (ownSeed !== this.#keyring.ownSeed) this.#change(keyring => ({ ownSeed, ...keyring }));
    const { driver } = this.#host;
    const { accessLists = [], links } = driver.replica.gate?.access ?? {};
    const link = linkKeyOf(this.ciphers, bytesIn(ownSeed));
    if (links?.has(link) === false && !this.#hasWrittenLink)
      driver.record(
        encodeRecord({ type: 'link', signer: this.#holder.device, under: idsOf(accessLists), link }),
      );
    this.#hasWrittenLink = true;
    return bytesIn(ownSeed);
  }

  async candidates(): Promise<Candidate[]> {
    await this.#host.catchUp?.();
    const candidates = await readCandidates(this.#host.driver, this.#held.spaceId, () => this.state.links);
    // A copy that continues without the latest access list must not bring back the devices which that list
    // removed.
    return candidates.filter(({ deviceId }) => this.isListedLater(deviceId));
  }

  /** False if the access list that omits this device omits that one too. */
  isListedLater(deviceId: DeviceId): boolean {
    return this.#next.leftOut?.devices.some(({ deviceKey }) => deviceOf(deviceKey) === deviceId) !== false;
  }

  async lock(wanted: NewLock, merged?: Merged, erases = false): ReturnType<Locks['lock']> {
    const held = this.#held;
    const hasMoved = (): boolean => this.#isMoving || this.#isClosed || this.#held !== held;
    await this.#host.catchUp?.();
    const refusal = hasMoved()
      ? 'moving'
      : await signAccessList(this, { ...wanted, held, hasMoved, merged, erases });
    if (refusal === 'unconfirmed') return { ok: false, reason: 'moving', isSigned: true };
    return refusal === undefined ? { ok: true } : { ok: false, reason: refusal };
  }

  async addAdmin(deviceId: DeviceId): Promise<boolean> {
    const { replica } = this.#host.driver;
    const log = [...replica.clock.keys()].find(one => replica.deviceOf(one) === deviceId);
    const key = log && replica.keyOf(log);
    const isAdded =
      key !== undefined && replica.gate?.mayWrite(key) !== false && (await this.admins.grant(toHex(key)));
    this.#notify();
    return isAdded;
  }

  answer(goesAlong: boolean): void {
    const offer = this.#next.offer ?? (goesAlong ? this.#declined : undefined);
    if (offer === undefined || (offer === this.#declined && !this.#canAccept(offer))) return;
    if (goesAlong) this.#startFollowing(offer);
    else this.#change(keyring => withDeclined(keyring, rootOf(firstOf(offer.line))));
    this.#decide();
  }

  /** Only an admin can merge a root that lists a removed device (LOCK27). */
  #canAccept(transition: AccessTransition): boolean {
    return this.admins.isOwn || !readmits(this.#host.driver.replica, this.#holder, transition);
  }

  goOnSeparately(): void {
    const chain = this.#leftBehind?.line;
    if (chain === undefined) return;
    this.#change(keyring => withDeclined(keyring, rootOf(firstOf(chain))));
    this.#decide();
  }

  // ── Inputs from the space ─────────────────────────────────────────────────────────────────────────────────

  /** The bytes are untrusted. */
  receive(records: readonly Uint8Array[]): void {
    const isKnown = (signer: string): boolean =>
      this.#host.driver.replica.status().devices.some(({ deviceId }) => deviceId === deviceOf(signer));
    const isNew = this.#received.receive(records, isKnown);
    if (this.terms.receive(records, this.#received.accessLists) || isNew) this.#decide();
  }
  /** Handles the effects that concern access lists, and ignores the others. */
  onEffect(effect: Shown): void {
    if (effect.type === 'lock-came') this.receive([effect.bytes]);
    else if (effect.type === 'access-changed') this.#accessChanged();
  }
  #accessChanged(): void {
    const { gate } = this.#host.driver.replica;
    for (const record of gate?.records ?? []) if (record.type === 'lock') this.#received.add(record);
    this.#decide();
  }
  noteCame(from: string, text: string): void {
    this.#rooms.noteCame(from, text);
  }
  /**
   * A link's handshake waits for this. A device that returns to an old room is greeted sooner than a link
   * comes up, so it receives the access list before it sends anything to a removed device. If nobody greets
   * it, another of its tabs may still have followed an access list.
   */
  async settled(): Promise<void> {
    const waits = (): boolean => (this.#rooms.isInDoubt || this.#isMoving) && this.#isOpen();
    do {
      await until(this.#host.driver, () => !waits());
      await this.reread();
    } while (waits());
  }
  /** Loads what other tabs of the device have stored: a new key, an access list, an answer, a link. */
  async reread(): Promise<void> {
    const held = this.#held;
    const stored = await this.#host.platform.disk.readKeyring();
    if (stored === undefined || held !== this.#held || this.#isMoving || this.#isClosed) return;
    if (isReplaced(stored, this.#secret)) {
      void this.#host.jobs().attempt('leaving an old key', () => this.#leave());
      return;
    }
    const { records, declined, ownSeed = stored.ownSeed } = this.#keyring;
    const answered = stored.declined.filter(root => !declined.includes(root));
    if (answered.length > 0 || ownSeed !== this.#keyring.ownSeed) {
      this.#keyring = { ...answered.reduce(withDeclined, this.#keyring), ...(ownSeed && { ownSeed }) };
      this.#decide();
    }
    const known = new Set(records);
    this.receive([...stored.records, ...(stored.news ?? [])].filter(text => !known.has(text)).map(bytesIn));
  }
  /**
   * False once any tab of the device has an access list that replaces this key or omits the device, and while
   * it is paused.
   */
  async isKeyCurrent(): Promise<boolean> {
    await this.reread();
    return !this.#isMoving && this.#next.leftOut === undefined && !this.isPaused;
  }
  /** The founder's access list omits this device. */
  get isShutOut(): boolean {
    return this.#next.leftOut !== undefined;
  }
  /** An admin's offer is open (LOCK37). */
  get isPaused(): boolean {
    return this.#next.isPaused === true;
  }

  tick(): void {
    this.#unlinkIfCutOff();
    this.pointerHosts.tick();
    this.codes.tick();
    // A link that was given out before history was erased has no record that counts.
    if (this.#keyring.generation && this.#keyring.ownSeed && !this.state.hasEditLink && !this.#isMoving)
      this.link('edit');
  }
  /** A removed or paused device ends its links, and passes the access list on to everybody in the room. */
  #unlinkIfCutOff(): void {
    if (!this.isShutOut && !this.isPaused) return;
    const { platform, driver } = this.#host;
    const { mesh } = platform.network;
    for (const session of mesh.present) {
      if (this.#greeted.has(session)) continue;
      if (this.isPaused) this.#rooms.notifyOwnRoom(session, this.#withTerms(this.#offered));
      else this.#rooms.greetInOwnRoom(session);
    }
    this.#greeted = new Set(mesh.present);
    for (const { linkId } of [...driver.replica.links]) mesh.drop(linkId, 'removed');
  }
  #pauseChanged(): void {
    const { platform, driver } = this.#host;
    this.#greeted.clear();
    if (!this.#isOpen() || this.#isMoving) return;
    this.#unlinkIfCutOff();
    if (this.isPaused || !driver.replica.isOnline) return;
    // Peers that were refused dial less and less often. They dial at once for somebody who enters the room.
    platform.network.mesh.setOnline(false);
    platform.network.mesh.setOnline(true);
  }

  earlierKeys(): EarlierKey[] {
    const keys = earlierKeysOf(this.admins.context, this.#keyring, this.state.lock, this.#evidence);
    return hasGoneOnAlone(this.#holder, this.#next.line)
      ? keys.map(key => ({ ...key, mayHaveRivals: true }))
      : keys;
  }
  answerNearby(offer: string): Promise<string | undefined> {
    return this.#rooms.answerNearby(offer);
  }
  setOnline(online: boolean): void {
    this.#rooms.setOnline(online);
  }
  close(): void {
    this.#isClosed = true;
    this.pointerHosts.close();
    this.#rooms.close();
  }

  // ── Deciding and following ────────────────────────────────────────────────────────────────────────────────

  get #holder(): Holder {
    const { platform, driver } = this.#host;
    const [{ gate }, { admissions }] = [driver.replica, this.#received];
    const access =
      gate && admissions.length > 0
        ? accessOf([...gate.records, ...admissions], gate.access.accessLists)
        : gate?.access;
    return {
      crypto: nobleCrypto,
      device: toHex(platform.device.deviceKey),
      firstSecret: this.#held.secret,
      keyring: this.#keyring,
      writers: access?.writers,
      adminRoots: this.#adminRoots,
    };
  }
  /** What a device under another root needs to validate our access lists. */
  get #evidence(): Evidence[] {
    const lineage = lineageIn(this.#host.driver.replica, this.#held.spaceId);
    return [...this.terms.evidenceFor(this.#next.line), ...this.#acceptances, ...this.#withTerms(lineage)];
  }

  #withTerms(records: readonly AccessRecord[]): Evidence[] {
    return [...records, ...this.terms.evidenceFor(records)];
  }

  /** An admin's open or declined offer, with the access lists that show that its signer is an admin. */
  get #offered(): AccessList[] {
    if (!this.isPaused && this.#declined === undefined) return [];
    const others = [...this.#adminRoots].flatMap(root => chainOf(this.#received.accessLists, root));
    return [...new Set([...this.#next.line, ...others, ...(this.#declined?.line ?? [])])];
  }
  #isOpen(): boolean {
    return !this.#isClosed && !this.#host.driver.isClosed;
  }

  #decide(): void {
    if (this.#isMoving || this.#isClosed) return;
    const { driver, trustsLinks } = this.#host;
    this.#storeRecords();
    const { accessLists, receipts } = this.#received;
    const wasPaused = this.isPaused;
    this.#adminRoots = rootsByAdmins(
      this.admins,
      this.terms,
      accessLists,
      ownLineOf(this.#holder, accessLists),
      this.#keyring.under ?? [],
    );
    this.#declined = declinedOf(this.#holder, accessLists);
    const next = (this.#next = this.admins.isOwn
      ? successionOf(this.#holder, accessLists)
      : successionWithoutRivals(driver.replica, this.#holder, accessLists));
    const leftBehind = (this.#leftBehind = leftBehindOf(this.#holder, accessLists, receipts));
    this.#split = splitOf(driver.replica, this.#held.spaceId, this.#holder, next.line, accessLists);
    const needed = [...new Set([...newsOf(next, leftBehind), ...this.#offered].concat(this.#split ?? []))];
    const news = this.#withTerms(needed);
    this.#received.trim([...next.line, ...needed]);
    if (this.isPaused !== wasPaused) queueMicrotask(() => this.#pauseChanged());
    // Deferred until after the replica's current step.
    queueMicrotask(() => driver.pauseRaftGroup(this.#leftBehind?.acceptance !== undefined));
    if (next.isInvitationOld === true) this.#change(withoutInvitation);
    const isTrusted =
      next.offer !== undefined &&
      !predatesErasure(driver.replica, next.offer) &&
      (next.offer.isByLink === true || this.isPaused);
    const transition = next.follow ?? (trustsLinks === true && isTrusted ? next.offer : undefined);
    const { gate, batchLog } = driver.replica;
    if (transition !== undefined) this.#startFollowing(transition);
    else if (batchLog.floor !== undefined && batchLog.floor !== gate?.floor) this.#startAtNewFloor();
    else {
      this.#storeRecords();
      if (withNews(this.#keyring, news) !== this.#keyring) this.#change(keyring => withNews(keyring, news));
      this.#updateOldRooms();
      // A joiner with an old link reaches no member, and learns here which access list its key belongs to.
      if (driver.replica.gate?.access.accessLists.length === 0)
        queueMicrotask(() => driver.ingestRecords(next.line.map(({ batch }) => batch.bytes)));
    }
    this.#notify();
  }

  #updateOldRooms(): void {
    const { keepsLink = false, devices = [] } = this.state.lock ?? {};
    this.#rooms.update(
      this.#keyring,
      keepsLink,
      devices.some(({ hasLock }) => !hasLock),
    );
    const before = this.#acceptances.length;
    const records = this.#host.driver.replica.gate?.records ?? [];
    this.#acceptances = acceptancesOf(this.#holder, this.#next.line, records);
    if (this.#acceptances.length > before) this.#rooms.greetAgain();
  }

  #storeRecords(): void {
    const { gate } = this.#host.driver.replica;
    const [records, under] = [gate?.records ?? this.#next.line, idsOf(gate?.access.accessLists ?? [])];
    const changed = (keyring: Keyring) => withRecords(keyring, this.#secret, under, records);
    const { records: all, under: known } = changed(this.#keyring);
    if (all.length > this.#keyring.records.length || String(known) !== String(this.#keyring.under))
      this.#change(changed);
  }

  /** The secret under which this replica works; undefined without an access list. */
  get #secret(): string | undefined {
    return this.#held.keyring?.key?.secret;
  }

  /** If the disk write fails, the change is lost with this tab, and peers send it again. */
  #change(change: (keyring: Keyring) => Keyring): void {
    const secret = this.#secret;
    const isOurs = (keyring: Keyring) => keyring.key?.secret === secret;
    this.#keyring = change(this.#keyring);
    void this.#host.jobs().attempt('storing the keyring', async () => {
      const stored = await this.#host.platform.disk.updateKeyring((keyring = emptyKeyring) =>
        isOurs(keyring) ? change(keyring) : keyring,
      );
      if (!isOurs(stored)) await this.reread();
    });
  }

  /** A reader's log cannot change where it begins, so it is opened again (READER6). */
  #startAtNewFloor(): void {
    const { gate } = this.#host.driver.replica;
    const withFloor = (keyring = emptyKeyring) => withRecords(keyring, this.#secret, [], gate?.records ?? []);
    void this.#host.jobs().attempt('moving to a new floor', async () => {
      // Deferred until after the replica's current step.
      await Promise.resolve();
      if (!this.#isMoving) await this.#leave(withFloor, true);
    });
  }
  #startFollowing(transition: AccessTransition): void {
    void this.#host.jobs().attempt('following a lock', () => this.#follow(transition));
  }
  async #follow(transition: AccessTransition): Promise<void> {
    if (this.#isMoving) return;
    const { replica } = this.#host.driver;
    if (readmits(replica, this.#holder, transition) || predatesErasure(replica, transition))
      return this.#merge(transition);
    this.#isMoving = true;
    const holder = this.#holder;
    const { clock, device } = this.#host.platform;
    const agreed = await Promise.all(
      transition.accessLists.map(accessList => device.agree(accessList.ephemeral)),
    );
    const move = moveOf(holder, transition, agreed);
    if (move === undefined) {
      // The access list names this device but holds no key for it, which is the same as omitting it.
      this.#isMoving = false;
      this.#next = { line: this.#next.line, leftOut: firstOf(transition.accessLists) };
      this.#notify();
      return;
    }
    if (transition.accessLists.some(({ signer }) => signer === holder.device))
      await this.#pause(pushedWithinMs);
    await this.#leave((keyring = emptyKeyring) =>
      withMove(keyring, move, holder.firstSecret, clock.wallMs()),
    );
  }

  async #merge(transition: AccessTransition): Promise<void> {
    if (this.#isMerging) return;
    this.#isMerging = true;
    try {
      const merged = await mergedWith(this.#host.platform.device, this.#holder, transition);
      if (merged !== undefined)
        await this.lock({ stay: merged.stay.map(deviceOf), name: this.state.lock?.name ?? '' }, merged);
    } finally {
      this.#isMerging = false;
    }
  }

  /** From here on nothing is sent under the old key. What was typed is stored under it first (LOCK10). */
  async #leave(change?: (keyring: Keyring | undefined) => Keyring, isSameKey = false): Promise<void> {
    const { driver, reopen } = this.#host;
    const { disk, network } = this.#host.platform;
    const { replica } = driver;
    this.#isMoving = true;
    this.#notify();
    this.#rooms.close();
    if (this.#isOpen()) driver.leave();
    network.mesh.leave();
    if (replica.isRecovering) driver.step({ type: 'online', online: false });
    if (change)
      await this.#host.jobs().retry('storing a new key', () => disk.updateKeyring(change), storeKeyAgainMs);
    await until(driver, () => replica.status().keeping.type === 'kept');
    if (this.#isOpen()) reopen(isSameKey);
  }

  #pause(ms: number): Promise<void> {
    return new Promise(resolve => void this.#host.platform.after(ms, resolve));
  }

  #notify(): void {
    this.#subscribers.notify();
  }
}
