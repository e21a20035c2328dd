/** A lecture as those who sit in it see it, and as the wall shows it. */
import { beforeEach, describe, expect, test } from 'vitest';
import { page } from 'vitest/browser';
import { showSpace } from '../../shell.ts';
import { faultsInTheme } from '../../testing/axe.ts';
import { openSession, type TestSession } from '../../testing/session.ts';
import { peer, replica, status } from '../../testing/plain-status.ts';
import { screenForEach } from '../../testing/screen.ts';

const root = screenForEach();
let session: TestSession;
const [ana, bo, cleo] = [replica(1), replica(2), replica(3)];
const together = { type: 'together', holding: 4, known: 4, keeping: false, signaling: 'connected' } as const;
const show = () =>
  session.show(status(together, { peers: [peer(1), peer(2), peer(3)] }), ['Ana', 'Bo', 'Cleo']);

beforeEach(async () => {
  session = await openSession('# Plan');
});
function open(): void {
  showSpace(root(), session);
  show();
}
const question = () => page.getByRole('form', { name: 'A lecture' });
const line = () => page.getByRole('region', { name: 'A lecture' });

async function asked(): Promise<void> {
  session.lecture.others.set(ana, { type: 'lectures' });
  open();
  await expect.element(question()).toBeVisible();
}
async function held(): Promise<void> {
  session.lecture.others.set(ana, { type: 'sits', row: 1, lecturer: replica(0) });
  session.lecture.others.set(bo, { type: 'sits', row: 4, lecturer: replica(0) });
  session.lecture.others.set(cleo, undefined);
  open();
  await page.getByRole('button', { name: 'Saved' }).click();
  await page.getByRole('button', { name: 'Network view', exact: true }).click();
  await page.getByRole('button', { name: 'Hold a lecture here' }).click();
  await expect.element(wall().getByRole('heading', { name: '4 devices in this room' })).toBeVisible();
}
const wall = () => page.getByRole('dialog', { name: 'The room' });

describe.each(['light', 'dark'])('accessibility, %s', scheme => {
  test.each([
    [1280, 800],
    [390, 780],
  ])(
    'of the consent prompt, the notice after consenting, and the projected view, on %d × %d',
    { tags: 'rest' },
    async (width, height) => {
      document.documentElement.style.setProperty('color-scheme', scheme);
      await page.viewport(width, height);
      await asked();
      expect(await faultsInTheme(scheme)).toEqual([]);
      await question().getByRole('button', { name: 'Yes, in this lecture' }).click();
      await expect.element(line()).toBeVisible();
      expect(await faultsInTheme(scheme)).toEqual([]);
    },
  );
  test('of the projected view, connected and partitioned', { tags: 'slow' }, async () => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await held();
    expect(await faultsInTheme(scheme)).toEqual([]);
    await wall().getByRole('button', { name: 'Part the room' }).click();
    await expect.element(wall().getByText('Nothing passes here')).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
  });
});

test(
  'a user who consents gets a row, is partitioned with those behind the cut, and can withdraw',
  { tags: 'rest' },
  async () => {
    await asked();
    await question().getByRole('spinbutton', { name: 'I sit in row' }).fill('4');
    await question().getByRole('button', { name: 'Yes, in this lecture' }).click();
    expect(session.lecture.announced).toEqual({ type: 'sits', row: 4, lecturer: ana });
    await expect.element(line()).toMatchTextContent('Ana may part the room. You sit in row 4.');

    session.lecture.others.set(bo, { type: 'sits', row: 5, lecturer: ana });
    session.lecture.others.set(ana, { type: 'lectures', parting: { number: 1, fromRow: 3, forS: 60 } });
    show();
    await expect.element(line()).toMatchTextContent('You hear only those from row 3 on.');
    expect(session.lecture.company).toEqual(new Set([bo]));

    await line().getByRole('button', { name: 'Take it back' }).click();
    await expect.element(line()).not.toBeInTheDocument();
    expect([session.lecture.announced, session.lecture.company]).toEqual([undefined, undefined]);
  },
);

test('a user who declines is not asked again', async () => {
  await asked();
  await question().getByRole('button', { name: 'No, just take part' }).click();
  await expect.element(question()).not.toBeInTheDocument();
  show();
  expect(session.lecture.announced).toBeUndefined();
  await expect.element(question()).not.toBeInTheDocument();
});

test('the projected view shows the rows, and where they are partitioned', { tags: 'rest' }, async () => {
  await held();
  await expect.element(wall().getByText('2 of them let you part it')).toBeVisible();
  await expect.element(wall().getByRole('region', { name: 'Row 4' })).toMatchTextContent('Bo');
  await expect.element(wall().getByRole('region', { name: 'Without a row' })).toMatchTextContent('Cleo');
  await wall().getByRole('combobox', { name: 'Part before row' }).selectOptions('4');
  await wall().getByRole('button', { name: 'Part the room' }).click();
  expect(session.lecture.announced).toEqual({
    type: 'lectures',
    parting: { number: 1, fromRow: 4, forS: 30 },
  });
  // Bo is unreachable, and the projector view still knows where he sits.
  session.lecture.others.delete(bo);
  session.show(status(together, { peers: [peer(1), peer(2, { state: 'gone' }), peer(3)] }), [
    'Ana',
    'Bo',
    'Cleo',
  ]);
  await expect.element(wall().getByRole('region', { name: 'Row 4' })).toMatchTextContent('Bo');
  await wall().getByRole('button', { name: 'End the lecture' }).click();
  expect(session.lecture.announced).toBeUndefined();
});
