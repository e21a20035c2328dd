import { expect, test } from 'vitest';
import { page } from 'vitest/browser';
import '../../../ui/tokens.css';
import { wallTime } from '../../../base/time-span.ts';
import { useLocale } from './phrases/locales.testing.ts';
import { askDates, type DatesRequest } from './ws-dates.ts';

const status = page.getByRole('dialog').getByRole('status');
const add = page.getByRole('button', { name: /^Add( \d|$)/ });

/** Returns a function that presses Add, and gives each date's name and start. */
function open(line: string, request: DatesRequest = { places: { usual: 1, max: 9 } }) {
  const answered = askDates({ ...request, lines: [line] });
  return async (): Promise<string[]> => {
    await add.click();
    const answer = await answered;
    return (typeof answer === 'object' ? answer.dates : []).map(({ label, startMs, zone }) => {
      const { date, time } = wallTime(startMs, zone);
      return `${label} ${date} ${time}`;
    });
  };
}

test.each([
  ['a sheet', undefined],
  ['a poll', { hasMonth: true }],
])(
  '[DATE4] in %s the form opens with what was understood, and quotes the rest',
  { tags: 'rest' },
  async (_kind, request) => {
    const added = open('Probe 24. April 2038 abends', request);
    await expect.element(status).toMatchTextContent('Not understood: “abends”');
    await page.getByLabelText('From', { exact: true }).fill('19:30');
    expect(await added()).toEqual(['Probe 2038-04-24 19:30']);
  },
);

test('[DATE4] the quote is shown while the form is incomplete', { tags: 'rest' }, async () => {
  const added = open('Yoga tous les samedis à 10h dès le 24 avril 2038 pendant 2 semaines');
  await expect.element(status).toMatchTextContent(/Choose the first and the last day.*“pendant 2 semaines”/);
  await page.getByLabelText('Last day').fill('2038-05-01');
  expect(await added()).toEqual(['Yoga 2038-04-24 10:00', 'Yoga 2038-05-01 10:00']);
});

test(
  '[DATE6] a series asks for the order of its dates, and for the half of the day',
  { tags: 'rest' },
  async () => {
    const added = open('Run daily at 7 from 3/4/2038 to 4/4/2038');
    await expect.element(add).toBeDisabled();
    await page.getByRole('radio', { name: '3 April' }).click();
    await expect.element(add).toBeDisabled();
    await page.getByRole('radio', { name: 'Afternoon or evening' }).click();
    expect(await added()).toEqual(['Run 2038-04-03 19:00', 'Run 2038-04-04 19:00']);
  },
);

test(
  '[DATE8] in the United States the weekdays begin with Sunday, and each is the day that it says',
  { tags: 'rest' },
  async () => {
    useLocale('en-US');
    const added = open('Run every Monday 9am from April 24, 2038 to April 27, 2038');
    const sunday = page.getByRole('group', { name: 'Days' }).getByRole('checkbox').nth(2);
    await expect.element(sunday).toHaveAccessibleName('Sun');
    await sunday.click();
    expect(await added()).toEqual(['Run 2038-04-25 09:00', 'Run 2038-04-26 09:00']);
  },
);

test('the answer is there before the next key can reach the field behind the dialog', async () => {
  const answered = askDates({ lines: ['Grill 3 April 2038 18:00-20:00'] });
  await expect.element(add).toBeEnabled();
  (add.element() as HTMLElement).click();
  expect(await Promise.race([answered, Promise.resolve('later')])).toHaveProperty('dates');
});
