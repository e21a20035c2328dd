/**
 * The server's mailboxes for one guest link, as a member reads and writes them: one has the **view** that
 * guests see, and the **inbox** has their answers. Each part (upload) is fetched and decrypted once.
 */
import { toHex } from '../../base/bytes.ts';
import { inboxTokenOf, viewTokenOf, type LinkKeys, type Tools } from '../../services/guest-links/keys.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import { fetchParts, idOf, signPut, store, type Host } from '../../services/guest-links/parts.ts';
import { openAnswer, type SignedAnswer } from '../../services/guest-links/encrypted-answer.ts';
import { marksOf, openView, encryptView, type View } from '../../services/guest-links/view.ts';
import { inboxSecretOf, linkKeysOf } from './views.ts';
import { RequestQueue } from '../../services/guest-links/queue.ts';

export class LinkMailboxes {
  readonly id: string;
  readonly queue: RequestQueue;
  readonly secret: Uint8Array;
  /** Undefined: the host has no view. */
  published: Awaited<ReturnType<typeof openView>> | undefined;
  /** Undefined until this device has been handed it. */
  publishingKey: Uint8Array | undefined;
  read: View['read'] = [];
  readonly #tools: Tools;
  readonly #host: Host;
  readonly #keys: LinkKeys;
  #viewPart: string | undefined;
  /** By the id of a part, oldest first. Undefined: it is no answer. */
  #inbox = new Map<string, SignedAnswer | undefined>();

  constructor(tools: Tools, host: Host, id: string, secret: Uint8Array) {
    this.#tools = tools;
    this.#host = host;
    this.#keys = linkKeysOf(id, secret);
    this.id = id;
    this.secret = secret;
    this.queue = new RequestQueue(tools, host, this.#keys);
  }

  /** What guests see. */
  get view(): View | undefined {
    return typeof this.published === 'object' ? this.published : undefined;
  }
  get answers(): SignedAnswer[] {
    return [...this.#inbox.values()].filter(answer => answer !== undefined);
  }

  async fetchView(): Promise<void> {
    const publisher = toHex(this.#keys.publisher);
    const parts = await fetchParts(
      this.#host,
      viewTokenOf(this.#keys),
      ({ owner, id }) => owner === publisher && id !== this.#viewPart,
    );
    const part = parts.findLast(({ owner }) => owner === publisher);
    if (part !== undefined && part.bytes === undefined) return;
    this.#viewPart = part?.id;
    this.published = part?.bytes && (await openView(this.#tools, this.#keys, part.bytes));
  }

  async fetchInbox(): Promise<void> {
    const secret = inboxSecretOf(this.secret);
    const parts = await fetchParts(
      this.#host,
      inboxTokenOf(this.#keys),
      ({ id, size }) => size <= guestLimits.answerBytes && !this.#inbox.has(id),
    );
    const inbox = new Map<string, SignedAnswer | undefined>();
    for (const { id, bytes, size } of parts)
      if (bytes !== undefined)
        inbox.set(
          id,
          await openAnswer(this.#tools, this.#keys, bytes, key => this.#tools.curves.agree(secret, key)),
        );
      else if (this.#inbox.has(id) || size > guestLimits.answerBytes) inbox.set(id, this.#inbox.get(id));
    this.#inbox = inbox;
    this.read = marksOf(parts.filter(({ id }) => inbox.has(id)));
  }

  /** False if the host's view has changed since it was fetched: that may be a later one, or the ending. */
  async publish(key: Uint8Array, next: View): Promise<boolean> {
    const before = this.#viewPart;
    await this.fetchView();
    if (this.#viewPart !== before) return false;
    const view = {
      ...next,
      sequence: Math.max(next.sequence, typeof this.published === 'object' ? this.published.sequence + 1 : 0),
    };
    const put = signPut(
      this.#tools.curves,
      key,
      viewTokenOf(this.#keys),
      await encryptView(this.#tools, this.#keys, key, view),
    );
    await store(this.#host, put);
    this.#viewPart = idOf(put);
    this.published = view;
    return true;
  }
}
