/**
 * Runs one core (a protocol's pure state machine) on a host: carries out its effects, keeps its timer, and
 * matches answers to calls.
 */
import type { Effect } from '../replication/outbox.ts';
import { ClusterFailure } from './failure.ts';
import type { Host } from './host.ts';
import { memberAt } from './wire.ts';

export interface Core<E> {
  readonly nextTickMs: number;
  receive(from: number, bytes: Uint8Array): readonly E[];
  persisted(token: number): readonly E[];
  pass(nowMs: number): readonly E[];
}

type ChangeOf<E> = E extends { type: 'persist'; changes: readonly (infer Change)[] } ? Change : never;
type OutcomeOf<E> = E extends { type: 'answered'; outcome: infer Outcome } ? Outcome : never;

interface Role<E> {
  readonly address: number;
  readonly core: Core<E>;
  readonly journal: { write(changes: readonly ChangeOf<E>[]): Promise<void> };
  /** Gets the effects that only this kind of core has. */
  readonly onEffect?: (effect: E) => void;
}

export class Runner<E extends { readonly type: string }, Outcome = OutcomeOf<E>> {
  readonly #host: Host;
  readonly #role: Role<E>;
  /** Open calls, with their answers once those have come. */
  readonly #calls = new Map<number | string, { readonly outcome: Outcome } | undefined>();
  #timer: { readonly dueMs: number; readonly cancel: () => void } | undefined;
  #requests = 0;

  constructor(host: Host, role: Role<E>) {
    this.#host = host;
    this.#role = role;
    host.listen(role.address, (from, bytes) => this.run(role.core.receive(from, bytes)));
    this.#setTimer(-Infinity);
  }

  run(effects: readonly E[]): void {
    const [host, { address, core, journal, onEffect }] = [this.#host, this.#role];
    for (const own of effects) {
      const effect = own as Effect<ChangeOf<E>, Outcome> | { readonly type: 'other' };
      if (effect.type === 'send') host.send(address, effect.to, effect.bytes);
      else if (effect.type === 'persist')
        host.when(journal.write(effect.changes), () => this.run(core.persisted(effect.token)));
      else if (effect.type === 'answered') this.answer(effect.request, effect.outcome);
      else if (effect.type === 'refused')
        host.emit({ type: 'refused', member: memberAt(effect.from), reason: effect.reason });
      else onEffect?.(own);
    }
    this.#setTimer(core.nextTickMs);
  }
  #setTimer(dueMs: number): void {
    // A timer that fires early does no harm.
    if (dueMs >= (this.#timer?.dueMs ?? Infinity)) return;
    const { clock } = this.#host.environment;
    this.#timer?.cancel();
    const cancel = this.#host.after(Math.max(0, Math.ceil(dueMs - clock.monotonicMs())), () => {
      this.#timer = undefined;
      this.run(this.#role.core.pass(clock.monotonicMs()));
    });
    this.#timer = { dueMs, cancel };
  }

  /** `begin` gets an unused number, and returns the name of its request, or none if the core is overloaded. */
  async call(
    kind: 'read' | 'write',
    signal: AbortSignal,
    begin: (request: number) => {
      readonly request: number | string | undefined;
      readonly effects: readonly E[];
    },
  ): Promise<Outcome> {
    this.#host.checkOpen(signal);
    const { request, effects } = begin(++this.#requests);
    if (request !== undefined) this.#calls.set(request, undefined);
    this.#host.guard(() => this.run(effects));
    if (request === undefined) throw new ClusterFailure('queue-full');
    try {
      return (await this.#host.until(() => this.#calls.get(request), signal)).outcome;
    } catch (error) {
      throw kind === 'write' ? new ClusterFailure('in-doubt', signal.aborted ? signal.reason : error) : error;
    } finally {
      this.#calls.delete(request);
    }
  }
  answer(request: number | string, outcome: Outcome): void {
    if (this.#calls.has(request)) this.#calls.set(request, { outcome });
  }
}
