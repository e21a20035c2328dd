/**
 * The notice under the top bar that shows this device's status under the space's access list. It also hosts
 * the key rotation dialog, which the People panel and the Share dialog open. An **offer** is an access list
 * that each member must accept or decline.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import type { DeviceId } from '../../base/ids.ts';
import type { LeftBehind, LockState, Offer } from '../../space/access/api.ts';
import { dismissReports } from '../../space/access/removal.ts';
import { nameOf } from '../../ui/names.ts';
import { adminsOf } from '../session/naming.ts';
import type {
  DocumentsSession,
  PeopleSession,
  ReplicaSession,
  SpaceSession,
} from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import type { SessionView } from '../session/session-controller.ts';
import { lockIcon } from './icons.ts';
import { keepNews, newsOf, type AccessNews } from './access-news.ts';
import { namesOf, namesOfRemoved, knownName, signerOf } from './names.ts';
import { isOlderCopy } from './older-copy.ts';
import { strings as all } from './strings.ts';
import { styles } from './ws-locks.styles.ts';
import './ws-new-lock.ts';
import './ws-unshared.ts';
import type { RotationQuestion, WsNewLock } from './ws-new-lock.ts';
import { askToMakeAdmin, type AdminQuestion, isAdmin } from './admins.ts';
import { ExpiryController } from '../status/expiry-controller.ts';
import { setUrgency, type Urgency } from '../status/urgency.ts';
import { notices, strings, type EarlierLinks } from './notice-strings.ts';
import { offerQuestion, type LastWrites } from './offer-question.ts';
import { noticeText, type NoticeText } from '../status/notice-text.ts';
import { deviceLabel } from '../people/device-name.ts';
import { kindName } from '../people/kind-strings.ts';

/** A link is usually confirmed by the first device that connects. */
const enteringMs = 10_000;

interface Line {
  readonly urgency: Urgency;
  /** It only confirms what the person has just done. */
  readonly expires?: boolean;
  readonly content: TemplateResult;
}

