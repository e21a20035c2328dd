/**
 * Traces each message from its sender, through the conditioner and the channel, to its receiver. Messages
 * carry no id, so each stage matches the oldest message on that link that has the same bytes. The parts of a
 * bundle are traced one by one.
 *
 * Time alone shows no loss, since a link can hold a message for ever. A message is lost only if a cut or lossy
 * link drops it, or if an end of its link closes.
 */
import { equalBytes } from '../../base/bytes.ts';
import { LAST, SINGLE, singlePayloadBytesMax } from '../../net/frames.ts';
import type { LinkId, TransportEvent } from '../../net/transport.ts';
import type { SyncChecker } from '../../sim/checker.ts';
import type { Session } from '../../sim/network.ts';
import type { ReplicaProcess } from '../../sim/sync/replica-process.ts';
import type { World } from '../../sim/sync/world.ts';
import { unbundled } from '../../sync/bundle.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Message } from '../../recording/recording.ts';
import type { Cast } from './cast.ts';
import { fieldsOf } from './fields.ts';
import { contentOf } from './message-content.ts';
import { describeMessage } from '../../recording/message-strings.ts';
import type { MessageDescription } from '../../recording/raft-strings.ts';

type Open = { -readonly [Field in keyof Message]: Message[Field] };
interface InFlight {
  readonly message: Open;
  readonly bytes: Uint8Array;
  readonly sender: Session;
  readonly receiver: Session;
  /** When the channel delivers it, unless the link is held. Undefined: it is still in the sender's conditioner. */
  dueMs: number | undefined;
  wasHeld: boolean;
}

export class Messages implements SyncChecker {
  readonly invariant = 'what is sent in an experiment';
  readonly #all: Open[] = [];
  readonly #world: World;
  readonly #cast: Cast;
  readonly #onSent: (from: DeviceIndex, said: MessageDescription) => void;
  readonly #sessions = new Map<LinkId, Session>();
  /** Oldest first. */
  readonly #inFlight = new Set<InFlight>();

  constructor(world: World, cast: Cast, said: (from: DeviceIndex, said: MessageDescription) => void) {
    this.#world = world;
    this.#cast = cast;
    this.#onSent = said;
    world.network.onLoss = (from, linkId, bytes) => this.#dropped(from, linkId, bytes);
    world.network.onTransmit = (from, to, _lane, frames) => {
      for (const frame of frames) this.#transmitted(from, to, frame);
    };
  }

  opened({ session }: ReplicaProcess): void {
    this.#sessions.set(session.id, session);
  }

  sending({ node, session: sender }: ReplicaProcess, bytes: Uint8Array, linkId: LinkId): void {
    const [from, to, receiver] = [
      this.#cast.deviceOf(node),
      this.#cast.atEnd(linkId),
      this.#sessions.get(linkId),
    ];
    if (to === undefined || receiver === undefined) return;
    const { nowMs, network } = this.#world;
    const description = describeMessage(bytes);
    const isLost = network.isCut(node.index, receiver.node);
    const { kind, words } = description;
    const fields = fieldsOf(contentOf(bytes, id => this.#cast.nameOf(this.#cast.ofDevice(id) ?? -1)));
    const sent = { from, to, kind, words, fields, bytes: bytes.length, sentMs: nowMs };
    const message: Open = { ...sent, arrivedMs: undefined, isLost };
    this.#all.push(message);
    this.#onSent(from, description);
    if (!isLost)
      this.#inFlight.add({
        message,
        bytes: bytes.slice(),
        sender,
        receiver,
        dueMs: undefined,
        wasHeld: false,
      });
  }

  /** A lossy link has dropped what was just sent. */
  #dropped(from: number, linkId: LinkId, bundle: Uint8Array): void {
    const sent = [...this.#inFlight].filter(
      ({ sender, receiver }) => sender.node === from && receiver.id === linkId,
    );
    for (const flight of sent.slice(-unbundled(bundle).length)) this.#lose(flight);
  }

  #transmitted(from: number, to: number, frame: Uint8Array): void {
    const { nowMs, network } = this.#world;
    const leaves = (fits: (bytes: Uint8Array) => boolean): void => {
      const flight = this.#oldest(
        ({ sender, receiver, dueMs, bytes }) =>
          dueMs === undefined && sender.node === from && receiver.node === to && fits(bytes),
      );
      if (flight !== undefined) flight.dueMs = nowMs + network.way(from, to).latencyMs;
    };
    const flags = (frame[0] ?? 0) & SINGLE;
    if (flags === LAST) leaves(({ length }) => length > singlePayloadBytesMax);
    else if (flags === SINGLE)
      for (const part of unbundled(frame.subarray(1))) leaves(bytes => equalBytes(bytes, part));
  }

  received({ session }: ReplicaProcess, event: TransportEvent): void {
    if (event.type !== 'message') return;
    const { nowMs } = this.#world;
    for (const part of unbundled(event.bytes)) {
      const flight = this.#oldest(
        ({ sender, receiver, bytes }) =>
          receiver === session && sender.id === event.linkId && equalBytes(bytes, part),
      );
      if (flight === undefined) continue;
      this.#inFlight.delete(flight);
      const { message, dueMs = nowMs, wasHeld } = flight;
      message.arrivedMs = nowMs;
      // It has waited for a frozen page.
      if (!wasHeld && dueMs < nowMs) message.cameMs = dueMs;
    }
  }

  after(): void {
    for (const flight of this.#inFlight) {
      const { sender, receiver, dueMs } = flight;
      if (this.#isGone(flight)) this.#lose(flight);
      else if (dueMs !== undefined && this.#world.network.way(sender.node, receiver.node).clogs > 0)
        flight.wasHeld = true;
    }
  }
  /** Whether it is no longer anywhere in the network. */
  #isGone({ message, sender, receiver, dueMs }: InFlight): boolean {
    const { nowMs, nodes } = this.#world;
    if (dueMs === undefined)
      return !sender.alive || sender.framed.conditioner.heldBytes(receiver.id, 'out') === 0;
    // The two ends of a link open one after the other, at the same instant.
    if (message.sentMs === nowMs && receiver.alive) return false;
    // A frozen page has queued it, and may have a new link by the time it wakes.
    if (dueMs <= nowMs && receiver.alive && nodes[receiver.node]?.isAwake === false) return false;
    return !new Set(receiver.links).has(sender.id);
  }

  #oldest(fits: (flight: InFlight) => boolean): InFlight | undefined {
    for (const flight of this.#inFlight) if (fits(flight)) return flight;
    return undefined;
  }
  #lose(flight: InFlight): void {
    flight.message.isLost = true;
    this.#inFlight.delete(flight);
  }

  finish(): readonly Message[] {
    this.after();
    return this.#all;
  }
}
