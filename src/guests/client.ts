/**
 * The guest's side of a guest link, without UI or timers: it reads the view that members publish, and stores
 * its people's answers in the inbox (src/services/guest-links/SPEC.md).
 */
import { equalBytes, fromHex, toHex } from '../base/bytes.ts';
import { noReply, type SheetReply } from '../base/sheet-reply.ts';
import type { Part } from '../services/mailbox/messages.ts';
import type { MailboxFailure } from '../services/mailbox/ports.ts';
import {
  isSameName,
  parseAnswer,
  requestKeyOf,
  type GuestAnswer,
  type GuestRequest,
} from '../services/guest-links/answer.ts';
import { decodeDraft, draftKeyOf, encodeDraft, type Draft } from './draft.ts';
import { mayLackRoom, recount, undecidedFor } from './forecast.ts';
import { readSeenView, seenViewKeyOf, storeSeenView, type SeenView } from './seen-view.ts';
import {
  encodeFragment,
  inboxTokenOf,
  keyBytes,
  viewTokenOf,
  type LinkKeys,
  type Tools,
} from '../services/guest-links/keys.ts';
import { fetchParts, HostFailure, idOf, signPut, store, type Host } from '../services/guest-links/parts.ts';
import {
  answersKeyOf,
  GuestPerson,
  stands,
  type Delivery,
  type GuestStorage,
  type ShownRequest,
} from './person.ts';
import { RequestQueue } from '../services/guest-links/queue.ts';
import {
  fitsInbox,
  openAnswer,
  encryptAnswer,
  encryptionSecretOf,
} from '../services/guest-links/encrypted-answer.ts';
import {
  isClosed,
  labelIn,
  marksOf,
  openView,
  receiptKeyOf,
  type SheetContent,
  type View,
} from '../services/guest-links/view.ts';

export interface GuestPorts extends Tools {
  readonly host: Host;
  readonly storage: GuestStorage;
  /** This browser's clock. Without it, only a member's clock says which bookings are over (GUEST17). */
  readonly wallMs?: () => number;
  /** Notifies a member whose tabs are closed (src/services/push). */
  readonly ring?: (bell: string) => unknown;
}

/**
 * `missing`: the host has no view. It has expired or was lost, and the next member publishes it again.
 * `blocked`: by the host's operator.
 */
export type LinkState = 'loading' | 'open' | 'missing' | 'ended' | 'blocked' | 'newer' | 'damaged';

/** Undefined if it is beyond a limit. */
function checked(draft: GuestAnswer): GuestAnswer | undefined {
  const answer = parseAnswer(JSON.stringify(draft));
  return answer && fitsInbox(answer) ? answer : undefined;
}

const withReply = ({ own }: GuestPerson, since: number, reply: SheetReply) => ({
  questionReplies: { ...own.questionReplies, [since]: reply },
});

function withRequest(
  person: GuestPerson,
  request: Omit<GuestRequest, 'since'>,
  reply: SheetReply,
): Pick<GuestAnswer, 'requests' | 'questionReplies'> {
  const since = person.answer.revision + 1;
  const requests = [...person.requests.filter(stands), { ...request, since }];
  return reply.text === ''
    ? { requests, questionReplies: person.own.questionReplies }
    : { requests, ...withReply(person, since, reply) };
}

export class GuestClient {
  state: LinkState = 'loading';
  view: View | undefined;
  /** Why the last exchange did not finish. */
  failure: MailboxFailure | undefined;
  /** Other browsers' answers that the view does not include. */
  waiting = 0;
  /** The host's view is older than `view`, as after a restore from a backup (GUEST27). */
  isHostBehind = false;
  /** Everybody whom this browser knows for this document, the earliest first (GUEST14). */
  people: readonly GuestPerson[] = [];
  /** Whose answer is shown and changed. */
  person: GuestPerson;
  readonly #ports: GuestPorts;
  readonly #link: LinkKeys;
  readonly #queue: RequestQueue;
  #viewPart: string | undefined;
  /** `view` as it came from the host. */
  #shown: SeenView | undefined;
  /** The inbox as last listed, oldest first. */
  #inbox: readonly Part[] = [];
  #running: Promise<unknown> = Promise.resolve();

  constructor(ports: GuestPorts, link: LinkKeys) {
    this.#ports = ports;
    this.#link = link;
    this.#queue = new RequestQueue(ports, ports.host, link);
    this.person = this.newPerson(link.seed);
  }

