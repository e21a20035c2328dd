/**
 * Queues rumours for the neighbours. They are piggybacked on the next message that is sent there anyway, or
 * go at once if they are about a member's life or death.
 *
 * Each link has its own queue, with one entry for each kind of rumour about a member. So it is never longer
 * than the table. We do not send a neighbour what it has just sent us.
 */
import type { ReplicaId } from '../base/ids.ts';
import { urgentGapMs } from './config.ts';
import type { Rumour } from './messages.ts';

/** Bytes of rumours after one message, so that they fit into one frame with it. */
const bytesMax = 12 * 1024;

interface Queued {
  readonly rumour: Rumour;
  /** How often we will still send it: the control lane loses messages. */
  left: number;
}
interface Queue {
  readonly rumours: Map<string, Queued>;
  urgent: boolean;
  /** When a message last went only because of its rumours. */
  hastenedMs: number;
}

export interface Sending {
  readonly urgent: boolean;
  /** To everyone except this one. */
  readonly except?: ReplicaId | undefined;
}

export class Outbox {
  readonly #queues = new Map<ReplicaId, Queue>();

  open(peer: ReplicaId): void {
    this.#queues.set(peer, { rumours: new Map(), urgent: false, hastenedMs: -Infinity });
  }
  close(peer: ReplicaId): void {
    this.#queues.delete(peer);
  }

  spread(rumour: Rumour, { urgent, except }: Sending): void {
    for (const [peer, queue] of this.#queues) if (peer !== except) put(queue, rumour, urgent);
  }
  /** Sends it to one neighbour, at once. */
  send(peer: ReplicaId, rumour: Rumour): void {
    const queue = this.#queues.get(peer);
    if (queue !== undefined) put(queue, rumour, true);
  }
  /** `peer` knows it. */
  receivedFrom(peer: ReplicaId, rumour: Rumour): void {
    const queued = this.#queues.get(peer)?.rumours;
    if (queued === undefined || queued.size === 0) return;
    const key = keyOf(rumour);
    if (queued.get(key)?.rumour.incarnation === rumour.incarnation) queued.delete(key);
  }
  /**
   * The neighbours that should get a message now, only because of waiting rumours: at once, or
   * `urgentGapMs` after the last such message. When many tabs are hidden together, a hundred
   * accusations come at one time. Without the gap, they would be a hundred messages on everybody's
   * every link.
   */
  hasten(nowMs: number): ReplicaId[] {
    const peers: ReplicaId[] = [];
    for (const [peer, queue] of this.#queues) {
      if (!queue.urgent || queue.rumours.size === 0 || nowMs < queue.hastenedMs + urgentGapMs) continue;
      queue.hastenedMs = nowMs;
      peers.push(peer);
    }
    return peers;
  }
  /** Something urgent waits for this one. */
  isUrgent(peer: ReplicaId): boolean {
    const queue = this.#queues.get(peer);
    return queue?.urgent === true && queue.rumours.size > 0;
  }

  /** The rumours that go after the message that `peer` gets now. */
  drain(peer: ReplicaId): Rumour[] {
    const queue = this.#queues.get(peer);
    if (queue === undefined) return [];
    queue.urgent = false;
    const taken: Rumour[] = [];
    let bytes = 0;
    for (const [key, queued] of queue.rumours) {
      bytes += queued.rumour.type === 'record' ? queued.rumour.bytes.length + 3 : 40;
      if (bytes > bytesMax) {
        queue.urgent = true;
        break;
      }
      taken.push(queued.rumour);
      if (--queued.left <= 0) queue.rumours.delete(key);
    }
    return taken;
  }
}

function keyOf(rumour: Rumour): string {
  return rumour.type === 'suspect' ? `${rumour.replicaId} ${rumour.accuser}` : rumour.replicaId;
}

function put(queue: Queue, rumour: Rumour, urgent: boolean): void {
  queue.rumours.set(keyOf(rumour), { rumour, left: urgent ? 2 : 1 });
  if (urgent) queue.urgent = true;
}
