/**
 * The key rotation dialog: what a rotation does, what it cannot do, and who keeps access. A device that is
 * not an admin is told so first; continuing from there makes an offer, which each member accepts or declines.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import type { DeviceId } from '../../base/ids.ts';
import { kindIn } from '../../space/access/device-kind.ts';
import { deviceOf, type PublicKey } from '../../space/access/access-state.ts';
import type { Locks } from '../../space/access/api.ts';
import { type CodeAtStake, type Pairing, codesAtStake, pairingsOf } from '../../space/access/removal.ts';
import type { SpaceAccess } from '../../space/access/space-access.ts';
import { ownDevicesIn } from '../../space/recovery/lost-device.ts';
import { Naming } from '../session/naming.ts';
import { lostHref } from '../session/route.ts';
import type { ContentSession, PeopleSession, SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { Following } from '../../ui/following.ts';
import { tell } from '../../ui/tell.ts';
import { filesIfAny } from '../attachments/entrance.ts';
import { load, whenLoaded } from '../chunks.ts';
import { knownName, namesOf } from './names.ts';
import { isOlderCopy } from './older-copy.ts';
import { factsOf, listedOf } from './device-facts.ts';
import { rotateKey } from './rotate-key.ts';
import {
  proposalFor,
  withChoice,
  type Listed,
  type Occasion,
  type Proposal,
  type Together,
} from './staying.ts';
import { strings as all } from './strings.ts';
import { styles } from './ws-new-lock.styles.ts';
import { showModal } from '../../ui/back.ts';
import { isAdmin, type AdminQuestion } from './admins.ts';
import { guestLinksWarning } from '../documents/guest-links-warning.ts';
import { deviceLabel } from '../people/device-name.ts';
import { errorText } from '../status/error-strings.ts';
import { wholeListOf } from '../../ui/format.ts';
import { strings } from './rotation-strings.ts';

export type RotationQuestion =
  /** `isLost`: only this device is removed; its person's other devices stay. */
  | { readonly type: 'remove'; readonly device: DeviceId; readonly name: string; readonly isLost?: boolean }
  | { readonly type: 'renew' }
  /** A first access list, needed for reading links, where it has to be an offer. */
  | { readonly type: 'reading' };

interface Asked {
  readonly session: SpaceSession;
  readonly locks: Locks;
  readonly question: RotationQuestion;
}

type Row = Listed & Proposal;

@customElement('ws-new-lock')
export class WsNewLock extends LitElement {
  static override styles = [base, dialogStyles, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @state() private asked: Asked | undefined;
  @state() private step: 'not-founder' | 'choosing' | 'locking' = 'choosing';
  /** Undefined while the log is read. */
  @state() private rows: readonly Row[] | undefined;
  /** The user's choices, which override the proposals. */
  @state() private chosen: ReadonlyMap<DeviceId, boolean> = new Map();
  @state() private failure: TemplateResult | string = '';
  /** By fingerprint: the user's choice about a recovery code. */
  @state() private keptCodes: ReadonlyMap<string, boolean> = new Map();
  @state() private withdrawsAtOnce = false;
  @state() private undoes = false;
  #pairings: readonly Pairing[] = [];
  #own: readonly PublicKey[] = [];
  /** Names the files that only these devices have. */
  @state() private warningFor: (leaving: readonly DeviceId[]) => string = () => '';
  @query('dialog') private dialog!: HTMLDialogElement;

  /** While the list is shown. */
  readonly #following = new Following<Asked | undefined>(
    this,
    asked => asked?.session.subscribe(() => void this.#read(asked)) ?? (() => undefined),
  );

  async ask(question: RotationQuestion): Promise<void> {
    const { session } = this;
    const locks = await session?.locks().catch((error: unknown) => {
      console.error(error);
      tell(this, 'remark-made', all.failed);
    });
    if (session === undefined || locks === undefined || this.step === 'locking') return;
    const asked = { session, locks, question };
    this.asked = asked;
    const { founder, role } = locks.state;
    const isAlone = isOlderCopy(session, locks.state) || (role === 'entering' && session.group.isRestored);
    // A member's own lost device needs no offer: the admins are asked.
    if (
      !isAdmin(session, locks.state) &&
      founder !== undefined &&
      !lostOf(asked).includes(founder) &&
      this.#ownLost(asked).length > 0
    ) {
      await noteLoss(session, this.#ownLost(asked)).catch(console.warn);
      location.hash = lostHref;
      return;
    }
    if (isAdmin(session, locks.state) || isAlone || (founder === undefined && question.type !== 'remove'))
      void this.#choose(asked);
    else this.step = 'not-founder';
    await this.updateComplete;
    showModal(this.dialog);
    this.dialog.focus();
  }

  readonly #together: Together = deviceId => {
    const persons = this.session?.group.persons;
    return persons === undefined || persons.ours.includes(deviceId) ? [deviceId] : persons.of(deviceId);
  };

  async #choose(asked: Asked): Promise<void> {
    this.step = 'choosing';
    this.rows = undefined;
    this.chosen = new Map();
    this.keptCodes = new Map();
    this.withdrawsAtOnce = false;
    this.undoes = false;
    this.#own = this.#ownLost(asked);
    this.failure = '';
    this.#following.follow(asked);
    await this.#read(asked);
  }

