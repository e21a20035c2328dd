/**
 * Encrypts a forwarded message that has one recipient, since every member passes its envelope on. The two
 * exchange X25519 keys in signed envelopes before the first one. See docs/protocols/transient.md.
 */
import { concatBytes, utf8 } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { isWeakEncryptionKey } from '../../base/weak-keys.ts';
import { Forwarding, type ForwardingHost } from './forwarding.ts';
import { tag, type Envelope } from './wire.ts';

const kinds = { askKey: 4, key: 5, encrypted: 6 } as const;
const publicKeyBytes = 32;
const nonceBytes = 12;
/** A member who does not answer, such as a tab of the app, delays the sender's later messages by this much. */
const answerWithinMs = 5000;

type Key = Awaited<ReturnType<typeof crypto.subtle.deriveKey>>;

interface Partner {
  readonly session: string;
  /** Undefined: it has not answered in time. */
  readonly key: Promise<Key | undefined>;
  /** Set while we wait for its answer. */
  answered?: ((key: Promise<Key>) => void) | undefined;
}

async function newKeyPair() {
  const pair = await crypto.subtle.generateKey('X25519', false, ['deriveKey']);
  const { privateKey, publicKey } = pair as Record<'privateKey' | 'publicKey', Key>;
  return { privateKey, publicKey: new Uint8Array(await crypto.subtle.exportKey('raw', publicKey)) };
}

/** Both directions share a key, so the sender is authenticated too. */
const cipherOf = (iv: Uint8Array, from: ReplicaId) =>
  ({ name: 'AES-GCM', iv: new Uint8Array(iv), additionalData: new Uint8Array(utf8(from)) }) as const;

/** @internal */
export class PrivateMessages {
  readonly forwarding: Forwarding;
  readonly #host: ForwardingHost;
  readonly #partners = new Map<ReplicaId, Partner>();
  #own: ReturnType<typeof newKeyPair> | undefined;
  /** Messages keep their order, although only some wait for a key or a cipher. */
  #outgoing: Promise<void> = Promise.resolve();
  #incoming: Promise<void> = Promise.resolve();

  constructor(host: ForwardingHost) {
    this.#host = host;
    this.forwarding = new Forwarding({
      ...host,
      deliver: envelope => void (this.#incoming = this.#incoming.then(() => this.#receive(envelope))),
    });
  }

  sendToAll(packet: Uint8Array, sessions: readonly string[]): void {
    this.#outgoing = this.#outgoing.then(() => this.forwarding.send(packet, sessions));
  }

  sendTo(packet: Uint8Array, id: ReplicaId, session: string): void {
    const known = this.#partners.get(id);
    const partner = known?.session === session ? known : this.#ask(id, session);
    this.#outgoing = this.#outgoing.then(async () => {
      const key = await partner.key;
      if (key === undefined) return;
      const nonce = crypto.getRandomValues(new Uint8Array(nonceBytes));
      const cipher = cipherOf(nonce, this.#host.overlay.self().from);
      const encrypted = new Uint8Array(await crypto.subtle.encrypt(cipher, key, new Uint8Array(packet)));
      this.forwarding.send(concatBytes(Uint8Array.of(tag, kinds.encrypted), nonce, encrypted), [session]);
    });
  }

  #ask(id: ReplicaId, session: string): Partner {
    let answered: Partner['answered'];
    const key = new Promise<Key | undefined>(resolve => {
      const timer = setTimeout(() => {
        if (this.#partners.get(id) === partner) this.#partners.delete(id);
        resolve(undefined);
      }, answerWithinMs);
      answered = agreed => {
        clearTimeout(timer);
        resolve(agreed);
      };
    });
    const partner = { session, key, answered };
    this.#partners.set(id, partner);
    void this.#sendKey(kinds.askKey, session);
    return partner;
  }

  async #sendKey(kind: number, session: string): Promise<void> {
    const { publicKey } = await (this.#own ??= newKeyPair());
    this.forwarding.send(concatBytes(Uint8Array.of(tag, kind), publicKey), [session]);
  }

  async #agree(bytes: Uint8Array): Promise<Key> {
    const { privateKey } = await (this.#own ??= newKeyPair());
    const theirs = await crypto.subtle.importKey('raw', new Uint8Array(bytes), 'X25519', false, []);
    const agreement = { name: 'X25519', public: theirs };
    const aes = { name: 'AES-GCM', length: 256 };
    return crypto.subtle.deriveKey(agreement, privateKey, aes, false, ['encrypt', 'decrypt']);
  }

  async #receive(envelope: Envelope): Promise<void> {
    const { from, session, to, packet } = envelope;
    const kind = packet[1] ?? 0;
    if (kind < kinds.askKey) this.#host.deliver(envelope);
    if (kind < kinds.askKey || !to.includes(this.#host.overlay.self().session)) return;
    const body = packet.subarray(2);
    const known = this.#partners.get(from);
    const partner = known?.session === session ? known : undefined;
    if (kind === kinds.encrypted) {
      const key = partner?.answered ? undefined : await partner?.key;
      const cipher = cipherOf(body.subarray(0, nonceBytes), from);
      // What does not decrypt is dropped, like any malformed packet.
      const plain = await (key && crypto.subtle.decrypt(cipher, key, body.slice(nonceBytes)))?.catch(
        () => undefined,
      );
      if (plain !== undefined) this.#host.deliver({ ...envelope, packet: new Uint8Array(plain) });
    } else if (body.length === publicKeyBytes && !isWeakEncryptionKey(body)) {
      const key = this.#agree(body);
      partner?.answered?.(key);
      this.#partners.set(from, { session, key });
      if (kind === kinds.askKey) await this.#sendKey(kinds.key, session);
    }
  }
}
