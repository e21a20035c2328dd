/**
 * Tracks where a reader is in a story, and whether the stage still shows what the text describes.
 */
import type { Experiment, Step } from '../../recording/experiment.ts';
import type { Message } from '../../recording/recording.ts';
import type { Timeline } from '../../recording/diagram/timeline.ts';
import { changed, isSame, scenesOf, underRules, type Scene, type Story, type Try } from '../story.ts';
import type { Stage } from './stage.ts';

/** The messages that scene number `at` highlights. */
export function highlightedIn(
  story: Story,
  at: number,
  { messages }: Pick<Timeline, 'messages'>,
): readonly Message[] {
  const scenes = scenesOf(story);
  const { highlight, atMs = 0, sinceMs = scenes[at - 1]?.atMs ?? 0 } = scenes[at] ?? {};
  if (highlight === undefined) return [];
  return messages.filter(({ sentMs, words }) => sentMs >= sinceMs && sentMs <= atMs && highlight.test(words));
}

const none: readonly Message[] = [];

export class Guide {
  readonly story: Story;
  readonly stage: Stage;
  readonly scenes: readonly Scene[];
  /** The index of the scene. One past the last scene is the summary. */
  at = 0;
  guess: number | undefined;
  /** The "Try it" that is being run. */
  trying: Try | undefined;
  /** What the text describes. */
  #expected: Experiment;
  #compared:
    | { readonly experiment: Experiment; readonly expected: Experiment; readonly differs: boolean }
    | undefined;
  #highlighted:
    | { readonly timeline: Timeline; readonly at: number; readonly messages: readonly Message[] }
    | undefined;

  /** Finds the scene of the story that the stage shows, as it may when it comes from a link. */
  constructor(story: Story, stage: Stage) {
    this.story = story;
    this.stage = stage;
    this.scenes = scenesOf(story);
    const isShown = ({ change }: Scene | Try): boolean =>
      isSame(changed(story.experiment, change), stage.experiment);
    const reached = this.scenes.findLastIndex(scene => isShown(scene) && scene.atMs <= stage.ms);
    const at = reached === -1 ? this.scenes.findIndex(isShown) : reached;
    this.trying = at === -1 ? story.tries.find(isShown) : undefined;
    // After a control was changed no scene is shown exactly, but the steps and the moment are a scene's.
    const near = this.scenes.findIndex(
      ({ atMs, change }) =>
        atMs === stage.ms && isSame(changed(story.experiment, change).steps, stage.experiment.steps),
    );
    this.at = this.trying === undefined ? Math.max(0, at === -1 ? near : at) : this.scenes.length;
    this.#expected = changed(story.experiment, (this.trying ?? this.scene)?.change);
  }

  get scene(): Scene | undefined {
    return this.scenes[this.at];
  }
  get isAtQuestion(): boolean {
    return this.at === this.story.setup.length - 1;
  }
  get isAnswered(): boolean {
    return this.guess !== undefined || this.at >= this.story.setup.length;
  }
  /** The visitor has changed the experiment, so the story's text no longer holds. */
  get isModified(): boolean {
    const [{ experiment }, expected] = [this.stage, this.#expected];
    if (this.#compared?.experiment !== experiment || this.#compared.expected !== expected)
      this.#compared = {
        experiment,
        expected,
        differs: !isSame({ ...experiment, forMs: 0 }, { ...expected, forMs: 0 }),
      };
    return this.#compared.differs;
  }
  /** More than a control was changed, so Next would discard the visitor's work. */
  get hasOwnSteps(): boolean {
    return (
      this.isModified &&
      !isSame(
        { ...this.stage.experiment, forMs: 0 },
        { ...underRules(this.#expected, this.stage.experiment.rules, this.story), forMs: 0 },
      )
    );
  }
  isOwn(step: Step): boolean {
    return !this.#expected.steps.some(planned => planned.atMs === step.atMs && isSame(planned, step));
  }
  get highlighted(): readonly Message[] {
    const { at, stage } = this;
    const { timeline } = stage;
    if (stage.ms !== this.scene?.atMs || stage.isWaiting || this.isModified) return none;
    if (this.#highlighted?.timeline !== timeline || this.#highlighted.at !== at)
      this.#highlighted = { timeline, at, messages: highlightedIn(this.story, at, timeline) };
    return this.#highlighted.messages;
  }

  /** The summary keeps the picture of the last scene. */
  go(to: number): void {
    this.at = Math.max(0, Math.min(this.scenes.length, to));
    this.trying = undefined;
    const scene = this.scene ?? this.scenes.at(-1);
    this.#expected = changed(this.story.experiment, scene?.change);
    this.stage.beginAgain(this.#expected, scene?.atMs ?? 0);
  }
  /** Next and Back. They do nothing where they would discard the visitor's own steps. */
  move(direction: 1 | -1): void {
    if (this.hasOwnSteps) return;
    if (this.trying === undefined) this.go(this.at + direction);
    else if (direction === -1) this.go(this.at);
  }
  answer(guess: number): void {
    this.guess = guess;
    this.go(this.at);
  }
  run(trying: Try): void {
    this.trying = trying;
    this.#expected = changed(this.story.experiment, trying.change);
    this.stage.beginAgain(this.#expected, trying.atMs);
    this.stage.rate = 1;
    this.stage.play();
  }
  startOver(): void {
    if (this.trying === undefined) this.go(this.at);
    else this.run(this.trying);
  }
}
