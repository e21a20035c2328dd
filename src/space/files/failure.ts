/** The cause of a `FileFailure`. */
export type FileFailureReason =
  /** It does not fit on this device; `neededBytes` and `freeBytes` say by how much. */
  | 'no-room'
  /** It is larger than any space accepts. */
  | 'too-large'
  /** The source could not be read, or changed while it was read. */
  | 'unreadable'
  | 'disk'
  /** `cancel()` stopped the transfer. */
  | 'cancelled'
  | 'deleted';

const sentences: Readonly<Record<FileFailureReason, string>> = {
  'no-room': 'the file does not fit on this device',
  'too-large': 'the file is too large for a space',
  unreadable: 'the file could not be read, or changed while it was read',
  disk: 'the store for files failed',
  cancelled: 'the transfer was cancelled',
  deleted: 'the file is deleted; restore it first',
};

/** The error of a file that could not be added or read. */
export class FileFailure extends Error {
  override readonly name = 'FileFailure';
  readonly reason: FileFailureReason;
  readonly neededBytes: number | undefined;
  readonly freeBytes: number | undefined;

  constructor(
    reason: FileFailureReason,
    more: { neededBytes?: number; freeBytes?: number; cause?: unknown } = {},
  ) {
    const { neededBytes, freeBytes } = more;
    const sizes =
      freeBytes === undefined
        ? ''
        : `: it has ${String(neededBytes)} bytes, and there is room for ${String(freeBytes)}`;
    super(sentences[reason] + sizes, 'cause' in more ? { cause: more.cause } : {});
    this.reason = reason;
    this.neededBytes = neededBytes;
    this.freeBytes = freeBytes;
  }
}
