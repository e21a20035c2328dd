/** Transient messages, as programs use them. */
import type { ReplicaId } from '../../base/ids.ts';
import type { Value } from '../../crdt/value.ts';
import { checkTopic, type Transient } from './transient.ts';

/** Messages are never stored, and reach only peers that are connected now: at most once, in order. */
export class Messages {
  readonly #transient: Transient;

  /** @internal */
  constructor(transient: Transient) {
    this.#transient = transient;
  }

  /**
   * Sends to the peer `to`, or to all connected peers, and returns those to whom it was sent. Throws
   * a `RangeError` above 16,000 bytes, or above 100 messages a second with bursts of 200.
   */
  send(topic: string, value: Value, { to }: { readonly to?: ReplicaId } = {}): ReplicaId[] {
    return this.#transient.send(topic, value, to);
  }

  /** `from` is the sender's id, as in `presence.others()`. Your own messages do not come back. */
  subscribe(topic: string, notify: (value: Value, from: ReplicaId) => void): () => void {
    checkTopic(topic);
    return this.#transient.listen((heard, value, from) => {
      if (heard === topic) notify(value, from);
    });
  }
}
