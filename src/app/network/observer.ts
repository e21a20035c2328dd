/**
 * Reads an `Observation` from a running space, and keeps its history. It samples on the replica's ticks, which
 * come from a Worker, so a hidden tab's charts have no gap.
 */
import { toHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { covers } from '../../clocks/vector-clock.ts';
import type { KnownMemberStatus } from '../../replica/raft-group/view.ts';
import type { PeerStatus, SyncStatus } from '../../replica/status.ts';
import { nameOf } from '../../ui/names.ts';
import { Naming } from '../session/naming.ts';
import type { NetworkReading } from '../session/network-session.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { actorsOf, labelOf } from './actors.ts';
import { EventLog } from './event-log.ts';
import {
  historyMs,
  type Actor,
  type LogCell,
  type Observation,
  type PhiPoint,
  type RaftRole,
  type RaftRow,
} from './observation.ts';

const sampleEveryMs = 450;
const logCellsMax = 8;
const rootDigits = 4;

/** An observation, with the readings that it was made from. */
export interface NetworkSample {
  readonly observation: Observation;
  readonly status: SyncStatus;
  readonly reading: NetworkReading;
  /** Both directions together, since the sample before. */
  readonly bytesPerS: ReadonlyMap<ReplicaId, number>;
}

export class Observer {
  sample: NetworkSample;
  readonly #session: SpaceSession;
  readonly #events: EventLog;
  /** Membership forgets a tab half a minute after it has gone. */
  readonly #tabIndexes = new Map<ReplicaId, number>();

  constructor(session: SpaceSession) {
    this.#session = session;
    this.#events = new EventLog(session);
    this.sample = this.#take(undefined);
  }

  /** Samples twice a second, and at each change in the Raft group. Returns a function that stops this. */
  watch(notify: () => void): () => void {
    const read = (): void => {
      this.read();
      notify();
    };
    const { group, network } = this.#session;
    const stopTicks = network.subscribeTicks(() => {
      if (nowMs() - this.sample.observation.atMs >= sampleEveryMs) read();
    });
    // A candidacy can be over before the next tick.
    const stopRaft = group.subscribe(() => {
      const { raft, voters } = this.sample.observation;
      const [own] = raft;
      const view = group.view();
      const areVotersSame = voters.length === (view?.voters.length ?? 0);
      if (!areVotersSame || own?.role !== this.#ownRole() || own.term !== view?.term) read();
    });
    return () => {
      stopTicks();
      stopRaft();
    };
  }

  read(): NetworkSample {
    this.sample = this.#take(this.sample);
    return this.sample;
  }

  #take(before: NetworkSample | undefined): NetworkSample {
    const session = this.#session;
    const atMs = nowMs();
    // Counted as in People, which may be open beside the network view.
    const status = session.shownStatus();
    const reading = session.network.read();
    for (const [id, tabIndex] of reading.tabIndexes) this.#tabIndexes.set(id, tabIndex);
    const { self, others } = actorsOf(session, status, this.#tabIndexes);
    const members = others.map(({ actor, peer }) => {
      const past = before?.observation.members.find(row => row.actor.id === actor.id)?.history ?? [];
      const point: PhiPoint = { atMs, phi: peer.phi ?? (isPresent(peer) ? 0 : Infinity) };
      const history = [...past.filter(one => atMs - one.atMs <= historyMs), point];
      return {
        actor,
        state: peer.member ?? (peer.state === 'gone' ? 'dead' : undefined),
        phi: peer.phi,
        history,
      } as const;
    });
    const copies = [self, ...others.map(({ actor }) => actor)].map(actor => {
      const root = reading.roots.get(actor.id);
      const clock =
        actor === self ? reading.clock : (reading.clocks.get(actor.id) ?? new Map<ReplicaId, number>());
      // A link that has ended takes its root along, which still is the root of the clock that we show.
      const last = before?.observation.copies.find(row => row.actor.id === actor.id);
      const lastRoot =
        last !== undefined && covers(last.clock, clock) && covers(clock, last.clock) ? last.root : undefined;
      return { actor, clock: new Map(clock), root: root ? toHex(root).slice(0, rootDigits) : lastRoot };
    });
    const raft = this.#raftRows(
      self,
      others.flatMap(({ actor, peer }) => (isPresent(peer) ? actor : [])),
    );
    const naming = new Naming(session, status);
    const view = session.group.view();
    const voterNames = new Map(
      view?.voters.map(({ member, deviceId }) => [member, deviceId ? naming.label(deviceId) : nameOf('')]),
    );
    const voters = [...voterNames.values()].sort();
    const labels = new Map(copies.map(({ actor }) => [actor.id, labelOf(actor)]));
    const leader = view?.leader?.replicaId;
    const events = this.#events.read(
      {
        self: self.id,
        labels,
        own: raft[0],
        leader,
        voters: view?.isChanging === true ? undefined : voterNames,
      },
      atMs,
    );
    const observation = {
      atMs,
      self,
      members,
      phiThreshold: status.phiThreshold,
      copies,
      raft,
      voters,
      events,
    };
    return { observation, status, reading, bytesPerS: trafficOf(before, reading, atMs) };
  }

  #raftRows(self: Actor, present: readonly Actor[]): RaftRow[] {
    const statuses = this.#session.group.view()?.statuses;
    const own = statuses?.get(self.id);
    if (own === undefined) return [];
    const others = present.flatMap(actor => {
      const status = statuses?.get(actor.id);
      return status
        ? { actor, role: roleOf(status), term: status.term, commitIndex: status.commitIndex }
        : [];
    });
    return [
      {
        actor: self,
        role: this.#ownRole(),
        term: own.term,
        commitIndex: own.commitIndex,
        log: this.#logEnd(),
      },
      ...others,
    ];
  }
  get #member() {
    return this.#session.replica.group?.member;
  }
  /** Peers report a pre-candidate as a candidate. */
  #ownRole(): RaftRole {
    const view = this.#session.group.view();
    if (view === undefined) return 'none';
    if (this.#member?.status().role === 'pre-candidate') return 'pre-candidate';
    return roleOf({ role: view.role, votes: view.voters.some(({ isSelf }) => isSelf) });
  }
  #logEnd(): LogCell[] {
    const member = this.#member;
    if (member === undefined) return [];
    const { firstIndex, lastIndex, commitIndex } = member.status();
    const entries = member.logEntries(Math.max(firstIndex, lastIndex + 1 - logCellsMax), lastIndex + 1);
    return entries.map(({ index, term }) => ({ index, term, isCommitted: index <= commitIndex }));
  }
}

const nowMs = (): number => performance.timeOrigin + performance.now();

/** On a link that carries messages, or through others. */
export const isPresent = ({ state }: PeerStatus): boolean => state === 'connected' || state === 'through';

const roleOf = ({ role, votes }: Pick<KnownMemberStatus, 'role' | 'votes'>): RaftRole =>
  role === 'follower' && !votes ? 'learner' : role;

function trafficOf(
  before: NetworkSample | undefined,
  now: NetworkReading,
  atMs: number,
): Map<ReplicaId, number> {
  const rates = new Map<ReplicaId, number>();
  if (before === undefined) return rates;
  const seconds = Math.max(0.05, (atMs - before.observation.atMs) / 1000);
  for (const [peer, link] of now.links) {
    const past = before.reading.links.get(peer);
    if (past === undefined) continue;
    const total = link.inBytes + link.outBytes;
    const passed = total - past.inBytes - past.outBytes;
    // A new connection counts from zero.
    rates.set(peer, (passed < 0 ? total : passed) / seconds);
  }
  return rates;
}
