/** What the playground's page and a frame know of each other. They share a thread, and call each other directly. */
import type { Observation } from '../app/network/observation.ts';
import type { LinkConditions } from '../space/runtime/peer-conditions.ts';
import type { ReplicaId } from '../base/ids.ts';
import type { Profile } from '../replica/peers/profile.ts';
import type { VoterCount } from '../services/bookings/who-confirms.ts';
import type { Seal } from './seal.ts';

export type SampleDocument = 'page' | 'board' | 'poll' | 'sheet';

/** A request for a place, as one device shows it. */
export interface Booking {
  readonly requestId: string;
  readonly who: string;
  readonly slot: string;
  readonly state: 'waiting' | 'confirmed' | 'withdrawn' | 'other';
  /** Names the place. Set while it is confirmed. */
  readonly place: string | undefined;
}

/** What the stories follow in the prepared documents. */
export interface Sample {
  readonly text: string;
  readonly hasTag: boolean;
  readonly count: number;
}

/** All of it is read from the running replica. */
export interface Reading {
  readonly observation: Observation;
  readonly isOnline: boolean;
  readonly hasServer: boolean;
  /** A link is cut or delayed in its own network view. */
  readonly hasLinkFaults: boolean;
  readonly links: { readonly direct: number; readonly relayed: number };
  /** Equal on two devices if and only if they have the same batches. */
  readonly fingerprint: string;
  /** Equal on two devices if and only if their documents read the same. */
  readonly content: string;
  readonly sample: Sample;
  /** How often this frame has edited each document. */
  readonly edits: Readonly<Record<SampleDocument, number>>;
  readonly bookings: readonly Booking[];
  /** Terms begin again in each epoch. */
  readonly epoch: number;
  /** It leads or follows a leader that a majority answers. */
  readonly hasQuorum: boolean;
}

/** What a person could do in the app. None of it moves the focus. */
export interface Actions {
  show(document: SampleDocument): void;
  appendLine(text: string): void;
  setTag(isTagged: boolean): void;
  count(amount: 1 | -1): void;
  book(slot: string): void;
  /** Cancels this device's own requests. */
  cancelBookings(): void;
}

export interface RunningApp extends Actions {
  readonly invitation: string;
  readonly spaceId: string;
  read(): Reading;
  setNetwork(isOn: boolean): void;
  /** Switches the device and its links on, and takes their delays away. */
  repairNetwork(): void;
  /** Leaves its space for that of this invitation. */
  open(invitation: string): void;
  /** The replica is not told: it has to notice. */
  setConditions(peer: ReplicaId, conditions: LinkConditions): void;
  /** Stops without a word to anybody. */
  crash(): void;
}

/** The page gives this to a frame, as a property of its element. */
export interface FrameHost {
  readonly seal: Seal;
  readonly profile: Profile;
  /** What a device does that has no space yet. */
  firstStep(): Promise<{ type: 'found'; voters: VoterCount } | { type: 'join'; invitation: string }>;
  /** Called again after the app has reloaded itself. */
  started(app: RunningApp): void;
  stopped(): void;
  changed(): void;
}

export type HostedFrame = HTMLIFrameElement & { playgroundHost?: FrameHost };
