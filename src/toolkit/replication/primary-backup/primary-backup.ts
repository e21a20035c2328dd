/**
 * One replica of a key-value store with a single order of writes, in one of four modes. They share
 * views, failover and catching up, and differ in who passes a write on and who answers:
 *
 * - `async`: the primary answers from its own disk, then sends to the backups. Any replica reads.
 * - `sync`: the primary answers when all backups have the write. The primary reads.
 * - `chain` (van Renesse and Schneider 2004): writes pass from head to tail. The tail reads.
 * - `craq` (Terrace and Freedman 2009): a chain in which any replica reads, and asks the tail only
 *   about a key with an uncommitted write.
 *
 * Inputs in, effects out. After each input, `pass` is due at `nextTickMs`. SPEC.md has the rules.
 */
import { assert, assertNever } from '../../../base/assert.ts';
import type { MemberId } from '../../../consensus/member.ts';
import { Outbox } from '../outbox.ts';
import { checkedValue, checkKey } from '../wire.ts';
import { CatchUp, CatchUpSource } from './catch-up.ts';
import { settingsOf, type PrimaryBackupConfig } from './config.ts';
import { isServing, type Host, type ReplicaRequest, type ReplicaEffect } from './host.ts';
import { Lease } from './lease.ts';
import { Downstream, Upstream } from './links.ts';
import {
  decodeReplicaMessage,
  encodeReplicaMessage,
  type MessageOf,
  type ReplicaMessage,
} from './messages.ts';
import { Requests } from './requests.ts';
import { Service } from './service.ts';
import { Stalls } from './stalls.ts';
import { MemoryReplicaStorage, type StoredReplica } from './storage.ts';
import { isChained, roleIn, type View } from './view.ts';

/** Messages that count only in the view in which they were sent. */
type LinkMessage = MessageOf<'append' | 'ack' | 'digest' | 'patch' | 'version'>;

/** One replica of primary-backup replication, chain replication or CRAQ. */
export class PrimaryBackup {
  readonly id: MemberId;
  readonly #host: Host;
  readonly #requests: Requests;
  readonly #service: Service;
  readonly #stalls: Stalls;
  #upstream: Upstream | undefined;
  #downstream: readonly Downstream[] = [];
  #catchUp: CatchUp | undefined;
  #catchUpSource: CatchUpSource | undefined;

