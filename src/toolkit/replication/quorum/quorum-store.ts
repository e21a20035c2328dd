/**
 * One member of a leaderless key-value store in the style of Dynamo (DeCandia et al. 2007). Any member
 * coordinates requests, and each key is stored on N members, its **homes**. Concurrent writes become
 * siblings. It is not linearizable, even if R + W > N: SPEC.md says what it promises.
 *
 * Inputs in, effects out. After each input, `pass` is due at `nextTickMs`.
 */
import { assert, assertNever } from '../../../base/assert.ts';
import { counterMax } from '../../../base/limits.ts';
import type { ReadonlyVectorClock } from '../../../clocks/vector-clock.ts';
import type { MemberId } from '../../../consensus/member.ts';
import { Outbox } from '../outbox.ts';
import { checkedValue, checkKey } from '../wire.ts';
import { AntiEntropy } from './anti-entropy.ts';
import { settingsOf, type QuorumConfig } from './config.ts';
import { Coordinator } from './coordinator.ts';
import { Hints } from './hints.ts';
import type { CausalContext, Host, QuorumRequest, QuorumEffect } from './host.ts';
import { decodeQuorumMessage, encodeQuorumMessage, type QuorumMessage } from './messages.ts';
import { Placement } from './placement.ts';
import { MemoryQuorumStorage, type StoredQuorum } from './storage.ts';
import { memberOf, mergeVersions, nextVersion, siblingsMax, type Version } from './versions.ts';

/**
 * One member of a leaderless key-value store with read and write quorums, as in Dynamo. It does no I/O:
 * each call returns effects, which the caller executes.
 *
 * @group Start here
 * @example
 * ```ts
 * import { MemoryQuorumStorage, QuorumStore, quorumPresets, type QuorumEffect } from 'peerloom/replication';
 *
 * const clock = { monotonicMs: () => performance.now(), wallMs: Date.now };
 * const members = [1, 2, 3];
 * const config = { members, clock, ...quorumPresets.balanced };
 * const stores = members.map(id => new QuorumStore({ ...config, id }, new MemoryQuorumStorage()));
 * const store = (id: number) => stores[id - 1]!;
 *
 * // Member 3 gets no messages. The other two are a quorum.
 * function run(id: number, effects: readonly QuorumEffect[]): void {
 *   for (const effect of effects) {
 *     if (effect.type === 'persist') run(id, store(id).persisted(effect.token));
 *     if (effect.type === 'send' && effect.to !== 3) run(effect.to, store(effect.to).receive(id, effect.bytes));
 *     if (effect.type === 'answered') console.log(effect.outcome.ok); // true
 *   }
 * }
 * run(1, store(1).ask(0, { type: 'write', key: 'cart', value: Uint8Array.of(7) }));
 * ```
 */
export class QuorumStore {
  readonly id: MemberId;
  readonly #host: Host;
  readonly #hints: Hints;
  readonly #antiEntropy: AntiEntropy;
  readonly #coordinator: Coordinator;

