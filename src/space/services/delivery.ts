/** Waits until this device's edits are stored somewhere else. */
import { covers, type ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Replica } from '../../replica/replica.ts';
import { isOtherDevice } from '../../replica/status.ts';
import { SpaceClosed } from '../edits.ts';
import { DeliveryFailure } from '../runtime/failures.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until, within } from '../until.ts';
import type { MailboxService } from './mailbox.ts';
import { counted, waiting } from '../waits.ts';

/** How long closing keeps links up for edits that no other device has yet. */
const lingerMs = 5000;

/** Of a replica's clock, the logs of its own device that hold more than a certificate. */
const ownPartOf = (replica: Replica): ReadonlyVectorClock =>
  new Map(
    [...replica.clock].filter(([log, count]) => count > 1 && replica.deviceOf(log) === replica.deviceId),
  );

/** Resolves once `copies` other devices have stored the edits so far. `mailbox`, if given, counts as one. */
export async function whenDelivered(
  runtime: SpaceRuntime,
  copies: number,
  mailbox: MailboxService | undefined,
  signal: AbortSignal | undefined,
): Promise<void> {
  const { driver, locks } = runtime;
  /** Fixed once the edits are in batches, so that later ones do not prolong the wait. */
  let target: { readonly own: ReadonlyVectorClock; readonly all: ReadonlyVectorClock } | undefined;
  /** Readers' states for the edits in this clock belong to the target (READER9). */
  let edited: ReadonlyVectorClock | undefined;
  let stored = 0;
  const isDelivered = (): boolean => {
    const { replica } = runtime;
    // A fork renames logs, and an access list may shorten them.
    if (target === undefined || !covers(replica.clock, target.all)) {
      if (replica.isBatching) return false;
      if (edited === undefined) void locks.readers?.settle();
      if (locks.readers?.isDueFor((edited ??= new Map(replica.clock)))) return false;
      target = { own: ownPartOf(replica), all: new Map(replica.clock) };
      void mailbox?.sync();
    }
    const { own, all } = target;
    const holders = replica
      .status()
      .devices.filter(({ deviceId }) => covers(replica.ackedBy(deviceId) ?? new Map(), own));
    // In a mailbox, edits are useless without those that they build on.
    stored = holders.length + Number(mailbox?.holds(all) === true);
    return own.size === 0 || stored >= copies;
  };
  await waiting(
    driver,
    () => `whenDelivered() waits for ${counted(copies - stored, 'more device')} to store the edits`,
    until(driver, () => locks.isRemoved || isDelivered() || runtime.mustReopen, signal),
  );
  if (locks.isRemoved) throw new DeliveryFailure('removed');
  if (isDelivered()) return;
  signal?.throwIfAborted();
  throw driver.isClosed ? new SpaceClosed() : new DeliveryFailure('must-reopen');
}

/** Like SO_LINGER: closing a link discards what it has queued. This promises nothing. */
export function linger(runtime: SpaceRuntime): Promise<boolean> {
  return within(runtime.platform, lingerMs, runtime.driver, () => {
    const { replica, locks } = runtime;
    const { peers, keeping } = replica.status();
    const linked = peers.filter(peer => peer.state === 'connected' && isOtherDevice(peer));
    if (linked.length === 0 || locks.isRemoved || keeping.type === 'not-kept') return true;
    const [own, acknowledged] = [ownPartOf(replica), new Map(replica.peerClocks())];
    return linked.some(({ replicaId }) => covers(acknowledged.get(replicaId) ?? new Map(), own));
  });
}
