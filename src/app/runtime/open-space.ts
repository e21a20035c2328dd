/** Opens a space in this tab: its runtime on the tab's platform, and the session that the screens see. */
import { firstPageIdOf } from '../../base/ids.ts';
import { sendingFirst } from '../../net/webrtc/send-first.ts';
import { ignoreExpected } from '../../space/runtime/failures.ts';
import type { Network, LazyAdapters } from '../../space/runtime/platform.ts';
import { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { openTabPlatform, wasCleared } from '../../space/tab/tab-platform.ts';
import { until, within } from '../../space/until.ts';
import { webSystem } from '../../space/web/system.ts';
import { isEmpty } from '../../storage/store.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { keysFirst, letIn, typingPause } from '../../ui/keys-first.ts';
import { adapters, load, postponeExtras } from '../chunks.ts';
import { askWhileUnsaved } from './before-unload.ts';
import { carriedKeys, reloadIfDisconnected } from './disconnected.ts';
import { awaitFirstText, nextChange } from './first-text.ts';
import type { Gathered } from './gather.ts';
import { LocalSession } from './local-session.ts';
import { documentHref } from '../session/route.ts';
import { linkOf, pageServers } from '../session/page-servers.ts';
import { nobodyAfterMs } from '../sharing/joiner-timeouts.ts';
import { spaceListOf } from './space-list.ts';
import { isSwitchedOff } from './network-switch.ts';

/** After a reload people should see what they saw before. It arrives with the first links, or not soon. */
const seenWithinMs = 1500;
/** Verifying takes a whole processor, which a joiner's page needs first to draw itself. */
const verifiedAfterMs = 400;
/** It also reads whole packs on the page's thread, so it begins in a pause of the typing, if one comes. */
const verifiedInPauseMs = 1000;
const verifiedWithinMs = 10_000;

/**
 * Yields to the event loop. A joiner is connecting meanwhile, and the browser reports each step of that
 * between two tasks. A hidden page runs at most one timer a second, so it does not yield.
 */
async function turn(isJoiner: boolean): Promise<void> {
  if (isJoiner && !document.hidden) await new Promise(resolve => setTimeout(resolve));
}

/** If a space cannot be opened, this tab leaves the room, so that peers do not wait for it. */
export async function openSpace(gathered: Gathered): Promise<LocalSession> {
  try {
    return await open(gathered);
  } catch (error) {
    gathered.tabNetwork.close();
    throw error;
  }
}

async function open(gathered: Gathered): Promise<LocalSession> {
  const { record, locks, spaceKeys, isJoiner, tabNetwork, device, profiles } = gathered;
  const { spaceId, place, named = [], founds: isFounder = false } = record;
  const firstShown = place?.lastDocument ?? firstPageIdOf(nobleCrypto, spaceId);
  // Another tab has followed a key rotation since this one chose its keys, or the space list's copy had no
  // keyring.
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
  await turn(isJoiner);
  const session = new LocalSession(runtime, {
    mesh: tabNetwork.mesh,
    connectNow: () => tabNetwork.connectNow(),
    position: place,
    storePosition: now => void profiles.storePosition(spaceId, now).catch(ignoreExpected),
    spaceList: spaceListOf(profiles, spaceId, device.deviceKey),
    meetings: gathered.meetings,
    isNewProfile: gathered.isNewProfile,
    storeProfile: profile => void profiles.setProfile(profile).catch(console.warn),
    isEmpty: isEmpty(stored),
    wasCleared: wasCleared(storage),
    // The device that creates a space founds its Raft group, and has that group's rows from then on.
    isInvited: !isFounder && !wasCleared(storage) && stored.agreement.length + stored.damaged.length === 0,
  });
  runtime.use({
    mustReopen: cause => {
      if (cause !== undefined) console.warn('The space could not be reopened in place:', cause);
      reopen(session);
    },
  });
  askWhileUnsaved(session);
  reloadIfDisconnected(session, gathered.tabClaim.number);
  tabNetwork.opened({ session, changed: nextChange(session), named, isFounder });
  tabNetwork.mesh.subscribe(event => {
    // A copy of this profile works under this tab's name. After a reload this tab has another.
    if (event.type === 'copy' && event.isThere)
      void profiles.countCopy(spaceId).then(() => reopen(session), ignoreExpected);
  });
  const reached =
    isJoiner && isEmpty(stored) && !isSwitchedOff(spaceId) ? tabNetwork.reached(nobodyAfterMs) : undefined;
  const started = session.start();
  // If it does not come, the page says that something is missing.
  const seen = within(webSystem, seenWithinMs, runtime.driver, () => session.missing() === 0);
  if (reached !== undefined) {
    tabNetwork.connectNow();
    const { drawable, settled } = awaitFirstText(session, reached);
    postponeExtras(settled);
    await drawable;
  }
  await Promise.all([started, seen]);
  // The page is reloading, and keys that are pressed meanwhile would go nowhere.
  if (runtime.mustReopen && session.status().keeping.type === 'kept') await new Promise(() => undefined);
  return session;
}

async function openRuntime(gathered: Gathered): Promise<SpaceRuntime> {
  const { tabNetwork, profile, isJoiner } = gathered;
  const { named = [] } = gathered.record;
  const { mesh, session, commitWorker } = tabNetwork;
  const network: Network = {
    mesh,
    session,
    canConnect: true,
    hasLocalLinks: true,
    servers: {
      urls: pageServers(named),
      random: webSystem.random,
      openSocket: (url, first) => sendingFirst(new WebSocket(url), first),
    },
    linkOf: fragment => linkOf(fragment, named),
    enter: room => tabNetwork.enter(room),
  };
  const { documentEngine } = await load.documentEngine();
  await turn(isJoiner);
  const verifier: LazyAdapters['verifier'] = async setup => {
    // The page reports an editor that fails to load, and the history must be verified all the same.
    await load.editor().catch(() => undefined);
    await delay(verifiedAfterMs);
    await typingPause(verifiedInPauseMs, verifiedWithinMs);
    return (await import('./verifier.ts')).verifierInWorker(setup);
  };
  const mailbox: LazyAdapters['mailbox'] = async spaceId => {
    const adapter = await adapters.mailbox(spaceId);
    return {
      ...adapter,
      request: async (server, request, signal, silenceMs) =>
        (await gathered.earlyMailbox?.answer(server, request)) ??
        adapter.request(server, request, signal, silenceMs),
    };
  };
  const parts = {
    commitWorker,
    network,
    load: { ...adapters, verifier, mailbox },
    turns: { soon: keysFirst, now: letIn },
  };
  return SpaceRuntime.open(await openTabPlatform(gathered, parts), {
    profile,
    replica: { documents: documentEngine, traced: true },
    startsFromCheckpoint: true,
    retriesAccess: true,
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

const delay = (ms: number): Promise<void> => new Promise(resolve => setTimeout(resolve, ms));
