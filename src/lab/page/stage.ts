/**
 * The state of the page: an experiment, its recording, and a moment of it. Whatever a visitor does is a step
 * at that moment, and the whole experiment is run again: there is no other state, so a link has everything.
 */
import type { Action, DeviceIndex, Experiment, Step } from '../../recording/experiment.ts';
import { forMsMax } from '../../recording/read-experiment.ts';
import type { MessageKind, Recording } from '../../recording/recording.ts';
import { Timeline, type Happening, type PreviousRun } from '../../recording/diagram/timeline.ts';
import { isSame } from '../story.ts';
import { errorMessage } from '../../base/errors.ts';

/** The playback speeds, in virtual milliseconds per real one, with their labels. */
export const paces = [
  { rate: 0.02, words: '0.02×' },
  { rate: 0.1, words: '0.1×' },
  { rate: 0.3, words: '0.3×' },
  { rate: 1, words: '1×' },
  { rate: 4, words: '4×' },
] as const;

/** Heartbeats and membership are most of what is sent, and seldom the story. */
const firstKinds: ReadonlySet<MessageKind> = new Set(['vote', 'log', 'text']);
/** A visitor may add time, up to this. Steps at the end add more. */
const longestMs = 60_000;
const moreMs = 10_000;
const leastAfterMs = 3000;
/** Typing pauses the playback, which resumes this long after the last letter. */
const writtenAfterMs = 900;

export type Play = (experiment: Experiment) => Promise<Recording>;

export class Stage {
  timeline: Timeline;
  experiment: Experiment;
  ms: number;
  /** How far the visitor has watched: what lies ahead of that is not revealed. */
  seenMs: number;
  isPlaying = false;
  rate: number = paces[2].rate;
  kinds = firstKinds;
  /** The chosen event. Its causes and effects stay highlighted. */
  chosen: Happening | undefined;
  /** The event that the visitor has just stepped to. */
  reached: Happening | undefined;
  other: PreviousRun | undefined;
  /** Why the last step could not be run. */
  failure: string | undefined;
  isWaiting = false;
  readonly #play: Play;
  readonly #changed: () => void;
  /** The experiment before each of the visitor's changes, the latest last. */
  readonly #undone: Experiment[] = [];
  #asked = 0;
  #writing: ReturnType<typeof setTimeout> | undefined;

  constructor(recording: Recording, ms: number, play: Play, changed: () => void) {
    this.timeline = new Timeline(recording);
    this.experiment = recording.experiment;
    this.ms = this.#within(ms);
    this.seenMs = this.ms;
    this.#play = play;
    this.#changed = changed;
  }

