/** One file that is being fetched: which slices were asked for, which have arrived, and from whom. */
import { backoffMs } from '../../base/backoff.ts';
import type { DeviceId } from '../../base/ids.ts';
import type { LinkId } from '../../net/transport.ts';
import { hasPiece, type CopyRecord, type FileId } from '../../storage/file-store.ts';
import type { FileMessage } from './messages.ts';
import type { FilePeer, NodeContext } from './ports.ts';

/** Why and from where a file is wanted. */
export interface Want {
  readonly id: FileId;
  readonly size: number;
  /** A user waits for it, or it repairs a damaged copy. */
  readonly isUrgent: boolean;
  readonly hintFor: DeviceId | undefined;
  /** Devices before this one in the chain that fetch the file too, nearest first. */
  readonly predecessors: readonly DeviceId[];
  readonly holders: readonly DeviceId[];
}

interface OpenPiece {
  readonly bytes: Uint8Array;
  /** For each slice: not asked for, when it was asked for, or that it is here. */
  readonly slices: (undefined | number | 'here')[];
}

/** Pieces that are arriving or being stored: what a crash loses, and what a slow disk holds up. */
const openPiecesMax = 4;
const silenceMs = 2000;
const retryBackoff = { firstMs: 500, maxMs: 16_000 };

export class Download {
  want: Want;
  source: LinkId | undefined;
  /** Slices that were asked of `source` and have not come. */
  asked = 0;
  /** When a source was first chosen. */
  startedMs: number | undefined;
  /** When the source last answered, or was asked after a pause. */
  answeredMs = 0;
  /** The source is fetching this piece itself; later ones are not asked for either. */
  waitsFor: { readonly index: number; readonly untilMs: number } | undefined;
  /** Its record is being created. */
  isBeginning = false;
  readonly #context: NodeContext;
  readonly #open = new Map<number, OpenPiece>();
  readonly #failures = new Map<LinkId, { count: number; untilMs: number; wasHolder: boolean }>();

  constructor(context: NodeContext, want: Want) {
    this.#context = context;
    this.want = want;
  }

  isHolder({ device }: FilePeer): boolean {
    return device !== undefined && this.want.holders.includes(device);
  }
  /** A peer that failed is left alone for a while, unless it has promised the file since. */
  mayAsk(peer: FilePeer): boolean {
    const failure = this.#failures.get(peer.link);
    if (failure === undefined || this.#context.nowMs() >= failure.untilMs) return true;
    return !failure.wasHolder && this.isHolder(peer);
  }
  /** The timeout doubles with each failure, so that a very slow connection still gets through. */
  get isSilent(): boolean {
    const failures = this.#failures.get(this.source ?? '')?.count ?? 0;
    return (
      this.asked > 0 &&
      this.#context.nowMs() - this.answeredMs >
        backoffMs({ firstMs: silenceMs, maxMs: 8 * silenceMs }, failures)
    );
  }

  /** A link that has ended explains its silence, and the next one to that peer begins afresh. */
  forgetEndedLinks(): void {
    for (const link of this.#failures.keys()) if (!this.#context.peers.has(link)) this.#failures.delete(link);
  }
  fail(link: LinkId): void {
    const count = this.#failures.get(link)?.count ?? 0;
    const peer = this.#context.peers.get(link);
    const untilMs = this.#context.nowMs() + backoffMs(retryBackoff, count);
    this.#failures.set(link, {
      count: count + 1,
      untilMs,
      wasHolder: peer !== undefined && this.isHolder(peer),
    });
    if (link === this.source) this.switchTo(undefined);
  }
  switchTo(link: LinkId | undefined): void {
    if (link === this.source) return;
    this.forgetAsked(0);
    this.source = link;
    this.waitsFor = undefined;
    if (link !== undefined) this.startedMs ??= this.#context.nowMs();
  }
  /** Requests for pieces from `from` on will not be answered. */
  forgetAsked(from: number): void {
    for (const [index, { slices }] of this.#open)
      for (const [at, state] of slices.entries()) {
        if (index < from || typeof state !== 'number') continue;
        slices[at] = undefined;
        this.asked--;
      }
  }
  /** Frees the buffers of a download that has no source. */
  rest(): void {
    this.#open.clear();
  }

  /** Asks the source for at most `room` slices, and returns how many. */
  ask(record: CopyRecord, link: LinkId, room: number): number {
    const { id } = record;
    const nowMs = this.#context.nowMs();
    if (this.asked === 0) this.answeredMs = nowMs;
    if (nowMs >= (this.waitsFor?.untilMs ?? 0)) this.waitsFor = undefined;
    // Nothing can be verified without the manifest.
    const end = Math.min(hasPiece(record, 0) ? record.pieces : 1, this.waitsFor?.index ?? Infinity);
    let left = room;
    for (let index = 8 * record.bitmap.findIndex(bits => bits !== 0xff); index < end && left > 0; index++) {
      if (hasPiece(record, index)) continue;
      const slices = (this.#open.get(index) ?? this.#begin(record, index))?.slices;
      if (slices === undefined) break;
      for (let first = slices.indexOf(undefined); first >= 0 && left > 0; first = slices.indexOf(undefined)) {
        let count = 0;
        while (count < left && first + count < slices.length && slices[first + count] === undefined)
          slices[first + count++] = nowMs;
        left -= count;
        this.asked += count;
        this.#context.send(link, { type: 'want', id, index, first, count });
      }
    }
    return room - left;
  }
  #begin(record: CopyRecord, index: number): OpenPiece | undefined {
    // Another tab may have stored some. And a damaged piece goes before those that are open.
    for (const [open, { slices }] of this.#open)
      if (
        (hasPiece(record, open) || open > index) &&
        slices.every(state => typeof state !== 'number') &&
        slices.includes(undefined)
      )
        this.#open.delete(open);
    if (this.#open.size >= openPiecesMax) return undefined;
    const { layout } = this.#context;
    const bytes = new Uint8Array(layout.lengthOf(record.size, index));
    const slices = Array.from({ length: Math.ceil(bytes.length / layout.sliceBytes) }, () => undefined);
    const piece = { bytes, slices };
    this.#open.set(index, piece);
    return piece;
  }

  /** Undefined if the slice is of no use. `piece`: it was the last one; call `settled` once that is stored. */
  receive(
    link: LinkId,
    { index, slice, bytes }: Extract<FileMessage, { type: 'slice' }>,
  ): { readonly askedMs: number | undefined; readonly piece: Uint8Array | undefined } | undefined {
    const open = this.#open.get(index);
    if (open === undefined || slice >= open.slices.length) return undefined;
    const state = open.slices[slice];
    const target = this.#context.layout.slice(open.bytes, slice);
    if (state === 'here' || target.length !== bytes.length) return undefined;
    target.set(bytes);
    open.slices[slice] = 'here';
    if (state !== undefined) this.asked--;
    if (link === this.source) this.answeredMs = this.#context.nowMs();
    return { askedMs: state, piece: open.slices.every(one => one === 'here') ? open.bytes : undefined };
  }
  settled(link: LinkId, index: number, isStored: boolean): void {
    if (this.#open.get(index)?.slices.every(state => state === 'here') === true) this.#open.delete(index);
    if (isStored) this.#failures.delete(link);
    else this.fail(link);
  }
}
