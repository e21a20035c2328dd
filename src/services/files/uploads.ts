/** Answers requests for pieces. Nothing is sent that was not asked for, or that fails its hash. */
import type { LinkId } from '../../net/transport.ts';
import { hasPiece, type FileId } from '../../storage/file-store.ts';
import { ReadCache, type Copies } from './copies.ts';
import { slicesMax, type FileMessage } from './messages.ts';
import { ranked } from './placement.ts';
import type { FilePeer, NodeContext } from './ports.ts';

/** An honest peer has one window outstanding, and one more after a timeout. */
const unansweredMax = 2 * slicesMax;
const readAhead = 2;

export class Uploads {
  readonly #context: NodeContext;
  readonly #copies: Copies;
  readonly #isFetching: (id: FileId) => boolean;
  readonly #pieces = new ReadCache(16);
  /** Slices that wait for the disk, by link. */
  readonly #unanswered = new Map<LinkId, number>();
  /** Successors in a chain, with the first piece that each waits for. */
  readonly #waiting = new Map<FileId, Map<LinkId, number>>();

  constructor(context: NodeContext, copies: Copies, isFetching: (id: FileId) => boolean) {
    this.#context = context;
    this.#copies = copies;
    this.#isFetching = isFetching;
  }

  want(peer: FilePeer, { id, index, first, count }: Extract<FileMessage, { type: 'want' }>): void {
    const { link } = peer;
    const record = this.#copies.records.get(id);
    const { list, ports } = this.#context;
    // A deleted file is kept for some weeks, for writers who restore it.
    const isHidden =
      peer.device === undefined && (list.files.get(id)?.deletedMs !== undefined || ports.isWithheld(id));
    if (isHidden || !hasPiece(record, index)) {
      this.#lack(peer, id, index);
      return;
    }
    if ((this.#unanswered.get(link) ?? 0) + count > unansweredMax) return;
    this.#count(link, count);
    this.#read(id, index, piece => {
      this.#count(link, -count);
      if (piece === undefined) this.#context.send(link, { type: 'lacks', id, index });
      else
        for (let slice = first; slice < first + count; slice++) {
          const bytes = this.#context.layout.slice(piece, slice);
          if (bytes.length > 0) this.#context.send(link, { type: 'slice', id, index, slice, bytes });
        }
    });
    if (first > 0) return;
    for (let next = index + 1; next <= index + readAhead && hasPiece(record, next); next++)
      this.#read(id, next, () => undefined);
  }
  #read(id: FileId, index: number, answer: (piece: Uint8Array | undefined) => void): void {
    this.#pieces.get(`${id}/${String(index)}`, done => this.#copies.read(id, index, done), answer);
  }
  #count(link: LinkId, slices: number): void {
    const sum = (this.#unanswered.get(link) ?? 0) + slices;
    if (sum === 0) this.#unanswered.delete(link);
    else this.#unanswered.set(link, sum);
  }

  /** Only a device further down the chain is told to wait, so no two wait for each other. */
  #lack({ link, device }: FilePeer, id: FileId, index: number): void {
    const { device: own, list } = this.#context;
    const isSuccessor =
      own !== undefined && (device === undefined || ranked(list, id, [own, device])[0] === own);
    const isPending = isSuccessor && this.#isFetching(id);
    this.#context.send(link, { type: isPending ? 'pending' : 'lacks', id, index });
    if (!isPending) return;
    const waiting = this.#waiting.get(id) ?? new Map<LinkId, number>();
    this.#waiting.set(id, waiting.set(link, Math.min(index, waiting.get(link) ?? index)));
  }

  /** The file's record has changed. */
  changed(id: FileId): void {
    const waiting = this.#waiting.get(id);
    if (waiting === undefined) return;
    const record = this.#copies.records.get(id);
    for (const [link, index] of waiting) {
      if (!hasPiece(record, index)) continue;
      waiting.delete(link);
      this.#context.send(link, { type: 'ready', id, index });
    }
    if (waiting.size === 0 || !this.#isFetching(id)) this.#waiting.delete(id);
  }
}
