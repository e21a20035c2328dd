/**
 * The library `peerloom/space` in Node: the same as in a browser, with a folder as its disk. Begin
 * with docs/library.md.
 */
import { invitationOf } from './link.ts';
import { openNodeMember } from './node-member.ts';
import { checkOptions } from './options.ts';
import { Space } from './space.ts';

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
export type * from './values/exports.ts';
export type { SpaceText } from './space-text.ts';
export type { Network, SpaceMember } from './network.ts';
export type { SpaceStatus } from './status.ts';
export * from './files/exports.ts';
export * from './store/exports.ts';
export type { Presence, Present } from './presence.ts';
export type { Messages } from './transient/messages.ts';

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
  return Space.open(events => openNodeMember(place, events, signal, mailbox === true), {
    hasStore: store === true,
    signaling,
    appUrl,
  });
}
