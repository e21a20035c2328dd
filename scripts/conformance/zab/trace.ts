/**
 * A trace of ZooKeeper's specification (MSPEC_2 of Disalg-ICS-NJU/zookeeper-tla-spec): each of its
 * actions done by our server, and every server's state compared after it.
 */
import { compare, type Difference } from '../stories.ts';
import { Ensemble, logOf, told, type Member } from '../../../src/consensus/zab/ensemble.testing.ts';
import type { ZabMessage } from '../../../src/consensus/zab/messages.ts';
import type { Standing } from '../../../src/consensus/zab/zxid.ts';

interface State {
  readonly up: boolean;
  readonly role: string;
  readonly phase: string;
  readonly log: readonly string[];
  readonly committed: number;
  readonly delivered: number;
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly leader: string | null;
}
export interface Step {
  readonly do: string;
  readonly at: string;
  readonly with?: string | readonly string[];
  readonly about?: readonly unknown[];
  readonly after: Readonly<Record<string, State>>;
}
export interface Trace {
  readonly servers: readonly string[];
  readonly steps: readonly Step[];
}

/** Actions that read one message, and which. */
const reads: Readonly<Record<string, readonly ZabMessage['type'][]>> = {
  FollowerProcessSyncMessage: ['diff', 'trunc'],
  FollowerProcessPROPOSALInSync: ['proposal'],
  FollowerProcessCOMMITInSync: ['commit'],
  FollowerProcessNEWLEADER: ['new-leader'],
  FollowerProcessUPTODATE: ['up-to-date'],
  FollowerProcessPROPOSAL: ['proposal'],
  FollowerProcessCOMMIT: ['commit'],
  LeaderProcessACKLD: ['ack-new-leader'],
  LeaderProcessACK: ['ack'],
};

/** A message as a trace tells what its action is about. */
function aboutOf(message: ZabMessage): readonly string[] {
  switch (message.type) {
    case 'diff':
    case 'trunc':
      return [message.type.toUpperCase(), told(message.zxid)];
    case 'proposal':
      return [told(message.entry.zxid)];
    case 'ack':
    case 'commit':
      return [told(message.zxid)];
    case 'up-to-date':
      return [`${message.epoch}.0`];
    default:
      return [];
  }
}

export function playTrace(text: string, { servers, steps }: Trace): Difference | undefined {
  const player = new TracePlayer(servers);
  for (const step of steps) {
    const wrong = player.play(step);
    if (wrong !== undefined) return compare(text, step, [step.do, ...(step.about ?? [])], wrong);
    const difference = compare(text, step, step.after, player.states());
    if (difference !== undefined) return difference;
  }
  return undefined;
}

class TracePlayer {
  readonly #ensemble: Ensemble;
  /**
   * ZooKeeper writes the epoch of a new leader before the entries that belong to it, and may crash
   * between (ZOOKEEPER-4643). Here both are one write, so what a trace has on disk already is kept
   * beside it.
   */
  readonly #ahead = new Map<Member, number>();

  constructor(servers: readonly string[]) {
    this.#ensemble = new Ensemble([...servers].sort(), 1);
  }

  /** What it did instead, if anything. */
  play(step: Step): unknown {
    const ensemble = this.#ensemble;
    const at = ensemble.get(step.at);
    const others = [step.with ?? []].flat().map(name => ensemble.get(name));
    const [other] = others;
    switch (step.do) {
      case 'SetInitState': {
        const { committed, log } = step.after[step.at] ?? { committed: 0, log: [] };
        ensemble.begin(at, committed, log.length);
        return undefined;
      }
      case 'ElectionAndDiscovery': {
        const elected = ensemble.elected([at, ...others], one => this.#standingOf(one));
        if (elected !== at) return `elects ${elected?.name ?? 'nobody'}`;
        ensemble.discover(at, others);
        return undefined;
      }
      case 'NodeCrash':
        // The epoch is on disk by then; if nothing belongs to it, that is the whole write.
        if (at.writes.every(({ changes }) => changes.every(({ entries }) => entries.length === 0)))
          ensemble.write(at);
        ensemble.crash(at);
        return undefined;
      case 'NodeStart':
        ensemble.start(at);
        return undefined;
      case 'PartitionStart':
        for (const one of others) ensemble.cut(at, one);
        return undefined;
      case 'PartitionRecover':
        // Nobody says anything before the next election.
        return undefined;
      case 'LeaderProcessRequest':
        return ensemble.request(at) ? undefined : 'refuses';
      default:
        return other === undefined ? 'is not known' : this.#playWith(step, at, other);
    }
  }
  #playWith(step: Step, at: Member, other: Member): unknown {
    const ensemble = this.#ensemble;
    if (step.do === 'LeaderSyncFollower')
      return ensemble.synchronise(at, other) ? undefined : 'has nobody to synchronise';
    if (step.do === 'FollowerProcessNEWLEADERAfterCurrentEpochUpdated') {
      this.#ahead.delete(at);
      ensemble.write(at);
      return undefined;
    }
    const types = reads[step.do];
    if (types === undefined) return 'is not known';
    const message = ensemble.next(at, other);
    if (message === undefined || !types.includes(message.type)) return `gets ${message?.type ?? 'nothing'}`;
    const about = aboutOf(message);
    if (about.join() !== (step.about ?? []).join()) return [step.do, ...about];
    if (message.type === 'new-leader') this.#ahead.set(at, message.epoch);
    ensemble.take(at, other, message.type !== 'new-leader');
    return undefined;
  }

  #standingOf(member: Member): Standing {
    const { currentEpoch, last } = (member.up ? member.server.history : member.disk).standing;
    return { currentEpoch: Math.max(currentEpoch, this.#ahead.get(member) ?? 0), last };
  }
  states(): Readonly<Record<string, State>> {
    return Object.fromEntries(this.#ensemble.members.map(member => [member.name, this.#stateOf(member)]));
  }
  #stateOf(member: Member): State {
    const { up, disk, server } = member;
    const phase = up ? server.phase : 'election';
    const log = logOf(disk);
    // ZooKeeper applies all that it has when it begins to look for a leader.
    const delivered = { election: log.length, broadcast: server.committed }[phase as string];
    const role = phase === 'election' ? 'looking' : server.isLeading ? 'leading' : 'following';
    return {
      up,
      role,
      phase,
      log,
      committed: server.committed,
      delivered: delivered ?? server.begunWith,
      acceptedEpoch: (up ? server.history : disk).acceptedEpoch,
      currentEpoch: this.#standingOf(member).currentEpoch,
      leader: role === 'following' ? (this.#ensemble.withId(server.leaderId)?.name ?? null) : null,
    };
  }
}
