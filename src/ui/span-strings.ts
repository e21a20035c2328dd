/** UI strings within time spans. */
import { t } from './messages.ts';

export const spanStrings = {
  allDay: () => t('format.allDay', 'All day'),
  until: (day: string) => t('format.until', 'Until {day}', { day }),
  nextDay: () => t('format.nextDay', 'next day'),
  fromTo: (from: string, to: string) => t('format.fromTo', '{from} to {to}', { from, to }),
  inCity: (time: string, city: string) => t('format.inCity', '{time} in {city}', { time, city }),
};
