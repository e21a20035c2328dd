/**
 * Exchanges acknowledgements with linked writers (ACK5). A device gives its own to each neighbour. Those of
 * others it only names, so that each crosses few links however many lead to a member.
 */
import { assertNever } from '../../base/assert.ts';
import type { DeviceId } from '../../base/ids.ts';
import type { LinkId, Transport } from '../../net/transport.ts';
import type { Link } from '../../replica/peers/peers.ts';
import type { Replica } from '../../replica/replica.ts';
import { decodeMessage, encodeMessage, type AcknowledgementMessage } from './messages.ts';
import type { AcknowledgementTable } from './table.ts';

export class Gossip {
  readonly #replica: Replica;
  readonly #mesh: Pick<Transport, 'send'>;
  readonly #table: AcknowledgementTable;
  readonly #came: (bytes: Uint8Array) => void;
  /** The links that have carried everything since they were greeted. */
  readonly #greeted = new Set<Link>();
  /** The devices whose new acknowledgements the neighbours have not been told of. */
  readonly #untold = new Set<DeviceId>();

  /** `came` gets untrusted bytes. */
  constructor(
    replica: Replica,
    mesh: Pick<Transport, 'send'>,
    table: AcknowledgementTable,
    came: (bytes: Uint8Array) => void,
  ) {
    this.#replica = replica;
    this.#mesh = mesh;
    this.#table = table;
    this.#came = came;
  }

  replaced(deviceId: DeviceId): void {
    this.#untold.add(deviceId);
  }

  /** Call it after every step of the replica. A link that may have lost messages is greeted again. */
  followLinks(): void {
    for (const link of this.#greeted) if (!this.#isReady(link)) this.#greeted.delete(link);
  }

  /** Sends what is due, which is nothing while the table and the links stay as they are. */
  flush(): void {
    const links = new Set(this.#replica.links);
    for (const link of this.#greeted) if (!links.has(link)) this.#greeted.delete(link);
    const news = [...this.#untold].flatMap(deviceId => this.#table.get(deviceId) ?? []);
    this.#untold.clear();
    const own = news.find(({ deviceId }) => deviceId === this.#replica.deviceId);
    for (const link of links) {
      if (this.#greeted.has(link)) {
        const held = news.filter(one => one !== own && one.writer !== link.peer);
        if (own !== undefined) this.#send(link, { type: 'give', bytes: own.bytes });
        if (held.length > 0) this.#send(link, { type: 'have', held });
      } else if (this.#isReady(link) && this.#isToWriter(link)) {
        this.#greeted.add(link);
        this.#send(link, { type: 'greet', held: this.#table.all() });
      }
    }
  }

  receive(linkId: LinkId, bytes: Uint8Array): void {
    const link = [...this.#replica.links].find(one => one.linkId === linkId);
    const decoded = decodeMessage(bytes);
    // Our own greeting makes up for what is dropped here.
    if (link === undefined || !this.#isToWriter(link) || !decoded.ok) return;
    const message = decoded.value;
    switch (message.type) {
      case 'greet':
      case 'have': {
        const newer = message.held.filter(({ deviceId, number }) => number > this.#table.numberOf(deviceId));
        if (newer.length > 0) this.#send(link, { type: 'want', deviceIds: newer.map(one => one.deviceId) });
        if (message.type === 'greet') this.#send(link, { type: 'have', held: this.#table.all() });
        break;
      }
      case 'want':
        for (const deviceId of new Set(message.deviceIds)) {
          const wanted = this.#table.get(deviceId);
          if (wanted !== undefined) this.#send(link, { type: 'give', bytes: wanted.bytes });
        }
        break;
      case 'give':
        this.#came(message.bytes);
        break;
      default:
        assertNever(message);
    }
  }

  #isReady({ peer, silent, resyncing }: Link): boolean {
    return peer !== undefined && !silent && !resyncing && this.#replica.canReach(peer);
  }
  /** A reader has no log, and so no key here (ACK4). */
  #isToWriter({ peer, hasPast }: Link): boolean {
    const key = peer && this.#replica.keyOf(peer);
    return hasPast && key !== undefined && this.#replica.gate?.mayWrite(key) !== false;
  }

  #send(link: Link, message: AcknowledgementMessage): void {
    if (!this.#mesh.send(link.linkId, 'data', encodeMessage(message)).ok) this.#greeted.delete(link);
  }
}
