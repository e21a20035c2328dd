/** Lets a test format dates as in another locale. */
import { onTestFinished, vi } from 'vitest';
import { pageLanguage } from '../../../../ui/language.ts';
import { spanStrings } from '../../../../ui/span-strings.ts';
import { strings as formatStrings } from '../../../../ui/format-strings.ts';

export const locales = ['en-GB', 'en-US', 'de-DE', 'de-AT', 'de-CH', 'fr-FR', 'fr-CA', 'es-ES', 'es-MX'];

const catalogues = import.meta.glob<Record<string, { defaultMessage: string }>>(
  '../../../../../locales/*.json',
  {
    eager: true,
    import: 'default',
  },
);

/** A message of the locale's language, with `values` in the order of its parameters. */
export function messageIn(locale: string, id: string, ...values: string[]): string {
  const message = catalogues[`../../../../../locales/${locale.slice(0, 2)}.json`]![id]!.defaultMessage;
  return message.replace(/\{\w+\}/g, () => values.shift()!);
}

/**
 * Until the test ends, dates are written as in that locale. Unbuilt code has no catalogues, so the strings
 * within dates are put in here.
 */
export function useLocale(locale: string): void {
  const translated =
    (id: string) =>
    (...values: string[]) =>
      messageIn(locale, `format.${id}`, ...values);
  const spies = [
    vi.spyOn(pageLanguage(), 'locale', 'get').mockReturnValue(locale),
    ...(['allDay', 'until', 'fromTo'] as const).map(id =>
      vi.spyOn(spanStrings, id).mockImplementation(translated(id)),
    ),
    ...(['today', 'yesterday', 'onDate', 'dayAndTime', 'dateAndTime'] as const).map(id =>
      vi.spyOn(formatStrings, id).mockImplementation(translated(id)),
    ),
  ];
  onTestFinished(() => spies.forEach(spy => spy.mockRestore()));
}
