/** A device that decides the store of a space of its own, and calls other devices. The protocols across spaces share it. */
import { ClientTransaction } from '../../consensus/machine/client-transaction.ts';
import type { Value } from '../../crdt/value.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';
import { relay, type OutboxMessage } from '../../replica/store/outbox.ts';
import { StoreSession } from '../../replica/store/session.ts';
import type { SingleNode } from '../../replica/store/single-node.ts';
import { StoreTransaction } from '../../replica/store/transaction.ts';
import { Transactor } from '../../replica/store/transactor.ts';
import type { Host } from '../world/protocol.ts';

export type Call<Body> =
  | { readonly type: 'call'; readonly number: number; readonly body: Body }
  | { readonly type: 'answer'; readonly number: number; readonly isAccepted: boolean };
/** `words` label the answer. */
export type Answer = (isAccepted: boolean, words: string) => void;

export const leaseMs = 2000;
const tickMs = 100;
const slow = { delayMs: 300 };
const timeoutMs = 1500;

export const dataOf = (node: SingleNode | undefined): ReadonlyMap<string, Value> =>
  node === undefined
    ? new Map()
    : StoreTransaction.run(new ClientTransaction(node.machine, 'snapshot'), tx => tx.list());

export class StoreDevice<Body> {
  readonly transactor: Transactor;
  readonly #host: Host<Call<Body>>;
  readonly #calls = new Map<number, (isAccepted: boolean | undefined) => void>();

  /** `node` is the device's disk: what commits there outlives a crash. */
  constructor(host: Host<Call<Body>>, node: SingleNode) {
    const session = new StoreSession(node, { monotonicMs: () => host.nowMs, wallMs: () => host.nowMs });
    this.#host = host;
    this.transactor = new Transactor(session, host.random);
    const tick = (): void => {
      node.advance(tickMs);
      session.poll();
      host.after(tickMs, tick);
    };
    host.after(tickMs, tick);
  }

  transact<T>(run: (tx: StoreTransaction) => T, committed: (value: T) => void): void {
    this.transactor.transact(run, {}, outcome => {
      if (outcome.ok) committed(outcome.value);
    });
  }
  /** `done` gets undefined if no answer comes in time. */
  call(to: DeviceIndex, body: Body, words: string, done: (isAccepted: boolean | undefined) => void): void {
    const number = this.#host.random.below(2 ** 30);
    this.#calls.set(number, done);
    this.#host.send(to, { type: 'call', number, body }, words, slow);
    this.#host.after(timeoutMs, () => this.#answered(number, undefined));
  }
  /** Relays the outbox whose topic is the number of the device `to`. */
  relayTo(
    to: DeviceIndex,
    send: (message: OutboxMessage, done: (isAccepted: boolean | undefined) => void) => void,
  ): void {
    relay(this.transactor, String(to), leaseMs, (message, _, done) =>
      send(message, isAccepted => done(isAccepted === true)),
    );
  }
  receive(from: DeviceIndex, message: Call<Body>, handle: (body: Body, answer: Answer) => void): void {
    const { number } = message;
    if (message.type === 'answer') this.#answered(number, message.isAccepted);
    else
      handle(message.body, (isAccepted, words) =>
        this.#host.send(from, { type: 'answer', number, isAccepted }, words, { ...slow, kind: 'vote' }),
      );
  }
  #answered(number: number, isAccepted: boolean | undefined): void {
    const done = this.#calls.get(number);
    this.#calls.delete(number);
    done?.(isAccepted);
  }
}
