/** The settings of a primary-backup group. All members need the same, apart from `id` and `clock`. */
import { assert } from '../../../base/assert.ts';
import type { Clock } from '../../../base/ports.ts';
import type { MemberId } from '../../../consensus/member.ts';
import { checkDurations, checkMembers } from '../wire.ts';
import { modes, type Mode } from './view.ts';

/** The configuration of `ViewMaster`. */
export interface MasterConfig {
  /** The member that decides the view (which replicas serve, in which order). It stores no data. */
  readonly master: MemberId;
  /** The first chain, from head to tail. */
  readonly replicas: readonly MemberId[];
  readonly clock: Clock;
  /**
   * The master removes a replica that has been silent for this long. A replica's lease lasts half
   * of it, which must be well above a round trip to the master. Default: 2 s.
   */
  readonly failoverMs?: number;
}

/** The configuration of `PrimaryBackup`. */
export interface PrimaryBackupConfig extends MasterConfig {
  readonly id: MemberId;
  readonly mode: Mode;
  /** An unanswered message is sent again after this time. Default: 250 ms. */
  readonly retryMs?: number;
  /** An unanswered request fails after this time. Default: 5 s. */
  readonly timeoutMs?: number;
}

export type Settings = Required<PrimaryBackupConfig>;

export function masterSettingsOf(config: MasterConfig): Required<MasterConfig> {
  const { master, replicas, clock, failoverMs = 2000 } = config;
  assert(replicas.length > 0, 'there must be at least one replica');
  assert(!replicas.includes(master), `the master ${master} must not be a replica`);
  checkMembers([master, ...replicas]);
  checkDurations({ failoverMs });
  return { master, replicas, clock, failoverMs };
}

export function settingsOf(config: PrimaryBackupConfig): Settings {
  const { id, mode, replicas, retryMs = 250, timeoutMs = 5000 } = config;
  assert(modes.includes(mode), `mode is one of ${modes.join(', ')}; got ${mode}`);
  assert(replicas.includes(id), `id ${id} is not among the replicas ${replicas.join(', ')}`);
  checkDurations({ retryMs, timeoutMs });
  return { ...masterSettingsOf(config), id, mode, retryMs, timeoutMs };
}
