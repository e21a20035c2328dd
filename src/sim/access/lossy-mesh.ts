/**
 * A runtime's links in one room, on the network of `sync`, which loses, delays and cuts. As with WebRTC,
 * a link comes up only once the runtimes at both ends have signed its handshake.
 */
import { Listeners } from '../../base/listeners.ts';
import type { Counters } from '../../base/trace.ts';
import type { Lane, LinkId, SendResult, TransportEvent } from '../../net/transport.ts';
import type { Room } from '../../space/runtime/platform.ts';
import type { RoomMesh } from '../../space/runtime/renewable-mesh.ts';
import { Session } from '../network.ts';
import type { AccessWorld } from './access-world.ts';
import type { Occupant } from './signaling.ts';
import type { TabView } from './tab-view.ts';

interface Link {
  state: 'signing' | 'signed' | 'up';
}

export class LossyMesh implements RoomMesh {
  readonly #world: AccessWorld;
  readonly #tab: TabView;
  readonly #room: Room;
  readonly #session: Session;
  readonly #occupant: Occupant;
  readonly #links = new Map<LinkId, Link>();
  readonly #subscribers = new Listeners<[event: TransportEvent]>();

  constructor(world: AccessWorld, tab: TabView, room: Room) {
    const { node } = tab;
    const { session, keys, onNote } = room;
    this.#world = world;
    this.#tab = tab;
    this.#room = room;
    this.#occupant = { node, session, topic: keys.topic, present: new Set(), onNote };
    this.#session = new Session(world.network, node.index, session, node.random.split(session), {
      event: event => this.#onEvent(event),
      whenAwake: (lane, run) => node.whenAwake(run, lane),
    });
    this.#session.topic = keys.topic;
    tab.session = this.#session;
    world.meshes.set(session, this);
  }

  get refusals(): Counters {
    return this.#session.refusals;
  }
  subscribe(notify: (event: TransportEvent) => void): () => void {
    return this.#subscribers.subscribe(notify);
  }
  send(linkId: LinkId, lane: Lane, bytes: Uint8Array): SendResult {
    if (this.#links.get(linkId)?.state !== 'up') return { ok: false, reason: 'closed' };
    this.#world.sending(this.#tab, bytes, linkId);
    return this.#session.send(linkId, lane, bytes);
  }
  sendNote(to: LinkId, text: string): void {
    this.#world.sendNote(this.#tab.node, this.#occupant, to, text);
  }
  drop(linkId: LinkId, reason: string): void {
    this.#session.drop(linkId, reason);
  }
  dial(session: LinkId): void {
    this.#session.dial(session);
  }
  routeOf(): 'direct' {
    return 'direct';
  }
  setLink(linkId: LinkId, on: boolean): void {
    this.#session.setLink(linkId, on);
  }
  setOnline(online: boolean): void {
    this.#session.setOnline(online);
    this.#world.signaling.setInRoom(this.#occupant, online);
  }
  tick(): void {
    this.#session.tick();
  }
  close(): void {
    this.#session.close();
    this.#world.signaling.setInRoom(this.#occupant, false);
    this.#world.meshes.delete(this.#session.id);
  }

  #onEvent(event: TransportEvent): void {
    if (!this.#session.alive) return;
    if (event.type === 'link-up') {
      void this.#sign(event.linkId);
      return;
    }
    const isUnproven = 'linkId' in event && this.#links.get(event.linkId)?.state !== 'up';
    if (event.type === 'link-down') this.#links.delete(event.linkId);
    if (!isUnproven) this.#notify(event);
  }

  async #sign(linkId: LinkId): Promise<void> {
    const world = this.#world;
    const tab = this.#tab;
    const link: Link = { state: 'signing' };
    this.#links.set(linkId, link);
    const wasStale = tab.isStale;
    if (wasStale) world.saw('staleAtLink', tab.node.device);
    const signature = await this.#room.identity.sign(new Uint8Array()).catch(() => undefined);
    if (!this.#session.alive || this.#links.get(linkId) !== link) return;
    if (signature === undefined) {
      this.drop(linkId, 'handshake');
      return;
    }
    world.check(() => world.checker.signedHandshake(tab, wasStale));
    link.state = 'signed';
    const peer = world.meshes.get(linkId);
    if (peer === undefined || peer.#links.get(this.#session.id)?.state !== 'signed') return;
    this.#proven(peer.#room);
    peer.#proven(this.#room);
  }

  #proven({ session: linkId, replicaId }: Room): void {
    const link = this.#links.get(linkId);
    this.#tab.node.whenAwake(() => {
      if (link === undefined || this.#links.get(linkId) !== link || !this.#session.alive) return;
      link.state = 'up';
      this.#notify({ type: 'link-up', linkId, replicaId });
    });
  }

  #notify(event: TransportEvent): void {
    this.#subscribers.notify(event);
  }
}