  async #read(asked: Asked): Promise<void> {
    try {
      const [candidates, files] = await Promise.all([asked.locks.candidates(), filesIfAny(asked.session)]);
      if (files !== undefined) {
        const { onlyCopiesWarning } = await load.attachments();
        this.warningFor = leaving => onlyCopiesWarning(files, leaving);
      }
      if (asked !== this.#following.target || this.step !== 'choosing') return;
      const before = this.rows;
      if (before === undefined) this.failure = '';
      if (candidates.length !== before?.length)
        this.#pairings =
          this.#parts && lostOf(asked).length > 0 ? pairingsOf(this.#parts, lostOf(asked)) : [];
      const shown = (deviceId: DeviceId) => before?.find(row => row.deviceId === deviceId);
      const listed = candidates.map(one =>
        listedOf(asked.session, one, before !== undefined && shown(one.deviceId)?.isLate !== false),
      );
      const occasion = this.#occasion(asked);
      const rows = listed.map((one): Row => {
        // Once shown, a proposal stands: a device must not change it by taking another name.
        const { stays, reason } = shown(one.deviceId) ?? proposalFor(one, listed, occasion);
        return { ...one, stays, ...(reason && { reason }) };
      });
      // Rows that need attention come first. Rows never move under the pointer, so late ones come last.
      const rank = ({ deviceId, stays }: Row): number => {
        if (before === undefined) return stays === undefined ? 1 : 2 * Number(stays);
        const at = before.findIndex(row => row.deviceId === deviceId);
        return at < 0 ? before.length : at;
      };
      this.rows = rows.sort((a, b) => rank(a) - rank(b) || (a.name ?? '').localeCompare(b.name ?? ''));
    } catch (error) {
      console.error(error);
      this.failure = errorText(error);
    }
  }

