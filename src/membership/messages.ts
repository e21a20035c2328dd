/**
 * The messages of gossip membership. docs/protocols/membership.md has the table and the bytes.
 *
 * Every message except `share` may carry rumours after its own fields, so news needs no frame of its own.
 */
import type { ReplicaId } from '../base/ids.ts';
import type { MemberRecord } from './record.ts';

export type Rumour =
  /** A member's own record. `bytes`: the whole signed record, a view into the message. */
  | {
      readonly type: 'record';
      readonly replicaId: ReplicaId;
      readonly incarnation: number;
      /** False in a farewell. */
      readonly present: boolean;
      readonly bytes: Uint8Array;
    }
  /** `accuser` receives nothing from the member. */
  | {
      readonly type: 'suspect';
      readonly replicaId: ReplicaId;
      readonly incarnation: number;
      readonly accuser: ReplicaId;
    }
  /** The member did not answer in time. It died `ageS` seconds ago. */
  | {
      readonly type: 'dead';
      readonly replicaId: ReplicaId;
      readonly incarnation: number;
      readonly ageS: number;
    };

export type GossipMessage =
  /**
   * Sent once per second and link. `stateHash`: 8 bytes over what the replica holds, as sync defines it.
   * `tableHash`: over the members that the sender believes to be there. `echo`: the last sequence number
   * received from the receiver plus one, or 0 for none, and how long ago it came. So each side knows how far
   * away the other is.
   */
  | {
      readonly type: 'heartbeat';
      readonly sequence: number;
      readonly stateHash: Uint8Array;
      readonly tableHash: number;
      readonly echo: number;
      readonly heldMs: number;
    }
  | { readonly type: 'probe'; readonly nonce: number }
  /**
   * Please probe `target` for me. `hops`: how often the request may be passed on, to a member that
   * has a link with the target.
   */
  | {
      readonly type: 'probe-request';
      readonly nonce: number;
      readonly target: ReplicaId;
      readonly hops: number;
    }
  /** `heard`: the answer came. If false: I got your request, but no answer. */
  | { readonly type: 'ack'; readonly nonce: number; readonly heard: boolean }
  | { readonly type: 'gossip' }
  /**
   * Sums over parts of the sender's table. The parts go by the first bits of the ids, and their
   * number is a power of two.
   */
  | { readonly type: 'compare'; readonly sums: readonly number[] }
  /**
   * Everything that the sender knows about members in the parts that differed. There are `parts`
   * parts, and `of` has the numbers of these.
   */
  | { readonly type: 'share'; readonly parts: number; readonly of: readonly number[] }
  /** The sender wants to be a neighbour, accepts one, refuses one, or drops one. `urgent`: it has too few. */
  | { readonly type: 'neighbour'; readonly request: NeighbourRequest };

export const neighbourRequests = ['ask', 'ask-urgently', 'accept', 'refuse', 'part'] as const;
export type NeighbourRequest = (typeof neighbourRequests)[number];

export interface Gossip {
  readonly message: GossipMessage;
  readonly rumours: readonly Rumour[];
}

export function recordRumour({
  record,
  bytes,
}: {
  readonly record: MemberRecord;
  readonly bytes: Uint8Array;
}): Rumour {
  const { replicaId, incarnation, present } = record;
  return { type: 'record', replicaId, incarnation, present, bytes };
}
