/**
 * What a play of an experiment was: all that the Lab shows is read from here, at any moment, and
 * all of it was said by the cores or measured at their ports. Lists are in the order in which
 * things happened; every time is in virtual milliseconds from the beginning.
 */
import type { DeviceIndex, Experiment, LinkState } from './experiment.ts';
import type { Badge, Frame } from './picture.ts';

/** What a message is about: what one can hide on the Loom. */
export type MessageKind = 'heartbeat' | 'vote' | 'log' | 'text' | 'members';

export interface Message {
  readonly from: DeviceIndex;
  readonly to: DeviceIndex;
  readonly kind: MessageKind;
  /** In the protocol's own words: `append 8`, `vote granted`. */
  readonly words: string;
  readonly bytes: number;
  readonly sentMs: number;
  /** `undefined`: lost, or under way at the end. */
  readonly arrivedMs: number | undefined;
  /** When it had come to a frozen page, which took it in later. */
  readonly cameMs?: number;
  readonly isLost: boolean;
}

export type KnotKind =
  | 'opens'
  | 'stops'
  | 'freezes'
  | 'asks-for-votes'
  | 'leads'
  | 'decides'
  | 'follows'
  | 'writes'
  | 'merges'
  | 'suspects'
  | 'trusts'
  | 'refusal';

/** Something that happened at one device. */
export interface Knot {
  readonly device: DeviceIndex;
  readonly atMs: number;
  readonly kind: KnotKind;
  readonly words: string;
  /** With its subject, in the page's language. `words` is English, and is what exports have. */
  readonly sentence?: string;
  /** Whom it suspects, trusts or follows, or whose words come in. */
  readonly about?: DeviceIndex;
  /** Beside it on the Loom, where the engine has a word of its own. */
  readonly label?: string;
}

/** What somebody wrote on the page, and when, by four kinds of clocks. */
export interface Writing {
  readonly device: DeviceIndex;
  readonly atMs: number;
  readonly words: string;
  /** How many edits of its author one has who has read it. */
  readonly edit: number;
  /** Of its author's wall clock, since the experiment began by a right one. */
  readonly wallMs: number;
  readonly lamport: number;
  /** Of each device, by index: how many writings its author had read, or written. */
  readonly vector: readonly number[];
  readonly hybrid: { readonly wallMs: number; readonly logical: number };
}

/** What one user was told about one booking, and for how long. */
export interface Booking {
  readonly device: DeviceIndex;
  readonly place: string;
  readonly state: 'wished' | 'held' | 'confirmed' | 'refused' | 'cancelled';
  /** As the app says it. */
  readonly words: string;
  /** On the Loom, in place of the place and the state. */
  readonly label?: string;
  /** The fencing token, where what is held is a lock. */
  readonly token?: number;
  readonly fromMs: number;
  readonly untilMs: number;
}

/** A fault that lasts: a split, a dead page, a wrong clock. */
export interface Fault {
  readonly words: string;
  readonly devices: readonly DeviceIndex[];
  readonly fromMs: number;
  readonly untilMs: number;
  /** Of a split: who is apart from whom. */
  readonly groups?: readonly (readonly DeviceIndex[])[];
}

export interface Entry {
  readonly term: number;
  /** In place of its number, where the engine has another. */
  readonly name?: string;
  readonly words: string;
}