  #occasion(asked: Asked): Occasion {
    const { session, question } = asked;
    const removed = question.type === 'remove' ? question : undefined;
    const isPerson =
      removed !== undefined && removed.isLost !== true && !session.group.ours.includes(removed.device);
    const going = [
      isPerson ? this.#together(removed.device) : removed?.device,
      lostFounder(asked),
      reportedWith(asked),
    ];
    return {
      type: question.type,
      going: going.flatMap(one => one ?? []),
      goingName: isPerson ? knownName(session, removed.device) : undefined,
      nowMs: Date.now(),
      doubted: this.#pairings.map(({ deviceId }) => deviceId),
    };
  }

  /** The devices that stay, that are removed, or that the user has yet to decide on. */
  #those(stays: boolean | undefined): DeviceId[] {
    const rows = this.rows?.filter(row => (this.chosen.get(row.deviceId) ?? row.stays) === stays);
    return rows?.map(({ deviceId }) => deviceId) ?? [];
  }

  get #parts(): SpaceAccess | undefined {
    return this.session?.access.loaded;
  }

  get #codes(): (CodeAtStake & { readonly isKept: boolean })[] {
    const leaving = this.#those(false);
    const codes = this.#parts ? codesAtStake(this.#parts, device => leaving.includes(device)) : [];
    return codes.map(code => ({
      ...code,
      isKept: this.keptCodes.get(code.fingerprint) ?? code.reason === 'kept',
    }));
  }

  /** Those of the lost devices that were this person's. */
  #ownLost(asked: Asked): PublicKey[] {
    const lost = lostOf(asked);
    return this.#parts && lost.length > 0
      ? ownDevicesIn(this.#parts).filter(key => lost.includes(deviceOf(key)))
      : [];
  }

  async #rotate(asked: Asked): Promise<void> {
    const { session, locks: access, question } = asked;
    this.step = 'locking';
    this.failure = '';
    this.dialog.focus();
    const keepsLink = question.type === 'reading';
    const codes = this.#codes;
    const lost = lostOf(asked);
    if (this.#own.length > 0) await noteLoss(session, this.#own).catch(console.warn);
    // A removed device is no longer tied to its person.
    const undone =
      this.undoes && question.type === 'remove'
        ? this.#together(question.device).filter(one => this.#those(false).includes(one))
        : [];
    const refusal = await rotateKey(session, access, {
      ...(lost.length > 0 && this.#parts && { lost }),
      ...(codes.length > 0 && {
        keepCodes: codes.flatMap(({ fingerprint, isKept }) => (isKept ? fingerprint : [])),
      }),
      ...(this.withdrawsAtOnce && { withdrawsAtOnce: true }),
      stay: this.#those(true),
      keepsLink,
      ...(!keepsLink && { leave: this.#those(false) }),
    });
    this.step = 'choosing';
    if (refusal !== undefined) {
      this.failure = all.refused[refusal];
      await this.#read(asked);
      return;
    }
    // Share is open behind this dialog, and shows it.
    if (question.type === 'renew') access.link('edit');
    this.dialog.close();
    if (undone.length > 0) (await whenLoaded('changes')).offerUndo(session, undone);
  }

  override render(): TemplateResult {
    const { asked, step } = this;
    return html`<dialog
      aria-labelledby="title"
      aria-describedby="about"
      tabindex="-1"
      @close=${() => this.#following.follow(undefined)}
    >
      ${asked && (step === 'not-founder' ? this.#notFounder(asked) : this.#choice(asked))}
    </dialog>`;
  }

  #notFounder(asked: Asked): TemplateResult {
    const { session, locks: access } = asked;
    const labels = all.notFounder;
    const { founder } = access.state;
    const name = knownName(session, founder);
    const isOld = founder === undefined;
    const admins = access.state.admins && wholeListOf(namesOf(session, access.state.admins), 'or');
    const takeOver = (): void => {
      void this.#choose(asked);
      this.dialog.focus();
    };
    return html`<h2 id="title">${isOld ? labels.oldTitle : labels.title(admins ?? name)}</h2>
      <p id="about">${isOld ? labels.old : labels.about(admins ?? name)}</p>
      ${isOld ? nothing : html`<p class="quiet">${labels.lost}</p>`}
      <div class="choices">
        <button type="button" class="button ${isOld ? '' : 'quiet'}" @click=${takeOver}>
          ${all.takeOver.open}
        </button>
        <button type="button" class="button" @click=${() => this.dialog.close()}>${all.close}</button>
      </div>`;
  }

  #choice(asked: Asked): TemplateResult {
    const { session, locks: access, question } = asked;
    const { rows } = this;
    const naming = new Naming(session);
    const [staying, open] = [this.#those(true), this.#those(undefined)];
    const removesAdmin = this.#those(false).some(one => access.state.admins?.includes(one));
    const isFollowed = access.state.isFounder || (isAdmin(session, access.state) && !removesAdmin);
    const lost = lostFounder(asked);
    const [title, about, yes] = headingsOf(question);
    const isRotating = this.step === 'locking';
    const removed = question.type === 'remove' ? question : undefined;
    // A dialog that says "Remove Eli" must not keep Eli.
    const keepsRemoved = removed !== undefined && staying.includes(removed.device);
    const count =
      rows === undefined ? strings.reads : strings.count(staying.length + 1, rows.length + 1, open.length);
    const hasCopy = rows?.some(row => row.isAlwaysOn && staying.includes(row.deviceId)) === true;
    const mailbox = session.mailbox?.view;
    const mayMissGuests =
      rows !== undefined && question.type !== 'reading' && mailbox?.areGuestsKnown === false;
    const warning =
      `${mayMissGuests ? strings.unseenGuests(mailbox) : ''} ${this.warningFor(this.#those(false))}`.trim();
    const endsGuestLinks = question.type === 'reading' ? '' : guestLinksWarning(session);
    const keepOpen = (): void => {
      this.chosen = new Map([...this.chosen, ...open.map(deviceId => [deviceId, true] as const)]);
      this.dialog.focus();
    };
    return html`<h2 id="title">${lost === undefined ? title : all.takeOver.title}</h2>
      <p id="about">${lost === undefined ? nothing : all.takeOver.about} ${about}</p>
      ${this.#own.length > 0 ? html`<p>${strings.otherSpaces}</p>` : nothing}
      ${isFollowed ? nothing : html`<p>${isAdmin(session, access.state) ? strings.adminOffer : `${strings.offer} ${hasCopy ? strings.offerCopy : ''}`}</p>`}
      ${endsGuestLinks && html`<p>${endsGuestLinks}</p>`}
      <fieldset ?disabled=${isRotating}>
        <legend>${strings.stays}</legend>
        <div class="devices">
          ${repeat(
            rows ?? [],
            row => row.deviceId,
            row => this.#device(session, naming, row),
          )}
          <label class="device">
            <input type="checkbox" checked disabled />
            <span class="name">${strings.own}</span><span class="line">${strings.ownLine}</span>
          </label>
        </div>
        ${open.length < 2 ? nothing : html`<button type="button" class="button quiet" @click=${keepOpen}>${strings.keepOpen(open.length)}</button>`}
      </fieldset>
      ${question.type === 'reading' ? nothing : html`<p class="quiet">${strings.secondBrowser(removed?.name)}</p>`}
      ${removed && isFollowed ? this.#undoChoice(isRotating) : nothing}
      ${question.type === 'reading' ? nothing : this.#terms(session, isRotating)}
      ${warning === '' ? nothing : html`<p class="failure" role="alert">${warning}</p>`}
      <p class="failure" role="alert">${this.failure}</p>
      <div class="choices">
        <p class="count" role="status">${isRotating ? strings.busy : count}</p>
        <button type="button" class="button" ?disabled=${isRotating} @click=${() => this.dialog.close()}>
          ${all.cancel}
        </button>
        <button
          type="button"
          class="button primary"
          ?disabled=${isRotating || rows === undefined || keepsRemoved || open.length > 0}
          @click=${() => void this.#rotate(asked)}
        >
          <span>${isFollowed ? yes : strings.offerYes}</span>
        </button>
      </div>`;
  }

  #undoChoice(isRotating: boolean): TemplateResult {
    return html`<label class="device">
      <input
        type="checkbox"
        ?disabled=${isRotating}
        .checked=${live(this.undoes)}
        @change=${() => (this.undoes = !this.undoes)}
      />
      <span class="name">${strings.undo[0]}</span> <span class="line">${strings.undo[1]}</span>
    </label>`;
  }

  /** The recovery codes that the rotation would revoke, and what becomes of the old mailbox. */
  #terms(session: PeopleSession & Pick<SpaceSession, 'mailbox'>, isRotating: boolean): TemplateResult {
    const labels = strings.codes;
    const codes = this.#codes.map(
      ({ fingerprint, deviceId, reason, isKept }) =>
        html`<label class="device">
          <input
            type="checkbox"
            .checked=${live(isKept)}
            @change=${() => (this.keptCodes = new Map(this.keptCodes).set(fingerprint, !isKept))}
          />
          <span class="name">${labels.keep(knownName(session, deviceId))}</span>
          <span class="line reason">${labels.fingerprint(fingerprint)}</span>
          <span class="line">${labels.reasons[reason]}</span>
        </label>`,
    );
    const atOnce = html`<label class="device">
      <input
        type="checkbox"
        ?disabled=${isRotating}
        .checked=${live(this.withdrawsAtOnce)}
        @change=${() => (this.withdrawsAtOnce = !this.withdrawsAtOnce)}
      />
      <span class="name">${strings.atOnce[0]}</span> <span class="line">${strings.atOnce[1]}</span>
    </label>`;
    const list = html`<fieldset ?disabled=${isRotating}>
      <legend>${labels.legend}</legend>
      <p class="quiet">${labels.about}</p>
      <div class="devices">${codes}</div>
    </fieldset>`;
    return html`${codes.length > 0 ? list : nothing}
    ${session.mailbox?.status.isOn === true ? atOnce : nothing}`;
  }

  #device(session: ContentSession, naming: Naming, row: Row): TemplateResult {
    const { deviceId, name = all.unmet, reason } = row;
    const stays = this.chosen.get(deviceId) ?? row.stays;
    const choose = (to: boolean): void => {
      this.chosen = withChoice(this.chosen, deviceId, to, this.#together);
    };
    const [came, wrote] = factsOf(session, row, Date.now());
    const pairing = this.#pairings.find(
      one => one.deviceId === deviceId && (reason !== 'lost-pairing' || one.fingerprint),
    );
    const label = this.#parts && `${deviceLabel(kindIn(this.#parts.statements, deviceId), deviceId)} · `;
    const isAmbiguous =
      this.rows?.some(other => other !== row && other.name === row.name) === true ||
      row.name === session.profile().name;
    const notes = naming.notes(deviceId, !isAmbiguous).map(note => `${note} · `);
    const facts = html`<span class="name">${name}</span>
      <span class="line">${isAmbiguous ? label : nothing}${notes}${came}</span>
      <span class="line">${wrote}</span>
      ${pairing && html`<span class="line reason">${strings.pairing(pairing.fingerprint)}</span>`}
      ${reason === undefined ? nothing : html`<span class="line reason">${strings.reasons[reason]}</span>`}`;
    if (row.stays !== undefined)
      return html`<label class="device">
        <input type="checkbox" .checked=${live(stays === true)} @change=${() => choose(stays !== true)} />
        ${facts}
      </label>`;
    const option = (to: boolean): TemplateResult =>
      html`<label>
        <input type="radio" name=${deviceId} .checked=${live(stays === to)} @change=${() => choose(to)} />
        ${to ? strings.keep : strings.leave}
      </label>`;
    return html`<div class="device" role="radiogroup" aria-label=${name} aria-describedby="of-${deviceId}">
      <span class="mark" aria-hidden="true">${stays === undefined ? '?' : ''}</span>
      <span class="facts" id="of-${deviceId}">${facts}</span>
      <span class="options">${option(true)} ${option(false)}</span>
    </div>`;
  }
}