  /** Opens this person's answer on any device. */
  get personalFragment(): string {
    return this.fragmentOf(this.person);
  }
  fragmentOf({ seed }: GuestPerson): string {
    return encodeFragment({ ...this.#link, seed });
  }
  get answer(): GuestAnswer {
    return this.person.answer;
  }
  get delivery(): Delivery {
    return this.person.delivery;
  }
  get requests(): ShownRequest[] {
    return this.person.requests;
  }

  /** Stores what the shown person has typed or ticked and not sent. */
  storeDraft(draft: Draft): void {
    const person = this.people.includes(this.person) ? this.person.id : '';
    this.#ports.storage.set(
      draftKeyOf(this.#link),
      encodeDraft({ ...draft, person, revision: this.answer.revision }),
    );
  }
  /** Shows the person of the stored draft, unless they have answered since or the link is another's. */
  restoreDraft(): Draft {
    const stored = decodeDraft(this.#ports.storage.get(draftKeyOf(this.#link)));
    if (stored === undefined) return {};
    const { person: id, revision, ...draft } = stored;
    const person = this.people.find(one => one.id === id) ?? this.newPerson();
    if (person.answer.revision !== revision || (this.#link.seed && id !== '' && person !== this.person))
      return {};
    this.person = person;
    return draft;
  }

  /** They join `people` with their first answer. */
  newPerson(seed = this.#ports.randomBytes(keyBytes)): GuestPerson {
    return new GuestPerson(this.#ports, this.#link, seed, () => this.view);
  }
  /** Whether an answer under this name might replace somebody else's. Then the guest must say which is meant. */
  isOtherName(name: string): boolean {
    return this.delivery !== 'none' && !isSameName(name, this.answer.name);
  }

  /** Other people's undecided requests for this slot (GUEST15). */
  waitingFor(item: string): GuestRequest[] {
    const own = receiptKeyOf(this.person.id);
    const all = this.view ? undecidedFor(this.view, this.#queue.entries, item) : [];
    return all.filter(({ guest }) => guest !== own);
  }

  /** The answers that wait before this person's may use up the document's room for guests (GUEST28). */
  mayLackRoom({ owner, receipt }: GuestPerson): boolean {
    if (this.view === undefined || (receipt !== undefined && receipt.isRemoved !== true)) return false;
    const own = this.#inbox.findIndex(part => part.owner === owner);
    return mayLackRoom(this.view, own < 0 ? this.#inbox : this.#inbox.slice(0, own));
  }

  /** Fetches the view, and sends the answers that the inbox lacks (GUEST9). */
  refresh(): Promise<void> {
    return this.#inTurn(() => this.#exchange());
  }

  /** These resolve to false if the link is not open, or the answer would be beyond a limit. */
  reply(name: string, replies: GuestAnswer['replies']): Promise<boolean> {
    const { person } = this;
    const isWithdrawal = (): boolean =>
      Object.keys(replies).length === 0 && Object.keys(person.answer.replies).length > 0;
    return this.#change(person, name, () =>
      person.isOutOfChanges && !isWithdrawal() ? undefined : { replies },
    );
  }
  /** `reply`: to the sheet's question. False also if sign-up is closed. */
  book(name: string, item: string, place = 0, reply = noReply): Promise<boolean> {
    return this.#ask(name, { item, place }, reply);
  }
  /** Like `book`, for a slot's waiting list (GUEST23). */
  wait(name: string, item: string, reply = noReply): Promise<boolean> {
    return this.#ask(name, { item, place: 0, waits: true }, reply);
  }
  #ask(name: string, request: Omit<GuestRequest, 'since'>, reply: SheetReply): Promise<boolean> {
    const { person } = this;
    const view = this.view?.sequence;
    return this.#change(person, name, () =>
      this.isSignUpClosed || this.exhausted ? undefined : withRequest(person, { ...request, view }, reply),
    );
  }
  /** The requests stay as they are. */
  changeReply(
    name: string,
    { since }: GuestRequest,
    reply: SheetReply,
    person = this.person,
  ): Promise<boolean> {
    return this.#change(person, name, () =>
      person.isOutOfChanges ? undefined : withReply(person, since, reply),
    );
  }
  /** Whether `changeReply` has room for this reply. */
  fitsChangedReply(name: string, { since }: GuestRequest, reply: SheetReply, person: GuestPerson): boolean {
    return checked({ ...person.answer, name, ...withReply(person, since, reply) }) !== undefined;
  }
  rename(name: string, person: GuestPerson): Promise<boolean> {
    return this.#change(person, name, () => (person.isOutOfChanges ? undefined : {}));
  }
  cancel(name: string, request: GuestRequest, person = this.person): Promise<boolean> {
    return this.#change(person, name, () => {
      const requests = person.requests.filter(
        one => stands(one) && requestKeyOf(one) !== requestKeyOf(request),
      );
      return { requests };
    });
  }
  get isSignUpClosed(): boolean {
    return this.view?.content.kind === 'sheet' && this.view.content.isClosed === true;
  }
  get exhausted(): SheetContent['exhausted'] {
    return this.view?.content.kind === 'sheet' ? this.view.content.exhausted : undefined;
  }
  /** Whether the shown person's answer has room for one more request with this reply. */
  fitsReply(name: string, reply: SheetReply): boolean {
    const { person } = this;
    const view = this.view?.sequence;
    const changed = withRequest(person, { item: '0'.repeat(16), place: 0xffff, view, waits: true }, reply);
    const atMs = this.#ports.wallMs?.();
    return (
      checked({ ...changed, replies: {}, name, view, atMs, revision: person.answer.revision + 1 }) !==
      undefined
    );
  }

  #change(
    person: GuestPerson,
    name: string,
    change: () => Partial<GuestAnswer> | undefined,
  ): Promise<boolean> {
    const shown = this.view;
    return this.#inTurn(async () => {
      // Another device may have answered since.
      await this.#exchange();
      const { view } = this;
      const revision = person.answer.revision + 1;
      const changed = change();
      const atMs = view?.content.kind === 'sheet' ? this.#ports.wallMs?.() : undefined;
      const answer =
        changed && checked({ ...person.answer, ...changed, revision, name, view: shown?.sequence, atMs });
      // A paused view has no receipts to continue from.
      if (answer === undefined || view === undefined || view.content.kind === 'paused') return false;
      this.#loadPeople(view, person);
      this.#storeShown();
      person.remember(answer);
      const added = answer.requests.find(({ since }) => since === revision);
      if (added) person.rememberLabel(revision, labelIn(shown, added.item) ?? '');
      await this.#attempt(() => this.#send(view, person));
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
      if (error.reason !== 'blocked') return;
      this.#close('blocked');
      this.#viewPart = undefined;
      this.#ports.storage.delete(seenViewKeyOf(this.#link));
    }
  }
  #exchange(): Promise<void> {
    return this.#attempt(async () => {
      const wasSheet = this.view?.content.kind === 'sheet';
      if (wasSheet) await this.#fetchLine();
      else if (this.state !== 'ended') await this.#fetchView();
      const { view } = this;
      if (view === undefined || view.content.kind === 'page') return;
      await this.#fetchInbox(view);
      if (!wasSheet && view.content.kind === 'sheet') await this.#queue.fetch();
      for (const person of this.people) await this.#send(view, person);
    });
  }

  /** Recounts how many undecided requests are ahead of each of this browser's (GUEST18). */
  async #fetchLine(): Promise<void> {
    await this.#queue.fetch();
    await this.#fetchView();
    for (const person of this.people)
      if (this.isHostBehind || this.mayLackRoom(person)) person.rivals = new Map();
      else if (this.view) recount(person, this.view, this.#queue.entries);
  }

  async #fetchView(): Promise<void> {
    // Before the request, since another tab may store a later view while the answer is on its way.
    const stored = this.#stored;
    if (stored === 'ended') {
      this.#close(stored);
      return;
    }
    const publisher = toHex(this.#link.publisher);
    const parts = await fetchParts(
      this.#ports.host,
      viewTokenOf(this.#link),
      ({ owner, id }) => owner === publisher && id !== this.#viewPart,
    );
    const part = parts.findLast(({ owner }) => owner === publisher);
    if (part === undefined && this.view === undefined) this.state = 'missing';
    if (part?.bytes === undefined) return;
    const offered = await openView(this.#ports, this.#link, part.bytes);
    this.#viewPart = part.id;
    if (offered === 'ended') this.#forget();
    if (typeof offered === 'string') {
      this.#close(offered);
      return;
    }
    if (stored !== undefined && stored.sequence > offered.sequence) {
      const seen = await openView(this.#ports, this.#link, stored.bytes);
      if (typeof seen === 'object') this.#show(seen, stored.bytes);
    }
    this.#show(offered, part.bytes);
    this.isHostBehind = offered.sequence !== this.view?.sequence;
  }

  /** Unless a later one is shown. */
  #show(view: View, bytes: Uint8Array): void {
    if (view.sequence < (this.view?.sequence ?? 0)) return;
    this.#loadPeople(view, this.view === undefined && this.#link.seed ? this.person : undefined);
    if (this.view === undefined && this.#link.seed === undefined) this.person = this.people[0] ?? this.person;
    this.state = 'open';
    this.view = view;
    this.#shown = { sequence: view.sequence, bytes };
    this.#storeShown();
  }
  #close(state: LinkState): void {
    this.state = state;
    this.view = undefined;
  }

  get #stored(): SeenView | 'ended' | undefined {
    return readSeenView(this.#ports.storage, this.#link, this.#ports.wallMs?.());
  }
  /** A browser that only reads stores nothing. */
  #storeShown(): void {
    const shown = this.#shown;
    const stored = this.#stored;
    if (shown === undefined || this.people.length === 0 || stored === 'ended') return;
    if (shown.sequence > (stored?.sequence ?? -1)) storeSeenView(this.#ports.storage, this.#link, shown);
  }
  /** Of a link that has ended, only that is remembered (GUEST12). */
  #forget(): void {
    const { storage } = this.#ports;
    if (storage.get(seenViewKeyOf(this.#link)) !== undefined) storeSeenView(storage, this.#link, 'ended');
    for (const keyOf of [answersKeyOf, draftKeyOf]) storage.delete(keyOf(this.#link));
  }

  /** Reads them again, since another tab may have added some. The first has a storage key of its own. */
  #loadPeople({ subject }: View, added: GuestPerson | undefined): void {
    const { storage } = this.#ports;
    const firstKey = `peerloom/guest/seed/${subject}`;
    const othersKey = `peerloom/guest/seeds/${subject}`;
    const stored = [storage.get(firstKey), storage.get(othersKey), added && toHex(added.seed)].join();
    const seeds = [...new Set(stored.match(/[0-9a-f]{64}/g))];
    const known = [added ?? this.person, ...this.people];
    this.people = seeds
      .map(fromHex)
      .map(seed => known.find(one => equalBytes(one.seed, seed)) ?? this.newPerson(seed));
    if (added === undefined) return;
    storage.set(firstKey, seeds[0] ?? '');
    storage.set(othersKey, seeds.slice(1).join());
  }

  async #fetchInbox({ inboxKey, read }: View): Promise<void> {
    const { curves, host } = this.#ports;
    const parts = await fetchParts(host, inboxTokenOf(this.#link), part =>
      this.people.some(({ owner, sent }) => part.owner === owner && part.id !== sent?.part),
    );
    this.#inbox = parts;
    const own = marksOf(parts.filter(part => this.people.some(({ owner }) => part.owner === owner)));
    this.waiting = marksOf(parts).filter(mark => !read.includes(mark) && !own.includes(mark)).length;
    for (const person of this.people) {
      const part = parts.findLast(({ owner }) => owner === person.owner);
      if (part === undefined) person.sent = undefined;
      if (part?.bytes === undefined) continue;
      const signed = await openAnswer(this.#ports, this.#link, part.bytes, () =>
        curves.agree(encryptionSecretOf(person.seed, this.#link), fromHex(inboxKey)),
      );
      person.sent = signed?.id === person.id ? { part: part.id, answer: signed.answer } : undefined;
      if (person.sent !== undefined && person.sent.answer.revision >= person.own.revision)
        person.remember(person.sent.answer);
    }
  }

  async #send(view: View, person: GuestPerson): Promise<void> {
    // A restored host may have lost the answer together with the members' changes that hold it.
    const isLost = this.isHostBehind && person.own.revision > (person.sent?.answer.revision ?? 0);
    if ((person.delivery !== 'unsent' && !isLost) || isClosed(view)) return;
    const { own: answer, ownerSecret, requests, seed } = person;
    const waiting = requests.filter(({ state }) => state === 'unsent' || state === 'sent');
    // First, so that whoever finds the answer also finds its queue entries.
    await this.#queue.update(person, waiting);
    const bytes = await encryptAnswer(this.#ports, this.#link, seed, fromHex(view.inboxKey), answer);
    const put = signPut(this.#ports.curves, ownerSecret, inboxTokenOf(this.#link), bytes);
    await store(this.#ports.host, put);
    person.sent = { part: idOf(put), answer };
    const fresh = requests.flatMap(({ state, since }) => (state === 'unsent' ? since : []));
    if (fresh.length === 0) return;
    for (const bell of view.bells ?? []) this.#ports.ring?.(bell);
    // A request that the host had lost has a new position in the queue.
    person.rivals = new Map([...person.rivals].filter(([since]) => !fresh.includes(since)));
    // Near the limit it matters who has reached the inbox first.
    if (person.receipt === undefined) await this.#fetchInbox(view);
    await this.#fetchLine();
  }
}
