/**
 * Serves the guest links of an open space, on any writer. No writer is special, and each round is the same:
 *
 *     fetch view and inbox ─▶ fetch the space's mailbox ─▶ ingest answers ─▶ upload ─▶ publish
 *
 * The **view** is the copy of a document that is published for guests, and the **inbox** has their answers.
 * Both are on the server, as is the space's own mailbox, through which members exchange changes.
 */
import { toHex } from '../../base/bytes.ts';
import { catalogueIdOf, decisionRecordIdOf, type DeviceId, type DocumentId } from '../../base/ids.ts';
import { isAnswerableKind, type AnswerableKind } from '../../base/document-kinds.ts';
import { Listeners } from '../../base/listeners.ts';
import type { Decisions } from '../../services/bookings/booking-sheet.ts';
import { hasGuestsKey } from '../../services/bookings/held-tickets.ts';
import { covers } from '../../clocks/vector-clock.ts';
import type { Document } from '../../crdt/document/document.ts';
import { encodeRequest } from '../../services/mailbox/messages.ts';
import type { MailboxFailure } from '../../services/mailbox/ports.ts';
import type { ValuesSession } from '../../space/document-sessions.ts';
import type { HostEvent } from '../../space/runtime/platform.ts';
import type { Service } from '../../space/runtime/service.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import type { MailboxService } from '../../space/services/mailbox.ts';
import { endsWithin, within } from '../../space/until.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { finishCounting, isCounting } from '../../workspace/model/date-poll.ts';
import type { Directory } from '../../workspace/model/people.ts';
import { encodeFragment, keyBytes, viewTokenOf, type Tools } from '../../services/guest-links/keys.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import { HostFailure, signPut, type Host } from '../../services/guest-links/parts.ts';
import { endingOf, type PollContent, type SheetContent, type View } from '../../services/guest-links/view.ts';
import { sendEnding } from '../../services/guest-links/endings.ts';
import { LinkMailboxes } from './link-mailboxes.ts';
import {
  addGuestLink,
  deleteSecrets,
  entryOf,
  liveLinks,
  rotationMarkOf,
  readGuestLinks,
  type GuestLink,
} from '../../services/guest-links/links.ts';
import { InboxWatches } from './inbox-watches.ts';
import {
  dueFilter,
  hasLastAnswers,
  noteClosing,
  offerOf,
  reconcile,
  storeAnswers,
  type Answerable,
} from './intake.ts';
import { withoutInvitations } from './invitations.ts';
import { PublishingKeys } from './publishing-keys.ts';
import { markRemoved } from '../../services/guest-links/records.ts';
import { linkKeysOf, pageCopyOf, viewOf, type PageCopy, type Unfit } from './views.ts';
import { RecurringJob } from '../../space/runtime/jobs.ts';
import { TransientFailure } from '../../space/runtime/failures.ts';
import { bellsOf } from '../../workspace/model/bells.ts';
import { decidersOf } from '../../space/services/decisions.ts';

const roundEveryMs = 15_000;
/** After a change, so that several are published at once. */
const soonMs = 2000;
/** After an answer or a decision, for which a guest is waiting. */
const promptMs = 200;
/** An unchanged view is published again, so that its age tells guests when a member last checked. */
const renewAfterMs = 600_000;
const storedWithinMs = 2000;

/** `no-key`: this device ingests answers, but another writer has yet to hand it the publishing key. */
export type LinkStatus =
  | 'publishing'
  | 'published'
  | 'mailbox-off'
  | 'no-key'
  | 'newer'
  | Unfit
  | MailboxFailure;
const settledStatuses: readonly LinkStatus[] = [
  'published',
  'mailbox-off',
  'no-key',
  'newer',
  'blocked',
  'too-large',
  'tally',
  'kind',
];
export type LinkRefusal = Unfit | 'too-many' | 'not-offered' | 'not-writer';

interface LinkOptions extends Partial<Pick<GuestLink, 'showsNames' | 'invitation' | 'language'>> {
  readonly page?: PageCopy | undefined;
}

