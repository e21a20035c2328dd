/** Clients that append to lists in `space.store` and read them, and the history that they record. */
import type { SeededRandom } from '../../base/random.ts';
import { ClientTransaction, type Isolation } from '../../consensus/machine/client-transaction.ts';
import { headPrefix } from '../../replica/store/keys.ts';
import type { StoreOutcome } from '../../replica/store/outcome.ts';
import type { StorePosition } from '../../replica/store/session.ts';
import { StoreTransaction } from '../../replica/store/transaction.ts';
import type { MicroOperation, RecordedTransaction } from '../../toolkit/consistency/transactions/history.ts';
import type { StoreDevice, StoreWorld } from './process.ts';

type Step = (tx: StoreTransaction) => MicroOperation;
type Recording = { -readonly [Field in keyof RecordedTransaction]: RecordedTransaction[Field] };

const activeKeys = 4;
/** After this many appends a new list replaces the oldest, so lists stay short. */
const appendsPerKey = 12;
const patienceMs = 4000;

export class ListAppendClients {
  readonly history: Recording[] = [];
  readonly counts = { committed: 0, conflicts: 0, unavailable: 0, inDoubt: 0, roamingReads: 0 };
  readonly #world: StoreWorld;
  readonly #isolation: Isolation;
  readonly #random: SeededRandom;
  #elements = 0;

  constructor(world: StoreWorld, isolation: Isolation) {
    this.#world = world;
    this.#isolation = isolation;
    this.#random = world.random.split('list-append');
  }

