/**
 * A replica as a node runs it: the production state machine and driver, on simulated ports. It is the
 * counterpart of a tab's runtime: it opens from disk, signs, stores, sends and ticks. Its editor is a
 * `Mirror`.
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import type { TraceEvent } from '../../base/trace.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { TransportEvent } from '../../net/transport.ts';
import type { RaftGroupHost } from '../../replica/raft-group/config.ts';
import type { RaftGroup } from '../../replica/raft-group/raft-group.ts';
import { PeerNetwork } from '../../replica/peers/peer-network.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import {
  ReplicaDriver,
  fillIn,
  type Committed,
  type ReplicaPorts,
  type CommitRequest,
  type Shown,
} from '../../replica/replica-driver.ts';
import { CommitQueue } from '../../replica/disk/commit-queue.ts';
import type { Effect } from '../../replica/effects.ts';
import { openReplica } from '../../replica/open-replica.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Seams } from '../../replica/documents/seams.ts';
import type { CommitResult } from '../../storage/store.ts';
import { toHex } from '../../base/bytes.ts';
import { type Ending } from '../checker.ts';
import { Mirror } from './mirror.ts';
import { Session } from '../network.ts';
import type { Node, Process } from '../node.ts';
import { isSignedBy, signatureOf } from '../signer.ts';
import type { World } from './world.ts';

const tickEveryMs = 250;
/** How soon a page notices that it is no longer throttled. */
const throttlePollMs = 1000;
/** From a Worker to its page and back. */
const hopMs = 0.4;

interface Asked extends CommitRequest {
  readonly answer: (committed: Committed) => void;
}

export class ReplicaProcess implements Process {
  readonly node: Node;
  readonly replica: Replica;
  readonly session: Session;
  readonly mirrors = new Map<DocumentId, Mirror>();
  /** Set only by tests: generated worlds compare only what was typed. */
  seams: Seams | undefined;
  alive = true;
  /** By index of the log, how many of its batches are delivered here; maintained by the checkers. */
  readonly seen: number[] = [];
  /** By index of the log, how many of its batches the disk is known here to hold. */
  readonly confirmed: number[] = [];
  /** A hash of the set of delivered batches. */
  seenKey = 0;
  /** Something was delivered or edited since the checkers last compared. */
  changed = true;
  readonly #world: World;
  readonly #driver: ReplicaDriver;
  readonly #random;
  readonly #switchedOff = new Set<ReplicaId>();
  /** Transactions that the disk has not answered. */
  readonly #begun = new Set<() => void>();
  #wakeToken = 0;

  constructor(world: World, node: Node) {
    const { device, tabIndex } = node;
    this.#world = world;
    this.node = node;
    this.#random = node.random.split('ports');
    const name = toHex(
      world.crypto.hashParts('session', [
        device.keys.deviceKey,
        Uint8Array.of(tabIndex, node.index, node.session),
      ]),
    ).slice(0, 32);
    const config = {
      keys: world.keys,
      tabIndex,
      device: device.keys,
      crypto: world.crypto,
      documents: documentEngine,
      clock: device.clock,
      random: node.random.split(`membership ${String(node.session)}`),
      session: name,
      traced: true,
      pipelines: world.pipelines,
      detectorFrom: world.detectorFrom,
      uncleanStop: !node.wasClosedCleanly,
    };
    this.replica = openReplica(config, device.load());
    for (const documentId of world.documents)
      this.mirrors.set(documentId, new Mirror(this.replica.text(documentId).toString()));
    this.session = new Session(world.network, node.index, name, node.random.split(name), {
      event: event => {
        this.#transport(event);
      },
      whenAwake: (lane, run) => {
        node.whenAwake(() => {
          if (this.alive) run();
        }, lane);
      },
    });
    this.#driver = new ReplicaDriver(this.replica, this.#ports());
  }

  /** Call it after the world has registered the process. */
  start(): void {
    const { index } = this.node;
    this.#driver.run(this.replica.attachNetwork(PeerNetwork));
    this.act(() => this.replica.open({ name: `Node ${String(index)}`, colour: 1 + (index % 12) }));
    this.session.setOnline(this.node.online);
    this.#beat(this.#random.fraction() * tickEveryMs);
  }

  stop(ending: Ending): void {
    if (ending === 'close') this.#driver.run(this.replica.leave());
    this.alive = false;
    for (const settle of this.#begun) this.node.device.orphaned.add(settle);
    this.#driver.close();
    if (ending === 'close') this.session.close();
    else this.session.vanish();
  }

  // ── What the app does ─────────────────────────────────────────────────────────────────────────────────────

  edit(documentId: DocumentId, changes: readonly TextChange[]): void {
    this.#change(documentId, changes, () => this.replica.edit(documentId, changes));
  }
  #change(documentId: DocumentId, changes: readonly TextChange[], edit: () => readonly Effect[]): void {
    this.act(() => {
      const effects = edit();
      this.mirrors.get(documentId)?.apply(changes);
      this.#world.watch.edited(this, documentId, changes);
      return effects;
    });
  }

