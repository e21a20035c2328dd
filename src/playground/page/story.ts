/** A thing to try: steps that end when the devices' real state says so. */
import { nowMs, type Playground } from './playground.ts';

export interface Step {
  readonly text: string;
  readonly isDone: () => boolean;
  /** Does it for the user. Absent if there is only something to wait for. */
  readonly run?: () => void | Promise<void>;
}

export interface Story {
  readonly title: string;
  readonly shows: string;
  readonly stepCount: number;
  /** Runs from one step's end to the next one's start, and returns what has been shown. */
  steps(playground: Playground): Generator<Step, string>;
}

/** A story begins from a network that has healed. */
function* fromCalm(story: Story, playground: Playground): Generator<Step, string> {
  for (const device of playground.devices) if (device.state.type === 'crashed') playground.restart(device);
  if (playground.hasNetworkFault) playground.heal();
  const isCalm = (): boolean =>
    playground.readyMs !== undefined &&
    playground.devices.every(({ state }) => state.type !== 'starting') &&
    playground.readings.every(({ hasQuorum }) => hasQuorum) &&
    playground.areCopiesEqual;
  yield { text: 'Waiting until all devices have one copy and a leader.', isDone: isCalm };
  return yield* story.steps(playground);
}

export class StoryRun {
  readonly story: Story;
  current: IteratorResult<Step, string>;
  /** From 1. It is 0 while the devices calm down. */
  number = 0;
  /** When the user last had this step done. */
  #ranMs: number | undefined;
  readonly #steps: Generator<Step, string>;

  constructor(story: Story, playground: Playground) {
    this.story = story;
    this.#steps = fromCalm(story, playground);
    this.current = this.#steps.next();
  }

  advance(): void {
    while (this.current.done !== true && this.current.value.isDone()) {
      this.current = this.#steps.next();
      this.number += 1;
      this.#ranMs = undefined;
    }
  }

  /** A step that was just run is not offered again while its effect is under way. */
  get canRun(): boolean {
    const isUnderWay = this.#ranMs !== undefined && nowMs() - this.#ranMs < 15_000;
    return this.current.done !== true && this.current.value.run !== undefined && !isUnderWay;
  }
  async run(): Promise<void> {
    if (this.current.done === true || !this.canRun) return;
    this.#ranMs = nowMs();
    await this.current.value.run?.();
  }
}
