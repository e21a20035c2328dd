/**
 * The recent changes of one value, for readers that keep something derived from it: a snapshot, or an index.
 *
 * Events would not do. They come only when a transaction ends, say nothing of a rollback, and cost each edit
 * something for every listener. Here a reader asks what has changed since it last asked, at any time, and holds
 * nothing that must be closed. A value that nobody has asked about has no journal (docs/adr/0165-patched-snapshots.md).
 */

/** A journal keeps at least this many entries. Whoever is further behind reads the whole value again. */
const entriesKept = 2048;

export class Journal<Entry> {
  #entries: Entry[] = [];
  /** How many entries were dropped before the first. */
  #start = 0;
  /** No cursor is past the last entry, so an equal one would tell nobody anything. */
  #isLastUnread = false;

  record(entry: Entry): void {
    if (this.#isLastUnread && this.#entries.at(-1) === entry) return;
    this.#isLastUnread = true;
    if (this.#entries.push(entry) < 2 * entriesKept) return;
    this.#entries = this.#entries.slice(entriesKept);
    this.#start += entriesKept;
  }

  /** The position after the last entry. */
  mark(): number {
    this.#isLastUnread = false;
    return this.#start + this.#entries.length;
  }

  /** Undefined if some of them were dropped. */
  since(position: number): readonly Entry[] | undefined {
    return position < this.#start ? undefined : this.#entries.slice(position - this.#start);
  }
}

/** A value that records its changes once it has a journal. */
export interface Journaled<Entry> {
  journal: Journal<Entry> | undefined;
}

/** One reader's position in a journal. */
export class JournalCursor<Entry> {
  #journal: Journal<Entry> | undefined;
  /** Undefined before the first call. */
  #position: number | undefined;

  /**
   * The changes of `source` since the last call, in order. Undefined if anything may have changed: at the first
   * call, after very many changes, and if `source` is another object, as after a rollback or a key change.
   */
  take(source: Journaled<Entry> | undefined): readonly Entry[] | undefined {
    const journal = source && (source.journal ??= new Journal());
    const from = journal === this.#journal ? this.#position : undefined;
    this.#journal = journal;
    this.#position = journal?.mark() ?? 0;
    if (from === undefined) return undefined;
    return journal === undefined ? [] : journal.since(from);
  }

  /** For a reader that does not care what has changed. */
  hasChanged(source: Journaled<Entry> | undefined): boolean {
    return this.take(source)?.length !== 0;
  }
}
