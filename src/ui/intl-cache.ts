/** Constructing an `Intl` object costs far more than using it, so each is made once. */
import { pageLanguage } from './language.ts';

/** Returns a function that gives the page's formatter for some options. */
export function cachedIntl<Options, Format>(
  create: (locale: string, options?: Options) => Format,
): (options?: Options) => Format {
  const formats = new Map<string, Format>();
  return options => {
    const { locale } = pageLanguage();
    const key = JSON.stringify([locale, options]);
    const format = formats.get(key) ?? create(locale, options);
    formats.set(key, format);
    return format;
  };
}

export const numberFormat = cachedIntl(
  (locale, options?: Intl.NumberFormatOptions) => new Intl.NumberFormat(locale, options),
);
export const dateFormat = cachedIntl(
  (locale, options?: Intl.DateTimeFormatOptions) => new Intl.DateTimeFormat(locale, options),
);
