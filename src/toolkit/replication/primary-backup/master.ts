/**
 * The master of a primary-backup group (van Renesse and Schneider 2004, section 3): it detects failures by
 * heartbeats, and issues numbered views, which say which replicas serve in which order. While it is down
 * leases run out and the group stops, but nothing is lost. Inputs in, effects out, as for a replica.
 */
import type { MemberId } from '../../../consensus/member.ts';
import { Outbox, type Effect } from '../outbox.ts';
import { masterSettingsOf, type MasterConfig } from './config.ts';
import {
  decodeReplicaMessage,
  encodeReplicaMessage,
  type MessageOf,
  type ReplicaMessage,
} from './messages.ts';
import type { StoredView } from './storage.ts';
import { nextChain, type Health, type View } from './view.ts';

/** What `ViewMaster` asks its host to do. */
export type MasterEffect = Effect<StoredView, never>;

interface Contact {
  /** When the master may declare it offline. */
  readonly expiresMs: number;
  /** Its newest heartbeat since the master started. */
  readonly heartbeat?: MessageOf<'heartbeat'>;
}

/** Detects failed replicas, and decides their order in the next view. */
export class ViewMaster {
  readonly #settings: Required<MasterConfig>;
  readonly #outbox: Outbox<StoredView, ReplicaMessage, never>;
  /** The replicas that count as alive. */
  readonly #contacts = new Map<MemberId, Contact>();
  /** Replicas that a serving one cannot reach, and until when that report counts. */
  readonly #stalledUntilMs = new Map<MemberId, number>();
  #stored: StoredView;

  /** `stored` is the last change that was persisted, if any. */
  constructor(config: MasterConfig, stored?: StoredView) {
    this.#settings = masterSettingsOf(config);
    const { master, replicas, clock, failoverMs } = this.#settings;
    this.#outbox = new Outbox(master, encodeReplicaMessage, () => undefined);
    const chain = replicas.map(id => ({ id, state: 'serving' as const }));
    this.#stored = stored ?? { view: { number: 0, chain }, incarnations: new Map() };
    // It may have granted a lease just before it crashed.
    for (const { id, state } of this.view.chain)
      if (state !== 'offline' && state !== 'last-serving')
        this.#contacts.set(id, { expiresMs: clock.monotonicMs() + failoverMs });
  }

  get view(): View {
    return this.#stored.view;
  }
  /** On the monotonic clock. */
  get nextTickMs(): number {
    return Math.min(...[...this.#contacts.values()].map(({ expiresMs }) => expiresMs));
  }

  receive(from: MemberId, bytes: Uint8Array): readonly MasterEffect[] {
    const decoded = decodeReplicaMessage(bytes);
    if (!decoded.ok) this.#outbox.refuse(from, decoded.reason);
    else if (!this.#settings.replicas.includes(from))
      this.#outbox.refuse(from, 'the sender is not a replica');
    else if (decoded.value.type !== 'heartbeat' && decoded.value.type !== 'stalled')
      this.#outbox.refuse(from, 'the master takes only heartbeats');
    else if (decoded.value.view > this.view.number)
      this.#outbox.refuse(from, 'a view that this master has not issued');
    else if (decoded.value.type === 'stalled') this.#stalled(from, decoded.value);
    else this.#heartbeat(from, decoded.value);
    return this.#outbox.flush();
  }

  persisted(token: number): readonly MasterEffect[] {
    return this.#outbox.persisted(token);
  }

  pass(): readonly MasterEffect[] {
    const nowMs = this.#settings.clock.monotonicMs();
    for (const [id, { expiresMs }] of this.#contacts) if (nowMs >= expiresMs) this.#contacts.delete(id);
    this.#reconfigure(this.#stored.incarnations);
    return this.#outbox.flush();
  }

  #stalled(from: MemberId, { view, member }: MessageOf<'stalled'>): void {
    const { clock, failoverMs, replicas } = this.#settings;
    if (
      view === this.view.number &&
      this.#serves(from) &&
      !this.#isStalled(from) &&
      replicas.includes(member)
    )
      this.#stalledUntilMs.set(member, clock.monotonicMs() + failoverMs / 2);
  }
  #isStalled(id: MemberId): boolean {
    return this.#settings.clock.monotonicMs() < (this.#stalledUntilMs.get(id) ?? -Infinity);
  }
  #serves(member: MemberId): boolean {
    return this.view.chain.some(({ id, state }) => id === member && state === 'serving');
  }

  #heartbeat(from: MemberId, heartbeat: MessageOf<'heartbeat'>): void {
    // Its lease must run out before it is removed, as if it had fallen silent.
    if (this.#isStalled(from) && this.#serves(from)) return;
    const { clock, failoverMs } = this.#settings;
    const { incarnations } = this.#stored;
    const known = incarnations.get(from) ?? 0;
    const hasRestarted = heartbeat.incarnation > known;
    const lastBeat = hasRestarted ? 0 : (this.#contacts.get(from)?.heartbeat?.beat ?? 0);
    if (heartbeat.incarnation < known || heartbeat.beat <= lastBeat) return;
    this.#contacts.set(from, { expiresMs: clock.monotonicMs() + failoverMs, heartbeat });
    const next = hasRestarted ? new Map(incarnations).set(from, heartbeat.incarnation) : incarnations;
    if (!this.#reconfigure(next)) this.#sendView(from);
  }

  #healthOf(id: MemberId): Health {
    const contact = this.#contacts.get(id);
    if (contact === undefined || (this.#isStalled(id) && !this.#serves(id))) return 'offline';
    // Having caught up in an earlier view means nothing: writes may have passed it by since.
    return contact.heartbeat?.isCaughtUp === true && contact.heartbeat.view === this.view.number
      ? 'up-to-date'
      : 'online';
  }
  /** Issues a new view if the chain has changed or a replica has restarted. Returns whether it did. */
  #reconfigure(incarnations: StoredView['incarnations']): boolean {
    const { number, chain: before } = this.view;
    const chain = nextChain(before, id => this.#healthOf(id));
    const isSame = chain.every(({ id, state }, at) => before[at]?.id === id && before[at].state === state);
    if (isSame && incarnations === this.#stored.incarnations) return false;
    this.#stored = { view: { number: number + 1, chain }, incarnations };
    this.#outbox.write(this.#stored);
    for (const id of this.#contacts.keys()) this.#sendView(id);
    return true;
  }
  #sendView(to: MemberId): void {
    const heartbeat = this.#contacts.get(to)?.heartbeat;
    if (heartbeat === undefined) return;
    const { number, chain } = this.view;
    const { incarnation, beat } = heartbeat;
    this.#outbox.send(to, { type: 'view', view: number, incarnation, beat, chain });
  }
}
