/**
 * A first look. A replica that comes to a space with nothing of it is shown one text as a peer has
 * it, long before its log is here. These are words and nothing else, *not yet verified*. Nobody can
 * write on them, since places in them mean nothing to the log. The look ends when everything that
 * this peer has shown is here, when its link is gone, or when nothing more comes. Then the log
 * takes its place. SPEC.md in src/sync: SYNC78 to SYNC80.
 */
import { textUpTo } from '../../base/bytes.ts';
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { lookBytesMax } from '../../base/limits.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { SyncMessage } from '../../sync/messages.ts';
import type { Link } from './peers.ts';

/** A shorter log is here as soon as a look at it would be. */
export const lookedAtBatchesMin = 256;
/**
 * How long the log waits for the words: about what a small machine needs to get them and show them.
 * The log comes over the same line, and taking it in keeps both processors from everything else.
 */
export const wordsAloneMs = 140;
/** If no more of the log comes for this long, we show what is here instead. */
const previewStallMs = 5000;

export interface Preview {
  readonly documentId: DocumentId;
  readonly text: string;
  /** The peer that shows it. */
  readonly from: ReplicaId;
}

export interface PreviewContext {
  readonly log: BatchLog;
  readonly upByPeer: ReadonlyMap<ReplicaId, Link>;
  nowMs(): number;
  /** What a text says here; undefined if nobody has written in it. */
  textOf(documentId: DocumentId): string | undefined;
  sendData(link: Link, message: SyncMessage): void;
  refuse(reason: string, from: ReplicaId | undefined): void;
  changed(documentId: DocumentId): void;
}

export class PreviewExchange {
  readonly #context: PreviewContext;
  #wanted: DocumentId | undefined;
  #asked: Link | undefined;
  #askedMs = -Infinity;
  #look: Preview | undefined;
  /** How many batches are delivered, and when the last one came. */
  #delivered = 0;
  #movedMs = 0;

  constructor(context: PreviewContext) {
    this.#context = context;
  }

  get look(): Preview | undefined {
    return this.#look;
  }

  /** Asks the next peer that we meet. Does nothing once anything of the space is here. */
  want(documentId: DocumentId): void {
    this.#wanted = documentId;
    for (const link of this.#context.upByPeer.values()) this.greeted(link);
  }

  /** One peer at a time. */
  greeted(link: Link): void {
    if (this.#wanted === undefined || this.#asked !== undefined || this.#isBegun) return;
    this.#asked = link;
    this.#askedMs = this.#context.nowMs();
    this.#context.sendData(link, { type: 'look', documentId: this.#wanted });
  }

  /** The log has more than our own certificate and name. */
  get #isBegun(): boolean {
    const { delivered } = this.#context.log;
    return delivered.length > (delivered.at(1)?.body.type === 'record' ? 2 : 1);
  }

  /** Until when the log waits for the words, if `lacked` of its batches are not here. */
  wordsAloneUntilMs(lacked: number): number {
    return this.#isBegun || lacked < lookedAtBatchesMin ? -Infinity : this.#askedMs + wordsAloneMs;
  }

  linkDown(link: Link): void {
    if (this.#asked !== link) return;
    this.#asked = undefined;
    this.#end();
    for (const other of this.#context.upByPeer.values()) this.greeted(other);
  }

  lookCame(link: Link, documentId: DocumentId): void {
    if (link.looked) {
      this.#context.refuse('look: again', link.peer);
      return;
    }
    link.looked = true;
    if (this.#context.log.delivered.length < lookedAtBatchesMin) return;
    const text = this.#context.textOf(documentId);
    if (text === undefined) return;
    this.#context.sendData(link, { type: 'shown', documentId, text: textUpTo(text, lookBytesMax) });
  }

  shownCame(link: Link, { documentId, text }: Extract<SyncMessage, { type: 'shown' }>): void {
    if (this.#asked !== link || this.#wanted !== documentId || link.peer === undefined) {
      this.#context.refuse('shown: not asked', link.peer);
      return;
    }
    this.#wanted = undefined;
    // It came late: the log is here, or enough of it to write on.
    if (this.#isBegun) return;
    this.#look = { documentId, text, from: link.peer };
    this.#movedMs = this.#context.nowMs();
    this.#context.changed(documentId);
  }

  /** Called after anything that may have changed the log, a clock or the time. */
  check(): void {
    if (this.#look === undefined || this.#asked === undefined) return;
    const { log } = this.#context;
    const nowMs = this.#context.nowMs();
    if (log.delivered.length !== this.#delivered) {
      this.#delivered = log.delivered.length;
      this.#movedMs = nowMs;
    }
    const isHere = this.#isBegun && log.countLacked(this.#asked.clock) === 0;
    if (isHere || nowMs - this.#movedMs > previewStallMs) this.#end();
  }

  #end(): void {
    if (this.#look === undefined) return;
    const { documentId } = this.#look;
    this.#look = undefined;
    this.#context.changed(documentId);
  }
}
