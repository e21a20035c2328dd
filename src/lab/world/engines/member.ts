/**
 * The interface of what runs on a device of a consensus group, whatever the engine: a member that takes
 * requests, and its visible state. An engine provides a `LabEngine`, and describes everything in its own
 * terms.
 */
import type { Random } from '../../../base/ports.ts';
import type { MemberId } from '../../../consensus/member.ts';
import type { Knot, Knowledge, MessageKind } from '../../../recording/recording.ts';

/** A client's request. Booking a place writes a name into an empty key. */
export interface Ask {
  readonly type: 'take' | 'leave';
  readonly place: string;
  readonly who: string;
}
export type MemberReply =
  /** Who has the place now, if anybody does. */
  | { readonly ok: true; readonly owner: string | undefined }
  /** The outcome is unknown: it may have been done, or may yet be. */
  | { readonly ok: false };

/** The description of one message. */
export interface MessageDescription {
  readonly kind: MessageKind;
  readonly words: string;
  /** The decoded message, whose fields are shown when it is opened. */
  readonly content?: unknown;
  /** The sender campaigns to lead, or to decide by itself: an event on its row of the diagram. */
  readonly stands?: Mark;
}
/** An event for the device's row of the diagram. `label`: the short text beside it. */
export type Mark = Pick<Knot, 'kind' | 'words' | 'label'> & { readonly whom?: MemberId };

/** What a member knows. Members are named by their numbers here. */
export interface MemberState extends Pick<
  Knowledge,
  'role' | 'term' | 'firstIndex' | 'entries' | 'committed' | 'owners'
> {
  /** It could serve a request, as far as it knows. */
  readonly isReady: boolean;
  readonly leader: MemberId;
  readonly voters: readonly MemberId[];
  readonly own: NonNullable<Knowledge['own']>;
  /** Its latest notable event. */
  readonly mark: Mark | undefined;
}

/** What the world does for a member: virtual time, links and a disk. */
export interface MemberHost {
  readonly nowMs: number;
  /** The device's wall clock, which a step can set wrong. */
  readonly wallMs: number;
  /** Then `write` waits for room. */
  readonly isDiskFull: boolean;
  /** `delayMs`: on top of the link's own latency. */
  send(to: MemberId, bytes: Uint8Array, delayMs?: number): void;
  /** One transaction, which takes its time. */
  write(change: () => void, done: () => void): void;
  /** In a moment, if this member still runs then. */
  soon(run: () => void): void;
  /** A timer, which ends with this member and waits while it is paused. */
  after(ms: number, run: () => void): void;
  note(mark: Mark): void;
}

export interface Member {
  /** When `pass` has something to do. */
  readonly nextMs: number;
  pass(): void;
  receive(from: MemberId, bytes: Uint8Array): void;
  /** Only the consensus engines take bookings. */
  ask?(ask: Ask, reply: (answer: MemberReply) => void): void;
  see(): MemberState;
}

/** A device's stored state, from which it starts its member. */
export type Store = (host: MemberHost, random: Random) => Member;

export type NameOf = (member: MemberId) => string;

export interface LabEngine {
  /** `voters`: the group's first voters. Undefined if only they can take part. */
  store(id: MemberId, voters: readonly MemberId[], nameOf: NameOf): Store | undefined;
  describe(bytes: Uint8Array, nameOf: NameOf): MessageDescription;
  /** Called after every step, and after every input of a member. */
  changed?(): void;
}