@customElement('ws-locks')
export class WsLocks extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) view: SessionView | undefined;
  /** The joiner's waiting screen replaces the page, and already explains why nothing arrives. */
  @property({ type: Boolean }) waiting = false;
  @state() private news: AccessNews | undefined;
  @state() private hasLasted = false;
  /** The time of an offer without this device whose notice was closed. */
  @state() private closedMs: number | undefined;
  /** For a browser that stores nothing. */
  @state() private closed: ReadonlySet<string> = new Set();
  @query('ws-new-lock') private dialog!: WsNewLock;
  @state() private lastWrites: LastWrites;
  /** The lengths of the admins' logs when `lastWrites` was read. */
  #adminLogs: string | undefined;
  #line: Line | undefined;
  readonly #expiry = new ExpiryController(this, () => this.#markRead());

  constructor() {
    super();
    let ended = new AbortController();
    this.addController({
      hostConnected: () => {
        ended = new AbortController();
        const { signal } = ended;
        // Listening here adds nothing to the initial bundle.
        const asked = (event: Event): void => void this.#ask((event as CustomEvent<RotationQuestion>).detail);
        this.getRootNode().addEventListener('lock-asked', asked, { signal });
        const timer = setTimeout(() => (this.hasLasted = true), enteringMs);
        signal.addEventListener('abort', () => clearTimeout(timer));
      },
      hostDisconnected: () => ended.abort(),
    });
  }

  async #ask(question: RotationQuestion | AdminQuestion): Promise<void> {
    if (question.type === 'admin') return this.session && askToMakeAdmin(this, this.session, question);
    await this.updateComplete;
    await this.dialog.ask(question);
  }

  protected override willUpdate(): void {
    const { session, view } = this;
    if (session !== undefined && view?.lock?.lock?.erasure !== undefined)
      import('./erased-caches.ts').then(({ forgetErased }) => forgetErased(session), console.warn);
    if (session !== undefined && view?.lock?.isMoving === false)
      this.news = newsOf(session, view.lock, this.news);
    this.#line = session && view?.lock && this.#notice(session, view.lock);
    setUrgency(this, this.#line?.urgency);
    this.#expiry.show(this.#line?.expires === true ? this.news?.lock : undefined);
  }

  /** Only the most urgent notice. */
  #notice(session: SpaceSession, state: LockState): Line | undefined {
    const { leftOut, leftBehind, offer, lock, role } = state;
    // Otherwise it is over in a moment, and a flashing notice would shift the page.
    if (state.isMoving)
      return this.view?.status.keeping.type === 'not-kept' ? line(notices.moving()) : undefined;
    if (state.isInvited) return line(notices.invited());
    if (offer !== undefined) return this.#offer(session, offer);
    if (this.waiting) return undefined;
    if (leftBehind?.acceptedBy !== undefined)
      return this.#leftBehind(session, leftBehind, leftBehind.acceptedBy);
    const takeOver = this.#button(all.takeOver.open, () => void this.#ask({ type: 'renew' }), 'action');
    if (isOlderCopy(session, state)) return line(notices.olderCopy(), takeOver);
    if (leftOut !== undefined) {
      const says = role === 'reader' ? notices.readerLeftOut : notices.leftOut;
      return line(says(nameOf(leftOut.name), leftOut.wallMs));
    }
    const change = this.#change(session, state);
    const isErasing = lock?.erasure?.unmoved.includes(session.deviceId) === true;
    // Until the mailbox has the new access list, a removed member can still read.
    if (change?.urgency === 'urgent' && this.view?.mailbox?.isLockPending === true && !isErasing)
      return change;
    const closedKey = `peerloom-offer-${session.spaceId}`;
    if (
      leftBehind !== undefined &&
      leftBehind.wallMs !== (this.closedMs ?? Number(storedPreference(closedKey)))
    ) {
      const close = (): void => keepChoice(closedKey, String((this.closedMs = leftBehind.wallMs)));
      const remove = this.#removeAsker(session, leftBehind);
      const says = remove === undefined ? notices.takenOverAlone : notices.takeoverAsked;
      return line(
        says(signerOf(session, leftBehind), leftBehind.wallMs),
        html`${this.#button(all.close, close)} ${remove}`,
      );
    }
    if (role === 'entering' && lock !== undefined && session.group.isRestored)
      return line(notices.restored(), takeOver);
    if (role === 'entering') return this.hasLasted ? line(notices.entering()) : undefined;
    if (isErasing) return line(notices.erasing());
    return (
      this.#split(session, state) ??
      this.#reported(session, state) ??
      this.#replacedCode(session, state) ??
      this.#noRoom(session) ??
      this.#declined(session, state) ??
      change ??
      this.#nowAdmin(session, state) ??
      this.#showsHistory(session, state)
    );
  }

  #markRead(): void {
    if (this.session && this.news) this.news = keepNews(this.session, { ...this.news, isRead: true });
  }

  /** The latest change of access, until it is closed. */
  #change(session: PeopleSession, { lock }: LockState): Line | undefined {
    const { news } = this;
    if (lock === undefined || news === undefined || news.isRead) return undefined;
    const who =
      lock.deviceId === session.deviceId
        ? undefined
        : lock.offeredMs === lock.wallMs
          ? signerOf(session, lock)
          : nameOf(lock.name);
    const went = news.went.filter(id => !lock.devices.some(({ deviceId }) => deviceId === id));
    const isOffer = lock.offeredMs === lock.wallMs && went.length > 0;
    const { isAccessListHandedOver = true, hasLeftovers = false } = this.view?.mailbox ?? {};
    const isErasure = lock.erasure?.isNew === true && went.length === 0;
    const links = earlierLinksOf(this.view?.mailbox, lock.offeredMs !== undefined);
    const out = namesOfRemoved(
      session,
      went,
      lock.devices.map(({ deviceId }) => deviceId),
    );
    const isNewAdmin = lock.offeredMs === lock.wallMs;
    const [title, about, ...details] = notices.changed(who, links, out);
    const ended: NoticeText =
      isNewAdmin && who === undefined
        ? [notices.newAdmin(who)[0], about, title, ...details]
        : [title, about, ...details];
    const text = lock.keepsLink ? (isNewAdmin ? notices.newAdmin : notices.readingOn)(who) : ended;
    const notice = line(
      isErasure ? notices.erased(who, links) : text,
      this.#button(all.close, () => this.#markRead()),
      isOffer ? strings.leftMayConfirm : '',
      hasLeftovers && !lock.keepsLink ? strings.leftovers : '',
    );
    if (lock.keepsLink && !isErasure) return { ...notice, urgency: 'news', expires: who === undefined };
    const isDelivered =
      isAccessListHandedOver && (who !== undefined || lock.devices.every(({ hasLock }) => hasLock));
    return isDelivered ? { ...notice, urgency: 'news' } : notice;
  }

  /** A button that hides a notice for good. Undefined once it was pressed. */
  #closer({ spaceId }: ReplicaSession, notice: string, about: string): TemplateResult | undefined {
    const key = `peerloom/closed/${spaceId}/${notice}`;
    const close = (): void => {
      keepChoice(key, about);
      this.closed = new Set(this.closed).add(key + about);
    };
    return storedPreference(key) === about || this.closed.has(key + about)
      ? undefined
      : this.#button(all.close, close);
  }

  #split(session: ReplicaSession, { split }: LockState): Line | undefined {
    const close = split && this.#closer(session, 'split', split.deviceId);
    return close && line(notices.split(nameOf(split.name), split.wallMs), close);
  }

  #declined(
    session: DocumentsSession & Pick<SpaceSession, 'locks'>,
    { declined }: LockState,
  ): Line | undefined {
    const close = declined && this.#closer(session, 'declined', String(declined.wallMs));
    if (declined?.isByAdmin !== true || close === undefined) return undefined;
    const name = nameOf(declined.name);
    const accept = this.#button(
      strings.acceptLate(name),
      () => void session.locks().then(access => access.answer(true)),
      'primary',
    );
    return line(
      notices.declined(name, declined.lost !== undefined),
      html`${close} ${declined.canAccept ? accept : nothing}`,
      declined.canAccept ? '' : strings.cannotAccept(name),
    );
  }

  #reported(session: PeopleSession, state: LockState): Line | undefined {
    const report = state.reportedLost?.find(({ deviceId }) => deviceId !== session.deviceId);
    const parts = session.access.loaded;
    if (report === undefined || parts === undefined || !isAdmin(session, state)) return undefined;
    const { deviceId, kind, by } = report;
    const name = nameOf(knownName(session, by) ?? '');
    const owner = nameOf(knownName(session, deviceId) ?? '');
    const device = [all.deviceOf(owner, kindName(kind))];
    const keep = (): void => void dismissReports(parts, deviceId).catch(console.error);
    const remove = (): void =>
      void this.#ask({ type: 'remove', device: deviceId, name: owner, isLost: true });
    return line(
      [
        strings.lost(name, kind, owner === name ? undefined : owner),
        ...strings.reported(deviceLabel(kind, deviceId), owner),
      ],
      html`${this.#button(strings.keep(device, 1), keep)}
      ${this.#button(`${strings.remove(device, 1)}…`, remove, 'primary')}`,
    );
  }

  get #newLink(): TemplateResult {
    return this.#button(all.links.renew, () => void this.#ask({ type: 'renew' }), 'primary');
  }

  #replacedCode(session: PeopleSession, state: LockState): Line | undefined {
    const [owner] = state.replacedCodes ?? [];
    if (owner === undefined || !isAdmin(session, state)) return undefined;
    return line(notices.replacedCode(nameOf(knownName(session, owner) ?? '')), this.#newLink);
  }

  #showsHistory(session: ReplicaSession, state: LockState): Line | undefined {
    const close = state.lock?.showsHistory && isAdmin(session, state) && this.#closer(session, 'history', '');
    return close ? line(notices.showsHistory(), html`${close} ${this.#newLink}`) : undefined;
  }

  #noRoom({ mailbox }: Pick<SpaceSession, 'mailbox'>): Line | undefined {
    const { keepsEarlier = false, failure, filesLeftOut = [] } = this.view?.mailbox ?? {};
    const lacksRoom =
      failure?.endsWith('-full') === true || filesLeftOut.some(({ reason }) => reason === 'no-room');
    return keepsEarlier && lacksRoom
      ? line(
          notices.noRoom(),
          this.#button(strings.deleteOldCopy, () => void mailbox?.withdrawEarlier(), 'primary'),
        )
      : undefined;
  }

  /** Not on a further device of the founder. */
  #nowAdmin(
    session: DocumentsSession & Pick<SpaceSession, 'group'>,
    { isFounder, admins = [], founder, leftOut }: LockState,
  ): Line | undefined {
    if (
      isFounder ||
      leftOut !== undefined ||
      !admins.includes(session.deviceId) ||
      session.group.ours.some(one => one === founder)
    )
      return undefined;
    const close = this.#closer(session, 'admin', '');
    return close && { ...line(notices.nowAdmin(), close), urgency: 'news' };
  }

  /** For an admin whom a member has left out. Removing that member ends the offer for all who have not accepted it. */
  #removeAsker(session: PeopleSession, asker: LeftBehind): TemplateResult | undefined {
    const admins = adminsOf(session);
    if (!admins.includes(session.deviceId) || admins.includes(asker.deviceId)) return undefined;
    const name = signerOf(session, asker);
    return this.#button(
      strings.removeAsker(name),
      () => void this.#ask({ type: 'remove', device: asker.deviceId, name }),
      'primary',
    );
  }

  #leftBehind(
    session: PeopleSession & Pick<SpaceSession, 'locks'>,
    leftBehind: LeftBehind,
    acceptedBy: DeviceId,
  ): Line {
    const [other = ''] = namesOf(session, [acceptedBy]);
    const facts = [signerOf(session, leftBehind), leftBehind.wallMs, other] as const;
    if (session.isReader) return line(notices.takenOver(...facts));
    const separately = this.#button(
      strings.separately,
      () => void session.locks().then(access => access.goOnSeparately()),
      'action',
    );
    const remove = this.#removeAsker(session, leftBehind);
    return remove === undefined
      ? line(notices.takenOver(...facts), separately, strings.paused)
      : line(notices.takeoverAccepted(...facts), html`${separately} ${remove}`, strings.pausedAdmin);
  }

  #offer(session: PeopleSession & Pick<SpaceSession, 'locks'>, offer: Offer): Line {
    if (offer.isByAdmin !== true) this.#readLastWrites(session).catch(console.warn);
    const { text, no, yes, isDoubtful = false } = offerQuestion(session, offer, this.lastWrites);
    const answer = (label: string, accepts: boolean): TemplateResult =>
      this.#button(
        label,
        () => void session.locks().then(access => access.answer(accepts)),
        accepts === isDoubtful ? '' : 'primary',
      );
    return line(text, html`${answer(no, false)} ${answer(yes, true)}`);
  }

  /** Runs again whenever more of an admin's log arrives, for example from the mailbox. */
  async #readLastWrites(session: PeopleSession & Pick<SpaceSession, 'locks'>): Promise<void> {
    const admins = adminsOf(session);
    const logs = [...session.replica.clock]
      .filter(([name]) => admins.some(admin => admin === session.replica.deviceOf(name)))
      .join();
    if (logs === this.#adminLogs) return;
    this.#adminLogs = logs;
    const candidates = await (await session.locks()).candidates();
    this.lastWrites = new Map(candidates.map(({ deviceId, lastMs }) => [deviceId, lastMs]));
  }

  /** The button disappears when pressed, so the focus returns to the page. */
  #button(label: string, run: () => void, className = ''): TemplateResult {
    const pressed = (): void => {
      run();
      const root = this.getRootNode();
      if (root instanceof ShadowRoot && root.host instanceof HTMLElement) root.host.focus();
    };
    return html`<button type="button" class="button ${className}" @click=${pressed}>${label}</button>`;
  }

  override render(): TemplateResult {
    return html`<div aria-live="polite">${this.#line?.content}</div>
      <ws-new-lock .session=${this.session}></ws-new-lock>`;
  }
}

/** `isOffer`: the host does not close the earlier mailbox, since members may decline. */
function earlierLinksOf(mailbox: SessionView['mailbox'], isOffer: boolean): EarlierLinks {
  if (mailbox === undefined) return 'ended';
  if (mailbox.keepsEarlier && !mailbox.isLockPending) return 'openOldCopy';
  if (!mailbox.isAccessListHandedOver) return 'unconfirmed';
  return mailbox.hasLeftovers && isOffer ? 'openLeftovers' : 'ended';
}

const line = (text: NoticeText, buttons?: TemplateResult, ...details: string[]): Line => ({
  urgency: 'urgent',
  content: html`<section aria-label=${strings.label}>
    ${lockIcon}
    <div class="says">${noticeText([...text, ...details])}</div>
    ${buttons === undefined ? nothing : html`<div class="buttons">${buttons}</div>`}
  </section>`,
});

declare global {
  interface HTMLElementTagNameMap {
    'ws-locks': WsLocks;
  }
}
