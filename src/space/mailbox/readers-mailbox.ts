/**
 * Fills the readers' mailbox (READER5). Readers cannot find or decrypt the writers' one, so once there is a
 * reading link, writers upload what lies above the floor to both.
 */
import { covers, type ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Replica } from '../../replica/replica.ts';
import { deleteParts } from '../../services/mailbox/emptying.ts';
import { isFull } from '../../services/mailbox/parts.ts';
import { Exchange } from '../../services/mailbox/exchange.ts';
import type { MailboxKeys } from '../../services/mailbox/keys.ts';
import type { Summary } from '../../services/mailbox/listing.ts';
import type { MailboxFailure, MailboxPorts, Steps } from '../../services/mailbox/ports.ts';
import { publishedKey } from '../../replica/access/published-key.ts';

export class ReadersMailbox {
  readonly exchange: Exchange;
  readonly #replica: Replica;
  readonly #ports: MailboxPorts;
  readonly #keys: MailboxKeys;
  #isFetched = false;
  #isBoundByReader = false;

  constructor(ports: MailboxPorts, replica: Replica, keys: MailboxKeys, noted: Iterable<[string, Summary]>) {
    this.#replica = replica;
    this.#ports = ports;
    this.#keys = keys;
    const history: MailboxPorts['history'] = () => {
      const long = replica.history;
      return (
        long && {
          lostCount: long.lostCount,
          hasLost: (from, to) => long.hasLost(from, to),
          lookUp: batches => long.lookUp(batches),
          search: ids => long.search(ids),
          unit: long.unit,
          unverified: long.unverified,
          // A checkpoint holds what is in the trash.
          share: () => [],
          itemsOf: (batches, packs) => long.itemsOf(batches, packs, true),
        }
      );
    };
    const { batchLog: log, gate } = replica;
    const firstIn = (name: Parameters<typeof log.authorOf>[0]): number => {
      const replicaId = log.authorOf(name);
      const isForked = gate?.isWithheld({ replicaId, sequence: Infinity }, log) !== false;
      return isForked ? Infinity : (gate.floor?.clock.get(name) ?? 0);
    };
    this.exchange = new Exchange(
      { ...ports, history, wantsCheckpoint: () => false },
      replica,
      keys,
      noted,
      firstIn,
    );
  }

  /** False until somebody has made a reading link. */
  get isInUse(): boolean {
    return this.#replica.gate?.floor !== undefined;
  }
  holds(clock: ReadonlyVectorClock): boolean {
    return !this.isInUse || (this.exchange.lacksNoneOf(clock) && this.#pastParts.length === 0);
  }
  /** Those with batches from below the floor. None if they cannot be deleted. */
  get #pastParts(): string[] {
    const floor = this.#isBoundByReader ? undefined : this.#replica.gate?.floor;
    return this.exchange.summaries.flatMap(([id, { runs }]) =>
      runs.some(({ replicaId, from }) => floor?.covers({ replicaId, sequence: from })) ? id : [],
    );
  }

  *fetch(isVisit: boolean): Steps<MailboxFailure | undefined> {
    if (!this.isInUse) return undefined;
    const failure = yield* this.exchange.fetch(isVisit);
    this.#isFetched = failure === undefined;
    return failure;
  }

  *upload(): Steps<MailboxFailure | undefined> {
    const { gate, batchLog } = this.#replica;
    if (!this.isInUse || gate?.closingAt !== undefined || gate?.isSplit(batchLog)) return undefined;
    const failure = this.#isFetched ? undefined : yield* this.fetch(false);
    const refusal = failure ?? (yield* this.exchange.compact()) ?? (yield* this.exchange.upload());
    // Old parts may be what fills the mailbox.
    return refusal === undefined || isFull(refusal)
      ? ((yield* this.#dropPast()) ?? (refusal && (yield* this.exchange.upload())))
      : refusal;
  }

  /** Deletes the parts with batches from below the floor, once its states are stored (READER5). */
  *#dropPast(): Steps<MailboxFailure | undefined> {
    const { exchange } = this;
    const { gate, batchLog, durableClock } = this.#replica;
    const floor = gate?.floor;
    const old = this.#pastParts;
    if (floor === undefined || old.length === 0 || gate?.isSplit(batchLog)) return undefined;
    if (!this.#replica.document(floor.hash).root.has(publishedKey) || !covers(durableClock, floor.clock))
      return undefined;
    const failure = yield* deleteParts(this.#ports, this.#keys, old);
    this.#isBoundByReader = failure === 'not-owner';
    if (this.#isBoundByReader) return undefined;
    // Those parts may have held later batches too.
    return failure ?? (yield* this.fetch(false)) ?? (yield* exchange.upload());
  }

  *switchOff(): Steps<MailboxFailure | undefined> {
    return (yield* this.fetch(false)) ?? (yield* this.exchange.switchOff());
  }

  /** True if another step is due soon. */
  *archive(): Steps<boolean> {
    return this.isInUse && this.#isFetched && (yield* this.exchange.archive.step());
  }
}
