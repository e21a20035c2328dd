/**
 * One member of a cluster. It gives cores (the protocols' pure state machines) what they ask for: links, a
 * disk, timers and signatures. It knows no protocol; protocols/table.ts has those.
 */
import { checkKnown, signalOf } from '../../base/arguments.ts';
import { concatBytes, fromHex, toHex, utf8 } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { Listeners } from '../../base/listeners.ts';
import type { Claim } from '../../consensus/bft/outside.ts';
import { Ed25519Verifier } from '../../net/webrtc/ed25519.ts';
import type { CallOptions, ClusterEvent } from './api.ts';
import { CallQueue } from './call-queue.ts';
import type { MemberDisk } from './disk/member-disk.ts';
import { RowCodec } from './disk/row-codec.ts';
import type { Environment } from './environment.ts';
import { ClusterFailure } from './failure.ts';
import { Roster, type StoredRoster } from './roster.ts';
import { foundingTimeoutOf, hashSettings, type Settings } from './settings.ts';
import { decodePacket, encodePacket, headerOf, memberAt, nonceBytes } from './wire.ts';

type Receiver = (from: number, bytes: Uint8Array) => void;

const signatureLabel = utf8('peerloom/cluster/v1');
const helloEveryMs = 1000;
const timeoutsPerCall = 10;

export class Host {
  readonly environment: Environment;
  readonly settings: Settings;
  /** Unlike `settings.timeoutMs`, it is the same on all members and in all runs. */
  readonly foundingTimeoutMs: number;
  readonly disk: MemberDisk;
  /** 1 to `size`. */
  readonly members: readonly number[];
  readonly #header: Uint8Array;
  readonly #verifier = new Ed25519Verifier();
  #keys: readonly Uint8Array[] | undefined;
  readonly #roster: Roster;
  readonly #queue: CallQueue;
  readonly #routes = new Map<number, { readonly peer: ReplicaId; readonly heardMs: number }>();
  readonly #receivers = new Map<number, Receiver>();
  readonly #mismatched = new Set<number>();
  readonly #waiters = new Listeners();
  readonly #cleanups = new Set<() => void>();
  #failure: ClusterFailure | undefined;
  #closing: Promise<void> | undefined;

  constructor(environment: Environment, settings: Settings, disk: MemberDisk) {
    const { name, size, member, timeoutMs } = settings;
    this.environment = environment;
    this.settings = settings;
    this.disk = disk;
    this.#header = headerOf(name);
    this.#queue = new CallQueue(environment.clock);
    this.members = Array.from({ length: size }, (_, at) => at + 1);
    const deviceKey = toHex(environment.deviceKey);
    const [found] = new RowCodec().decode([...disk.take('roster').values()]) as StoredRoster[];
    const own = found?.own ?? { deviceKey, nonce: toHex(environment.randomBytes(nonceBytes)) };
    // Until it has stored a roster (which device is which member), a member has promised nothing, and may
    // correct its settings.
    const stored = found?.members ? found : { own, settings: hashSettings(environment.spaceId, settings) };
    const foundingTimeoutMs = foundingTimeoutOf(stored, environment.spaceId, settings);
    this.foundingTimeoutMs = foundingTimeoutMs ?? timeoutMs;
    this.#roster = new Roster(member, size, { ...stored, timeoutMs: this.foundingTimeoutMs });
    if (foundingTimeoutMs === undefined || own.deviceKey !== deviceKey)
      this.#failure = new ClusterFailure('mismatch');
  }

