/** Opens a runtime's replica from its disk: by a checkpoint, or by replaying the log. */
import { toHex } from '../../base/bytes.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import type { ReplicaConfig } from '../../replica/config.ts';
import { checkpointVersion, unverifiedKey } from '../../replica/history/history.ts';
import { openReplica } from '../../replica/open-replica.ts';
import type { Replica } from '../../replica/replica.ts';
import { isEmpty, type StoredSpace, type StoreTransaction } from '../../storage/store.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { HistoryEngine } from '../history/open.ts';
import type { SpaceCredentials } from '../access/opening.ts';
import type { InitialState, AccessChunk, OpenedPlatform, Platform } from './platform.ts';
import type { RuntimeOptions } from './space-runtime.ts';
import { isExpected, JobFailure } from './failures.ts';

export type Config = Omit<ReplicaConfig, 'replicaId' | 'incarnation'>;

export interface OpenedReplica {
  readonly replica: Replica;
  readonly config: Config;
  readonly chunk: AccessChunk | undefined;
  /** The disk has packs or a checkpoint. */
  readonly isLong: boolean;
}

/** Repairs the disk first if it has stranded edits (ERASE12). */
export async function openStored(
  { platform, initial }: OpenedPlatform,
  options: RuntimeOptions,
): Promise<OpenedReplica> {
  const opened = await openAsItIs(platform, initial, options);
  const { replica, config, chunk } = opened;
  const generation = initial.credentials.keyring?.generation ?? 0;
  const checkpoint = initial.stored.snapshot?.clock;
  if (generation === 0 || replica.undeliveredCount + replica.lacks(checkpoint ?? new Map()) === 0)
    return opened;
  // What a joiner wrote on a shared checkpoint waits for its history, and is not stranded.
  if (initial.stored.packs?.includes(unverifiedKey) === true) return opened;
  const isRepaired = await chunk
    ?.loadMover()
    .then(({ repairStranded }) => repairStranded(platform, config.keys, generation, checkpoint))
    .catch((error: unknown) => {
      if (isExpected(error)) console.warn('Unsent edits will be repaired at the next opening:', error);
      else platform.reportError(new JobFailure('repairing unsent edits', error));
    });
  if (isRepaired !== true) return opened;
  return openAsItIs(platform, { ...initial, stored: await platform.disk.load() }, options);
}

async function openAsItIs(
  platform: Platform,
  initial: InitialState,
  options: RuntimeOptions,
): Promise<OpenedReplica> {
  const { credentials, stored, incarnationMin } = initial;
  const chunk = credentials.keyring && (await platform.load.access());
  const uncleanStop = isTailInDoubt(initial) && platform.network.canConnect;
  const config: Config = {
    ...configOf(platform, options, credentials, chunk),
    uncleanStop,
    expectsLink: () => platform.network.mesh.present.size > 0,
  };
  const { disk } = platform;
  const { snapshot, packs } = stored;
  const history =
    packs || (snapshot?.state[0] ?? 0) >= checkpointVersion ? await disk.loadHistory() : undefined;
  const resumed = await history?.resume(platform, config, stored, incarnationMin);
  const whole = snapshot && !resumed ? await disk.load() : stored;
  const replica = resumed ?? (await openerOf(platform, whole))(config, whole, incarnationMin);
  return { replica, config, chunk, isLong: (history ?? whole.packs) !== undefined };
}

/** How to open everything that `read` and then `journal` hold. */
export async function openerOf(
  platform: Platform,
  read: StoredSpace,
  loaded?: HistoryEngine,
  journal: readonly StoreTransaction[] = [],
): Promise<typeof openReplica> {
  const history = loaded ?? (read.packs && (await platform.disk.loadHistory()));
  return history?.opener(platform, read, journal) ?? openReplica;
}

export const isTailInDoubt = ({ wasClosedCleanly, stored }: InitialState): boolean =>
  !wasClosedCleanly && !isEmpty(stored);

export function configOf(
  { clock, random, randomBytes, device: { deviceKey, sealingKey }, disk, network, pipelines }: Platform,
  { replica }: RuntimeOptions,
  credentials: SpaceCredentials,
  chunk: AccessChunk | undefined,
): Config {
  return {
    ...replica,
    pipelines,
    clock,
    random,
    crypto: nobleCrypto,
    keys: chunk?.keysOf(credentials) ?? spaceKeysOf(nobleCrypto, credentials.secret ?? new Uint8Array()),
    gate: chunk?.gateOf(credentials, deviceKey),
    device: { deviceKey, sealingKey },
    tabIndex: disk.tabIndex,
    session: network.session ?? toHex(randomBytes(16)),
  };
}
