/**
 * A replica in a space that may have locks, with a thin model of what `src/space/locks` does around
 * it: it keeps the keyring, sits in old rooms, follows a lock and opens again. Every decision is the
 * production code's. A crash may come between any two steps.
 */
import { fromHex, toBase64Url, toHex } from '../../base/bytes.ts';
import { deviceIdOf, type BatchId, type DocumentId } from '../../base/ids.ts';
import { isReplaced, type Keyring } from '../../base/keyring.ts';
import { spaceKeysOf, type SpaceKeys } from '../../base/space-keys.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import { Gate } from '../../replica/locks/gate.ts';
import type { Shown } from '../../replica/replica-driver.ts';
import { rootOf, type LockChain } from '../../sync/locks/access.ts';
import {
  bytesIn,
  newsIn,
  withNews,
  withDeclined,
  withMove,
  withoutInvitation,
  withRecords,
} from '../../sync/locks/keyring.ts';
import { HeardRecords, newsOf } from '../../sync/locks/heard.ts';
import type { Note } from '../../sync/locks/notes.ts';
import type { Receipt } from '../../sync/locks/records.ts';
import {
  acceptancesOf,
  leftBehindOf,
  type Succession,
  firstOf,
  moveOf,
  successionOf,
  type Holder,
  type LockTransition,
} from '../../sync/locks/succession.ts';
import type { Ending } from '../checker.ts';
import type { Node } from '../node.ts';
import { ReplicaProcess } from '../sync/replica-process.ts';
import type { Booker } from './booker.ts';
import { agreedBy } from './curves.ts';
import { ChangedGate } from './forgeries.ts';
import type { Seat } from './old-rooms.ts';
import type { LocksWorld, Profile } from './world.ts';

/** A page beside the typists', where each word is written once and none is deleted. */
export const marksPage = 'e'.repeat(32) as DocumentId;
const retryMs = 250;

export class Tab extends ReplicaProcess {
  readonly keys: SpaceKeys;
  /** The one that it has opened under. */
  readonly secret: string;
  readonly device: string;
  /** The locks that it has followed: later ones than its gate's, once the keyring says so. */
  under: readonly BatchId[];
  /** It has ended its links, and opens again when everything is kept. */
  isMoving = false;
  /** It was closed for that. */
  hasMoved = false;
  line: LockChain = [];
  /** Set once a known writer has accepted an offer that leaves it out. */
  acceptance: Receipt | undefined;
  /** The locks of its device's keyring when it began to write its latest batch. */
  writesUnder: readonly BatchId[] = [];
  booker: Booker | undefined;
  readonly #world: LocksWorld;
  readonly #profile: Profile;
  readonly #random;
  readonly #heard: HeardRecords;
  /** It gets no event when another tab changes the keyring, as if it had slept through that. */
  readonly #missesEvents: boolean;
  readonly #seats = new Map<string, Seat>();
  /** As it has last read or written it. */
  #keyring: Keyring;
  /** Changes of the keyring that the disk has not answered. */
  #keeping = 0;
  #isAsked = false;
  #acceptances: readonly Receipt[] = [];

  constructor(world: LocksWorld, node: Node, profile: Profile) {
    const { keyring, firstSecret = new Uint8Array() } = profile;
    const { key } = keyring;
    const { ciphers, spaceId } = world;
    const { deviceKey } = node.device.keys;
    const secret = key === undefined ? firstSecret : bytesIn(key.secret);
    const keys = { ...spaceKeysOf(world.crypto, secret), spaceId };
    const isCheat = world.partOf(node.device) === 'cheat';
    const config = key && { ...ciphers, spaceId, deviceKey, keyring: { ...keyring, key } };
    const gate = config && (isCheat ? new ChangedGate(config) : new Gate(config));
    super(world, node, { keys, gate, snapshots: !isCheat });
    this.#world = world;
    this.#profile = profile;
    this.#keyring = keyring;
    this.#random = node.random.split(`tab ${String(node.session)}`);
    this.#heard = new HeardRecords(ciphers, spaceId);
    this.#missesEvents = node.slot > 0;
    this.keys = keys;
    this.secret = toBase64Url(secret);
    this.device = toHex(deviceKey);
    this.under = world.secrets.get(this.secret) ?? [];
    this.session.topic = keys.topic;
  }

