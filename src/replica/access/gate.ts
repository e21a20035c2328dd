/**
 * The filter in front of the log of a restricted space, one with an access list. It admits a batch if its
 * author may write, or if an admitted batch depends on it. The rest is set aside. So the log, its clock and
 * its Merkle tree hold only admitted batches, and work as they do in a space without an access list. Rules:
 * src/sync/access/SPEC.md.
 *
 * A gate applies the access lists of one key. Under those the set of writers only grows, so no admission is
 * ever revoked. After a key rotation the replica reopens with a new gate.
 *
 * Erasing history begins a new **generation** of logs. A device **moves** to it by writing a **carrier**, a
 * log with its old operations, and deleting the old logs. The carrier of an access list's signer is a
 * **base**.
 */
import { toHex } from '../../base/bytes.ts';
import type { BatchId, ReplicaId, SpaceId } from '../../base/ids.ts';
import type { Key, Keyring } from '../../base/keyring.ts';
import { asideBatchesMax, accessRecordsMax } from '../../base/limits.ts';
import { secretBytes, spaceKeysOf } from '../../base/space-keys.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import {
  decodeBatch,
  recordKinds,
  signedMessage,
  statesSection,
  type Section,
  type Batch,
  type RecordBody,
} from '../../sync/batch.ts';
import {
  generationUnder,
  accessOf,
  idsOf,
  isByAdmin,
  isUnder,
  chainOf,
  rootOf,
  type Access,
  type AccessChain,
} from '../../sync/access/access.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Numbered } from '../../sync/branches.ts';
import { Aside } from '../../sync/access/aside.ts';
import { Floors, type Floor } from '../../sync/access/floor.ts';
import { statesIn } from './floor-states.ts';
import { bytesIn, recordsIn } from '../../sync/access/keyring.ts';
import {
  isKeyOf,
  isReadersSecret,
  keyHashOf,
  linkKeyOf,
  makeEntry,
  olderKeysOf,
  rootIn,
  type Ciphers,
} from '../../sync/access/key-rotation.ts';
import {
  encodeRecord,
  isSigned,
  readRecord,
  type AccessRecord,
  type PublicKey,
} from '../../sync/access/records.ts';
import { countedIncarnation, generationOf, pickedIncarnation } from '../../sync/generation.ts';
import { carriedBy, decodeList, type Carried } from '../../sync/access/carried.ts';

export interface GateConfig extends Ciphers {
  readonly spaceId: SpaceId;
  readonly deviceKey: Uint8Array;
  readonly keyring: Keyring & { readonly key: Key };
}

/** A verified batch, and the peer that sent it; none if it was read from disk. */
export interface Arrival {
  readonly batch: Batch;
  readonly from?: ReplicaId;
}
type Has = (id: BatchId) => boolean;

export class Gate {
  /** This device writes no log. */
  readonly isReader: boolean;
  /** Readers have a secret of their own, and get nothing from below the floor. False for lists up to 1.5. */
  readonly hidesPast: boolean;
  /** This device has the readers' secret, so its log begins at the floor. */
  readonly isAboveFloor: boolean;
  readonly statesIn = statesIn;
  /** Names the key, for what holds only under it. */
  readonly keyHash: Uint8Array;
  /** Batches of earlier generations that the disk has although it has moved. */
  readonly leftovers: Batch[] = [];
  /** A reading link was handed out here, and the floor may have to rise to this clock (READER7). */
  closingAt: ReadonlyVectorClock | undefined;
  readonly #config: GateConfig;
  readonly #device: PublicKey;
  readonly #secret: Uint8Array;
  readonly #seed: string | undefined;
  /** The valid access records (lists, links, entries, receipts), each after those that it depends on. */
  readonly #records = new Map<BatchId, AccessRecord>();
  /** Records of verified batches that are not valid so far. */
  readonly #early = new Map<BatchId, AccessRecord>();
  readonly #authors = new Map<ReplicaId, { readonly deviceKey: Uint8Array; readonly device: PublicKey }>();
  readonly #bases = new Map<BatchId, Batch>();
  /** By access list: the batches that carry it. */
  readonly #carriers = new Map<BatchId, Set<BatchId>>();
  /** By device: the latest generation in which it has a log. */
  readonly #generations = new Map<PublicKey, number>();
  readonly #floors: Floors;
  #generation = 0;
  /** For this many access lists. */
  #olderKeys: { readonly lists: number; readonly keys: readonly Uint8Array[] } | undefined;
  #aside = new Aside<Arrival>();
  #line: AccessChain = [];
  #access: Access = accessOf([], []);