  #within(ms: number): number {
    const { beginsMs, endsMs } = this.timeline.recording;
    return Math.min(endsMs, Math.max(beginsMs, ms));
  }

  // ── Time ───────────────────────────────────────────────────────────────────────────────────────

  goTo(ms: number): void {
    this.reached = undefined;
    this.ms = this.#within(ms);
    this.seenMs = Math.max(this.seenMs, this.ms);
    this.#changed();
  }
  /** Advances the playback by this much real time. */
  tick(elapsedMs: number): void {
    // The result of the last step is not known yet.
    if (!this.isPlaying || this.isWaiting) return;
    this.goTo(this.ms + elapsedMs * this.rate);
    if (this.ms >= this.timeline.recording.endsMs) this.pause();
  }
  play(): void {
    const { beginsMs, endsMs } = this.timeline.recording;
    if (this.ms >= endsMs) this.ms = beginsMs;
    this.isPlaying = true;
    this.#changed();
  }
  pause(): void {
    clearTimeout(this.#writing);
    this.isPlaying = false;
    this.#changed();
  }
  /** To the next event, or to the one before. */
  step(direction: 1 | -1): void {
    this.isPlaying = false;
    const { timeline, ms, kinds, reached } = this;
    const to = direction === 1 ? timeline.next(ms, kinds, reached) : timeline.previous(ms, kinds, reached);
    if (to === undefined) return;
    this.goTo(to.atMs);
    this.reached = to;
  }
  choose(happening: Happening | undefined): void {
    this.chosen = happening;
    if (happening === undefined) this.#changed();
    else this.goTo(happening.atMs);
  }
  show(kind: MessageKind, isShown: boolean): void {
    const kinds = new Set(this.kinds);
    if (isShown) kinds.add(kind);
    else kinds.delete(kind);
    this.kinds = kinds;
    this.#changed();
  }

  // ── What a visitor does ────────────────────────────────────────────────────────────────────────

  /**
   * Adds a step at the moment shown; what is planned for later stays. Playback then starts, to show the
   * result.
   */
  act(action: Action): void {
    const atMs = this.#wholeMs();
    const steps = [...this.experiment.steps];
    const before = steps.findLastIndex(step => step.atMs <= atMs);
    const last = steps[before];
    const joined = last === undefined ? undefined : joinedWriting(last, { ...action, atMs });
    if (joined === undefined) steps.splice(before + 1, 0, { ...action, atMs });
    else steps[before] = joined;
    if (joined === undefined) this.#undone.push(this.experiment);
    if (action.type === 'write') this.#hold();
    else this.isPlaying = true;
    // A step at the end extends the run, so that its result is visible.
    const forMs = Math.max(this.experiment.forMs, Math.min(forMsMax, atMs + leastAfterMs));
    this.#change({ ...this.experiment, steps, forMs });
  }
  /** A further partition splits the groups that there are; only healing joins them. */
  partition(cut: readonly (readonly DeviceIndex[])[]): void {
    const last = this.experiment.steps.findLast(
      ({ type, atMs }) => atMs <= Math.ceil(this.ms) && (type === 'part' || type === 'heal'),
    );
    const current = last?.type === 'part' ? last.groups : [];
    // A device in no group reaches everybody, so the cut places it.
    const rest = cut.flat().filter(device => !current.flat().includes(device));
    const groups = [...current, rest].flatMap(group =>
      cut.map(side => group.filter(device => side.includes(device))),
    );
    this.act({ type: 'part', groups: groups.filter(({ length }) => length > 0) });
  }

  /** Pauses the playback while the visitor types, or the page would change under the caret. */
  #hold(): void {
    this.isPlaying = false;
    clearTimeout(this.#writing);
    this.#writing = setTimeout(() => this.play(), writtenAfterMs);
  }
  /** Drops what was planned after this moment; the previous run stays for comparison. */
  branch(): void {
    this.#undone.push(this.experiment);
    const atMs = this.#wholeMs();
    this.other = { fromMs: atMs, timeline: this.timeline };
    this.isPlaying = false;
    this.#change({ ...this.experiment, steps: this.experiment.steps.filter(step => step.atMs <= atMs) });
  }
  /** Runs `experiment`, which has other rules, from the beginning; the previous run stays for comparison. */
  playBy(experiment: Experiment): void {
    this.#undone.push(this.experiment);
    const hasSameRows = experiment.devices.length === this.experiment.devices.length;
    this.other = hasSameRows
      ? { fromMs: this.timeline.recording.beginsMs, timeline: this.timeline }
      : undefined;
    this.#change(experiment);
  }
  remove(step: Step): void {
    this.#undone.push(this.experiment);
    this.#change({ ...this.experiment, steps: this.experiment.steps.filter(other => other !== step) });
  }
  get canUndo(): boolean {
    return this.#undone.length > 0;
  }
  undo(): void {
    const before = this.#undone.pop();
    this.pause();
    this.other = undefined;
    if (before !== undefined) this.#change(before);
  }
  /** Begins with `experiment` again, at this moment: what was done before is no part of it. */
  beginAgain(experiment: Experiment, ms: number): void {
    this.pause();
    this.#undone.length = 0;
    this.other = this.chosen = this.reached = undefined;
    if (isSame(experiment, this.experiment)) this.goTo(ms);
    else {
      // It may lie beyond the end of the recording that is about to be replaced.
      this.ms = ms;
      this.#change(experiment);
    }
  }
  get canGoOnLonger(): boolean {
    return this.experiment.forMs < longestMs;
  }
  goOnLonger(): void {
    this.#change({ ...this.experiment, forMs: Math.min(longestMs, this.experiment.forMs + moreMs) });
  }

  /** Steps are at whole milliseconds, so the moment is rounded when one is added. */
  #wholeMs(): number {
    this.ms = this.#within(Math.ceil(this.ms));
    return this.ms;
  }
  #change(experiment: Experiment): void {
    this.experiment = experiment;
    this.seenMs = this.ms;
    this.chosen = undefined;
    this.isWaiting = true;
    const asked = ++this.#asked;
    this.#changed();
    this.#play(experiment).then(
      recording => {
        // A later request includes everything of this one.
        if (asked !== this.#asked) return;
        this.timeline = new Timeline(recording);
        this.#settle(undefined);
      },
      (error: unknown) => {
        if (asked === this.#asked) this.#settle(errorMessage(error));
      },
    );
  }
  #settle(failure: string | undefined): void {
    this.isWaiting = false;
    this.ms = this.#within(this.ms);
    this.failure = failure;
    // An experiment that fails to run is dropped: the last one that ran stays on display.
    if (failure !== undefined) {
      this.experiment = this.timeline.recording.experiment;
      this.#undone.pop();
    }
    this.#changed();
  }
}

/** Letters typed one after the other are one step, or a link would have hundreds. */
function joinedWriting(last: Step, next: Step): Step | undefined {
  if (last.type !== 'write' || next.type !== 'write') return undefined;
  if (last.device !== next.device || last.atMs !== next.atMs) return undefined;
  const from = last.at + last.insert.length;
  if (next.remove === 0 && next.at === from) return { ...last, insert: last.insert + next.insert };
  const isOwn = next.at >= last.at && next.at + next.remove <= from;
  if (!isOwn) return undefined;
  const [head, tail] = [next.at - last.at, next.at + next.remove - last.at];
  return { ...last, insert: last.insert.slice(0, head) + next.insert + last.insert.slice(tail) };
}
