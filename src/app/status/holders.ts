/** The status's list of people, each with how much of this device's changes they are known to have. */
import type { DeviceId } from '../../base/ids.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { Holding } from '../../space/acknowledgements/own-changes.ts';
import { isGone, type DeviceView } from '../session/devices.ts';
import type { HoldingsSession } from '../session/mailbox-session.ts';
import type { SessionView } from '../session/session-controller.ts';

export interface Holder {
  readonly key: DeviceId;
  readonly profile: Profile;
  /** They are this person's other devices. */
  readonly isOurs: boolean;
  readonly isOnline: boolean;
  /** That of their device which has most. Undefined while this device has made no change. */
  readonly holding: Holding | undefined;
  /** When any of their devices was last heard of. */
  readonly heardMs: number | undefined;
}

/** Greater for one who has more. */
function rankOf(holding: Holding | undefined): number {
  if (holding?.type === 'some') return holding.untilMs ?? 0;
  return holding?.type === 'all' ? Number.MAX_SAFE_INTEGER : -1;
}

/** Those who have most come first. Readers and visitors are left out. */
export function holdersOf(
  { calm, devices }: Pick<SessionView, 'calm' | 'devices'>,
  holdings: Pick<HoldingsSession, 'hasChanges' | 'ofDevice'>,
  personOf: (deviceId: DeviceId) => DeviceId,
  own: DeviceId,
): Holder[] {
  const idOf = ({ key }: DeviceView) => key as DeviceId;
  const writers = devices.others.filter(one => calm.devices.some(({ deviceId }) => deviceId === idOf(one)));
  const { hasChanges } = holdings;
  return [...Map.groupBy(writers, one => personOf(idOf(one)))]
    .map(([key, theirs]): Holder => {
      const heardMs = Math.max(...theirs.flatMap(({ metMs = 0, syncedMs = 0 }) => [metMs, syncedMs]));
      const all = hasChanges ? theirs.map(one => holdings.ofDevice(idOf(one))) : [];
      return {
        key,
        profile: (theirs[0] as DeviceView).profile,
        isOurs: key === personOf(own),
        isOnline: !theirs.every(isGone),
        holding: all.sort((a, b) => rankOf(b) - rankOf(a))[0],
        heardMs: heardMs > 0 ? heardMs : undefined,
      };
    })
    .sort((a, b) => rankOf(b.holding) - rankOf(a.holding) || (b.heardMs ?? 0) - (a.heardMs ?? 0));
}
