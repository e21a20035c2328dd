const messages = {
  unavailable: 'too few members answered; nothing was written',
  'in-doubt': 'the write was sent and not confirmed; it may have taken effect, or may later',
  aborted: 'the transaction met a lock, a silent member or an uncertain clock; nothing was written',
  full: 'the store is full; nothing was written',
  compacted: 'versions that old are no longer stored',
  mismatch: 'the cluster has other settings, or another device or disk has this member number',
  busy: 'this member is already running on this device',
  'read-only': 'a reader of the space cannot be a member',
  disk: 'the storage failed, and this member has stopped',
  closed: 'this member has stopped',
};
export type ClusterFailureReason = keyof typeof messages;

export class ClusterFailure extends Error {
  override readonly name = 'ClusterFailure';
  readonly reason: ClusterFailureReason;
  constructor(reason: ClusterFailureReason, cause?: unknown) {
    super(messages[reason], { cause });
    this.reason = reason;
  }
}
