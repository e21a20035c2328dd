/** In Settings: erases the history of the open space, after saying what that does (docs/access.md). */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { truncate } from '../../base/shorten.ts';
import { askFor } from '../../ui/ask.ts';
import { base } from '../../ui/base.styles.ts';
import { shownInline } from '../../workspace/text/shown-text.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { styles } from '../settings/ws-storage.styles.ts';
import { guestLinksWarning } from '../documents/guest-links-warning.ts';
import { setDeleted, unlinkedFiles } from './unlinked-files.ts';
import { strings } from './erase-strings.ts';
import { errorText } from '../status/error-strings.ts';
import { quoted } from '../../ui/quote-strings.ts';

const quotesMax = 5;

@customElement('ws-erase')
export class WsErase extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @state() private message: TemplateResult | string = '';
  @state() private isBusy = false;
  @state() private progress = 0;

  /** Resolves to the status message. After an erasure the page reloads. */
  async #erase(session: SpaceSession): Promise<string> {
    const [access] = await Promise.all([session.locks(), session.loadMailbox()]);
    const { isFounder, admins = [] } = access.state;
    if (!isFounder && !admins.includes(session.deviceId)) return strings.refused['not-admin'];
    const [{ openConflicts, versionTexts }, { entriesFor }] = await Promise.all([
      import('../../space/pages/conflicts.ts'),
      import('../merge/own-entries.ts'),
    ]);
    const unsettled = [
      ...openConflicts(session).map(conflict => shownInline(versionTexts(conflict).join(' / ')).text),
      ...entriesFor(session)
        .filter(({ type }) => type === 'cell')
        .map(({ text }) => text),
    ];
    const quotes = unsettled
      .slice(0, quotesMax)
      .map(text => html`<p class="whole">${quoted(truncate(text, 100))}</p>`);
    if (
      unsettled.length > 0 &&
      (await askFor(strings.unsettled(unsettled.length), html`${quotes}`)) === undefined
    )
      return strings.settleFirst;
    const facts = strings.facts.map(fact => html`<p class="whole">${fact}</p>`);
    const endsGuestLinks = guestLinksWarning(session);
    if (endsGuestLinks !== '') facts.push(html`<p class="whole">${endsGuestLinks}</p>`);
    const files = (await unlinkedFiles(session)).map(
      ({ id, name }) =>
        html`<label class="whole tick"
          ><input type="checkbox" name="file" value=${id} />${strings.eraseFile(name)}</label
        >`,
    );
    if (files.length > 0) facts.push(html`<p class="whole">${strings.unlinked}</p>`, ...files);
    const form = await askFor(strings.question, html`${facts}`);
    if (form === undefined) return '';
    // Erasing takes deleted files along, and never chooses any itself.
    const ticked = form.getAll('file') as string[];
    setDeleted(session, ticked, true);
    this.message = strings.busy;
    this.isBusy = true;
    const { runtime } = session;
    const unsubscribe = runtime.driver.subscribe(
      () => (this.progress = runtime.locks.erasure?.progress ?? 0),
    );
    const outcome = await access.eraseHistory(session.profile().name).finally(unsubscribe);
    if (!outcome.ok && outcome.reason !== 'unfinished') setDeleted(session, ticked, false);
    this.isBusy = outcome.ok;
    return outcome.ok ? strings.busy : strings.refused[outcome.reason];
  }

  override render(): TemplateResult {
    const { isBusy } = this;
    const erase = async (): Promise<void> => {
      if (this.session !== undefined && !isBusy)
        this.message = await this.#erase(this.session).catch((error: unknown) => {
          this.isBusy = false;
          return errorText(error);
        });
    };
    return html`<p>${strings.about}</p>
      <div class="actions">
        <button type="button" class="button" aria-disabled=${isBusy} @click=${erase}>${strings.open}</button>
      </div>
      ${isBusy ? html`<progress aria-label=${strings.busy} value=${this.progress}></progress>` : ''}
      <p class="said" role="status">${this.message}</p>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-erase': WsErase;
  }
}
