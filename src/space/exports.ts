/** What `peerloom/space` exports both in browsers and in Node. */
export { serversOf } from './link.ts';
export type {
  Candidate,
  EditingLink,
  ErasureOutcome,
  LeftBehind,
  LockInForce,
  LockRefusal,
  Locks,
  LockState,
  NewLock,
  Offer,
  LockSigner,
} from './access/api.ts';
export type { FileLeftOut, Mailbox, MailboxFailure, MailboxStatus } from './mailbox/mailbox.ts';
export type { SpaceOptions } from './options.ts';
export { ReadOnly } from './read-only.ts';
export { OpenFailure } from './open-failure.ts';
export type { OpenFailureReason } from './open-failure.ts';
export { Space, type DeliveryOptions, type SyncOptions } from './space.ts';
export { CloseFailure, DeliveryFailure } from './runtime/failures.ts';
export { SpaceClosed } from './edits.ts';
export { TransactionTooLarge } from '../replica/documents/documents.ts';
export type * from './values/exports.ts';
export type { SpaceText } from './space-text.ts';
export type { Network, SpaceMember } from './network.ts';
export type { InspectedLack, InspectedLink, InspectedPeer, Inspection } from './inspection.ts';
export type { SpaceStatus } from './status.ts';
export * from './files/exports.ts';
export * from './store/exports.ts';
export type { Presence, Present, Present as PeerPresence } from './presence.ts';
export type { DeviceId, DocumentId, ReplicaId } from '../base/ids.ts';
export type { PeerState } from '../replica/status.ts';
export type { Profile } from '../replica/peers/profile.ts';
export type { Messages } from './transient/messages.ts';
export type { StoredSpaceLink } from './directory.ts';
