/** What the suite needs to know of a thing that holds many items, in Peerloom and in the library beside it. */
import type { Space, SpaceDocument } from '../../src/space/node.ts';
import type { Workspace } from '../../src/workspace/index.ts';

/**
 * `read`, `edit`, `add` and `removal` are calls on one item. `whole` reads everything, `rewrite` is an edit that
 * is given or reads everything, and `wait` is asynchronous.
 */
export type CallType = 'read' | 'edit' | 'add' | 'removal' | 'whole' | 'rewrite' | 'wait';

/** `i` counts up, and is never repeated for one fixture. */
export type Call = (i: number) => unknown;

/** The subject on one device. */
export interface Fixture<Calls = Partial<Record<string, Call>>> {
  readonly add: Call;
  readonly remove: Call;
  readonly snapshot: () => unknown;
  readonly subscribe: (notify: () => void) => () => void;
  /** Absent where calls cannot be grouped. */
  readonly transact?: (edits: () => void) => void;
  readonly calls: Calls;
}

/** The ids of the items, which all devices of a run share. Items without ids are counted here all the same. */
export class Ids<Id> {
  readonly #ids: Id[] = [];

  get length(): number {
    return this.#ids.length;
  }
  /** Visits all positions in a scattered order. */
  spot(i: number): number {
    return (i * 7919 + 13) % this.#ids.length;
  }
  at(i: number): Id {
    return this.#ids[this.spot(i)] as Id;
  }
  push(id: Id): void {
    this.#ids.push(id);
  }
  take(i: number): Id {
    const id = this.at(i);
    this.#ids[this.spot(i)] = this.#ids.at(-1) as Id;
    this.#ids.pop();
    return id;
  }
}

/** A document of the other library. */
export interface PeerDocument<Native> {
  readonly native: Native;
  /** Returns the updates since the last call. */
  drain(): Uint8Array[];
  apply(update: Uint8Array): void;
  save(): Uint8Array;
}

export interface Peer<Native> {
  readonly library: string;
  create(): PeerDocument<Native>;
}

export interface Device {
  readonly space: Space;
  readonly workspace: () => Promise<Workspace>;
}

export interface Subject<Name extends string = string, Id = unknown, Native = unknown> {
  readonly name: string;
  /** A name begins with the class and the member, as in `api/`. */
  readonly calls: Readonly<Record<Name, CallType>>;
  /** The most that a call on one item may cost, as a multiple of the peer's. */
  readonly peerLimit?: number;
  /** The most that `call` with a new snapshot may cost, as a multiple of the peer's snapshot. */
  readonly snapshotLimit?: { readonly call: NoInfer<Name>; readonly limit: number };
  /** A call that costs more the first time after reopening, which is timed apart. */
  readonly firstCall?: NoInfer<Name>;
  /** Larger sizes are divided by ten until they fit. */
  readonly sizeMax?: number;
  readonly hasStore?: true;
  open(device: Device, ids: Ids<Id>): Promise<Fixture<Record<Name, Call>>> | Fixture<Record<Name, Call>>;
  readonly peer?: Peer<Native>;
  openPeer?(document: Native, ids: Ids<Id>): Fixture<Partial<Record<NoInfer<Name>, Call>>>;
}

/** Lets the compiler check that every call has its code. */
export const subject = <Name extends string, Id = string, Native = unknown>(
  described: Subject<Name, Id, Native>,
): Subject => described;

export const recordOf = (i: number) => ({ title: `Item ${i}`, done: false, rank: i });

export const documentOf = ({ space }: Device): SpaceDocument => space.document('bench');
export const inDocument = (document: SpaceDocument) => ({
  snapshot: () => document.toJSON(),
  subscribe: (notify: () => void) => document.subscribe(notify),
  transact: (edits: () => void) => document.transact(edits),
});