  constructor(config: GateConfig) {
    const { crypto, spaceId, keyring, deviceKey } = config;
    this.#config = config;
    this.#device = toHex(deviceKey);
    this.#secret = bytesIn(keyring.key.secret);
    // A browser that has lost its device keys and kept its keyring comes in by the link that it gave out.
    this.#seed = keyring.key.seed ?? keyring.ownSeed;
    this.keyHash = keyHashOf(crypto, this.#secret);
    for (const record of recordsIn(crypto, spaceId, keyring)) this.#records.set(record.batch.id, record);
    this.#judge();
    this.hidesPast = this.#secret.length > secretBytes;
    this.isAboveFloor = isReadersSecret(this.#secret);
    this.isReader =
      this.isAboveFloor || (this.#seed === undefined && !this.#access.writers.has(this.#device));
    this.#floors = new Floors(crypto);
    for (const record of this.#records.values()) this.#floors.add(record);
  }

  // ── What is known ─────────────────────────────────────────────────────────────────────────────────────────

  /**
   * A new object whenever a record has been added. It has no access lists until those of our key have
   * arrived.
   */
  get access(): Access {
    return this.#access;
  }
  /** The valid records, each after those that it depends on. They include later access lists. */
  get records(): readonly AccessRecord[] {
    return [...this.#records.values()];
  }
  /** Undefined until somebody has made a reading link. */
  get floor(): Floor | undefined {
    return this.hidesPast ? this.#floors.inForce : undefined;
  }
  /** Whether readers must not get this batch (READER2). Their logs cannot fork, so they get no forked one. */
  isWithheld(batch: Numbered, log: Pick<BatchLog, 'forked' | 'clock'>): boolean {
    if (!this.hidesPast) return false;
    const isClosing = batch.sequence < (this.closingAt?.get(batch.replicaId) ?? 0);
    if (isClosing || this.floor?.covers(batch) !== false) return true;
    return log.forked.has(batch.replicaId) || this.isRemoved(batch.replicaId) || this.isSplit(log);
  }
  /** Some of its batches may count. Their proof is then the rest of their pack, which readers must not get (PACK2). */
  isRemoved(replicaId: ReplicaId): boolean {
    const { device = this.#device } = this.#authors.get(replicaId) ?? {};
    return device !== this.#device && !this.#access.writers.has(device);
  }
  /** Floors were made apart. Readers get nothing until a further one covers them (READER8). */
  isSplit({ clock }: Pick<BatchLog, 'clock'>): boolean {
    return this.#floors.isSplitAt(clock);
  }
  mayWrite(deviceKey: Uint8Array): boolean {
    return this.#access.writers.has(toHex(deviceKey));
  }
  /** From a certificate, whether that counts or not. */
  keyOf(replicaId: ReplicaId): Uint8Array | undefined {
    return this.#authors.get(replicaId)?.deviceKey;
  }
  isAside(id: BatchId): boolean {
    return this.#aside.has(id);
  }
  /** Batches that this device wrote while it could, and on which no admitted batch depends. */
  ownAside(): Batch[] {
    return [...this.#aside.items()]
      .map(({ batch }) => batch)
      .filter(({ replicaId }) => this.#authors.get(replicaId)?.device === this.#device);
  }
  /** Whether the disk may hold a batch that does not count between two of one log that do. */
  hasForkAside(countOf: (replicaId: ReplicaId) => number): boolean {
    for (const { batch, from } of this.#aside.items())
      if (from === undefined && batch.sequence < countOf(batch.replicaId)) return true;
    return false;
  }
  /** The storage keys of earlier secrets: they open older files and private replies. */
  olderKeys(): Uint8Array[] {
    if (this.#olderKeys?.lists !== this.#line.length)
      this.#olderKeys = { lists: this.#line.length, keys: this.#findOlderKeys() };
    return [...this.#olderKeys.keys];
  }
  #findOlderKeys(): Uint8Array[] {
    const { crypto, keyring } = this.#config;
    const left = keyring.rooms.map(({ secret }) => bytesIn(secret));
    // The key that two concurrent access lists share opens neither, so the device's earlier secrets are tried
    // too.
    const held = [...left, this.#secret].flatMap(secret =>
      this.#line.flatMap(accessList =>
        isKeyOf(crypto, accessList, secret) ? olderKeysOf(crypto, accessList, secret) : [],
      ),
    );
    return [...held, ...left.map(secret => spaceKeysOf(crypto, secret).storage)];
  }

  // ── Generations (src/space/erasure/SPEC.md) ───────────────────────────────────────────────────────────────

  get generation(): number {
    return this.#generation;
  }
  get #ownGeneration(): number {
    return this.#config.keyring.generation ?? 0;
  }
  get isBehind(): boolean {
    return this.#ownGeneration < this.#generation;
  }
  /** This device has signed an access list of this generation before it had moved there. */
  get owesBase(): boolean {
    return (
      !this.isReader &&
      this.#line.some(
        ({ signer, generation, batch }) =>
          signer === this.#device && generation === this.#generation && this.isErased(batch),
      )
    );
  }
  /** The last batch of each base, whether the log has it yet or not. */
  get bases(): Batch[] {
    return [...this.#bases.values()].filter(batch => generationOf(batch) === this.#generation);
  }
  hasMoved(device: PublicKey): boolean {
    if (device === this.#device) return !this.isBehind;
    return (
      (this.#generations.get(device) ?? 0) >= this.#generation ||
      this.records.some(({ signer, batch }) => signer === device && !this.isErased(batch))
    );
  }
  isErased(batch: Pick<Batch, 'sequence' | 'incarnation'>): boolean {
    return batch.sequence > 0 && generationOf(batch) < this.#generation;
  }
  /** Whether a checkpoint of these logs would cover a batch that the move deletes (ERASE12). */
  hasErased(
    logs: readonly Pick<Batch, 'replicaId' | 'incarnation'>[],
    log: Pick<BatchLog, 'branchesOf'>,
  ): boolean {
    return logs.some(({ replicaId, incarnation }) =>
      this.isErased({
        incarnation,
        sequence:
          Math.max(...log.branchesOf(replicaId).map(({ base, logIndexes }) => base + logIndexes.length)) - 1,
      }),
    );
  }
  /** A certificate outlives its generation: it names the author of old operations, and has a member's keys. */
  isRoot(batch: Batch): boolean {
    return batch.sequence === 0 && generationOf(batch) < this.#generation;
  }
  /** Whether the log has this record, itself or in a carrier. */
  isLogged({ batch }: AccessRecord, log: { has: Has }): boolean {
    return [batch.id, ...(this.#carriers.get(batch.id) ?? [])].some(id => log.has(id));
  }
  carriedIn(batch: Batch, section: Section, log: BatchLog): readonly Carried[] {
    return this.#generation > 0 ? carriedBy(batch, section, log) : [];
  }
  /** The records of names that this batch carries, if their devices have signed them. */
  namesIn(batch: Batch): Batch[] {
    return this.#batchesIn(batch).filter(({ id, body, replicaId, signature }) => {
      const key =
        body.type === 'record' && body.kind === recordKinds.name ? this.keyOf(replicaId) : undefined;
      return key !== undefined && this.#config.curves.verify(key, signedMessage(id), signature);
    });
  }
  #batchesIn(batch: Batch): Batch[] {
    return decodeList('carried', batch)?.flatMap(bytes => this.#decode(bytes) ?? []) ?? [];
  }
  #decode(bytes: Uint8Array): Batch | undefined {
    // A record outlives this call, and its bytes may lie in a frame's buffer.
    const batch = decodeBatch(this.#config.crypto, bytes.slice());
    return batch.ok && batch.value.spaceId === this.#config.spaceId ? batch.value : undefined;
  }
  /** The same incarnation, or the one that stands for it in this device's generation. */
  incarnationOf(incarnation: number): number {
    return generationOf({ incarnation }) < this.#ownGeneration
      ? countedIncarnation(this.#ownGeneration, incarnation)
      : incarnation;
  }
  /** After a fork. `incarnation`: as it would be picked if history had never been erased. */
  pick(incarnation: number): number {
    return this.#ownGeneration === 0 ? incarnation : pickedIncarnation(this.#ownGeneration, incarnation);
  }

  /** The records that this device still has to write: its entry by a link, or its receipt for the key. */
  due(): RecordBody[] {
    if (this.isBehind) return [];
    const { spaceId } = this.#config;
    const { accessLists, writers } = this.#access;
    const signer = this.#device;
    const own = [...this.#records.values(), ...this.#early.values()].filter(one => one.signer === signer);
    if (writers.has(signer)) {
      const hasWritten = own.some(record => record.type !== 'lock' && this.#records.has(record.batch.id));
      const isFounder = accessLists[0]?.signer === signer;
      return hasWritten || isFounder
        ? []
        : [encodeRecord({ type: 'receipt', signer, under: idsOf(accessLists) })];
    }
    if (this.#seed === undefined) return [];
    const seed = bytesIn(this.#seed);
    const link = linkKeyOf(this.#config, seed);
    if (own.some(record => record.type === 'entry' && record.link === link)) return [];
    return [encodeRecord(makeEntry(this.#config, spaceId, signer, seed))];
  }

  // ── What comes ────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Loads the stored batches, and returns the admitted ones. `has` and `authors`: what a snapshot holds
   * already.
   */
  open(
    batches: readonly Batch[],
    has: Has = () => false,
    authors: readonly { readonly replicaId: ReplicaId; readonly deviceKey: Uint8Array }[] = [],
  ): Batch[] {
    this.#aside = new Aside();
    this.leftovers.length = 0;
    for (const { replicaId, deviceKey } of authors) this.certify(replicaId, deviceKey);
    for (const batch of batches) this.setAside(batch);
    const here = new Set(batches.map(({ id }) => id));
    return this.release(id => here.has(id) || has(id)).map(({ batch }) => batch);
  }

  /** A stored batch that the log has not accepted. */
  setAside(batch: Batch): void {
    if (batch.sequence > 0 && generationOf(batch) < this.#ownGeneration) {
      this.leftovers.push(batch);
      return;
    }
    this.note(batch);
    this.#aside.add({ batch });
  }

  /** Returns the batches that are admitted as a result, in causal order. */
  admit(arrival: Arrival, has: Has): readonly Arrival[] {
    const { batch } = arrival;
    if (this.isErased(batch)) return [];
    const { writers } = this.#access;
    const { floor } = this;
    this.note(batch);
    // A mailbox, or a peer that knows only an earlier floor, may still offer it.
    if (this.isAboveFloor && this.floor?.covers(batch)) return [];
    const admitted: Arrival[] = [];
    if (this.counts(batch)) this.#aside.drain(arrival, has, admitted);
    else this.#aside.add(arrival);
    // If a certificate has rotted on the disk, the rest of its log has waited here for its author.
    const isCertified = batch.body.type === 'certificate' && admitted.length > 0;
    if (isCertified || this.#access.writers.size > writers.size || this.floor !== floor)
      this.#admitAll(has, admitted);
    this.#aside.passed(admitted);
    this.#aside.trim();
    return admitted;
  }

  /** Returns the batches that were set aside and can be admitted by now. */
  release(has: Has): readonly Arrival[] {
    const admitted: Arrival[] = [];
    this.#admitAll(has, admitted);
    this.#aside.passed(admitted);
    return admitted;
  }
  #admitAll(has: Has, admitted: Arrival[]): void {
    // A reader gets no certificate from below the floor.
    if (this.isAboveFloor)
      for (const { name, deviceKey } of this.floor?.fields.logs ?? []) this.certify(name, deviceKey);
    for (const arrival of this.#aside.items())
      if (this.counts(arrival.batch)) this.#aside.drain(arrival, has, admitted);
  }

  /** What a device has written itself counts for it, also before its link is known. */
  counts({ id, replicaId }: Pick<Batch, 'id' | 'replicaId'>): boolean {
    if (this.isAboveFloor && this.floor === undefined) return false;
    const device = this.#authors.get(replicaId)?.device ?? '';
    const isOwn = device === this.#device && !this.isReader;
    return isOwn || this.#access.writers.has(device) || this.#aside.isNamed(id);
  }

  /** Learns from a batch whose signature holds: whose log it begins, or what it records. */
  note(batch: Batch): void {
    if (batch.body.type === 'operations') {
      for (const { kind, documentId } of batch.body.sections)
        if (kind === statesSection && (documentId as string) !== batch.replicaId && !this.isErased(batch))
          this.#floors.notePublication(documentId, batch);
      return;
    }
    if (batch.body.type === 'certificate') {
      this.certify(batch.replicaId, batch.body.deviceKey);
      const device = toHex(batch.body.deviceKey);
      if (this.#access.writers.has(device))
        this.#generations.set(device, Math.max(generationOf(batch), this.#generations.get(device) ?? 0));
    }
    if (decodeList('base', batch) !== undefined) this.#bases.set(batch.id, batch);
    trim(this.#bases, accessRecordsMax);
    for (const inner of this.#batchesIn(batch)) {
      if (readRecord(inner) !== undefined) this.note(inner);
      if (this.#records.has(inner.id))
        this.#carriers.set(inner.id, (this.#carriers.get(inner.id) ?? new Set<BatchId>()).add(batch.id));
    }
    const record = this.#records.has(batch.id) ? undefined : readRecord(batch);
    if (record === undefined || this.#add(record)) return;
    this.#early.set(batch.id, record);
    trim(this.#early, accessRecordsMax);
  }

  /**
   * Receives records ahead of their logs, from any peer. Each must follow its dependencies. False if none was
   * new.
   */
  receive(batches: readonly Uint8Array[]): boolean {
    const before = this.#access;
    for (const bytes of batches) {
      const batch = this.#decode(bytes);
      for (const record of batch ? [batch, ...this.#batchesIn(batch)].map(readRecord) : [])
        if (record !== undefined && !this.#records.has(record.batch.id)) this.#add(record);
    }
    return this.#access !== before;
  }

  /** The replica id must have been checked against the key. */
  certify(replicaId: ReplicaId, deviceKey: Uint8Array): void {
    if (this.#authors.has(replicaId)) return;
    const device = toHex(deviceKey);
    // Certificates cost nothing in a restricted space, and a reader could send them without end.
    if (this.#authors.size >= 2 * asideBatchesMax)
      for (const [id, author] of this.#authors)
        if (!this.#access.writers.has(author.device) && author.device !== this.#device)
          this.#authors.delete(id);
    this.#authors.set(replicaId, { deviceKey, device });
  }

  /**
   * False if it is not valid so far. Verification is expensive, so only an otherwise valid record is
   * verified.
   */
  #add(first: AccessRecord): boolean {
    if (!this.#wouldCount(first)) return false;
    for (let record: AccessRecord | undefined = first; record !== undefined;) {
      this.#early.delete(record.batch.id);
      if (isSigned(this.#config.curves, record)) {
        this.#records.set(record.batch.id, record);
        this.#floors.add(record);
        this.#judge();
      }
      record = [...this.#early.values()].find(early => this.#wouldCount(early));
    }
    return true;
  }

  #wouldCount(record: AccessRecord): boolean {
    const { accessLists, writers, links } = this.#access;
    if (record.type === 'lock') {
      if (record.before.length === 0) return rootOf(record) === rootIn(this.#secret);
      const isInLine = (id: BatchId) => this.#records.get(id)?.type === 'lock';
      return isByAdmin(record, this.#line) && record.before.every(isInLine);
    }
    if (this.isErased(record.batch)) return false;
    if (record.type === 'entry') return links.has(record.link);
    return writers.has(record.signer) && isUnder(record.under, accessLists);
  }

  #judge(): void {
    const { crypto, keyring } = this.#config;
    this.#line = chainOf(this.#records.values(), rootIn(this.#secret));
    const accessLists =
      keyring.under?.flatMap(id => this.#line.find(({ batch }) => batch.id === id) ?? []) ??
      this.#line.filter(accessList => isKeyOf(crypto, accessList, this.#secret)).slice(0, 1);
    // One of two concurrent lists alone would let more devices write, and an admission cannot be revoked.
    const isWhole = accessLists.length === (keyring.under?.length ?? 1);
    this.#access = accessOf(this.#records.values(), isWhole ? accessLists : []);
    this.#generation = Math.max(this.#ownGeneration, generationUnder(accessLists));
  }
}

/** Drops the oldest beyond `max`. */
function trim(map: Map<BatchId, unknown>, max: number): void {
  for (const key of map.keys()) {
    if (map.size <= max) return;
    map.delete(key);
  }
}
