/**
 * Runs an experiment: the production code on the simulator's network, in virtual time, and records what can
 * be seen. The same experiment gives the same recording wherever the same code runs it.
 *
 * Steps are applied between two events of the world. If they were scheduled among the events beforehand, one
 * might land on the other side of an event of the same instant, and a live action would give another run than
 * the same step read from a link.
 */
import type { SyncChecker } from '../../sim/checker.ts';
import { schedule } from '../../sim/sync/inflict.ts';
import type { Plan } from '../../sim/sync/plan.ts';
import { World } from '../../sim/sync/world.ts';
import type { DeviceIndex, Experiment, Step } from '../../recording/experiment.ts';
import type { Recording } from '../../recording/recording.ts';
import { Bookings } from './bookings.ts';
import { Cast } from './cast.ts';
import { DeviceApp } from './device-app.ts';
import { FixedTimeout } from './fixed-timeout.ts';
import { found } from './founding.ts';
import { KnowledgeLog } from './knowledge.ts';
import { Knots } from './knots.ts';
import { Messages } from './messages.ts';
import { Steps } from './steps.ts';
import { Pages } from './verdicts/pages.ts';
import { truths, type Truth } from './truths.ts';
import { verdictsOf } from './verdicts/verdicts.ts';
import { Wires } from './wires.ts';
import { withStamps, Writings } from './writings.ts';

/** By then somebody leads, or nobody can. */
const leaderWithinMs = 10_000;
const pollEveryMs = 50;

const quiet = { editsPerS: 0, burst: 1, place: 'end', deletes: 0, lengthMax: 0, pastes: 0 } as const;

const planOf = ({ seed, devices, forMs }: Experiment, { strangers = [], faults = [] }: Truth): Plan => ({
  seed,
  nodes: devices.map((_, device) => ({ device, workload: quiet })),
  strangers,
  latencyMs: [20, 60],
  weather: {},
  disk: { strictMs: 3, relaxedMs: 1, jitterMs: 4 },
  documents: 1,
  safetyMs: forMs,
  faults,
  core: undefined,
});

const watchersOf = (
  world: World,
  cast: Cast,
  hasRegister: boolean,
  appOf: (device: DeviceIndex) => DeviceApp | undefined,
) => {
  const knots = new Knots(world, cast);
  return {
    knots,
    knowledge: new KnowledgeLog(world, cast, hasRegister, appOf),
    messages: new Messages(world, cast, (from, said) => knots.sent(from, said)),
    writings: new Writings(world, cast),
    wires: new Wires(world, cast),
    pages: new Pages(world, cast),
  };
};
type Watchers = ReturnType<typeof watchersOf>;

/** A run in progress. An experiment with the same beginning can continue it. */
export class Playing {
  #experiment: Experiment;
  readonly #truth: Truth;
  readonly #world: World;
  readonly #cast: Cast;
  readonly #apps = new Map<DeviceIndex, DeviceApp>();
  readonly #bookings = new Bookings();
  readonly #watchers: Watchers;
  readonly #steps: Steps;
  /** All steps, in order, and how many of them are done. */
  #due: readonly Step[];
  #done = 0;
  #beginsMs: number | undefined;

