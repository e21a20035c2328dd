/**
 * Zab's messages. Zab is written for links that keep the order and lose nothing but their end, so most of
 * them go through a channel (`channel.ts`); the others elect a leader, and open or close a channel.
 */
import type { Entry, Snapshot } from './history.ts';
import type { MemberId } from '../member.ts';
import type { Standing, Zxid } from './zxid.ts';

/** Between a leader and one follower, in the order of ZooKeeper's phases and under its names. */
export type ZabMessage =
  // Discovery
  | { readonly type: 'follower-info'; readonly acceptedEpoch: number }
  | { readonly type: 'leader-info'; readonly epoch: number }
  /** `isNew`: it had not accepted this epoch before. */
  | ({ readonly type: 'ack-epoch'; readonly epoch: number; readonly isNew: boolean } & Standing)
  // Synchronisation
  /** The log up to its end, or up to `zxid` (`trunc`), is the leader's. */
  | { readonly type: 'diff' | 'trunc'; readonly zxid: Zxid }
  /** All up to this epoch's beginning has been sent. */
  | { readonly type: 'new-leader' | 'ack-new-leader' | 'up-to-date'; readonly epoch: number }
  // Broadcast
  | { readonly type: 'proposal'; readonly entry: Entry }
  /** All up to this one is on disk (`ack`), or committed. */
  | { readonly type: 'ack' | 'commit'; readonly zxid: Zxid };

/** Passed on to the leader, and what it answers. */
export type Request =
  | { readonly type: 'request'; readonly data: Uint8Array }
  | { readonly type: 'read'; readonly context: Uint8Array }
  | { readonly type: 'readable'; readonly context: Uint8Array; readonly index: number };
export type ChannelMessage = ZabMessage | Request;

/** A piece of a channel. */
export interface Frame {
  readonly type: 'frame';
  readonly channel: number;
  /** Rises by one; 0 for one that has nothing in it. */
  readonly number: number;
  /** Acknowledges all frames up to this number. */
  readonly got: number;
  /** The leader's last round of heartbeats or, from a follower, the last one that it received. */
  readonly round: number;
  readonly messages: readonly ChannelMessage[];
}
/**
 * An election message, from a server that is looking for a leader: its epoch and last zxid, and whom it would
 * follow.
 */
export interface Look extends Standing {
  readonly type: 'look';
  /** Whether it wants an answer. False in an answer. */
  readonly asks: boolean;
  readonly choice: MemberId;
  /** The sender is a candidate: it is a member, and in contact with a majority. */
  readonly stands: boolean;
  /** The last entry that it knows to be committed. */
  readonly committed: Zxid;
}
export type Datagram =
  | Look
  /** `welcome`: the sender leads, and offers this channel. `leave`: the channel is closed. */
  | { readonly type: 'welcome' | 'leave'; readonly channel: number }
  | Frame
  /** For a follower whose log ends before the leader's begins. It is sent in pieces. */
  | { readonly type: 'install-snapshot'; readonly snapshot: Snapshot };
