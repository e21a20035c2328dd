/**
 * The dialog for a new lock: what it does, what it cannot, and who stays. On a device that is not
 * the founder's it first says so; going on from there makes an offer.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import type { DeviceId } from '../../base/ids.ts';
import type { Locks } from '../../space/locks/locks.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { tell } from '../../ui/tell.ts';
import { knownName } from './names.ts';
import { makeLock } from './new-lock.ts';
import { isQuiet, proposed, ticked, type Listed, type Together } from './staying.ts';
import { words as all } from './words.ts';
import { styles } from './ws-new-lock.styles.ts';
import { showModal } from '../../ui/back.ts';

const words = all.newLock;

export type LockQuestion =
  | { readonly type: 'remove'; readonly device: DeviceId; readonly name: string }
  | { readonly type: 'renew' }
  /** A first lock for the sake of reading links, where it has to be an offer. */
  | { readonly type: 'reading' };

interface Asked {
  readonly session: SpaceSession;
  readonly locks: Locks;
  readonly question: LockQuestion;
}

@customElement('ws-new-lock')
export class WsNewLock extends LitElement {
  static override styles = [base, dialogStyles, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @state() private asked: Asked | undefined;
  @state() private step: 'not-founder' | 'choosing' | 'locking' = 'choosing';
  /** Undefined while the log is read. */
  @state() private listed: readonly Listed[] | undefined;
  @state() private staying: ReadonlySet<DeviceId> = new Set();
  @state() private failure = '';
  @query('dialog') private dialog!: HTMLDialogElement;

  async ask(question: LockQuestion): Promise<void> {
    const { session } = this;
    const locks = await session?.locks().catch((error: unknown) => {
      console.error(error);
      tell(this, 'remark-made', all.failed);
    });
    if (session === undefined || locks === undefined || this.step === 'locking') return;
    const asked = { session, locks, question };
    this.asked = asked;
    const { isFounder, founder } = locks.state;
    if (isFounder || (founder === undefined && question.type !== 'remove')) void this.#choose(asked);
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
    const { session, locks, question } = asked;
    this.step = 'choosing';
    this.listed = undefined;
    this.failure = '';
    try {
      const candidates = await locks.candidates();
      if (asked !== this.asked) return;
      const listed = candidates.map(one => ({
        ...one,
        name: knownName(session, one.deviceId),
        // A device that only reads for a while writes no batch.
        lastMs: Math.max(one.lastMs, session.met().get(one.deviceId)?.metMs ?? 0),
      }));
      const removed = question.type === 'remove' ? [question.device] : [];
      const lost = lostFounder(asked);
      const staying = proposed(listed, removed, this.#together, Date.now());
      this.staying = new Set([...staying].filter(deviceId => deviceId !== lost));
      // Those who would go stand first, where nobody has to scroll to them.
      const rank = ({ deviceId }: Listed): number => (this.staying.has(deviceId) ? 1 : 0);
      this.listed = listed.sort((a, b) => rank(a) - rank(b) || (a.name ?? '').localeCompare(b.name ?? ''));
    } catch (error) {
      console.error(error);
      this.failure = all.failed;
    }
  }

  async #lock({ session, locks, question }: Asked): Promise<void> {
    this.step = 'locking';
    this.failure = '';
    this.dialog.focus();
    const refusal = await makeLock(session, locks, {
      stay: [...this.staying],
      keepsLink: question.type === 'reading',
      shares: ({ remove: undefined, renew: 'edit', reading: 'read' } as const)[question.type],
    });
    // Otherwise the dialog stays as it is until the page reloads.
    if (refusal === undefined) return;
    this.step = 'choosing';
    this.failure = all.refused[refusal];
  }

  override render(): TemplateResult {
    const { asked, step } = this;
    return html`<dialog aria-labelledby="title" aria-describedby="about" tabindex="-1">
      ${asked && (step === 'not-founder' ? this.#notFounder(asked) : this.#choice(asked))}
    </dialog>`;
  }

  #notFounder(asked: Asked): TemplateResult {
    const { session, locks, question } = asked;
    const said = all.notFounder;
    const { founder } = locks.state;
    const name = knownName(session, founder);
    const isOld = founder === undefined;
    const goOn = (): void => {
      void this.#choose(asked);
      this.dialog.focus();
    };
    return html`<h2 id="title">${isOld ? said.oldTitle : said.title(name ?? all.founder)}</h2>
      <p id="about">${isOld ? said.old : said.about(name ?? all.founder)}</p>
      ${isOld ? nothing : html`<p class="quiet">${said.lost}</p>`}
      <div class="choices">
        <button type="button" class="button ${isOld ? '' : 'quiet'}" @click=${goOn}>
          ${said.without(isOld && question.type === 'remove' ? question.name : name)}
        </button>
        <button type="button" class="button" @click=${() => this.dialog.close()}>${all.close}</button>
      </div>`;
  }

