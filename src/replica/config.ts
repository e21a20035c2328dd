/** A replica's identity and settings, and its ports for time, hashing and randomness. It has none for I/O. */
import type { ReplicaId } from '../base/ids.ts';
import type { Clock, Crypto, Random } from '../base/ports.ts';
import type { SpaceKeys } from '../base/space-keys.ts';
import type { MembershipConfig } from '../membership/effects.ts';
import type { Role } from '../membership/record.ts';
import type { DocumentEngine } from './documents/document-engine.ts';
import type { Gate } from './access/gate.ts';

export interface ReplicaConfig {
  readonly keys: SpaceKeys;
  /** Given if the space has an access list, whose keys are then `keys`. Each opening needs a new one. */
  readonly gate?: Gate | undefined;
  readonly replicaId: ReplicaId;
  readonly incarnation: number;
  readonly tabIndex: number;
  /** Public halves, 32 bytes each. Whatever answers `sign` keeps the private ones. */
  readonly device: { readonly deviceKey: Uint8Array; readonly sealingKey: Uint8Array };
  readonly crypto: Crypto;
  readonly clock: Clock;
  readonly random: Random;
  /** 32 hex digits, new at each start. It identifies us to the signaling server, and our end of each link. */
  readonly session: string;
  /** Editor, unless given. */
  readonly role?: Role;
  readonly documents: DocumentEngine;
  /**
   * The last session was not closed in order, so the disk may have lost the end of our log: see
   * `recovery.ts`.
   */
  readonly uncleanStop?: boolean;
  /** Somebody is in the room, so recovery waits longer for a link to come up. */
  readonly expectsLink?: () => boolean;
  /**
   * The clock name of this tab index's previous log, which nobody continues: the first batch of the new log
   * closes it.
   */
  readonly goesOnFrom?: ReplicaId;
  /**
   * How many batches of this tab's last incarnation our disk had lost and peers sent back, if that is why a
   * new incarnation begins.
   */
  readonly takenBack?: number;
  /** As `MembershipConfig` has it. */
  readonly detectorFrom?: MembershipConfig['detectorFrom'];
  /**
   * The port `commit` accepts a request before it has answered the one before (SYNC132). A tab's does, since
   * a busy page receives the answers late.
   */
  readonly pipelines?: boolean;
  /** Trace events are built only if somebody listens. `all`: for each batch of a pack too. */
  readonly traced?: boolean | 'all';
}
