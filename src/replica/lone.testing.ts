/**
 * One replica alone with the test, which acts as its disk, its signatures and its peers by hand; and an
 * author of batches who keeps the rules until told to break one.
 */
import { assertNever } from '../base/assert.ts';
import { concatBytes, equalBytes, utf8 } from '../base/bytes.ts';
import { Writer } from '../base/codec.ts';
import { firstPageIdOf, replicaIdOf, type BatchId, type DocumentId, type ReplicaId } from '../base/ids.ts';
import { spaceKeysOf } from '../base/space-keys.ts';
import { HybridLogicalClock } from '../clocks/hybrid-logical-clock.ts';
import type { ReadonlyVectorClock } from '../clocks/vector-clock.ts';
import type { Document } from '../crdt/document/document.ts';
import type { TextChange } from '../crdt/text/messages.ts';
import type { LinkId } from '../net/transport.ts';
import { epochMs } from '../sim/device-clock.ts';
import { encryptionKeyOf, type DeviceKeys } from '../sim/node.ts';
import { signatureOf } from '../sim/signer.ts';
import type { BatchKey, CommitResult, ScrubStep, StoredSpace, StoreTransaction } from '../storage/store.ts';
import {
  decodeBatch,
  encodeUnsigned,
  fillSignature,
  signedMessage,
  withSignature,
  type Batch,
  type BatchHeader,
  type Certificate,
  type Operations,
} from '../sync/batch.ts';
import { certificateFor } from '../sync/certificate.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { unbundled } from '../sync/bundle.ts';
import { decodeSyncMessage, encodeSyncMessage, rootBytes, type SyncMessage } from '../sync/messages.ts';
import { SeededRandom } from '../base/random.ts';
import { decodeGossip, encodeGossip, isGossip } from '../membership/codec.ts';
import type { GossipMessage } from '../membership/messages.ts';
import { PeerNetwork } from './peers/peer-network.ts';
import { documentEngine } from './documents/document-engine.ts';
import { Documents } from './documents/documents.ts';
import type { Effect, Input } from './effects.ts';
import { gatherMs } from './disk/write-queue.ts';
import { Replica } from './replica.ts';

/** What a replica holds. Its clock stands still, so stamps only count. */
export function documentsOf(replicaId: ReplicaId): Documents {
  const stamps = new HybridLogicalClock();
  return new Documents(replicaId, documentEngine, {
    stamp: overwritten => stamps.stampOver(overwritten, epochMs),
  });
}

/** The simulated worlds use the same space. */
export const keys = spaceKeysOf(nobleCrypto, new Uint8Array(32).fill(7));
export const page = firstPageIdOf(nobleCrypto, keys.spaceId);

function deviceOf(device: number): DeviceKeys {
  return {
    deviceKey: nobleCrypto.sha256(utf8(`device ${String(device)}`)),
    sealingKey: encryptionKeyOf(nobleCrypto.sha256(utf8(`sealing ${String(device)}`))),
  };
}

const nothing: StoredSpace = {
  batches: [],
  heads: [],
  outbox: [],
  agreement: [],
  snapshot: undefined,
  damaged: [],
};

export class Lone {
  nowMs = 1000;
  readonly replica: Replica;
  readonly sent: { readonly linkId: LinkId; readonly message: SyncMessage }[] = [];
  readonly drops: { readonly linkId: LinkId; readonly reason: string }[] = [];
  readonly dials: LinkId[] = [];
  /** What membership sent. */
  readonly gossip: {
    readonly linkId: LinkId;
    readonly message: GossipMessage;
    readonly bytes: Uint8Array;
  }[] = [];
  /** The changes that an editor would be notified of. */
  readonly told: Extract<Effect, { type: 'text-changed' }>[] = [];
  readonly kept: BatchId[] = [];
  /** The batches of `kept`, as they are in the log. */
  readonly #keptBytes: Uint8Array[] = [];
  commits = 0;
  #beats = 0;
  /** When it last sent a heartbeat. */
  lastBeatMs = 0;
  /** How often it has asked to be opened anew. */
  forkedOwn = 0;
  disk: CommitResult = { ok: true };
  /** Where each scrub was asked to go on from. */
  readonly scrubs: (BatchKey | undefined)[] = [];
  /** What the disk finds; undefined if it does not answer. */
  scrub: (after: BatchKey | undefined, recordsMax: number) => ScrubStep | undefined = () => undefined;
  readonly transactions: StoreTransaction[] = [];
  /** While set, signatures wait here. */
  holdsSignatures = false;
  readonly #heldBack: Input[] = [];
  readonly #deviceKey: Uint8Array;
  readonly #effects: Effect[] = [];
  #busy = false;

