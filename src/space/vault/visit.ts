/** A device's visit to a vault: it finds the vault in its room, and asks one thing at a time. */
import { concatBytes } from '../../base/bytes.ts';
import { deadlineMs, type Deadline } from '../../base/deadlines.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { vaultPieceBytesMax, vaultSegmentsMax } from '../../base/limits.ts';
import { protocolVersion } from '../../base/protocol-version.ts';
import type { LinkId } from '../../net/transport.ts';
import { longestRoundTripMs } from '../../net/webrtc/server-round-trips.ts';
import {
  decodeAnswer,
  encodeMessage,
  type Answer,
  type Listing,
  type Refusal,
  type Request,
  type Segment,
  type VaultFile,
} from '../../services/vault/messages.ts';
import { mayBeVault, openRoom, type Network, type Room, type Signer } from './room.ts';

/** Enough for a direct link to fail, and for one through the server to stand in. */
const reachDeadline: Deadline = { minMs: 25_000, roundTrips: 24, maxMs: 120_000 };
/** A second server, or a vault that is changing rooms, may be this much later than the first. */
const emptyForMs = 1500;
/** For one piece on a slow connection, or for a slow disk to store a large file. */
const answeredWithinMs = 60_000;

/**
 * `away`: no vault answers in the room. `cut`: it stopped answering. `nonsense`: its answer is malformed, or
 * does not match the request. `must-update`, `vault-outdated`: its protocol version is higher, or lower.
 */
export type VisitFault =
  | Refusal
  | 'no-server'
  | 'away'
  | 'cut'
  | 'nonsense'
  | 'must-update'
  | 'vault-outdated';

export class VisitFailed extends Error {
  override readonly name = 'VisitFailed';
  readonly reason: VisitFault;
  constructor(reason: VisitFault) {
    super(`the visit to the vault failed: ${reason}`);
    this.reason = reason;
  }
}

export interface Destination {
  readonly key: Uint8Array;
  /** Every member could answer in the room. With this, only the vault that proves the name counts. */
  readonly host?: ReplicaId | undefined;
  /** The vault is about to come, so an empty room is no reason to leave. */
  readonly isExpected?: boolean;
}

type AnswerOf<Type> = Extract<Answer, { type: Type }>;

/** Every method rejects with `VisitFailed`. */
export class Visit {
  /** The name that the vault has proven. */
  readonly host: ReplicaId;
  readonly #room: Room;
  readonly #link: LinkId;
  readonly #signal: AbortSignal;

  private constructor(room: Room, [link, host]: readonly [LinkId, ReplicaId], signal: AbortSignal) {
    this.#room = room;
    this.#link = link;
    this.host = host;
    this.#signal = signal;
  }

  /** The visit lasts as long as `work`. */
  static async during<T>(
    network: Network,
    to: Destination,
    as: Signer,
    signal: AbortSignal,
    work: (visit: Visit) => Promise<T>,
  ): Promise<T> {
    const room = await openRoom(network, to.key, as, 'device');
    const withinMs = deadlineMs(reachDeadline, longestRoundTripMs(network.signalingUrls));
    try {
      return await work(new Visit(room, await findVault(room, to, withinMs, signal), signal));
    } finally {
      room.close();
    }
  }

  list(): Promise<Listing> {
    return this.#ask({ type: 'list' }, 'listing');
  }

  /** Undefined if the vault is of a version that holds no attached files. */
  async listSegments(): Promise<Segment[] | undefined> {
    const all: Segment[] = [];
    try {
      while (all.length < vaultSegmentsMax) {
        const { segments } = await this.#ask({ type: 'list-segments', skip: all.length }, 'segments');
        if (segments.length === 0) break;
        all.push(...segments);
      }
    } catch (error) {
      if (error instanceof VisitFailed && error.reason === 'unknown') return undefined;
      throw error;
    }
    return all;
  }

  /** Memory grows with what comes, not with what the vault announces. */
  async get({ name, bytes }: VaultFile): Promise<Uint8Array<ArrayBuffer>> {
    const pieces: Uint8Array[] = [];
    for (let offset = 0; offset < bytes; offset += vaultPieceBytesMax) {
      const { piece } = await this.#ask({ type: 'get', name, offset }, 'piece');
      if (piece.length !== Math.min(vaultPieceBytesMax, bytes - offset)) throw new VisitFailed('nonsense');
      pieces.push(piece.slice());
    }
    return concatBytes(...pieces);
  }

