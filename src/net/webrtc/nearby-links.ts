/**
 * Links made with two codes that people carry (../nearby-code.ts): an offer from somebody in the space, and an
 * answer from the person who got it. The mesh has the links; this file has the codes, and their long timeouts.
 */
import { toHex } from '../../base/bytes.ts';
import { anyone } from '../anyone.ts';
import { decodeCode, encodeCode, type NearbyCode } from '../nearby-code.ts';
import { decodeShortDescription, encodeShortDescription } from '../short-description.ts';
import type { LinkId } from '../transport.ts';
import type { Attempt, AttemptOutcome, DirectLink } from './connections.ts';
import type { DecryptRefusal, EncryptedSignals } from './encrypted-signals.ts';

/** The time from an offer to its answer: a walk to the next room, or a mail and its reply. */
const patienceMs = 15 * 60_000;
/** Once both ends have both codes. */
const connectedWithinMs = 20_000;
/** How long we gather candidates; a STUN server that does not answer would take ten seconds. */
const gatherMs = 3_000;

export interface NearbyPorts {
  readonly self: LinkId;
  readonly signals: EncryptedSignals;
  /** Makes a link that signals to nobody. */
  readonly make: (attempt: Attempt) => DirectLink;
  /** From now on this is the link with `attempt.peer`. */
  readonly adopt: (attempt: Attempt, link: DirectLink) => void;
  /** There is a link with it that carries messages now. */
  readonly isLinked: (peer: LinkId) => boolean;
  readonly note: (from: LinkId, text: string) => void;
}

export type CodeRefusal =
  /** Not one of our codes, or only a piece of one. */
  | 'malformed'
  /** From another version of the app. */
  | 'version'
  /** For another space, another key or another person, or changed on the way. */
  | 'other-space'
  /** Used before. */
  | 'used'
  /** The answer to an offer that is over. */
  | 'stale'
  | 'ourselves';

/** `expired`: no answer came in time, or the attempt was given up here. */
export type NearbyOutcome = AttemptOutcome | 'expired';

/** `no-address`: this device is on no network. `no-webrtc`: the browser makes no connection that a code can describe. */
export interface NoCode {
  readonly type: 'no-code';
  readonly reason: 'no-address' | 'no-webrtc';
}
export interface Offered {
  readonly type: 'offered';
  readonly text: string;
  readonly outcome: Promise<NearbyOutcome>;
}
export type CodeRead =
  | NoCode
  | { readonly type: 'refused'; readonly reason: CodeRefusal }
  /** It was an offer, and `text` goes back to its sender. */
  | (Omit<Offered, 'type'> & { readonly type: 'answered'; readonly peer: LinkId })
  /** It was the answer to our offer, whose outcome follows; or its sender is linked already. */
  | { readonly type: 'accepted' | 'linked'; readonly peer: LinkId }
  /** It had later access lists. A new offer is needed under their key. */
  | { readonly type: 'note' };

interface Pending {
  readonly attempt: Attempt;
  readonly link: DirectLink;
  readonly outcome: Promise<NearbyOutcome>;
  readonly end: (outcome: NearbyOutcome) => void;
  deadline: { readonly atMs: number; readonly outcome: NearbyOutcome };
}

const refused = (reason: CodeRefusal): CodeRead => ({ type: 'refused', reason });
const refusals: Readonly<Record<DecryptRefusal, CodeRefusal>> = {
  malformed: 'malformed',
  form: 'malformed',
  version: 'version',
  key: 'other-space',
  seal: 'other-space',
  replayed: 'used',
};

export class NearbyLinks {
  readonly #ports: NearbyPorts;
  /** The one attempt whose link is not up yet. */
  #pending: Pending | undefined;

  constructor(ports: NearbyPorts) {
    this.#ports = ports;
  }

  /** Any earlier attempt is over. */
  async offer(): Promise<Offered | NoCode> {
    const dial = toHex(crypto.getRandomValues(new Uint8Array(8)));
    const pending = this.#begin({ peer: anyone, dial, initiator: true });
    if (pending === undefined) return { type: 'no-code', reason: 'no-webrtc' };
    const text = await this.#codeOf('offer', pending);
    return typeof text === 'string' ? { type: 'offered', text, outcome: pending.outcome } : text;
  }