  /** Two clients for this life of the device: one uses `transact`, the other pauses between its steps. */
  start(device: StoreDevice): void {
    const loop = (run: (next: () => void) => void): void =>
      this.#world.later(device, this.#thinkMs(), () => {
        if (!this.#world.isCalm) run(() => loop(run));
      });
    loop(next => this.#transact(device, `${device.index}/${device.life}`, undefined, next));
    loop(next => this.#interleave(device, next));
  }

  /** One session that moves between devices with its token. It writes on one, and reads on the next. */
  roam(after?: StorePosition, isReading = false): void {
    const world = this.#world;
    const device = world.devices[this.#random.below(world.devices.length)];
    if (world.isCalm || device === undefined) return;
    let hasMoved = false;
    const move = (token: StorePosition | undefined): void => {
      if (!hasMoved) this.roam(token, !isReading);
      hasMoved = true;
    };
    // The device may be down, or crash.
    world.schedule(2 * patienceMs, () => move(after));
    world.later(device, isReading ? 0 : this.#thinkMs(), () => {
      if (hasMoved) return;
      const next = (isSeen: boolean): void => move(isSeen ? device.process?.session.position : after);
      // An answer that comes after the session has moved on does not belong to it.
      const session = (): string | undefined => (hasMoved ? undefined : 'roaming');
      if (isReading) this.#readAfter(device, after, session, next);
      else this.#transact(device, session, after, next);
    });
  }

  /** Reads every list. `done` is called if that commits. */
  readAll(device: StoreDevice, done: () => void): void {
    const steps = Array.from({ length: this.#oldestKey + activeKeys }, (_, key) => readStep(key, false));
    const recording = this.#begin();
    const run = (tx: StoreTransaction) => steps.map(step => step(tx));
    device.process?.transactor.transact(run, {}, outcome => {
      if (!outcome.ok) return;
      recording.ops = outcome.value;
      this.#end(recording, outcome);
      done();
    });
  }

  #transact(
    device: StoreDevice,
    session: string | (() => string | undefined),
    after: StorePosition | undefined,
    next: (isCommitted: boolean) => void,
  ): void {
    const [steps, recording] = [this.#pickSteps(), this.#begin()];
    const run = (tx: StoreTransaction): void => {
      recording.ops = steps.map(step => step(tx));
    };
    const config = { isolation: this.#isolation, attempts: 1 + this.#random.below(4), after };
    const cancel = device.process?.transactor.transact(run, config, outcome => {
      if (outcome.ok) recording.process = typeof session === 'string' ? session : session();
      this.#end(recording, outcome);
      next(outcome.ok);
    });
    this.#world.later(device, this.#random.below(patienceMs), () => cancel?.());
  }

  /** Without times: such a read may be stale, but not older than what its session has seen. */
  #readAfter(
    device: StoreDevice,
    after: StorePosition | undefined,
    session: () => string | undefined,
    next: (isRead: boolean) => void,
  ): void {
    const steps = Array.from({ length: activeKeys }, (_, n) => readStep(this.#oldestKey + n, false));
    const cancel = device.process?.session.read(
      { after },
      ({ machine }) =>
        StoreTransaction.run(new ClientTransaction(machine, 'snapshot'), tx => steps.map(step => step(tx))),
      outcome => {
        if (outcome.ok) {
          this.counts.roamingReads++;
          this.history.push({
            id: `T${this.history.length}`,
            status: 'ok',
            ops: outcome.value,
            process: session(),
          });
        }
        next(outcome.ok);
      },
    );
    this.#world.later(device, patienceMs, () => cancel?.());
  }

  /** Others commit between the steps of this transaction, which `transact` never lets happen. */
  #interleave(device: StoreDevice, next: () => void): void {
    const { session } = device.process ?? {};
    const [steps, recording] = [this.#pickSteps(), this.#begin()];
    const end = (outcome: StoreOutcome<unknown>): void => {
      this.#end(recording, outcome);
      next();
    };
    const proceed = (transaction: ClientTransaction): void => {
      const [step, state] = [steps.shift(), session?.state];
      if (step !== undefined) {
        recording.ops = [...recording.ops, StoreTransaction.run(transaction, step)];
        this.#world.later(device, this.#random.below(100), () => proceed(transaction));
        return;
      }
      const command = state && transaction.commit(state.machine, headPrefix + state.epochId);
      if (transaction.isReadOnly) end({ ok: true, value: undefined });
      else if (command === undefined) end({ ok: false, reason: 'conflict' });
      else
        session?.backend.ask(command, answer => {
          const isRefused = answer.ok && !(answer.value.type === 'transacted' && answer.value.succeeded);
          end(isRefused ? { ok: false, reason: 'conflict' } : answer);
        });
    };
    session?.read(
      this.#isolation === 'serializable' ? 'linearizable' : 'sequential',
      ({ machine }) => new ClientTransaction(machine, this.#isolation),
      outcome => (outcome.ok ? proceed(outcome.value) : end(outcome)),
    );
  }

  /** In doubt until it ends, which it never does if its device crashes. */
  #begin(): Recording {
    const recording: Recording = {
      id: `T${this.history.length}`,
      status: 'info',
      ops: [],
      invoked: this.#world.nowMs,
    };
    this.history.push(recording);
    return recording;
  }
  #end(recording: Recording, outcome: StoreOutcome<unknown>): void {
    const reason = outcome.ok ? undefined : outcome.reason;
    recording.status = outcome.ok ? 'ok' : reason === 'in-doubt' ? 'info' : 'fail';
    recording.returned = this.#world.nowMs;
    if (outcome.ok) this.counts.committed++;
    else
      this.counts[reason === 'in-doubt' ? 'inDoubt' : reason === 'conflict' ? 'conflicts' : 'unavailable']++;
    this.#world.say(
      undefined,
      () => `${recording.id} ${reason ?? 'committed'} ${JSON.stringify(recording.ops)}`,
    );
  }

  get #oldestKey(): number {
    return Math.floor(this.#elements / appendsPerKey);
  }
  #thinkMs(): number {
    return this.#random.below(4 * this.#world.plan.thinkMs);
  }
  #pickSteps(): Step[] {
    return Array.from({ length: 1 + this.#random.below(4) }, () => {
      const key = this.#oldestKey + this.#random.below(activeKeys);
      const kind = this.#random.below(5);
      return kind < 3 ? readStep(key, kind === 0) : appendStep(key, ++this.#elements);
    });
  }
}

const keyOf = (key: number): string => `list/${key}/elements`;
const listOf = (value: unknown): readonly number[] => (value ?? []) as readonly number[];

/** `byRange`: it lists a prefix, so that only the head can validate the read. */
const readStep =
  (key: number, byRange: boolean): Step =>
  tx => ['r', key, listOf(byRange ? tx.list(`list/${key}/`).get(keyOf(key)) : tx.get(keyOf(key)))];
const appendStep =
  (key: number, element: number): Step =>
  tx => {
    tx.put(keyOf(key), [...listOf(tx.get(keyOf(key))), element]);
    return ['append', key, element];
  };
