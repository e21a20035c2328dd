/**
 * A schedule that broke ZooKeeper. What a right server does not let happen is left out, so it is
 * not what comes next that is judged, but what must hold after each step; and when the schedule is
 * over the others come back, and all must end with one log that has whatever was committed.
 */
import { lineOf, type Difference } from '../stories.ts';
import { Ensemble, logOf, told, type Member } from '../../../src/consensus/zab/ensemble.testing.ts';

type Step = readonly [verb: string, at: string, ...about: (string | readonly string[])[]];
export interface Schedule {
  readonly breaks: string;
  readonly start: string;
  readonly schedule: readonly Step[];
}

export function playSchedule(text: string, { breaks, start, schedule }: Schedule): Difference | undefined {
  const player = new SchedulePlayer(start, namesIn(start, schedule));
  for (const step of schedule) {
    const broken = player.play(step) ? player.broken() : 'this step is not known here';
    if (broken !== undefined) return { line: lineOf(text, step), expected: breaks, actual: broken };
  }
  player.end();
  const broken = player.broken() ?? player.unfinished();
  return broken === undefined
    ? undefined
    : { line: lineOf(text, schedule.at(-1)), expected: breaks, actual: broken };
}

function namesIn(start: string, schedule: readonly Step[]): readonly string[] {
  const told = [start, ...schedule.flatMap(([, ...names]) => names.flat())].join(' ');
  return [...new Set(told.match(/\bs\d+\b/g))].sort();
}
/**
 * `s0 leads in epoch 1; 1.1 is committed everywhere, 1.2 is proposed and in the log of s0 alone`
 */
function read(start: string): {
  readonly leader: string;
  readonly epoch: number;
  readonly committed: number;
  readonly entries: number;
  /** Who has all of them. */
  readonly holders: readonly string[];
} {
  const [, leader, epoch] = /(\w+) leads in epoch (\d+)/.exec(start) ?? [];
  if (leader === undefined) throw new Error(`This beginning is not known: ${start}`);
  const [, committed = 0] = /\d+\.(\d+) (?:is|are) committed/.exec(start) ?? [];
  const counters = [...start.matchAll(/\d+\.(\d+)/g)].map(([, counter]) => Number(counter));
  const holders = /in the logs? of (.+)/.exec(start)?.[1]?.match(/\bs\d+\b/g) ?? [];
  return {
    leader,
    epoch: Number(epoch),
    committed: Number(committed),
    entries: Math.max(0, ...counters),
    holders,
  };
}

class SchedulePlayer {
  readonly #ensemble: Ensemble;
  /** All that any leader had committed. */
  #committed: readonly string[] = [];

  constructor(start: string, names: readonly string[]) {
    const { leader: told, epoch, committed, entries, holders } = read(start);
    this.#ensemble = new Ensemble(names, epoch);
    const leader = this.#ensemble.get(told);
    this.#ensemble.begin(leader, committed, entries);
    for (const holder of holders.map(name => this.#ensemble.get(name)))
      while (this.#ensemble.next(holder, leader) !== undefined) this.#ensemble.take(holder, leader);
  }

  /** Whether it is a step of schedules. */
  play([verb, name, ...about]: Step): boolean {
    const ensemble = this.#ensemble;
    const at = ensemble.get(name);
    const [first] = about;
    const other = typeof first === 'string' && first.startsWith('s') ? ensemble.get(first) : undefined;
    switch (verb) {
      case 'leads':
        return ensemble.leader === at;
      case 'crash':
        if (at.up) ensemble.crash(at);
        return true;
      case 'start':
        if (!at.up) ensemble.start(at);
        return true;
      case 'cut':
        if (other !== undefined) ensemble.cut(at, other);
        return true;
      case 'elect':
        this.#elect([at, ...about.flat().map(one => ensemble.get(one))]);
        return true;
      case 'synchronise':
        if (other?.server.isLeading === true) ensemble.synchronise(other, at);
        else if (other !== undefined) ensemble.synchronise(at, other);
        return true;
      case 'request':
        ensemble.request(at);
        return true;
      default:
        return this.#read(
          verb,
          at,
          other ?? ensemble.withId(at.server.leaderId),
          about.find(one => one !== other?.name),
        );
    }
  }
  /** Whom these elect by what they have: that may be another than the schedule names. */
  #elect(among: readonly Member[]): void {
    const looking = among.filter(({ up, server }) => up && server.phase === 'election');
    const leader = this.#ensemble.elected(looking);
    if (leader === undefined || 2 * looking.length <= this.#ensemble.members.length) return;
    this.#ensemble.discover(
      leader,
      looking.filter(one => one !== leader),
    );
  }
  /**
   * `take-commit-in-sync`: it reads the next message, if that is it. Disks are as slow as can be:
   * what is written gets there when nothing goes on without it.
   */
  #read(verb: string, at: Member, from: Member | undefined, about: unknown): boolean {
    const type = /^(?:take|accept)-(?:(ack)-of-)?(.+?)(?:-in-sync)?$/
      .exec(verb)
      ?.slice(1)
      .filter(Boolean)
      .join('-');
    if (type === undefined) return false;
    if (!at.up || from?.up !== true) return true;
    if (this.#ensemble.next(at, from) === undefined) this.#ensemble.write(from);
    const message = this.#ensemble.next(at, from);
    if (message?.type !== type) return true;
    const zxid =
      message.type === 'proposal' ? message.entry.zxid : 'zxid' in message ? message.zxid : undefined;
    if (zxid !== undefined && about !== undefined && told(zxid) !== about) return true;
    // To accept is to have it on disk.
    this.#ensemble.take(at, from, verb.startsWith('accept-'));
    return true;
  }

  /** What does not hold, if anything. */
  broken(): string | undefined {
    const { leader, members } = this.#ensemble;
    if (leader === undefined || leader.server.phase === 'discovery') return undefined;
    const { server } = leader;
    const log = logOf(server.history);
    if (!isBeginning(this.#committed, log))
      return `${leader.name} leads with ${log.join()}, though ${this.#committed.join()} was committed`;
    if (server.phase === 'broadcast') this.#committed = log.slice(0, server.committed);
    for (const { name, up, server: follower } of members) {
      const { history, leaderId } = follower;
      if (!up || leaderId !== leader.id || history.currentEpoch !== server.history.currentEpoch) continue;
      if (!isBeginning(logOf(history), log))
        return `${name} follows with ${logOf(history).join()}, and ${leader.name} has ${log.join()}`;
    }
    return undefined;
  }

  /** All come back, and go on as servers do. */
  end(): void {
    const ensemble = this.#ensemble;
    for (const member of ensemble.members) {
      for (const other of ensemble.members) ensemble.cut(member, other);
      if (!member.up) ensemble.start(member);
    }
    this.#elect(ensemble.members);
    const { leader } = ensemble;
    if (leader === undefined) return;
    for (const member of ensemble.members) if (member !== leader) ensemble.synchronise(leader, member);
    ensemble.deliver();
  }
  unfinished(): string | undefined {
    const logs = this.#ensemble.members.map(({ disk }) => logOf(disk).join());
    return new Set(logs).size === 1 ? undefined : `the logs end as ${logs.join(' and ')}`;
  }
}

const isBeginning = (some: readonly string[], all: readonly string[]): boolean =>
  some.every((zxid, at) => all[at] === zxid);
