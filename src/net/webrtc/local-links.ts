/**
 * The links between tabs of one browser (local-room.ts). Like a relayed link, a local one stands in where no
 * direct link comes about, and ends when one does. It is offered at once if no server can introduce the two.
 */
import type { Random } from '../../base/ports.ts';
import type { LinkId } from '../transport.ts';
import { LocalRoom, type LocalRoomEvents } from './local-room.ts';
import { Relay } from './relay/relay.ts';
import { directPatienceMs, RelayedLinks, type RelayedPorts } from './relayed-links.ts';

export interface LocalPorts
  extends
    Pick<RelayedPorts, 'self' | 'topic' | 'prove' | 'dialDirect' | 'refused'>,
    Omit<LocalRoomEvents, 'key'> {
  readonly random: Random;
  readonly hasDirectLink: (peer: LinkId) => boolean;
  /**
   * `none`: no server answers. `dialling`: a direct link may come about. `unwanted`: in a crowd, membership
   * has not asked for this link, or the tab speaks another protocol version.
   */
  readonly directWayTo: (peer: LinkId) => 'none' | 'dialling' | 'unwanted';
}

export class LocalLinks {
  readonly room: LocalRoom;
  readonly links: RelayedLinks;
  readonly #ports: LocalPorts;
  /** Since when each tab has had no direct link. */
  readonly #unlinkedMs = new Map<LinkId, number>();

  constructor(ports: LocalPorts) {
    this.#ports = ports;
    this.room = new LocalRoom(ports.topic, ports.self, {
      ...ports,
      key: (peer, dial, share) => this.links.signal(peer, dial, share),
    });
    const relay = new Relay(notify => this.room.tunnels(notify));
    this.links = new RelayedLinks(
      { load: () => Promise.resolve(relay), patienceMs: 0 },
      {
        ...ports,
        serversOf: peer => (this.room.has(peer) && !ports.hasDirectLink(peer) ? ['local'] : []),
        signal: (peer, dial, share) => this.room.sendKey(peer, dial, share),
      },
    );
  }

  tick(nowMs: number): void {
    const { self, hasDirectLink, directWayTo } = this.#ports;
    this.room.tick(nowMs);
    // The greater session id dials, as on every link.
    const unlinked = this.room.peers().filter(peer => self > peer && !hasDirectLink(peer));
    for (const peer of this.#unlinkedMs.keys()) if (!unlinked.includes(peer)) this.#unlinkedMs.delete(peer);
    const due = unlinked.filter(peer => {
      const sinceMs = this.#unlinkedMs.get(peer) ?? nowMs;
      const way = directWayTo(peer);
      this.#unlinkedMs.set(peer, way === 'unwanted' ? nowMs : sinceMs);
      return way === 'none' || nowMs - sinceMs >= directPatienceMs;
    });
    this.links.tick(nowMs, due);
  }

  close(): void {
    this.links.close();
    this.room.close();
  }
}
