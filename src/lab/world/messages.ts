/**
 * Traces each message from sender to receiver. Messages carry no id, so an arrival is matched with the oldest
 * message in flight between the same two devices that has the same bytes.
 */
import { equalBytes } from '../../base/bytes.ts';
import type { LinkId, TransportEvent } from '../../net/transport.ts';
import type { SyncChecker } from '../../sim/checker.ts';
import type { ReplicaProcess } from '../../sim/sync/replica-process.ts';
import type { World } from '../../sim/sync/world.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Message } from '../../recording/recording.ts';
import type { Cast } from './cast.ts';
import { fieldsOf } from './fields.ts';
import { contentOf } from './message-content.ts';
import { describeMessage } from '../../recording/message-strings.ts';
import type { MessageDescription } from '../../recording/raft-strings.ts';

/** The slowest link of an experiment takes less, so a message that is in flight for longer is lost. */
const underWayMaxMs = 3000;
/** … and what arrives after this has waited for a page to wake up. */
const slowestMs = 1500;

type Open = { -readonly [Field in keyof Message]: Message[Field] };
interface UnderWay {
  readonly message: Open;
  readonly bytes: Uint8Array;
}

export class Messages implements SyncChecker {
  readonly invariant = 'what is sent in an experiment';
  readonly all: Open[] = [];
  readonly #world: World;
  readonly #cast: Cast;
  readonly #onSent: (from: DeviceIndex, said: MessageDescription) => void;
  readonly #underWay = new Map<number, UnderWay[]>();

  constructor(world: World, cast: Cast, said: (from: DeviceIndex, said: MessageDescription) => void) {
    this.#world = world;
    this.#cast = cast;
    this.#onSent = said;
  }

  sending({ node }: ReplicaProcess, bytes: Uint8Array, linkId: LinkId): void {
    const [from, to, end] = [
      this.#cast.deviceOf(node),
      this.#cast.atEnd(linkId),
      this.#cast.nodeAtEnd(linkId),
    ];
    if (to === undefined || end === undefined) return;
    const { nowMs, network } = this.#world;
    const description = describeMessage(bytes);
    const isLost = network.isCut(node.index, end);
    const { kind, words } = description;
    const fields = fieldsOf(contentOf(bytes, id => this.#cast.nameOf(this.#cast.ofDevice(id) ?? -1)));
    const sent = { from, to, kind, words, fields, bytes: bytes.length, sentMs: nowMs };
    const message: Open = { ...sent, arrivedMs: undefined, isLost };
    this.all.push(message);
    this.#onSent(from, description);
    if (!isLost) this.#between(from, to).push({ message, bytes: bytes.slice() });
  }

  received({ node }: ReplicaProcess, event: TransportEvent): void {
    if (event.type !== 'message') return;
    const from = this.#cast.atEnd(event.linkId);
    if (from === undefined) return;
    const underWay = this.#between(from, this.#cast.deviceOf(node));
    const at = underWay.findIndex(({ bytes }) => equalBytes(bytes, event.bytes));
    const [arrived] = at === -1 ? [] : underWay.splice(at, 1);
    if (arrived === undefined) return;
    const { message } = arrived;
    const { nowMs, network } = this.#world;
    message.arrivedMs = nowMs;
    if (nowMs - message.sentMs > slowestMs)
      message.cameMs = message.sentMs + network.way(message.from, message.to).latencyMs;
  }

  #between(from: DeviceIndex, to: DeviceIndex): UnderWay[] {
    const key = from * 1024 + to;
    let underWay = this.#underWay.get(key);
    if (underWay === undefined) this.#underWay.set(key, (underWay = []));
    return underWay;
  }

  /** At the end: what has not arrived is lost, or is on its way. */
  finish(): readonly Message[] {
    const { nowMs, nodes } = this.#world;
    for (const underWay of this.#underWay.values())
      for (const { message } of underWay) {
        // A frozen page's channel queues what arrives.
        const waits = nodes[message.to]?.isAwake === false;
        message.isLost = !waits && nowMs - message.sentMs > underWayMaxMs;
      }
    return this.all;
  }
}
