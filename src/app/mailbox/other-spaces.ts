/**
 * While a tab is open, it also syncs the device's other spaces with their mailboxes, in background "visits"
 * (GUEST19). Listing a space's mailbox and its guests' inboxes is cheap. Only if one has changed, or the
 * space was open since, is its replica opened, without links.
 */
import { fromHex, toHex, utf8 } from '../../base/bytes.ts';
import { inboxTokensOf, serveUnattended } from '../../guests/members/unattended.ts';
import { mailboxKeysOf } from '../../services/mailbox/keys.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Network } from '../../space/runtime/platform.ts';
import { RenewableMesh } from '../../space/runtime/renewable-mesh.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { MailboxService } from '../../space/services/mailbox.ts';
import { claimTabIndex, tabLockOf } from '../../space/runtime/tab-locks.ts';
import { readSpace } from '../../space/tab/tab-platform.ts';
import { within } from '../../space/until.ts';
import { requestOf } from '../../space/web/mailbox-http.ts';
import { webSystem } from '../../space/web/system.ts';
import { ProfileStore, type SpaceRecord } from '../../storage/indexeddb/profile-store.ts';
import { isEmpty } from '../../storage/store.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { load } from '../chunks.ts';
import { pageServers } from '../session/page-servers.ts';
import { markNews } from '../session/space-news.ts';
import { setVisitMark, visitMarkOf } from './visit-marks.ts';
import { openUnseen } from './unseen-space.ts';
import { HostClient } from '../../services/mailbox/host-client.ts';
import { run } from '../../space/mailbox/run.ts';
import type { Jobs } from '../../space/runtime/jobs.ts';
import { webLocks } from '../../space/tab/web-locks.ts';
import { holderOf, inOneTab } from '../../space/runtime/frozen-tabs.ts';
import { listAnswerable } from '../documents/answerable.ts';

/** A visit that is still changing keys after this long gives up, and the next tries again. */
const rekeyWithinMs = 10_000;
/** How long a visit waits for its disk, before it acknowledges what that has. */
const storedWithinMs = 2000;
/** Each key rotation leads to another mailbox. */
const rotationsFollowedMax = 3;

/** What a visit has dealt with. */
interface Seen {
  /** The ids of the parts of the mailbox and the inboxes. */
  readonly partIds: readonly string[];
  readonly inboxes: readonly Uint8Array[];
  /** Then a visit is due each day. */
  readonly hasWindow?: boolean;
}

/** By server. They remember the lists, so a poll transfers only what has changed. */
const clients = new Map<string, HostClient>();

const noNetwork = (): Network => ({
  mesh: new RenewableMesh(webSystem),
  canConnect: false,
  servers: { urls: [], random: webSystem.random, openSocket: url => new WebSocket(url) },
  enter: () => undefined,
  linkOf: fragment => fragment,
});

/** One tab of the device at a time. */
export async function visitOtherSpaces(jobs: Jobs, isWanted: () => boolean): Promise<void> {
  await inOneTab(webLocks, 'peerloom other spaces', async () => {
    const profiles = await ProfileStore.open();
    try {
      for (const space of await profiles.spaces())
        if (isWanted()) await jobs.attempt('visiting another space', () => visitIfDue(profiles, space));
    } finally {
      profiles.close();
    }
  });
}

