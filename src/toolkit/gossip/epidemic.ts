/**
 * Epidemic dissemination (Demers et al. 1987, "Epidemic algorithms for replicated database maintenance",
 * section 1.3). In each round a member calls k peers that it picks at random. A source that told everybody
 * itself would send N messages, and leave members out if it crashed. Here all know after O(log N) rounds.
 *
 * This is the paper's simple epidemic, in which nobody stops. In its rumour mongering (section 1.4), a member
 * stops spreading what others already know. Departures: the paper calls one peer in a round, and by push only
 * those who know something call here.
 */
import { checkType } from '../../base/arguments.ts';
import type { Random } from '../../base/ports.ts';

/** The configuration of `Epidemic`. */
export interface EpidemicConfig {
  /** This member's number: `0 <= id < members`. */
  readonly id: number;
  readonly members: number;
  /** How many peers it calls in a round. With fewer peers than that, it calls all. */
  readonly fanout: number;
  /** `push`: a caller tells what it knows. `push-pull`: it also asks for what it lacks. */
  readonly mode: 'push' | 'push-pull';
  readonly random: Random;
}

/** Plain data, which JSON can carry. A `push-pull` is answered with a `reply`, if the caller lacks something. */
export interface EpidemicMessage {
  readonly type: 'push' | 'push-pull' | 'reply';
  readonly rumours: readonly string[];
}
/** A message to send. It may be lost, repeated or late. */
export interface EpidemicSend {
  readonly to: number;
  readonly message: EpidemicMessage;
}

/** One member of a group that spreads rumours by gossip. It keeps every rumour, and sends all in each call. */
export class Epidemic {
  readonly #config: EpidemicConfig;
  #known: readonly string[] = [];
  /** What it knew when the round began. What it learns in a round, it passes on from the next. */
  #spreading = this.#known;

  constructor(config: EpidemicConfig) {
    const { id, members, fanout } = config;
    if (![id, members, fanout].every(Number.isSafeInteger) || id < 0 || id >= members || fanout < 1)
      throw new RangeError(
        `Epidemic takes whole numbers with 0 <= id < members and fanout >= 1; got ${id}, ${members} and ${fanout}`,
      );
    if (!['push', 'push-pull'].includes(config.mode))
      throw new RangeError(`Epidemic's mode is 'push' or 'push-pull'; got ${config.mode}`);
    checkType('random', config.random, 'object');
    this.#config = config;
  }

  /** In the order in which this member learned them. */
  get rumours(): readonly string[] {
    return this.#known;
  }

  /** Starts a rumour here. */
  add(rumour: string): void {
    if (!this.#known.includes(rumour)) this.#known = [...this.#known, rumour];
  }

  /** Begins a round, and returns its calls. */
  round(): readonly EpidemicSend[] {
    const { id, members, fanout, mode, random } = this.#config;
    this.#spreading = this.#known;
    const calls: EpidemicSend[] = [];
    if (mode === 'push' && this.#known.length === 0) return calls;
    const message = { type: mode, rumours: this.#known };
    while (calls.length < Math.min(fanout, members - 1)) {
      const to = (id + 1 + random.below(members - 1)) % members;
      if (!calls.some(call => call.to === to)) calls.push({ to, message });
    }
    return calls;
  }

  /** Learns a message's rumours, and returns the reply if there is one. */
  receive(from: number, { type, rumours }: EpidemicMessage): EpidemicSend | undefined {
    for (const rumour of rumours) this.add(rumour);
    if (type !== 'push-pull') return undefined;
    const lacking = this.#spreading.filter(rumour => !rumours.includes(rumour));
    return lacking.length === 0 ? undefined : { to: from, message: { type: 'reply', rumours: lacking } };
  }
}
