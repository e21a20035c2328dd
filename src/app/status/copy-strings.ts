/** UI strings: how many devices have every change, and which are behind. Pure. */
import type { FullCopies } from '../../replica/full-copies.ts';
import { nameOf } from '../../ui/names.ts';
import { listOf } from '../../ui/format.ts';
import type { DeviceView } from '../session/devices.ts';
import { t } from '../../ui/messages.ts';

const inWords = (count: number): string =>
  t(
    'copies.number',
    '{count, plural, one {one} =2 {two} =3 {three} =4 {four} =5 {five} =6 {six} =7 {seven} =8 {eight} =9 {nine} =10 {ten} other {#}}',
    { count },
  );
const atStart = (count: number): string =>
  t(
    'copies.numberAtStart',
    '{count, plural, one {One} =2 {Two} =3 {Three} =4 {Four} =5 {Five} =6 {Six} =7 {Seven} =8 {Eight} =9 {Nine} =10 {Ten} other {#}}',
    { count },
  );

/**
 * How many devices have everything. `missing`: changes that were shown here before, and that nobody
 * who is online has.
 */
export function copiesText({ holding, known, coming }: FullCopies, missing: number): string {
  if (missing > 0)
    return t(
      'copies.changeChangesYou',
      '{missing, plural, one {{missing} change} other {{missing} changes}} you saw here before {missing, plural, one {is} other {are}} missing.',
      { missing },
    );
  if (coming > 0) return t('copies.savingLatestChanges', 'Saving the latest changes…');
  if (known === 1) return t('copies.onlyOnDevice', 'Only on this device so far.');
  if (holding === 0)
    return known === 2
      ? t('copies.neitherDeviceHas', 'Neither device has everything yet.')
      : t('copies.noDeviceHas', 'No device has everything yet.');
  if (holding === known)
    return known === 2
      ? t('copies.bothDevicesHave', 'Both devices have everything.')
      : t('copies.allDevicesHave', 'All {known} devices have everything.', { known: inWords(known) });
  return t(
    'copies.devicesHasEverything',
    '{number} of {known} devices {holding, plural, one {has} other {have}} everything.',
    { number: atStart(holding), known: inWords(known), holding },
  );
}

interface Behind {
  readonly name: string;
  /** Undefined if it has not reported what it stores since this tab opened. */
  readonly lacks: number | undefined;
}
/** More are counted. */
const behindShown = 4;

export function behindText(behind: readonly Behind[]): string {
  const known = behind.filter(({ lacks }) => lacks !== undefined);
  const silent = behind.filter(({ lacks }) => lacks === undefined);
  const sentences = known
    .slice(0, behindShown)
    .map(({ name, lacks = 0 }) =>
      t(
        'copies.behind.said',
        '{name} is {lacks, plural, one {{lacks} change} other {{lacks} changes}} behind.',
        { name: nameOf(name), lacks },
      ),
    );
  const more = known.length - sentences.length;
  if (more > 0)
    sentences.push(
      t('copies.behind.moreBehind', '{more} more {more, plural, one {is} other {are}} behind.', { more }),
    );
  if (silent.length > 0) {
    const who = listOf(silent.map(({ name }) => nameOf(name)));
    sentences.push(
      t(
        'copies.behind.hasntBeenOnline',
        '{who} {count, plural, one {hasn’t} other {haven’t}} been online since you opened this tab.',
        { who, count: silent.length },
      ),
    );
  }
  return sentences.join(' ');
}

/** Of the others' full copies, how many no browser may clear. */
export function protectedText(others: readonly Pick<DeviceView, 'isProtected' | 'lacks'>[]): string {
  const safe = others.filter(({ isProtected, lacks }) => isProtected && lacks === 0).length;
  if (safe === 0) return '';
  return t(
    'copies.protected',
    '{number} other {safe, plural, one {copy is} other {copies are}} protected from being cleared.',
    { number: atStart(safe), safe },
  );
}
