/**
 * One server of Zab: it looks for a leader, opens an epoch with it or as it, makes the followers'
 * logs the leader's, and then broadcasts. Pure, without time, bytes and disks: its host says
 * whom to follow (`peer.ts`), keeps the order of what goes between two servers, and tells when the
 * disk has what was changed. SPEC.md has the rules.
 */
import { assert } from '../../base/assert.ts';
import { nobody, type MemberId } from '../member.ts';
import { done, type ProposeResult, type StepResult } from '../results.ts';
import { Follower } from './follower.ts';
import type { Entry, History, HistoryChange, Snapshot, Value } from './history.ts';
import { Leader } from './leader.ts';
import type { ZabMessage } from './messages.ts';
import type { Phase, RoleHost } from './role-host.ts';

export interface Outgoing {
  readonly to: MemberId;
  readonly message: ZabMessage;
}
/**
 * A message that is sent once all earlier changes are on disk, unless the server has left its role by then.
 */
export interface Promised extends Outgoing {
  readonly attempt: number;
}

const nobodyIs: ReadonlySet<MemberId> = new Set();

export class Server implements RoleHost {
  readonly id: MemberId;
  readonly history: History;
  phase: Phase = 'election';
  leaderId: MemberId = nobody;
  /** The last epoch in which it broadcast. */
  era = 0;
  /** What the leader says is committed. It counts while this server broadcasts. */
  committed: number;
  /** The length of the prefix that its log has in common with its leader's. */
  begunWith: number;
  /** To be sent, in order. */
  messages: Outgoing[] = [];
  promises: Promised[] = [];
  #changes: HistoryChange[] = [];
  /** The entries of the last change, while more may be added to it. */
  #appended: Entry[] | undefined = undefined;
  #delivered: number;
  #role: Leader | Follower | undefined = undefined;
  /** Counts roles, so that a message that was meant for an earlier one is recognised. */
  #attempt = 0;

  constructor(id: MemberId, history: History) {
    this.id = id;
    this.history = history;
    this.committed = this.#delivered = history.snapshot?.index ?? 0;
    this.begunWith = history.lastIndex;
  }
  get isLeading(): boolean {
    return this.leaderId === this.id;
  }
  /** Whom to synchronise: they have accepted this leader's epoch. */
  get waiting(): readonly MemberId[] {
    return this.#role instanceof Leader ? [...this.#role.waiting.keys()] : [];
  }
  /** Who needs a snapshot before it can follow. */
  get behind(): ReadonlySet<MemberId> {
    return this.#role instanceof Leader ? this.#role.behind : nobodyIs;
  }
  /** All up to here was committed at some time, and stays so. */
  get delivered(): number {
    return this.#delivered;
  }

  // ── Election ──────────────────────────────────────────────────────────────────────────────────────────────

  /** Returns to leader election. */
  look(): void {
    const role = this.#role;
    this.#role = undefined;
    this.#attempt++;
    this.phase = 'election';
    this.leaderId = nobody;
    this.messages = [];
    if (role instanceof Follower) role.stop();
    this.begunWith = this.history.lastIndex;
  }
  lead(): void {
    this.#begin(this.id);
    const leader = new Leader(this);
    this.#role = leader;
    leader.open();
  }
  follow(leader: MemberId): void {
    assert(leader !== this.id, 'nobody follows itself');
    this.#begin(leader);
    this.#role = new Follower(this);
  }
  #begin(leader: MemberId): void {
    if (this.phase !== 'election') this.look();
    this.#attempt++;
    this.phase = 'discovery';
    this.leaderId = leader;
  }
  /** The link to this one has ended. */
  lost(peer: MemberId): void {
    if (this.#role instanceof Leader) this.#role.lost(peer);
    else if (peer === this.leaderId) this.look();
  }

  // ── Discovery, synchronisation, broadcast ─────────────────────────────────────────────────────────────────

  receive(from: MemberId, message: ZabMessage): StepResult {
    return this.#role?.receive(from, message) ?? done;
  }
  /** Sends a waiting follower what it lacks, and from then on every proposal. */
  synchronise(follower: MemberId): void {
    if (this.#role instanceof Leader) this.#role.synchronise(follower);
  }
  propose(value: Value): ProposeResult {
    if (!(this.#role instanceof Leader) || this.phase !== 'broadcast')
      return { ok: false, reason: 'not-leader', leaderId: this.leaderId };
    return this.#role.propose(value);
  }
  /** The disk has what was changed before these. */
  stored(promises: readonly Promised[]): void {
    for (const { attempt, to, message } of promises) {
      if (attempt !== this.#attempt) continue;
      if (to === this.id) this.receive(to, message);
      else this.messages.push({ to, message });
    }
  }
  /** Returns whether its leader's snapshot has replaced all that it had. */
  restore(snapshot: Snapshot): boolean {
    return this.#role instanceof Follower && this.#role.restore(snapshot);
  }

  // ── For its roles ─────────────────────────────────────────────────────────────────────────────────────────

  send(to: MemberId, message: ZabMessage): void {
    this.messages.push({ to, message });
  }
  promise(to: MemberId, message: ZabMessage): void {
    this.promises.push({ attempt: this.#attempt, to, message });
  }
  change(change: Partial<HistoryChange>): void {
    const entries = [...(change.entries ?? [])];
    const whole = { ...change, entries };
    this.history.change(whole);
    this.#changes.push(whole);
    this.#appended = change.kept === undefined ? entries : undefined;
  }
  append(entry: Entry): void {
    if (this.#appended === undefined) {
      this.change({ entries: [entry] });
      return;
    }
    this.history.change({ entries: [entry] });
    this.#appended.push(entry);
  }
  /** What is not on its way to the disk yet. */
  takeChanges(): readonly HistoryChange[] {
    const changes = this.#changes;
    this.#changes = [];
    this.#appended = undefined;
    return changes;
  }
  /** Enters the broadcast phase: the logs are synchronised, and committed up to this index. */
  broadcast(committed: number): void {
    this.phase = 'broadcast';
    this.era = this.history.currentEpoch;
    this.commit(committed);
  }
  /** While it broadcasts: all up to here is committed. */
  commit(index: number): void {
    this.committed = Math.max(this.committed, index);
    this.settle(this.committed);
  }
  /** Records that all up to here is committed, whoever reported it. */
  settle(index: number): void {
    this.#delivered = Math.max(this.#delivered, index);
    this.history.settle(index);
  }
}