const lostOf = ({ question }: Asked): DeviceId[] =>
  question.type === 'remove' && question.isLost === true ? [question.device] : [];

/** The devices that a member has reported together with the lost one. */
function reportedWith(asked: Asked): DeviceId[] {
  const { reportedLost = [] } = asked.locks.state;
  const report = reportedLost.find(({ deviceId }) => lostOf(asked).includes(deviceId));
  return reportedLost.flatMap(({ deviceId, by }) => (by === report?.by ? deviceId : []));
}

/**
 * The person's record of their devices comes first (LOCK40). Their other spaces then say that the device is
 * still in them.
 */
async function noteLoss(
  { runtime }: Pick<SpaceSession, 'runtime'>,
  keys: readonly PublicKey[],
): Promise<void> {
  const { ownPerson } = await import('../people/own-person.ts');
  await (await ownPerson(runtime)).lose(keys);
}

/** The founder's device, if the new access list omits it. */
function lostFounder({ session, locks: { state } }: Asked): DeviceId | undefined {
  return isAdmin(session, state) ? undefined : state.founder;
}

function headingsOf(question: RotationQuestion): readonly [title: string, about: string, yes: string] {
  const { remove, renew, reading } = strings;
  switch (question.type) {
    case 'remove':
      if (question.isLost === true)
        return [strings.lost.title(question.name), strings.lost.about, strings.lost.yes];
      return [remove.title(question.name), remove.about(question.name), remove.yes(question.name)];
    case 'renew':
      return [renew.title, renew.about, renew.yes];
    case 'reading':
      return [reading.title, reading.about, all.access.allow];
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-new-lock': WsNewLock;
  }
  interface HTMLElementEventMap {
    /** Load `access-screens.ts` before dispatching it. */
    'lock-asked': CustomEvent<RotationQuestion | AdminQuestion>;
  }
}