  transact(documentId: DocumentId, edits: (document: Document) => void): void {
    this.act(() => this.replica.transact(documentId, edits));
  }

  select(documentId: DocumentId, anchor: number, head: number): void {
    this.act(() => this.replica.select({ documentId, anchor, head }));
  }

  setProfile(name: string, colour: number): void {
    this.act(() => this.replica.setProfile({ name, colour }));
  }

  join(begin: (host: RaftGroupHost) => RaftGroup): void {
    this.act(() => this.replica.join(begin));
  }
  /** Undefined where no Raft group has been joined. */
  withRaftGroup<Value>(run: (group: RaftGroup) => Value): Value | undefined {
    const value = this.#driver.withRaftGroup(run);
    this.#world.handled(this);
    return value;
  }

  setOnline(online: boolean): void {
    this.session.setOnline(online);
    this.#driver.step({ type: 'online', online });
    this.#world.handled(this);
  }

  /** Switches the link to whichever peer runs on `other`. */
  switchLink(other: ReplicaProcess, on: boolean): void {
    this.#switch(other.replica.replicaId, on);
  }
  switchAllOn(): void {
    for (const peer of [...this.#switchedOff]) this.#switch(peer, true);
  }

  #switch(peer: ReplicaId, on: boolean): void {
    if (on) this.#switchedOff.delete(peer);
    else this.#switchedOff.add(peer);
    const linkId = this.replica.linkOf(peer);
    if (linkId !== undefined) this.session.setLink(linkId, on);
    this.#driver.step({ type: 'link-switched', peer, on });
    this.#world.handled(this);
  }

  tick(): void {
    this.session.tick();
    this.#driver.step({ type: 'tick' });
    this.#world.handled(this);
    for (const seam of this.seams?.due(this.node.device.clock.monotonicMs()) ?? [])
      this.#change(seam.documentId, [{ from: seam.at, to: seam.at, insert: seam.insert }], () =>
        this.replica.closeSeam(seam),
      );
  }

  act(call: () => readonly Effect[]): void {
    this.#driver.run(call());
    this.#world.handled(this);
  }

