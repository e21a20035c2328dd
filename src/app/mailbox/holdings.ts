/** Who has this device's changes, by acknowledgements and by what the mailbox last held. Only screens read it (ACK8). */
import type { DeviceId } from '../../base/ids.ts';
import { mergeInto, type VectorClock } from '../../clocks/vector-clock.ts';
import { fullCopiesOf } from '../../replica/full-copies.ts';
import type { Pill, SyncStatus } from '../../replica/status.ts';
import type { Acknowledgements } from '../../space/acknowledgements/acknowledgements.ts';
import { OwnChanges, type Holding } from '../../space/acknowledgements/own-changes.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { useAcknowledgements } from '../../space/services/acknowledgements.ts';
import type { MailboxService } from '../../space/services/mailbox.ts';
import type { HoldingsSession } from '../session/mailbox-session.ts';

export class Holdings implements HoldingsSession {
  readonly #runtime: SpaceRuntime;
  readonly #mailbox: Pick<MailboxService, 'lastKnown' | 'status'>;
  readonly #changed: () => void;
  #own: OwnChanges | undefined;

  constructor(runtime: SpaceRuntime, mailbox: MailboxService, changed: () => void) {
    this.#runtime = runtime;
    this.#mailbox = mailbox;
    this.#changed = changed;
    useAcknowledgements(runtime).subscribe(changed);
  }

  get #acknowledgements(): Acknowledgements {
    return useAcknowledgements(this.#runtime).current;
  }
  get #changes(): OwnChanges {
    const { jobs, replica } = this.#runtime;
    if (this.#own?.replica !== replica) this.#own = new OwnChanges(replica, jobs, this.#changed);
    return this.#own;
  }

  get hasChanges(): boolean {
    return !this.#changes.isEmpty;
  }
  ofDevice(deviceId: DeviceId): Holding {
    return this.#changes.holdingOf(this.#acknowledgements.clockOf(deviceId));
  }
  ofServer(): Holding {
    return this.#changes.holdingOf(this.#mailbox.lastKnown());
  }
  syncedMs(deviceId: DeviceId): number | undefined {
    const wallMs = this.#acknowledgements.table.get(deviceId)?.wallMs;
    // Another device's clock may be ahead.
    return wallMs && Math.min(wallMs, Date.now());
  }
  acknowledge(): Promise<void> {
    return this.#acknowledgements.flush();
  }

  complete(status: SyncStatus): SyncStatus {
    const acknowledgements = this.#acknowledgements;
    const { batchLog } = this.#runtime.replica;
    const here = new Set(status.peers.flatMap(({ deviceId, state }) => (state === 'gone' ? [] : deviceId)));
    const devices = status.devices.map(device => {
      const clock = here.has(device.deviceId) ? undefined : acknowledgements.clockOf(device.deviceId);
      return clock === undefined ? device : { ...device, lacks: batchLog.countBeyond(clock) };
    });
    const holdingIn = (some: SyncStatus['devices']): number => fullCopiesOf(some, false, false).holding;
    const holding = status.copies.holding - holdingIn(status.devices) + holdingIn(devices);
    const pill = this.#pillOf(status, holding);
    return { ...status, pill, devices, copies: { ...status.copies, holding } };
  }

  #pillOf({ pill, devices }: SyncStatus, holding: number): Pill {
    if (pill.type === 'together') return { ...pill, holding };
    if (pill.type !== 'offline' && pill.type !== 'alone') return pill;
    // What the server lacks is still to be sent, whoever else has it.
    const server = this.#mailbox.status.isOn ? this.#mailbox.lastKnown() : undefined;
    if (server !== undefined) return { ...pill, changes: this.#changes.countBeyond(server) };
    const elsewhere: VectorClock = new Map();
    for (const { deviceId } of devices)
      mergeInto(elsewhere, this.#acknowledgements.clockOf(deviceId) ?? new Map());
    return { ...pill, changes: Math.min(pill.changes, this.#changes.countBeyond(elsewhere)) };
  }
}
