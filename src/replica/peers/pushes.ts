/** Pushes our own batches: to every peer in a small space, and along the broadcast tree in a large one. */
import type { ReplicaId } from '../../base/ids.ts';
import { fullMeshMax } from '../../base/limits.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Batch } from '../../sync/batch.ts';
import { encodeSyncMessage } from '../../sync/messages.ts';
import type { Push } from '../effects.ts';
import type { Link } from './peers.ts';
import { Broadcast } from './broadcast.ts';
import type { ExchangeContext, Send } from './exchange-context.ts';

/** The peer may have got them from others meanwhile, so more than this waits for its request. */
const greetingBytesMax = 32 * 1024;

export class Pushes {
  readonly broadcast: Broadcast;
  readonly #context: ExchangeContext;
  /** The links that are up, by peer. */
  readonly #links: ReadonlyMap<ReplicaId, Link>;
  readonly #send: Send;

  constructor(context: ExchangeContext, links: ReadonlyMap<ReplicaId, Link>, send: Send) {
    this.#context = context;
    this.#links = links;
    this.#send = send;
    this.broadcast = new Broadcast({
      nowMs: () => context.nowMs(),
      isCrowd: () => context.members.presentCount > fullMeshMax,
      neighbours: () => [...context.members.active].filter(peer => links.has(peer)),
      roundTripMsTo: peer => context.members.roundTripMsTo(peer),
      send: (peer, message) => {
        const link = this.#links.get(peer);
        if (link !== undefined) send(link, 'data', message);
      },
    });
  }

  /** The links that our own batch goes to once the disk has it. */
  pushOf(own: Batch): Push {
    return {
      linkIds: [...this.#targets().values()].flatMap(link =>
        this.#context.past.mayGive(link, own) ? link.linkId : [],
      ),
      message: encodeSyncMessage({ type: 'push', batch: own.bytes }),
    };
  }

  /** The batch is stored and `push` was sent. Sends it to the peers that connected meanwhile. */
  pushed(own: Batch, push: Push): void {
    const { replicaId, sequence, bytes } = own;
    this.broadcast.pushedOwn(own);
    for (const [peer, link] of this.#targets()) {
      if (!push.linkIds.includes(link.linkId)) this.#send(link, 'data', { type: 'push', batch: bytes });
      this.#context.trace({ type: 'batch-sent', replicaId, sequence, to: peer });
    }
  }

  /** Our batches that a peer has not acknowledged go with our greeting, a trip before it could ask (SYNC134). */
  greet(link: Link, acknowledged: ReadonlyVectorClock): void {
    const { log, durable, past, replicaId } = this.#context;
    const batches = new Map<number, Uint8Array>();
    let bytes = 0;
    link.greetedWith.clear();
    for (let number = acknowledged.get(replicaId) ?? 0; number < (durable.get(replicaId) ?? 0); number++) {
      const logIndex = log.logIndexIn(replicaId, number);
      const batch = log.delivered.at(logIndex);
      if (batch === undefined || batch.pack !== undefined || !past.mayGive(link, batch)) return;
      bytes += batch.bytes.length;
      if (bytes > greetingBytesMax) return;
      batches.set(logIndex, batch.bytes);
    }
    if (batches.size === 0) return;
    for (const logIndex of batches.keys()) link.greetedWith.add(logIndex);
    this.#send(link, 'data', { type: 'batches', batches: [...batches.values()] });
  }

  #targets(): ReadonlyMap<ReplicaId, Link> {
    if (this.#context.isBehind?.() === true) return new Map();
    if (this.#context.members.presentCount <= fullMeshMax) return this.#links;
    const eager = new Set(this.broadcast.eager(this.#context.replicaId));
    return new Map([...this.#links].filter(([peer]) => eager.has(peer)));
  }
}
