/**
 * How this tab meets the others of a space: its links, and the Worker that keeps, sends and beats.
 * None of it needs the disk. So a guest is on the way to others while their keys and stores are
 * still being opened. Their identity is needed only when a channel is open, and no link is up
 * before both ends have proven themselves.
 */
import { toHex } from '../../base/bytes.ts';
import type { Random } from '../../base/ports.ts';
import type { SpaceKeys } from '../../base/space-keys.ts';
import { joinOf } from '../../net/join.ts';
import type { Mesh } from '../../net/webrtc/mesh.ts';
import type { LinkIdentity } from '../../net/webrtc/proven-link.ts';
import type { LinkId } from '../../net/transport.ts';
import type { PeerNetwork } from '../../replica/peers/peer-network.ts';
import { Courier } from '../../space/tab/courier.ts';
import workerUrl from '../../space/tab/courier.worker.ts?worker&url';
import { load } from '../chunks.ts';
import { LazyMesh } from './lazy-mesh.ts';
import type { EarlySockets } from './early-sockets.ts';
import type { OpenedSpace } from './space-servers.ts';
import { scriptUrl } from '../../ui/trusted.ts';

type Hear = (from: LinkId, text: string) => void;

export class Meeting {
  /** Our session's id: our name among those who meet. */
  readonly session: LinkId;
  readonly courier: Courier;
  readonly mesh: LazyMesh;
  readonly #sockets: EarlySockets;
  readonly #loadMesh: (keys: SpaceKeys, identity: Promise<LinkIdentity>) => Promise<Mesh>;
  /** Says who we are; call it once. */
  readonly introduce: (identity: LinkIdentity) => void;
  /** From then on the space says at which servers its members meet; call it once. */
  readonly opened: (space: OpenedSpace) => void;
  /** Notes wait until this is called; call it once. */
  readonly hearNotes: (hear: Hear) => void;
  /** Called four times a second, in a hidden tab too. */
  tick: () => void;
  #isAhead = false;
  #begin: (() => void) | undefined;
  #PeerNetwork: typeof PeerNetwork | undefined;
  #meet: ((Others: typeof PeerNetwork) => void) | undefined;

  /** `signalingUrls`: where to go until the space is open. */
  constructor(
    keys: SpaceKeys,
    random: Random,
    sockets: EarlySockets,
    isHurried: boolean,
    signalingUrls: readonly string[],
  ) {
    this.#sockets = sockets;
    const drawn = crypto.getRandomValues(new Uint8Array(16));
    // The session with the greater id dials (NET40). A page in a hurry has enough to do; those who
    // are there already have not.
    if (isHurried) drawn[0] = 0;
    this.session = toHex(drawn);
    sockets.sayFirst(joinOf(keys.topic, this.session));
    let introduce!: (identity: LinkIdentity) => void;
    const firstIdentity = new Promise<LinkIdentity>(resolve => (introduce = resolve));
    this.introduce = introduce;
    let opened!: (space: OpenedSpace) => void;
    const space = new Promise<OpenedSpace>(resolve => (opened = resolve));
    this.opened = opened;
    let hearNotes!: (hear: Hear) => void;
    const hearing = new Promise<Hear>(resolve => (hearNotes = resolve));
    this.hearNotes = hearNotes;
    this.courier = new Courier(
      () => {
        this.tick();
      },
      () => new Worker(scriptUrl(workerUrl), { type: 'module' }),
    );
    const begun = new Promise<void>(resolve => (this.#begin = resolve));
    this.#loadMesh = async ({ topic, signaling }, identity) => {
      if (!this.#isAhead) await begun;
      const loading = Promise.all([load.links(), this.#isAhead || this.#others()]);
      // Otherwise the room would hold somebody who answers nobody.
      loading.catch(() => {
        sockets.close();
      });
      const [{ makeMesh }] = await loading;
      const { session: self, courier: outbox } = this;
      const seed = random.below(2 ** 32);
      return makeMesh({
        self,
        outbox,
        relay: { load: async () => (await load.relay()).makeRelay() },
        note: (from, text) => void hearing.then(hear => hear(from, text)),
        sockets,
        signalingUrls,
        space,
        topic,
        signaling,
        identity,
        random,
        seed,
      });
    };
    this.mesh = new LazyMesh(this.session, () => this.#loadMesh(keys, firstIdentity));
    this.tick = () => {
      this.mesh.tick();
    };
  }

  /**
   * Starts the Worker, and the links unless they went ahead. Both would take the machine from the
   * page while it opens.
   */
  begin(): void {
    this.courier.begin();
    this.#begin?.();
  }

  /** Meets the others in the room of another key from now on. */
  rekey(keys: SpaceKeys, identity: LinkIdentity): void {
    // They have joined the old room.
    this.#sockets.close();
    this.mesh.renew(() => this.#loadMesh(keys, Promise.resolve(identity)));
  }

  /** Goes to others now, before the space is open. Resolves when the space may be opened. */
  async goAhead(): Promise<void> {
    this.#isAhead = true;
    this.mesh.goAhead();
    // The browser takes 20 ms to prepare a page's first connection. There is time for that until
    // the tab hears who is there.
    this.#sockets.opened
      .then(() => {
        new RTCPeerConnection().close();
      })
      .catch(() => undefined);
    await this.#others();
  }

  async #others(): Promise<void> {
    const { PeerNetwork } = await load.peerNetwork();
    this.#PeerNetwork = PeerNetwork;
    this.#meet?.(PeerNetwork);
    this.#meet = undefined;
  }

  /**
   * Hands `meet` the code that a replica needs among others, as soon as it is here, and before
   * anything is heard from them.
   */
  company(meet: (Others: typeof PeerNetwork) => void): void {
    if (this.#PeerNetwork === undefined) this.#meet = meet;
    else meet(this.#PeerNetwork);
  }

  /**
   * Resolves when the first link is up (true), or when it is plain that none will be soon: nobody
   * is there, nobody can be asked, or `patienceMs` have passed. Call it before the session listens,
   * because the first listener hears what has happened so far.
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
        // The same message says who is there.
        else queueMicrotask(() => isAlone && done());
      });
    });
  }

  close(): void {
    this.mesh.close();
    this.#sockets.close();
    this.courier.close();
  }
}
