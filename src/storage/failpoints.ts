/**
 * Failpoints: every wait on the way to the disk and back has a name, so a test can act there: kill the
 * process, or report that the disk is full. So "a crash at every await" is a list that can be tested. In
 * production nothing acts there, and reaching a point costs nothing.
 */
export const storagePoints = [
  'device.read',
  'device.made',
  'device.written',
  'device.synced',
  'device.renamed',
  'device.kept',
  'store.opening',
  'store.opened',
  'load.begun',
  'load.heads',
  'load.outbox',
  'load.snapshot',
  'load.beyond',
  'load.some-batches',
  'load.done',
  'sign.begun',
  'sign.done',
  'commit.in-turn',
  'commit.strict',
  'commit.strict-done',
  'commit.relaxed',
  'commit.relaxed-done',
  'commit.snapshot',
  'commit.snapshot-done',
  'commit.pack',
  'commit.pack-done',
  'commit.compact',
  'commit.compact-done',
  'commit.failed',
  'commit.reopening',
  'commit.reopened',
  'keep.answered',
  'verify.done',
  'scrub.begun',
  'scrub.read',
  'scrub.done',
  'close.begun',
  'close.done',
] as const;

export type StoragePoint = (typeof storagePoints)[number];

/** Called at each point. It may never answer, or reject, as the disk might at that point. */
export type Reach = (point: StoragePoint) => Promise<void>;

export const nobodyThere: Reach = () => Promise.resolve();
