/**
 * Undo and redo of our own edits. Going back to the last state would also revert what others have written
 * since, and undoing by position would then hit the wrong position. So we remember what an edit did to which
 * ids. A **new** edit reverts what is left of it, and the reversal of that edit is the redo. (Selective undo
 * by own operations, as Weiss, Urso, Molli 2010, "Logoot-Undo", ask for; they count each operation up and
 * down, here a reversal is an edit like any other, so nothing new has to converge.)
 *
 * Edits that follow closely are one group. The stack never asks for the time: the caller gives it with each
 * edit.
 */

/** How a type of data takes its edits back. */
export interface Undoable<Edit, Reverted> {
  /**
   * One edit that did what `first` and then `second` did. It may change and return `first`, which
   * nobody else holds.
   */
  readonly join: (first: Edit, second: Edit) => Edit;
  /**
   * Takes `edit` back, as far as it still stands. `undefined` if nothing of it does. Otherwise
   * returns what to tell the outside, and the edit that this was.
   */
  readonly revert: (edit: Edit) => { readonly edit: Edit; readonly reverted: Reverted } | undefined;
}

/** How edits are grouped into undo steps, and how many are kept. */
export interface UndoOptions {
  /** Edits that are at most this far apart are one group, in milliseconds. */
  readonly groupGapMs?: number;
  /** How many groups to keep; the oldest go first. */
  readonly groupsMax?: number;
}

/** As in other editors: a shorter pause in typing is part of a word. */
const groupGapMsDefault = 500;
/** More than anybody undoes by hand. Each group keeps its deleted text. */
const groupsMaxDefault = 1000;

export class UndoStack<Edit, Reverted> {
  readonly #undoable: Undoable<Edit, Reverted>;
  readonly #groupGapMs: number;
  readonly #groupsMax: number;
  readonly #undo: Edit[] = [];
  readonly #redo: Edit[] = [];
  /** When the last edit of the open group was made; `undefined` if the next one begins a group. */
  #lastMs: number | undefined = undefined;

  constructor(undoable: Undoable<Edit, Reverted>, options: UndoOptions = {}) {
    this.#undoable = undoable;
    this.#groupGapMs = options.groupGapMs ?? groupGapMsDefault;
    this.#groupsMax = options.groupsMax ?? groupsMaxDefault;
  }

  /**
   * How many groups can be undone. Some may turn out to be empty, because others have removed their
   * contents since.
   */
  get undoable(): number {
    return this.#undo.length;
  }

  get redoable(): number {
    return this.#redo.length;
  }

  /** What can be undone, the oldest first. */
  get edits(): readonly Edit[] {
    return this.#undo;
  }

  /** Goes on with what another stack had, as if it had been done here before everything else. */
  resume(edits: readonly Edit[]): void {
    this.#undo.unshift(...edits);
    this.#undo.splice(0, this.#undo.length - this.#groupsMax);
  }

  /** Remembers an edit that was just made. What was undone before can no longer be redone. */
  record(edit: Edit, nowMs: number): void {
    this.#redo.length = 0;
    const last = this.#lastMs;
    const open = last !== undefined && nowMs >= last && nowMs - last <= this.#groupGapMs;
    const group = open ? this.#undo.pop() : undefined;
    this.#lastMs = nowMs;
    this.#undo.push(group === undefined ? edit : this.#undoable.join(group, edit));
    if (this.#undo.length > this.#groupsMax) this.#undo.shift();
  }

  /** The next edit begins a new group: the cursor moved, the page lost focus. */
  closeGroup(): void {
    this.#lastMs = undefined;
  }

  /** Undoes the last group that still has an effect. */
  undo(revert: Undoable<Edit, Reverted>['revert'] = this.#undoable.revert): Reverted | undefined {
    return this.#move(this.#undo, this.#redo, revert);
  }

  /** Redoes the last undo that still has an effect. */
  redo(revert: Undoable<Edit, Reverted>['revert'] = this.#undoable.revert): Reverted | undefined {
    return this.#move(this.#redo, this.#undo, revert);
  }

  #move(from: Edit[], to: Edit[], revert: Undoable<Edit, Reverted>['revert']): Reverted | undefined {
    this.closeGroup();
    for (let edit = from.pop(); edit !== undefined; edit = from.pop()) {
      const done = revert(edit);
      if (done === undefined) continue;
      to.push(done.edit);
      return done.reverted;
    }
    return undefined;
  }
}
