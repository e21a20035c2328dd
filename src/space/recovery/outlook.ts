/** What a recovery code would bring back if this device were lost now (LOCK41). */
import type { MailboxStatus } from '../mailbox/mailbox.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import type { RecoveryKey } from './code.ts';

/**
 * The space's mailbox and the one with the code's link to it (its pointer) are not visited at the same
 * moment.
 */
const marginMs = 3_600_000;

/** Until when the server alone brings back every change, if no member opens the space again. Undefined if it does not. */
export function recoverableUntilMs(
  { locks, platform }: SpaceRuntime,
  mailbox: MailboxStatus | undefined,
  key: RecoveryKey,
): number | undefined {
  const pointerHosts = locks.loaded?.pointerHosts;
  if (mailbox?.isCurrent !== true || mailbox.isIncomplete || pointerHosts?.reachOf(key) !== 'server')
    return undefined;
  const untilMs = (pointerHosts.expiryMsOf(key) ?? 0) - marginMs;
  return untilMs > platform.clock.wallMs() ? untilMs : undefined;
}
