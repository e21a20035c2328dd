/**
 * "What if I lose this device?": where the space's copies are now, the one best next step, and the tasks'
 * dialog. Besides other devices, two things may hold an encrypted copy: the server's **mailbox** of changes,
 * and a **vault**, a computer of the group's that stores backups. A **recovery code** leads back to the space
 * without any device.
 */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import type { SpaceId } from '../../base/ids.ts';
import { ownKind } from '../../space/access/device-kind.ts';
import { deviceOf } from '../../space/access/access-state.ts';
import { fingerprintOf } from '../../space/recovery/code.ts';
import { recoverableUntilMs } from '../../space/recovery/outlook.ts';
import { PairingFailure } from '../../space/recovery/pairing.ts';
import { icons } from '../../ui/all-icons.ts';
import { showModal } from '../../ui/back.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { ownPerson } from '../people/own-person.ts';
import { hasRecord } from '../people/person-keys.ts';
import { settingsHref, lostHref } from '../session/route.ts';
import type { SessionView } from '../session/session-controller.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { VaultSession } from '../session/vault-session.ts';
import { styles as storageStyles } from '../settings/ws-storage.styles.ts';
import { bringSpaces } from './bring-spaces.ts';
import { reportLostDevice } from './lost-device.ts';
import { OpenSpaces, spacesTaskLock } from './open-spaces.ts';
import type { Person } from '../../space/recovery/person.ts';
import {
  addAnotherDevice,
  addHref,
  joinWith,
  makeCode,
  type SpaceLine,
  type Task,
  coverageOf,
} from './tasks.ts';
import { strings } from './strings.ts';
import { aborted } from '../../space/runtime/frozen-tabs.ts';
import { webLocks } from '../../space/tab/web-locks.ts';
import { findPublicRoot } from '../session/public-root.ts';
import { deviceLabel } from '../people/device-name.ts';
import './ws-erase.ts';
import { failureText } from './task-failure.ts';
import { listedTitle } from '../documents/listed-title.ts';

const styles = css`
  dl {
    display: grid;
    grid-template-columns: fit-content(45%) 1fr;
    gap: 4px 16px;
    margin: 12px 0;
    overflow-wrap: anywhere;
  }
  dd {
    margin: 0;
    color: var(--ink-2);
  }
  .recommended {
    margin-top: 16px;
    padding: 6px 14px 14px;
    border-radius: var(--radius-2);
    background: var(--thread-soft);
  }
  dialog p + p {
    margin-top: 8px;
  }
  dt a {
    color: var(--thread);
  }
  ws-qr {
    display: block;
    width: 220px;
    height: 220px;
    margin: 12px auto;
  }
  .link {
    width: 100%;
  }
  output {
    display: block;
    margin: 12px 0;
    font: 17px/26px var(--mono);
    overflow-wrap: anywhere;
    user-select: all;
  }
`;

