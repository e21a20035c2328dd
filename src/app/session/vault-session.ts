/**
 * The UI's interface to a space's vault: a computer that stores encrypted backups and cannot read them
 * (services/vault). Its **keep link** finds the vault, and opens no space.
 */
import type { AttachedInVault } from '../../space/vault/attachments.ts';
import type { Fetched } from '../../space/vault/fetch.ts';
import type { KeeperStopped } from '../../space/vault/keeper.ts';
import type { VisitFault } from '../../space/vault/visit.ts';

/** `no-link`: the text holds no keep link. `space-link`: it holds the link of a space instead. */
export type VaultFault =
  | VisitFault
  | KeeperStopped['reason']
  | 'offline'
  | 'unreadable'
  | 'no-link'
  | 'space-link';

/** What the vault reported at this tab's last visit. */
export interface VaultReading {
  readonly files: number;
  readonly bytes: number;
  readonly bytesMax: number;
  /** When its newest file came, in milliseconds since 1970. */
  readonly newestMs: number | undefined;
  readonly isDamaged: boolean;
  /** The attached files that it lacks. */
  readonly lacks?: AttachedInVault['lacks'] | undefined;
}

export interface VaultView {
  /**
   * Who keeps it fresh. `pending`: this device, once the vault answers. `out`: a device that an access list
   * omits.
   */
  readonly keeper: 'none' | 'pending' | 'this' | 'other' | 'out';
  /** The whole keep link; empty if there is no vault. */
  readonly link: string;
  /** The key was rotated, and the vault is not known to have the new one. */
  readonly awaitsKey: boolean;
  /** A key rotation has changed the links, and they were not saved here since. */
  readonly hasNewLinks: boolean;
  /** How many changes this device has not put there yet; undefined if it does not know. */
  readonly behind: number | undefined;
  readonly reading: VaultReading | undefined;
  /** Why the last visit failed. */
  readonly fault: VaultFault | undefined;
}

export type VaultOutcome<T> =
  | ({ readonly ok: true } & T)
  | { readonly ok: false; readonly reason: VaultFault };

export interface VaultSession {
  /** Undefined until the space's entry is checked. */
  view(): VaultView | undefined;
  subscribe(notify: () => void): () => void;
  reportWith(report: (message: string) => void): void;
  /** Makes a keep link. A vault that is in use stays so until the new one answers. */
  setUp(): void;
  /** Gives up the vault that is being set up, or else the one in use. Its files stay where they are. */
  stop(): void;
  /** Asks the vault how much it has, and how fresh. */
  poll(): Promise<void>;
  bringUpToDate(): Promise<VaultOutcome<object>>;
  /** From the vault whose keep link is in `text`, or from the space's own. */
  fetch(text?: string): Promise<VaultOutcome<Fetched>>;
  linksSaved(): void;
}
