/**
 * The screens in a longer, accented pseudo-language have no untranslated or clipped text, and those in
 * each real language no clipped text. No dialog has its main button out of sight. No field is too small for an iPhone, or
 * takes an input method's keys. With PEERLOOM_SHOTS=DIR each screen is saved there.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { translatedLanguages } from '../../scripts/messages/catalogues.ts';
import * as device from './tour/device.ts';
import * as documents from './tour/documents.ts';
import * as people from './tour/people.ts';
import { Tour, type Run } from './tour/tour.ts';
import { expect, test } from '../support/test.ts';

const journeys = { ...documents, ...people, ...device };

/** The `ws-` components whose text each journey must read on a phone. */
const components: Record<keyof typeof journeys, string> = {
  writing:
    'comments contents export files files-item history mentions page palette panel past pill rail reading search shortcuts space tools topbar welcome',
  planning: 'board card card-history dates guest-bar menu month news poll question',
  records: 'field grid records row-form row-list',
  datePoll: 'name-prompt',
  iPhone: 'keep-open notice',
  booking: 'bookings coming-up notify-switch',
  importing: 'adding file intake note paste-preview',
  together:
    'access changes delivery evidence links loom merged mesh nearby network people person share switch trouble weave',
  access: 'arrival locks new-lock old-link reader unshared',
  takeover: 'author lock-progress',
  deletedMeanwhile: 'review-list',
  returning: 'unseen',
  lecture: 'hall wall',
  settings: 'doctor erase home language safety settings storage vault',
  secondDevice: 'qr',
  arriving: 'failed insecure joining other-spaces vault-fetch waiting',
  failing: 'arrears not-kept update',
  heavyUse: 'slowed',
};
const withoutText = 'avatar phi photo';
const tagsOf = (names: string): string[] => names.split(' ').map(name => `ws-${name}`);

test('every component of the app is covered by a translation walkthrough', () => {
  const sources = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter(path => /^(app|ui)\b[^.]*\.ts$/.test(path))
    .map(path => readFileSync(`src/${path}`, 'utf8'));
  const defined = sources.join().match(/(?<=@customElement\(')[\w-]+/g);
  expect([...Object.values(components), withoutText].flatMap(tagsOf).sort()).toEqual(defined?.sort());
});

for (const { language, width, tag } of [
  { language: 'pseudo', width: 390, tag: '@rest' },
  { language: 'pseudo', width: 1366, tag: '@slow' },
  { language: 'de', width: 1366, tag: '@slow' },
  ...translatedLanguages().map(language => ({ language, width: 390, tag: '@slow' })),
])
  for (const [name, journey] of Object.entries(journeys))
    test(`${name}, ${language}, ${String(width)} px`, { tag }, async ({ browser, plainServer: { url } }) => {
      const run: Run = { browser, url, language, width, faults: new Map(), components: new Set() };
      const tour = await Tour.open(run, url);
      await tour.page.evaluate(() => customElements.whenDefined('ws-tools').then(() => undefined));
      await tour.find('textbox', 'Page').focus();
      await journey(tour).finally(() => {
        expect.soft([...run.faults].map(([fault, screen]) => `${screen}: ${fault}`)).toEqual([]);
      });
      const unread = tagsOf(components[name as keyof typeof journeys]).filter(
        one => !run.components.has(one),
      );
      if (width < 700) expect(unread, 'components that were not read').toEqual([]);
    });
