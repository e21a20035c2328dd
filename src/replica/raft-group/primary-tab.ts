/**
 * What one tab of a device does for all of them, from the first seat. It counts how long the device
 * is there, and has places in hand. Its rows outlive the members of the seat, and the next tab to
 * sit there goes on with them.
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
    // Where the disk refuses it, the next one tells.
    if (transaction !== undefined)
      this.#host.emit({ type: 'keep-rows', token: this.#host.newToken(), transaction });
    return [
      ...this.#attendance.notify(nowMs, driver, this.#host.deviceId),
      ...this.places.pass(nowMs, driver),
    ];
  }
}
