/**
 * A rolling record (the "tape") of the last minute of this tab's links, for the network view: their messages,
 * state changes and switches. It runs from the beginning, because people open the view after something has
 * happened.
 *
 * So it has to cost nothing that a typing person notices. An entry holds on to the bytes that were sent or
 * received anyway, and they are read only while the view is open. Recording one takes 0.2 µs and 130 bytes,
 * so with the limits below all of it stays under 4 MB.
 */
import type { ReplicaId } from '../../base/ids.ts';
import { isFileMessage, type LinkId, type TransportEvent } from '../../net/transport.ts';

export type Taped =
  | {
      readonly type: 'sent' | 'heard';
      readonly atMs: number;
      readonly linkId: LinkId;
      /** The whole message. */
      readonly bytes: Uint8Array;
    }
  | {
      readonly type: 'up';
      readonly atMs: number;
      readonly linkId: LinkId;
      readonly replicaId: ReplicaId | undefined;
    }
  | { readonly type: 'down'; readonly atMs: number; readonly linkId: LinkId }
  | {
      readonly type: 'switched';
      readonly atMs: number;
      readonly linkId: LinkId | undefined;
      readonly on: boolean;
    };

export const tapedMs = 60_000;
/** Eight members who all type send some 100 messages a second to each. */
const entriesMax = 8192;
/** A joiner receives a whole space, which must not stay in memory twice. */
const bytesMax = 2 * 1024 * 1024;

export class Tape {
  readonly #entries: Taped[] = [];
  /** Before it everything is forgotten; the list is cut only now and then. */
  #first = 0;
  #bytes = 0;

  note(entry: Taped): void {
    // A transfer would push everything else out.
    if ('bytes' in entry && isFileMessage(entry.bytes)) return;
    this.#entries.push(entry);
    this.#bytes += lengthOf(entry);
    for (;;) {
      const oldest = this.#entries[this.#first];
      if (oldest === undefined) break;
      const isShort = this.#entries.length - this.#first <= entriesMax && this.#bytes <= bytesMax;
      if (isShort && entry.atMs - oldest.atMs <= tapedMs) break;
      this.#bytes -= lengthOf(oldest);
      this.#first++;
    }
    if (this.#first < 1024) return;
    this.#entries.splice(0, this.#first);
    this.#first = 0;
  }

  sent(linkId: LinkId, bytes: Uint8Array): void {
    this.note({ type: 'sent', atMs: performance.now(), linkId, bytes });
  }
  /** Records an event of the mesh. */
  recordEvent(event: TransportEvent): void {
    const atMs = performance.now();
    if (event.type === 'message')
      this.note({ type: 'heard', atMs, linkId: event.linkId, bytes: event.bytes });
    else if (event.type === 'link-up')
      this.note({ type: 'up', atMs, linkId: event.linkId, replicaId: event.replicaId });
    else if (event.type === 'link-down') this.note({ type: 'down', atMs, linkId: event.linkId });
  }

  /** A switch of this tab: of one link or, without a name, of all. */
  switched(linkId: LinkId | undefined, on: boolean): void {
    this.note({ type: 'switched', atMs: performance.now(), linkId, on });
  }

  /** Oldest first. */
  entries(): readonly Taped[] {
    return this.#entries.slice(this.#first);
  }
}

const lengthOf = (entry: Taped): number => ('bytes' in entry ? entry.bytes.length : 0);
