/** The errors of an open space, and how expected failures are distinguished from bugs. */
import type { NotKept } from '../../replica/status.ts';
import { errorMessage, isImportFailure } from '../../base/errors.ts';

const causes: Readonly<Record<NotKept, string>> = {
  full: 'the disk is full',
  outdated: 'a newer version has upgraded the database',
  closed: 'the database was closed',
  disconnected: 'the browser has disconnected the database',
  cleared: 'the browser has cleared its storage',
  failed: 'the disk refuses',
  crowded: 'the space has reached its limit of devices',
};

/** The space has closed without some of its last edits. In Node, `cause` is the system's error. */
export class CloseFailure extends Error {
  override readonly name = 'CloseFailure';
  readonly reason: NotKept;
  constructor(reason: NotKept, cause?: unknown) {
    super(`the space was closed before all edits were stored: ${causes[reason]}`, { cause });
    this.reason = reason;
  }
}

const obstacles = {
  removed: 'this device was removed from the space, so its edits reach nobody',
  'must-reopen': 'the space must be opened again before its edits can be sent',
};

/** Edits are stored on this device, but cannot leave it. */
export class DeliveryFailure extends Error {
  override readonly name = 'DeliveryFailure';
  readonly reason: 'removed' | 'must-reopen';
  constructor(reason: DeliveryFailure['reason']) {
    super(obstacles[reason]);
    this.reason = reason;
  }
}

/** Work could not be done for a reason outside the code: the disk, the network, another tab, or closing. */
export class TransientFailure extends Error {
  override readonly name = 'TransientFailure';
}

/** A background job has hit a bug, which is the `cause`. */
export class JobFailure extends Error {
  override readonly name = 'JobFailure';
  constructor(job: string, cause: unknown) {
    super(`Peerloom met an unexpected error while ${job}: ${errorMessage(cause)}`, { cause });
  }
}

/** By name, since their classes are in adapters, in lazy chunks or in a bundler. */
const expectedNames = ['TransientFailure', 'SpaceClosed', 'KeyringUnreadable', 'ChunkLoadError'];
/** These wrap whatever was thrown, so their cause decides. */
const wrapperNames = ['UnreadableLog', 'FileFailure', 'OpenFailure'];
/** The web's exceptions for a wrong call. The others come from IndexedDB, Web Locks, WebCrypto or an abort. */
const misuseNames = ['DataCloneError', 'DataError', 'InvalidAccessError', 'ReadOnlyError', 'SyntaxError'];
/** The operating system's and LevelDB's. Node's own `ERR_…` are wrong calls. */
const ioCode = /^(E[A-Z]+|LEVEL_\w+)$/;

/** Whether `error` is failed I/O or a cancellation. Everything else counts as a bug. */
export function isExpected(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  if (error instanceof DOMException) return !misuseNames.includes(error.name);
  if (wrapperNames.includes(error.name)) return error.cause === undefined || isExpected(error.cause);
  if ('code' in error && ioCode.test(String(error.code))) return true;
  return expectedNames.includes(error.name) || isImportFailure(error);
}

/** For `catch`, where the caller can do without the result. A bug is rethrown. */
export function ignoreExpected(error: unknown): undefined {
  if (!isExpected(error)) throw error;
}