  #choice(asked: Asked): TemplateResult {
    const { session, locks, question } = asked;
    const { listed, staying } = this;
    const { isFounder } = locks.state;
    const lost = lostFounder(asked);
    const [title, about, yes] = wordsOf(question);
    const isLocking = this.step === 'locking';
    const removed = question.type === 'remove' ? question : undefined;
    // A dialog that says "Remove Eli" must not keep Eli.
    const keepsRemoved = removed !== undefined && staying.has(removed.device);
    const count = listed === undefined ? words.reads : words.count(staying.size + 1, listed.length + 1);
    return html`<h2 id="title">
        ${lost === undefined ? title : all.notFounder.withoutTitle(knownName(session, lost))}
      </h2>
      <p id="about">${about}</p>
      ${isFounder ? nothing : html`<p>${words.offer}</p>`}
      <fieldset ?disabled=${isLocking}>
        <legend>${words.stays}</legend>
        <div class="devices">
          ${listed?.map(one => this.#device(session, one))}
          <label>
            <input type="checkbox" checked disabled />
            <span class="name">${words.own}</span><span class="line">${words.ownLine}</span>
          </label>
        </div>
      </fieldset>
      ${question.type === 'reading' ? nothing : html`<p class="quiet">${words.secondBrowser(removed?.name)}</p>`}
      <p class="failure" role="alert">${this.failure}</p>
      <div class="choices">
        <p class="count" role="status">${isLocking ? words.busy : count}</p>
        <button type="button" class="button" ?disabled=${isLocking} @click=${() => this.dialog.close()}>
          ${all.cancel}
        </button>
        <button
          type="button"
          class="button primary"
          ?disabled=${isLocking || listed === undefined || keepsRemoved}
          @click=${() => void this.#lock(asked)}
        >
          <span>${isFounder ? yes : words.offerYes}</span>
        </button>
      </div>`;
  }

  #device(session: SpaceSession, device: Listed): TemplateResult {
    const { deviceId, name, invitedBy, firstMs, lastMs } = device;
    const nowMs = Date.now();
    const inviter = knownName(session, invitedBy);
    const line = [
      session.group.ours.includes(deviceId) ? words.yours : '',
      invitedBy === session.deviceId ? words.byYours : inviter === undefined ? '' : words.by(inviter),
      words.seen(firstMs, lastMs, nowMs),
      isQuiet(device, nowMs) ? words.quiet : '',
    ];
    return html`<label>
      <input
        type="checkbox"
        .checked=${live(this.staying.has(deviceId))}
        @change=${({ currentTarget }: Event) => {
          const { checked } = currentTarget as HTMLInputElement;
          this.staying = ticked(this.staying, deviceId, checked, this.#together);
        }}
      />
      <span class="name">${name ?? all.unmet}</span>
      <span class="line">${line.filter(part => part !== '').join(' · ')}</span>
    </label>`;
  }
}

/** The founder's device, if the lock is made without it. */
function lostFounder({ locks: { state } }: Asked): DeviceId | undefined {
  return state.isFounder ? undefined : state.founder;
}

function wordsOf(question: LockQuestion): readonly [title: string, about: string, yes: string] {
  const { remove, renew, reading } = words;
  switch (question.type) {
    case 'remove':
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
    /** Load the locks' screens before telling it. */
    'lock-asked': CustomEvent<LockQuestion>;
  }
}