  constructor(experiment: Experiment) {
    const { devices: names, rules } = experiment;
    this.#experiment = experiment;
    this.#truth = rules.belief === undefined ? {} : truths[rules.belief];
    this.#due = dueOf(experiment, this.#truth);
    this.#cast = new Cast(names);
    const hasRegister = rules.lastWriterWins === true;
    const appOf = (device: DeviceIndex) => this.#apps.get(device);
    // The world creates its watchers, which are needed here too.
    let watchers: Watchers | undefined;
    const { fixedTimeoutMs } = rules;
    this.#world = new World(
      planOf(experiment, this.#truth),
      of => {
        watchers = watchersOf(of, this.#cast, hasRegister, appOf);
        const { knots, messages, wires, knowledge, writings, pages } = watchers;
        return [this.#cast, this.#appsOf(of, watchers), knots, messages, wires, knowledge, writings, pages];
      },
      fixedTimeoutMs === undefined
        ? {}
        : { detectorFrom: (nowMs: number) => new FixedTimeout(fixedTimeoutMs, nowMs) },
    );
    if (watchers === undefined) throw new Error('a world asks for what watches it');
    this.#watchers = watchers;
    const { knots, wires } = watchers;
    const acted = (...knot: Parameters<Knots['note']>) => knots.note(...knot);
    this.#steps = new Steps({ world: this.#world, cast: this.#cast, wires, hasRegister, appOf, acted });
    if (rules.voters !== undefined) found(this.#world, rules.voters);
    schedule(this.#world, this.#world.plan.faults);
  }

  get nowMs(): number {
    return this.#world.nowMs;
  }

  /** Each device's app, while its page is open. */
  #appsOf(world: World, { knots, knowledge }: Watchers): SyncChecker {
    const { devices: names, rules, text, places } = this.#experiment;
    const { leaseMs } = rules;
    const guard = leaseMs === undefined ? undefined : { leaseMs, hasTokens: rules.withoutTokens !== true };
    const [apps, bookings] = [this.#apps, this.#bookings];
    const changed = (device: DeviceIndex): void => {
      const app = apps.get(device);
      if (app !== undefined && device < names.length) bookings.shows(device, world.nowMs, app.bookings());
      knowledge.changed(device);
    };
    return {
      invariant: 'the apps of an experiment',
      opened: process => {
        const { index, session } = process.node;
        const isFirst = index === 0 && session === 1;
        const app = new DeviceApp(world, this.#cast, process, {
          hasFixedVoters: rules.voters !== undefined,
          contents: isFirst ? { text, places, hasRegister: rules.lastWriterWins === true } : undefined,
          guard,
          changed: () => changed(index),
          refused: words => knots.note(index, 'refusal', words),
        });
        apps.set(index, app);
      },
      stopped: ({ node: { index } }) => {
        apps.get(index)?.close();
        apps.delete(index);
        bookings.shows(index, world.nowMs, new Map());
      },
      raftGroupEvent: (process, told) => {
        apps.get(process.node.index)?.onRaftGroupEvent(told);
        if (told.type === 'changed') knots.groupChanged(process);
      },
    };
  }

  #isLed(): boolean {
    return this.#experiment.devices.every(
      (_, device) => this.#apps.get(device)?.process.replica.group?.view().leader?.isReachable === true,
    );
  }
  /** The experiment begins once somebody leads. */
  #begin(): void {
    const { copies, words, weather, picture } = { ...this.#truth, copies: restoredIn(this.#due) };
    this.#beginsMs = this.nowMs;
    this.#steps.copyDisks(copies);
    if (words !== undefined) this.#steps.isSo(words);
    if (weather !== undefined) this.#watchers.wires.weather(weather);
    if (picture !== undefined)
      this.#world.at(picture.atMs, () => this.#apps.get(picture.device)?.putPicture(picture.bytes));
  }

  /** Advances a little, at most to `untilMs`. False once it is there. */
  goOn(untilMs: number): boolean {
    const { nowMs } = this;
    if (this.#beginsMs === undefined) {
      if (this.#isLed() || nowMs >= leaderWithinMs) this.#begin();
      else this.#world.run(nowMs + pollEveryMs);
      return true;
    }
    const step = this.#due[this.#done];
    if (step !== undefined && step.atMs <= Math.max(nowMs, Math.min(untilMs, nowMs + pollEveryMs))) {
      this.#world.run(Math.max(nowMs, step.atMs));
      this.#steps.do(step);
      this.#done++;
      return true;
    }
    if (nowMs >= untilMs) return false;
    this.#world.run(Math.min(untilMs, nowMs + pollEveryMs));
    return true;
  }

  /** Whether the run so far is also the beginning of `experiment`. */
  isBeginningOf(experiment: Experiment): boolean {
    const due = dueOf(experiment, this.#truth);
    const next = due[this.#done];
    return (
      isSame(worldOf(experiment), worldOf(this.#experiment)) &&
      isSame(due.slice(0, this.#done), this.#due.slice(0, this.#done)) &&
      isSame(restoredIn(due), restoredIn(this.#due)) &&
      (next === undefined || next.atMs >= this.nowMs) &&
      experiment.forMs >= this.nowMs
    );
  }

  /** Runs `experiment`, of which this is the beginning, to its end. */
  finish(experiment: Experiment): Recording {
    this.#experiment = experiment;
    this.#due = dueOf(experiment, this.#truth);
    while (this.#beginsMs === undefined || this.#done < this.#due.length) this.goOn(Infinity);
    const endsMs = Math.max(this.nowMs, experiment.forMs);
    this.#world.run(endsMs);

    const { knots, knowledge, messages, wires, writings, pages } = this.#watchers;
    const played = {
      experiment,
      beginsMs: this.#beginsMs,
      endsMs,
      messages: messages.finish(),
      knots: withStamps(knots.all, experiment, writings.events),
      writings: writings.all,
      clockEvents: writings.events,
      bookings: this.#bookings.finish(endsMs),
      faults: this.#steps.finish(endsMs),
      links: wires.changes,
      knowledge: knowledge.all,
      hash: this.#world.hash.toString(),
    };
    return { ...played, verdicts: verdictsOf(played, pages.verdict) };
  }
}

export const play = (experiment: Experiment): Recording => new Playing(experiment).finish(experiment);

const dueOf = ({ steps }: Experiment, truth: Truth): readonly Step[] =>
  [...(truth.steps ?? []), ...steps].sort((a, b) => a.atMs - b.atMs);
const restoredIn = (steps: readonly Step[]): readonly DeviceIndex[] =>
  steps.flatMap(step => (step.type === 'restore' ? [step.device] : []));
/** The parts of an experiment that are fixed from the beginning. */
const worldOf = ({ seed, devices, rules, text, places }: Experiment) => ({
  seed,
  devices,
  rules,
  text,
  places,
});
/** Both were read by the same reader, so their keys are in the same order. */
const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);
