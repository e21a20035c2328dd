/**
 * The library `peerloom/space` in a browser; begin with docs/library.md. Code in this repository
 * imports the defining modules.
 */
import { invitationOf } from './link.ts';
import { checkOptions } from './options.ts';
import { Space } from './space.ts';
import { openTabMember } from './tab/open-member.ts';

export { serversOf } from './link.ts';
export type {
  Candidate,
  GoodLink,
  LeftBehind,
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
  link,
  signaling = [],
  appUrl,
  store,
  mailbox,
  signal,
}: OpenOptions = {}): Promise<Space> {
  signal?.throwIfAborted();
  checkOptions({ link, signaling, appUrl });
  const invitation = link === undefined ? undefined : invitationOf(link);
  return Space.open(events => openTabMember({ invitation, signaling, mailbox, signal }, events), {
    hasStore: store === true,
    signaling,
    appUrl,
  });
}
