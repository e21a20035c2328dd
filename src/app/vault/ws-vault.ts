/** The vault in the settings: how to set one up, how much it has and how fresh, and the links to save. */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { truncate } from '../../base/shorten.ts';
import { fileNameOf } from '../documents/markdown-files.ts';
import { startDownload } from '../../ui/download.ts';
import { spaceNameOf } from '../settings/space-name.ts';
import type { DocumentsSession, ReplicaSession, SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import type { VaultSession, VaultView } from '../session/vault-session.ts';
import { styles } from './vault.styles.ts';
import { faultStrings, fetchedSentence, lacksSentences, readingSentence, strings } from './strings.ts';
import './ws-vault-fetch.ts';
import { today } from '../../ui/today.ts';

/** How often "3 min ago" is written again. */
const redrawEveryMs = 30_000;

type Part = TemplateResult | typeof nothing;

@customElement('ws-vault')
export class WsVault extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @state() private vault: VaultSession | undefined;
  @state() private message = '';
  @state() private isBusy = false;
  @state() private isStopping = false;
  #shown = new AbortController();
  /** The keep link whose vault was last asked. */
  #asked = '';
  #hadFocus = false;

  constructor() {
    super();
    this.addController({
      hostConnected: () => void this.#follow((this.#shown = new AbortController()).signal),
      hostDisconnected: () => {
        this.#shown.abort();
        this.#asked = '';
      },
    });
  }

  async #follow(signal: AbortSignal): Promise<void> {
    await this.updateComplete;
    const vault = (this.vault = await this.session?.vault());
    if (vault === undefined || signal.aborted) return;
    const redraw = (): void => this.requestUpdate();
    const timer = setInterval(redraw, redrawEveryMs);
    signal.addEventListener('abort', vault.subscribe(redraw));
    signal.addEventListener('abort', () => clearInterval(timer));
  }

  protected override update(changed: PropertyValues): void {
    this.#hadFocus = this.matches(':focus-within');
    super.update(changed);
  }
  protected override updated(): void {
    // The button that was pressed has made way for others.
    if (this.#hadFocus && !this.matches(':focus-within')) this.renderRoot.querySelector('button')?.focus();
    const view = this.vault?.view();
    if (view === undefined || view.link === this.#asked || !this.isConnected) return;
    this.#asked = view.link;
    void this.vault?.poll();
  }

  /** Does one thing at a time, and shows the sentence that `work` returns, if any. */
  #button(label: string, work: () => unknown, className = ''): TemplateResult {
    const { isBusy } = this;
    const press = async (): Promise<void> => {
      if (this.isBusy) return;
      this.isBusy = true;
      const message = await work();
      this.isBusy = false;
      this.message = typeof message === 'string' ? message : '';
    };
    return html`<button type="button" class="button ${className}" aria-disabled=${isBusy} @click=${press}>
      ${label}
    </button>`;
  }
  #copy(label: string, text: string): TemplateResult {
    return this.#button(label, () =>
      navigator.clipboard.writeText(text).then(
        () => strings.copied,
        () => strings.copyRefused,
      ),
    );
  }

  override render(): Part {
    const { session, vault } = this;
    const view = vault?.view();
    if (session === undefined || vault === undefined || view === undefined) return nothing;
    return html`${
        view.keeper === 'none'
          ? this.#without(session, vault)
          : view.keeper === 'pending'
            ? this.#pending(session, vault, view)
            : this.#inUse(session, vault, view)
      }
      <p class="said" role="status">${this.isBusy ? strings.working : this.message}</p>
      <p class="quiet">${strings.limits}</p>
      <ws-vault-fetch .session=${session}></ws-vault-fetch>`;
  }

  #without(session: ReplicaSession, vault: VaultSession): TemplateResult {
    return html`<p>${strings.about}</p>
      ${
        session.isReader
          ? html`<p>${strings.readers}</p>`
          : html`<div class="actions">${this.#button(strings.setUp, () => vault.setUp())}</div>`
      }`;
  }

  #pending(
    session: DocumentsSession & Pick<SpaceSession, 'shareLink'>,
    vault: VaultSession,
    view: VaultView,
  ): TemplateResult {
    const { fault = 'away' } = view;
    return html`${this.#command(view)}
      <p role="status">${fault === 'away' ? strings.waiting : faultStrings[fault]}</p>
      <p>${strings.keepBoth}</p>
      <div class="actions">
        ${this.#saveBoth(session, vault, view)} ${this.#button(strings.cancel, () => vault.stop(), 'quiet')}
      </div>`;
  }

  #command({ link }: VaultView): TemplateResult {
    return html`<p>${strings.run}</p>
      <code translate="no">${strings.command(link)}</code>
      <div class="actions">
        ${this.#copy(strings.copyCommand, strings.command(link))} ${this.#copy(strings.copyLink, link)}
      </div>`;
  }

  #saveBoth(
    session: DocumentsSession & Pick<SpaceSession, 'shareLink'>,
    vault: VaultSession,
    { link, keeper }: VaultView,
  ): TemplateResult {
    return this.#button(strings.saveBoth, () => {
      const [space, spaceLink] = [spaceNameOf(session), session.shareLink()];
      if (spaceLink === '') return strings.noSpaceLink;
      const name = fileNameOf(strings.fileName(truncate(space, 50), today().date), 'txt');
      startDownload(name, new Blob([strings.file(space, spaceLink, link)], { type: 'text/plain' }));
      vault.linksSaved();
      // In a restricted space, the space's link works only where its access record is.
      if (keeper === 'this') void vault.bringUpToDate();
      return strings.saved(name);
    });
  }

  #inUse(
    session: DocumentsSession & Pick<SpaceSession, 'shareLink'>,
    vault: VaultSession,
    view: VaultView,
  ): TemplateResult {
    const { keeper, reading, fault, behind } = view;
    const lacks = lacksSentences(reading);
    const state = [
      reading === undefined
        ? fault === undefined
          ? strings.asking
          : ''
        : readingSentence(reading, Date.now()),
      reading?.isDamaged === true ? strings.damaged : '',
      behind === undefined || (behind === 0 && lacks.length > 0) ? '' : strings.behind(behind),
      ...lacks,
    ];
    const advice = view.awaitsKey ? strings.awaitsKey : view.hasNewLinks ? strings.changed : strings.keepBoth;
    const update = async (): Promise<string> => {
      const outcome = await vault.bringUpToDate();
      if (outcome.ok) return lacksSentences(vault.view()?.reading).length > 0 ? '' : strings.updated;
      return outcome.reason === vault.view()?.fault ? '' : faultStrings[outcome.reason];
    };
    return html`<p class="state">${state.join(' ')}</p>
      <p class="waiting" role="status">${fault === undefined ? nothing : faultStrings[fault]}</p>
      <p>${keeper === 'out' ? strings.out : keeper === 'this' ? strings.fromHere : strings.fromOther}</p>
      <div class="actions">
        ${keeper === 'this' ? this.#button(strings.update, update) : nothing}
        ${this.#button(strings.fetch, async () => fetchedSentence(await vault.fetch()))}
        ${session.isReader ? nothing : this.#changing(vault)}
      </div>
      ${this.isStopping ? this.#stopping(vault) : nothing}
      ${
        keeper === 'out'
          ? nothing
          : html`<p>${advice}</p>
              <div class="actions">
                ${this.#saveBoth(session, vault, view)} ${this.#copy(strings.copyLink, view.link)}
              </div>`
      }`;
  }

  #changing(vault: VaultSession): TemplateResult {
    return html`${this.#button(strings.setUpAnother, () => vault.setUp())}
    ${this.#button(strings.stop, () => (this.isStopping = true))}`;
  }

  #stopping(vault: VaultSession): TemplateResult {
    const answer = (stops: boolean) => (): void => {
      this.isStopping = false;
      if (stops) vault.stop();
    };
    return html`<p role="alert">${strings.stopSure}</p>
      <div class="actions">
        ${this.#button(strings.stopYes, answer(true))} ${this.#button(strings.cancel, answer(false), 'quiet')}
      </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-vault': WsVault;
  }
}
