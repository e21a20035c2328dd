/**
 * Below the first line of a space in which nothing is written yet: what this is, and what one can
 * begin with. It goes with the first letter.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { load } from '../chunks.ts';
import { settingsHref } from '../session/route.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { Following } from '../../ui/following.ts';
import type { CommandActions } from './commands.ts';
import { strings } from './strings.ts';
import { styles } from './ws-welcome.styles.ts';
import { holdTyping } from '../../ui/hold-typing.ts';

@customElement('ws-welcome')
export class WsWelcome extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) actions: () => CommandActions = () => ({});
  /** Gives the page the caret. */
  @property({ attribute: false }) write: () => void = () => undefined;
  readonly #following = new Following<SpaceSession>(this, session =>
    session.subscribeDocuments(() => this.requestUpdate()),
  );

  protected override willUpdate(): void {
    if (this.session !== undefined) this.#following.follow(this.session);
  }

  /** Fills the page that is shown. */
  async #begin(id: string): Promise<void> {
    const { templates } = await load.templates();
    const { session } = this;
    if (session?.page.text() !== '') return;
    templates.find(template => template.id === id)?.begin(session, session.firstPage, new Date());
    this.write();
  }

  override render(): TemplateResult | typeof nothing {
    if (this.session?.page.text() !== '') return nothing;
    const { lead, about, begin, meeting, packing, board, poll, bookings, lab } = strings.welcome;
    return html`<section aria-label=${strings.welcome.label}>
      <p><b>${lead}</b> ${about}</p>
      <p class="ways">
        ${begin}
        <button type="button" @click=${() => void holdTyping(this.#begin('meeting'))}>${meeting}</button>
        <button type="button" @click=${() => void holdTyping(this.#begin('packing'))}>${packing}</button>
        <button type="button" @click=${() => this.actions()['new-board']?.()}>${board}</button>
        <button type="button" @click=${() => this.actions()['new-poll']?.()}>${poll}</button>
        <button type="button" @click=${() => this.actions()['new-bookings']?.()}>${bookings}</button>
        <button type="button" @click=${() => this.actions().import?.()}>${strings.welcome.import}</button>
      </p>
      <p><a href="${settingsHref}/add/">${strings.welcome.recover}</a></p>
      <p><a href="playground.html" target="_blank">${strings.welcome.playground}</a></p>
      <a href="lab.html" target="_blank">${lab}</a>
    </section>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-welcome': WsWelcome;
  }
}
