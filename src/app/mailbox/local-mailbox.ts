/** The mailbox of the space that is open in this tab. */
import type { StoredKey } from '../../base/stored-keys.ts';
import type { DocumentId } from '../../base/ids.ts';
import type { GuestService } from '../../guests/members/service.ts';
import { guestLinksMap, liveLinks } from '../../services/guest-links/links.ts';
import { promisesOf } from '../../space/mailbox/promises.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { MailboxService } from '../../space/services/mailbox.ts';
import { useNames } from '../../space/services/names.ts';
import { endsWithin } from '../../space/until.ts';
import { lineIsFree } from '../chunks.ts';
import type { MailboxSession, MailboxView } from '../session/mailbox-session.ts';
import type { SpaceList } from '../session/space-list-session.ts';
import { pageServers } from '../session/page-servers.ts';
import { markNews } from '../session/space-news.ts';
import { askWhileSending } from './before-unload.ts';
import { Holdings } from './holdings.ts';
import { setVisitMark, visitMarkOf } from './visit-marks.ts';
import { accessUnchecked, mailboxStrings, withMailbox, paused } from './strings.ts';
import './ws-delivery.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { Jobs, RecurringJob } from '../../space/runtime/jobs.ts';

export { tabMailbox } from '../../space/tab/tab-mailbox.ts';

/** The device's other spaces are synced this long after opening, and then at this interval. */
const othersMs = { first: 3000, every: 120_000 };
/** They wait for the open space's own mailbox, but no longer than this. */
const ownFirstMs = 20_000;

/** In the root of the catalogue: the mailbox was declined when the space was first shared. */
const declinedKey = 'mailboxDeclined' satisfies StoredKey<'catalogue'>;

export class LocalMailbox extends MailboxService implements MailboxSession {
  readonly holdings: Holdings;
  readonly #runtime: SpaceRuntime;
  readonly #catalogue: SpaceSession['catalogue'];
  readonly #spaceList: SpaceList;
  readonly #isCutOff: () => boolean;

  constructor(
    runtime: SpaceRuntime,
    session: Pick<SpaceSession, 'catalogue' | 'files' | 'guests' | 'spaceList'>,
    changed: () => void,
    isCutOff: () => boolean,
  ) {
    // The Content Security Policy allows no request to a server that only a link names.
    super(runtime, { servers: pageServers(), files: () => session.files(), isCutOff });
    this.#runtime = runtime;
    this.holdings = new Holdings(runtime, this, changed);
    this.#isCutOff = isCutOff;
    this.#spaceList = session.spaceList;
    this.#catalogue = session.catalogue;
    askWhileSending(this, runtime);
    const noteStatus = (): void => {
      if (this.status.isOn) setVisitMark(runtime.spaceId, '');
      changed();
    };
    this.subscribe(noteStatus);
    noteStatus();
    // The People panel shows the admins, even before the first access list.
    const loadAdmins = (): void => {
      if (['grants', 'accessStatements'].some(key => session.catalogue.document.root.has(key)))
        runtime.jobs.poll('loading the admins', () => runtime.locks.load());
    };
    session.catalogue.subscribe(loadAdmins);
    loadAdmins();
    const unsubscribe = session.catalogue.subscribe(() => serveGuests());
    const serveGuests = (): void => {
      if (!session.catalogue.document.root.has(guestLinksMap)) return;
      unsubscribe();
      void lineIsFree().then(() => session.guests());
    };
    serveGuests();
    markNews(runtime.spaceId, false);
    void endsWithin(runtime.platform, ownFirstMs, this.sync()).then(() => this.#startVisits());
  }

  override setOn(isOn: boolean): void {
    super.setOn(isOn);
    // This writes the device's name, so that the first upload has it.
    useNames(this.#runtime).tick();
  }

  /** They concern other spaces, so they outlive this one's keys. */
  #startVisits(): void {
    const jobs = new Jobs(this.#runtime.platform, this.#runtime.stopped);
    const visits = new RecurringJob(jobs, 'visiting other spaces', async signal => {
      const isWanted = (): boolean => this.#runtime.replica.isOnline && !signal.aborted;
      const others = isWanted() ? (await this.#spaceList.spaces()).filter(({ isOpen }) => !isOpen) : [];
      if (others.some(({ spaceId }) => this.status.isOffered === true || visitMarkOf(spaceId) !== undefined))
        await (await import('./other-spaces.ts')).visitOtherSpaces(jobs, isWanted);
      visits.runIn(othersMs.every);
    });
    visits.runIn(othersMs.first);
  }

  /** The mailbox and this sheet's inboxes were read after its last change. */
  hasAllRequests(documentId: DocumentId, guests: GuestService | undefined): boolean {
    const { isOn, isFetched, isCurrent, failure } = this.status;
    const { isOnline, gate } = this.#runtime.replica;
    if (!isOn || !isFetched || !isCurrent || failure !== undefined || !isOnline) return false;
    return liveLinks(this.#catalogue.document, gate).every(
      link => link.documentId !== documentId || guests?.statusOf(link) === 'published',
    );
  }

  get isUndecided(): boolean {
    return this.status.isOffered === true && this.#isFirstShare;
  }
  get #isFirstShare(): boolean {
    const { locks, replica } = this.#runtime;
    return !this.#hasChoice && locks.state.isFounder && replica.status().devices.length === 0;
  }
  get #hasChoice(): boolean {
    return this.status.wasEverOn || this.#catalogue.document.root.has(declinedKey);
  }
  takeDefault(): void {
    if (!this.#isFirstShare) return;
    const onAnswer = (): void => {
      if (this.status.isOffered === undefined) return;
      unsubscribe();
      if (this.status.isOffered && !this.#hasChoice) this.setOn(true);
    };
    const unsubscribe = this.subscribe(onAnswer);
    onAnswer();
  }
  decline(): void {
    this.#catalogue.transact(({ root }) => root.set(declinedKey, true));
  }

  get view(): MailboxView {
    const status = { ...this.status, isCutOff: this.#isCutOff() };
    const isPaused = this.#runtime.locks.loaded?.isPaused === true;
    const { tone, strong, rest } = mailboxStrings(status, this.#runtime.replica.isReader);
    const isUnchecked =
      this.#runtime.locks.check.hasFailed && this.#runtime.replica.status().peers.length > 0;
    const unchecked = isUnchecked ? ` ${accessUnchecked()}` : '';
    return {
      ...status,
      ...promisesOf(status),
      evidence: { tone, sentence: isPaused ? paused.sentence : `${strong} ${rest}${unchecked}` },
      pill: (base, sync) =>
        isPaused && sync.keeping.type !== 'not-kept' ? paused.pill : withMailbox(base, sync, status),
    };
  }
}
