/**
 * This tab's connection to a space's peers: its links, and the commit Worker, which stores batches, sends
 * them and sends heartbeats. None of it needs the disk, so a joiner is already connecting while its keys and
 * stores are being opened. Its identity is needed only once a channel is open, and no link is up before both
 * ends have authenticated.
 */
import { toHex } from '../../base/bytes.ts';
import type { SpaceKeys } from '../../base/space-keys.ts';
import { joinOf } from '../../net/join.ts';
import type { Mesh } from '../../net/webrtc/mesh.ts';
import type { LinkId } from '../../net/transport.ts';
import type { PeerNetwork } from '../../replica/peers/peer-network.ts';
import type { Room } from '../../space/runtime/platform.ts';
import { CommitWorkerClient } from '../../space/tab/commit-worker-client.ts';
import workerUrl from '../../space/tab/commit.worker.ts?worker&url';
import { webSystem } from '../../space/web/system.ts';
import { load } from '../chunks.ts';
import { LazyMesh } from './lazy-mesh.ts';
import type { EarlySockets } from './early-sockets.ts';
import type { OpenedSpace } from './space-servers.ts';
import { scriptUrl } from '../../ui/trusted.ts';

const { random } = webSystem;

export class TabNetwork {
  /** Our session's id: our name in the signaling room. */
  readonly session: LinkId;
  readonly commitWorker: CommitWorkerClient;
  readonly mesh: LazyMesh;
  readonly #sockets: EarlySockets;
  readonly #loadMesh: (keys: SpaceKeys, room: Promise<Room>) => Promise<Mesh>;
  /** Completes the first room, which the mesh may have joined already. */
  #enterFirst: ((room: Room) => void) | undefined;
  /** From then on the space's own list decides which servers are used. Call it once. */
  readonly opened: (space: OpenedSpace) => void;
  #isAhead = false;
  #begin: (() => void) | undefined;
  #PeerNetwork: typeof PeerNetwork | undefined;
  #onNetworkReady: Room['onNetworkReady'] | undefined;

  /** `signalingUrls`: the servers to use until the space is open. */
  constructor(keys: SpaceKeys, sockets: EarlySockets, isHurried: boolean, signalingUrls: readonly string[]) {
    this.#sockets = sockets;
    const drawn = crypto.getRandomValues(new Uint8Array(16));
    // The session with the greater id dials (NET40). A joiner is busy loading, so it leaves the dialling to
    // the idle peers.
    if (isHurried) drawn[0] = 0;
    this.session = toHex(drawn);
    sockets.sendFirst(joinOf(keys.topic, this.session));
    const firstRoom = new Promise<Room>(resolve => (this.#enterFirst = resolve));
    const { promise: space, resolve: opened } = Promise.withResolvers<OpenedSpace>();
    this.opened = opened;
    this.commitWorker = new CommitWorkerClient(
      () => new Worker(scriptUrl(workerUrl), { type: 'module', name: 'app' }),
    );
    const begun = new Promise<void>(resolve => (this.#begin = resolve));
    this.#loadMesh = async ({ topic, signaling }, room) => {
      if (!this.#isAhead) await begun;
      const loading = Promise.all([load.links(), this.#isAhead || this.#loadPeerNetwork()]);
      // Otherwise the room would hold a peer that never answers.
      loading.catch(() => {
        sockets.close();
      });
      const [{ makeMesh }] = await loading;
      const { session: self, commitWorker: outbox } = this;
      const seed = random.below(2 ** 32);
      return makeMesh({
        self,
        outbox,
        sockets,
        signalingUrls,
        space,
        topic,
        signaling,
        room,
        random,
        seed,
      });
    };
    this.mesh = new LazyMesh(this.session, () => this.#loadMesh(keys, firstRoom));
    this.commitWorker.onTick(() => this.mesh.tick());
  }

  /**
   * Starts the Worker, and the links unless they went ahead. Both would compete with the page for the
   * processor while it opens.
   */
  connectNow(): void {
    this.commitWorker.begin();
    this.#begin?.();
  }

  /** As `Network.enter`. */
  enter(room: Room): void {
    if (this.#PeerNetwork === undefined) this.#onNetworkReady = room.onNetworkReady;
    else room.onNetworkReady(this.#PeerNetwork);
    if (this.#enterFirst === undefined) {
      // They have joined the old room.
      this.#sockets.close();
      this.mesh.renew(() => this.#loadMesh(room.keys, Promise.resolve(room)));
    } else this.#enterFirst(room);
    this.#enterFirst = undefined;
  }

  /** Starts connecting now, before the space is open. Resolves when the space may be opened. */
  async goAhead(): Promise<void> {
    this.#isAhead = true;
    this.mesh.goAhead();
    // The browser takes 20 ms to prepare a page's first connection. There is time for that until the tab
    // learns who is in the room.
    this.#sockets.opened
      .then(() => {
        new RTCPeerConnection().close();
      })
      .catch(() => undefined);
    await this.#loadPeerNetwork();
    // The first text is stored before it shows. By now a connection is free for the Worker's script.
    this.commitWorker.begin();
  }

  async #loadPeerNetwork(): Promise<void> {
    const { PeerNetwork } = await load.peerNetwork();
    this.#PeerNetwork = PeerNetwork;
    this.#onNetworkReady?.(PeerNetwork);
    this.#onNetworkReady = undefined;
  }

  /**
   * Resolves when the first link is up (true), or when it is plain that none will be soon: nobody
   * is there, nobody can be asked, or `patienceMs` have passed. Call it before the runtime starts,
   * which replays what has happened so far.
   */
  reached(patienceMs: number): Promise<boolean> {
    return new Promise(resolve => {
      let isAlone = true;
      const done = (isLinked = false): void => {
        clearTimeout(timer);
        unsubscribe();
        resolve(isLinked);
      };
      const timer = setTimeout(done, patienceMs);
      const unsubscribe = this.mesh.subscribe(event => {
        if (event.type === 'met') isAlone = false;
        else if (event.type === 'link-up') done(true);
        else if (event.type !== 'signaling' || event.state === 'connecting') return;
        else if (event.state !== 'connected') done();
        // The same message lists who is in the room.
        else queueMicrotask(() => isAlone && done());
      });
    });
  }

  close(): void {
    this.mesh.close();
    this.#sockets.close();
    this.commitWorker.close();
  }
}