  /** Resolves once the cluster is founded: at once, if that was in an earlier run. */
  async join(): Promise<void> {
    const roster = this.#roster;
    const { signal, timeoutMs } = this.settings;
    const greet = (): void => this.environment.send(encodePacket(this.#header, roster.hello));
    const persist = async (stored: StoredRoster): Promise<void> => {
      this.checkOpen();
      await this.disk.write(new Map([['roster', new RowCodec().encode(stored)]]));
      this.checkOpen();
      roster.persisted(stored);
      greet();
    };
    await persist(roster.stored);
    this.#cleanups.add(
      this.environment.listen(this.#header, (...packet) => this.guard(() => this.#receive(...packet))),
    );
    this.every(helloEveryMs, greet);
    this.every(timeoutMs / 4, () => this.#queue.expire(timeoutsPerCall * timeoutMs));
    while (!roster.stored.isFounded) await persist(await this.until(() => roster.next(), signal));
  }

  // ── Links ──

  reachable(): number[] {
    const sinceMs =
      this.environment.clock.monotonicMs() - 2 * Math.max(this.settings.timeoutMs, helloEveryMs);
    return this.members.filter(
      id => id === this.settings.member || (this.#routes.get(id)?.heardMs ?? -Infinity) > sinceMs,
    );
  }
  listen(address: number, receiver: Receiver): void {
    this.#receivers.set(address, receiver);
  }
  send(from: number, to: number, bytes: Uint8Array): void {
    const [{ id }, route] = [this.#roster, this.#routes.get(memberAt(to))];
    if (memberAt(to) === this.settings.member)
      this.when(Promise.resolve(), () => this.#receivers.get(to)?.(from, bytes));
    else if (route && id)
      this.environment.send(encodePacket(this.#header, { type: 'data', from, to, id, bytes }), route.peer);
  }
  #receive(bytes: Uint8Array, peer: ReplicaId, deviceKey: Uint8Array): void {
    const decoded = decodePacket(bytes);
    if (!decoded.ok) return;
    const [packet, roster, member] = [decoded.value, this.#roster, memberAt(decoded.value.from)];
    const isMember =
      packet.type === 'hello'
        ? roster.receive(packet, toHex(deviceKey))
        : packet.id === roster.id && roster.keyOf(member) === toHex(deviceKey);
    if (isMember) {
      this.#routes.set(member, { peer, heardMs: this.environment.clock.monotonicMs() });
      if (packet.type === 'data') this.#receivers.get(packet.to)?.(packet.from, packet.bytes);
    } else if (!roster.stored.isFounded && packet.type === 'hello') throw new ClusterFailure('mismatch');
    else if (!this.#mismatched.has(member)) {
      this.#mismatched.add(member);
      this.emit({ type: 'mismatch', member });
    }
  }
  emit(event: ClusterEvent): void {
    // A listener that throws must not stop the member.
    queueMicrotask(() => this.settings.onEvent?.(event));
  }

  // ── Signatures ──

  /**
   * What is signed: `bytes` with the cluster's id. That covers space, name, protocol and members, so a
   * signature is valid nowhere else.
   */
  #statement(bytes: Uint8Array): Uint8Array {
    return concatBytes(signatureLabel, fromHex(this.#roster.id ?? ''), bytes);
  }
  sign(bytes: Uint8Array): Promise<Uint8Array> {
    return this.environment.sign(this.#statement(bytes));
  }
  async verify(claims: readonly Claim[]): Promise<boolean> {
    const keys = (this.#keys ??= this.members.map(id => fromHex(this.#roster.keyOf(id) ?? '')));
    const checks = claims.map(({ by, bytes, signature }) =>
      this.#verifier.verify(keys[by - 1] ?? new Uint8Array(), this.#statement(bytes), signature),
    );
    return (await Promise.all(checks)).every(Boolean);
  }

  // ── Steps and waiting ──

  /** Every input goes through here. A core that throws has broken an invariant, so the member stops. */
  guard(step: () => void): void {
    if (this.#failure) return;
    try {
      step();
    } catch (error) {
      void this.close(error);
    }
    this.#waiters.notify();
  }
  when<T>(promise: Promise<T>, step: (value: T) => void): void {
    promise.then(
      value => this.guard(() => step(value)),
      (error: unknown) => void this.close(error),
    );
  }
  /** Returns a function that cancels the timer. */
  after(ms: number, step: () => void): () => void {
    const stop = this.environment.after(ms, () => {
      cancel();
      this.guard(step);
    });
    const cancel = (): void => {
      stop();
      this.#cleanups.delete(cancel);
    };
    this.#cleanups.add(cancel);
    return cancel;
  }
  /** Now, and then periodically. */
  every(ms: number, step: () => void): void {
    step();
    this.after(ms, () => this.every(ms, step));
  }

  /** Queues one call of the program. Calls that name the same key run one after another. */
  call<T>(
    options: CallOptions | undefined,
    work: (signal: AbortSignal) => Promise<T>,
    keys: readonly string[] = [],
  ): Promise<T> {
    if (options instanceof AbortSignal) throw new TypeError('pass a signal as { signal }');
    checkKnown('a call of a cluster', options ?? {}, ['signal']);
    this.checkOpen(options?.signal);
    return this.#queue.add(work, options?.signal, keys);
  }
  /** The signal that bounds a call that asks no core, and so needs no place in the queue. */
  deadline(options: CallOptions = {}): AbortSignal {
    const signal = signalOf('a call of a cluster', options);
    return signal ?? AbortSignal.timeout(timeoutsPerCall * this.settings.timeoutMs);
  }
  checkOpen(signal?: AbortSignal): void {
    if (this.#failure) throw this.#failure;
    if (signal?.aborted) throw new ClusterFailure('unavailable', signal.reason);
  }
  /** Resolves with the first truthy result of `look`, which runs now and after each step. */
  until<T>(look: () => T | false | undefined, signal: AbortSignal | undefined): Promise<T> {
    return new Promise((resolve, reject) => {
      const check = (): void => {
        const found = !this.#failure && look();
        if (found) resolve(found);
        else if (this.#failure || signal?.aborted)
          reject(this.#failure ?? new ClusterFailure('unavailable', signal?.reason));
        else return;
        unsubscribe();
        signal?.removeEventListener('abort', check);
      };
      const unsubscribe = this.#waiters.subscribe(check);
      signal?.addEventListener('abort', check);
      check();
    });
  }

  onClose(cleanup: () => void): void {
    this.#cleanups.add(cleanup);
  }
  /** `cause`: why the member stops by itself. */
  close(cause?: unknown): Promise<void> {
    if (this.#failure === undefined) {
      this.#failure = cause instanceof ClusterFailure ? cause : new ClusterFailure('closed', cause);
      if (cause !== undefined && this.#roster.stored.isFounded)
        this.emit({ type: 'stopped', member: this.settings.member, failure: this.#failure });
    }
    this.#queue.close(this.#failure);
    for (const end of [...this.#cleanups]) end();
    this.#waiters.notify();
    this.#cleanups.clear();
    this.#receivers.clear();
    return (this.#closing ??= this.disk.close());
  }
}