  /** Takes any code that was scanned or pasted. */
  async read(text: string): Promise<CodeRead> {
    const decoded = decodeCode(text);
    if (!decoded.ok) return refused(decoded.reason === 'version' ? 'version' : 'malformed');
    const { kind, from, body } = decoded.value;
    const { self, signals } = this.#ports;
    if (from === self) return refused('ourselves');
    if (this.#ports.isLinked(from)) return { type: 'linked', peer: from };
    const opened = await signals.openBytes(from, kind === 'offer' ? anyone : self, body);
    if (!opened.ok) return refused(refusals[opened.reason]);
    if (kind === 'note') {
      this.#ports.note(from, new TextDecoder().decode(opened.bytes));
      return { type: 'note' };
    }
    const description = decodeShortDescription(opened.bytes);
    if (!description.ok) return refused('malformed');
    const { dial, sdp } = description.value;
    return kind === 'offer' ? this.#answer(from, dial, sdp) : this.#accept(from, dial, sdp);
  }

  async #answer(peer: LinkId, dial: string, sdp: string): Promise<CodeRead> {
    const pending = this.#begin({ peer, dial, initiator: false });
    if (pending === undefined) return { type: 'no-code', reason: 'no-webrtc' };
    this.#ports.adopt(pending.attempt, pending.link);
    pending.link.carrier.signal({ type: 'offer', sdp });
    const text = await this.#codeOf('answer', pending);
    return typeof text === 'string' ? { type: 'answered', text, peer, outcome: pending.outcome } : text;
  }

  #accept(peer: LinkId, dial: string, sdp: string): CodeRead {
    const pending = this.#pending;
    if (pending?.attempt.dial !== dial || pending.attempt.peer !== anyone) return refused('stale');
    pending.attempt.peer = peer;
    pending.deadline = { atMs: performance.now() + connectedWithinMs, outcome: 'unreachable' };
    this.#ports.adopt(pending.attempt, pending.link);
    pending.link.carrier.signal({ type: 'answer', sdp });
    return { type: 'accepted', peer };
  }

  tick(nowMs: number): void {
    const deadline = this.#pending?.deadline;
    if (deadline !== undefined && nowMs >= deadline.atMs) this.cancel(deadline.outcome);
  }
  /** Ends the attempt that is under way. A link that is up stays. */
  cancel(outcome: NearbyOutcome = 'expired'): void {
    const pending = this.#pending;
    pending?.end(outcome);
    pending?.link.close('attempt is over');
  }

  #begin(fields: Omit<Attempt, 'report'>): Pending | undefined {
    this.cancel();
    const { promise: outcome, resolve } = Promise.withResolvers<NearbyOutcome>();
    const end = (result: NearbyOutcome): void => {
      if (this.#pending?.outcome === outcome) this.#pending = undefined;
      resolve(result);
    };
    const attempt = { ...fields, report: end };
    const deadline = { atMs: performance.now() + patienceMs, outcome: 'expired' } as const;
    try {
      this.#pending = { attempt, link: this.#ports.make(attempt), outcome, end, deadline };
    } catch {
      // A policy or an extension forbids connections.
    }
    return this.#pending;
  }

  async #codeOf(kind: NearbyCode['kind'], pending: Pending): Promise<string | NoCode> {
    const { self: from, signals } = this.#ports;
    const { dial, peer } = pending.attempt;
    const sdp = await described(pending.link.carrier.connection);
    const bytes = encodeShortDescription({ dial, sdp });
    if (typeof bytes !== 'string')
      return encodeCode({ kind, from, body: await signals.encryptBytes(from, peer, bytes) });
    if (this.#pending === pending) this.cancel();
    return { type: 'no-code', reason: bytes === 'no-address' ? bytes : 'no-webrtc' };
  }
}

/** The description of a connection in the making, with the candidates that were found. Empty if there is none. */
async function described(connection: RTCPeerConnection): Promise<string> {
  await new Promise<void>(resolve => {
    const timer = setTimeout(resolve, gatherMs);
    const poll = (): void => {
      if (connection.iceGatheringState !== 'complete') return;
      clearTimeout(timer);
      resolve();
    };
    connection.addEventListener('icegatheringstatechange', poll);
    poll();
  });
  return connection.localDescription?.sdp ?? '';
}
