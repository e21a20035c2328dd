/**
 * A client of one host. It remembers each mailbox's list of parts (uploads), so that a fetch costs what has
 * changed (MAIL24). Callers always get the whole list.
 */
import { toHex } from '../../base/bytes.ts';
import type { Crypto } from '../../base/ports.ts';
import { anchorsOf, applyDelta, digestOf } from './list-delta.ts';
import type { Fetch, Part, Request } from './messages.ts';
import { wait, type Later, type Reply, type Steps } from './ports.ts';

/** A shorter list is about as cheap as a delta, which takes a second round trip for new parts. */
const deltaFromParts = 4;
/** After this many, the wanted parts are being replaced faster than they can be named. */
const deltasMax = 3;

interface List {
  readonly parts: readonly Part[];
  readonly digest: string;
}

export class HostClient {
  readonly #crypto: Crypto;
  /** By token. */
  readonly #lists = new Map<string, List>();

  constructor(crypto: Crypto) {
    this.#crypto = crypto;
  }

  *request(request: Request, send: Send): Steps<Reply> {
    const changed = request.type === 'fetch' ? yield* this.#fetchDelta(request, send) : undefined;
    if (changed !== undefined) return changed;
    const reply = yield* wait(send(request));
    if (reply.type === 'parts') this.#remember(request, reply.parts, digestOf(this.#crypto, reply.parts));
    return reply;
  }

  /** Undefined if the whole list has to be fetched. */
  *#fetchDelta(fetch: Fetch, send: Send): Steps<Reply | undefined> {
    const known = new Set(fetch.known);
    const isWanted = ({ id }: Part): boolean => fetch.wantsBytes && !known.has(id);
    for (let asked = 0; asked < deltasMax; asked++) {
      const list = this.#lists.get(toHex(fetch.token));
      if (list === undefined || list.parts.length < deltaFromParts) return undefined;
      const delta = {
        anchors: anchorsOf(list.parts),
        wanted: list.parts.filter(isWanted).map(({ id }) => id),
      };
      const reply = yield* wait(send({ ...fetch, delta }));
      if (reply.type !== 'parts') return reply;
      const parts = applyDelta<(typeof reply.parts)[number]>(list.parts, reply.parts);
      const digest = reply.parts.length === 0 ? list.digest : digestOf(this.#crypto, parts);
      if (digest !== reply.digest) return undefined;
      this.#remember(fetch, parts, digest);
      if (parts.some(({ bytes }) => bytes !== undefined) || !parts.some(isWanted)) return { ...reply, parts };
    }
    return undefined;
  }

  #remember({ token }: Request, parts: readonly Part[], digest: string): void {
    const withoutBytes = parts.map(({ id, owner, isLock, size }) => ({ id, owner, isLock, size }));
    this.#lists.set(toHex(token), { parts: withoutBytes, digest });
  }
}

type Send = (request: Request) => Later<Reply>;
