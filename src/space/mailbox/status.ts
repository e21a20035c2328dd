/** Derives what screens and programs see of a mailbox. */
import type { MailboxContext } from './context.ts';
import type { KeyExchange } from './key-exchange.ts';
import type { MailboxStatus } from './mailbox.ts';

/** `hasFetchedBefore`: a fetch has ended under an earlier key. */
export function statusOf(
  context: MailboxContext,
  rounds: KeyExchange,
  hasFetchedBefore: boolean,
): MailboxStatus {
  const { replica, setting } = context;
  const { isOffered, bytesMax } = context.connection;
  const { isOn, wasEverOn } = setting;
  const { outcome, isFetched } = rounds;
  const { exchange, files, handover } = rounds.opened ?? {};
  const failure = rounds.failure ?? files?.failure;
  const localError = outcome.type === 'failed-here' ? outcome.message : files?.localError;
  const isHandedOver = (handover?.earlier.state ?? 'pending') !== 'pending' || replica.isReader;
  const filesLeftOut = (isOn ? files?.leftOut : undefined) ?? [];
  const isSent = rounds.holdsAll && !filesLeftOut.some(({ reason }) => reason === 'sending');
  const isFirstFetchDone = hasFetchedBefore || outcome.type !== 'none-yet';
  return {
    isOn,
    filesLeftOut,
    wasEverOn,
    isOffered,
    isCurrent: isOn && isSent && isHandedOver && failure !== 'not-offered' && failure !== 'locked',
    isFirstFetchDone,
    failure,
    ...(failure === 'mailbox-full' && bytesMax !== undefined && { bytesMax }),
    ...(localError !== undefined && { localError }),
    isFetched,
    isIncomplete:
      exchange?.isIncomplete === true ||
      lacksAccessList(context) ||
      replica.history?.unverified !== undefined,
    isLockRefused: handover?.earlier.state === 'refused',
    isLockPending: !isHandedOver && wasEverOn && replica.gate !== undefined && isOffered !== false,
    hasLeftovers: handover?.earlier.hasLeftovers === true,
    keepsEarlier: handover?.keepsEarlier === true,
  };
}

/**
 * Records can arrive ahead of the log, or never. A joiner who lacks them ignores the changes that they admit.
 */
function lacksAccessList({ replica, runtime }: MailboxContext): boolean {
  const { gate } = replica;
  if (gate === undefined) return false;
  const { accessLists, links, entries } = gate.access;
  const lacksBase = gate.isAboveFloor
    ? gate.floor === undefined
    : gate.generation > 0 && !gate.bases.some(({ id }) => replica.has(id));
  const lacksRecord = [...accessLists, ...links.values(), ...entries].some(
    record => !gate.isLogged(record, replica),
  );
  return lacksBase || lacksRecord || runtime.locks.loaded?.state.role === 'entering';
}