  constructor(config: PrimaryBackupConfig, stored: StoredReplica) {
    const settings = settingsOf(config);
    const state = new MemoryReplicaStorage(stored);
    const outbox: Host['outbox'] = new Outbox(config.id, encodeReplicaMessage, message => {
      this.#handle(this.id, message);
    });
    const view = { number: 0, chain: [] };
    this.id = config.id;
    this.#host = {
      settings,
      state,
      outbox,
      lease: new Lease(settings.clock, settings.failoverMs),
      view,
      role: roleIn(view, this.id, settings.mode),
      change(change) {
        state.change(change);
        outbox.write(change);
      },
      commit: sequence => {
        this.#commit(sequence);
      },
    };
    this.#host.change({ type: 'incarnation', incarnation: stored.incarnation + 1 });
    this.#requests = new Requests(this.#host);
    this.#service = new Service(this.#host);
    this.#stalls = new Stalls(this.#host);
  }

  /** The newest view that this process has seen; number 0 before the first. */
  get view(): View {
    return this.#host.view;
  }
  /** Whether it is `serving` in its view, and holds a lease. */
  get isServing(): boolean {
    return isServing(this.#host);
  }
  /** On the monotonic clock. */
  get nextTickMs(): number {
    const timers = [this.#host.lease, this.#requests, this.#catchUp, ...this.#downstream];
    return Math.min(...timers.map(timer => timer?.dueMs ?? Infinity));
  }

  /** Whether this replica knows all its writes of the key to be committed. */
  isClean(key: string): boolean {
    return this.#host.state.isClean(key);
  }

  /** Starts a request, at any replica. An `answered` effect with the same `request` ends it. */
  ask(request: number, ask: ReplicaRequest): readonly ReplicaEffect[] {
    assert(
      ['read', 'write', 'delete'].includes(ask.type),
      `a request is read, write or delete; got ${ask.type}`,
    );
    checkKey(ask.key);
    const value = ask.type === 'write' ? checkedValue(ask.value) : undefined;
    this.#requests.begin(request, ask.key, ask.type !== 'read', value);
    return this.#host.outbox.flush();
  }

  receive(from: MemberId, bytes: Uint8Array): readonly ReplicaEffect[] {
    const decoded = decodeReplicaMessage(bytes);
    const reason = decoded.ok ? this.#objection(from, decoded.value) : decoded.reason;
    if (reason !== undefined) this.#host.outbox.refuse(from, reason);
    else if (decoded.ok) this.#handle(from, decoded.value);
    return this.#host.outbox.flush();
  }

  persisted(token: number): readonly ReplicaEffect[] {
    return this.#host.outbox.persisted(token);
  }

  pass(): readonly ReplicaEffect[] {
    const { settings, state, lease, view, outbox } = this.#host;
    const nowMs = settings.clock.monotonicMs();
    if (nowMs >= lease.dueMs) {
      // Entries that are not committed on disk would have to be fetched again after an absence.
      outbox.checkpoint();
      outbox.send(settings.master, {
        type: 'heartbeat',
        view: view.number,
        incarnation: state.incarnation,
        beat: lease.nextBeat(),
        isCaughtUp: this.#catchUp?.isDone ?? false,
      });
      this.#stalls.report(this.#downstream);
    }
    for (const link of this.#downstream) link.pass(nowMs);
    this.#catchUp?.pass(nowMs);
    this.#requests.pass(nowMs);
    return outbox.flush();
  }

  #objection(from: MemberId, message: ReplicaMessage): string | undefined {
    const { settings, view } = this.#host;
    const { master, replicas } = settings;
    if (message.type === 'view') {
      if (from !== master) return 'a view from another member than the master';
      const ids = message.chain.map(({ id }) => id);
      const isOurs = ids.length === replicas.length && replicas.every(id => ids.includes(id));
      return isOurs ? undefined : 'a view of other replicas';
    }
    if (!replicas.includes(from)) return 'the sender is not a replica';
    if (message.type === 'heartbeat' || message.type === 'stalled') return 'a heartbeat is for the master';
    return message.view === view.number ? this.#objectionInView(from, message) : undefined;
  }
  #objectionInView(from: MemberId, message: ReplicaMessage): string | undefined {
    const { state, role } = this.#host;
    const { type } = message;
    if ((type === 'append' || type === 'patch') && from !== role.upstream)
      return `${type} from a replica that is not upstream`;
    if ((type === 'ack' || type === 'digest') && !role.downstream.includes(from))
      return `${type} from a replica that is not downstream`;
    if (type === 'patch' && role.state !== 'syncing') return 'a patch for a replica that is not syncing';
    if (role.state !== 'serving') return undefined;
    const claimed = type === 'ack' ? message.stored : 'committed' in message ? message.committed : 0;
    return claimed > state.last
      ? `${type} names entry ${claimed}, but this replica's last is ${state.last}`
      : undefined;
  }

  #handle(from: MemberId, message: ReplicaMessage): void {
    if (message.type === 'heartbeat') return;
    if (message.type === 'view') this.#viewReceived(message);
    else if (message.type === 'ping' || message.type === 'pong') this.#stalls.receive(from, message.type);
    else if (message.type === 'write') this.#service.write(from, message);
    else if (message.type === 'read' || message.type === 'query') this.#service.read(from, message);
    else if (message.type === 'reply') this.#requests.reply(message.operation, message.value);
    else if (message.view === this.#host.view.number) this.#handleInView(from, message as LinkMessage);
    this.#advance();
  }
  #handleInView(from: MemberId, message: LinkMessage): void {
    const { settings, state, role } = this.#host;
    switch (message.type) {
      case 'append': {
        const { last } = state;
        this.#upstream?.append(message);
        this.#advance(!isChained(settings.mode) || state.last === last);
        break;
      }
      case 'ack':
        this.#downstream.find(({ member }) => member === from)?.acknowledged(message);
        break;
      case 'digest':
        (this.#catchUpSource ??= new CatchUpSource(this.#host)).answer(from, message);
        break;
      case 'patch':
        this.#catchUp?.patch(message);
        break;
      case 'version':
        if (role.state === 'serving') this.#requests.version(message);
        break;
      default:
        assertNever(message);
    }
  }

  #viewReceived({ view: number, incarnation, beat, chain }: MessageOf<'view'>): void {
    const host = this.#host;
    // A view issued for an earlier process may have links whose state died with that process.
    if (incarnation !== host.state.incarnation || number < host.view.number) return;
    const wasServing = isServing(host);
    const isNew = number > host.view.number;
    host.lease.renew(beat);
    if (isNew) this.#install({ number, chain });
    if (isNew || (!wasServing && isServing(host))) this.#requests.retryAll();
  }
  #install(view: View): void {
    const host = this.#host;
    host.view = view;
    host.role = roleIn(view, this.id, host.settings.mode);
    const { state, upstream, downstream } = host.role;
    this.#service.viewChanged();
    this.#catchUpSource = undefined;
    this.#catchUp = state === 'syncing' && upstream !== undefined ? new CatchUp(host, upstream) : undefined;
    this.#upstream = upstream === undefined ? undefined : new Upstream(host, upstream);
    this.#downstream = downstream.map(member => new Downstream(host, member));
  }

  /** Commits what all downstream replicas have, and passes entries down and acknowledgements up. */
  #advance(mustAcknowledge = false): void {
    const { settings, state, role } = this.#host;
    const isOnPath = role.state === 'serving' || role.state === 'syncing';
    // A backup cannot know what the other backups have: it learns of commits from the primary.
    if (isOnPath && (isChained(settings.mode) || role.head === this.id))
      this.#commit(Math.min(state.last, ...this.#downstream.map(({ stored }) => stored)));
    for (const link of this.#downstream) link.pump();
    this.#upstream?.acknowledge(mustAcknowledge);
  }
  #commit(sequence: number): void {
    const { state, outbox } = this.#host;
    if (sequence <= state.committed) return;
    this.#catchUp?.committing(state.pending.slice(0, sequence - state.committed));
    const change = { type: 'commit', sequence } as const;
    state.change(change);
    // If a crash loses it, the entries are pending again and are committed again.
    outbox.writeLazily(change);
    this.#service.committed();
  }
}
