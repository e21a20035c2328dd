/**
 * The page's language and its catalogue (docs/adr/0113-messages.md).
 *
 * It is English until `loadLanguage()` resolves. In the app it never changes afterwards: choosing another
 * one reloads the page. So the app's modules may build tables of text at their top level, if they are
 * evaluated after that. The guests' page calls it again, and the Lab never does.
 */
import type { MessageFormatElement } from '@formatjs/icu-messageformat-parser';
import { storedPreference } from './preferences.ts';

/** Plain text, or a parsed ICU message. */
export type CompiledMessage = string | MessageFormatElement[];
/** By the numbers that the build puts in place of ids. Null where a translation is missing. */
export type Catalogue = readonly (CompiledMessage | null)[];

/** Each catalogue's address, by language. scripts/build/messages.ts defines it; unbuilt code has none. */
declare const builtCatalogues: Readonly<Record<string, string>> | undefined;
const catalogueUrls = typeof builtCatalogues === 'undefined' ? {} : builtCatalogues;

export const availableLanguages: readonly string[] = ['en', ...Object.keys(catalogueUrls)];
/** In local storage: the language chosen in Settings. Absent or empty to follow the browser. */
export const languageKey = 'peerloom:language';

interface PageLanguage {
  readonly language: string;
  /** For `Intl`. Its region decides how dates, times and numbers are written. */
  readonly locale: string;
  readonly catalogue: Catalogue;
}
let current: PageLanguage = { language: 'en', locale: 'en-GB', catalogue: [] };
export const pageLanguage = (): PageLanguage => current;

export function pickLanguage(wanted: readonly string[], available = availableLanguages): string {
  return wanted.map(tag => tag.split('-')[0] ?? '').find(language => available.includes(language)) ?? 'en';
}

export const wantedLanguage = (): string =>
  pickLanguage([storedPreference(languageKey) ?? '', ...navigator.languages]);

/** Only the browser's first language gives the region: most browsers list `en-US` after any other. */
export function pickLocale(language: string, browserTag: string): string {
  const [withRegion] = new RegExp(`^${language}-(?:[A-Z]{2}|\\d{3})\\b`).exec(browserTag) ?? [];
  return withRegion ?? (language === 'en' ? 'en-GB' : language);
}

/** English needs no catalogue: it is in the scripts. */
export async function fetchCatalogue(language: string): Promise<Catalogue> {
  const url = catalogueUrls[language];
  if (url === undefined) return [];
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url} could not be fetched: ${String(response.status)}`);
  return (await response.json()) as Catalogue;
}

/** Never rejects. Without its catalogue the page is in English. */
export async function loadLanguage(wanted = wantedLanguage()): Promise<void> {
  let language = wanted;
  let catalogue: Catalogue = [];
  try {
    catalogue = await fetchCatalogue(language);
  } catch (error) {
    console.warn(`The catalogue for "${language}" did not load, so the page is in English.`, error);
    language = 'en';
  }
  current = { language, locale: pickLocale(language, navigator.language), catalogue };
  document.documentElement.lang = current.locale;
}

/** A process's first number format makes the browser read its locale data, for some 40 ms on a slow device. */
export function loadLocaleData(): void {
  void new Intl.NumberFormat(current.locale).format(0);
}
