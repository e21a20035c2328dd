/** The page's language. Unlike the app, this page changes it without a reload, since its storage may not last. */
import { html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import {
  availableLanguages,
  languageKey,
  loadLanguage,
  pageLanguage,
  pickLanguage,
} from '../../ui/language.ts';
import { icons } from './icons.ts';
import { strings } from './strings.ts';

/** GUEST26. Most browsers list English after any other language, so there it comes after the organiser's. */
export function startingLanguage(
  organisers = '',
  [first = '', ...others]: readonly string[] = navigator.languages,
  available = availableLanguages,
): string {
  const chosen = storedPreference(languageKey) ?? '';
  return pickLanguage([chosen, first, ...others.filter(tag => !/^en\b/.test(tag)), organisers], available);
}

function ownNameOf(language: string): string {
  const name = new Intl.DisplayNames(language, { type: 'language' }).of(language) ?? language;
  return name.charAt(0).toLocaleUpperCase(language) + name.slice(1);
}

export function languageChoice(render: () => void): TemplateResult {
  const choose = async ({ target }: Event): Promise<void> => {
    const { value } = target as HTMLSelectElement;
    keepChoice(languageKey, value);
    await loadLanguage(value);
    render();
  };
  const option = (language: string): TemplateResult =>
    html`<option
      value=${language}
      lang=${language}
      translate="no"
      .selected=${live(language === pageLanguage().language)}
    >
      ${ownNameOf(language)}
    </option>`;
  return html`<span class="choice language">
    ${icons.globe}<select aria-label=${strings().language} @change=${choose}>
      ${availableLanguages.map(option)}</select
    >${icons.down}
  </span>`;
}
