/**
 * Messages in ICU MessageFormat, formatted by FormatJS (docs/adr/0113-messages.md).
 *
 * Only strings files call these, with a literal id, literal English and an object literal of values. The
 * build replaces each id by its index in the catalogues, and parses the English beforehand.
 */
import { parse } from '@formatjs/icu-messageformat-parser';
import { formatToParts, type Formatters } from 'intl-messageformat';
import { cachedIntl, dateFormat, numberFormat } from './intl-cache.ts';
import { pageLanguage, type CompiledMessage } from './language.ts';

type Plain = string | number | boolean;
/** Draws what is between a tag such as `<link>` and its end. */
export type Tag = (content: unknown[]) => unknown;

const pluralRules = cachedIntl(
  (locale, options?: Intl.PluralRulesOptions) => new Intl.PluralRules(locale, options),
);
const formatters: Formatters = {
  getNumberFormat: (_locale, options) => numberFormat(options as Intl.NumberFormatOptions),
  getDateTimeFormat: (_locale, options) => dateFormat(options),
  getPluralRules: (_locale, options) => pluralRules(options),
};
const noNamedFormats = { number: {}, date: {}, time: {} };

function partsOf(id: string | number, english: CompiledMessage, values?: Record<string, unknown>): unknown[] {
  const { locale, catalogue } = pageLanguage();
  const message = catalogue[Number(id)] ?? english;
  if (values === undefined) return [message];
  const elements = typeof message === 'string' ? parse(message) : message;
  return formatToParts<unknown>(elements, locale, formatters, noNamedFormats, values).map(part => part.value);
}

/** A message as text. Values are never parsed, so people's text stays text. */
export const t = (id: string, english: string, values?: Record<string, Plain>): string =>
  partsOf(id, english, values).join('');

/** A message with tags or templates in it, as parts for a Lit template. */
export const rich: (id: string, english: string, values: Record<string, Plain | Tag | object>) => unknown[] =
  partsOf;
