/** Whose devices are whose, as people say it and see it. */
import { beforeEach, describe, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { showSpace } from '../shell.ts';
import { faultsInTheme } from '../testing/axe.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import type { StagedPersons } from '../testing/staged-peers.ts';
import { device, peer, status } from '../testing/plain-status.ts';
import { screenForEach } from '../testing/screen.ts';
import './ws-person.ts';

const root = screenForEach();
let session: TestSession;
let persons: StagedPersons;

beforeEach(async () => {
  session = await openSession('# Plan');
  persons = await session.group.loadPersons();
});
async function open(): Promise<void> {
  showSpace(root(), session);
  show();
  await expect.element(named('Bo').first()).toBeVisible();
}
function show(): void {
  const peers = [peer(1), peer(2), peer(3, { state: 'gone', silentMs: 41_000 })];
  const together = {
    type: 'together',
    holding: 4,
    known: 4,
    keeping: false,
    signaling: 'connected',
  } as const;
  session.show(status(together, { peers }), ['Ana', 'Bo', 'Bo']);
}
const people = () => page.getByRole('region', { name: 'People' });
const named = (name: string) => people().getByRole('listitem').getByText(name, { exact: true });
async function choose(name: string, label: string, nth = 0): Promise<void> {
  await people()
    .getByRole('button', { name: `${name}: more` })
    .nth(nth)
    .click();
  await page.getByRole('menuitem', { name: label }).click();
}

describe.each(['light', 'dark'])('accessibility, %s', scheme => {
  test('of people with several devices, and of each question', { tags: 'slow' }, async () => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    persons.ours = [device(0), device(1)];
    persons.asker = device(2);
    await open();
    await expect.element(page.getByRole('region', { name: 'Is this you, too?' })).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
    await choose('Bo', 'This is my other device…');
    await expect.element(page.getByRole('dialog')).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
    await page.getByRole('button', { name: 'Cancel', exact: true }).first().click();
    await choose('Ana', 'This device is lost…');
    await expect.element(page.getByRole('dialog', { name: 'Is that device lost?' })).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
    await page.viewport(390, 780);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(390);
  });
});

test(
  'by keyboard: a device is asked whether it is ours, and the answer is announced',
  { tags: 'rest' },
  async () => {
    await open();
    (people().getByRole('button', { name: 'Ana: more' }).element() as HTMLElement).focus();
    await userEvent.keyboard('{Enter}');
    await expect.element(page.getByRole('menuitem', { name: 'This is my other device…' })).toBeVisible();
    await userEvent.keyboard('{ArrowDown}{Enter}');
    const dialog = page.getByRole('dialog', { name: 'Is Ana’s device yours, too?' });
    await expect
      .element(dialog)
      .toMatchTextContent('Then you can cancel on one device what you booked on the other.');
    await userEvent.keyboard('{Escape}');
    expect(persons.calls).toEqual([]);
    await choose('Ana', 'This is my other device…');
    await page.getByRole('button', { name: 'Add it to my devices' }).click();
    await expect.element(dialog.getByRole('status')).toBeVisible();
    expect(persons.calls).toEqual(['ask 1']);
    persons.ours = [device(0), device(1)];
    session.group.show(session.group.current!);
    await expect.element(dialog.getByRole('status')).toMatchTextContent('Both devices are yours now.');
  },
);

test('another device’s pairing request stays on screen until it is answered', async () => {
  persons.asker = device(2);
  await open();
  const asked = page.getByRole('region', { name: 'Is this you, too?' });
  await expect
    .element(asked)
    .toMatchTextContent('Bo (0000) asks from another device: Are you the same person?');
  await asked.getByRole('button', { name: 'Add it to my devices' }).click();
  await expect.element(asked).not.toBeInTheDocument();
  expect(persons.calls).toEqual(['yes']);
});

test(
  'a person with two devices is listed once, and our own lost device can be unpaired',
  { tags: 'rest' },
  async () => {
    persons.ours = [device(0), device(1)];
    persons.theirs = [[device(2), device(3)]];
    await open();
    expect(named('Bo').elements()).toHaveLength(1);
    expect(named('Ana').elements()).toHaveLength(0);
    expect(named('Another device').elements()).toHaveLength(2);
    await choose('Ana', 'This device is lost…');
    await page.getByRole('button', { name: 'Mark it as lost' }).click();
    await expect.poll(() => persons.calls).toEqual(['lost 1']);
    show();
    await expect.element(named('Ana')).toBeVisible();
  },
);
