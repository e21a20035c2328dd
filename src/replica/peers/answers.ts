/**
 * Gives batches to a peer that lacks them. Recent ones are in memory; all others are read from the
 * disk. Answers leave in the order of the requests, and one is read at a time. So a peer that asks
 * for a whole history costs only a quarter of a megabyte of memory.
 *
 * What the disk cannot read is left out, and then the answer has no end: the peer waits in vain and
 * asks somebody else.
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { LinkId } from '../../net/transport.ts';
import type { BatchKey, DamagedRecord, ScrubStep } from '../../storage/store.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { SyncMessage } from '../../sync/messages.ts';
import type { Effect, Token } from '../effects.ts';
import type { Link } from './peers.ts';

/** Batches are packed into messages of about this size. */
const packBytes = 60 * 1024;
/** Answers to one peer that may wait for the disk: twice as many as it asks for ahead. */
export const waitingMax = 16;

/** Sorts before every batch with a number. */
const firstId = '0'.repeat(64) as BatchId;

export interface AnswersContext {
  readonly log: BatchLog;
  readonly links: ReadonlyMap<LinkId, Link>;
  newToken(): Token;
  emit(effect: Effect): void;
  sendData(link: Link, message: SyncMessage): void;
  refuse(reason: string, from: ReplicaId | undefined): void;
  /** Records found damaged while reading. */
  damaged(records: readonly DamagedRecord[]): void;
}

interface Gift {
  readonly link: Link;
  /** In our order of delivery. */
  readonly places: readonly number[];
  readonly given: () => void;
}

export class Answers {
  readonly #context: AnswersContext;
  readonly #waiting: Gift[] = [];
  #reading: { readonly gift: Gift; readonly asked: Set<Token>; readonly found: Found } | undefined;

  constructor(context: AnswersContext) {
    this.#context = context;
  }

  /**
   * `places`: of batches that the disk has, ascending. `given` is called when all of them have
   * left.
   */
  give(link: Link, places: readonly number[], given: () => void = () => undefined): void {
    if (this.#waiting.filter(gift => gift.link === link).length >= waitingMax) {
      this.#context.refuse('request: too many at once', link.peer);
      return;
    }
    this.#waiting.push({ link, places, given });
    this.#next();
  }

  /** Whether the answer was to us. */
  answered(token: Token, step: ScrubStep): boolean {
    const reading = this.#reading;
    if (reading?.asked.delete(token) !== true) return false;
    if (step.ok) {
      for (const { batchId, bytes } of step.whole) {
        const place = this.#context.log.placeOf(batchId);
        if (place !== undefined) reading.found.set(place, bytes);
      }
      if (step.damaged.length > 0) this.#context.damaged(step.damaged);
    }
    if (reading.asked.size > 0) return true;
    this.#reading = undefined;
    this.#hand(reading.gift, reading.found);
    this.#next();
    return true;
  }

  #next(): void {
    while (this.#reading === undefined) {
      const gift = this.#waiting.shift();
      if (gift === undefined) return;
      if (this.#context.links.get(gift.link.linkId) !== gift.link) continue;
      const { delivered } = this.#context.log;
      const found: Found = new Map();
      const away: number[] = [];
      for (const place of gift.places) {
        const batch = delivered.at(place);
        if (batch === undefined) away.push(place);
        else found.set(place, batch.bytes);
      }
      if (away.length === 0) this.#hand(gift, found);
      else this.#read(gift, away, found);
    }
  }

  #read(gift: Gift, away: readonly number[], found: Found): void {
    const asked = new Set<Token>();
    this.#reading = { gift, asked, found };
    for (const { from, count } of stretchesOf(away.map(place => this.#context.log.at(place)))) {
      const token = this.#context.newToken();
      asked.add(token);
      const after = { ...from, batchId: firstId };
      this.#context.emit({ type: 'scrub', token, after, recordsMax: count });
    }
  }

  #hand({ link, places, given }: Gift, found: Found): void {
    if (this.#context.links.get(link.linkId) !== link) return;
    for (const batches of inMessages(places.flatMap(place => found.get(place) ?? [])))
      this.#context.sendData(link, { type: 'batches', batches });
    if (found.size === places.length) given();
  }
}

export function inMessages(batches: readonly Uint8Array[]): Uint8Array[][] {
  const packs: Uint8Array[][] = [];
  let packed = Infinity;
  for (const bytes of batches) {
    if (packed + bytes.length > packBytes) {
      packs.push([]);
      packed = 0;
    }
    packs.at(-1)?.push(bytes);
    packed += bytes.length;
  }
  return packs;
}

/** Bytes of batches, by place. */
type Found = Map<number, Uint8Array>;

interface Stretch {
  readonly from: Pick<BatchKey, 'replicaId' | 'sequence'>;
  count: number;
}

/** For each log, the batches that stand together on the disk. */
function stretchesOf(batches: readonly Pick<BatchKey, 'replicaId' | 'sequence'>[]): readonly Stretch[] {
  const stretches: Stretch[] = [];
  const last = new Map<ReplicaId, Stretch>();
  for (const { replicaId, sequence } of batches) {
    const before = last.get(replicaId);
    if (before !== undefined && before.from.sequence + before.count === sequence) before.count++;
    else {
      const stretch = { from: { replicaId, sequence }, count: 1 };
      last.set(replicaId, stretch);
      stretches.push(stretch);
    }
  }
  return stretches;
}
