/** The vault in the settings: how to set one up, how much it has and how fresh, and the links to keep. */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { fileNameOf } from '../documents/markdown-files.ts';
import { saveFile } from '../../ui/save-file.ts';
import { dayOf, spaceNameOf } from '../settings/space-name.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import type { VaultSession, VaultView } from '../session/vault-session.ts';
import { styles } from './vault.styles.ts';
import { faultWords, fetchedSentence, readingSentence, words } from './strings.ts';
import './ws-vault-fetch.ts';

/** How often "3 min ago" is written again. */
const redrawEveryMs = 30_000;

type Part = TemplateResult | typeof nothing;

@customElement('ws-vault')
export class WsVault extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @state() private vault: VaultSession | undefined;
  @state() private said = '';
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
    const vault = (this.vault = await this.session?.vault?.());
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
    void this.vault?.look();
  }

  /** Does one thing at a time, and says the sentence that `work` returns, if any. */
  #button(label: string, work: () => unknown, className = ''): TemplateResult {
    const { isBusy } = this;
    const press = async (): Promise<void> => {
      if (this.isBusy) return;
      this.isBusy = true;
      const said = await work();
      this.isBusy = false;
      this.said = typeof said === 'string' ? said : '';
    };
    return html`<button type="button" class="button ${className}" aria-disabled=${isBusy} @click=${press}>
      ${label}
    </button>`;
  }
  #copy(label: string, text: string): TemplateResult {
    return this.#button(label, () =>
      navigator.clipboard.writeText(text).then(
        () => words.copied,
        () => words.copyRefused,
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
      <p class="said" role="status">${this.isBusy ? words.working : this.said}</p>
      <p class="quiet">${words.limits}</p>
      <ws-vault-fetch .session=${session}></ws-vault-fetch>`;
  }

  #without(session: SpaceSession, vault: VaultSession): TemplateResult {
    return html`<p>${words.about}</p>
      ${
        session.isReader
          ? html`<p>${words.readers}</p>`
          : html`<div class="actions">${this.#button(words.setUp, () => vault.setUp())}</div>`
      }`;
  }

  #pending(session: SpaceSession, vault: VaultSession, view: VaultView): TemplateResult {
    const { fault = 'away' } = view;
    return html`${this.#command(view)}
      <p role="status">${fault === 'away' ? words.waiting : faultWords[fault]}</p>
      <p>${words.keepBoth}</p>
      <div class="actions">
        ${this.#saveBoth(session, vault, view)} ${this.#button(words.cancel, () => vault.stop(), 'quiet')}
      </div>`;
  }

  #command({ link }: VaultView): TemplateResult {
    return html`<p>${words.run}</p>
      <code translate="no">${words.command(link)}</code>
      <div class="actions">
        ${this.#copy(words.copyCommand, words.command(link))} ${this.#copy(words.copyLink, link)}
      </div>`;
  }

  #saveBoth(session: SpaceSession, vault: VaultSession, { link, keeper }: VaultView): TemplateResult {
    return this.#button(words.saveBoth, () => {
      const [space, spaceLink] = [spaceNameOf(session), session.shareLink()];
      if (spaceLink === '') return words.noSpaceLink;
      const name = fileNameOf(words.fileName(space.slice(0, 50), dayOf(new Date())), 'txt');
      saveFile(name, new Blob([words.file(space, spaceLink, link)], { type: 'text/plain' }));
      vault.linksSaved();
      // Under a lock, the link of the space counts only where its record is.
      if (keeper === 'this') void vault.bringUpToDate();
      return words.saved(name);
    });
  }

  #inUse(session: SpaceSession, vault: VaultSession, view: VaultView): TemplateResult {
    const { keeper, reading, fault, behind } = view;
    const state = [
      reading === undefined
        ? fault === undefined
          ? words.asking
          : ''
        : readingSentence(reading, Date.now()),
      reading?.isDamaged === true ? words.damaged : '',
      behind === undefined ? '' : words.behind(behind),
    ];
    const advice = view.awaitsKey ? words.awaitsKey : view.hasNewLinks ? words.changed : words.keepBoth;
    const update = async (): Promise<string> => {
      const outcome = await vault.bringUpToDate();
      return outcome.ok
        ? words.updated
        : outcome.reason === vault.view()?.fault
          ? ''
          : faultWords[outcome.reason];
    };
    return html`<p class="state">${state.join(' ')}</p>
      <p class="waiting" role="status">${fault === undefined ? nothing : faultWords[fault]}</p>
      <p>${keeper === 'out' ? words.out : keeper === 'this' ? words.fromHere : words.fromOther}</p>
      <div class="actions">
        ${keeper === 'this' ? this.#button(words.update, update) : nothing}
        ${this.#button(words.fetch, async () => fetchedSentence(await vault.fetch()))}
        ${session.isReader ? nothing : this.#changing(vault)}
      </div>
      ${this.isStopping ? this.#stopping(vault) : nothing}
      ${
        keeper === 'out'
          ? nothing
          : html`<p>${advice}</p>
              <div class="actions">
                ${this.#saveBoth(session, vault, view)} ${this.#copy(words.copyLink, view.link)}
              </div>`
      }`;
  }

  #changing(vault: VaultSession): TemplateResult {
    return html`${this.#button(words.setUpAnother, () => vault.setUp())}
    ${this.#button(words.stop, () => (this.isStopping = true))}`;
  }

  #stopping(vault: VaultSession): TemplateResult {
    const answer = (stops: boolean) => (): void => {
      this.isStopping = false;
      if (stops) vault.stop();
    };
    return html`<p role="alert">${words.stopSure}</p>
      <div class="actions">
        ${this.#button(words.stopYes, answer(true))} ${this.#button(words.cancel, answer(false), 'quiet')}
      </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-vault': WsVault;
  }
}
