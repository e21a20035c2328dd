/** The current acknowledgement of each device, ours included. It is stored with the mailbox's notes. */
import { concatBytes, equalBytes } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { DeviceId } from '../../base/ids.ts';
import { acknowledgingDevicesMax } from '../../base/limits.ts';
import { isWeakKey } from '../../base/weak-keys.ts';
import type { Replica } from '../../replica/replica.ts';
import {
  decodeAcknowledgement,
  encodeAcknowledgement,
  signedAcknowledgement,
  type Acknowledgement,
  type Stored,
} from '../../sync/acknowledgement.ts';
import { signatureBytes } from '../../sync/batch.ts';
import { loadNotes } from '../mailbox/notes.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';

const decodeAll = (items: readonly Uint8Array[]): Acknowledgement[] =>
  items.flatMap(bytes => {
    const decoded = decodeAcknowledgement(nobleCrypto, bytes);
    return decoded.ok ? decoded.value : [];
  });

/** For each device, the first of those with the highest number. */
function latestOf(acknowledgements: readonly Acknowledgement[]): Acknowledgement[] {
  const latest = new Map<DeviceId, Acknowledgement>();
  for (const one of acknowledgements)
    if (one.number > (latest.get(one.deviceId)?.number ?? -1)) latest.set(one.deviceId, one);
  return [...latest.values()];
}

export interface TableEvents {
  readonly replaced: (acknowledgement: Acknowledgement) => void;
  /** This device's own has come from outside, and its disk knows nothing of it: the disk may have been cleared since. */
  readonly forgottenOwnCame: () => void;
}

export class AcknowledgementTable {
  isLoaded = false;
  /** It has some that are not stored yet. */
  isDirty = false;
  readonly #runtime: SpaceRuntime;
  readonly #replica: Replica;
  readonly #events: TableEvents;
  readonly #current = new Map<DeviceId, Acknowledgement>();

  constructor(runtime: SpaceRuntime, events: TableEvents) {
    this.#runtime = runtime;
    this.#replica = runtime.replica;
    this.#events = events;
  }

  get(deviceId: DeviceId): Acknowledgement | undefined {
    return this.#current.get(deviceId);
  }
  /** -1 if there is none. */
  numberOf(deviceId: DeviceId): number {
    return this.#current.get(deviceId)?.number ?? -1;
  }
  all(): Acknowledgement[] {
    return this.#withoutRemoved([...this.#current.values()]);
  }
  #withoutRemoved(acknowledgements: readonly Acknowledgement[]): Acknowledgement[] {
    const { removedDevices } = this.#replica;
    return acknowledgements.filter(({ deviceId }) => !removedDevices.includes(deviceId));
  }

  /** Reads what any tab of this device has stored. */
  async load(): Promise<void> {
    const { notes } = await loadNotes(this.#runtime);
    await this.#adopt(decodeAll(await notes.acknowledgements()));
    this.isLoaded = true;
  }

  /** Takes untrusted bytes. Returns those of them that are current now. */
  async receive(items: readonly Uint8Array[]): Promise<Acknowledgement[]> {
    const came = decodeAll(items);
    const isOwn = ({ deviceId }: Acknowledgement): boolean => deviceId === this.#replica.deviceId;
    // Another tab stores its acknowledgement before it sends it.
    if (!this.isLoaded || came.some(one => isOwn(one) && this.#isNewer(one))) await this.load();
    const genuine: Acknowledgement[] = [];
    for (const one of came) if (this.#isNewer(one) && (await this.#isSigned(one))) genuine.push(one);
    this.isDirty ||= genuine.length > 0;
    if ((await this.#adopt(genuine)).some(isOwn)) this.#events.forgottenOwnCame();
    return came.filter(one => this.#isCurrent(one));
  }

  /** Replaces this device's acknowledgement. False if another tab has stored a later one meanwhile. */
  async sign(stored: Stored): Promise<boolean> {
    const { platform, spaceId } = this.#runtime;
    const { deviceKey, sign } = platform.device;
    const wallMs = Math.max(0, Math.floor(platform.clock.wallMs()));
    // With the time, it mostly outranks those from before the storage was cleared.
    const number = Math.max(this.numberOf(this.#replica.deviceId) + 1, wallMs);
    const encoded = encodeAcknowledgement({ ...stored, deviceKey, number, wallMs });
    const own = decodeAll([concatBytes(encoded, await sign(signedAcknowledgement(spaceId, encoded)))]);
    await this.store(own);
    return own.every(one => this.#isCurrent(one));
  }

  /** Merges the table with what is stored. If the disk refuses, `added` count in this tab all the same. */
  async store(added: readonly Acknowledgement[] = []): Promise<void> {
    const { notes } = await loadNotes(this.#runtime);
    this.isDirty = false;
    const merged = (stored: readonly Uint8Array[]): Uint8Array[] =>
      this.#withoutRemoved(latestOf([...decodeAll(stored), ...this.#current.values(), ...added]))
        .slice(0, acknowledgingDevicesMax)
        .map(({ bytes }) => bytes);
    await this.#adopt([...decodeAll((await notes.updateAcknowledgements(merged)) ?? []), ...added]);
  }

  #isCurrent({ deviceId, bytes }: Acknowledgement): boolean {
    const current = this.#current.get(deviceId);
    return current !== undefined && equalBytes(current.bytes, bytes);
  }
  #isNewer({ deviceId, number }: Acknowledgement): boolean {
    const hasRoom = this.#current.has(deviceId) || this.#current.size < acknowledgingDevicesMax;
    return number > this.numberOf(deviceId) && (hasRoom || deviceId === this.#replica.deviceId);
  }

  async #isSigned({ deviceKey, bytes }: Acknowledgement): Promise<boolean> {
    const { adapter } = await loadNotes(this.#runtime);
    const message = signedAcknowledgement(this.#runtime.spaceId, bytes.subarray(0, -signatureBytes));
    return !isWeakKey(deviceKey) && adapter.verify(deviceKey, message, bytes.subarray(-signatureBytes));
  }

  /** Returns those that have replaced an earlier one, or were a device's first. */
  async #adopt(acknowledgements: readonly Acknowledgement[]): Promise<Acknowledgement[]> {
    const newer = latestOf(acknowledgements).filter(one => this.#isNewer(one));
    const { history } = this.#replica;
    // Otherwise a long log would take any old batch for its own if the number is the same (PACK11).
    if (history?.unverified === undefined) await history?.lookUp(newer.flatMap(({ tails }) => tails));
    const adopted: Acknowledgement[] = [];
    for (const one of newer) {
      if (!this.#isNewer(one)) continue;
      this.#current.set(one.deviceId, one);
      adopted.push(one);
      this.#events.replaced(one);
    }
    return adopted;
  }
}
