/** UI strings: who has this device's changes. They speak of what is stored, never of what was read. Pure. */
import type { Holding } from '../../space/acknowledgements/own-changes.ts';
import { dayOf, whenOf } from '../../ui/format.ts';
import { t } from '../../ui/messages.ts';
import type { Holder } from './holders.ts';

const hasAll = (): string => t('holders.all', 'Has all your changes');
const hasSome = (): string => t('holders.some', 'Has some of your changes');

export function holderLine({ holding, isOnline, heardMs }: Holder, nowMs: number): string {
  if (holding?.type === 'all') return hasAll();
  if (isOnline)
    return holding === undefined
      ? t('holders.online', 'Online now')
      : t('holders.getting', 'Getting your latest changes…');
  if (holding?.type === 'some')
    return holding.untilMs === undefined
      ? hasSome()
      : t('holders.until', 'Had your changes up to {when}', { when: whenOf(holding.untilMs, nowMs) });
  if (heardMs === undefined) return t('holders.noWord', 'No word yet');
  const isToday = dayOf(heardMs, nowMs) === dayOf(nowMs, nowMs);
  const when = isToday ? whenOf(heardMs, nowMs) : dayOf(heardMs, nowMs);
  return t('holders.noWordSince', 'No word since {when}', { when });
}

/** What the server had when it last answered. */
export function serverLine(holding: Holding, nowMs: number): string {
  if (holding.type !== 'some')
    return holding.type === 'all' ? hasAll() : t('holders.server.none', 'Not known to have your changes');
  return holding.untilMs === undefined
    ? hasSome()
    : t('holders.server.until', 'Has your changes up to {when}', { when: whenOf(holding.untilMs, nowMs) });
}

export const strings = {
  list: t('holders.list', 'Who has your changes'),
  ours: t('holders.ours', 'Your other device'),
  more: (count: number): string => t('holders.more', '{count} more', { count }),
};
