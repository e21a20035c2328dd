/** The choice of language in Settings. It takes effect with a reload, which start.ts does once everything is saved. */
import { LitElement, css, html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { base } from '../../ui/base.styles.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { availableLanguages, fetchCatalogue, languageKey, pickLanguage } from '../../ui/language.ts';
import { tell } from '../../ui/tell.ts';
import { strings as all } from './strings.ts';

const strings = all.language;

const styles = css`
  :host {
    display: block;
  }
  select {
    max-width: 100%;
    min-height: 44px;
    margin-block: 8px;
    padding-inline: 10px;
    border: 1px solid var(--line-control);
    border-radius: var(--radius);
    background: var(--paper);
    color: inherit;
    font: inherit;
  }
  #about {
    color: var(--ink-3);
    font-size: 14px;
    line-height: 20px;
  }
`;

const storedChoice = (): string => storedPreference(languageKey) ?? '';
const ownNameOf = (language: string): string =>
  new Intl.DisplayNames(language, { type: 'language' }).of(language) ?? language;

@customElement('ws-language')
export class WsLanguage extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) languages = availableLanguages;
  @property({ attribute: false }) fetchCatalogue = fetchCatalogue;
  /** Empty to follow the browser. */
  @state() private choice = storedChoice();
  @state() private status: keyof typeof strings.states | undefined;

  async #choose(choice: string): Promise<void> {
    this.choice = choice;
    this.status = 'loading';
    const language = pickLanguage([choice, ...navigator.languages], this.languages);
    const isLoaded = await this.fetchCatalogue(language).then(
      () => true,
      () => false,
    );
    // A later choice has replaced this one.
    if (this.choice !== choice) return;
    if (isLoaded) keepChoice(languageKey, choice);
    this.choice = storedChoice();
    if (!isLoaded) this.status = 'unloaded';
    else this.status = this.choice === choice ? 'chosen' : 'unstored';
    if (this.status === 'chosen') tell(this, 'language-chosen');
  }

  #option(language: string): TemplateResult {
    return html`<option
      value=${language}
      lang=${language}
      translate="no"
      .selected=${live(language === this.choice)}
    >
      ${ownNameOf(language)}
    </option>`;
  }

  override render(): TemplateResult {
    return html`<select
        aria-label=${strings.label}
        aria-describedby="about"
        @change=${(event: Event) => this.#choose((event.currentTarget as HTMLSelectElement).value)}
      >
        <option value="" .selected=${live(!this.languages.includes(this.choice))}>${strings.browser}</option>
        ${this.languages.map(language => this.#option(language))}
      </select>
      <p aria-live="polite">${this.status && strings.states[this.status]}</p>
      <p id="about">${strings.about}</p>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-language': WsLanguage;
  }
  interface HTMLElementEventMap {
    'language-chosen': CustomEvent<null>;
  }
}
