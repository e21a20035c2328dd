/** Joins the space's group: the one way in for the app and the library, in a tab and in Node. */
import type { Random } from '../../base/ports.ts';
import { GroupClient } from '../../replica/group/client.ts';
import { groupTuningDefault, type GroupConfig, type GroupTuning } from '../../replica/group/config.ts';
import { Group } from '../../replica/group/group.ts';
import type { ReplicaDriver } from '../../replica/replica-driver.ts';

export interface GroupPlace extends Pick<GroupConfig, 'stored' | 'seat' | 'isFounder' | 'isOriginal'> {
  readonly random: Random;
  /**
   * The device's first seat, once the tab that had it is gone; rejects when `signal` aborts. Absent
   * if this tab has that seat.
   */
  readonly firstSeat?: (signal: AbortSignal) => Promise<GroupPlace>;
}

export interface Joining {
  /** Asked each time that a seat is taken. */
  readonly traits: () => GroupConfig['traits'];
  /** Gives up the first seat, or the wait for it. */
  readonly signal: AbortSignal;
  readonly seated?: (seat: number) => void;
}

declare global {
  /** Tests wait less long for voters (e2e/group-tuning.ts). */
  var peerloomGroupTuning: ((tuning: GroupTuning) => GroupTuning) | undefined;
}

export const groupTuning = (): GroupTuning =>
  globalThis.peerloomGroupTuning?.(groupTuningDefault) ?? groupTuningDefault;
export const systemClock = { monotonicMs: () => performance.now(), wallMs: () => Date.now() };

/** The caller passes each `group` effect to the client's `told`, after the step that caused it. */
export function joinGroup(driver: ReplicaDriver, place: GroupPlace, joining: Joining): GroupClient {
  const { signal } = joining;
  const sit = ({ firstSeat: _, ...config }: GroupPlace): void => {
    const traits = joining.traits();
    joining.seated?.(config.seat);
    driver.join(host => new Group(host, { ...config, traits, tuning: groupTuning() }));
    if (!traits.isVisible) driver.withGroup(group => group.setAway(true));
  };
  sit(place);
  // The member that votes for this device, perhaps the founder, is the one of its first tab. If
  // that tab is closed, the member would be away while another tab is open.
  place.firstSeat?.(signal).then(
    first => {
      if (!signal.aborted) sit(first);
    },
    (error: unknown) => {
      if (!signal.aborted) console.warn('The first seat of this device cannot be taken:', error);
    },
  );
  return new GroupClient(call => driver.withGroup(call), systemClock);
}
