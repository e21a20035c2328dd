/** One of the people for whom a browser answers: their keys, their answer, and how far it has come. */
import { toHex } from '../base/bytes.ts';
import { noReply, type SheetReply } from '../base/sheet-reply.ts';
import { plainLine } from '../base/plain-line.ts';
import {
  blankAnswer,
  parseAnswer,
  nodeHashOf,
  requestKeyOf,
  type GuestAnswer,
  type GuestReply,
  type GuestRequest,
} from '../services/guest-links/answer.ts';
import { derive, type LinkKeys, type Tools } from '../services/guest-links/keys.ts';
import { guestLimits } from '../services/guest-links/limits.ts';
import { guestIdOf } from '../services/guest-links/encrypted-answer.ts';
import {
  labelIn,
  receiptKeyOf,
  type Receipt,
  type ReceivedRequest,
  type RequestState,
  type View,
} from '../services/guest-links/view.ts';

/** Shared by the tabs of a browser. */
export interface GuestStorage {
  get(key: string): string | undefined;
  set(key: string, value: string): unknown;
  delete(key: string): unknown;
}

/** The delivery state of the latest answer (GUEST7). */
export type Delivery = 'none' | 'unsent' | 'sent' | 'received' | 'removed';

export interface ShownRequest extends Omit<ReceivedRequest, 'state'> {
  readonly state: RequestState | 'unsent' | 'sent' | 'cancelling';
  /** It is sent, but gets no decision unless a member removes another guest (GUEST28). */
  readonly isLeftOut?: true;
}

/** One value for the link, so that an ending deletes it whole. A line is a tag, a guest's id and a value. Answers have no tag. */
export const answersKeyOf = ({ publisher }: LinkKeys): string => `peerloom/guest/answers/${toHex(publisher)}`;

export class GuestPerson {
  readonly seed: Uint8Array;
  readonly id: string;
  /** Signs puts. It is another for each link, so the host cannot tell which receipt is whose. */
  readonly ownerSecret: Uint8Array;
  readonly owner: string;
  /** Their part in the inbox, as last seen. */
  sent: { readonly part: string; readonly answer: GuestAnswer } | undefined;
  readonly #storage: GuestStorage;
  readonly #answersKey: string;
  readonly #view: () => View | undefined;

  constructor(
    { curves, storage }: Tools & { readonly storage: GuestStorage },
    link: LinkKeys,
    seed: Uint8Array,
    view: () => View | undefined,
  ) {
    this.seed = seed;
    this.id = guestIdOf(curves.signingKeyOf(seed));
    this.ownerSecret = derive('owner', seed, link.publisher);
    this.owner = toHex(curves.signingKeyOf(this.ownerSecret));
    this.#storage = storage;
    this.#answersKey = answersKeyOf(link);
    this.#view = view;
  }

  get receipt(): Receipt | undefined {
    return this.#view()?.receipts[receiptKeyOf(this.id)];
  }

  /** The choices that were renamed or deleted since they replied to them. */
  get changes(): NonNullable<Receipt['changes']> {
    const replied = Object.keys(this.own.replies).map(nodeHashOf);
    return (
      this.receipt?.changes?.filter(({ nodes }) => nodes?.some(node => replied.includes(node)) !== false) ??
      []
    );
  }

  /** The latest one. Once it is received, the receipt says what counts of it. */
  get answer(): GuestAnswer {
    const { own, receipt } = this;
    return receipt === undefined || own.revision > receipt.revision ? own : this.received;
  }