  override start(): void {
    super.start();
    this.act(() => this.replica.requestPreview(marksPage));
    const { crypto, spaceId } = this.#world;
    for (const record of newsIn(crypto, spaceId, this.#keyring)) this.#heard.add(record);
    this.#learn(this.#keyring.records.map(bytesIn));
    this.#sit();
    this.booker = this.#world.bookerFor(this);
  }
  override stop(ending: Ending): void {
    super.stop(ending);
    this.#sit();
  }
  override setOnline(online: boolean): void {
    if (!this.isMoving) super.setOnline(online);
  }

  override edit(documentId: DocumentId, changes: readonly TextChange[]): void {
    if (this.replica.isReader) this.act(() => this.replica.edit(documentId, changes));
    else super.edit(documentId, changes);
    if (this.#random.below(4) === 0) this.#mark();
  }
  #mark(): void {
    const { replica } = this;
    if (replica.isReader || replica.isRecovering || !this.#world.isTyping) return;
    const at = replica.text(marksPage).length;
    const mark = `${this.#world.partOf(this.node.device)}${String(this.#world.counts.events)} `;
    super.edit(marksPage, [{ from: at, to: at, insert: mark }]);
  }

  override tick(): void {
    super.tick();
    if (!this.#missesEvents || !this.#world.isTyping) this.#read();
    this.#world.booked(this);
    for (const seat of this.#seats.values()) this.#greet(seat);
    this.#reopen();
  }

  /** Whether its device has another key by now. */
  get isStale(): boolean {
    return isReplaced(this.#profile.keyring, this.replica.gate && this.secret);
  }
  protected override mayLink(): boolean {
    if (this.isStale && !this.isMoving) this.#world.saw('staleAtLink', this.node.device);
    this.#read(); // before a link
    return !this.isMoving;
  }
  protected override beforeOwnCommit(): void {
    if (this.isStale && !this.isMoving) this.#world.saw('staleAtBatch', this.node.device);
    this.writesUnder = this.#world.secrets.get(this.#profile.keyring.key?.secret ?? '') ?? [];
    this.#read(); // before a batch
  }

  protected override shown(effect: Shown): void {
    super.shown(effect);
    if (effect.type === 'lock-came') this.soon(0, () => this.#learn([effect.bytes]));
    if (effect.type === 'access-changed') this.soon(0, () => this.#keepRecords());
    if (effect.type === 'group') this.soon(0, () => this.booker?.told(effect.told));
    if (effect.type === 'document-changed') this.booker?.sheetChanged();
    if (effect.type === 'status-changed' && this.isMoving) this.soon(0, () => this.#reopen());
  }

  // ── The keyring ───────────────────────────────────────────────────────────────────────────────────────────

  /** A tab that ends meanwhile has changed it, or has not. */
  keep(change: (keyring: Keyring) => Keyring, kept?: () => void): void {
    const { disk, epoch, random } = this.node.device;
    this.#keeping++;
    const write = (): void => {
      const isLost = this.node.device.epoch !== epoch || (!this.alive && random.below(2) === 0);
      if (isLost || (disk.failure !== undefined && !this.alive)) return;
      if (disk.failure !== undefined) {
        this.#world.at(this.#world.nowMs + retryMs, write);
        return;
      }
      this.#profile.keyring = change(this.#profile.keyring);
      this.soon(0, () => {
        this.#keeping--;
        kept?.();
        this.#read();
        this.#reopen();
      });
    };
    this.#world.at(this.#world.nowMs + disk.strictMs, write);
  }

  /** Another tab may have changed it. */
  #read(): void {
    const [before, { keyring }] = [this.#keyring, this.#profile];
    if (keyring === before) return;
    this.#keyring = keyring;
    if (keyring.key?.secret !== before.key?.secret || keyring.key?.seed !== before.key?.seed) this.#leave();
    this.#sit();
    this.#learn((keyring.news ?? []).map(bytesIn));
  }

  #keepRecords(): void {
    const { gate } = this.replica;
    if (gate === undefined || gate instanceof ChangedGate) return;
    const [under, { records }] = [gate.access.locks.map(({ batch }) => batch.id), gate];
    this.keep(keyring => withRecords(keyring, this.secret, under, records));
    this.#learn(records.filter(({ type }) => type === 'lock').map(({ batch }) => batch.bytes));
  }

  // ── Locks ─────────────────────────────────────────────────────────────────────────────────────────────────

  #learn(batches: readonly Uint8Array[]): void {
    this.#heard.hear(batches, signer => this.knows(signer));
    this.#decide();
  }

  /** Whether this key is of another device that may write, and whose log is here. */
  knows(deviceKey: string): boolean {
    const id = deviceIdOf(this.#world.crypto, fromHex(deviceKey));
    return this.replica.status().devices.some(({ deviceId }) => deviceId === id);
  }

  get #holder(): Holder {
    const writers = this.replica.gate?.access.writers;
    const { firstSecret } = this.#profile;
    return { crypto: this.#world.crypto, device: this.device, firstSecret, keyring: this.#keyring, writers };
  }

  #decide(isAnswer = false): void {
    if (this.isMoving) return;
    const world = this.#world;
    const next = successionOf(this.#holder, this.#heard.locks);
    const { line, follow, offer, isInvitationOld } = next;
    this.line = line;
    if (follow === undefined) this.#reckonWithOffers(next);
    // A guest with an old link meets no member, and learns here which lock its key belongs to.
    if (this.replica.gate?.access.locks.length === 0)
      this.act(() => this.replica.takeRecords(line.map(({ batch }) => batch.bytes)));
    if (follow !== undefined) this.#follow(follow);
    else if (isInvitationOld === true) this.keep(withoutInvitation);
    else if (offer !== undefined && isAnswer) {
      const first = firstOf(offer.line);
      const goesAlong = !world.isHostile(fromHex(first.signer));
      world.saw(goesAlong ? 'offersTaken' : 'offersDeclined', this.node.device);
      if (goesAlong) this.#follow(offer);
      else this.keep(keyring => withDeclined(keyring, rootOf(first)));
    } else if (offer !== undefined && !this.#isAsked) {
      this.#isAsked = true;
      this.soon(3000 * this.#random.fraction(), () => {
        this.#isAsked = false;
        this.#decide(true);
      });
    }
  }

  #reckonWithOffers(next: Succession): void {
    const world = this.#world;
    const leftBehind = leftBehindOf(this.#holder, this.#heard.locks, this.#heard.receipts);
    const news = newsOf(next, leftBehind);
    if (withNews(this.#keyring, news) !== this.#keyring && this.#keeping === 0)
      this.keep(keyring => withNews(keyring, news));
    if (leftBehind !== undefined)
      world.saw(leftBehind.acceptance ? 'leftBehind' : 'leftByOfferAlone', this.node.device);
    this.acceptance = leftBehind?.acceptance;
    this.act(() => this.replica.pauseGroup(this.acceptance !== undefined));
    const before = this.#acceptances.length;
    this.#acceptances = acceptancesOf(this.#holder, next.line, this.replica.gate?.records ?? []);
    if (this.#acceptances.length > before) for (const seat of this.#seats.values()) seat.seen.clear();
  }

  #follow(way: LockTransition): void {
    const world = this.#world;
    const { clock, keys } = this.node.device;
    const agreed = way.locks.map(({ ephemeral }) => agreedBy(world.crypto, keys.sealingKey, ephemeral));
    const move = moveOf(this.#holder, way, agreed);
    if (move === undefined) return;
    world.moved(this, way, move);
    this.#leave();
    this.keep(
      keyring => withMove(keyring, move, this.#profile.firstSecret, clock.wallMs()),
      () => (this.under = move.under),
    );
  }

  #leave(): void {
    if (this.isMoving) return;
    this.isMoving = true;
    this.act(() => this.replica.leave());
    this.session.close();
    this.#sit();
    // The person has not noticed.
    if (this.#random.below(2) === 0) for (const ms of [0, 1, 10]) this.soon(ms, () => this.#mark());
  }

  #reopen(): void {
    const { replica, node } = this;
    if (!this.alive || !this.isMoving || this.#keeping > 0) return;
    if (replica.isBatching || replica.status().keeping.type !== 'kept') return;
    this.hasMoved = true;
    this.#world.stop(node, 'close');
    this.#world.open(node);
  }

  // ── Old rooms ─────────────────────────────────────────────────────────────────────────────────────────────

  get rooms(): Iterable<string> {
    return this.#seats.keys();
  }

  #sit(): void {
    const { oldRooms } = this.#world;
    const { rooms, invited } = this.#keyring;
    const all = [this.secret, ...[...rooms, ...(invited ? [invited] : [])].map(({ secret }) => secret)];
    const secrets = this.alive && !this.isMoving ? all : [];
    for (const [secret, seat] of this.#seats) {
      if (secrets.includes(secret)) continue;
      oldRooms.leave(seat);
      this.#seats.delete(secret);
    }
    for (const secret of secrets)
      if (!this.#seats.has(secret))
        this.#seats.set(secret, oldRooms.sit(this, secret, secret !== this.secret));
  }

  #greet(seat: Seat): void {
    if (!seat.greets) return;
    const { oldRooms } = this.#world;
    for (const other of oldRooms.look(seat))
      oldRooms.send(seat, other, seat.notes.greeting(other.tab.session.id, this.line));
  }

  /** Sends a note to everybody in its rooms. */
  shout(note: Note): void {
    const { oldRooms } = this.#world;
    for (const seat of this.#seats.values())
      for (const other of oldRooms.beside(seat)) oldRooms.send(seat, other, note);
  }

  hear(seat: Seat, from: Seat, note: Note): void {
    this.#learn(note.locks);
    if (this.isMoving) this.#world.saw('movesByNote', this.node.device);
    for (const answer of this.isMoving
      ? []
      : seat.notes.answers(from.tab.session.id, note, this.line, this.#acceptances))
      this.#world.oldRooms.send(seat, from, answer);
  }

  soon(afterMs: number, run: () => void): void {
    this.#world.at(this.#world.nowMs + afterMs, () => {
      if (!this.alive) return;
      this.node.whenAwake(() => {
        if (this.alive) run();
      });
    });
  }
}
