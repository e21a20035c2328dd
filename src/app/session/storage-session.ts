/** The UI's interface to this device's storage and to backup files. */
import type { DeviceId } from '../../base/ids.ts';
import type { RestoredFiles } from '../../space/backup/attachments.ts';

/** What this browser stores of all spaces, and how safely. */
export interface StorageReading {
  readonly usedBytes: number;
  /** The browser has promised not to clear it on its own. */
  readonly isProtected: boolean;
}

/** Gets the share of a long task that is done, from 0 to 1. */
export type OnProgress = (share: number) => void;

/** Makes a file piece by piece. */
export type WriteTo = (write: (bytes: Uint8Array) => void | Promise<void>) => Promise<void>;
/** A file with attachments need not fit into memory, so it is made while it is saved. */
export type FileContent = Blob | WriteTo;

export interface EncryptedCopy {
  readonly file: FileContent;
  /** How many changes this device could not read. Above 0, the file is incomplete. */
  readonly missing: number;
  /** The names of the attached files that a backup lacks. */
  readonly lacking?: readonly string[];
}

/** Asked before a backup is written that would lack these attached files. False gives it up. */
export type MayLack = (names: readonly string[]) => Promise<boolean>;

/** The result of importing a backup. docs/protocols/backup.md explains the reasons. */
export type ImportResult = { readonly files?: RestoredFiles } & (
  | { readonly ok: true; readonly added: number }
  | {
      readonly ok: false;
      readonly reason:
        | 'not-a-backup'
        | 'newer-version'
        | 'another-space'
        | 'short'
        | 'seal'
        | 'form'
        | 'incomplete';
      readonly added: number;
    }
);

/**
 * The outcome for a backup of another space: the tab goes there with it, or `text` has no link of a space, or
 * not the one that opens this file. `newer-link-open`: it is the space's first link, and this device has
 * begun an empty copy under a later one.
 */
export type CarriedFile = 'on-its-way' | 'no-link' | 'other-link' | 'newer-link-open';

export interface StorageSession {
  read(): Promise<StorageReading>;
  /** Asks the browser to protect it. False if the browser refuses. */
  protect(): Promise<boolean>;
  /** The browser has lost this device's copy of the space since the last visit. */
  readonly wasCleared: boolean;
  /** The space with its attached files and its store, encrypted. Undefined if `mayLack` gives it up. */
  wholeSpace(progress?: OnProgress, mayLack?: MayLack): Promise<EncryptedCopy | undefined>;
  /** The changes that `device` is not known to have. */
  changesFor(device: DeviceId, progress?: OnProgress): Promise<EncryptedCopy>;
  /** Merges what a file holds; nothing is ever overwritten. */
  importFile(file: Blob, progress?: OnProgress): Promise<ImportResult>;
  /** Opens the space of a backup, whose link is in `text`, and imports the file there. */
  carry(file: Blob, text: string): Promise<CarriedFile>;
  /** Imports the file that was carried here; undefined: none was. */
  importCarried(): Promise<ImportResult> | undefined;
}
