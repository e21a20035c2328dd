/** A ticket request waits while an online device is about to return tickets. */
import { expect, test } from 'vitest';
import { markWithdrawn } from './sheet-edits.ts';
import { club } from './club.testing.ts';
import { releaseTickets, setOfflineSignUp } from './held-tickets.ts';

const hour = 9;
const times = <T>(length: number, make: (n: number) => T): T[] => Array.from({ length }, (_, n) => make(n));

/** Of 24 tickets, each of the three devices has at least one in hand. */
async function concert() {
  const all = await club();
  all.ana.add(hour, 24);
  all.sync();
  all.pass(3000);
  for (const member of all.all)
    expect(member.tab.client.inHand(member.slot(hour).resource)).toBeGreaterThan(0);
  return all;
}

test.each([1, 2, 3])(
  '[AGREE21] %i of three devices request every ticket at once, and get all',
  async buyers => {
    const { all, pass, sync, outcomes } = await concert();
    const names = times(24, n => all[n % buyers]!.book(hour));
    sync();
    pass(10_000);
    names.push(all[0]!.book(hour));
    pass(1000);
    expect(outcomes(...names)).toEqual([...times(24, () => 'confirmed'), 'taken']);
  },
);

test('[AGREE21] the last tickets do not wait for a device that is away', async () => {
  const { ana, cleo, pass, outcomes } = await concert();
  const left = 24 - cleo.tab.client.inHand(cleo.slot(hour).resource);
  cleo.tab.kill();
  const names = times(left + 1, () => ana.book(hour));
  pass(10_000);
  expect(outcomes(...names)).toEqual([...times(left, () => 'confirmed'), 'taken']);
});

test('[AGREE21] a device that is online and hands nothing back delays a request only for a while', async () => {
  const { ana, cleo, pass, outcomes } = await concert();
  const left = 24 - cleo.tab.client.inHand(cleo.slot(hour).resource);
  cleo.tab.run(group => group.inHand!.forget());
  const names = times(left + 1, () => ana.book(hour));
  pass(20_000);
  expect(outcomes(...names)).toEqual([...times(left, () => 'confirmed'), 'taken']);
});

test('[AGREE21] a request gets the ticket that somebody gave up before going away', async () => {
  const { ana, cleo, pass, sync, outcomes } = await club();
  cleo.add(hour, 2);
  const [first, second] = times(2, () => cleo.book(hour)) as [string, string];
  pass();
  expect(outcomes(first, second)).toEqual(['confirmed', 'confirmed']);
  cleo.submitter.close();
  cleo.tab.kill();
  cleo.edit(document => markWithdrawn(document, first));
  sync();
  const name = ana.book(hour);
  pass();
  expect(outcomes(first, name)).toEqual(['cancelled', 'confirmed']);
});

test('[BOOK4] turning offline sign-up off returns all tickets, so an absent device blocks no place', async () => {
  const { ana, cleo, pass, sync, outcomes } = await concert();
  ana.edit(document => setOfflineSignUp(document, false));
  sync();
  pass();
  cleo.tab.kill();
  const names = times(25, () => ana.book(hour, true));
  pass();
  expect(outcomes(...names)).toEqual([...times(24, () => 'confirmed'), 'taken']);
});

test(
  '[BOOK4] of two who ask for the last free place, one waits until an absent device’s tickets are released',
  { tags: 'rest' },
  async () => {
    const { ana, bo, cleo, pass, meet, outcomes } = await concert();
    const { resource } = cleo.slot(hour);
    const held = [...ana.tab.client.owners(resource).values()].filter(name =>
      name.startsWith(cleo.tab.deviceId),
    );
    cleo.submitter.close();
    cleo.tab.kill();
    times(23 - held.length, () => ana.book(hour));
    meet();
    meet();
    const names = [ana.book(hour, true), bo.book(hour, true)];
    pass(30_000);
    meet();
    expect(outcomes(...names).sort()).toEqual(['confirmed', 'undecided']);
    const ofProgram = ana.book(hour);
    pass();
    expect(outcomes(ofProgram)).toEqual(['taken']);
    // A name that the sheet has a request for is a booking, and is never released.
    ana.edit(document => releaseTickets(document, [...held, ...names]));
    meet();
    expect(outcomes(...names)).toEqual(['confirmed', 'confirmed']);
  },
);
