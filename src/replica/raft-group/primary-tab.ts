/**
 * The duties of a device's primary tab, the one with tab index 0: it measures how long the device is online,
 * and books tickets ahead for offline sign-up (`places-in-hand.ts`). Its rows outlive its Raft members, and
 * the next primary tab continues with them.
 */
import type { Random } from '../../base/ports.ts';
import type { Driver, DriverEffect } from '../../consensus/raft/driver.ts';
import type { StoredSpace } from '../../storage/store.ts';
import { TabAttendance } from './attendance.ts';
import type { RaftGroupHost } from './config.ts';
import { PlacesInHand } from './places-in-hand.ts';

export const primaryTab = 0;

export class PrimaryTab {
  readonly places: PlacesInHand;
  readonly #host: RaftGroupHost;
  readonly #attendance: TabAttendance;

  constructor(host: RaftGroupHost, stored: Pick<StoredSpace, 'agreement'>, random: Random) {
    this.#host = host;
    this.#attendance = new TabAttendance(stored, primaryTab);
    this.places = new PlacesInHand(host, stored, primaryTab, random);
  }

  pass(nowMs: number, driver: Driver): readonly DriverEffect[] {
    const transaction = this.#attendance.pass(nowMs, this.#host.clock.wallMs());
    // If the disk refuses this write, the next one makes up for it.
    if (transaction !== undefined)
      this.#host.emit({ type: 'keep-rows', token: this.#host.newToken(), transaction });
    return [
      ...this.#attendance.notify(nowMs, driver, this.#host.deviceId),
      ...this.places.pass(nowMs, driver),
    ];
  }
}
