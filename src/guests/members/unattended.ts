/**
 * Serves a space that no screen shows: ingests guests' answers, decides if this device may, and publishes
 * (GUEST19).
 */
import { catalogueIdOf } from '../../base/ids.ts';
import type { Decisions } from '../../services/bookings/booking-sheet.ts';
import { DecisionRecord } from '../../replica/raft-group/decision-record.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { sheetsOf, useBookings, type BookingService } from '../../space/services/bookings.ts';
import { decidersOf } from '../../space/services/decisions.ts';
import type { MailboxService } from '../../space/services/mailbox.ts';
import { within } from '../../space/until.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { inboxTokenOf } from '../../services/guest-links/keys.ts';
import { liveLinks } from '../../services/guest-links/links.ts';
import { readGuests } from '../../services/guest-links/records.ts';
import { useGuests } from './serve.ts';
import { linkKeysOf } from './views.ts';

/** Longer than any timer of a submitter. A request that is open after that is left for the next visit. */
const blockedAfterMs = 12_000;
/** A decision can lead to another request, as when a waiting list moves up. */
const followUpMs = 500;

export interface VisitOutcome {
  readonly hasNewAnswers: boolean;
  /** Another visit would do nothing until a mailbox changes. */
  readonly isDone: boolean;
  /** The range of slots that guests are offered moves on with time alone (GUEST22). */
  readonly hasWindow: boolean;
}

const catalogueOf = ({ documents, spaceId }: SpaceRuntime) =>
  documents.valuesOf(catalogueIdOf(nobleCrypto, spaceId));

export const inboxTokensOf = (runtime: SpaceRuntime): Uint8Array[] =>
  liveLinks(catalogueOf(runtime).document, runtime.replica.gate).flatMap(({ id, secret }) =>
    secret ? [inboxTokenOf(linkKeysOf(id, secret))] : [],
  );

/** `runtime` has no links to peers, and has fetched `mailbox`, so it knows of any takeover that was uploaded. */
export async function serveUnattended(runtime: SpaceRuntime, mailbox: MailboxService): Promise<VisitOutcome> {
  const { documents, platform, replica } = runtime;
  if (replica.isReader || runtime.locks.isRemoved)
    return { hasNewAnswers: false, isDone: true, hasWindow: false };
  const hasSheets = sheetsOf(catalogueOf(runtime), documents).list().length > 0;
  // At any other tab index, this member would take the device's vote from the primary tab.
  const bookings = hasSheets && platform.disk.tabIndex === 0 ? useBookings(runtime) : undefined;
  const decisions = bookings?.knownDecisions() ?? recordedDecisions(runtime);
  const guests = useGuests(runtime, { mailbox, decisions });
  const { links } = guests;
  const answers = (): string =>
    JSON.stringify(links.map(({ documentId }) => readGuests(runtime.replica.document(documentId))));
  const before = answers();
  await guests.sync();
  const isDecided = bookings
    ? await decideAlone(runtime, bookings, decisions)
    : !hasSheets || !decidersOf(runtime).includes(replica.deviceId);
  await guests.sync();
  const { failure } = await mailbox.sync();
  return {
    hasNewAnswers: answers() !== before,
    isDone: isDecided && guests.isSettled && failure === undefined,
    hasWindow: links.some(link => guests.shownBy(link)?.reach?.untilMs !== undefined),
  };
}

function recordedDecisions({ driver, spaceId }: SpaceRuntime): Decisions {
  const record = new DecisionRecord(nobleCrypto, spaceId, driver);
  return {
    decisionOf: name => record.decisionOf(name),
    owners: resource => record.owners(resource, new Map()),
  };
}

/** Waits while the only voter works through the requests. False if it did not come to lead, one that it could decide is still open, or its disk is behind. */
async function decideAlone(
  runtime: SpaceRuntime,
  bookings: BookingService,
  decisions: Decisions,
): Promise<boolean> {
  const { driver, platform, replica } = runtime;
  const { group } = replica;
  if (group === undefined) return false;
  const { voters, isChanging, isPaused } = group.view();
  if (voters.length !== 1 || voters[0]?.isSelf !== true || isChanging || isPaused) return true;
  if (!(await within(platform, blockedAfterMs, driver, () => group.view().decides))) return false;
  const hasWork = (): boolean => bookings.submitter?.hasWork(name => decisions.decisionOf(name)) === true;
  const advances = (ms: number, count = group.machine?.changedWishes.length): Promise<boolean> =>
    within(platform, ms, driver, () => group.machine?.changedWishes.length !== count);
  while ((await advances(followUpMs)) || (hasWork() && (await advances(blockedAfterMs)))) continue;
  if (hasWork()) return false;
  return group.hasStored(group.member?.status().lastIndex ?? 0) && runtime.replica.group === group;
}
