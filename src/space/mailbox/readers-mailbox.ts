/**
 * Fills the readers' mailbox (READER5). Readers cannot find or decrypt the writers' one, so once there is a
 * reading link, writers upload what lies above the floor to both.
 */
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Replica } from '../../replica/replica.ts';
import { Exchange } from '../../services/mailbox/exchange.ts';
import type { MailboxKeys } from '../../services/mailbox/keys.ts';
import type { Summary } from '../../services/mailbox/listing.ts';
import type { MailboxFailure, MailboxPorts, Steps } from '../../services/mailbox/ports.ts';

export class ReadersMailbox {
  readonly exchange: Exchange;
  readonly #replica: Replica;
  #isFetched = false;

  constructor(ports: MailboxPorts, replica: Replica, keys: MailboxKeys, noted: Iterable<[string, Summary]>) {
    this.#replica = replica;
    const history: MailboxPorts['history'] = () => {
      const long = replica.history;
      return (
        long && {
          lostCount: long.lostCount,
          hasLost: (from, to) => long.hasLost(from, to),
          unit: long.unit,
          unverified: long.unverified,
          isCompacted: long.isCompacted,
          summary: long.summary,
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
    return !this.isInUse || this.exchange.lacksNoneOf(clock);
  }

  *fetch(isVisit: boolean): Steps<MailboxFailure | undefined> {
    if (!this.isInUse) return undefined;
    const failure = yield* this.exchange.fetch(isVisit);
    this.#isFetched = failure === undefined;
    return failure;
  }

  *upload(): Steps<MailboxFailure | undefined> {
    if (!this.isInUse) return undefined;
    const failure = this.#isFetched ? undefined : yield* this.fetch(false);
    return failure ?? (yield* this.exchange.compact()) ?? (yield* this.exchange.upload());
  }

  *switchOff(): Steps<MailboxFailure | undefined> {
    return (yield* this.fetch(false)) ?? (yield* this.exchange.switchOff());
  }

  /** True if another step is due soon. */
  *archive(): Steps<boolean> {
    return this.isInUse && this.#isFetched && (yield* this.exchange.archive.step());
  }
}
