/**
 * The queue of a sheet's requests (GUEST15). A changed answer moves to the end of the inbox (the server's
 * mailbox for guests' answers), and only members can read it. So each request also leaves a nameless entry in
 * a third mailbox, where it stays in the host's order for all guests to see.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import { isBinding } from '../mailbox/admission.ts';
import { isRequest, requestKeyOf, type GuestRequest } from './answer.ts';
import { derive, encrypt, decrypt, keyBytes, queueTokenOf, type LinkKeys, type Tools } from './keys.ts';
import { fetchParts, HostFailure, idOf, signPut, store, type Host } from './parts.ts';
import { receiptKeyOf } from './view.ts';

const entryBytesMax = 256;

/** Pinned: stored by field name. */
export interface QueueEntry extends GuestRequest {
  /** `receiptKeyOf` its guest. */
  readonly guest: string;
}

const keyOf = (entry: QueueEntry): string => `${entry.guest} ${requestKeyOf(entry)}`;

export class RequestQueue {
  readonly #tools: Tools;
  readonly #host: Host;
  readonly #link: LinkKeys;
  readonly #token: Uint8Array;
  /** By the id of a part, oldest first. */
  #parts = new Map<string, { readonly owner: string; readonly entry: QueueEntry | undefined }>();
  #isProtected = false;

  constructor(tools: Tools, host: Host, link: LinkKeys) {
    this.#tools = tools;
    this.#host = host;
    this.#link = link;
    this.#token = queueTokenOf(link);
  }

  /** The earliest first, and each once. */
  get entries(): QueueEntry[] {
    const all = [...this.#parts.values()].flatMap(({ entry }) => entry ?? []);
    return [...new Map(all.map(entry => [keyOf(entry), entry])).values()];
  }

  async fetch(): Promise<void> {
    const known = this.#parts;
    const parts = await fetchParts(
      this.#host,
      this.#token,
      ({ id, size }) => size > 0 && size <= entryBytesMax && !known.has(id),
    );
    const listed: typeof known = new Map();
    for (const { id, owner, bytes } of parts) {
      const part = bytes === undefined ? known.get(id) : { owner, entry: await this.#open(bytes) };
      if (part !== undefined) listed.set(id, part);
    }
    this.#parts = listed;
  }

  /** Binds the mailbox to a key that nobody keeps. A guest who bound it could delete others' entries (MAIL30). */
  async protect(): Promise<void> {
    // The host refuses a second binding, and a browser logs each refusal as an error.
    this.#isProtected ||= (await fetchParts(this.#host, this.#token, () => false)).some(isBinding);
    if (this.#isProtected) return;
    const { curves, randomBytes } = this.#tools;
    const terms = { isLock: false, replaces: [] };
    const reply = await this.#host(
      signPut(curves, randomBytes(keyBytes), this.#token, new Uint8Array(), terms),
    );
    this.#isProtected = reply.type === 'stored' || (reply.type === 'refused' && reply.reason === 'not-owner');
  }

  /** Makes a guest's entries those of `requests`. The ones that are there already keep their positions. */
  async update(
    { id, seed }: { readonly id: string; readonly seed: Uint8Array },
    requests: readonly GuestRequest[],
  ): Promise<void> {
    const { curves } = this.#tools;
    const ownerSecret = derive('queue-owner', seed, this.#link.publisher);
    const owner = toHex(curves.signingKeyOf(ownerSecret));
    const own = [...this.#parts].filter(([, part]) => part.owner === owner);
    const wanted = requests.map(({ item, place, since }) => ({
      guest: receiptKeyOf(id),
      item,
      place,
      since,
    }));
    const isSame = (a: QueueEntry | undefined, b: QueueEntry): boolean =>
      a !== undefined && keyOf(a) === keyOf(b);
    const replaces = own.flatMap(([part, { entry }]) => (wanted.some(one => isSame(entry, one)) ? [] : part));
    const added = wanted.filter(one => !own.some(([, { entry }]) => isSame(entry, one)));
    // A part can only be replaced, so a cancellation leaves an empty one.
    for (const entry of added.length === 0 && replaces.length > 0 ? [undefined] : added) {
      const bytes = await encrypt(
        this.#tools,
        this.#link.secret,
        utf8(JSON.stringify(entry ?? {}).padEnd(100)),
      );
      const put = signPut(curves, ownerSecret, this.#token, bytes, { isLock: false, replaces });
      try {
        await store(this.#host, put);
      } catch (error) {
        // Anybody with the link can fill or lock this mailbox. The answer then counts by its position in the
        // inbox.
        if (error instanceof HostFailure && !['unreachable', 'rate', 'disk'].includes(error.reason)) return;
        throw error;
      }
      for (const part of replaces) this.#parts.delete(part);
      this.#parts.set(idOf(put), { owner, entry });
    }
  }

  /**
   * The requests of `answers`, which are in the inbox's order, the earliest first. One without an entry, as from a page of
   * 1.1, comes after all that are known to be earlier.
   */
  inOrder(
    answers: readonly {
      readonly id: string;
      readonly answer: { readonly requests: readonly GuestRequest[] };
    }[],
  ): GuestRequest[] {
    const positions = new Map(this.entries.map((entry, at) => [keyOf(entry), at]));
    const ranked: { readonly request: GuestRequest; readonly at: number }[] = [];
    let latest = -1;
    for (const { id, answer } of answers)
      for (const request of answer.requests) {
        const at = positions.get(keyOf({ ...request, guest: receiptKeyOf(id) })) ?? latest;
        latest = Math.max(latest, at);
        ranked.push({ request, at });
      }
    return ranked.sort((a, b) => a.at - b.at).map(({ request }) => request);
  }

  async #open(bytes: Uint8Array): Promise<QueueEntry | undefined> {
    try {
      const entry = JSON.parse(
        new TextDecoder().decode(await decrypt(this.#tools, this.#link.secret, bytes)),
      ) as QueueEntry;
      return typeof entry.guest === 'string' && isRequest(entry) ? entry : undefined;
    } catch {
      // Its author is a stranger.
      return undefined;
    }
  }
}
