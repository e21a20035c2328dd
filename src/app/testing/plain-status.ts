/** A space's status for tests: numbered peers, and no faults. */
import { nobleCrypto } from '../../base/crypto.ts';
import { deviceIdOf, replicaIdOf, type DeviceId, type ReplicaId } from '../../base/ids.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import type { PeerStatus, Pill, SyncStatus } from '../../replica/status.ts';

export const spaceSecret = new Uint8Array(32).fill(0xc0);
export const ownDeviceKey = new Uint8Array(32).fill(1);
const ownDevice = deviceIdOf(nobleCrypto, ownDeviceKey);
const ownReplica = replicaIdOf(
  nobleCrypto,
  ownDeviceKey,
  spaceKeysOf(nobleCrypto, spaceSecret).spaceId,
  0,
  0,
);

const numbered = (n: number): string => n.toString(16).padStart(32, '0');
/** Number 0 is the replica of the session under test. */
export const replica = (n: number): ReplicaId => (n === 0 ? ownReplica : (numbered(n) as ReplicaId));
export const device = (n: number): DeviceId => (n === 0 ? ownDevice : (numbered(n) as DeviceId));

export function peer(n: number, overrides: Partial<PeerStatus> = {}): PeerStatus {
  return {
    replicaId: replica(n),
    deviceId: device(n),
    sameDevice: false,
    state: 'connected',
    member: 'alive',
    phi: 0.1,
    behind: 0,
    forked: false,
    ahead: 0,
    silentMs: 400,
    roundTripMs: 12,
    linkOn: true,
    ...overrides,
  };
}

export function status(pill: Pill, overrides: Partial<SyncStatus> = {}): SyncStatus {
  const others = (overrides.peers ?? []).filter(({ sameDevice }) => !sameDevice);
  const { holding, known } = pill.type === 'together' ? pill : { holding: 1, known: 1 + others.length };
  return {
    pill,
    keeping: pill.type === 'not-kept' ? pill : { type: 'kept' },
    online: pill.type !== 'offline',
    signaling: 'signaling' in pill ? pill.signaling : pill.type === 'offline' ? 'off' : 'connected',
    peers: [],
    phiThreshold: 8,
    forked: false,
    devices: others.map(({ deviceId, replicaId, behind }) => ({
      deviceId: deviceId ?? device(parseInt(replicaId, 16)),
      replicaIds: [replicaId],
      lacks: behind,
      isCatchingUp: false,
    })),
    copies: { holding, known, coming: pill.type === 'together' && pill.keeping ? 1 : 0 },
    whole: pill.type !== 'not-kept',
    lost: 0,
    verification: { type: 'verified' },
    takenBack: 0,
    clockNote: undefined,
    ...overrides,
  };
}

export const onlyHere: Pill = { type: 'only-here', keeping: false, signaling: 'connected' };