/** What one device knows. A later one replaces it whole. */
export interface Knowledge {
  readonly device: DeviceIndex;
  readonly atMs: number;
  readonly isUp: boolean;
  readonly role: 'leader' | 'pre-candidate' | 'candidate' | 'follower' | 'learner' | 'none';
  readonly leader: DeviceIndex | undefined;
  readonly term: number;
  readonly votedFor: DeviceIndex | undefined;
  /** Behind the snapshot, if there is one: `firstIndex` is the number of the first. */
  readonly firstIndex: number;
  /** With holes, where the engine has them. */
  readonly entries: readonly (Entry | undefined)[];
  readonly committed: number;
  /** Voters that it hears, itself included, of all. */
  readonly reachable: number;
  readonly voters: readonly DeviceIndex[];
  /** Of each other device, by index: how sure it is that it is gone. */
  readonly phi: readonly (number | undefined)[];
  /**
   * Of each device, by index: how many of its edits it has. Behind them, of each log of a stranger,
   * and of each branch of one that was written twice.
   */
  readonly clock: readonly number[];
  /** What its user reads in the status, as the app says it. */
  readonly status: string;
  readonly text: string;
  /** The text that the last writer's copy replaces, where the experiment has one. */
  readonly lastWritten: string | undefined;
  /** By place, who has it in this device's state machine. */
  readonly owners?: Readonly<Record<string, string>>;
  /** Its Merkle tree, where a disk is restored: the root's hash, those of its sixteen children, and the edits' hashes below them. */
  readonly merkle?: {
    readonly root: string;
    readonly children: readonly string[];
    readonly leaves: readonly string[];
  };
  /** Of a group alone: in the words of its engine. */
  readonly own?: OwnText;
}

export interface OwnText {
  /** Behind the device's name: `leads with ballot 3.Ana`. */
  readonly is: string;
  readonly lines: readonly OwnLine[];
  /** What its log is, and how it is to be read. */
  readonly log: string;
  /** What a protocol draws at this device. */
  readonly badges?: readonly Badge[];
  /** The requests that a visitor can make here. */
  readonly offers?: readonly string[];
  /** A Paxos acceptor's state for each place. */
  readonly registers?: readonly Readonly<Record<'place' | 'promised' | 'accepted' | 'value', string>>[];
}
export interface OwnLine {
  readonly word: string;
  readonly value: string;
  /** A sentence for those who ask. */
  readonly meaning: string;
}

/** Something that a person asked of the group. */
export interface Request {
  readonly device: DeviceIndex;
  readonly words: string;
  readonly askedMs: number;
  /** `undefined`: not yet. */
  readonly answeredMs: number | undefined;
  /** At some time nobody could say whether it was done. */
  readonly isInDoubt: boolean;
}
/** What a group did for what it was asked, to be counted. */
export interface Work {
  readonly requests: readonly Request[];
  /** Transactions on disks. */
  readonly writes: readonly { readonly device: DeviceIndex; readonly atMs: number }[];
}

/** A sentence, from this moment on. */
export interface Verdict {
  readonly atMs: number;
  /** Safety. */
  readonly holds: boolean;
  /** Progress has stopped. */
  readonly isBlocked?: boolean;
  readonly words: string;
  /** What shows it: both who were told *confirmed*. */
  readonly shownBy: readonly { readonly device: DeviceIndex; readonly atMs: number }[];
}

/** One direction of one link, until it says otherwise. */
export interface LinkChange {
  readonly from: DeviceIndex;
  readonly to: DeviceIndex;
  readonly atMs: number;
  readonly state: LinkState | 'none';
}

export interface Recording {
  readonly experiment: Experiment;
  /** When a leader stood: what the Loom begins with. */
  readonly beginsMs: number;
  readonly endsMs: number;
  readonly messages: readonly Message[];
  readonly knots: readonly Knot[];
  /** Not known where a tab has recorded itself: it has no such clocks. */
  readonly writings?: readonly Writing[];
  readonly bookings: readonly Booking[];
  readonly faults: readonly Fault[];
  readonly links: readonly LinkChange[];
  readonly knowledge: readonly Knowledge[];
  readonly verdicts: readonly Verdict[];
  /** Of a group alone. */
  readonly work?: Work;
  /** What a protocol draws in the side panel. */
  readonly frames?: readonly Frame[];
  /** The same wherever it is played by the same code. */
  readonly hash: string;
}

/** What the page asks of the Worker, and what comes back; `id` tells answers apart. */
export interface PlayRequest {
  readonly id: number;
  readonly experiment: Experiment;
}
/** Nothing is answered: what is asked next is answered sooner. */
export interface StandRequest {
  readonly experiment: Experiment;
  readonly standAtMs: number;
}
export type PlayAnswer =
  | { readonly id: number; readonly type: 'played'; readonly recording: Recording }
  | { readonly id: number; readonly type: 'failed'; readonly reason: string };
