/**
 * Turns what a replica did into sentences: membership's trace events, the sync messages on its links, and the
 * changes of its Raft member.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { TraceEvent } from '../../base/trace.ts';
import type { LinkId } from '../../net/transport.ts';
import { isRepairAnswer, repairStepOf, type RepairStep } from '../../recording/repair-step.ts';
import { nameOf } from '../../ui/names.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { Taped } from '../session/tape.ts';
import { eventStrings as strings } from './event-strings.ts';
import type { NetworkEvent, RaftRow } from './observation.ts';

const eventsMax = 100;
/** The rounds of one walk, and repeated pulls, are one event. */
const repeatsWithinMs = 2000;

type Told = Omit<NetworkEvent, 'atMs'>;

type EventSession = Pick<SpaceSession, 'network' | 'writerOf'>;

export interface Moment {
  readonly self: ReplicaId;
  readonly labels: ReadonlyMap<ReplicaId, string>;
  readonly own: RaftRow | undefined;
  readonly leader: ReplicaId | undefined;
  /** The names of the voters by their ids. Undefined during a joint configuration. */
  readonly voters: ReadonlyMap<number, string> | undefined;
}

export class EventLog {
  readonly #session: EventSession;
  /** A member that has left keeps its name here. */
  readonly #labels = new Map<ReplicaId, string>();
  readonly #memberStates = new Map<ReplicaId, string>();
  readonly #unanswered = new Map<LinkId, RepairStep>();
  #events: readonly NetworkEvent[] = [];
  /** By this page's monotonic clock. */
  #readUntilMs = -Infinity;
  #before: Moment | undefined;
  #announcedTerm = 0;

  constructor(session: EventSession) {
    this.#session = session;
  }

