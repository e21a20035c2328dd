/** Opens a space in this tab: its runtime on the tab's platform, and the session that the screens see. */
import { firstPageIdOf } from '../../base/ids.ts';
import { sayingFirst } from '../../net/webrtc/saying-first.ts';
import { ignoreExpected } from '../../space/runtime/failures.ts';
import type { Network, LazyAdapters } from '../../space/runtime/platform.ts';
import { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { openTabPlatform, wasCleared } from '../../space/tab/tab-platform.ts';
import { until, within } from '../../space/until.ts';
import { webSystem } from '../../space/web/system.ts';
import { isEmpty } from '../../storage/store.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { keysFirst, letIn } from '../../ui/keys-first.ts';
import { adapters, load, postponeExtras } from '../chunks.ts';
import { askWhileUnsaved } from './before-unload.ts';
import { carriedKeys, reloadIfDisconnected } from './disconnected.ts';
import type { Gathered } from './gather.ts';
import { LocalSession } from './local-session.ts';
import { documentHref } from '../session/route.ts';
import { linkOf, pageServers } from '../session/page-servers.ts';
import { shelfOf } from './shelf.ts';

/**
 * A guest has nothing to see before somebody is reached. To draw the page takes the thread longer
 * than all the messages that bring up a link, and each of them would wait for it. So for this long
 * the page waits for them instead.
 */
const drawnWithinMs = 700;
/** The rest of the app would share the line with a guest's first link, so it waits this long for that. */
const reachedWithinMs = 2500;
/** … and this long for the first exchange on it. */
const syncedWithinMs = 600;
/** If nobody is there, the page waits this long for the mailbox's words: there may be none. */
const wordsWithinMs = 200;
/** After a reload people should see what they saw before. It arrives with the first links, or not soon. */
const seenWithinMs = 1500;
/** Verifying takes a whole processor, which a guest's page needs first to draw itself. */
const verifiedAfterMs = 400;

/**
 * Meanwhile a guest's connection is being made, and the browser reports each of its steps between
 * two turns of the page. A hidden page gets one turn a second at most, and does without.
 */
async function turn(isGuest: boolean): Promise<void> {
  if (isGuest && !document.hidden) await new Promise(resolve => setTimeout(resolve));
}

/**
 * Nobody is to wait for somebody who never comes: if a space cannot be opened, this tab leaves the
 * others.
 */
export async function openSpace(gathered: Gathered): Promise<LocalSession> {
  try {
    return await open(gathered);
  } catch (error) {
    gathered.meeting.close();
    throw error;
  }
}

async function open(gathered: Gathered): Promise<LocalSession> {
  const { record, locks, spaceKeys, isGuest, meeting, device, profiles } = gathered;
  const { spaceId, place, named = [], founds: isFounder = false } = record;
  const firstShown = place?.lastDocument ?? firstPageIdOf(nobleCrypto, spaceId);
  // Another tab has followed a lock since this one chose its keys, or the copy aside had no keyring.
  if (record.keyring?.key !== undefined && locks?.keysOf(record).topic !== spaceKeys.topic) {
    history.replaceState(null, '', documentHref(spaceId, firstShown));
    location.reload();
    await new Promise(() => undefined);
  }
  const stored =
    carriedKeys(spaceId).length === 0
      ? gathered.stored
      : await (await load.carriedChanges()).storeCarried(gathered, device.deviceKey);
  gathered.store.close();
  const storage = { ...gathered, stored };
  const runtime = await openRuntime(storage);
  await turn(isGuest);
  const session = new LocalSession(runtime, {
    mesh: meeting.mesh,
    connectNow: () => meeting.connectNow(),
    place,
    storePlace: now => void profiles.keepPlace(spaceId, now).catch(ignoreExpected),
    shelf: shelfOf(profiles, spaceId, device.deviceKey),
    meetings: gathered.meetings,
    isNewProfile: gathered.isNewProfile,
    storeProfile: profile => void profiles.setProfile(profile).catch(console.warn),
    isEmpty: isEmpty(stored),
    wasCleared: wasCleared(storage),
    // The device that makes a space founds its group, and has rows of the group from then on.
    isInvited: !isFounder && !wasCleared(storage) && stored.agreement.length + stored.damaged.length === 0,
  });
  runtime.use({
    mustReopen: cause => {
      if (cause !== undefined) console.warn('The space could not be reopened in place:', cause);
      reopen(session);
    },
  });
  askWhileUnsaved(session);
  reloadIfDisconnected(session, gathered.slot.number);
  meeting.opened({ session, changed: nextChange(session), named, isFounder });
  meeting.mesh.subscribe(event => {
    // A copy of this profile works under this tab's name. After a reload this tab has another.
    if (event.type === 'copy' && event.isThere)
      void profiles.countCopy(spaceId).then(() => reopen(session), ignoreExpected);
  });
  const reached = isGuest && isEmpty(stored) ? meeting.reached(reachedWithinMs) : undefined;
  const started = session.start();
  // If it does not come, the page says that something is missing.
  const seen = within(webSystem, seenWithinMs, runtime.driver, () => session.missing() === 0);
  if (reached !== undefined) {
    meeting.connectNow();
    await welcome(session, reached);
  }
  await Promise.all([started, seen]);
  // The page is reloading, and keys that are pressed meanwhile would go nowhere.
  if (runtime.mustReopen && session.status().keeping.type === 'kept') await new Promise(() => undefined);
  return session;
}

async function openRuntime(gathered: Gathered): Promise<SpaceRuntime> {
  const { meeting, profile, isGuest } = gathered;
  const { named = [] } = gathered.record;
  const { mesh, session, courier } = meeting;
  const network: Network = {
    mesh,
    session,
    canMeet: true,
    servers: {
      urls: pageServers(named),
      random: webSystem.random,
      openSocket: (url, first) => sayingFirst(new WebSocket(url), first),
    },
    linkOf: fragment => linkOf(fragment, named),
    enter: room => meeting.enter(room),
  };
  const { documentEngine } = await load.documentEngine();
  await turn(isGuest);
  const verifier: LazyAdapters['verifier'] = async setup => {
    await delay(verifiedAfterMs);
    return (await import('./verifier.ts')).verifierInWorker(setup);
  };
  const mailbox: LazyAdapters['mailbox'] = async spaceId => {
    const adapter = await adapters.mailbox(spaceId);
    return {
      ...adapter,
      request: async (server, request, signal) =>
        (await gathered.earlyMailbox?.answer(server, request)) ?? adapter.request(server, request, signal),
    };
  };
  const parts = {
    courier,
    network,
    load: { ...adapters, verifier, mailbox },
    turns: { soon: keysFirst, now: letIn },
  };
  return SpaceRuntime.open(await openTabPlatform(gathered, parts), {
    profile,
    replica: { documents: documentEngine, traced: true },
    prefersSnapshot: true,
    startsFromCheckpoint: true,
    retriesLocks: true,
    // Otherwise the page reloads: a reader has other screens, and a new name needs a new session.
    reopensInPlace: reason => reason === 'key-changed',
    accepts: (next, previous) => next.isReader === previous.isReader && next.replicaId === previous.replicaId,
  });
}

/** Reloads as soon as everything that was typed is stored. */
export function reopen(session: LocalSession): void {
  void until(session.driver, () => session.status().keeping.type === 'kept').then(isStored => {
    if (isStored) location.reload();
  });
}

/**
 * A new guest takes the first text from the mailbox or from a peer, whichever is faster. Resolves when
 * the page should be drawn.
 */
async function welcome(session: LocalSession, reached: Promise<boolean>): Promise<void> {
  const changed = nextChange(session);
  void session.loadMailbox();
  const isInSync = (): boolean =>
    [...session.replica.links].some(({ resyncing, clock }) => !resyncing && clock.ahead + clock.behind === 0);
  const arrived = reached.then(async isLinked => {
    if (isLinked) await within(webSystem, syncedWithinMs, session.driver, isInSync);
    else await Promise.race([changed, delay(wordsWithinMs)]);
  });
  postponeExtras(arrived);
  await Promise.race([changed, arrived, delay(drawnWithinMs)]);
}

const delay = (ms: number): Promise<void> => new Promise(resolve => setTimeout(resolve, ms));

function nextChange(session: LocalSession): Promise<void> {
  return new Promise(resolve => {
    const unsubscribe = session.subscribeDocuments(() => {
      unsubscribe();
      resolve();
    });
  });
}
