/**
 * Brings a returning replica up to date while writes go on, as 3FS does. New writes reach it over its link.
 * For the rest it sends the versions of its records, a page of keys at a time, and its upstream replica
 * answers with those that differ. A view is one numbered configuration of the replicas, and a link is the
 * ordered stream of writes from the upstream replica.
 */
import { lastWhere } from '../../../base/search.ts';
import type { MemberId } from '../../../consensus/member.ts';
import type { Host } from './host.ts';
import { batchBytesMax, batchMax, type MessageOf } from './messages.ts';
import type { Entry } from './storage.ts';

/** The versions of one key at one replica. `view` is the view in which it was written. */
export interface KeyVersions {
  readonly view: number;
  readonly committed: number;
  readonly pending: number;
}

/** What the upstream replica (`here`) does about one key of the returning one (`there`). */
export function whatToSend(
  here: KeyVersions | undefined,
  there: KeyVersions | undefined,
): 'send' | 'remove' | 'nothing' {
  if (here === undefined) return there === undefined ? 'nothing' : 'remove';
  if (there === undefined || here.view > there.view) return 'send';
  return there.pending === here.committed ? 'nothing' : 'send';
}

/** A returning replica has dropped its pending entries, and the link carries the upstream one's. */
const versionsOf = (record: Entry | undefined): KeyVersions | undefined =>
  record && { view: record.view, committed: record.sequence, pending: record.sequence };

/** The keys at the start of the view, ascending. Later ones travel over the link. */
class SortedKeys {
  readonly #keys: readonly string[];

  constructor({ state }: Host) {
    this.#keys = [...state.records.keys()].sort();
  }
  pageAfter(after: string): { readonly keys: readonly string[]; readonly isLast: boolean } {
    const keys = this.#keys;
    const from = 1 + lastWhere(keys.length, at => (keys[at] ?? '') <= after);
    return { keys: keys.slice(from, from + batchMax), isLast: from + batchMax >= keys.length };
  }
}

/** The upstream side. */
export class CatchUpSource {
  readonly #host: Host;
  readonly #keys: SortedKeys;

  constructor(host: Host) {
    this.#host = host;
    this.#keys = new SortedKeys(host);
  }

  answer(to: MemberId, digest: MessageOf<'digest'>): void {
    const { state, view, outbox } = this.#host;
    const { after } = digest;
    const own = this.#keys.pageAfter(after);
    const theirs = new Map(digest.entries.map(entry => [entry.key, entry]));
    // Both lists are complete only up to the lower of their ends.
    const ends = [
      own.isLast ? undefined : own.keys.at(-1),
      digest.isLast ? undefined : digest.entries.at(-1)?.key,
    ];
    let until = ends.sort()[0] ?? '';
    const entries: Entry[] = [];
    let bytes = 0;
    for (const key of [...new Set([...own.keys, ...theirs.keys()])].sort()) {
      if (until !== '' && key > until) break;
      const record = state.records.get(key);
      if (whatToSend(versionsOf(record), versionsOf(theirs.get(key))) === 'nothing') continue;
      entries.push(record ?? { sequence: 0, view: 0, key, value: undefined });
      bytes += record?.value?.length ?? 0;
      if (entries.length >= batchMax || bytes >= batchBytesMax) until = key;
    }
    const { committed, last } = state;
    outbox.send(to, { type: 'patch', view: view.number, after, until, committed, last, entries });
  }
}

/** The returning side. */
export class CatchUp {
  /** When to ask for the current page again. */
  dueMs = -Infinity;
  readonly #host: Host;
  readonly #source: MemberId;
  readonly #keys: SortedKeys;
  /** Keys with a write committed over the link. A patch may be older than that write. */
  readonly #written = new Set<string>();
  /** Keys up to this one are done; undefined when all are. */
  #after: string | undefined = '';
  /** The source's last entry at the last patch. Any of its pending ones may already be committed. */
  #needed = Infinity;

  constructor(host: Host, source: MemberId) {
    this.#host = host;
    this.#source = source;
    this.#keys = new SortedKeys(host);
    host.change({ type: 'reset' });
  }

  get isDone(): boolean {
    return this.#host.state.last >= this.#needed;
  }
  committing(entries: readonly Entry[]): void {
    for (const { key } of entries) this.#written.add(key);
  }

  pass(nowMs: number): void {
    const after = this.#after;
    if (nowMs < this.dueMs || after === undefined) return;
    const { settings, state, view, outbox } = this.#host;
    const { keys, isLast } = this.#keys.pageAfter(after);
    const entries = keys.map(key => ({
      sequence: 0,
      view: 0,
      ...state.records.get(key),
      key,
      value: undefined,
    }));
    outbox.send(this.#source, { type: 'digest', view: view.number, after, isLast, entries });
    this.dueMs = nowMs + settings.retryMs;
  }

  patch({ after, until, committed, last, entries }: MessageOf<'patch'>): void {
    if (after !== this.#after) return;
    const host = this.#host;
    host.commit(committed);
    // Commits are otherwise written lazily, but this one is the replica's position in the sequence.
    host.change({ type: 'commit', sequence: host.state.committed });
    for (const entry of entries) if (!this.#written.has(entry.key)) host.change({ type: 'patch', entry });
    this.#after = until === '' ? undefined : until;
    this.dueMs = until === '' ? Infinity : -Infinity;
    if (until === '') this.#needed = last;
  }
}
