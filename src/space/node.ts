/**
 * The library `peerloom/space` in Node: the same as in a browser, with a folder as its disk. Begin
 * with docs/library.md.
 */
import { endNodeWebRtc } from '../net/node-webrtc/node-platform.ts';
import { PeerNetwork } from '../replica/peers/peer-network.ts';
import { StoreBusy } from './process/level-store.ts';
import { FounderMark } from './process/founder-mark.ts';
import { NodeMember, nodeRandom, onlySlot, openNodeParts } from './process/node-member.ts';
import { invitationOf } from './link.ts';
import { checkOptions } from './options.ts';
import { SpaceMailbox } from './mailbox/space-mailbox.ts';
import { mailboxNotesIn } from './process/mailbox-notes.ts';
import { OpenFailure } from './open-failure.ts';
import { Space, type Member, type MemberEvents } from './space.ts';

export { serversOf } from './link.ts';
export type {
  Candidate,
  GoodLink,
  LockInForce,
  LockRefusal,
  Locks,
  LockState,
  NewLock,
  Offer,
  Signed,
} from './locks/locks.ts';
export type { Mailbox, MailboxFailure, MailboxStatus } from './mailbox/mailbox.ts';
export { ReadOnly } from './read-only.ts';
export { OpenFailure } from './open-failure.ts';
export type { OpenFailureReason } from './open-failure.ts';
export { Space };
export { SpaceClosed } from './edits.ts';
export { TransactionTooLarge } from '../replica/documents/documents.ts';
export * from './values/exports.ts';
export type { SpaceText } from './space-text.ts';
export type { SpaceStatus } from './status.ts';
export * from './files/exports.ts';
export * from './store/exports.ts';
export type { Presence, Present } from './presence.ts';

export interface OpenOptions {
  /**
   * Holds the device's key and its copies of spaces; created if missing. Only one process at a time
   * can have a space open in it.
   */
  readonly folder: string;
  /**
   * The space's link, as `space.link` or the app's Share gives it. Without one, a new space begins.
   */
  readonly link?: string;
  /**
   * Addresses of signaling servers, such as `wss://loom.example.org/signal`. Without any, nobody is
   * met.
   */
  readonly signaling?: readonly string[];
  /** The address of your own app, at which `space.link` then points. */
  readonly appUrl?: string;
  /** Joins the space's Raft group, so that `space.store` can be used. */
  readonly store?: boolean;
  /** Uses a mailbox on one of those servers, and switches it on unless a member has switched it off. */
  readonly mailbox?: boolean;
  /** Aborts the opening; `close` ends the space. */
  readonly signal?: AbortSignal;
}

/** Rejects with `OpenFailure`, or with the signal's reason. */
export async function openSpace({
  folder,
  link,
  signaling = [],
  appUrl,
  store,
  mailbox,
  signal,
}: OpenOptions): Promise<Space> {
  signal?.throwIfAborted();
  checkOptions({ link, signaling, appUrl });
  const { secret, locked } = link === undefined ? {} : invitationOf(link);
  const place = { secret, locked, signalingUrls: signaling, dataDir: folder };
  return Space.open(events => openMember(place, events, signal, mailbox === true), {
    hasStore: store === true,
    signaling,
    appUrl,
  });
}

/** How many spaces are open in this process. */
let open = 0;

async function openMember(
  place: Parameters<typeof openNodeParts>[0],
  events: MemberEvents,
  signal: AbortSignal | undefined,
  hasMailbox: boolean,
): Promise<Member> {
  const catchUp = (): Promise<void> | undefined => mailbox?.catchUp();
  const parts = await openNodeParts(place, {}, { ...events, catchUp }).catch((cause: unknown) => {
    throw new OpenFailure(cause instanceof StoreBusy ? 'busy' : 'disk', cause);
  });
  const member = new NodeMember(parts);
  const { driver, keys, locks, stored, isCopy, isOriginal } = parts;
  const mark = new FounderMark(place.dataDir, keys.spaceId);
  if (isCopy) mark.clear();
  if (place.secret === undefined)
    await mark.set().catch(async (cause: unknown) => {
      await member.close();
      throw new OpenFailure('disk', cause);
    });
  if (signal?.aborted === true) {
    await member.close();
    throw signal.reason;
  }
  open++;
  driver.meet(PeerNetwork);
  driver.setProtected(true);
  const ticking = setInterval(() => events.tick(), tickEveryMs);
  const mailbox = hasMailbox
    ? new SpaceMailbox({
        driver,
        keys: () => keys,
        ...parts.signer,
        servers: place.signalingUrls,
        notes: mailboxNotesIn(place.dataDir, keys.spaceId),
        locks: () => Promise.resolve(locks),
      })
    : undefined;
  return {
    driver,
    mailbox,
    spaceId: keys.spaceId,
    locks,
    files: parts.files,
    group: {
      place: {
        stored: { agreement: stored.agreement, damaged: stored.damaged },
        seat: onlySlot,
        isFounder: mark.isSet,
        isOriginal,
        random: nodeRandom,
      },
      traits: () => traits,
      founded: () => mark.clear(),
    },
    begin: () => member.setOnline(true),
    close: async () => {
      clearInterval(ticking);
      await member.close();
      // Lets the process end by itself.
      if (--open === 0) await endNodeWebRtc();
    },
  };
}
const tickEveryMs = 250;
const traits = { isAlwaysOn: false, isVisible: true, isPersisted: true, isInstalled: false, isMobile: false };
