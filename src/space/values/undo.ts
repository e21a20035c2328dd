/** The undo and redo stacks of a document: one entry for each local transaction, or for each gesture. */
import type { Document } from '../../crdt/document/document.ts';
import type { DocumentChange } from '../../crdt/document/messages.ts';
import { valueKey } from '../../crdt/value.ts';
import { inverseOf, inverseOfPresence, type Step } from './inverse.ts';

const entriesMax = 100;
/** Undoing one small `delete` can write far more than a transaction holds, so it may take several. */
const transactionBytes = 100_000;
/** An upper estimate of an operation's size beside its value. */
const stepBytes = 200;

type Direction = 'undo' | 'redo';

/** @internal */
export class UndoStacks {
  readonly #generation: () => number;
  #held: Record<Direction, Step[][]> & { readonly generation?: number } = { undo: [], redo: [] };
  /** The steps of the open entry, in the order of the edits. */
  #steps: Step[] = [];
  /** For the open entry: the first change of each value's presence. */
  readonly #presence = new Map<
    string,
    { readonly depth: number; readonly present: boolean; readonly step: Step }
  >();
  #hasChanged = false;
  /** The open entry has an edit that was not left out. */
  #hasRecorded = false;
  #isRecording = true;
  /** The gesture under way. Its later edits go into `entry`. */
  #gesture: { entry?: Step[] } | undefined;

  /** `generation`: as that of `SpaceDocuments`. */
  constructor(generation: () => number) {
    this.#generation = generation;
  }

  /** An erasure of history empties them, and ends the entry of a gesture. */
  get #stacks(): Record<Direction, Step[][]> {
    const generation = this.#generation();
    if (generation !== this.#held.generation) {
      this.#held = { undo: [], redo: [], generation };
      delete this.#gesture?.entry;
    }
    return this.#held;
  }

  has(direction: Direction): boolean {
    return this.#stacks[direction].length > 0;
  }

  /** From now on, the document's local edits go into the open entry. */
  record(document: Document): void {
    document.recorder = edit => {
      if (!this.#isRecording) return edit.run();
      this.#hasRecorded = true;
      const inverse = inverseOf(document, edit);
      const ops = edit.run();
      if (ops.length > 0) for (const step of inverse(ops)) this.#steps.push(step);
      return ops;
    };
  }

  /** Runs `edits`, and records nothing of them. */
  without<Result>(edits: () => Result): Result {
    const wasRecording = this.#isRecording;
    this.#isRecording = false;
    try {
      return edits();
    } finally {
      this.#isRecording = wasRecording;
    }
  }

  /** Runs `edits` inside a transaction, and records `step` in place of their inverses. */
  replacedBy(step: Step, edits: () => void): void {
    this.without(edits);
    if (!this.#isRecording) return;
    this.#hasRecorded = true;
    this.#steps.push(step);
  }

  /** Ends the gesture under way, if any, and begins one. Returns a function that ends this one. */
  beginGesture(): () => void {
    const gesture = {};
    this.#gesture = gesture;
    return () => {
      if (this.#gesture === gesture) this.#gesture = undefined;
    };
  }

  /** Returns a function that drops the edits that are recorded from now on. */
  savepoint(): () => void {
    const { length } = this.#steps;
    return () => void this.#steps.splice(length);
  }

  /** A transaction has ended with these changes. */
  note(changed: readonly DocumentChange[]): void {
    this.#hasChanged = true;
    for (const { path, kind, changes } of changed)
      for (const change of kind === 'map' ? changes : []) {
        if (!('present' in change)) continue;
        const name = JSON.stringify([path, change.key, change.kind]);
        const step = inverseOfPresence(path, change.key, change.kind, change.present);
        if (!this.#presence.has(name))
          this.#presence.set(name, { depth: path.length, present: change.present, step });
      }
  }

  /** Closes the entry of an ordinary edit. */
  edited(): void {
    if (this.#close('undo')) this.#stacks.redo = [];
  }

  /** Reverts the last entry, even if that changes nothing. `commit` runs its argument as one transaction. */
  revert(direction: Direction, commit: (edits: (document: Document) => void) => void): boolean {
    this.#gesture = undefined;
    const left = this.#stacks[direction].pop();
    if (left === undefined) return false;
    while (left.length > 0)
      commit(document => {
        for (let bytes = 0, step; (step = left.at(-1)) !== undefined; left.pop()) {
          const isFirst = bytes === 0;
          bytes += stepBytes + valueKey(step.value ?? null).length;
          if (bytes > transactionBytes && !isFirst) return;
          step.run(document);
        }
      });
    this.#close(direction === 'undo' ? 'redo' : 'undo');
    return true;
  }

  /** False if nothing was changed. */
  #close(onto: Direction): boolean {
    // Steps run from last to first: what vanished comes back, the edits are reverted, and then what
    // appeared is deleted from the inside out.
    const byDepth = [...this.#presence.values()].sort((a, b) => a.depth - b.depth);
    const presence = (is: boolean): Step[] =>
      byDepth.filter(one => one.present === is).map(({ step }) => step);
    const steps = [...presence(true), ...this.#steps, ...presence(false)];
    const hasChanged = this.#hasChanged && this.#hasRecorded;
    this.#steps = [];
    this.#presence.clear();
    this.#hasChanged = false;
    this.#hasRecorded = false;
    if (hasChanged && steps.length > 0) this.#push(this.#stacks[onto], steps);
    return hasChanged;
  }

  #push(stack: Step[][], steps: Step[]): void {
    const gesture = this.#gesture;
    if (gesture?.entry !== undefined) {
      for (const step of steps) gesture.entry.push(step);
      return;
    }
    if (gesture !== undefined) gesture.entry = steps;
    if (stack.push(steps) > entriesMax) stack.shift();
  }
}
