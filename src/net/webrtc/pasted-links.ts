/**
 * Links made with two texts that people carry: an offer from somebody in the space, and an answer from the
 * person who got it. The mesh has the links; this file has the two texts, and their long timeouts.
 */
import { toHex } from '../../base/bytes.ts';
import {
  decodePasted,
  encodePasted,
  type PastedDone,
  type PastedRefusal,
  type PastedText,
} from '../pasted.ts';
import { anyone } from '../anyone.ts';
import { isNote, type Signal, type SignalData } from '../signals.ts';
import type { LinkId } from '../transport.ts';
import type { PeerLink } from './peer-link.ts';
import type { ProvenLink } from './proven-link.ts';
import type { EncryptedSignals } from './encrypted-signals.ts';

/** The time from an offer to its answer: a walk to the next room, or a mail and its reply. */
export const pastedPatienceMs = 15 * 60_000;
/** How long we gather candidates; a STUN server that does not answer would take ten seconds. */
const gatherMs = 3_000;

export type DirectLink = ProvenLink<PeerLink>;

/** A link whose other end may not be known yet. */
export interface Attempt {
  peer: LinkId;
  readonly dial: string;
  readonly initiator: boolean;
}

export interface PastedPorts {
  readonly self: LinkId;
  readonly signals: EncryptedSignals;
  /** Makes a link that signals to nobody. */
  readonly make: (attempt: Attempt) => DirectLink;
  /** From now on this is the link with `attempt.peer`. */
  readonly adopt: (attempt: Attempt, link: DirectLink) => void;
  readonly isLinked: (peer: LinkId) => boolean;
  readonly nowMs: () => number;
  readonly note: (from: LinkId, text: string) => void;
}

type Opened =
  | { readonly ok: true; readonly from: LinkId; readonly dial: string; readonly data: Signal['data'] }
  | { readonly ok: false; readonly reason: PastedRefusal };

export class PastedLinks {
  readonly #ports: PastedPorts;
  #offered: { readonly attempt: Attempt; readonly link: DirectLink; readonly untilMs: number } | undefined;

  constructor(ports: PastedPorts) {
    this.#ports = ports;
  }

  /** The text of an offer; undefined if the browser makes none. Any earlier offer is over. */
  async offer(): Promise<string | undefined> {
    this.close();
    const dial = toHex(crypto.getRandomValues(new Uint8Array(8)));
    const attempt: Attempt = { peer: anyone, dial, initiator: true };
    const link = this.#ports.make(attempt);
    this.#offered = { attempt, link, untilMs: this.#ports.nowMs() + pastedPatienceMs };
    const description = await described(link.carrier.connection);
    return description === undefined ? undefined : this.#textOf(anyone, dial, description);
  }

  /** The text of the answer to somebody's offer. */
  async answer(text: string): Promise<PastedText> {
    const opened = await this.#open(text, anyone);
    if (!opened.ok) return opened;
    const { from, dial, data } = opened;
    if (data === 'dial-me' || data.type !== 'offer') return { ok: false, reason: 'wrong-text' };
    const attempt: Attempt = { peer: from, dial, initiator: false };
    const link = this.#ports.make(attempt);
    this.#ports.adopt(attempt, link);
    if (link.carrier.signal(data) !== undefined) return { ok: false, reason: 'malformed' };
    const description = await described(link.carrier.connection);
    if (description === undefined) return { ok: false, reason: 'malformed' };
    return { ok: true, text: await this.#textOf(from, dial, description) };
  }

  /** Accepts the answer to our offer. A device that has a later access list answers with that, in a note. */
  async accept(text: string): Promise<PastedDone> {
    const opened = await this.#open(text, this.#ports.self);
    if (!opened.ok) return opened;
    const { from, dial, data } = opened;
    if (isNote(data)) {
      this.#ports.note(from, data.text);
      return { ok: true };
    }
    const offered = this.#offered;
    if (data === 'dial-me' || data.type !== 'answer' || offered?.attempt.dial !== dial)
      return { ok: false, reason: 'wrong-text' };
    this.#offered = undefined;
    offered.attempt.peer = from;
    this.#ports.adopt(offered.attempt, offered.link);
    return offered.link.carrier.signal(data) === undefined
      ? { ok: true }
      : { ok: false, reason: 'malformed' };
  }

  tick(): void {
    if (this.#offered !== undefined && this.#ports.nowMs() >= this.#offered.untilMs) this.close();
  }
  close(): void {
    this.#offered?.link.close('offer is over');
    this.#offered = undefined;
  }

  async #textOf(to: LinkId, dial: string, data: SignalData): Promise<string> {
    const from = this.#ports.self;
    return encodePasted({ from, to, body: await this.#ports.signals.encrypt(from, to, { dial, data }) });
  }

  async #open(text: string, expected: LinkId): Promise<Opened> {
    const decoded = decodePasted(text);
    if (!decoded.ok) return { ok: false, reason: decoded.reason === 'version' ? 'version' : 'malformed' };
    const { from, to, body } = decoded.value;
    if (from === this.#ports.self) return { ok: false, reason: 'ourselves' };
    if (this.#ports.isLinked(from)) return { ok: false, reason: 'linked' };
    if (to !== expected) return { ok: false, reason: to === anyone ? 'wrong-text' : 'other-space' };
    const opened = await this.#ports.signals.open(from, to, body);
    if (opened.ok) return { ok: true, from, ...opened.signal };
    const { reason } = opened;
    if (reason === 'replayed') return { ok: false, reason: 'used' };
    if (reason === 'key' || reason === 'seal') return { ok: false, reason: 'other-space' };
    return { ok: false, reason: reason === 'version' ? 'version' : 'malformed' };
  }
}

/** The description of a connection in the making, with the candidates that were found. */
async function described(connection: RTCPeerConnection): Promise<SignalData | undefined> {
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
  const { type, sdp } = connection.localDescription ?? {};
  return (type === 'offer' || type === 'answer') && sdp !== undefined ? { type, sdp } : undefined;
}