  constructor(config: QuorumConfig, stored: StoredQuorum) {
    const settings = settingsOf(config);
    const state = new MemoryQuorumStorage(stored);
    const outbox: Host['outbox'] = new Outbox(config.id, encodeQuorumMessage, message => {
      this.#handle(this.id, message);
    });
    this.id = config.id;
    this.#host = {
      settings,
      placement: new Placement(settings),
      state,
      outbox,
      change(change) {
        state.change(change);
        outbox.write(change);
      },
    };
    this.#host.change({ type: 'incarnation', incarnation: stored.incarnation + 1 });
    this.#hints = new Hints(this.#host);
    this.#antiEntropy = new AntiEntropy(this.#host);
    this.#coordinator = new Coordinator(this.#host, this.#hints);
  }

  /** On the monotonic clock. */
  get nextTickMs(): number {
    return Math.min(this.#coordinator.dueMs, this.#hints.dueMs, this.#antiEntropy.dueMs);
  }
  /** The key's homes in this member's region. A request costs least at one of them. */
  homesOf(key: string): readonly MemberId[] {
    return [...this.#host.placement.of(key).homes];
  }

  /** Starts a request. An `answered` effect with the same `request` ends it. */
  ask(request: number, ask: QuorumRequest): readonly QuorumEffect[] {
    const { outbox } = this.#host;
    checkKey(ask.key);
    if (this.#coordinator.isFull) outbox.fail(request, { ok: false, reason: 'overloaded' });
    else if (ask.type === 'read') this.#coordinator.begin(request, ask.key);
    else if (ask.type === 'write') this.#write(request, ask.key, checkedValue(ask.value), ask.context);
    else {
      assert((ask.type as string) === 'delete', `a request is read, write or delete; got ${ask.type}`);
      assert((ask.context as unknown) !== undefined, 'a delete needs the context of a read');
      this.#write(request, ask.key, undefined, ask.context);
    }
    return outbox.flush();
  }

  receive(from: MemberId, bytes: Uint8Array): readonly QuorumEffect[] {
    const decoded = decodeQuorumMessage(bytes);
    const reason = decoded.ok ? this.#objection(from, decoded.value) : decoded.reason;
    if (reason !== undefined) this.#host.outbox.refuse(from, reason);
    else if (decoded.ok) this.#handle(from, decoded.value);
    return this.#host.outbox.flush();
  }

  persisted(token: number): readonly QuorumEffect[] {
    return this.#host.outbox.persisted(token);
  }

  pass(): readonly QuorumEffect[] {
    const nowMs = this.#host.settings.clock.monotonicMs();
    this.#coordinator.pass(nowMs);
    this.#hints.pass(nowMs);
    this.#antiEntropy.pass(nowMs);
    return this.#host.outbox.flush();
  }

  #write(
    request: number,
    key: string,
    value: Uint8Array | undefined,
    context: CausalContext | undefined,
  ): void {
    const { state, placement, outbox } = this.#host;
    const clock = new Map(context?.clock);
    assert(
      context === undefined || (context.key === key && this.#isOfMembers(clock)),
      `the context must come from a read or write of "${key}" in this store`,
    );
    const before = state.records.get(key) ?? [];
    const version = nextVersion(this.id, before, clock, value);
    const siblings = mergeVersions(before, [version]);
    if (siblings.length > siblingsMax) {
      outbox.fail(request, { ok: false, reason: 'too-many-siblings' });
      return;
    }
    this.#store(key, siblings);
    this.#coordinator.begin(request, key, siblings);
    // Other regions get the write by hinted handoff, which is durable and which no client waits for.
    for (const home of placement.of(key).remoteHomes) {
      this.#hints.store(home, key, siblings);
      this.#hints.handOff(home);
    }
  }
  #store(key: string, incoming: readonly Version[]): void {
    const before = this.#host.state.records.get(key) ?? [];
    const versions = mergeVersions(before, incoming);
    if (versions === before) return;
    this.#host.change({ type: 'record', key, versions });
    this.#antiEntropy.changed(key);
  }

  #isOfMembers(clock: ReadonlyVectorClock): boolean {
    const { members } = this.#host.settings;
    return [...clock].every(
      ([actor, count]) =>
        members.includes(memberOf(actor)) && Number.isInteger(count) && count >= 0 && count < counterMax,
    );
  }
  #objection(from: MemberId, message: QuorumMessage): string | undefined {
    const { settings, placement } = this.#host;
    if (!settings.members.includes(from)) return 'the sender is not a member';
    if (!('versions' in message)) return undefined;
    for (const { dot, context } of message.versions)
      if (!settings.members.includes(memberOf(dot.replicaId)) || !this.#isOfMembers(context))
        return 'a version names a writer that is not a member';
    if (message.type === 'got') return undefined;
    const home = message.type === 'put' ? message.home : this.id;
    return placement.of(message.key).allHomes.includes(home) ? undefined : `${home} is not a home of the key`;
  }
  #handle(from: MemberId, message: QuorumMessage): void {
    const { state, placement, outbox } = this.#host;
    this.#coordinator.heardFrom(from);
    switch (message.type) {
      case 'get': {
        const { operation, key } = message;
        const isHome = placement.of(key).homes.includes(this.id);
        const versions = isHome ? (state.records.get(key) ?? []) : this.#hints.versionsOf(key);
        outbox.send(from, { type: 'got', operation, versions });
        break;
      }
      case 'put':
        if (message.home === this.id) this.#store(message.key, message.versions);
        else if (!this.#hints.store(message.home, message.key, message.versions)) break;
        outbox.send(from, { type: 'stored', operation: message.operation });
        break;
      case 'got':
        this.#coordinator.reply(from, message.operation, message.versions);
        break;
      case 'stored':
        this.#coordinator.reply(from, message.operation, undefined);
        break;
      case 'repair':
        this.#store(message.key, message.versions);
        break;
      case 'handoff':
        this.#store(message.key, message.versions);
        outbox.send(from, { type: 'handed', key: message.key, dots: message.versions.map(({ dot }) => dot) });
        break;
      case 'handed':
        this.#hints.handed(from, message.key, message.dots);
        break;
      case 'walk':
        this.#antiEntropy.walk(from, message.items);
        break;
      case 'want':
        this.#antiEntropy.want(from, message.leaves);
        break;
      default:
        assertNever(message);
    }
  }
}
