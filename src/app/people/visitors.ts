/**
 * Visitors are offline devices that have no name and have never edited, such as a mail filter that opened an invitation.
 * This only changes what is shown: they keep their access, and get keys like everyone else.
 */
import type { DeviceId } from '../../base/ids.ts';
import { fullCopiesOf } from '../../replica/full-copies.ts';
import type { Pill, SyncStatus } from '../../replica/status.ts';
import { LogReader } from '../../space/reading/log-reader.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { readBackwards } from '../../workspace/changes/list-changes.ts';
import { isPersonalBatch } from '../../workspace/changes/personal-batch.ts';
import { adminsOf } from '../session/naming.ts';
import { isAlwaysOn, latestName } from '../session/devices.ts';
import type { PeopleSession } from '../session/space-session.ts';
import { isDrawnName } from './first-profile.ts';

interface Search {
  /** How many batches the device had written when the search began. */
  readonly batches: number;
  result: 'searching' | 'edited' | 'never-edited';
}

export class Visitors {
  readonly #session: PeopleSession;
  readonly #runtime: SpaceRuntime;
  readonly #changed: () => void;
  readonly #searches = new Map<DeviceId, Search>();

  constructor(session: PeopleSession, runtime: SpaceRuntime, changed: () => void) {
    this.#session = session;
    this.#runtime = runtime;
    this.#changed = changed;
  }

  /** A device counts as a member until its log has been read. */
  among({ devices, peers }: SyncStatus): DeviceId[] {
    const session = this.#session;
    const { clock } = this.#runtime.replica;
    const online = new Set(peers.flatMap(({ deviceId, state }) => (state === 'gone' ? [] : [deviceId])));
    return devices.flatMap(({ deviceId, replicaIds }) => {
      if (online.has(deviceId) || this.#searches.get(deviceId)?.result === 'edited') return [];
      const name = latestName(session, deviceId) ?? '';
      if (name !== '' && !isDrawnName(name)) return [];
      const hasRole = isAlwaysOn(session, deviceId) || adminsOf(session).includes(deviceId);
      if (hasRole || session.devicesOfPerson(deviceId).length > 1) return [];
      const batches = replicaIds.reduce((sum, id) => sum + (clock.get(id) ?? 0), 0);
      return this.#search(deviceId, batches).result === 'never-edited' ? deviceId : [];
    });
  }

  #search(deviceId: DeviceId, batches: number): Search {
    const known = this.#searches.get(deviceId);
    if (known?.batches === batches || known?.result === 'searching') return known;
    const search: Search = { batches, result: 'searching' };
    this.#searches.set(deviceId, search);
    const { driver, replica, jobs } = this.#runtime;
    void jobs.attempt('looking for a device’s edits', async () => {
      const reader = await LogReader.open(driver, replica);
      const hasEdited = await readBackwards(reader, [deviceId], batch => !isPersonalBatch(batch, deviceId));
      search.result = hasEdited ? 'edited' : 'never-edited';
      this.#changed();
    });
    return search;
  }

  /** The status without the visitors. */
  leaveOut(status: SyncStatus): SyncStatus {
    const visitors = this.among(status);
    if (visitors.length === 0) return status;
    const devices = status.devices.filter(({ deviceId }) => !visitors.includes(deviceId));
    const theirs = fullCopiesOf(
      status.devices.filter(({ deviceId }) => visitors.includes(deviceId)),
      false,
      false,
    );
    const holding = status.copies.holding - theirs.holding;
    const known = 1 + devices.length;
    let pill: Pill = status.pill;
    if (pill.type === 'together') pill = { ...pill, holding, known };
    else if (pill.type === 'alone' && known === 1)
      pill = { type: 'only-here', keeping: status.keeping.type === 'keeping', signaling: pill.signaling };
    return { ...status, pill, devices, copies: { ...status.copies, holding, known } };
  }
}
