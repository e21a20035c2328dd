/**
 * A class of thirty on one page, with default settings and limits: twelve tabs and eighteen programs
 * in Node. It only waits for conditions; `npm run bench -- class` says how fast keys travel.
 */
import { shellLaunch, wholeLaunch } from '../../scripts/chromium.mjs';
import { Booker, errorsOf } from '../bookings/booking.ts';
import { ClassmateProcess, inTab, type Classmate } from './classmates.ts';
import { expect as usualExpect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const tabCount = 12;
const names = Array.from({ length: 30 }, (_, n) => `Pupil${String(10 + n)}`);
const seat = 'The last seat';
const expect = usualExpect.configure({ timeout: 600_000 });
/** Asking thirty members is work for them. */
const seldom = { intervals: [2000] };

/** With mDNS, every tab on this machine would process every other tab's candidates. */
const featuresOff = ['WebRtcHideLocalIpsWithMdns'];
// The headless shell draws no window around each tab.
test.use({ actionTimeout: 600_000, launchOptions: shellLaunch(featuresOff) ?? wholeLaunch(featuresOff) });

let programs: ClassmateProcess;
test.beforeEach(() => {
  programs = new ClassmateProcess();
});
test.afterEach(() => programs.close());

const statesOf = (members: readonly Classmate[]) => Promise.all(members.map(member => member.state()));
const wordOf = (round: string, name: string): string => ` ${round}${name.slice(-2)}`;
const allType = (members: readonly Classmate[], round: string) =>
  Promise.all(members.map(member => member.type(wordOf(round, member.name))));

/** Each person has a line, with a word for each of their rounds. */
const pageWith = (roundsOf: (name: string) => readonly string[]): string =>
  `# Class\n\n${names
    .map(
      name =>
        `${name}${roundsOf(name)
          .map(round => wordOf(round, name))
          .join('')}\n`,
    )
    .join('')}`;

async function allRead(members: readonly Classmate[], expected: string): Promise<void> {
  const texts = async () => [...new Set((await statesOf(members)).map(({ text }) => text))];
  await expect.poll(texts, seldom).toEqual([expected]);
}

test(
  'thirty peers type, are partitioned in two, book the last seat on both sides, and heal',
  { tag: '@slow', lock: '-exclusive-' },
  async ({ browser, server }, info) => {
    test.setTimeout(1_800_000);
    const tabs: Booker[] = [];
    const members: Classmate[] = [];
    const openTab = async (name: string, url: string): Promise<Booker> => {
      const context = await browser.newContext({
        viewport: { width: 1000, height: 600 },
        reducedMotion: 'reduce',
      });
      const tab = new Booker(await Writer.open(context, url, name), name);
      tabs.push(tab);
      members.push(inTab(name, tab.writer));
      return tab;
    };

    await test.step('all come in', async () => {
      const blank = pageWith(() => []);
      const first = await openTab(names[0]!, server.url);
      await first.page.evaluate(
        insert => globalThis.peerloom!.session.page.edit([{ from: 0, to: 0, insert }]),
        blank,
      );
      const link = await first.writer.shareLink();
      await first.makeSheet('Trip');
      await first.offer(seat);
      await first.go('Class');
      const signaling = [`ws://127.0.0.1:${String(server.port)}/signal`];
      // One at a time: thirty devices have thirty processors, and these share a few.
      for (const name of names.slice(1)) {
        if (members.length > names.length - tabCount) await openTab(name, link);
        else
          members.push(
            await programs.open(name, { link, signaling, store: true, folder: info.outputPath(name) }),
          );
        await expect.poll(async () => (await members.at(-1)!.state()).text).toBe(blank);
      }
      await expect.poll(async () => (await members[0]!.state()).others).toBe(names.length - 1);
    });

    await test.step('all type', async () => {
      await allType(members, 'a');
      await allRead(
        members,
        pageWith(() => ['a']),
      );
    });

    const halves = [0, 1].map(side => members.filter((_, n) => n % 2 === side));
    const ids = (await statesOf(members)).map(({ id }) => id);
    const connectHalves = (on: boolean) =>
      Promise.all(
        members.map((member, n) =>
          member.setLinks(
            ids.filter((_, other) => other % 2 !== n % 2),
            on,
          ),
        ),
      );
    /** One of each half. */
    const rivals = tabs.slice(2, 4);
    const answers = async () =>
      (await Promise.all(rivals.map(rival => rival.wish(seat).innerText()))).toSorted();

    await test.step('both halves type and book', async () => {
      await connectHalves(false);
      await allType(members, 'b');
      for (const rival of rivals) {
        await rival.go('Trip');
        await rival.book(seat);
      }
      for (const half of halves)
        await allRead(
          half,
          pageWith(name => (half.some(member => member.name === name) ? ['a', 'b'] : ['a'])),
        );
      expect((await answers()).filter(answer => answer.startsWith('Confirmed')).length).toBeLessThan(2);
    });

    await test.step('it heals', async () => {
      await connectHalves(true);
      await allRead(
        members,
        pageWith(() => ['a', 'b']),
      );
      await expect
        .poll(answers, seldom)
        .toEqual([expect.stringMatching(/^Confirmed/), expect.stringMatching(/^Taken/)]);
      const isFirst = (await rivals[0]!.wish(seat).innerText()).startsWith('Confirmed');
      const winner = rivals[isFirst ? 0 : 1]!;
      for (const witness of tabs.slice(0, 2)) {
        await witness.go('Trip');
        await expect(witness.slot(seat)).toContainText(winner.name);
      }
      for (const { writer } of tabs.slice(4)) await writer.shows(pageWith(() => ['a', 'b']));
    });
    expect(errorsOf(tabs)).toEqual([]);
  },
);
