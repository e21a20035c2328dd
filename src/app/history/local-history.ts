/**
 * A page's history for the UI: the replica's timeline, with authors' names. A moment is one batch of the log
 * that edited the page.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { KnownText } from '../../crdt/text/deleted-text.ts';
import type { PageChange } from '../../workspace/changes/pages/page-changes.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import type { AuthorOf } from './moments.ts';
import type * as Engine from './timeline.ts';
import type { Copies } from '../../replica/peers/devices.ts';
import type { TextTimeline } from '../../replica/documents/text-timeline.ts';
import type { ReplicaDriver } from '../../replica/replica-driver.ts';
import type { PageHistory, PageVersion, PastMoment } from '../session/document-session.ts';
import type { TableOrder } from '../../space/tables/order.ts';
import type { LogReader } from '../../space/reading/log-reader.ts';

/** History opens with this many segments of the log. Each request for more has four times as many. */
const firstSegments = 8;

export class LocalHistory implements PageHistory {
  readonly #driver: ReplicaDriver;
  readonly #documentId: DocumentId;
  readonly #authorOf: AuthorOf;
  readonly #edit: (edits: (transaction: TextTransaction) => void) => boolean;
  /** Loaded by the first read. */
  #engine: typeof Engine | undefined;
  #segments = firstSegments;
  #read:
    | { readonly timeline: TextTimeline; readonly segments: number; readonly moments: PastMoment[] }
    | undefined;
  /** Reads run one at a time. */
  #reading: Promise<unknown> = Promise.resolve();

  /** `edit` returns whether it could edit. */
  constructor(
    driver: ReplicaDriver,
    documentId: DocumentId,
    authorOf: AuthorOf,
    edit: (edits: (transaction: TextTransaction) => void) => boolean,
  ) {
    this.#driver = driver;
    this.#documentId = documentId;
    this.#authorOf = authorOf;
    this.#edit = edit;
  }

  /** After a fork of the log or a new invitation link, the replica has another text. */
  get #known(): TextTimeline | undefined {
    const timeline = this.#read?.timeline;
    return timeline?.text === this.#driver.replica.text(this.#documentId) ? timeline : undefined;
  }
  get #timeline(): TextTimeline | undefined {
    return this.#known?.isCurrent === true ? this.#known : undefined;
  }
  async #loadEngine(): Promise<typeof Engine> {
    this.#engine ??= await import('./timeline.ts');
    return this.#engine;
  }
  async #openReader(): Promise<LogReader> {
    return (await this.#loadEngine()).LogReader.open(this.#driver, this.#driver.replica);
  }

  get isRead(): boolean {
    return this.#timeline !== undefined;
  }
  get start(): number {
    return this.#read?.timeline.from ?? 0;
  }

  read(extent?: 'more' | 'all'): Promise<void> {
    if (extent !== undefined && this.start > 0) this.#segments *= extent === 'more' ? 4 : Infinity;
    const reading = this.#reading.then(() => this.#readNow());
    this.#reading = reading.catch(() => (this.#read = undefined));
    return reading;
  }
  async #readNow(): Promise<void> {
    const { catchUp, readTimeline } = await this.#loadEngine();
    const reader = await this.#openReader();
    const segments = this.#segments;
    if (this.#known !== undefined && this.#read?.segments === segments) return catchUp(reader, this.#known);
    const from = await reader.startOfLast(segments, this.#documentId);
    const keysFrom = await reader.startOfLast(firstSegments, this.#documentId);
    this.#read = {
      timeline: await readTimeline(reader, this.#documentId, from, keysFrom),
      segments,
      moments: [],
    };
  }

  moments(): readonly PastMoment[] {
    if (!this.isRead || this.#read === undefined || this.#engine === undefined) return [];
    const { timeline, moments } = this.#read;
    const authorOf = this.#authorOf;
    for (const moment of timeline.moments().slice(moments.length))
      moments.push(new this.#engine.NamedMoment(moment, authorOf));
    return moments;
  }
  textAt(count: number): string {
    return this.#timeline?.textAt(count) ?? '';
  }
  changes(from: number, to: number): readonly TextChange[] {
    return this.#timeline?.changes(from, to) ?? [];
  }
  pageChanges(from: number, to: number | PageVersion): readonly PageChange[] {
    const timeline = this.#timeline;
    if (timeline === undefined || (typeof to !== 'number' && this.versionText(to) === undefined)) return [];
    const stretches = timeline
      .compare(from, to)
      .map(({ id, text, shownIn: [was = false, is = false] }) => ({ id, text, was, is }));
    const moments = new Set<unknown>(typeof to === 'number' ? timeline.moments().slice(from, to) : []);
    const causeOfNew = (id: OpId) => moments.has(timeline.momentOf(id)) || undefined;
    return this.#engine?.pageChangesOf(timeline.text, stretches, { causeOfNew }) ?? [];
  }
  async authorAt(index: number): Promise<PastMoment | undefined> {
    const reader = await this.#openReader();
    return (await this.#loadEngine()).momentAt(reader, this.#documentId, index, this.#authorOf);
  }
  copiesAt(count: number): Copies | undefined {
    const moment = this.#timeline?.moments()[count - 1];
    return moment && this.#driver.replica.copiesOf(moment.id);
  }
  async versionAt(count: number): Promise<PageVersion> {
    const timeline = this.#known;
    if (timeline === undefined) throw new Error('the history has changed; choose the version again');
    return (await this.#loadEngine()).readVersion(await this.#openReader(), timeline, count);
  }
  versionText(version: PageVersion): string | undefined {
    return this.#timeline?.versionText(version);
  }
  tableOrdersAt(when: number | PageVersion): readonly TableOrder[] {
    const engine = this.#engine;
    const timeline = this.#timeline;
    if (timeline === undefined || engine === undefined || engine.labelsOf(timeline.text).time === 0)
      return [];
    const version = typeof when === 'number' ? timeline.versionAt(when) : when;
    return engine.pastTableOrders(timeline.text, timeline.stateAt(version));
  }
  deletedWith(id: OpId): readonly KnownText[] {
    return this.#timeline?.deletedWith(id) ?? [];
  }
  restoreVersion(version: PageVersion): boolean {
    return this.restore(version);
  }
  restore(past: number | PageVersion): boolean {
    const compared = this.#timeline?.comparedWith(past);
    const orders = this.tableOrdersAt(past);
    return (
      compared !== undefined &&
      this.#edit(transaction => this.#engine?.restoreVersion(transaction, compared, orders))
    );
  }
}
