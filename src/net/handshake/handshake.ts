/**
 * The handshake of one link. Before any other byte, each end proves that it knows the space's secret and that
 * it holds the device key it names. It proves this over the very channel that they speak on. Rules NET100 and
 * up in SPEC.md, bytes in docs/protocols/handshake.md.
 *
 * Encrypted signals are not enough. An attacker who has their key and relays them can answer both ends with
 * its own certificates and sit in between. So both proofs cover both DTLS fingerprints (SIGMA, Krawczyk 2003;
 * RFC 8122), and a proof made for one leg is worthless on the other.
 *
 *     hello ⇄ hello        at once, both
 *     proof ⇄ proof        HMAC first, so that only members cost us a verification; then Ed25519
 *
 * An end is up once it has verified the other's proof and sent its own, and its first frames follow that proof.
 *
 * It is pure and synchronous: signing and verifying are effects that inputs answer. Whatever comes, it holds
 * at most one hello and `earlyBytesMax` of frames. After `refuse` and `up`, only frames pass through.
 */
import { assert } from '../../base/assert.ts';
import { equalBytes, sameSecretBytes } from '../../base/bytes.ts';
import type { Deadline } from '../../base/deadlines.ts';
import { deviceIdOf, replicaIdOf, type ReplicaId, type SpaceId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import { protocolVersion } from '../../base/protocol-version.ts';
import { firstKeyEpoch, linkKinds } from '../../base/space-keys.ts';
import { isWeakKey, isWeakEncryptionKey } from '../../base/weak-keys.ts';
import type { Lane, OtherVersion } from '../transport.ts';
import { decodeHello, decodeProof, encodeHello, encodeProof, isProof, type Hello } from './messages.ts';
import { otherRole, transcriptOf, type Role } from './transcript.ts';

/** What stays the same on all links of one open space. */
export interface SpaceIdentity {
  readonly crypto: Crypto;
  readonly spaceId: SpaceId;
  readonly topic: string;
  /** The HMAC key from the space's secret. */
  readonly authentication: Uint8Array;
  readonly deviceKey: Uint8Array;
  readonly sealingKey: Uint8Array;
  readonly tabIndex: number;
  readonly incarnation: number;
  /** In place of `protocolVersion`, for tests of other versions. */
  readonly version?: number;
}

/** What belongs to one link. */
export interface Channel {
  readonly role: Role;
  /** 32 random bytes, never used before. */
  readonly nonce: Uint8Array;
  /**
   * The fingerprints of this end's certificate and of the other's, from the descriptions that made
   * the channel.
   */
  readonly fingerprints: { readonly local: Uint8Array; readonly remote: Uint8Array };
  readonly nowMs: number;
  /** By default, that of a fast line. */
  readonly timeoutMs?: number;
}

export interface ProvenPeer {
  readonly replicaId: ReplicaId;
  readonly deviceKey: Uint8Array;
  readonly sealingKey: Uint8Array;
}

export type HandshakeRefusal =
  /** Something else came instead of a handshake message: a frame, or a message out of turn. */
  | 'early-frame'
  | 'malformed-hello'
  | 'malformed-proof'
  | 'other-version'
  | 'unknown-kind'
  | 'unknown-key-epoch'
  | 'weak-device-key'
  | 'weak-sealing-key'
  /** Our own messages came back. */
  | 'reflected'
  /** The other end has proven that it is this very replica, as `copy` said. */
  | 'ourselves'
  /**
   * It does not know the secret, or the two ends do not see the same link because somebody sits
   * between them.
   */
  | 'wrong-mac'
  /** It does not hold the device key that it names. */
  | 'wrong-signature'
  | 'too-late'
  /** We could not sign. */
  | 'no-signature';

export type HandshakeInput =
  | { readonly type: 'arrived'; readonly lane: Lane; readonly bytes: Uint8Array }
  /** Answers `sign`; undefined if signing failed. */
  | { readonly type: 'signed'; readonly signature: Uint8Array | undefined }
  | { readonly type: 'verified'; readonly holds: boolean }
  | { readonly type: 'time'; readonly nowMs: number };

/** From an open channel to both proofs: a round trip and two signatures. */
export const handshakeDeadline: Deadline = { minMs: 5_000, roundTrips: 4, maxMs: 30_000 };

/** Before its first receipt, an end that is up sends less than this on all its channels. */
export const earlyBytesMax = 256 * 1024;
/** What a frame counts as at least, so that empty ones are bounded too. */
const earlyFrameBytesMin = 64;

export type HandshakeEffect =
  | { readonly type: 'say'; readonly bytes: Uint8Array<ArrayBuffer> }
  /** `theirKey`: the device key that the other end names. The link comes up only if it proves that. */
  | { readonly type: 'sign'; readonly message: Uint8Array; readonly theirKey: Uint8Array }
  | {
      readonly type: 'verify';
      readonly deviceKey: Uint8Array;
      readonly message: Uint8Array;
      readonly signature: Uint8Array;
    }
  /**
   * The other end holds our device key and is the same replica as we are: a copy of our store runs
   * elsewhere. `refuse` follows.
   */
  | { readonly type: 'copy' }
  /** The other end claims another protocol version. `refuse` follows. */
  | { readonly type: 'other-version'; readonly peer: OtherVersion }
  /** Their proof holds, and ours has gone. We may send frames. */
  | { readonly type: 'up'; readonly peer: ProvenPeer }
  /** A frame has arrived from a peer that is up. */
  | { readonly type: 'frame'; readonly lane: Lane; readonly bytes: Uint8Array }
  /** Close the link. */
  | { readonly type: 'refuse'; readonly reason: HandshakeRefusal };

type State =
  /** Nothing has come. */
  | 'greeting'
  /** Their hello is here, their proof is not. */
  | 'hearing'
  /** Their signature is being verified. */
  | 'verifying'
  /** Their proof holds. We are up once our proof has gone. */
  | 'verified'
  | 'up'
  | 'refused';

export function helloOf(identity: SpaceIdentity, nonce: Uint8Array): Uint8Array<ArrayBuffer> {
  const { deviceKey, sealingKey, tabIndex, incarnation, version = protocolVersion } = identity;
  return encodeHello({
    versions: [version],
    kind: linkKinds.edit,
    keyEpoch: firstKeyEpoch,
    nonce,
    deviceKey,
    sealingKey,
    tabIndex,
    incarnation,
  });
}

export class Handshake {
  readonly #identity: SpaceIdentity;
  readonly #channel: Channel;
  readonly #hello: Uint8Array<ArrayBuffer>;
  readonly #version: number;
  #state: State = 'greeting';
  /** Known from their hello on, but believed only once the proofs hold. */
  #theirs: { readonly peer: ProvenPeer; readonly hello: Uint8Array } | undefined;
  #proofSent = false;
  /** Frames of an end that was up before we were. They pass only if its proof holds. */
  #early: Extract<HandshakeEffect, { type: 'frame' }>[] = [];
  #earlyBytes = 0;
  /**
   * They give the same name as ours. Anybody in the space can claim that, so it must be proven like
   * everything else.
   */
  #isCopy = false;

  constructor(identity: SpaceIdentity, channel: Channel) {
    this.#identity = identity;
    this.#channel = channel;
    this.#version = identity.version ?? protocolVersion;
    this.#hello = helloOf(identity, channel.nonce);
  }

  /** The other end has proven itself, and our proof has gone. */
  get isUp(): boolean {
    return this.#state === 'up';
  }

  /** How many bytes we keep of what the other end has sent. */
  get heldBytes(): number {
    return (this.#theirs?.hello.length ?? 0) + this.#earlyBytes;
  }

  /** Call once, when the channel is open, unless our hello has gone ahead. */
  start(): HandshakeEffect[] {
    return [{ type: 'say', bytes: this.#hello }];
  }

  step(input: HandshakeInput): HandshakeEffect[] {
    if (this.#state === 'refused') return [];
    switch (input.type) {
      case 'arrived':
        return this.#arrived(input.lane, input.bytes);
      case 'signed':
        return this.#signed(input.signature);
      case 'verified':
        return this.#verified(input.holds);
      case 'time': {
        const { nowMs: beganMs, timeoutMs = handshakeDeadline.minMs } = this.#channel;
        if (this.#state === 'up' || input.nowMs - beganMs < timeoutMs) return [];
        return this.#refuse('too-late');
      }
    }
  }

  #arrived(lane: Lane, bytes: Uint8Array): HandshakeEffect[] {
    if (this.#state === 'up') return [{ type: 'frame', lane, bytes }];
    if (this.#state === 'greeting') return this.#greeted(bytes);
    if (this.#state === 'hearing' && isProof(bytes)) return this.#proofCame(bytes);
    // A frame may overtake their proof on another channel. But before our proof has gone, they cannot be up.
    this.#earlyBytes += Math.max(bytes.length, earlyFrameBytesMin);
    if (!this.#proofSent || this.#earlyBytes > earlyBytesMax) return this.#refuse('early-frame');
    this.#early.push({ type: 'frame', lane, bytes: bytes.slice() });
    return [];
  }

  #greeted(bytes: Uint8Array): HandshakeEffect[] {
    const decoded = decodeHello(bytes);
    if (!decoded.ok)
      return this.#refuse(decoded.reason === 'not a hello' ? 'early-frame' : 'malformed-hello');
    const hello = decoded.value;
    const version = Math.max(...hello.versions);
    if (version !== this.#version) {
      const peer = { version, deviceId: deviceIdOf(this.#identity.crypto, hello.deviceKey) };
      return [{ type: 'other-version', peer }, ...this.#refuse('other-version')];
    }
    const refused = this.#refusalOf(hello);
    if (refused !== undefined) return this.#refuse(refused);
    const { crypto, spaceId } = this.#identity;
    const { deviceKey, sealingKey, tabIndex, incarnation } = hello;
    const replicaId = replicaIdOf(crypto, deviceKey, spaceId, tabIndex, incarnation);
    const { deviceKey: ownKey, tabIndex: ownTabIndex, incarnation: ownIncarnation } = this.#identity;
    this.#isCopy = replicaId === replicaIdOf(crypto, ownKey, spaceId, ownTabIndex, ownIncarnation);
    this.#theirs = { peer: { replicaId, deviceKey, sealingKey }, hello: bytes.slice() };
    this.#state = 'hearing';
    return [{ type: 'sign', message: this.#transcript(this.#channel.role), theirKey: deviceKey }];
  }

  #refusalOf(hello: Hello): HandshakeRefusal | undefined {
    if (equalBytes(hello.nonce, this.#channel.nonce)) return 'reflected';
    if (hello.kind !== linkKinds.edit) return 'unknown-kind';
    if (hello.keyEpoch !== firstKeyEpoch) return 'unknown-key-epoch';
    if (isWeakKey(hello.deviceKey)) return 'weak-device-key';
    if (isWeakEncryptionKey(hello.sealingKey)) return 'weak-sealing-key';
    return undefined;
  }

  #awaitingProof(): { readonly peer: ProvenPeer; readonly hello: Uint8Array } {
    assert(this.#theirs !== undefined, 'their hello is here');
    return this.#theirs;
  }

  /** What a proof by this role covers. Both hellos must be here. */
  #transcript(prover: Role): Uint8Array<ArrayBuffer> {
    const { role, fingerprints } = this.#channel;
    const own = { fingerprint: fingerprints.local, hello: this.#hello };
    const theirs = { fingerprint: fingerprints.remote, hello: this.#awaitingProof().hello };
    const sides =
      role === 'dialler' ? { dialler: own, answerer: theirs } : { dialler: theirs, answerer: own };
    return transcriptOf(prover, this.#identity.topic, sides);
  }
  #mac(transcript: Uint8Array): Uint8Array {
    return this.#identity.crypto.hmacSha256(this.#identity.authentication, transcript);
  }

  #signed(signature: Uint8Array | undefined): HandshakeEffect[] {
    if (this.#theirs === undefined || this.#proofSent) return [];
    if (signature === undefined) return this.#refuse('no-signature');
    this.#proofSent = true;
    const mac = this.#mac(this.#transcript(this.#channel.role));
    const proof: HandshakeEffect = { type: 'say', bytes: encodeProof({ mac, signature }) };
    return this.#state === 'verified' ? [proof, ...this.#up()] : [proof];
  }

  #proofCame(bytes: Uint8Array): HandshakeEffect[] {
    const decoded = decodeProof(bytes);
    if (!decoded.ok) return this.#refuse('malformed-proof');
    const { mac, signature } = decoded.value;
    const message = this.#transcript(otherRole(this.#channel.role));
    if (!sameSecretBytes(mac, this.#mac(message))) return this.#refuse('wrong-mac');
    this.#state = 'verifying';
    return [{ type: 'verify', deviceKey: this.#awaitingProof().peer.deviceKey, message, signature }];
  }

  #verified(holds: boolean): HandshakeEffect[] {
    if (this.#state !== 'verifying') return [];
    if (!holds) return this.#refuse('wrong-signature');
    this.#state = 'verified';
    return this.#proofSent ? this.#up() : [];
  }

  #up(): HandshakeEffect[] {
    if (this.#isCopy) return [{ type: 'copy' }, ...this.#refuse('ourselves')];
    const { peer } = this.#awaitingProof();
    this.#state = 'up';
    this.#earlyBytes = 0;
    return [{ type: 'up', peer }, ...this.#early.splice(0)];
  }

  #refuse(reason: HandshakeRefusal): HandshakeEffect[] {
    this.#state = 'refused';
    this.#theirs = undefined;
    this.#early = [];
    this.#earlyBytes = 0;
    return [{ type: 'refuse', reason }];
  }
}
