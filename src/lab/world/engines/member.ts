/**
 * What runs on a device of a group, whichever engine it is: a member that is asked for things, and
 * what can be seen of it. An engine brings a `PlayedEngine`, and says all of it in its own words.
 */
import type { Random } from '../../../base/ports.ts';
import type { MemberId } from '../../../consensus/member.ts';
import type { Knot, Knowledge, MessageKind } from '../../../recording/recording.ts';

/** To take a place is to write a name where none stands. */
export interface Ask {
  readonly type: 'take' | 'leave';
  readonly place: string;
  readonly who: string;
}
export type MemberReply =
  /** Who has the place now, if anybody does. */
  | { readonly ok: true; readonly owner: string | undefined }
  /** It may have been done or not, or may yet be. */
  | { readonly ok: false };

/** What a member says in one message. */
export interface Said {
  readonly kind: MessageKind;
  readonly words: string;
  /** To lead, or to decide by itself: a knot on the sender's thread. */
  readonly stands?: Mark;
}
/** Worth a knot on the thread of its device. `label`: the few words beside it. */
export type Mark = Pick<Knot, 'kind' | 'words' | 'label'> & { readonly whom?: MemberId };

/** What a member knows. Members are named by their numbers here. */
export interface MemberState extends Pick<
  Knowledge,
  'role' | 'term' | 'firstIndex' | 'entries' | 'committed' | 'owners'
> {
  /** Could do what it is asked for, as far as it knows. */
  readonly isReady: boolean;
  readonly leader: MemberId;
  readonly voters: readonly MemberId[];
  readonly own: NonNullable<Knowledge['own']>;
  /** The last thing that it came to. */
  readonly mark: Mark | undefined;
}

/** What the world does for a member: virtual time, links and a disk. */
export interface MemberHost {
  readonly nowMs: number;
  /** The device's wall clock, which a step can set wrong. */
  readonly wallMs: number;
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
  ask?(ask: Ask, told: (answer: MemberReply) => void): void;
  see(): MemberState;
}

/** What a device keeps, and starts its member with. */
export type Store = (host: MemberHost, random: Random) => Member;

export type NameOf = (member: MemberId) => string;

export interface PlayedEngine {
  /** `voters`: the group's first. Undefined: only they can take part. */
  store(id: MemberId, voters: readonly MemberId[], nameOf: NameOf): Store | undefined;
  saidIn(bytes: Uint8Array, nameOf: NameOf): Said;
  /** Called after every step, and after every input of a member. */
  changed?(): void;
}
