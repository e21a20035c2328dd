/** "What if I lose this device?": where the space is now, the one best next step, and the tasks' dialog. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { errorMessage } from '../../base/errors.ts';
import type { SpaceId } from '../../base/ids.ts';
import { PairingFailure } from '../../space/recovery/pairing.ts';
import { rendezvousOf } from '../../space/recovery/recover.ts';
import { showModal } from '../../ui/back.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { settingsHref } from '../session/route.ts';
import type { SessionView } from '../session/session-controller.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { VaultSession } from '../session/vault-session.ts';
import { styles as storageStyles } from '../settings/ws-storage.styles.ts';
import { OpenSpaces } from './open-spaces.ts';
import { ownCodes } from './own-code.ts';
import {
  addAnotherDevice,
  addHref,
  bringSpaces,
  joinWith,
  makeCode,
  type SpaceLine,
  type Task,
} from './tasks.ts';
import { words } from './words.ts';
import './ws-erase.ts';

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
  #task = new AbortController();

  constructor() {
    super();
    this.addController({
      hostConnected: () => addEventListener('hashchange', this.#takeLink),
      hostDisconnected: () => {
        removeEventListener('hashchange', this.#takeLink);
        this.#task.abort();
      },
    });
  }

  protected override firstUpdated(): void {
    this.#takeLink();
    this.session?.vault?.().then(vault => (this.vault = vault), console.warn);
  }
  readonly #takeLink = (): void => {
    const [, secret] = location.hash.split(addHref);
    if (secret === undefined) return;
    history.replaceState(null, '', settingsHref);
    void this.#run(secret === '' ? bringSpaces : joinWith(secret));
  };

  async #run(task: Task): Promise<void> {
    const [{ session }, runtime] = [this, this.session?.runtime];
    if (session === undefined || runtime === undefined) return;
    this.#task.abort();
    const { signal } = (this.#task = new AbortController());
    this.lines = new Map();
    const show = (title: string, body: TemplateResult | string): void => {
      if (!signal.aborted) this.shown = { title, body };
    };
    const report = (spaceId: SpaceId, line: SpaceLine): void => {
      if (!signal.aborted) this.lines = new Map(this.lines).set(spaceId, line);
    };
    try {
      const [tools] = await Promise.all([rendezvousOf(runtime), session.loadMailbox?.()]);
      await task({
        session,
        runtime,
        tools,
        signal,
        show,
        report,
        spaces: new OpenSpaces(session, runtime, signal),
      });
    } catch (error) {
      const said =
        error instanceof PairingFailure ? words.pairing[error.reason] : words.failed(errorMessage(error));
      // A code that is on the screen must stay there.
      show(
        this.shown?.title ?? words.offer.title,
        html`${task === makeCode ? this.shown?.body : nothing}
          <p role="alert">${said}</p>`,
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
    const { facts, actions } = words;
    const [{ devices }, mailbox, vault, [key]] = [
      session.status(),
      session.mailbox?.status,
      this.vault?.view(),
      ownCodes(),
    ];
    const current = devices.filter(({ lacks }) => lacks === 0);
    const copies = devices.filter(({ deviceId }) => session.named().names.get(deviceId)?.isAlwaysOn);
    const own = devices.filter(({ deviceId }) =>
      session.devicesOfPerson(session.deviceId).includes(deviceId),
    );
    const [hasMailbox, hasVault] = [
      mailbox?.isOn === true,
      vault?.keeper === 'this' || vault?.keeper === 'other',
    ];
    const [isInMailbox, isInVault] = [mailbox?.isCurrent === true, hasVault && vault?.behind === 0];
    const reach = (key && session.runtime?.locks.loaded?.codes.reachOf(key)) ?? 'nowhere';
    const hasWayBack =
      own.some(one => current.includes(one)) ||
      (reach === 'server' && isInMailbox) ||
      (reach !== 'nowhere' && current.length > 0);
    const hasCopy = devices.length > 0 || hasMailbox || hasVault;
    const verdict = !hasCopy
      ? 'lost'
      : current.length === 0 && !isInMailbox && !isInVault
        ? 'recent'
        : hasWayBack
          ? 'safe'
          : 'lockedOut';
    const canUseMailbox = !hasMailbox && mailbox?.isOffered === true && !session.isReader;
    const next = {
      lost: canUseMailbox ? 'mailbox' : 'add',
      recent: 'mailbox',
      lockedOut: key === undefined ? 'code' : 'add',
      safe: 'code',
    }[verdict];
    const stateOf = (exists: boolean, isCurrent: boolean): string =>
      !exists ? facts.none : isCurrent ? facts.current : facts.behind;
    const button = (name: keyof typeof actions, run: () => unknown): TemplateResult =>
      html`<button type="button" class="button ${name === next ? 'primary' : ''}" @click=${run}>
        ${actions[name]}
      </button>`;
    const rows = [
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
      [
        facts.code,
        key === undefined ? facts.none : words.code.coverage(reach, isInMailbox, devices.length > 0),
      ],
    ];
    const [strong, rest] = words.verdict[verdict];
    return html`<p><b class=${verdict === 'safe' ? 'safe' : 'waiting'}>${strong}</b> ${rest}</p>
      <dl>
        ${rows.map(
          ([name, value]) =>
            html`<dt>${name}</dt>
              <dd>${value}</dd>`,
        )}
      </dl>
      <div class="actions">
        ${canUseMailbox ? button('mailbox', () => session.mailbox?.setOn(true)) : nothing}
        ${button(key === undefined ? 'code' : 'replace', () => this.#run(makeCode))}
        ${button('add', () => this.#run(addAnotherDevice))} ${button('bring', () => this.#run(bringSpaces))}
      </div>
      ${this.#dialog()}`;
  }

  #dialog(): TemplateResult | typeof nothing {
    if (this.shown === undefined) return nothing;
    const { title, body } = this.shown;
    const closed = (): void => {
      this.#task.abort();
      this.shown = undefined;
    };
    const lineOf = ({ name, state: said, href }: SpaceLine): TemplateResult =>
      html`<dt>
          ${href === undefined ? name || words.unnamed : html`<a href=${href}>${name || words.unnamed}</a>`}
        </dt>
        <dd>${said}</dd>`;
    return html`<dialog aria-labelledby="title" @close=${closed}>
      <h2 id="title">${title}</h2>
      <div aria-live="polite">
        ${typeof body === 'string' ? html`<p>${body}</p>` : body}
        <dl>${[...this.lines.values()].map(lineOf)}</dl>
      </div>
      <form method="dialog" class="choices"><button class="button">${words.close}</button></form>
    </dialog>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-safety': WsSafety;
  }
}
