/**
 * Who is here and where their carets are, on y-protocols awareness. It is ephemeral: never stored,
 * and gone with the link.
 *
 * Awareness names clients by number. Our numbers derive from replica ids, so a peer can speak only
 * for itself: an update that names another is dropped before it is applied. We stop awareness's own
 * 30-second timer; the failure detector removes people.
 */
import {
  applyAwarenessUpdate,
  Awareness,
  encodeAwarenessUpdate,
  removeAwarenessStates,
} from 'y-protocols/awareness';
import { decode } from '../../base/codec.ts';
import { isId, type DocumentId, type ReplicaId } from '../../base/ids.ts';
import { counterMax, presenceBytesMax, stampWallMsMax } from '../../base/limits.ts';
import type { RelativePosition } from '../../crdt/text/messages.ts';
import { cleanName, type Profile } from './profile.ts';

/** Pinned: sent by field name. */
export interface PresenceState extends Profile {
  /** Its page is hidden: the person looks elsewhere. It still sends heartbeats. */
  readonly away?: boolean;
  /** Its storage is safe from eviction: a browser has granted persistence, or it is a process of its own. */
  readonly protected?: boolean;
  readonly selection?: {
    readonly documentId: DocumentId;
    readonly anchor: RelativePosition;
    readonly head: RelativePosition;
  };
}

function clientIdOf(replicaId: ReplicaId): number {
  return parseInt(replicaId.slice(0, 12), 16);
}

export class Presence {
  readonly #ownId: ReplicaId;
  readonly #awareness: Awareness;
  /** Peers' states, parsed at most once per peer. */
  readonly #parsed = new Map<
    ReplicaId,
    { readonly state: unknown; readonly presence: PresenceState | undefined }
  >();

  constructor(ownId: ReplicaId) {
    this.#ownId = ownId;
    const document = { clientID: clientIdOf(ownId), on: () => undefined, off: () => undefined };
    this.#awareness = new Awareness(document as unknown as ConstructorParameters<typeof Awareness>[0]);
    // Stops the timer that would read the wall clock behind the replica's back. Everything else
    // keeps working.
    this.#awareness.destroy();
  }

  set(state: PresenceState): void {
    this.#awareness.setLocalState({ ...state });
  }

  /**
   * The update to send: our own state alone. `wallMs`: what our clock shows, for peers that get it
   * at once.
   */
  update(wallMs?: number): Uint8Array {
    const own = clientIdOf(this.#ownId);
    const state = this.#awareness.getLocalState();
    if (wallMs === undefined || state === null) return encodeAwarenessUpdate(this.#awareness, [own]);
    return encodeAwarenessUpdate(this.#awareness, [own], new Map([[own, { ...state, wallMs }]]));
  }

  /**
   * Receives a peer's update, and its wall-clock time if it has one. Returns the reason if the update was
   * dropped.
   */
  receive(
    from: ReplicaId,
    update: Uint8Array,
  ):
    | { readonly ok: true; readonly wallMs: number | undefined }
    | { readonly ok: false; readonly reason: string } {
    const named = decode(update, reader => {
      if (reader.varUint() !== 1) reader.fail('presence of several');
      const client = reader.varUint();
      reader.varUint(counterMax);
      return { client, json: reader.varString(presenceBytesMax) };
    });
    if (!named.ok) return { ok: false, reason: `presence: ${named.reason}` };
    if (named.value.client !== clientIdOf(from)) return { ok: false, reason: 'presence of another' };
    const state = fromJson(named.value.json);
    if (state === undefined) return { ok: false, reason: 'presence: not JSON' };
    applyAwarenessUpdate(this.#awareness, update, from);
    return { ok: true, wallMs: wallMsIn(state) };
  }

  /** `peer`'s own edit has left its caret here. The peer sends it only later, once for a run of typing. */
  moved(peer: ReplicaId, selection: PresenceState['selection']): void {
    const states = this.#awareness.getStates();
    const state = states.get(clientIdOf(peer));
    if (state === undefined || selection === undefined) return;
    const moved = { ...state, selection };
    states.set(clientIdOf(peer), moved);
    // The rest of the state was read before.
    const known = this.#parsed.get(peer);
    if (known?.presence !== undefined && known.state === state)
      this.#parsed.set(peer, { state: moved, presence: { ...known.presence, selection } });
  }

  /**
   * A new session of this peer begins, or its link has ended: its old awareness clock means nothing
   * any more.
   */
  forget(peer: ReplicaId): void {
    removeAwarenessStates(this.#awareness, [clientIdOf(peer)], 'gone');
    this.#awareness.meta.delete(clientIdOf(peer));
    this.#parsed.delete(peer);
  }

  /** One field of a peer's state, not validated. */
  fieldOf(peer: ReplicaId, name: string): unknown {
    return this.#awareness.getStates().get(clientIdOf(peer))?.[name];
  }

  of(peer: ReplicaId): PresenceState | undefined {
    const state: unknown = this.#awareness.getStates().get(clientIdOf(peer));
    // Undefined if it is not JSON: no JSON value is undefined.
    const known = this.#parsed.get(peer);
    if (known !== undefined && known.state === state) return known.presence;
    const presence = parseState(state);
    this.#parsed.set(peer, { state, presence });
    return presence;
  }
}

/** Undefined if it is not JSON, which has no such value. */
function fromJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function wallMsIn(state: unknown): number | undefined {
  if (typeof state !== 'object' || state === null || !('wallMs' in state)) return undefined;
  const { wallMs } = state;
  return typeof wallMs === 'number' && wallMs >= 0 && wallMs <= stampWallMsMax ? wallMs : undefined;
}

/** A peer can write anything at all: we accept what has the right form, and nothing else. */
function parseState(state: unknown): PresenceState | undefined {
  if (typeof state !== 'object' || state === null) return undefined;
  const { name, colour, away, protected: isProtected, selection } = state as Record<string, unknown>;
  if (typeof name !== 'string' || typeof colour !== 'number') return undefined;
  const known = {
    name: cleanName(name),
    colour: colour >= 1 && colour <= 12 ? Math.floor(colour) : 1,
    ...(away === true ? { away } : {}),
    ...(isProtected === true ? { protected: true } : {}),
  };
  const place = parseSelection(selection);
  return place === undefined ? known : { ...known, selection: place };
}

function parseSelection(selection: unknown): PresenceState['selection'] {
  if (typeof selection !== 'object' || selection === null) return undefined;
  const { documentId, anchor, head } = selection as Record<string, unknown>;
  if (typeof documentId !== 'string' || !isId(documentId)) return undefined;
  const [from, to] = [parsePosition(anchor), parsePosition(head)];
  if (from === undefined || to === undefined) return undefined;
  return { documentId: documentId as DocumentId, anchor: from, head: to };
}

function parsePosition(position: unknown): RelativePosition | undefined {
  if (typeof position !== 'object' || position === null) return undefined;
  const { id, assoc } = position as Record<string, unknown>;
  if (assoc !== -1 && assoc !== 1) return undefined;
  if (id === null) return { id: null, assoc };
  if (typeof id !== 'object') return undefined;
  const { replicaId, counter } = id as Record<string, unknown>;
  if (typeof replicaId !== 'string' || !isId(replicaId)) return undefined;
  if (typeof counter !== 'number' || !Number.isSafeInteger(counter) || counter < 0) return undefined;
  return { id: { replicaId: replicaId as ReplicaId, counter }, assoc };
}
