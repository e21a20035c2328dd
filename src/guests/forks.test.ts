/** A copy of the organiser's profile has written too. So the log forks, which renames what guests have answered. */
import { expect, test } from 'vitest';
import { itemsOf, openAsGuest } from '../sim/year/guest.ts';
import { addGuestDocuments, pollId, shiftsId } from '../sim/year/guests.ts';
import { Member } from '../sim/year/member.ts';
import { inClub } from '../space/services/club.testing.ts';
import { readPoll } from '../workspace/model/poll.ts';

test.each([
  ['types', false],
  ['adds items with the same ids', true],
])('[SYNC55] guests keep their votes and bookings when a copy of the organiser %s', (_, isAmbiguous) =>
  inClub(async ({ ana, bo }, world) => {
    const copy = new Member(world, 'Copy of Bo');
    copy.copyProfile(bo);
    copy.isProbe = true;
    await copy.visit();
    await world.sleep(15_000);
    copy.append('Apart');
    if (isAmbiguous) addGuestDocuments(copy);
    await world.sleep(5000);
    await copy.runtime.close();

    await bo.visit();
    await world.sleep(5000);
    addGuestDocuments(bo);
    await world.sleep(5000);
    const [voter, booker] = await Array.fromAsync([pollId, shiftsId], async id => {
      const link = await ana.guests.create(id);
      if (typeof link === 'string') throw new Error(link);
      await ana.guests.sync();
      return openAsGuest(world, ana.guests.fragmentOf(link));
    });
    const settle = async () => {
      await world.sleep(30_000);
      await Promise.all([voter!.refresh(), booker!.refresh()]);
    };
    await voter!.reply('Pia', { [itemsOf(voter!)[0]!]: 'y' });
    await booker!.book('Quin', itemsOf(booker!)[2]!);
    await settle();
    await bo.runtime.close();
    const [votedId] = itemsOf(voter!);

    copy.isProbe = false;
    await copy.visit();
    await settle();
    await settle();

    expect(ana.runtime.replica.forkedDevices.size).toBe(1);
    expect(itemsOf(voter!)).not.toContain(votedId);
    const { answers } = readPoll(ana.runtime.documents.valuesOf(pollId).document);
    expect(answers.flatMap(({ voters }) => voters.map(({ name }) => name))).toEqual(['Pia (guest)']);
    if (!isAmbiguous) expect(voter!.answer.replies).toEqual({ [itemsOf(voter!)[0]!]: 'y' });
    const [request] = booker!.requests;
    expect(request).toMatchObject({ state: 'confirmed' });
    expect(itemsOf(booker!)).toContain(request!.shownAs);
  }),
);
