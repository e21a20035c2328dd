/** A client of one mailbox that uploads any bytes, for tests and the benchmark. */
import { generateKeyPairSync, randomBytes, sign, type KeyObject } from 'node:crypto';
import { partIdOf, signedPut, type Fetch, type Put } from '../../src/services/mailbox/messages.ts';
import { requestOf, type Fetch as Send } from '../../src/space/web/mailbox-http.ts';
import { hashing } from './store.ts';

export class Uploader {
  readonly token: Uint8Array;
  readonly owner: string;
  readonly #server: string;
  readonly #key: { publicKey: KeyObject; privateKey: KeyObject };
  #send: Send | undefined;

  constructor(port: number, token: Uint8Array = randomBytes(32), key = generateKeyPairSync('ed25519')) {
    this.#key = key;
    this.#server = `ws://127.0.0.1:${String(port)}/signal`;
    this.token = token;
    this.owner = this.#key.publicKey.export({ format: 'der', type: 'spki' }).subarray(-32).toString('hex');
  }

  /** The same uploader at another server. */
  at(port: number): Uploader {
    return new Uploader(port, this.token, this.#key);
  }

  /** From now on its requests name this address, for a server that trusts one proxy. */
  from(address: string): this {
    this.#send = (url, init) => fetch(url, { ...init, headers: { 'x-forwarded-for': address } });
    return this;
  }

  idOf(bytes: Uint8Array): string {
    return partIdOf(hashing, this.owner, bytes);
  }
  sign(message: Uint8Array): Uint8Array {
    return sign(null, message, this.#key.privateKey);
  }

  /** Resolves with `stored`, or the reason why not. */
  async put(bytes: Uint8Array, changes: Partial<Put> = {}): Promise<string> {
    const { token, owner } = this;
    const put = {
      type: 'put',
      token,
      owner,
      bytes,
      isLock: false,
      replaces: [],
      seenLocks: [],
      ...changes,
    } as const;
    const request = { signature: this.sign(signedPut(put, this.idOf(bytes))), ...put };
    const reply = await requestOf(this.#server, request, new AbortController().signal, this.#send);
    return reply.type === 'refused' ? reply.reason : reply.type;
  }

  /** Rejects with the reason for a refusal. */
  async fetch(changes: Partial<Fetch> = {}) {
    const request = {
      type: 'fetch',
      token: this.token,
      isVisit: true,
      wantsBytes: true,
      known: [],
      ...changes,
    } as const;
    const reply = await requestOf(this.#server, request, new AbortController().signal, this.#send);
    if (reply.type !== 'parts') throw new Error(reply.type === 'refused' ? reply.reason : reply.type);
    return reply.parts;
  }
  async ids(): Promise<string[]> {
    return (await this.fetch({ wantsBytes: false, isVisit: false })).map(({ id }) => id);
  }
}
