const messages = {
  unavailable: 'too few members answered; nothing was written',
  'in-doubt': 'the write was sent and not confirmed; it may have taken effect, or may later',
  aborted: 'the transaction met a lock, a silent member or an uncertain clock; nothing was written',
  full: 'the store is full; nothing was written',
  'queue-full': 'the queue is full: too many calls are waiting at this member; nothing was written',
  compacted: 'versions that old are no longer stored',
  mismatch: 'the cluster has other settings, or another device or disk has this member number',
  busy: 'this member is already running on this device',
  'read-only': 'a reader of the space cannot be a member',
  disk: 'the storage failed, and this member has stopped',
  closed: 'this member has stopped',
};
/** The cause of a `ClusterFailure`. */
export type ClusterFailureReason = keyof typeof messages;

/** The error of a cluster call that failed. */
export class ClusterFailure extends Error {
  override readonly name = 'ClusterFailure';
  readonly reason: ClusterFailureReason;
  constructor(reason: ClusterFailureReason, cause?: unknown, message: string = messages[reason]) {
    super(message, { cause });
    this.reason = reason;
  }
}

/** @internal Its message names the cause. */
export function diskFailure(cause: unknown): ClusterFailure {
  if (cause instanceof ClusterFailure) return cause;
  return new ClusterFailure(
    'disk',
    cause,
    `${messages.disk}: ${cause instanceof Error ? cause.message : String(cause)}`,
  );
}
