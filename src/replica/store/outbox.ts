/**
 * The transactional outbox (Kleppmann, Beresford and Svingen 2019, *Online Event Processing*).
 *
 * A program that commits a change and then sends a message loses the message if it crashes in
 * between. Here the message is a key that commits with the change. A relay delivers the messages of
 * a topic in the order of their commits, and deletes each after its delivery. So each arrives at
 * least once, and `tx.once` at the receiver makes its effect happen once.
 */
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import type { Value } from '../../crdt/value.ts';
import { decodeStored, systemPrefix } from './keys.ts';
import type { LockLease } from './lock.ts';
import { messageId, readMessage, sequenceOf } from './message-id.ts';
import type { Cancel } from './outcome.ts';
import type { Transactor } from './transactor.ts';
import { runWorker } from './worker.ts';
import { DamagedRecord, oncePerKey, type ReportDamage } from './records.ts';
import { deliveredPrefix } from '../raft-group/store-keys.ts';

/** A message that was stored by a transaction, to be delivered at least once. */
export interface OutboxMessage {
  /** The same in each delivery of this message. Pass it to `tx.once`. */
  readonly id: string;
  readonly body: Value;
}
export type Deliver = (message: OutboxMessage, lock: LockLease, done: (isDelivered: boolean) => void) => void;

/** A damaged message has no id. It stays in the outbox, and does not hold up later ones. */
export function relay(
  transactor: Transactor,
  topic: string,
  ttlMs: number,
  deliver: Deliver,
  damaged?: ReportDamage,
): Cancel {
  const report = oncePerKey(damaged);
  const prefix = systemPrefix('outbox', topic);
  const range = prefixRange(prefix);
  /** Holds the epoch and the sequence number of the last delivered message. It commits with that one's deletion. */
  const lastKey = deliveredPrefix + topic;
  const previousIn = (machine: Machine, epochId: string): number => {
    const [epoch, sequence] = [decodeStored(machine.get(lastKey)?.value)].flat();
    return epoch === epochId && typeof sequence === 'number' ? sequence : 0;
  };
  /** The oldest last. Later commits cannot come before them, so they are sorted once. */
  let batch: { readonly machine: Machine; readonly messages: ReturnType<typeof pending> } | undefined;
  const pending = (machine: Machine) => {
    const read = machine.range(range);
    return (read.ok ? read.items : [])
      .flatMap(({ key, value, revision }) => {
        const stored = decodeStored(value);
        if (stored === undefined) return [];
        const message = readMessage(key, stored);
        if (!(message instanceof DamagedRecord)) return [{ ...message, key, revision }];
        report(message);
        return [];
      })
      .sort((a, b) => b.revision - a.revision || b.index - a.index);
  };
  const oldest = (machine: Machine) => {
    const messages = batch?.machine === machine ? batch.messages : [];
    for (let last = messages.at(-1); last && machine.get(last.key) === undefined; last = messages.at(-1))
      messages.pop();
    if (messages.length === 0) batch = { machine, messages: pending(machine) };
    return batch?.messages.at(-1);
  };
  return runWorker(transactor.session, {
    lock: prefix,
    ttlMs,
    isDue: ({ machine }) => oldest(machine) !== undefined,
    perform({ machine }, lock, done) {
      const message = oldest(machine);
      if (message === undefined) {
        done(true);
        return;
      }
      const id = messageId(topic, message, previousIn(machine, message.epochId));
      deliver({ id, body: message.body }, lock, isDelivered => {
        if (!isDelivered) done(false);
        else
          transactor.transact(
            tx => {
              tx.putSystem(message.key, undefined);
              tx.putSystem(lastKey, [message.epochId, sequenceOf(message)]);
            },
            { isolation: 'read-committed', lock },
            ({ ok }) => done(ok),
          );
      });
    },
  });
}
