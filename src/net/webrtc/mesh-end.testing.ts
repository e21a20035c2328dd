/**
 * One end of a mesh on real connections, with the controls that the transport's contract needs, in a page and
 * in Node.
 */
import { vi } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import type { LinkId } from '../transport.ts';
import type { TransportEnd } from '../transport-suite.ts';
import { Mesh } from './mesh.ts';
import { OutboxLane } from './outbox-lane.ts';
import type { Platform } from './platform.ts';
import type { LinkIdentity } from './proven-link.ts';
import { EncryptedSignals } from './encrypted-signals.ts';
import { Tunnel } from './tunnel/tunnel.ts';
import { newIdentity, newSpace, type Space } from './space.testing.ts';

/** The signaling servers and the platform of the two ends. */
export interface MeetingPlace {
  readonly platform: Platform;
  readonly signalingUrls: readonly string[];
  /** Otherwise links are direct from the start. */
  readonly mayRelay?: true;
}

export class MeshEnd implements TransportEnd {
  readonly transport: Mesh;
  readonly outbox = new OutboxLane();
  /** The links that the mesh has recalled from its outbox. */
  readonly recalled: LinkId[] = [];
  /** If true, nobody takes the outbox lane until `borrow`. */
  borrowsLate = false;
  readonly #lenders = new Map<LinkId, () => RTCDataChannel | undefined>();
  readonly #channels = new Map<LinkId, RTCDataChannel>();

  constructor(
    index: MeetingPlace,
    topic: string,
    signals: EncryptedSignals,
    identity: LinkIdentity | Promise<LinkIdentity>,
    seed: number,
  ) {
    this.transport = new Mesh({
      ...index,
      withoutRelay: index.mayRelay !== true,
      topic,
      signals,
      identity,
      random: new SeededRandom(seed),
      seed,
      outbox: {
        adopt: (linkId, lend) => {
          this.#lenders.set(linkId, lend);
          if (!this.borrowsLate) this.borrow(linkId);
        },
        recall: linkIds => this.recalled.push(...linkIds),
      },
    });
  }

  /** False if the link no longer exists. */
  borrow(linkId: LinkId): boolean {
    const channel = this.#lenders.get(linkId)?.();
    if (channel === undefined) return false;
    this.#channels.set(linkId, channel);
    this.outbox.adopt(linkId, channel);
    return true;
  }

  setOnline(online: boolean): void {
    this.transport.setOnline(online);
  }
  setLink(linkId: LinkId, on: boolean): void {
    this.transport.setLink(linkId, on);
  }
  sendRaw(linkId: LinkId, frame: Uint8Array): void {
    if (this.transport.routeOf(linkId) !== 'relayed') {
      this.#channels.get(linkId)?.send(frame as Uint8Array<ArrayBuffer>);
      return;
    }
    // A tunnel has no outbox lane, so the frame takes the place of a message.
    const send = vi.spyOn(Tunnel.prototype, 'send').mockImplementation(function (this: Tunnel) {
      send.mockRestore();
      return this.send('data', [frame]);
    });
    this.transport.send(linkId, 'data', Uint8Array.of(0));
  }
  /** Links whose channels were made, up or not. */
  channels(): LinkId[] {
    return [...this.#channels.keys()];
  }
  refused(): number {
    const counts = [...this.transport.refusals.entries()].filter(([reason]) => reason !== 'dial: no WebRTC');
    return counts.reduce((sum, [, count]) => sum + count, 0);
  }
  keptOut(): number {
    const { dropped } = this.transport.conditioner;
    return dropped.get('cut') + dropped.get('offline');
  }
}

export async function openEnd(
  index: MeetingPlace,
  space: Space,
  seed: number,
  identity?: LinkIdentity | Promise<LinkIdentity>,
): Promise<MeshEnd> {
  const { topic, signaling } = space;
  const signals = await EncryptedSignals.create(signaling, topic);
  return new MeshEnd(index, topic, signals, identity ?? (await newIdentity(space)), seed);
}

export async function openPair(index: MeetingPlace) {
  const space = newSpace();
  const left = await openEnd(index, space, 1);
  const right = await openEnd(index, space, 2);
  const pass = async (): Promise<void> => {
    await new Promise(resolve => setTimeout(resolve, 5));
    left.transport.tick();
    right.transport.tick();
  };
  return { left, right, pass, needsSocket: index.mayRelay === true };
}
