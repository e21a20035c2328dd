/** One guest on one device, without a screen or a timer: it reads the view, and keeps its answer in the inbox. */
import { fromHex, toHex } from '../base/bytes.ts';
import type { MailboxFailure } from '../mailbox/ports.ts';
import {
  blankAnswer,
  cleanGuestName,
  parseAnswer,
  requestKeyOf,
  type GuestAnswer,
  type GuestReply,
  type GuestRequest,
} from './answer.ts';
import {
  derive,
  encodeFragment,
  inboxTokenOf,
  keyBytes,
  viewTokenOf,
  type LinkKeys,
  type Tools,
} from './keys.ts';
import { fetchParts, HostFailure, idOf, signPut, store, type Host } from './parts.ts';
import { guestIdOf, openAnswer, sealAnswer, sealingSecretOf } from './sealed-answer.ts';
import { marksOf, openView, receiptKeyOf, type Receipt, type RequestState, type View } from './view.ts';

export interface GuestPorts extends Tools {
  readonly host: Host;
  /** Shared by the tabs of a device. */
  readonly storage: {
    get(key: string): string | undefined;
    set(key: string, value: string): unknown;
    delete(key: string): unknown;
  };
}

/** `missing`: the host has no view. It has expired or was lost, and the next member publishes it again. */
export type LinkState = 'loading' | 'open' | 'missing' | 'ended' | 'newer' | 'damaged';
/** Of the latest answer (GUEST7). */
export type Delivery = 'none' | 'unsent' | 'sent' | 'received' | 'removed';

export interface ShownRequest extends GuestRequest {
  readonly state: RequestState | 'unsent' | 'sent' | 'cancelling';
  readonly shownAs?: string;
}

interface Identity {
  readonly seed: Uint8Array;
  readonly id: string;
  /** Signs puts. It is another for each link, so the host cannot tell which receipt is whose. */
  readonly ownerSecret: Uint8Array;
  readonly owner: string;
}

export class GuestClient {
  state: LinkState = 'loading';
  view: View | undefined;
  /** Why the last exchange did not finish. */
  failure: MailboxFailure | undefined;
  /** Other guests' answers that the view does not include. */
  waiting = 0;
  readonly #ports: GuestPorts;
  readonly #link: LinkKeys;
  #identity: Identity | undefined;
  #viewPart: string | undefined;
  /** This guest's part in the inbox, as last seen. */
  #sent: { readonly part: string; readonly answer: GuestAnswer } | undefined;
  #running: Promise<unknown> = Promise.resolve();

  constructor(ports: GuestPorts, link: LinkKeys) {
    this.#ports = ports;
    this.#link = link;
  }

