/** What follows from the sessions that speak another protocol version, and so have no link with us (NET104). */
import type { DeviceId } from '../../base/ids.ts';
import { protocolVersion } from '../../base/protocol-version.ts';
import type { OtherVersion } from '../../net/transport.ts';

/** A hello comes before its proof, so this is only shown. Nothing that is stored or sent depends on it. */
export interface OtherVersions {
  /** Somebody who is online has a higher protocol version. */
  readonly mustUpdate: boolean;
  /** The devices that are online with a lower one, ascending. Ours is among them if another of its tabs is. */
  readonly outdated: readonly DeviceId[];
}

export function otherVersionsOf(sessions: Iterable<OtherVersion>): OtherVersions {
  const all = [...sessions];
  const older = all.filter(({ version }) => version < protocolVersion);
  return {
    mustUpdate: older.length < all.length,
    outdated: [...new Set(older.map(({ deviceId }) => deviceId))].sort(),
  };
}