@customElement('ws-safety')
export class WsSafety extends LitElement {
  static override styles = [base, dialogStyles, storageStyles, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  /** Changes whenever the status does. */
  @property({ attribute: false }) view: SessionView | undefined;
  @state() private vault: VaultSession | undefined;
  @state() private shown: { readonly title: string; readonly body: TemplateResult | string } | undefined;
  @state() private lines = new Map<SpaceId, SpaceLine>();
  @state() private person: Person | undefined;
  #task = new AbortController();

  constructor() {
    super();
    let timer: ReturnType<typeof setInterval> | undefined;
    this.addController({
      hostConnected: () => {
        addEventListener('hashchange', this.#takeLink);
        // The recovery code's stored links and the person's record change without a change of the status.
        timer = setInterval(() => this.requestUpdate(), 1000);
      },
      hostDisconnected: () => {
        clearInterval(timer);
        removeEventListener('hashchange', this.#takeLink);
        this.#task.abort();
      },
    });
  }

  protected override firstUpdated(): void {
    this.#takeLink();
    const runtime = this.session?.runtime;
    if (runtime !== undefined && hasRecord())
      ownPerson(runtime).then(person => (this.person = person), console.warn);
    this.session?.vault().then(vault => (this.vault = vault), console.warn);
  }
  readonly #takeLink = (): void => {
    const [, secret] = location.hash.split(addHref);
    if (secret === undefined) return;
    const task =
      location.hash === lostHref ? reportLostDevice : secret === '' ? bringSpaces : joinWith(secret);
    history.replaceState(null, '', settingsHref);
    void this.#run(task);
  };

  async #run(task: Task): Promise<void> {
    const { session } = this;
    if (session === undefined) return;
    const { runtime } = session;
    this.#task.abort();
    const { signal } = (this.#task = new AbortController());
    this.lines = new Map();
    const show = (title: string, body: TemplateResult | string): void => {
      if (!signal.aborted) this.shown = { title, body };
    };
    const report = (spaceId: SpaceId, line: SpaceLine): void => {
      if (!signal.aborted && JSON.stringify(this.lines.get(spaceId)) !== JSON.stringify(line))
        this.lines = new Map(this.lines).set(spaceId, line);
    };
    try {
      void webLocks.request(spacesTaskLock, { mode: 'shared', signal }).then(async lock => {
        await aborted(signal);
        lock?.release();
      });
      const [person] = await Promise.all([ownPerson(runtime), session.loadMailbox(), findPublicRoot()]);
      this.person = person;
      await task({
        session,
        runtime,
        person,
        tools: person.tools,
        close: () => this.#opened?.close(),
        signal,
        show,
        report,
        spaces: new OpenSpaces(session, runtime, signal),
      });
      // The person has said no before the dialog opened.
      if (this.shown === undefined && !signal.aborted) this.#task.abort();
    } catch (error) {
      const message = error instanceof PairingFailure ? strings.pairing[error.reason] : failureText(error);
      // A code that is on the screen must stay there.
      show(
        this.shown?.title ?? strings.offer.title,
        html`${task === makeCode ? this.shown?.body : nothing}
          <p role="alert">${message}</p>`,
      );
    }
  }

  protected override updated(): void {
    const dialog = this.renderRoot.querySelector('dialog');
    if (dialog?.open === false && dialog !== this.#opened) showModal((this.#opened = dialog));
  }
  #opened: HTMLDialogElement | undefined;

  override render(): TemplateResult | typeof nothing {
    const { session } = this;
    if (session === undefined) return nothing;
    const { facts, actions } = strings;
    const lost = this.person?.record.lost.map(deviceOf) ?? [];
    // What would be left after a loss must not rest on remembered acknowledgements.
    const live = session.status();
    const status = session.visitors?.leaveOut(live) ?? live;
    const devices = status.devices.filter(({ deviceId }) => !lost.includes(deviceId));
    const { runtime } = session;
    const mailbox = session.mailbox?.status;
    const vault = this.vault?.view();
    const key = this.person?.record.current?.key;
    const current = devices.filter(({ lacks, isCatchingUp }) => lacks === 0 || isCatchingUp);
    const copies = devices.filter(({ deviceId }) => session.named().names.get(deviceId)?.isAlwaysOn);
    const own = devices.filter(({ deviceId }) =>
      session.devicesOfPerson(session.deviceId).includes(deviceId),
    );
    const [hasMailbox, hasVault] = [
      mailbox?.isOn === true,
      vault?.keeper === 'this' || vault?.keeper === 'other',
    ];
    const [isInMailbox, isInVault] = [mailbox?.isCurrent === true, hasVault && vault?.behind === 0];
    const reach = (key && runtime.locks.loaded?.pointerHosts.reachOf(key)) ?? 'nowhere';
    const untilMs = key && recoverableUntilMs(runtime, mailbox, key);
    const hasWayBack =
      own.some(one => current.includes(one)) ||
      untilMs !== undefined ||
      (reach !== 'nowhere' && current.length > 0);
    const hasCopy = devices.length > 0 || hasMailbox || hasVault;
    // Setting up a vault has the person store the space's link elsewhere.
    const withoutWayBack = devices.length === 0 && !hasVault ? 'onlyKey' : 'lockedOut';
    const verdict = !hasCopy
      ? 'lost'
      : current.length === 0 &&
          !isInMailbox &&
          !isInVault &&
          (key !== undefined || withoutWayBack === 'lockedOut')
        ? 'recent'
        : hasWayBack
          ? 'safe'
          : withoutWayBack;
    const canUseMailbox = !hasMailbox && mailbox?.isOffered === true && !session.isReader;
    const next = nextStep(verdict, canUseMailbox, key !== undefined);
    const stateOf = (exists: boolean, isCurrent: boolean): string =>
      !exists ? facts.none : isCurrent ? facts.current : facts.behind;
    const steps = {
      mailbox: () => session.mailbox?.setOn(true),
      code: () => this.#run(makeCode),
      add: () => this.#run(addAnotherDevice),
      bring: () => this.#run(bringSpaces),
      lost: () => this.#run(reportLostDevice),
    };
    const others = (['mailbox', 'code', 'add', 'bring', 'lost'] as const).filter(
      name => name !== next && (name !== 'mailbox' || canUseMailbox),
    );
    const labelOf = (name: keyof typeof steps): string =>
      actions[name === 'code' && key !== undefined ? 'replace' : name];
    const step = (name: keyof typeof steps): TemplateResult =>
      html`<li><button type="button" @click=${steps[name]}>${labelOf(name)}${icons.next}</button></li>`;
    const recommended =
      next &&
      html`<div class="recommended">
        <p><b>${strings.next.title}</b> ${strings.next[next]}</p>
        <button type="button" class="button primary" @click=${steps[next]}>${labelOf(next)}</button>
      </div>`;
    const rows = [
      [facts.thisDevice, deviceLabel(ownKind(runtime.platform), session.deviceId)],
      [facts.devices, facts.copies(devices.length, current.length)],
      [facts.own, facts.copies(own.length, own.filter(one => current.includes(one)).length)],
      [facts.mailbox, hasMailbox ? stateOf(true, isInMailbox) : facts.off],
      [
        facts.alwaysOn,
        stateOf(
          copies.length > 0,
          copies.some(one => current.includes(one)),
        ),
      ],
      [facts.vault, stateOf(hasVault, isInVault)],
      ...(key ? [[facts.fingerprint, fingerprintOf(key)]] : []),
    ];
    const code = key && [[facts.code, coverageOf({ runtime, mailbox: session.mailbox }, key)]];
    const [strong, rest] = strings.verdict[verdict];
    return html`<p><b class=${verdict === 'safe' ? 'safe' : 'waiting'}>${strong}</b> ${rest}</p>
      ${code && factList(code)} ${recommended}
      <ul class="steps">
        ${repeat(others, name => name, step)}
      </ul>
      <details>
        <summary>${facts.title}</summary>
        ${factList(rows)}
      </details>
      ${this.#dialog()}`;
  }

  #dialog(): TemplateResult | typeof nothing {
    if (this.shown === undefined) return nothing;
    const { title, body } = this.shown;
    const closed = (): void => {
      this.#task.abort();
      this.shown = undefined;
    };
    const lineOf = ({ name, state: message, href }: SpaceLine): TemplateResult =>
      html`<dt>
          ${href === undefined ? listedTitle(name, strings.unnamed) : html`<a href=${href}>${listedTitle(name, strings.unnamed)}</a>`}
        </dt>
        <dd>${message}</dd>`;
    return html`<dialog aria-labelledby="title" @close=${closed}>
      <h2 id="title">${title}</h2>
      <div aria-live="polite">
        ${typeof body === 'string' ? html`<p>${body}</p>` : body}
        <dl>${[...this.lines.values()].map(lineOf)}</dl>
      </div>
      <form method="dialog" class="choices"><button class="button">${strings.close}</button></form>
    </dialog>`;
  }
}

/** First a copy elsewhere, then a way back to it. */
function nextStep(
  verdict: keyof typeof strings.verdict,
  canUseMailbox: boolean,
  hasCode: boolean,
): 'mailbox' | 'code' | 'add' | undefined {
  if (verdict === 'lost') return canUseMailbox ? 'mailbox' : 'add';
  if (verdict === 'recent' && canUseMailbox) return 'mailbox';
  if (!hasCode) return 'code';
  return verdict === 'lockedOut' || verdict === 'onlyKey' ? 'add' : undefined;
}

const factList = (rows: readonly (readonly string[])[]): TemplateResult =>
  html`<dl>
    ${rows.map(
      ([name, value]) =>
        html`<dt>${name}</dt>
          <dd>${value}</dd>`,
    )}
  </dl>`;

declare global {
  interface HTMLElementTagNameMap {
    'ws-safety': WsSafety;
  }
}
