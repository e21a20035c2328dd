/**
 * Opens a space in this tab: the replica, the links, and the session that the screens see.
 * Everything is put together here and nowhere else.
 */
import { catalogueIdOf, firstPageIdOf } from '../../base/ids.ts';
import type { SpaceKeys } from '../../base/space-keys.ts';
import { signEd25519, verifyEd25519 } from '../../net/webrtc/ed25519.ts';
import type { LinkIdentity } from '../../net/webrtc/proven-link.ts';
import { sayingFirst } from '../../net/webrtc/saying-first.ts';
import { beginNewLog } from '../../storage/indexeddb/new-log.ts';
import { browserRandom } from '../../space/tab/browser-random.ts';
import { isEmpty, openOwnReplica } from '../../space/tab/own-replica.ts';
import { tabGroupPlace } from '../../space/tab/group-place.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { load } from '../chunks.ts';
import { afterFrame } from '../../ui/after-frame.ts';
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
const reachedWithinMs = 700;
/** Once somebody is reached or the mailbox is asked, the page waits this long for the first words: there may be none. */
const wordsWithinMs = 200;
/** How often a tab that is about to reload checks whether everything is kept. */
const keptEveryMs = 100;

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
  const { held, locks, spaceKeys, isGuest, meeting, slot, store, meetings } = gathered;
  const { keys, device, profile, profiles, place, named, isFounder } = gathered;
  // Another tab has followed a lock since this one chose its keys, or the copy aside had no keyring.
  if (held.keyring?.key !== undefined && locks?.keysOf(held).topic !== spaceKeys.topic) {
    history.replaceState(
      null,
      '',
      documentHref(held.spaceId, place?.lastDocument ?? firstPageIdOf(nobleCrypto, held.spaceId)),
    );
    location.reload();
    await new Promise(() => undefined);
  }
  const { documentEngine } = await load.documentEngine();
  const stored =
    carriedKeys(held.spaceId).length === 0
      ? gathered.stored
      : await (await load.carriedChanges()).storeCarried(gathered, device.deviceKey);
  await turn(isGuest);
  const config = {
    slot: slot.number,
    device,
    documents: documentEngine,
    session: meeting.session,
    traced: true,
  };
  const { replica, wasCleared, uncleanStop } = await openOwnReplica(
    { ...config, keys: spaceKeys, gate: locks?.gateOf(held, device.deviceKey) },
    { stored, store, profiles, wasShown: place !== undefined, losses: gathered.losses, isFounder },
  );
  // After the page's own first reads and writes.
  if (uncleanStop && !isEmpty(stored)) afterFrame(() => void beginNewLog().catch(() => undefined));
  await turn(isGuest);
  const sign = (message: Uint8Array) => signEd25519(keys.signing.privateKey, message);
  meeting.courier.open(spaceKeys.spaceId, keys.signing.privateKey);
  const reached = isGuest && isEmpty(stored) ? meeting.reached(reachedWithinMs) : undefined;
  const identityOf = ({ spaceId, topic, authentication }: SpaceKeys): LinkIdentity => ({
    crypto: nobleCrypto,
    spaceId,
    topic,
    authentication,
    ...device,
    slot: slot.number,
    incarnation: replica.incarnation,
    sign: message => session.lazyLocks.settled().then(() => sign(message)),
    verify: verifyEd25519,
  });
  const session: LocalSession = new LocalSession(replica, meeting.mesh, meeting.courier, profile, {
    replicaConfig: config,
    locksChunk: locks,
    locksHost: {
      held,
      device,
      unsealingKey: keys.sealing.privateKey,
      keep: async change =>
        (await profiles.keepKeyring(held.spaceId, ({ keyring }) => change(keyring))).keyring,
      read: () => profiles.keyring(held.spaceId),
      servers: {
        urls: pageServers(named),
        random: browserRandom,
        openSocket: (url, first) => sayingFirst(new WebSocket(url), first),
      },
      linkOf: fragment => linkOf(fragment, named),
      reopen: () =>
        void load
          .reconnect()
          .then(({ reconnect }) => reconnect({ session, meeting, profiles, config, identityOf }))
          .catch((error: unknown) => {
            console.warn('The space could not be reopened in place:', error);
            reopen(session);
          }),
    },
    spaceId: spaceKeys.spaceId,
    firstPage: firstPageIdOf(nobleCrypto, spaceKeys.spaceId),
    catalogue: catalogueIdOf(nobleCrypto, spaceKeys.spaceId),
    lastDocument: place?.lastDocument,
    recent: place?.recent ?? [],
    shelf: shelfOf(profiles, spaceKeys.spaceId, device.deviceKey),
    keepPlace: now => void profiles.keepPlace(spaceKeys.spaceId, now),
    meetings,
    keys: spaceKeys,
    wasCleared,
    // The device that makes a space founds its group, and has rows of the group from then on.
    isInvited: !isFounder && !wasCleared && stored.agreement.length + stored.damaged.length === 0,
    isEmpty: isEmpty(stored),
    company: meet => meeting.company(meet),
    hurry: () => meeting.begin(),
    group: tabGroupPlace(spaceKeys.spaceId, { stored, seat: slot.number, isFounder }, () =>
      session.lazyLocks.settled(),
    ),
    founded: () => void profiles.founded(spaceKeys.spaceId),
    deviceKey: device.deviceKey,
    sign,
    isNewProfile: gathered.isNewProfile,
    keepProfile: changed => void profiles.setProfile(changed).catch(console.warn),
    slot: slot.number,
    release: () => {
      slot.release();
    },
  });
  reloadIfDisconnected(session, slot.number);
  meeting.hearNotes((from, text) => session.lazyLocks.tell(loaded => loaded.noteCame(from, text)));
  const changed = new Promise<void>(resolve => {
    const unsubscribe = session.subscribeDocuments(() => {
      unsubscribe();
      resolve();
    });
  });
  meeting.opened({ session, changed, named, isFounder });
  meeting.tick = () => {
    session.tick();
  };
  meeting.introduce(identityOf(spaceKeys));
  meeting.mesh.subscribe(event => {
    // A copy of this profile works under this tab's name. After a reload this tab has another.
    if (event.type === 'copy' && event.isThere)
      void profiles.countCopy(spaceKeys.spaceId).then(() => reopen(session));
  });
  // A guest who meets nobody looks into the mailbox at once; all others after the page is shown.
  if ((await reached) === false) void session.loadMailbox();
  if (reached) await firstWords(session);
  await session.settled();
  return session;
}

/** Reloads as soon as everything that was typed is stored. */
export function reopen(session: LocalSession): void {
  if (session.status().keeping.type === 'kept') location.reload();
  else setTimeout(reopen, keptEveryMs, session);
}

/**
 * Resolves when something of the space is here. Whatever it is, it is one message away once a link
 * is up.
 */
function firstWords(session: LocalSession): Promise<void> {
  return new Promise(resolve => {
    const done = (): void => {
      clearTimeout(timer);
      unsubscribe();
      resolve();
    };
    const timer = setTimeout(done, wordsWithinMs);
    const unsubscribe = session.subscribeDocuments(done);
  });
}
