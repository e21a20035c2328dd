/**
 * What other devices are known to have stored, also those that were never online together with this one
 * (SPEC.md). It is only ever shown. Sync, uploads and the count of copies in the replica's status go by what
 * peers say on a link, since a remembered acknowledgement may be from before a disk was lost.
 */
import type { DeviceId } from '../../base/ids.ts';
import type { Listeners } from '../../base/listeners.ts';
import { mergeInto, type ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { LinkId } from '../../net/transport.ts';
import type { Replica } from '../../replica/replica.ts';
import { readStored, type Acknowledgement } from '../../sync/acknowledgement.ts';
import { Jobs, RecurringJob } from '../runtime/jobs.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { Gossip } from './gossip.ts';
import { Signer } from './signer.ts';
import { AcknowledgementTable } from './table.ts';

/** Others' acknowledgements are stored after this long for each device that is online. */
const storeMs = 200;

/** Those of one replica. They end with it. */
export class Acknowledgements {
  readonly replica: Replica;
  readonly jobs: Jobs;
  readonly table: AcknowledgementTable;
  readonly #runtime: SpaceRuntime;
  readonly #signer: Signer;
  readonly #gossip: Gossip;
  readonly #storing: RecurringJob;
  /** The other devices that are online, as of the last tick. */
  #present = new Set<DeviceId>();
  /** The devices whose acknowledgement came after they were last online. It may say less than they did then. */
  readonly #superseded = new Set<DeviceId>();
  /** By acknowledgement: its clock, for a log of that length. */
  readonly #read = new WeakMap<Acknowledgement, { length: number; clock: ReadonlyVectorClock }>();

  constructor(runtime: SpaceRuntime, subscribers: Listeners<[deviceId: DeviceId]>) {
    const { platform, replica } = runtime;
    this.#runtime = runtime;
    this.replica = replica;
    this.jobs = new Jobs(platform, runtime.jobs.signal);
    this.table = new AcknowledgementTable(runtime, {
      forgottenOwnCame: () => this.#signer.doubt(),
      replaced: ({ deviceId }) => {
        if (this.jobs.signal.aborted) return;
        if (!this.#present.has(deviceId)) this.#superseded.add(deviceId);
        this.#gossip.replaced(deviceId);
        subscribers.notify(deviceId);
      },
    });
    this.#signer = new Signer(replica, this.jobs, this.table);
    this.#gossip = new Gossip(replica, platform.network.mesh, this.table, bytes => {
      void this.jobs.attempt('reading an acknowledgement', () => this.receive([bytes]));
    });
    this.#storing = new RecurringJob(this.jobs, 'storing acknowledgements', async () => {
      if (this.table.isDirty) await this.table.store();
    });
  }

  /** A reader has none (ACK4), and a device that is alone has nobody to tell. */
  get #isActive(): boolean {
    const { replica } = this;
    return !replica.isReader && replica.knowsOthers && this.#runtime.state === 'running';
  }

  isPresent(deviceId: DeviceId): boolean {
    return this.#present.has(deviceId);
  }

  /** The batches of our log that this device's disk is known to hold. Undefined if there is no word of it. */
  clockOf(deviceId: DeviceId): ReadonlyVectorClock | undefined {
    const signed = this.#signedClockOf(deviceId);
    const live = this.#superseded.has(deviceId) ? undefined : this.replica.ackedBy(deviceId);
    if (signed === undefined || live === undefined) return signed ?? live;
    const clock = new Map(signed);
    mergeInto(clock, live);
    return clock;
  }
  #signedClockOf(deviceId: DeviceId): ReadonlyVectorClock | undefined {
    const { batchLog, delivered, verification } = this.replica;
    const acknowledgement = this.table.get(deviceId);
    if (acknowledgement === undefined || verification.type !== 'verified') return undefined;
    const known = this.#read.get(acknowledgement);
    if (known?.length === delivered.length) return known.clock;
    const { clock } = readStored(batchLog, acknowledgement);
    this.#read.set(acknowledgement, { length: delivered.length, clock });
    return clock;
  }

  /** As `AcknowledgementTable.receive`. */
  async receive(items: readonly Uint8Array[]): Promise<Acknowledgement[]> {
    if (this.replica.isReader) return [];
    const current = await this.table.receive(items);
    if (this.table.isDirty) this.#storing.runWithin(storeMs * this.#present.size);
    return current;
  }

  /** Signs, sends and stores what would otherwise wait. Never rejects. */
  async flush(): Promise<void> {
    if (!this.#isActive) return;
    await this.#signer.flush();
    if (!this.jobs.signal.aborted) this.#gossip.flush();
    await this.#storing.run();
  }

  tick(): void {
    if (!this.#isActive) return;
    const { replica } = this;
    const peers = [...(replica.membership?.presentIds() ?? [])].filter(peer => replica.canReach(peer));
    this.#present = new Set(peers.flatMap(peer => replica.deviceOf(peer) ?? []));
    this.#present.delete(replica.deviceId);
    for (const deviceId of this.#present) this.#superseded.delete(deviceId);
    if (!this.table.isLoaded) {
      this.jobs.poll('reading acknowledgements', () => this.table.load());
      return;
    }
    this.#signer.tick(this.#present.size);
    this.#gossip.flush();
  }
  stepped(): void {
    this.#gossip.followLinks();
  }
  statusChanged(): void {
    this.#signer.diskMayHaveChanged();
  }
  messageCame(linkId: LinkId, bytes: Uint8Array): void {
    if (this.#isActive && this.table.isLoaded) this.#gossip.receive(linkId, bytes);
  }
}
