/**
 * The recording of one run of an experiment. All that the Lab shows is read from here, at any moment, and all
 * of it was reported by the cores or measured at their ports. Lists are in the order in which things
 * happened; every time is in virtual milliseconds from the beginning.
 *
 * Members named `words` hold a text for display. The name is part of the recording's JSON.
 */
import type { DeviceIndex, Experiment, LinkState } from './experiment.ts';
import type { Badge, Frame } from './picture.ts';

/** The kind of a message, by which the space-time diagram can hide it. */
export type MessageKind = 'heartbeat' | 'vote' | 'log' | 'text' | 'members';

export interface Message {
  readonly from: DeviceIndex;
  readonly to: DeviceIndex;
  readonly kind: MessageKind;
  /** The label, in the protocol's own terms: `AppendEntries #8`, `vote granted`. */
  readonly words: string;
  /** Its contents by name, for display. Only the Lab records them. */
  readonly fields?: Readonly<Record<string, string>>;
  readonly bytes: number;
  readonly sentMs: number;
  /** `undefined`: lost, or in flight at the end. */
  readonly arrivedMs: number | undefined;
  /** When it reached a frozen page, which handled it later. */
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

/** An event at one device, drawn as a dot ("knot") on its row of the space-time diagram. */
export interface Knot {
  readonly device: DeviceIndex;
  readonly atMs: number;
  readonly kind: KnotKind;
  readonly words: string;
  /** With its subject, in the page's language. `words` is English, and is what exports have. */
  readonly sentence?: string;
  /** Whom it suspects, trusts or follows, or whose edit arrives. */
  readonly about?: DeviceIndex;
  /** The label beside it on the diagram, if the engine has a term of its own. */
  readonly label?: string;
}

/** The logical times of one event, by the rules of their papers. */
export interface Stamps {
  readonly lamport: number;
  /** By device index: how many of that device's events, edits and receipts, happened before or are this one. */
  readonly vector: readonly number[];
  readonly hybrid: { readonly wallMs: number; readonly logical: number };
}

/** An edit or its receipt, with the inputs of the clocks' update rules. */
export interface ClockEvent {
  readonly device: DeviceIndex;
  readonly atMs: number;
  readonly before: Stamps;
  /** Absent for an edit. */
  readonly received?: Stamps;
  readonly after: Stamps;
}

/** An edit of the page, with its time by four kinds of clocks. */
export interface Writing extends Stamps {
  readonly device: DeviceIndex;
  readonly atMs: number;
  readonly words: string;
  /** A device that has read this edit has this many edits of its author. */
  readonly edit: number;
  /** The author's wall clock, counted from the true start of the experiment. */
  readonly wallMs: number;
}

/** What one user was shown about one booking, and for how long. */
export interface Booking {
  readonly device: DeviceIndex;
  readonly place: string;
  readonly state: 'wished' | 'held' | 'confirmed' | 'refused' | 'cancelled';
  /** The text that the app shows. */
  readonly words: string;
  /** The label on the diagram, instead of the place and the state. */
  readonly label?: string;
  /** The fencing token, where what is held is a lock. */
  readonly token?: number;
  readonly fromMs: number;
  readonly untilMs: number;
}

/** A lasting fault: a partition, a dead page, a wrong clock. */
export interface Fault {
  readonly words: string;
  readonly devices: readonly DeviceIndex[];
  readonly fromMs: number;
  readonly untilMs: number;
  /** For a partition: its sides. */
  readonly groups?: readonly (readonly DeviceIndex[])[];
}

export interface Entry {
  readonly term: number;
  /** Shown in place of its term, if the engine has another name for that: a ballot, a zxid. */
  readonly name?: string;
  /** Its command. */
  readonly words: string;
}

/** A running timer. */
export interface Timer {
  readonly fromMs: number;
  readonly untilMs: number;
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
  /** The entries follow the snapshot, if there is one: `firstIndex` is the index of the first. */
  readonly firstIndex: number;
  /** With holes, if the engine has them. */
  readonly entries: readonly (Entry | undefined)[];
  readonly committed: number;
  /** How many of the voters it reaches, itself included. */
  readonly reachable: number;
  readonly voters: readonly DeviceIndex[];
  /** By device index: its suspicion that the device is gone. */
  readonly phi: readonly (number | undefined)[];
  /**
   * By device index: how many of its edits it has. After the devices come the logs of strangers, and the
   * branches of forked logs.
   */
  readonly clock: readonly number[];
  /** The status text that the app shows its user. */
  readonly status: string;
  readonly text: string;
  /** The text that the last writer's copy replaces, where the experiment has one. */
  readonly lastWritten: string | undefined;
  /** By place, who has it in this device's state machine. */
  readonly owners?: Readonly<Record<string, string>>;
  /** The page's characters in runs with consecutive ids, where the experiment compares it with a register. */
  readonly runs?: readonly {
    readonly text: string;
    readonly author: DeviceIndex;
    readonly counter: number;
  }[];
  /** For a bare consensus group: its state in the terms of its engine. */
  readonly own?: OwnText;
}

export interface OwnText {
  /** Shown after the device's name: `leads with ballot 3.Ana`. */
  readonly is: string;
  readonly lines: readonly OwnLine[];
  /** What its log is, and how it is to be read. */
  readonly log: string;
  /** What a protocol draws at this device. */
  readonly badges?: readonly Badge[];
  /** The requests that a visitor can make here. */
  readonly offers?: readonly string[];
  /** Its election timer. */
  readonly timer?: Timer | undefined;
  /** A Paxos acceptor's state for each place. */
  readonly registers?: readonly Readonly<Record<'place' | 'promised' | 'accepted' | 'value', string>>[];
}
export interface OwnLine {
  readonly word: string;
  readonly value: string;
  /** A sentence that explains it. */
  readonly meaning: string;
}

/** A user's request to the consensus group. */
export interface Request {
  readonly device: DeviceIndex;
  readonly words: string;
  readonly askedMs: number;
  /** `undefined`: not yet. */
  readonly answeredMs: number | undefined;
  /** At some time its outcome was unknown. */
  readonly isInDoubt: boolean;
}
/** The work that a consensus group did for its requests, for counting. */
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
  /** The evidence: both users who were shown *confirmed*. */
  readonly shownBy: readonly { readonly device: DeviceIndex; readonly atMs: number }[];
}

