/**
 * This tab's Raft member: its driver (`consensus/raft/driver.ts`) and its stored state. It carries out the
 * driver's effects on the disk and the links. Raft is safe only if a member remembers its votes, so after a
 * lost or copied store, and in each new epoch (a restart of the group under a signed epoch record), the
 * member is replaced by one with a new id.
 */
import { toHex } from '../../base/bytes.ts';
import { decode } from '../../base/codec.ts';
import { counterMax } from '../../base/limits.ts';
import { Driver, emptyLog, inheritedLog, type DriverEffect } from '../../consensus/raft/driver.ts';
import type { StoredLog } from '../../consensus/raft/log-storage.ts';
import { sealKey, type Machine } from '../../consensus/machine/machine.ts';
import type { MemberId } from '../../consensus/member.ts';
import { replay } from '../../consensus/voters/epoch.ts';
import type { AgreementRow } from '../../storage/store.ts';
import { epochIdOf, memberIdOf, nonceBytes, type SignedEpochRecord } from './epoch-record.ts';
import type { RaftGroupHost, RaftGroupEvent } from './config.ts';
import { writtenDeviceOf } from './leadership.ts';
import type { MemberStatus } from './messages.ts';
import { Questions } from './questions.ts';
import {
  readMemberState,
  MemberStateWriter,
  withoutRestricted,
  type FormerStore,
  type MemberState,
} from './rows.ts';
import { nowhere } from './sender.ts';
import { shownRole, supersededView, viewOf, type RaftGroupView, type LaterEpoch } from './view.ts';
import { RowQueue } from './row-queue.ts';
import type { RaftGroupContext } from './context.ts';

export class LocalMember {
  readonly writes: RowQueue;
  readonly questions = new Questions(event => this.notify(event));
  /** Determines the member id until the first replacement. */
  readonly firstNonce: Uint8Array;
  /** The disk had no trace of a member under this tab index. */
  readonly isNew: boolean;
  isPaused = false;
  /** Writes that have finished during the pause. If notified of them, a sole voter would go on deciding. */
  readonly #heldBack: (() => void)[] = [];
  /** Until this member is replaced. */
  supersededBy: LaterEpoch | undefined;
  readonly #context: RaftGroupContext;
  readonly #host: RaftGroupHost;
  readonly #writer: MemberStateWriter;
  #memberState: MemberState | undefined;
  #epochId: string | undefined;
  #driver: Driver | undefined;
  /** No copy of our store can have this member id. */
  #isIdUnique: boolean;
  #lastSummary = '';

  constructor(context: RaftGroupContext) {
    const { host, config } = context;
    this.#context = context;
    this.#host = host;
    this.writes = new RowQueue(host);
    this.firstNonce = this.newNonce();
    const stored = host.gate === undefined ? withoutRestricted(config.stored) : config.stored;
    const read = readMemberState(stored, config.tabIndex);
    const restored = read.type === 'kept' ? read.memberState : undefined;
    this.#writer = new MemberStateWriter(config.tabIndex, stored, restored);
    this.#isIdUnique = config.isOriginal === true || restored === undefined;
    this.isNew = read.type === 'none';
    if (read.type === 'lost') host.refuse('agreement: stored member lost', undefined);
    if (restored !== undefined) this.#start(restored);
  }

