/** Constructing an `Intl` object costs far more than using it, so each is made once. */
import { pageLanguage } from './language.ts';
import { viewerZone } from './today.ts';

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
const dateFormats = cachedIntl(
  (locale, asked?: [options: Intl.DateTimeFormatOptions | undefined, zone: string]) =>
    new Intl.DateTimeFormat(locale, asked?.[0]),
);
/** A formatter keeps the zone in which it was created. */
export const dateFormat = (options?: Intl.DateTimeFormatOptions): Intl.DateTimeFormat =>
  dateFormats([options, viewerZone()]);