  /** Oldest first. */
  read(moment: Moment, nowMs: number): readonly NetworkEvent[] {
    for (const [id, label] of moment.labels) this.#labels.set(id, label);
    const { traced, passed, ends } = this.#session.network.lastMinute();
    const sinceMs = this.#readUntilMs;
    const found: NetworkEvent[] = [];
    const add = (atMs: number, told: Told | undefined): void => {
      this.#readUntilMs = Math.max(this.#readUntilMs, atMs);
      if (told !== undefined) found.push({ atMs: performance.timeOrigin + atMs, ...told });
    };
    const by = this.#labelOf(moment.self);
    for (const { atMs, event } of traced) if (atMs > sinceMs) add(atMs, this.#traced(by, moment.self, event));
    for (const entry of passed) {
      if (entry.atMs <= sinceMs || entry.linkId === undefined) continue;
      const { step, isOwn } = this.#repairIn(entry.linkId, entry) ?? {};
      add(entry.atMs, step && toldOf(step, by, this.#labelOf(ends.get(entry.linkId)), isOwn === true));
    }
    for (const told of this.#raft(by, moment)) found.push({ atMs: nowMs, type: 'raft', ...told });
    if (found.length > 0) this.#events = withoutRepeats([...this.#events, ...found]).slice(-eventsMax);
    return this.#events;
  }

  /** A cut may have dropped our own step, so it counts once it is answered. A walk shows in the peer's steps. */
  #repairIn(
    linkId: LinkId,
    entry: Taped,
  ): { readonly step: RepairStep; readonly isOwn: boolean } | undefined {
    const unanswered = this.#unanswered.get(linkId);
    const isAnswer = entry.type === 'heard' && isRepairAnswer(entry.bytes);
    if (isAnswer || entry.type === 'down') this.#unanswered.delete(linkId);
    if (isAnswer) return unanswered && { step: unanswered, isOwn: true };
    const step = 'bytes' in entry ? repairStepOf(entry.bytes) : undefined;
    if (entry.type !== 'sent') return step && { step, isOwn: false };
    if (step !== undefined && step.type !== 'walk') this.#unanswered.set(linkId, step);
    return undefined;
  }

  #labelOf(id: ReplicaId | undefined): string {
    if (id === undefined) return nameOf('');
    const label = this.#labels.get(id);
    if (label !== undefined) return label;
    // It left before the first look. `writerOf` takes a replica of an unknown device for our own.
    const { profile, self } = this.#session.writerOf(id);
    return nameOf(self ? '' : profile.name);
  }

  #traced(by: string, self: ReplicaId, event: TraceEvent): Told | undefined {
    if (!('replicaId' in event)) return undefined;
    const name = this.#labelOf(event.replicaId);
    if (event.type === 'log-forked') return { type: 'fork', sentence: strings.fork(by, name) };
    if (event.replicaId === self) return undefined;
    if (event.type === 'suspected')
      return { type: 'suspicion', subject: name, sentence: strings.suspects(by, name, event.phi) };
    if (event.type === 'refuted')
      return { type: 'refutation', subject: name, sentence: strings.refutes(name, event.incarnation) };
    if (event.type === 'buried')
      return { type: 'death', subject: name, sentence: strings.declaresDead(by, name) };
    if (event.type !== 'member') return undefined;
    const before = this.#memberStates.get(event.replicaId);
    this.#memberStates.set(event.replicaId, event.state);
    if (event.state === before) return undefined;
    const sentence = strings.gossip(name, event.state);
    // Hearing of a death is the same event as declaring it, for whoever joins several logs.
    return event.state === 'dead' ? { type: 'death', subject: name, sentence } : { type: 'gossip', sentence };
  }

  #raft(by: string, moment: Moment): Omit<Told, 'type'>[] {
    const { own, leader, voters } = moment;
    const before = this.#before;
    if (own === undefined) return [];
    this.#before = { ...moment, voters: voters ?? before?.voters };
    // A new epoch begins its terms again.
    if (own.term < this.#announcedTerm) this.#announcedTerm = 0;
    const isNewLeader = leader !== undefined && own.term !== this.#announcedTerm;
    if (isNewLeader) this.#announcedTerm = own.term;
    // What was so at the first look did not happen then.
    if (before?.own === undefined) return [];
    const sentences: string[] = [];
    if (before.own.role === 'leader' && own.role !== 'leader') sentences.push(strings.stepsDown(by));
    if (own.role === 'pre-candidate' && before.own.role !== own.role) sentences.push(strings.preVote(by));
    if (own.role === 'candidate' && before.own.term !== own.term)
      sentences.push(strings.campaigns(by, own.term));
    const subject = this.#labelOf(leader);
    const ofLeader = isNewLeader ? [strings.elected(subject, own.term)] : [];
    // A name that arrives late changes no voter, and neither does a group that has only now been loaded.
    const [was, is] = [before.voters, voters].map(some => [...(some?.keys() ?? [])].sort().join());
    if (voters !== undefined && was !== '' && is !== '' && was !== is)
      ofLeader.push(strings.voters([...voters.values()].sort()));
    return [
      ...sentences.map(sentence => ({ sentence })),
      ...ofLeader.map(sentence => ({ sentence, subject })),
    ];
  }
}

function toldOf(step: RepairStep, by: string, peer: string, isOwn: boolean): Told {
  const [from, to] = isOwn ? [by, peer] : [peer, by];
  if (step.type === 'pull') return { type: 'pull', subject: from, sentence: strings.pulls(from, to) };
  if (step.type === 'want') return { type: 'walk', sentence: strings.wants(from, to, step.keys) };
  return { type: 'walk', sentence: strings.walk(...([by, peer].sort() as [string, string])) };
}

/** In the order of time. Events with the same key within `withinMs` are one. */
export function withoutRepeats(
  events: readonly NetworkEvent[],
  withinMs = repeatsWithinMs,
  keyOf = ({ sentence }: NetworkEvent): string => sentence,
): NetworkEvent[] {
  const lastMs = new Map<string, number>();
  return events
    .toSorted((a, b) => a.atMs - b.atMs)
    .filter(event => {
      const isRepeat = event.atMs - (lastMs.get(keyOf(event)) ?? -Infinity) < withinMs;
      if (!isRepeat) lastMs.set(keyOf(event), event.atMs);
      return !isRepeat;
    });
}