async function visitIfDue(profiles: ProfileStore, record: SpaceRecord): Promise<void> {
  const { spaceId, openedMs } = record;
  const holder = await holderOf(webLocks, tabLockOf(spaceId, 0));
  if (holder === 'running') return;
  const markOf = ({ partIds, inboxes, hasWindow }: Seen): string =>
    [
      toHex(nobleCrypto.sha256(utf8(JSON.stringify([openedMs, partIds.toSorted()])))),
      ...inboxes.map(toHex),
      ...(hasWindow ? [new Date().toISOString().slice(0, 10)] : []),
    ].join(' ');
  const mark = visitMarkOf(spaceId);
  const inboxes =
    mark
      ?.match(/[0-9a-f]{64}/g)
      ?.slice(1)
      .map(fromHex) ?? [];
  const { token } = mailboxKeysOf(nobleCrypto, (await load.spaceAccess()).keysOf(record).storage);
  const partIds = await partIdsIn([token, ...inboxes]);
  const isSeen = [false, true].some(hasWindow => mark === markOf({ partIds, inboxes, hasWindow }));
  // Most spaces have no mailbox.
  if (isSeen || (mark === undefined && partIds.length === 0)) return;
  const tabClaim = await claimTabIndex(webLocks, spaceId);
  try {
    if (tabClaim === undefined) return;
    const stored = await readSpace(spaceId, 'resume');
    // If the browser has lost its copy, the user should see that on opening the space.
    if (isEmpty(stored)) return;
    const runtime = await openUnseen(
      { profiles, record: (await profiles.space(spaceId)) ?? record, tabClaim, stored },
      noNetwork,
    );
    const seen = await exchange(runtime).finally(() => runtime.close());
    if (seen !== undefined && runtime.replica.status().whole) setVisitMark(spaceId, markOf(seen));
  } finally {
    tabClaim?.release();
  }
}

const partIdsIn = async (tokens: readonly Uint8Array[]): Promise<string[]> =>
  (await Promise.all(tokens.map(partIdsOf))).flat();

async function partIdsOf(token: Uint8Array): Promise<string[]> {
  // Only a space that somebody opens keeps its mailbox from expiring.
  const listing = { type: 'fetch', token, isVisit: false, wantsBytes: false, known: [] } as const;
  for (const server of pageServers()) {
    const client = clients.get(server) ?? new HostClient(nobleCrypto);
    clients.set(server, client);
    const reply = await run(
      client.request(listing, sent => requestOf(server, sent, new AbortController().signal)),
    );
    if (reply.type === 'parts' && reply.parts.length > 0) return reply.parts.map(({ id }) => id);
  }
  return [];
}

/** Undefined if something is left to do. */
async function exchange(runtime: SpaceRuntime): Promise<Seen | undefined> {
  const { driver, locks } = runtime;
  await runtime.start();
  listAnswerable(runtime);
  let before = runtime.replica.delivered.length;
  const noteNews = (): void => {
    if (hasOthersEdits(runtime.replica, before)) markNews(runtime.spaceId, true);
  };
  runtime.use({ detach: noteNews, attach: () => (before = runtime.replica.delivered.length) });
  const mailbox = new MailboxService(runtime, { servers: pageServers(), isUnattended: true });
  try {
    for (let followed = 0; followed <= rotationsFollowedMax; followed++) {
      const { replica } = runtime;
      const { failure } = await mailbox.sync();
      noteNews();
      if (!(await within(webSystem, rekeyWithinMs, driver, () => !locks.state.isMoving))) break;
      if (replica !== runtime.replica) continue;
      if (failure === 'locked') return { partIds: mailbox.partIds, inboxes: [] };
      return failure === undefined ? await serve(runtime, mailbox).finally(noteNews) : undefined;
    }
    return undefined;
  } finally {
    mailbox.close();
  }
}

async function serve(runtime: SpaceRuntime, mailbox: MailboxService): Promise<Seen | undefined> {
  const inboxes = inboxTokensOf(runtime);
  // Listed first, so that an answer which arrives during the visit causes another.
  const answerIds = await partIdsIn(inboxes);
  const before = runtime.replica.delivered.length;
  const { hasNewAnswers, isDone, hasWindow } = await serveUnattended(runtime, mailbox);
  if (hasNewAnswers) markNews(runtime.spaceId, true);
  // A member's request may have come with the last fetch.
  if (!isDone || hasOthersEdits(runtime.replica, before)) return undefined;
  await within(webSystem, storedWithinMs, runtime.driver, () => runtime.replica.status().whole);
  await mailbox.acknowledge();
  return { partIds: [...mailbox.partIds, ...answerIds], inboxes, hasWindow };
}

function hasOthersEdits(replica: Replica, from: number): boolean {
  for (let logIndex = from; logIndex < replica.delivered.length; logIndex++) {
    const batch = replica.delivered.at(logIndex);
    if (batch?.body.type === 'operations' && replica.deviceOf(batch.replicaId) !== replica.deviceId)
      return true;
  }
  return false;
}
