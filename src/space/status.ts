/**
 * What a program can learn about its space. It comes from the one sync state that all of Peerloom
 * shows (src/replica/status.ts).
 */
import type { SyncStatus } from '../replica/status.ts';

/** The state of a space's storage, connections and copies. */
export interface SpaceStatus {
  /** How many other tabs and processes are there now. */
  readonly peers: number;
  /**
   * At least one peer is connected, and this copy has everything that each connected peer held when its link
   * came up. Newcomers who have connected only to each other are not synced. The device that created the
   * space is synced while it knows of no other device.
   */
  readonly synced: boolean;
  /**
   * This copy is loaded, and nobody else is here: the servers name no one, or none can be reached. With the option
   * `mailbox`, that has been asked too. So `synced || alone` ends a spinner. Somebody may still come.
   */
  readonly alone: boolean;
  /**
   * Whether this device's disk has everything that was written here. Until then, nobody is sent it.
   */
  readonly kept: boolean;
  /** Why the disk does not have it, if it refuses. It is tried again. */
  readonly refused: 'full' | 'outdated' | 'closed' | 'failed' | 'crowded' | undefined;
  /**
   * How many devices have everything that is here, including this one, out of how many are known.
   */
  readonly copies: { readonly holding: number; readonly known: number };
  /**
   * `off`: offline, or no server was named. `unreachable`: no signaling server answers. Existing
   * connections stay, but nobody new is found.
   */
  readonly signaling: 'connecting' | 'connected' | 'unreachable' | 'off';
  /**
   * Everything is stored, but this copy of the space cannot continue: it has a new key, or another page or
   * process has replaced it. Close the space and open it again.
   */
  readonly mustReopen: boolean;
  /**
   * An access list omits this device, or its link was no longer valid. Edits are still stored here, but the
   * others do not accept them. `locks.state.leftOut` says who signed that list.
   */
  readonly removed: boolean;
  /**
   * A peer or the mailbox has a newer protocol version, and refuses this one. Edits are stored, and are sent
   * after the update.
   */
  readonly mustUpdate: boolean;
  /**
   * The server's mailbox has failed, or was silent for ten seconds, so this device connects to peers without
   * knowing whether one of them was removed meanwhile.
   */
  readonly accessUnchecked: boolean;
  /** The devices that are online with an older protocol version. They sync again once they are updated. */
  readonly outdated: readonly { readonly deviceId: string; readonly name: string | undefined }[];
}

/** @internal */
export function spaceStatusOf(
  status: SyncStatus,
  {
    mustReopen,
    removed,
    synced,
    hasServers,
    isExpecting,
    mustUpdate,
    accessUnchecked,
    outdated,
  }: Pick<SpaceStatus, 'mustReopen' | 'removed' | 'synced' | 'mustUpdate' | 'accessUnchecked' | 'outdated'> &
    Record<'hasServers' | 'isExpecting', boolean>,
): SpaceStatus {
  const { peers, keeping, copies, signaling } = status;
  const refused = keeping.type === 'not-kept' ? keeping.reason : undefined;
  const here = peers.filter(({ state }) => state === 'connected' || state === 'through').length;
  const isLooking = isExpecting || (hasServers && signaling === 'connecting');
  return Object.freeze({
    synced,
    alone: here === 0 && !isLooking,
    peers: here,
    kept: keeping.type === 'kept',
    refused: refused === 'disconnected' || refused === 'cleared' ? 'closed' : refused,
    copies: Object.freeze({ holding: copies.holding, known: copies.known }),
    signaling: hasServers ? signaling : 'off',
    mustReopen,
    removed,
    mustUpdate,
    accessUnchecked,
    outdated: Object.freeze(outdated),
  });
}