  /** Resolves once the vault confirms that its disk has the file. */
  async put(file: VaultFile, encrypted: Uint8Array): Promise<void> {
    for (let offset = 0; offset < encrypted.length; offset += vaultPieceBytesMax) {
      const piece = encrypted.subarray(offset, offset + vaultPieceBytesMax);
      await this.#ask({ type: 'put', file, offset, piece }, 'done');
    }
  }

  async drop(before: string): Promise<void> {
    await this.#ask({ type: 'drop', before }, 'done');
  }
  async dropSegment(label: string): Promise<void> {
    await this.#ask({ type: 'drop-segment', label }, 'done');
  }
  async rekey(key: Uint8Array): Promise<void> {
    await this.#ask({ type: 'rekey', key }, 'done');
  }

  async #ask<Type extends Answer['type']>(request: Request, type: Type): Promise<AnswerOf<Type>> {
    const { mesh } = this.#room;
    const bytes = await outcome<Uint8Array>(this.#signal, answeredWithinMs, 'cut', (resolve, fail) => {
      if (!mesh.send(this.#link, 'data', encodeMessage(request)).ok) fail('cut');
      return mesh.subscribe(event => {
        if (!('linkId' in event) || event.linkId !== this.#link) return;
        if (event.type === 'message') resolve(event.bytes);
        else if (event.type === 'link-down') fail('cut');
      });
    });
    const answer = decodeAnswer(bytes);
    if (answer.ok && answer.value.type === 'refused') throw new VisitFailed(answer.value.reason);
    if (!answer.ok || answer.value.type !== type) throw new VisitFailed('nonsense');
    return answer.value as AnswerOf<Type>;
  }
}

function findVault(
  { mesh }: Room,
  to: Destination,
  withinMs: number,
  signal: AbortSignal,
): Promise<[LinkId, ReplicaId]> {
  return outcome(signal, withinMs, 'away', (resolve, fail) => {
    const candidates = new Set<LinkId>();
    let emptiness: ReturnType<typeof setTimeout> | undefined;
    const watchEmptiness = (): void => {
      clearTimeout(emptiness);
      if (candidates.size === 0 && to.isExpected !== true) emptiness = setTimeout(fail, emptyForMs, 'away');
    };
    const unsubscribe = mesh.subscribe(event => {
      if (event.type === 'signaling' && event.state === 'unreachable') fail('no-server');
      else if (event.type === 'signaling' && event.state === 'connected') watchEmptiness();
      else if (event.type === 'other-version' && event.peer !== undefined && mayBeVault(event.session))
        fail(event.peer.version > protocolVersion ? 'must-update' : 'vault-outdated');
      else if (event.type === 'met' && mayBeVault(event.session)) {
        if (event.isMet) candidates.add(event.session);
        else candidates.delete(event.session);
        watchEmptiness();
        // In a crowded room nobody is dialled unasked.
        if (event.isMet) mesh.dial(event.session);
      } else if (event.type === 'link-up' && mayBeVault(event.linkId)) {
        const { linkId, replicaId } = event;
        if (replicaId !== undefined && replicaId === (to.host ?? replicaId)) resolve([linkId, replicaId]);
      }
    });
    mesh.setOnline(true);
    return () => {
      clearTimeout(emptiness);
      unsubscribe();
    };
  });
}

/** Waits for what `listen` resolves with, and then ends the listening with the function it returned. */
async function outcome<T>(
  signal: AbortSignal,
  withinMs: number,
  late: VisitFault,
  listen: (resolve: (value: T) => void, fail: (reason: VisitFault) => void) => () => void,
): Promise<T> {
  if (signal.aborted) throw new VisitFailed('cut');
  let end = (): void => undefined;
  return new Promise<T>((resolve, reject) => {
    const fail = (reason: VisitFault): void => reject(new VisitFailed(reason));
    const cut = (): void => fail('cut');
    const timer = setTimeout(fail, withinMs, late);
    signal.addEventListener('abort', cut);
    const unlisten = listen(resolve, fail);
    end = () => {
      clearTimeout(timer);
      signal.removeEventListener('abort', cut);
      unlisten();
    };
  }).finally(() => end());
}
