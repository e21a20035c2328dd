/**
 * Replicas on one line that only delays: it has no limit on bandwidth, and disks and signatures
 * answer at once. So the time between two messages is the line's delay, and time counts round
 * trips. The simulator's worlds watch every event, which costs too much for logs of ten thousand.
 */
import { utf8 } from '../base/bytes.ts';
import { firstPageIdOf, replicaIdOf } from '../base/ids.ts';
import { SeededRandom } from '../base/random.ts';
import { spaceKeysOf } from '../base/space-keys.ts';
import { epochMs } from '../sim/device-clock.ts';
import { EventHeap } from '../base/event-heap.ts';
import { encryptionKeyOf } from '../sim/node.ts';
import { isSignedBy, signatureOf } from '../sim/signer.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { decodeSyncMessage, type SyncMessage } from '../sync/messages.ts';
import { PeerNetwork } from './peers/peer-network.ts';
import { documentEngine } from './documents/document-engine.ts';
import { ReplicaDriver, fillIn, type Shown } from './replica-driver.ts';
import { Replica } from './replica.ts';

const keys = spaceKeysOf(nobleCrypto, new Uint8Array(32).fill(7));
export const { spaceId } = keys;
export const page = firstPageIdOf(nobleCrypto, keys.spaceId);
const linkId = 'line';
/** Longer than anything that a test waits for here. */
const patienceMs = 60_000;

/** What gives an end its time, and carries its messages. */
export interface Medium {
  drop?(linkId: string): void;
  readonly nowMs: number;
  after(forMs: number, run: () => void): void;
  carry(from: End, lane: 'data' | 'control', bytes: Uint8Array, linkId: string): void;
}

export class End {
  readonly replica: Replica;
  readonly driver: ReplicaDriver;
  onShown: ((effect: Shown) => void) | undefined;

  constructor(line: Medium, number: number, incarnation = 0) {
    const deviceKey = nobleCrypto.sha256(utf8(`device ${String(number)}`));
    const sealingKey = encryptionKeyOf(nobleCrypto.sha256(utf8(`sealing ${String(number)}`)));
    const clock = { monotonicMs: () => line.nowMs, wallMs: () => epochMs + line.nowMs };
    this.replica = new Replica(
      {
        keys,
        replicaId: replicaIdOf(nobleCrypto, deviceKey, keys.spaceId, 0, incarnation),
        incarnation,
        tabIndex: 0,
        device: { deviceKey, sealingKey },
        crypto: nobleCrypto,
        documents: documentEngine,
        clock,
        random: new SeededRandom(`end ${String(number)}`),
        session: String(number).repeat(32),
      },
      { batches: [], heads: [], outbox: [], agreement: [], snapshot: undefined, damaged: [] },
    );
    const soon = (run: () => void): void => {
      line.after(0, run);
    };
    this.driver = new ReplicaDriver(this.replica, {
      clock,
      verify: ({ deviceKey: key, message, signature }, answer) => {
        soon(() => {
          answer(isSignedBy(key, message, signature));
        });
      },
      isClear: () => false,
      commit: (commit, answer) => {
        const signature = commit.sign && signatureOf(deviceKey, commit.sign.message);
        if (signature !== undefined) fillIn(commit, signature);
        soon(() => {
          answer({ result: { ok: true }, signature, sent: [] });
        });
      },
      storeRows: (_, answer) => {
        soon(() => {
          answer({ ok: true });
        });
      },
      // There is no disk to read: a question to it waits for ever, as if the disk hung.
      scrub: () => undefined,
      send: (link, lane, bytes) => {
        line.carry(this, lane, bytes.slice(), link);
      },
      drop: linkId => line.drop?.(linkId),
      dial: () => undefined,
      sign: (message, answer) => {
        soon(() => {
          answer(signatureOf(deviceKey, message));
        });
      },
      wakeAt: atMs => {
        line.after(atMs - line.nowMs, () => {
          this.driver.wake();
        });
      },
      shown: effect => this.onShown?.(effect),
    });
    this.driver.attachNetwork(PeerNetwork);
    this.driver.open({ name: `End ${String(number)}`, colour: 1 });
  }

  text(): string {
    return this.replica.text(page).toString();
  }
  type(insert: string): void {
    const at = this.replica.text(page).length;
    this.driver.edit(page, [{ from: at, to: at, insert }]);
  }
}

export class Line {
  nowMs = 1000;
  readonly ends: readonly [End, End];
  /** Everything that passed, except membership's messages. */
  readonly carried: SyncMessage[] = [];
  readonly #heap = new EventHeap();
  readonly #delayMs: number;
  #isUp = false;

  constructor(delayMs: number) {
    this.#delayMs = delayMs;
    this.ends = [new End(this, 1), new End(this, 2)];
  }

  after(forMs: number, run: () => void): void {
    this.#heap.push(this.nowMs + Math.max(0, forMs), run);
  }

  carry(from: End, lane: 'data' | 'control', bytes: Uint8Array): void {
    if (!this.#isUp) return;
    const message = decodeSyncMessage(bytes.slice());
    if (message.ok) this.carried.push(message.value);
    const to = this.ends[from === this.ends[0] ? 1 : 0];
    this.after(this.#delayMs, () => {
      to.driver.step({ type: 'message', linkId, lane, bytes });
    });
  }

  /** The line is up: both may send their hello. */
  connect(): void {
    this.#isUp = true;
    for (const { driver } of this.ends) driver.step({ type: 'link-up', linkId });
  }

  disconnect(): void {
    this.#isUp = false;
    for (const { driver } of this.ends) driver.step({ type: 'link-down', linkId, reason: 'closed' });
  }

  /** Runs until `done`, and returns how many round trips passed. */
  roundTripsUntil(done: () => boolean): number {
    const beganMs = this.nowMs;
    while (!done()) {
      const event = this.#heap.pop();
      if (event === undefined || event.atMs > beganMs + patienceMs) throw new Error('it never came to that');
      this.nowMs = event.atMs;
      event.run();
    }
    return (this.nowMs - beganMs) / (2 * this.#delayMs);
  }
}