  /** `isAlone`: until the test calls `peerNetwork`. */
  constructor({ device = 0, tabIndex = 0, stored = nothing, isAlone = false } = {}) {
    const { deviceKey, sealingKey } = deviceOf(device);
    this.#deviceKey = deviceKey;
    this.replica = new Replica(
      {
        keys,
        replicaId: replicaIdOf(nobleCrypto, deviceKey, keys.spaceId, tabIndex, 0),
        incarnation: 0,
        tabIndex,
        device: { deviceKey, sealingKey },
        crypto: nobleCrypto,
        documents: documentEngine,
        clock: { monotonicMs: () => this.nowMs, wallMs: () => epochMs + this.nowMs },
        random: new SeededRandom('lone'),
        session: '10'.repeat(16),
        traced: true,
      },
      stored,
    );
    if (!isAlone) this.peerNetwork();
    this.#take(this.replica.open({ name: 'Lone', colour: 1 }));
    this.pass(100);
  }

  /** From here on there may be others. */
  peerNetwork(): void {
    this.#take(this.replica.attachNetwork(PeerNetwork));
  }

  /** The first batch of its log, as its disk has it. */
  certificate(): Batch {
    const [bytes] = this.#keptBytes;
    const decoded = bytes && decodeBatch(nobleCrypto, bytes);
    if (decoded?.ok !== true) throw new Error('nothing is kept');
    return decoded.value;
  }
  text(documentId: DocumentId = page): string {
    return this.replica.text(documentId).toString();
  }
  refused(reason: string): number {
    return this.replica.refusals.get(reason);
  }
  edit(changes: readonly TextChange[]): void {
    this.#take(this.replica.edit(page, changes));
  }
  transact(documentId: DocumentId, edits: (document: Document) => void): void {
    this.#take(this.replica.transact(documentId, edits));
  }
  /** Batches come in a file. */
  read(batches: Iterable<Uint8Array>): void {
    this.#take(this.replica.ingest([...batches]));
  }
  /** The rows on its disk. */
  outbox(): string[] {
    const rows = new Set<string>();
    for (const { outbox = [], settled = [] } of this.transactions) {
      for (const { replicaId, sequence } of outbox) rows.add(`${replicaId} ${String(sequence)}`);
      for (const { replicaId, sequence } of settled) rows.delete(`${replicaId} ${String(sequence)}`);
    }
    return [...rows];
  }
  select(place: { documentId: DocumentId; anchor: number; head: number }): void {
    this.#take(this.replica.select(place));
  }
  setAway(away: boolean): void {
    this.#take(this.replica.setAway(away));
  }
  step(input: Input): void {
    this.#take(this.replica.step(input));
  }
  /** Time passes, in ticks of 20 ms. */
  pass(forMs: number): void {
    for (const untilMs = this.nowMs + forMs; this.nowMs < untilMs;) {
      this.nowMs += 20;
      this.step({ type: 'tick' });
    }
  }
  receive(linkId: LinkId, ...messages: readonly SyncMessage[]): void {
    for (const message of messages) this.receiveBytes(linkId, encodeSyncMessage(message));
  }
  receiveBytes(linkId: LinkId, bytes: Uint8Array): void {
    this.step({ type: 'message', linkId, lane: 'data', bytes });
  }
  /** A link comes up and its peer sends its hello. It has nothing for the request in our greeting, which is forgotten. */
  attachNetwork(linkId: LinkId, replicaId: ReplicaId): void {
    this.step({ type: 'link-up', linkId });
    this.receive(linkId, { type: 'hello', replicaId, heard: true, greets: true });
    const asked = this.sent.findLastIndex(sent => sent.linkId === linkId && sent.message.type === 'request');
    if (asked >= 0) {
      this.sent.splice(asked, 1);
      this.receive(linkId, { type: 'end', more: false });
    }
    this.neighbour(linkId);
  }
  /** A peer that has met us asks to be a neighbour, and becomes one. */
  neighbour(linkId: LinkId): void {
    this.receiveBytes(linkId, encodeGossip({ type: 'neighbour', request: 'ask' }));
  }
  /** A heartbeat of the peer, with the hash of its disk. */
  heartbeat(linkId: LinkId, stateHash: Uint8Array, { echo, heldMs } = { echo: 0, heldMs: 0 }): void {
    const said = { sequence: this.#beats++, tableHash: 0, echo, heldMs };
    this.receiveBytes(linkId, encodeGossip({ type: 'heartbeat', stateHash, ...said }));
  }
  /** The peer sends batches, and the disk has time to store them. */
  batches(linkId: LinkId, ...batches: readonly (Batch | Uint8Array)[]): void {
    this.receive(linkId, {
      type: 'batches',
      batches: batches.map(batch => ('bytes' in batch ? batch.bytes : batch)),
    });
    this.pass(gatherMs + 20);
  }
  clockOf(linkId: LinkId, clock: ReadonlyVectorClock, root = new Uint8Array(rootBytes).fill(1)): void {
    this.receive(linkId, { type: 'clock', partial: false, asks: false, clock, root });
  }
  sentOf<T extends SyncMessage['type']>(type: T, linkId?: LinkId): Extract<SyncMessage, { type: T }>[] {
    return this.sent
      .filter(sent => sent.message.type === type && (linkId === undefined || sent.linkId === linkId))
      .map(sent => sent.message as Extract<SyncMessage, { type: T }>);
  }
  releaseSignatures(): void {
    this.holdsSignatures = false;
    for (const input of this.#heldBack.splice(0)) this.step(input);
  }

  #note(linkId: LinkId, bytes: Uint8Array): void {
    const gossip = isGossip(bytes) ? decodeGossip(bytes.slice()) : undefined;
    if (gossip?.ok === true) {
      this.gossip.push({ linkId, message: gossip.value.message, bytes });
      if (gossip.value.message.type === 'heartbeat') this.lastBeatMs = this.nowMs;
    }
    const message = decodeSyncMessage(bytes.slice());
    if (message.ok) this.sent.push({ linkId, message: message.value });
  }

  /** Carries out effects one after the other. Effects that these cause come after all of them. */
  #take(effects: readonly Effect[]): void {
    this.#effects.push(...effects);
    if (this.#busy) return;
    this.#busy = true;
    for (let next = this.#effects.shift(); next !== undefined; next = this.#effects.shift())
      this.#effect(next);
    this.#busy = false;
  }
  #effect(effect: Effect): void {
    switch (effect.type) {
      case 'verify': {
        const holds = equalBytes(signatureOf(effect.deviceKey, effect.message), effect.signature);
        const answer: Input = { type: 'verified', token: effect.token, holds };
        if (this.holdsSignatures) this.#heldBack.push(answer);
        else this.step(answer);
        break;
      }
      case 'sign':
        this.step({
          type: 'signed',
          token: effect.token,
          signature: signatureOf(this.#deviceKey, effect.message),
        });
        break;
      case 'commit': {
        const { linkIds, message } = effect.push;
        const signature = effect.sign && signatureOf(this.#deviceKey, effect.sign.message);
        this.commits++;
        this.transactions.push(effect.transaction);
        if (this.disk.ok) {
          this.kept.push(...(effect.transaction.batches ?? []).map(batch => batch.batchId));
          this.#keptBytes.push(...(effect.transaction.batches ?? []).map(batch => batch.bytes));
          if (signature !== undefined && message !== undefined) fillSignature(message, signature);
          if (message !== undefined) for (const linkId of linkIds) this.#note(linkId, message);
        }
        this.step({ type: 'committed', token: effect.token, result: this.disk, signature });
        break;
      }
      case 'send':
        for (const bytes of unbundled(effect.bytes)) this.#note(effect.linkId, bytes);
        break;
      case 'drop-link':
        this.drops.push({ linkId: effect.linkId, reason: effect.reason });
        break;
      case 'dial':
        this.dials.push(effect.session);
        break;
      case 'own-log-elsewhere':
        this.forkedOwn++;
        break;
      case 'scrub': {
        const { token, after, recordsMax } = effect;
        this.scrubs.push(after);
        const step = this.scrub(after, recordsMax);
        if (step !== undefined) this.step({ type: 'scrubbed', token, step });
        break;
      }
      case 'text-changed':
        this.told.push(effect);
        break;

      case 'lock-came':
      case 'access-changed':
      case 'beginning-came':
      case 'snapshot-refuted':
      case 'document-changed':
      case 'presence-changed':
      case 'status-changed':
      case 'group':
      case 'trace':
        break;
      case 'keep-rows':
        throw new Error('no group is joined here');
      default:
        assertNever(effect);
    }
  }
}

/** Two replicas and a link between them, for a while. */
export function talk(a: Lone, b: Lone, forMs: number): void {
  for (const lone of [a, b]) lone.sent.length = lone.gossip.length = 0;
  for (const lone of [a, b]) lone.step({ type: 'link-up', linkId: 'each other' });
  for (let ms = 0; ms < forMs; ms += 20) {
    for (const [from, to] of [
      [a, b],
      [b, a],
    ] as const) {
      const said = from.sent.splice(0).filter(({ linkId }) => linkId === 'each other');
      const gossip = from.gossip.splice(0);
      to.receive('each other', ...said.map(({ message }) => message));
      for (const { bytes } of gossip) to.receiveBytes('each other', bytes);
      to.pass(20);
    }
  }
}

/** Writes one log. It takes what it makes as its own end, unless it was told to break a rule. */
export class Author {
  readonly replicaId: ReplicaId;
  readonly device: { deviceKey: Uint8Array; sealingKey: Uint8Array };
  readonly tabIndex: number;
  sequence = 0;
  previous: BatchId | undefined;
  stampMs = epochMs;
  readonly #documents: Documents;

  constructor(device: number, tabIndex = 0) {
    this.device = deviceOf(device);
    this.tabIndex = tabIndex;
    this.replicaId = replicaIdOf(nobleCrypto, this.device.deviceKey, keys.spaceId, tabIndex, 0);
    this.#documents = documentsOf(this.replicaId);
  }

  header(dependencies: readonly BatchId[] = []): BatchHeader {
    return {
      spaceId: keys.spaceId,
      replicaId: this.replicaId,
      incarnation: 0,
      sequence: this.sequence,
      previous: this.previous,
      dependencies,
      stamp: { wallMs: this.stampMs, logical: 0 },
    };
  }
  certificateBody(): Certificate {
    return certificateFor(nobleCrypto, keys, this.replicaId, this.device, this.tabIndex);
  }
  certificate(): Batch {
    return this.goOn(sign(this.header(), this.certificateBody(), this.device.deviceKey));
  }
  /** Operations that insert `insert` at the start of the page as this author knows it. */
  operations(insert: string, documentId: DocumentId = page): Operations {
    this.#documents.edit(documentId, [{ from: 0, to: 0, insert }], 0);
    return this.#documents.drainPending();
  }
  write(insert: string, dependencies: readonly BatchId[] = []): Batch {
    return this.goOn(sign(this.header(dependencies), this.operations(insert), this.device.deviceKey));
  }
  goOn(batch: Batch): Batch {
    this.sequence = batch.sequence + 1;
    this.previous = batch.id;
    return batch;
  }
  clock(): ReadonlyVectorClock {
    return new Map([[this.replicaId, this.sequence]]);
  }
}

export function sign(header: BatchHeader, body: Certificate | Operations, deviceKey: Uint8Array): Batch {
  const { id, unsigned } = encodeUnsigned(nobleCrypto, header, body);
  return withSignature(id, header, body, unsigned, signatureOf(deviceKey, signedMessage(id)));
}

/** A batch whose body is of a kind this version does not know. */
export function signUnknown(
  header: BatchHeader,
  kind: number,
  body: Uint8Array,
  deviceKey: Uint8Array,
): Batch {
  const empty = { type: 'operations', firstCounter: 0, sections: [] } as const;
  const { unsigned } = encodeUnsigned(nobleCrypto, header, empty);
  // The empty body is a kind, a length and two bytes.
  const start = unsigned.subarray(0, unsigned.length - 4);
  const own = concatBytes(start, new Writer().varUint(kind).varBytes(body).finish());
  const id = nobleCrypto.sha256(own);
  const message = concatBytes(signedMessage('' as BatchId), id);
  const decoded = decodeBatch(nobleCrypto, concatBytes(own, signatureOf(deviceKey, message)));
  if (!decoded.ok) throw new Error(decoded.reason);
  return decoded.value;
}

export function presenceUpdate(client: number, clock: number, json: string): Uint8Array {
  return new Writer().varUint(1).varUint(client).varUint(clock).varString(json).finish();
}
export function clientOf(replicaId: ReplicaId): number {
  return parseInt(replicaId.slice(0, 12), 16);
}
