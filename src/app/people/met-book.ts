/**
 * Records when this tab last received from each device, so that later tabs can show when it was last seen.
 * Such a device has been **met**.
 */
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import type { SyncStatus } from '../../replica/status.ts';
import type { SeenDevice, SeenStore } from '../../storage/indexeddb/seen-store.ts';
import type { Met } from '../session/space-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';

/** Times are stored to the half minute; more often would keep a phone's disk awake. */
export const writtenEveryMs = 30_000;

export class MetBook {
  readonly met = new Map<DeviceId, Met>();
  readonly #store: Pick<SeenStore, 'store' | 'close'>;
  readonly #profileOf: (replicaId: ReplicaId) => Profile | undefined;
  #writtenMs = -Infinity;
  #written = '';

  constructor(
    store: Pick<SeenStore, 'store' | 'close'>,
    known: readonly SeenDevice[],
    profileOf: (replicaId: ReplicaId) => Profile | undefined,
  ) {
    this.#store = store;
    this.#profileOf = profileOf;
    // Released versions have stored -Infinity for devices that they knew only through others.
    for (const { deviceId, name, colour, metMs } of known)
      if (Number.isFinite(metMs)) this.met.set(deviceId, { profile: { name, colour }, metMs });
  }

  /** Call when status has changed, and now and then. New people and names are stored at once. */
  note({ peers }: Pick<SyncStatus, 'peers'>, nowMs: number): void {
    const seen: SeenDevice[] = [];
    for (const { replicaId, deviceId, sameDevice, state, silentMs } of peers) {
      const profile = this.#profileOf(replicaId);
      if (deviceId === undefined || sameDevice || state === 'gone' || profile === undefined) continue;
      // Silence is measured on direct links. Without one, other peers vouch for it, or nobody does.
      const metMs = state === 'through' ? nowMs : nowMs - silentMs;
      if (!Number.isFinite(metMs)) continue;
      this.met.set(deviceId, { profile, metMs });
      seen.push({ deviceId, ...profile, metMs });
    }
    const who = seen.map(({ deviceId, name, colour }) => `${deviceId} ${name} ${String(colour)}`).join('\n');
    if (seen.length === 0 || (who === this.#written && nowMs - this.#writtenMs < writtenEveryMs)) return;
    this.#written = who;
    this.#writtenMs = nowMs;
    // A full disk is reported elsewhere, where more is at stake than a last-seen time.
    this.#store.store(seen).catch(() => undefined);
  }

  close(): void {
    this.#store.close();
  }
}