/** The state of one direction of one link, until its next change. */
export interface LinkChange {
  readonly from: DeviceIndex;
  readonly to: DeviceIndex;
  readonly atMs: number;
  readonly state: LinkState | 'none';
}

export interface Recording {
  readonly experiment: Experiment;
  /** When a leader was elected: the diagram begins there. */
  readonly beginsMs: number;
  readonly endsMs: number;
  readonly messages: readonly Message[];
  readonly knots: readonly Knot[];
  /** Absent if a tab has recorded itself: it has no such clocks. */
  readonly writings?: readonly Writing[];
  readonly clockEvents?: readonly ClockEvent[];
  readonly bookings: readonly Booking[];
  readonly faults: readonly Fault[];
  readonly links: readonly LinkChange[];
  readonly knowledge: readonly Knowledge[];
  readonly verdicts: readonly Verdict[];
  /** Only for a bare consensus group. */
  readonly work?: Work;
  /** What a protocol draws in the side panel. */
  readonly frames?: readonly Frame[];
  /** The same wherever the same code runs it. */
  readonly hash: string;
}

/** What the page asks of the Worker, and what comes back; `id` tells answers apart. */
export interface PlayRequest {
  readonly id: number;
  readonly experiment: Experiment;
}
/** Advances the standby world. It has no answer, but the next request is answered sooner. */
export interface StandRequest {
  readonly experiment: Experiment;
  readonly standAtMs: number;
}
export type PlayAnswer =
  | { readonly id: number; readonly type: 'played'; readonly recording: Recording }
  | { readonly id: number; readonly type: 'failed'; readonly reason: string };
