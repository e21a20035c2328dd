/** Transient messages, as programs use them. */
import { checkKnown } from '../../base/arguments.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { Storable, Value } from '../../crdt/value.ts';
import { checkFunction } from '../edits.ts';
import { checkTopic, type Transient } from './transient.ts';

/** Messages are never stored, and reach only members that are present now: at most once, in order. */
export class Messages {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'Messages';
  readonly #transient: Transient;

  /** @internal */
  constructor(transient: Transient) {
    this.#transient = transient;
  }

  /**
   * Sends to the peer `to`, or to all that are present, and returns those to whom it was sent. Throws
   * a `RangeError` above 16,000 bytes, or above 100 messages a second with bursts of 200.
   */
  send<T = Value>(topic: string, value: Storable<T>, options: { readonly to?: ReplicaId } = {}): ReplicaId[] {
    checkKnown('messages.send()', options, ['to']);
    return this.#transient.send(topic, value, options.to);
  }

  /** `from` is the sender's id, as in `presence.others()`. Your own messages do not come back. */
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the program names what it sends
  subscribe<T = Value>(topic: string, notify: (value: T, from: ReplicaId) => void): () => void {
    checkTopic(topic);
    checkFunction('the second argument of messages.subscribe()', notify);
    return this.#transient.listen((received, value, from) => {
      if (received === topic) notify(value as T, from);
    });
  }
}