  get memberState(): MemberState | undefined {
    return this.#memberState;
  }
  get epochId(): string | undefined {
    return this.#epochId;
  }
  /** Undefined until the member state is on disk. */
  get driver(): Driver | undefined {
    return this.#driver;
  }
  /** It decides nothing and has no vote, and keeps its state. */
  get isStopped(): boolean {
    return this.isPaused || this.supersededBy !== undefined;
  }
  get isSoleVoter(): boolean {
    const { incoming = [], outgoing = [] } = this.#driver?.configuration ?? {};
    return incoming.length === 1 && outgoing.length === 0 && incoming[0] === this.#driver?.id;
  }
  /** The member that the group has agreed on to begin the next epoch. It decides nothing more (renewal.ts). */
  get renewer(): MemberId | undefined {
    const seal = this.#driver?.machine.get(sealKey)?.value;
    const read = seal && decode(seal, reader => reader.varUint(counterMax));
    return read && (read.ok ? read.value : 0);
  }
  /** The member's election priority. */
  get priority(): number {
    return this.#context.attention.priority(this.#host.clock.monotonicMs(), this.#driver, this.#epochId);
  }
  /** Whether the log is on disk up to `index`. Entries may be applied shortly before that. */
  hasStored(index: number): boolean {
    const { compacted, entries } = this.#driver?.stored() ?? emptyLog();
    return (entries.at(-1) ?? compacted).index >= index;
  }
  /**
   * The state with the log's entries up to `index`, and at least those that are known to be committed. A member
   * that has just started has applied none of them.
   */
  machineAt(index: number): Machine | undefined {
    const log = this.#driver?.stored() ?? this.#memberState?.log;
    if (log === undefined) return undefined;
    const lastIndex = (log.entries.at(-1) ?? log.compacted).index;
    const upTo = Math.min(lastIndex, Math.max(index, log.hardState.commitIndex));
    const applied = this.#driver?.machine;
    return applied !== undefined && applied.index >= upTo ? applied : replay(log, upTo);
  }
  /** All that it has stored. A write that is under way goes on top of them. */
  rows(): readonly AgreementRow[] {
    const memberState = this.#memberState;
    if (memberState === undefined) return [];
    const writer = new MemberStateWriter(
      this.#context.config.tabIndex,
      { agreement: [], damaged: [] },
      undefined,
    );
    return writer.begin({ ...memberState, log: this.#driver?.stored() ?? memberState.log }).agreement ?? [];
  }
  forget(store: FormerStore): void {
    if (this.#memberState === undefined) return;
    const former = this.#memberState.former.filter(one => one !== store);
    this.#memberState = { ...this.#memberState, former };
    // If the disk refuses this, the store is read again at the next opening, and found to be accounted for.
    this.#host.emit({
      type: 'keep-rows',
      token: this.#host.newToken(),
      transaction: this.#writer.keepFormer(former),
    });
  }
  view(): RaftGroupView {
    const view = viewOf(
      this.#host,
      this.#driver,
      this.#memberState,
      this.#context.knownMembers,
      this.#epochId,
    );
    if (this.isPaused) return { ...view, decides: false, isPaused: true };
    if (this.supersededBy !== undefined) return supersededView(view, this.supersededBy.deciders);
    const { driver, renewer } = this;
    if (driver === undefined || renewer === undefined) return view;
    return supersededView(view, [writtenDeviceOf(driver.machine, renewer) ?? []].flat());
  }

  setPaused(isPaused: boolean): void {
    this.isPaused = isPaused;
    for (const persisted of this.#heldBack.splice(0)) persisted();
    this.notifyIfChanged();
  }

  /** Replaces the member. The new driver starts once `memberState` is on disk. */
  replace(memberState: MemberState): void {
    this.questions.giveUp();
    this.#driver = this.supersededBy = undefined;
    this.#isIdUnique = true;
    this.#memberState = memberState;
    this.#epochId = epochIdOf(this.#host.crypto, memberState.epochRecord);
    this.writes.write(this.#writer.begin(memberState), () => {
      this.#start(memberState);
      if (this.#waitsForDisk(memberState.epochRecord))
        this.#context.sender.epochRecord(memberState.epochRecord);
    });
    if (this.announcedEpochRecord !== undefined) this.#context.sender.epochRecord(memberState.epochRecord);
  }
  /** The epoch record to send to peers. */
  get announcedEpochRecord(): SignedEpochRecord | undefined {
    const epochRecord = this.#memberState?.epochRecord;
    return epochRecord && this.#driver === undefined && this.#waitsForDisk(epochRecord)
      ? undefined
      : epochRecord;
  }
  /**
   * Peers follow an epoch record as learners. If its signer then closed without having stored it, that epoch would
   * have no voter, and the signer would follow its own record too (AGREE26).
   */
  #waitsForDisk({ accessHash, record }: SignedEpochRecord): boolean {
    return record.signer === toHex(this.#host.deviceKey) || accessHash !== undefined;
  }
  #start(memberState: MemberState): void {
    const { random } = this.#context.config;
    const { tickMs, electionTicks, snapshotEveryEntries } = this.#context.tuning;
    const id = memberIdOf(this.#host.crypto, this.#host.deviceKey, memberState.nonce);
    const { epoch } = memberState.epochRecord.record;
    this.#memberState = memberState;
    this.#epochId = epochIdOf(this.#host.crypto, memberState.epochRecord);
    const config = { id, random, tickMs, electionTicks, snapshotEveryEntries, epoch };
    this.#driver = new Driver(
      { ...config, readsTime: hasStoreReservations, priority: this.priority },
      memberState.log,
      this.#host.clock.monotonicMs(),
    );
    this.notifyIfChanged();
  }
  /** The stored votes are lost, so a new member with an empty log takes over. */
  #startOver(): void {
    const memberState = this.#memberState;
    if (memberState === undefined) return;
    this.#host.refuse('agreement: stored member lost', undefined);
    this.replace({ ...memberState, nonce: this.newNonce(), log: emptyLog() });
  }
  /**
   * A copy of our store runs elsewhere and may vote under our member id. Each side continues as a
   * new member that keeps the committed state and has cast no vote.
   */
  copied(): void {
    const [memberState, driver] = [this.#memberState, this.#driver];
    if (this.#isIdUnique || memberState === undefined || driver === undefined) return;
    this.#host.refuse('agreement: member copied', undefined);
    this.#context.doubles.notify(this.status());
    this.#context.primaryTab?.places.forget();
    driver.freeze();
    this.replace({ ...memberState, nonce: this.newNonce(), log: inheritedLog(driver.stored()) });
  }
  newNonce(): Uint8Array {
    return Uint8Array.from({ length: nonceBytes }, () => this.#context.config.random.below(256));
  }

  /** The status that this member reports to its peers. */
  status(): MemberStatus {
    const driver = this.#driver;
    const status = driver?.status();
    const nonce = this.#memberState?.nonce ?? this.firstNonce;
    const traits = { ...this.#context.config.traits, isVisible: this.#context.attention.isVisible };
    // A member announces no role until its state is on disk, and none in an epoch that has ended.
    if (driver === undefined || status === undefined || this.supersededBy !== undefined)
      return { nonce, traits, epochId: undefined, role: 'none', term: 0, leaderId: 0, ...nowhere };
    const { term, leaderId, commitIndex, lastIndex } = status;
    const [applied, lastTerm] = [driver.machine.index, lastTermOf(driver.stored())];
    const role = shownRole(status.role);
    return {
      nonce,
      traits,
      epochId: this.#epochId,
      role,
      term,
      leaderId,
      commitIndex,
      applied,
      lastTerm,
      lastIndex,
    };
  }

  run(effects: readonly DriverEffect[]): void {
    this.carryOut(effects);
    this.notifyIfChanged();
  }
  carryOut(effects: readonly DriverEffect[]): void {
    for (const effect of effects) {
      switch (effect.type) {
        case 'persist': {
          const driver = this.#driver;
          const persisted = (): void => {
            if (this.isPaused) this.#heldBack.push(persisted);
            else if (driver === this.#driver && driver !== undefined)
              this.run(driver.persisted(effect.token));
          };
          this.writes.write(this.#writer.write(effect.changes), persisted);
          break;
        }
        case 'send':
          this.#context.sender.frame(effect.to, effect.bytes, this.#epochId, effect.isRoutine);
          break;
        case 'answered':
          this.questions.answered(effect.request, effect.outcome);
          break;
        case 'readable':
          this.questions.readable(effect.read);
          break;
        case 'refused':
          this.#host.refuse(
            `agreement: ${effect.reason}`,
            this.#context.knownMembers.find(effect.from)?.replicaId,
          );
          break;
        case 'store-lost':
          this.#startOver();
          break;
      }
    }
  }
  notify(event: RaftGroupEvent): void {
    this.#host.emit({ type: 'group', told: event });
  }
  /** Emits `changed` if anything in `view()` may have changed. */
  notifyIfChanged(): void {
    const driver = this.#driver;
    const status = driver?.status();
    const known = this.#context.knownMembers
      .here(this.#epochId)
      .map(
        ({ known: { member, role, term, applied }, peer }) =>
          `${member}${peer.isConnected ? '+' : '-'}${role}${term}/${applied}`,
      );
    const { term, leaderId, commitIndex, role } = status ?? {};
    const summary = [
      this.isPaused,
      this.supersededBy?.epoch,
      this.#epochId,
      role,
      term,
      leaderId,
      commitIndex,
      driver?.machine.index,
      ...known,
    ].join();
    if (summary === this.#lastSummary) return;
    this.#lastSummary = summary;
    this.notify({ type: 'changed' });
  }
}

/** Reservations of `space.store` end by the machine's time (`store/participant.ts`). */
function hasStoreReservations(machine: Machine): boolean {
  const read = machine.range({ from: 'store/reservation/', to: 'store/reservation0' }, { limit: 1 });
  return !read.ok || read.items.length > 0;
}

export function lastTermOf({ compacted, entries }: StoredLog): number {
  return (entries.at(-1) ?? compacted).term;
}
