/** The history of a page for the screens: the replica's timeline, with names. */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { Copies } from '../../replica/peers/devices.ts';
import type { TextTimeline } from '../../replica/documents/text-timeline.ts';
import type { PageHistory, PageVersion, PastMoment } from '../session/document-session.ts';
import type { TableOrder } from '../../space/tables/order.ts';
import { timelineEngine } from '../session/timeline-engine.ts';
import type { Profile } from '../../replica/peers/profile.ts';

export type AuthorOf = (replicaId: ReplicaId) => { readonly profile: Profile; readonly self: boolean };

export class LocalHistory implements PageHistory {
  readonly #open: (known: TextTimeline | undefined) => TextTimeline;
  readonly #authorOf: AuthorOf;
  readonly #edit: (changes: readonly TextChange[], orders: readonly TableOrder[]) => boolean;
  readonly #isHere: (from: number) => boolean;
  readonly #copiesOf: (id: BatchId) => Copies | undefined;
  #timeline: TextTimeline | undefined;

  /**
   * `open` gets what it returned last, and returns it again unless the text has changed. `edit`
   * returns whether it could edit. There is no past until the log `isHere` from the point up to
   * which it has been read.
   */
  constructor(
    open: (known: TextTimeline | undefined) => TextTimeline,
    authorOf: AuthorOf,
    edit: (changes: readonly TextChange[], orders: readonly TableOrder[]) => boolean,
    isHere: (from: number) => boolean,
    copiesOf: (id: BatchId) => Copies | undefined,
  ) {
    this.#open = open;
    this.#authorOf = authorOf;
    this.#edit = edit;
    this.#isHere = isHere;
    this.#copiesOf = copiesOf;
  }

  get #read(): TextTimeline {
    return (this.#timeline = this.#open(this.#timeline));
  }

  get isRead(): boolean {
    return this.#isHere(this.#read.read);
  }

  moments(): readonly PastMoment[] {
    if (!this.isRead) return [];
    const authors = new Map<ReplicaId, ReturnType<AuthorOf>>();
    return this.#read.moments().map(({ replicaId, wallMs }) => {
      const author = authors.get(replicaId) ?? this.#authorOf(replicaId);
      authors.set(replicaId, author);
      return { replicaId, wallMs, ...author };
    });
  }
  textAt(count: number): string {
    return this.isRead ? this.#read.textAt(count) : '';
  }
  changes(from: number, to: number): readonly TextChange[] {
    return this.isRead ? this.#read.changes(from, to) : [];
  }
  authorAt(index: number): PastMoment | undefined {
    const found = this.isRead ? this.#read.authorAt(index) : undefined;
    if (found === undefined) return undefined;
    const { id, replicaId, wallMs } = found;
    return { replicaId, wallMs, copies: this.#copiesOf(id), ...this.#authorOf(replicaId) };
  }
  copiesAt(count: number): Copies | undefined {
    const moment = this.isRead ? this.#read.moments()[count - 1] : undefined;
    return moment && this.#copiesOf(moment.id);
  }
  versionAt(count: number): PageVersion {
    return this.#read.versionAt(count);
  }
  versionText(version: PageVersion): string | undefined {
    return this.#read.versionText(version);
  }
  tableOrdersAt(version: PageVersion): readonly TableOrder[] {
    const { labelsOf, tableOrders } = timelineEngine();
    const then = labelsOf(this.#read.text).time > 0 ? this.#read.stateAt(version) : undefined;
    return then === undefined ? [] : tableOrders(then);
  }
  deletions(): ReturnType<PageHistory['deletions']> {
    return this.isRead ? this.#read.deletions() : () => [];
  }
  restoreVersion(version: PageVersion): boolean {
    const changes = this.#read.changesTo(version);
    return changes !== undefined && this.#edit(changes, this.tableOrdersAt(version));
  }
  restore(count: number): boolean {
    return this.isRead && this.restoreVersion(this.versionAt(count));
  }
}
