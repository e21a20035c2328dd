/**
 * A thing to try: steps that end when the devices' real state says so. The user can press anything meanwhile, so a
 * step reads that state each time, and names what it needs. What is missing becomes a detour before it.
 */
import type { FramedDevice } from './framed-device.ts';
import { nowMs, type Playground } from './playground.ts';

export interface Instruction {
  readonly text: string;
  /** Does it for the user. Absent if there is only something to wait for. */
  readonly run?: () => void | Promise<void>;
}

export interface Step {
  readonly isDone: () => boolean;
  /** What to do now: a detour, or the step itself. */
  readonly instruction: () => Instruction;
}

export interface Story {
  readonly title: string;
  readonly shows: string;
  readonly stepCount: number;
  /** Runs from one step's end to the next one's start, and returns what has been shown. */
  steps(playground: Playground): Generator<Step, string>;
}

/** The detour if one of these devices does not run. */
export function toRun(playground: Playground, devices: readonly FramedDevice[]): Instruction | undefined {
  const device = devices.find(({ app }) => app === undefined);
  if (device === undefined) return undefined;
  const { name, state } = device;
  if (state.type === 'starting') return { text: `Waiting until ${name} has started.` };
  const text =
    state.type === 'crashed'
      ? `${name} has crashed. Restart it.`
      : `${name} is in another space. Open Boat trip there.`;
  return { text, run: () => playground.bringBack(device) };
}

/** The detour if the network has a fault that the step cannot do with. */
export const toHeal = (
  playground: Playground,
  hasFault = playground.hasNetworkFault,
): Instruction | undefined =>
  hasFault
    ? { text: 'This step needs a sound network. Press Heal.', run: () => playground.heal() }
    : undefined;

/** A story begins from a network that has healed. */
function* fromCalm(story: Story, playground: Playground): Generator<Step, string> {
  playground.repairAll();
  const detour = () => toRun(playground, playground.devices) ?? toHeal(playground);
  yield {
    isDone: () =>
      playground.readyMs !== undefined &&
      detour() === undefined &&
      playground.readings.every(({ hasQuorum }) => hasQuorum) &&
      playground.areCopiesEqual,
    instruction: () => detour() ?? { text: 'Waiting until all devices have one copy and a leader.' },
  };
  return yield* story.steps(playground);
}

/** What was just run is not offered again while its effect is under way. */
const underWayMs = 15_000;

export class StoryRun {
  readonly story: Story;
  /** From 1. It is 0 while the devices calm down. */
  number = 0;
  #current: IteratorResult<Step, string>;
  #ran: { readonly text: string; readonly atMs: number } | undefined;
  readonly #steps: Generator<Step, string>;

  constructor(story: Story, playground: Playground) {
    this.story = story;
    this.#steps = fromCalm(story, playground);
    this.#current = this.#steps.next();
  }

  get isFinished(): boolean {
    return this.#current.done === true;
  }
  /** Once it is finished, what it has shown. */
  get instruction(): Instruction {
    return this.#current.done === true ? { text: this.#current.value } : this.#current.value.instruction();
  }

  advance(): void {
    while (this.#current.done !== true && this.#current.value.isDone()) {
      this.#current = this.#steps.next();
      this.number += 1;
      this.#ran = undefined;
    }
    if (this.#ran?.text !== this.instruction.text) this.#ran = undefined;
  }

  get canRun(): boolean {
    const isUnderWay = this.#ran !== undefined && nowMs() - this.#ran.atMs < underWayMs;
    return this.instruction.run !== undefined && !isUnderWay;
  }
  async run(): Promise<void> {
    if (!this.canRun) return;
    const { text, run } = this.instruction;
    this.#ran = { text, atMs: nowMs() };
    await run?.();
  }
}