  #transport(event: TransportEvent): void {
    this.#world.watch.received(this, event);
    if (event.type === 'drained' || event.type === 'joining') return;
    this.#driver.step(event);
    this.#world.handled(this);
  }

  #beat(afterMs: number): void {
    const { node } = this;
    this.#timer(this.#world.nowMs + afterMs, () => {
      node.whenAwake(() => {
        if (!this.alive) return;
        this.tick();
        this.#beat(tickEveryMs);
      });
    });
  }

  /** A timer of the page: late while it is throttled, and due at once when that ends. */
  #timer(atMs: number, run: () => void): void {
    const world = this.#world;
    const { node } = this;
    world.at(atMs, () => {
      if (!this.alive) return;
      const lateMs = node.throttleMs === 0 ? world.nowMs : node.timerAt(world.nowMs);
      if (lateMs <= world.nowMs) run();
      else this.#timer(Math.min(lateMs, world.nowMs + throttlePollMs), run);
    });
  }

  // ── Ports ─────────────────────────────────────────────────────────────────────────────────────────────────

  /** Delivers an answer from outside, if the process is still running. */
  #answer(afterMs: number, run: () => void): void {
    this.#world.at(this.#world.nowMs + afterMs, () => {
      if (!this.alive) return;
      this.node.whenAwake(() => {
        if (!this.alive) return;
        run();
        this.#world.handled(this);
      });
    });
  }

  #ports(): ReplicaPorts {
    const { node, session } = this;
    const { device } = node;
    const world = this.#world;
    // The simulated disk takes one transaction at a time.
    const commits = new CommitQueue<Asked>(
      {
        write: ([asked], done) => this.#sign(asked, signature => this.#store(asked, signature, done)),
        refuse: ({ answer }, result) =>
          this.#answer(hopMs, () => answer({ result, signature: undefined, sent: [] })),
      },
      1,
    );
    return {
      clock: device.clock,
      verify: ({ deviceKey, message, signature }, answer) => {
        const holds = isSignedBy(deviceKey, message, signature);
        this.#answer(0.1 + this.#random.fraction(), () => {
          answer(holds);
        });
      },
      isClear: linkId => session.isClear(linkId),
      commit: (commit, answer) => {
        this.#world.watch.storing(this, commit.transaction);
        commits.add({ ...commit, answer });
      },
      storeRows: (transaction, answer) => {
        this.#answer(device.disk.strictMs, () => {
          answer(device.disk.commit(transaction));
        });
      },
      scrub: (after, recordsMax, answer) => {
        this.#answer(1, () => {
          answer(device.disk.scrub(after, recordsMax));
        });
      },
      send: (linkId, lane, bytes) => {
        world.sending(this, bytes, linkId);
        session.send(linkId, lane, bytes);
      },
      drop: (linkId, reason) => {
        session.drop(linkId, reason);
      },
      dial: linkId => {
        session.dial(linkId);
      },
      sign: (message, answer) => {
        const signature = signatureOf(device.keys.deviceKey, message);
        this.#answer(0.2 + this.#random.fraction(), () => {
          answer(signature);
        });
      },
      wakeAt: monotonicMs => {
        const token = ++this.#wakeToken;
        // A timer of no length takes a millisecond, too.
        const atMs = Math.max(device.clock.timeOf(monotonicMs), world.nowMs + 1);
        this.#timer(atMs, () => {
          if (token !== this.#wakeToken) return;
          node.whenAwake(() => {
            if (!this.alive) return;
            this.#driver.wake();
            world.handled(this);
          });
        });
      },
      shown: effect => {
        this.#shown(effect);
      },
    };
  }

  /** Signing takes a moment. If the process ends meanwhile, the commit is lost. */
  #sign({ sign }: CommitRequest, then: (signature: Uint8Array | undefined) => void): void {
    if (sign === undefined) {
      then(undefined);
      return;
    }
    const signature = signatureOf(this.node.device.keys.deviceKey, sign.message);
    this.#world.at(this.#world.nowMs + 0.2 + this.#random.fraction(), () => {
      if (!this.alive) return;
      then(signature);
    });
  }

  /** If the process ends meanwhile, chance decides whether the write takes effect. */
  #store(
    { transaction: from, sign, linkIds, frame, answer }: Asked,
    signature: Uint8Array | undefined,
    done: (result: CommitResult) => void,
  ): void {
    const world = this.#world;
    const { device } = this.node;
    const { disk, epoch } = device;
    // A Worker gets its own copy of the bytes.
    const batches = (from.batches ?? []).map(batch => ({ ...batch, bytes: batch.bytes.slice() }));
    const transaction = { ...from, batches };
    if (signature !== undefined) fillIn({ transaction, sign, frame }, signature);
    const { strictMs, relaxedMs, jitterMs } = disk;
    const takesMs =
      (transaction.durability === 'strict' ? strictMs : relaxedMs) + this.#random.fraction() * jitterMs;
    disk.busyUntilMs = Math.max(disk.busyUntilMs, world.nowMs) + takesMs;
    const settle = (): void => {
      if (!this.#begun.delete(settle)) return;
      device.orphaned.delete(settle);
      if (device.epoch !== epoch || (!this.alive && device.random.below(2) === 0)) return;
      const result = disk.commit(transaction);
      world.watch.stored(this, transaction, result);
      if (!this.alive) return;
      this.node.whenAwake(() => {
        if (!this.alive) return;
        const sent =
          result.ok && frame !== undefined ? linkIds.filter(linkId => this.#sendClear(linkId, frame)) : [];
        this.#answer(hopMs, () => {
          if (result.ok) world.watch.confirmed(this, transaction);
          answer({ result, signature, sent });
        });
        done(result);
      });
    };
    this.#begun.add(settle);
    world.at(disk.busyUntilMs, settle);
  }

  /** Soon after, as a page does it. */
  #reopen(): void {
    const world = this.#world;
    world.at(world.nowMs + 1, () => {
      this.node.whenAwake(() => {
        if (!this.alive) return;
        world.stop(this.node, 'close');
        world.open(this.node);
      });
    });
  }

  #sendClear(linkId: string, frame: Uint8Array): boolean {
    // The frame of one message is the message after one byte.
    this.#world.sending(this, frame.subarray(1), linkId);
    return this.session.sendClear(linkId, frame);
  }

  #shown(effect: Shown): void {
    switch (effect.type) {
      case 'text-changed':
        this.mirrors.get(effect.documentId)?.apply(effect.changes);
        this.#world.watch.shown(this, effect.documentId, effect.changes, effect.author);
        break;
      case 'beginning-came':
        this.seams?.came(effect.documentId, effect.author, this.node.device.clock.monotonicMs());
        break;
      case 'trace':
        this.#world.watch.traced(this, effect.event);
        this.#world.say(this.node.index, () => lineOf(effect.event));
        break;
      case 'own-log-elsewhere':
      case 'snapshot-refuted':
        this.#reopen();
        break;
      case 'document-changed':
      case 'lock-came':
      case 'access-changed':
      case 'presence-changed':
      case 'status-changed':
        break;
      case 'group':
        this.#world.watch.raftGroupEvent(this, effect.told);
        break;
    }
  }
}

/** A trace event for a reader: its type, then its fields, ids cut to their first digits. */
export function lineOf({ type, ...said }: TraceEvent): string {
  const parts = Object.entries(said).map(
    ([key, value]) =>
      `${key} ${String(value)
        .slice(0, 24)
        .replace(/^([0-9a-f]{8})[0-9a-f]{16}$/, '$1')}`,
  );
  return `${type} ${parts.join(', ')}`;
}