  /** Opens this guest's answer on any device. */
  get personalFragment(): string {
    return encodeFragment({ ...this.#link, seed: this.#identity?.seed });
  }
  get receipt(): Receipt | undefined {
    return this.#identity && this.view?.receipts[receiptKeyOf(this.#identity.id)];
  }

  /** The latest one. Once it is received, the receipt says what counts of it. */
  get answer(): GuestAnswer {
    const { receipt, view } = this;
    const own = this.#own;
    if (receipt === undefined || own.revision > receipt.revision) return own;
    const items = view?.content.kind === 'poll' ? view.content.items : [];
    const replies = items.flatMap(({ id }, at) => {
      const reply = (receipt.replies?.[at] ?? '-') as GuestReply | '-';
      return reply === '-' ? [] : [[id, reply] as const];
    });
    return {
      revision: receipt.revision,
      name: own.name,
      replies: Object.fromEntries(replies),
      requests: receipt.requests ?? [],
    };
  }

  get delivery(): Delivery {
    const { receipt } = this;
    const { revision } = this.#own;
    if (receipt !== undefined && receipt.revision >= revision)
      return receipt.isRemoved ? 'removed' : 'received';
    if (revision === 0) return 'none';
    return this.#sent?.answer.revision === revision ? 'sent' : 'unsent';
  }

  /** Those of the answer, and those that stand until their cancellation is received. */
  get requests(): ShownRequest[] {
    const received = this.receipt?.requests ?? [];
    const asked = this.answer.requests;
    const isIn = (all: readonly GuestRequest[], one: GuestRequest): boolean =>
      all.map(requestKeyOf).includes(requestKeyOf(one));
    return [
      ...received.flatMap((one): ShownRequest | [] =>
        isIn(asked, one) ? one : stands(one) ? { ...one, state: 'cancelling' } : [],
      ),
      ...asked
        .filter(one => !isIn(received, one))
        .map((one): ShownRequest => ({
          ...one,
          state: isIn(this.#sent?.answer.requests ?? [], one) ? 'sent' : 'unsent',
        })),
    ];
  }

  /** Fetches the view, and sends the answer if the inbox lacks it (GUEST9). */
  refresh(): Promise<void> {
    return this.#inTurn(() => this.#exchange());
  }

  /** These resolve to false if the link is not open, or the answer would be beyond a limit. */
  reply(name: string, replies: GuestAnswer['replies']): Promise<boolean> {
    return this.#change(name, () => ({ replies }));
  }
  book(name: string, item: string, place = 0): Promise<boolean> {
    return this.#change(name, since => ({
      requests: [...this.requests.filter(stands), { item, place, since }],
    }));
  }
  cancel(name: string, request: GuestRequest): Promise<boolean> {
    return this.#change(name, () => ({
      requests: this.requests.filter(one => stands(one) && requestKeyOf(one) !== requestKeyOf(request)),
    }));
  }

  #change(name: string, change: (revision: number) => Partial<GuestAnswer>): Promise<boolean> {
    return this.#inTurn(async () => {
      // Another device may have answered since.
      await this.#exchange();
      const revision = this.answer.revision + 1;
      const answer = parseAnswer(
        JSON.stringify({ ...this.answer, ...change(revision), revision, name: cleanGuestName(name) }),
      );
      // A paused view has no receipts to continue from.
      if (answer === undefined || (this.view?.content.kind ?? 'paused') === 'paused') return false;
      this.#remember(answer);
      await this.#attempt(() => this.#send());
      return true;
    });
  }

  #inTurn<Result>(task: () => Promise<Result>): Promise<Result> {
    const turn = this.#running.then(task, task);
    this.#running = turn;
    return turn;
  }
  async #attempt(task: () => Promise<void>): Promise<void> {
    try {
      await task();
      this.failure = undefined;
    } catch (error) {
      if (!(error instanceof HostFailure)) throw error;
      this.failure = error.reason;
    }
  }
  #exchange(): Promise<void> {
    return this.#attempt(async () => {
      if (this.state !== 'ended') await this.#fetchView();
      if (this.view === undefined || this.view.content.kind === 'page') return;
      this.#identity ??= this.#identify(this.view);
      await this.#fetchInbox(this.view, this.#identity);
      await this.#send();
    });
  }

  async #fetchView(): Promise<void> {
    const publisher = toHex(this.#link.publisher);
    const parts = await fetchParts(
      this.#ports.host,
      viewTokenOf(this.#link),
      false,
      ({ owner, id }) => owner === publisher && id !== this.#viewPart,
    );
    const part = parts.findLast(({ owner }) => owner === publisher);
    if (part === undefined && this.view === undefined) this.state = 'missing';
    if (part?.bytes === undefined) return;
    const opened = await openView(this.#ports, this.#link, part.bytes);
    this.#viewPart = part.id;
    if (opened === 'ended') this.#ports.storage.delete(this.#answersKey);
    if (typeof opened === 'string') {
      this.state = opened;
      this.view = undefined;
    } else if (opened.sequence >= (this.view?.sequence ?? 0)) {
      this.state = 'open';
      this.view = opened;
    }
  }

  /** A personal link counts for this visit. It replaces no other guest's key on this device. */
  #identify({ subject }: View): Identity {
    const { curves, randomBytes, storage } = this.#ports;
    const key = `peerloom/guest/seed/${subject}`;
    const [stored] = /^[0-9a-f]{64}$/.exec(storage.get(key) ?? '') ?? [];
    const seed = this.#link.seed ?? (stored === undefined ? randomBytes(keyBytes) : fromHex(stored));
    if (stored === undefined) storage.set(key, toHex(seed));
    const ownerSecret = derive('owner', seed, this.#link.publisher);
    return {
      seed,
      id: guestIdOf(curves.signingKeyOf(seed)),
      ownerSecret,
      owner: toHex(curves.signingKeyOf(ownerSecret)),
    };
  }

  async #fetchInbox({ inboxKey, read }: View, { owner, seed, id }: Identity): Promise<void> {
    const { curves, host } = this.#ports;
    const parts = await fetchParts(
      host,
      inboxTokenOf(this.#link),
      false,
      part => part.owner === owner && part.id !== this.#sent?.part,
    );
    const own = parts.findLast(part => part.owner === owner);
    this.waiting = marksOf(parts).filter(
      mark => !read.includes(mark) && own?.id.startsWith(mark) !== true,
    ).length;
    if (own === undefined) this.#sent = undefined;
    if (own?.bytes === undefined) return;
    const signed = await openAnswer(this.#ports, this.#link, own.bytes, () =>
      curves.agree(sealingSecretOf(seed, this.#link), fromHex(inboxKey)),
    );
    this.#sent = signed?.id === id ? { part: own.id, answer: signed.answer } : undefined;
    if (this.#sent !== undefined && this.#sent.answer.revision >= this.#own.revision)
      this.#remember(this.#sent.answer);
  }

  async #send(): Promise<void> {
    const answer = this.#own;
    if (this.view === undefined || this.#identity === undefined || this.delivery !== 'unsent') return;
    const { seed, ownerSecret } = this.#identity;
    const bytes = await sealAnswer(this.#ports, this.#link, seed, fromHex(this.view.inboxKey), answer);
    const put = signPut(this.#ports.curves, ownerSecret, inboxTokenOf(this.#link), bytes);
    await store(this.#ports.host, put);
    this.#sent = { part: idOf(put), answer };
  }

  /** One value for the link, so that an ending deletes it whole. It has a line for each guest: the id, then the answer. */
  get #answersKey(): string {
    return `peerloom/guest/answers/${toHex(this.#link.publisher)}`;
  }
  get #lines(): string[] {
    return this.#ports.storage.get(this.#answersKey)?.split('\n') ?? [];
  }
  get #own(): GuestAnswer {
    const id = this.#identity?.id;
    const json = id && this.#lines.find(line => line.startsWith(id))?.slice(id.length);
    return parseAnswer(json ?? '') ?? blankAnswer;
  }
  #remember(answer: GuestAnswer): void {
    const id = this.#identity?.id ?? '';
    const others = this.#lines.filter(line => !line.startsWith(id));
    this.#ports.storage.set(this.#answersKey, [...others, id + JSON.stringify(answer)].join('\n'));
  }
}

/** It has its place, or may yet get it. */
export const stands = ({ state }: ShownRequest): boolean =>
  ['unsent', 'sent', 'received', 'confirmed', 'conflict'].includes(state);