  /** What members have of their answer, which is what counts. */
  get received(): GuestAnswer {
    const { own, receipt = { revision: 0 } } = this;
    const view = this.#view();
    const items = view?.content.kind === 'poll' ? view.content.items : [];
    // Where only totals are shown, no receipt says who chose what.
    const answers = receipt.isRemoved ? [] : [own, parseAnswer(this.#read('counted '))];
    const counted = answers.find(one => one?.revision === receipt.revision)?.replies ?? {};
    const replies = items.flatMap(({ id, duplicates = [] }, at) => {
      const given = [id, ...duplicates].map(one => counted[one]).find(Boolean);
      const reply = (receipt.replies?.[at] ?? given ?? '-') as GuestReply | '-';
      return reply === '-' ? [] : [[id, reply] as const];
    });
    return {
      revision: receipt.revision,
      name: own.name || (this.#storage.get(this.#nameKey) ?? ''),
      replies: Object.fromEntries(replies),
      // A receipt never has these.
      questionReplies: own.questionReplies,
      requests: receipt.requests ?? [],
    };
  }

  /** The document is full, and has no answer of theirs. */
  get isLeftOut(): boolean {
    const { receipt } = this;
    return this.#view()?.isFull === true && (receipt === undefined || receipt.isRemoved === true);
  }

  /** They can still cancel and withdraw (GUEST13). */
  get isOutOfChanges(): boolean {
    return this.answer.revision >= guestLimits.revisions;
  }

  get delivery(): Delivery {
    const { receipt } = this;
    const { revision } = this.own;
    if (receipt !== undefined && receipt.revision >= revision)
      return receipt.isRemoved ? 'removed' : 'received';
    if (revision === 0) return 'none';
    return this.sent?.answer.revision === revision ? 'sent' : 'unsent';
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
          state: isIn(this.sent?.answer.requests ?? [], one) ? 'sent' : 'unsent',
          ...(this.isLeftOut && { isLeftOut: true }),
        })),
    ].map(one => this.#withFormerLabel(one));
  }

  /** From their own answer, which any of their browsers reads back from the inbox. */
  replyTo({ since }: GuestRequest): SheetReply {
    return this.own.questionReplies?.[since] ?? noReply;
  }

  /** A writer knows what a guest saw only while it has that view, so the browser remembers it too (GUEST16). */
  rememberLabel(since: number, label: string): void {
    this.#write(`label ${String(since)} `, plainLine(label));
  }
  #withFormerLabel(request: ShownRequest): ShownRequest {
    const seen = request.was === undefined ? this.#read(`label ${String(request.since)} `) : '';
    const label = labelIn(this.#view(), request.shownAs ?? request.item);
    return seen === '' || label === undefined || plainLine(label) === seen
      ? request
      : { ...request, was: seen };
  }

  /** As this browser has stored it. */
  get own(): GuestAnswer {
    return parseAnswer(this.#read('')) ?? blankAnswer;
  }
  remember(answer: GuestAnswer): void {
    const { own } = this;
    // It counts until the next one is received, which a closed poll never does.
    if (own.revision === this.receipt?.revision && Object.keys(own.replies).length > 0)
      this.#write('counted ', JSON.stringify(own));
    this.#write('', JSON.stringify(answer));
    if (answer.name !== this.#storage.get(this.#nameKey)) this.#storage.set(this.#nameKey, answer.name);
  }
  /** Like the seed, their name outlasts a link: no view has it, and their bookings show under the next link. */
  get #nameKey(): string {
    return `peerloom/guest/name/${this.id}`;
  }

  /** By `since`: the fewest rivals that were counted for each request that is only sent (GUEST18). */
  get rivals(): ReadonlyMap<number, number> {
    const pairs = [...this.#read('rivals ').matchAll(/(\d+),(\d+)/g)];
    return new Map(pairs.map(([, since, count]) => [Number(since), Number(count)]));
  }
  set rivals(rivals: ReadonlyMap<number, number>) {
    this.#write('rivals ', [...rivals].join(' '));
  }

  #read(tag: string): string {
    const prefix = tag + this.id;
    return this.#lines.find(line => line.startsWith(prefix))?.slice(prefix.length) ?? '';
  }
  #write(tag: string, value: string): void {
    if (value === this.#read(tag)) return;
    const prefix = tag + this.id;
    const others = this.#lines.filter(line => !line.startsWith(prefix));
    this.#storage.set(this.#answersKey, [...others, prefix + value].join('\n'));
  }
  get #lines(): string[] {
    return this.#storage.get(this.#answersKey)?.split('\n') ?? [];
  }
}

/** It is in line, or on its way there. */
export const isOnWaitingList = ({ state, waits, position }: ShownRequest): boolean =>
  state === 'received' ? position !== undefined : waits === true && (state === 'sent' || state === 'unsent');

/** It has its place, or may yet get it. */
export const stands = ({ state }: ShownRequest): boolean =>
  ['unsent', 'sent', 'received', 'confirmed', 'conflict'].includes(state);
