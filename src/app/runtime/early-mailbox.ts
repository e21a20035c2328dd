/**
 * Prefetches from the mailbox. A joiner's first text takes four requests to the mailbox in a row, and the
 * code that makes them is among the last to load. So the page's first script fetches the list and the newest
 * small parts, still encrypted, and those requests are then answered from memory. To the exchange this is
 * only a reply that took long: it validates the parts as usual.
 */
import { equalBytes } from '../../base/bytes.ts';
import { digestOf } from '../../services/mailbox/list-delta.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { Fetch, Request } from '../../services/mailbox/messages.ts';
import type { Reply } from '../../services/mailbox/ports.ts';

/** The parts share the bandwidth with the app's code, and some will not be needed. */
const bytesMax = 64 * 1024;
/** Larger parts mostly hold old history, and take longer than the round trip that they might save. */
const partBytesMax = 16 * 1024;
/** An older list is fetched anew. */
const freshMs = 10_000;

type Send = (server: string, request: Request, signal: AbortSignal) => Promise<Reply>;

export class EarlyMailbox {
  readonly #server: string;
  readonly #token: Uint8Array;
  readonly #reply: Promise<Reply>;
  readonly #staleAtMs = performance.now() + freshMs;
  /** Only the first fetch is served: its list, and then parts until one is missing. */
  #serves: 'list' | 'parts' | 'nothing' = 'list';

  constructor(server: string, token: Uint8Array, send: Send) {
    this.#server = server;
    this.#token = token;
    const signal = AbortSignal.timeout(freshMs);
    this.#reply = fetchNewest(token, request => send(server, request, signal));
  }

  /** Undefined if the request has to go to the server. */
  async answer(server: string, request: Request): Promise<Reply | undefined> {
    if (server !== this.#server || !equalBytes(request.token, this.#token)) return undefined;
    const serves = this.#serves;
    this.#serves = 'nothing';
    if (request.type !== 'fetch' || serves !== (request.wantsBytes ? 'parts' : 'list')) return undefined;
    const reply = await this.#reply;
    if (reply.type !== 'parts' || performance.now() > this.#staleAtMs) return undefined;
    const wanted = reply.parts.filter(({ id }) => request.wantsBytes && !request.known.includes(id));
    const hasWanted = wanted.length > 0 && wanted.every(({ bytes }) => bytes !== undefined);
    if (request.wantsBytes && !hasWanted) return undefined;
    this.#serves = 'parts';
    const parts = reply.parts.map(part => {
      const { bytes: _, ...listed } = part;
      return wanted.includes(part) ? part : listed;
    });
    // The whole list is a valid delta too.
    return { ...reply, parts, ...(request.delta && { digest: digestOf(nobleCrypto, parts) }) };
  }
}

/** The listing, the checkpoint and the latest changes are small, and among the last to be uploaded. */
async function fetchNewest(token: Uint8Array, send: (request: Fetch) => Promise<Reply>): Promise<Reply> {
  const request = { type: 'fetch', token, isVisit: true } as const;
  const list = await send({ ...request, wantsBytes: false, known: [] });
  if (list.type !== 'parts') return list;
  const skipped: string[] = [];
  let room = bytesMax;
  for (const { id, size } of list.parts.toReversed()) {
    if (size <= Math.min(room, partBytesMax)) room -= size;
    else skipped.push(id);
  }
  return skipped.length === list.parts.length ? list : send({ ...request, wantsBytes: true, known: skipped });
}