export interface GuestSources {
  readonly mailbox: MailboxService;
  readonly decisions: Decisions;
  readonly directory: () => Promise<Directory> | Directory;
}

export class GuestService implements Service {
  readonly #runtime: SpaceRuntime;
  readonly #sources: GuestSources;
  readonly #catalogue: ValuesSession;
  readonly #host: Host;
  readonly #mailboxes = new Map<string, LinkMailboxes>();
  readonly #statuses = new Map<string, LinkStatus>();
  /** The documents that have not changed since their guests were reconciled. */
  readonly #reconciled = new Set<DocumentId>();
  /** The links whose documents have changed since their views were last made, perhaps during the upload. */
  readonly #outdated = new Set<string>();
  readonly #subscribers = new Listeners();
  readonly #watches: InboxWatches;
  /** The links that accept answers, as of the last round. */
  #answered: readonly GuestLink[] = [];
  #loaded: { readonly tools: Tools; readonly keys: PublishingKeys } | undefined;
  /** The rounds of the current replica. */
  #job: RecurringJob;
  /** A round is due once this device may write and has polled the space's mailbox. */
  #isWaiting = true;

  constructor(runtime: SpaceRuntime, sources: GuestSources) {
    this.#runtime = runtime;
    this.#sources = sources;
    this.#job = this.#newJob();
    this.#watches = new InboxWatches(runtime, () => this.#job.runWithin(promptMs));
    this.#catalogue = runtime.documents.valuesOf(catalogueIdOf(nobleCrypto, runtime.spaceId));
    this.#host = request => sources.mailbox.request(request);
    const decisionsId = decisionRecordIdOf(nobleCrypto, runtime.spaceId);
    runtime.documents.subscribe(id => {
      if (this.#reconciled.delete(id)) this.#outdate(id);
      if (id === this.#catalogue.documentId) this.#job.runWithin(soonMs);
      if (id !== decisionsId) return;
      for (const { documentId } of this.links)
        if (this.#kindOf(documentId) === 'bookings') this.#outdate(documentId, promptMs);
    });
    // Erasing deletes the keys of the inboxes, so what waits there is ingested first.
    runtime.locks.catchUp = async () => {
      await sources.mailbox.catchUp();
      if (this.links.length > 0) await endsWithin(runtime.platform, sources.mailbox.catchUpMs, this.sync());
    };
    runtime.use(this);
  }

  /** Those that have not ended. */
  get links(): GuestLink[] {
    return liveLinks(this.#catalogue.document, this.#runtime.replica.gate);
  }
  statusOf({ id }: GuestLink): LinkStatus {
    const status = this.#statuses.get(id) ?? 'publishing';
    return status === 'published' && this.#outdated.has(id) ? 'publishing' : status;
  }
  /** The poll or sheet as guests see it, as of the last round. */
  shownBy({ id }: GuestLink): PollContent | SheetContent | undefined {
    const content = this.#mailboxes.get(id)?.view?.content;
    return content && 'items' in content ? content : undefined;
  }
  /** A view is about to be published. */
  get isSending(): boolean {
    return (
      this.#mayWrite &&
      this.links.some(link => this.#statuses.has(link.id) && this.statusOf(link) === 'publishing')
    );
  }
  /** The last round has done all that this device can do. */
  get isSettled(): boolean {
    return this.links.every(link => settledStatuses.includes(this.statusOf(link)));
  }
  /** For how long the host keeps a link that nobody opens. */
  get keptDays(): number {
    return this.#sources.mailbox.host.keptDays;
  }
  /** The host then deletes it. Otherwise it does so only if it needs the room. */
  get expires(): boolean {
    return this.#sources.mailbox.host.expires;
  }
  /** What follows `guest.html#`. */
  fragmentOf({ id, secret }: GuestLink): string {
    return secret ? encodeFragment(linkKeysOf(id, secret)) : '';
  }
  /** Called when links, their statuses or their documents have changed. */
  subscribe(notify: () => void): () => void {
    return this.#subscribers.subscribe(notify);
  }

  /** Switches the space's mailbox on, since publishing goes by it (GUEST8). */
  async create(
    documentId: DocumentId,
    { showsNames = false, invitation, language, page }: LinkOptions = {},
  ): Promise<GuestLink | LinkRefusal> {
    const { mailbox } = this.#sources;
    await mailbox.catchUp();
    if (mailbox.status.isOffered === false) return 'not-offered';
    if (this.links.length >= guestLimits.links) return 'too-many';
    const { tools, keys } = await this.#load();
    const secret = tools.randomBytes(keyBytes);
    const key = tools.randomBytes(keyBytes);
    const id = toHex(tools.curves.signingKeyOf(key));
    const ending = encodeRequest(
      signPut(tools.curves, key, viewTokenOf(linkKeysOf(id, secret)), endingOf(tools, key)),
    );
    const link = {
      id,
      documentId,
      showsNames,
      invitation,
      language,
      secret,
      ending,
      lockMark: rotationMarkOf(this.#runtime.replica.gate),
      endedMs: undefined,
    };
    const { unfit } = await this.#viewOf(link, { secret, read: [] }, page);
    if (unfit !== undefined) return unfit;
    const boxes = await keys.missingBoxes(id, key);
    if (!this.#mayWrite) return 'not-writer';
    this.#catalogue.transact(catalogue => {
      addGuestLink(catalogue, link);
      for (const [name, box] of boxes) entryOf(catalogue, id).set(name, box);
      if (page) entryOf(catalogue, id).set('page', JSON.stringify(withoutInvitations(page)));
    });
    mailbox.setOn(true);
    this.#statuses.set(id, 'publishing');
    void this.sync();
    return link;
  }

  async updatePage(link: GuestLink, page: PageCopy): Promise<LinkRefusal | undefined> {
    const { unfit } = await this.#viewOf(link, { secret: link.secret ?? new Uint8Array(), read: [] }, page);
    if (unfit !== undefined || !this.#mayWrite) return unfit ?? 'not-writer';
    this.#catalogue.transact(
      catalogue => void entryOf(catalogue, link.id).set('page', JSON.stringify(withoutInvitations(page))),
    );
    this.#outdate(link.documentId);
    void this.sync();
    return undefined;
  }

  end({ id }: GuestLink): void {
    this.#catalogue.transact(catalogue => void entryOf(catalogue, id).set('ended', this.#wallMs));
    void this.sync();
  }

  removeAnswers(documentId: DocumentId, guests: readonly DeviceId[]): void {
    this.#runtime.documents.valuesOf(documentId).transact(document => {
      for (const id of guests) markRemoved(document, id);
    });
    this.#reconcile(documentId);
    void this.sync();
  }

  /** Runs a round after the one under way. Never rejects. */
  sync(): Promise<void> {
    return this.#job.run();
  }

  #newJob(): RecurringJob {
    const job = new RecurringJob(this.#runtime.jobs, 'serving guest links', async signal => {
      this.#isWaiting = !this.#isReady;
      if (this.#isWaiting) return;
      await this.#round(signal).finally(() => this.#notify());
      this.#answered = this.links.filter(({ documentId }) => this.#kindOf(documentId) !== undefined);
      job.runWithin(roundEveryMs);
    });
    return job;
  }
  get #isReady(): boolean {
    return this.#mayWrite && this.#sources.mailbox.status.isFirstFetchDone;
  }

  tick(): void {
    this.#watches.update(this.#answered, this.#sources.mailbox.host.fetchedFrom);
    if (this.#isWaiting && this.#isReady) void this.sync();
  }
  /** A page that is hidden may be about to close. */
  onHostEvent(event: HostEvent): void {
    if (event === 'visibility') void this.sync();
  }
  attach(): void {
    this.#reconciled.clear();
    this.#job = this.#newJob();
    this.#isWaiting = true;
  }

  #outdate(documentId: DocumentId, withinMs = soonMs): void {
    for (const link of this.links) if (link.documentId === documentId) this.#outdated.add(link.id);
    this.#job.runWithin(withinMs);
    this.#notify();
  }
  #notify(): void {
    this.#subscribers.notify();
  }
  get #wallMs(): number {
    return this.#runtime.platform.clock.wallMs();
  }
  get #mayWrite(): boolean {
    const { state, mustReopen, locks, replica } = this.#runtime;
    if (state !== 'running' || mustReopen || replica.gate?.isBehind === true) return false;
    // Nothing is published from unverified history, which only a checkpoint's signer vouches for.
    if (replica.verification.type === 'promised') return false;
    // While an admin's new access list awaits this user's consent, a stolen device may be reading the views.
    if (locks.loaded?.isPaused === true) return false;
    return locks.state.role === 'writer' && !locks.state.isMoving && !locks.isRemoved;
  }
  #isLive({ id }: GuestLink): boolean {
    return this.links.some(link => link.id === id);
  }
  #editEntry({ id }: GuestLink, values: Iterable<readonly [string, Uint8Array | number]>): void {
    this.#transact(this.#catalogue.documentId, catalogue => {
      for (const [key, value] of values) entryOf(catalogue, id).set(key, value);
    });
  }
  #deleteSecrets({ id }: GuestLink): void {
    this.#transact(this.#catalogue.documentId, catalogue => deleteSecrets(catalogue, id));
  }
  #transact(documentId: DocumentId, edit: (document: Document) => void): void {
    this.#checkWriter();
    this.#runtime.documents.valuesOf(documentId).transact(edit);
  }

  async #load(): Promise<{ readonly tools: Tools; readonly keys: PublishingKeys }> {
    if (this.#loaded !== undefined) return this.#loaded;
    const { locks, platform, spaceId } = this.#runtime;
    const tools = {
      ...(await platform.load.mailbox(spaceId)),
      ...(await locks.load()).ciphers,
      randomBytes: platform.randomBytes,
    };
    this.#loaded = { tools, keys: new PublishingKeys(this.#runtime, this.#catalogue, tools) };
    return this.#loaded;
  }

  // ── One round ─────────────────────────────────────────────────────────────────────────────────────────────

  async #round(signal: AbortSignal): Promise<void> {
    for (const link of readGuestLinks(this.#catalogue.document))
      try {
        this.#checkWriter(signal);
        this.#reconcile(link.documentId);
        if (this.#isLive(link)) this.#statuses.set(link.id, await this.#serve(link, signal));
        if (!this.#isLive(link)) await this.#retire(link, signal);
        await this.#finishCounting(link, signal);
      } catch (error) {
        // The status shows it, and the other links are still served.
        if (!(error instanceof HostFailure)) throw error;
        if (!signal.aborted) this.#statuses.set(link.id, error.reason);
      }
  }

  /** Chooses a closed poll's winner once every link's last answers are in (GUEST6). */
  async #finishCounting({ documentId }: GuestLink, signal: AbortSignal): Promise<void> {
    const isDue = (): boolean => {
      const document = this.#runtime.replica.document(documentId);
      const links = readGuestLinks(this.#catalogue.document).filter(link => link.documentId === documentId);
      return this.#kindOf(documentId) === 'poll' && isCounting(document) && hasLastAnswers(document, links);
    };
    if (!isDue()) return;
    const directory = await this.#sources.directory();
    signal.throwIfAborted();
    this.#reconcile(documentId);
    if (isDue()) this.#transact(documentId, document => finishCounting(document, directory));
  }

  /** Ends a round whose replica was replaced, or lost the right to write, while it waited. */
  #checkWriter(signal?: AbortSignal): void {
    signal?.throwIfAborted();
    if (!this.#mayWrite) throw new TransientFailure('this device may not write now');
  }

  async #mailboxesOf({ id, secret }: GuestLink): Promise<LinkMailboxes> {
    if (secret === undefined) throw new TransientFailure('this device lacks the key of the link’s secret');
    const mailboxes =
      this.#mailboxes.get(id) ?? new LinkMailboxes((await this.#load()).tools, this.#host, id, secret);
    this.#mailboxes.set(id, mailboxes);
    return mailboxes;
  }

  async #serve(link: GuestLink, signal: AbortSignal): Promise<LinkStatus> {
    const { keys } = await this.#load();
    const mailboxes = await this.#mailboxesOf(link);
    mailboxes.publishingKey ??= await keys.open(link.id);
    if (mailboxes.publishingKey)
      this.#editEntry(link, await keys.missingBoxes(link.id, mailboxes.publishingKey));
    await mailboxes.fetchView();
    if (mailboxes.published === 'newer') return 'newer';
    if (mailboxes.published === 'ended') {
      await this.#sources.mailbox.catchUp();
      signal.throwIfAborted();
      // This device has missed the end, and perhaps an erasure too. The inbox would bring erased answers back.
      if (this.#isLive(link)) this.#deleteSecrets(link);
      return 'publishing';
    }
    if (this.#answerable(link.documentId)?.kind === 'bookings') await mailboxes.queue.protect();
    await this.#ingest(link, mailboxes, signal);
    const before = mailboxes.view;
    const status = await this.#publish(link, mailboxes, signal);
    if (offerOf(before) === offerOf(mailboxes.view)) return status;
    // Guests could answer the earlier view until just now (GUEST6, GUEST16).
    await this.#ingest(link, mailboxes, signal, before);
    await this.#finishCounting(link, signal);
    return this.#publish(link, mailboxes, signal);
  }

  /**
   * Publishes only after fetching the space's mailbox and uploading what the view shows, so that a view
   * covers those before it (GUEST8).
   */
  async #publish(link: GuestLink, mailboxes: LinkMailboxes, signal: AbortSignal): Promise<LinkStatus> {
    const { mailbox } = this.#sources;
    const { published, publishingKey } = mailboxes;
    const present = await this.#viewOf(link, mailboxes);
    // Guests keep the last view that fitted, in which they can still cancel (GUEST13).
    if (present.unfit === 'too-large' && mailboxes.view !== undefined) return present.unfit;
    if (typeof published === 'object' && isCurrent(published, present.view))
      return present.unfit ?? 'published';
    if (publishingKey === undefined) return 'no-key';
    if (!mailbox.status.isOn) return 'mailbox-off';
    await mailbox.catchUp();
    if (!mailbox.status.isFetched) return mailbox.status.failure ?? 'unreachable';
    const { view, unfit } = await this.#viewOf(link, mailboxes);
    if (unfit === 'too-large' && mailboxes.view !== undefined) return unfit;
    if (!(await this.#upload())) return mailbox.status.failure ?? 'publishing';
    this.#checkWriter(signal);
    if (!this.#isLive(link)) return 'publishing';
    if (await mailboxes.publish(publishingKey, view)) return unfit ?? 'published';
    this.#job.runWithin(soonMs);
    return 'publishing';
  }

  /** Whether the mailbox holds the changes so far. */
  async #upload(): Promise<boolean> {
    const { mailbox } = this.#sources;
    const { driver, platform, replica } = this.#runtime;
    if (!(await within(platform, storedWithinMs, driver, () => !replica.isBatching))) return false;
    const clock = new Map(replica.clock);
    if (mailbox.holdsChanges(clock)) return true;
    if (!(await within(platform, storedWithinMs, driver, () => covers(replica.durableClock, clock))))
      return false;
    await mailbox.catchUp();
    return mailbox.holdsChanges(clock);
  }

  async #viewOf(
    link: GuestLink,
    { secret, read }: Pick<LinkMailboxes, 'secret' | 'read'>,
    page?: PageCopy,
  ): Promise<ReturnType<typeof viewOf>> {
    const { curves } = (await this.#load()).tools;
    const directory = await this.#sources.directory();
    this.#reconcile(link.documentId);
    // From here the round's result counts. Until then, guests still have the older view.
    if (this.#outdated.delete(link.id) && this.statusOf(link) === 'published')
      this.#statuses.set(link.id, 'publishing');
    const catalogue = this.#catalogue.document;
    const document = this.#runtime.replica.document(link.documentId);
    const { decisions } = this.#sources;
    return viewOf({
      link,
      secret,
      published: this.#mailboxes.get(link.id)?.view,
      read,
      catalogue,
      document,
      page: page ?? pageCopyOf(catalogue, link.id),
      directory,
      decisions,
      curves,
      bells: bellsOf(catalogue, decidersOf(this.#runtime), 'request'),
      nowMs: this.#wallMs,
    });
  }

  async #ingest(
    { id, documentId }: GuestLink,
    mailboxes: LinkMailboxes,
    signal: AbortSignal,
    seen = mailboxes.view,
  ): Promise<void> {
    const target = this.#answerable(documentId);
    if (target === undefined) return;
    await mailboxes.fetchInbox();
    if (mailboxes.answers.some(dueFilter(target, mailboxes))) {
      if (target.kind === 'bookings') await mailboxes.queue.fetch();
      // Another writer may have ingested them, removed them, or erased them.
      await this.#sources.mailbox.catchUp();
      signal.throwIfAborted();
      if (!entryOf(this.#catalogue.document, id).has('secret')) return;
      this.#reconcile(documentId);
      storeAnswers(target, mailboxes, seen);
      this.#reconcile(documentId);
    }
    signal.throwIfAborted();
    noteClosing(target, mailboxes);
  }

  /**
   * Cleans up after an ended link (GUEST11). The secret stays until the host has the ending (the empty view
   * that replaces the last one), so that no answer is left behind.
   */
  async #retire(link: GuestLink, signal: AbortSignal): Promise<void> {
    if (link.endedMs === undefined) this.#editEntry(link, [['ended', this.#wallMs]]);
    try {
      // This device may have published just as an erasure deleted the secret.
      if (link.secret !== undefined || this.#mailboxes.has(link.id)) await sendEnding(this.#host, link);
      if (link.secret !== undefined) await this.#ingest(link, await this.#mailboxesOf(link), signal);
    } catch (error) {
      // The host has deleted the view and the inbox for good.
      if (!(error instanceof HostFailure && error.reason === 'blocked')) throw error;
      signal.throwIfAborted();
    }
    this.#deleteSecrets(link);
    this.#mailboxes.delete(link.id);
  }

  /** Undefined if guests cannot answer it. */
  #kindOf(documentId: DocumentId): AnswerableKind | undefined {
    const kind = this.#catalogue.document.map('documents').map(documentId).get('kind');
    return isAnswerableKind(kind) ? kind : undefined;
  }

  #answerable(documentId: DocumentId): Answerable | undefined {
    const kind = this.#kindOf(documentId);
    const document = this.#runtime.replica.document(documentId);
    return (
      kind && {
        kind,
        documentId,
        document,
        decisions: this.#sources.decisions,
        nowMs: this.#wallMs,
        transact: edit => this.#transact(documentId, edit),
      }
    );
  }

  /**
   * Applies the stored answers to ballots and requests (GUEST5). It goes on after the link has ended, since a
   * writer that was offline may still bring older answers.
   */
  #reconcile(documentId: DocumentId): void {
    const kind = this.#kindOf(documentId);
    if (!this.#mayWrite) return;
    const document = this.#runtime.replica.document(documentId);
    const hasGuests = kind === 'bookings' && this.links.some(link => link.documentId === documentId);
    if (hasGuests !== (document.root.get(hasGuestsKey) === true))
      this.#transact(documentId, ({ root }) => void root.set(hasGuestsKey, hasGuests));
    if (this.#reconciled.has(documentId)) return;
    const target = this.#answerable(documentId);
    if (target !== undefined) reconcile(target);
    this.#reconciled.add(documentId);
  }
}

const isCurrent = (published: View, view: View): boolean =>
  Math.abs(view.atMs - published.atMs) < renewAfterMs &&
  JSON.stringify({ ...view, sequence: published.sequence, atMs: published.atMs }) ===
    JSON.stringify(published);
