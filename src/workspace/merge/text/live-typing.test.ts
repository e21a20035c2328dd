/** Several connected people type in one paragraph. Their keys cross on the way, so all of it is one concurrent round. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SeededRandom } from '../../../base/random.ts';
import { page as pageId } from '../../../replica/line.testing.ts';
import type { PageSession } from '../../../app/session/document-session.ts';
import { Mesh } from '../../../app/testing/random-user/mesh.ts';
import { deviceOn } from '../../../app/testing/two-devices.ts';
import { openConflicts } from '../../../space/pages/conflicts.ts';

/** Among three, Ana is 200 ms from Bo and 300 ms from Cleo. Those two are 400 ms apart. */
async function connectedDevices(count: number, start: string) {
  const mesh = new Mesh(count);
  mesh.delayMsOf = link => 100 * (1 + link);
  const devices = mesh.ends.map((end, n) => deviceOn(end, `Person ${String(n)}`));
  const upkeeps = devices.map(({ upkeep }) => upkeep());
  const pass = async (forMs: number) => {
    await mesh.run(forMs);
    for (const upkeep of upkeeps) upkeep.tick(mesh.nowMs);
  };
  const pages = devices.map(({ session }) => session.pageOf(pageId));
  const settle = async () => {
    for (let second = 0; second < 12; second++) await pass(1000);
    expect(new Set(pages.map(page => page.text())).size).toBe(1);
    const conflicts = openConflicts(devices[0]!.session);
    return {
      text: pages[0]!.text(),
      versions: conflicts.map(({ versions }) => versions.map(({ text }) => text).sort()),
    };
  };
  pages[0]!.replace(0, 0, start);
  for (const end of mesh.ends) mesh.connect(end);
  await settle();
  return { mesh, pages, pass, settle };
}

/** Yields after each key. A word begins at the start of some word or at the end, and some keys follow a corrected typo. */
function* typing(page: PageSession, words: readonly (readonly string[])[], random: SeededRandom) {
  for (const keys of words) {
    const starts = [0, ...[...page.text().matchAll(/ /g)].map(({ index }) => index + 1)];
    let at = [0, page.text().length, starts[random.below(starts.length)]!][random.below(3)]!;
    for (const key of keys)
      for (const typed of random.below(4) === 0 ? ['x', key] : [key]) {
        page.replace(at, at, typed);
        const anchor = page.anchorOf(at, at + typed.length);
        yield;
        const { from, to } = page.positionOf(anchor)!;
        if (typed === 'x') page.replace(from, to, '');
        at = typed === 'x' ? from : to;
      }
  }
}

const lettersOf = (text: string): string => [...text.replaceAll(' ', '')].sort().join('');

const styles = {
  'whole words': (mark: string, n: number) => [`${mark}${String(n)} `],
  'single keys': (mark: string, n: number) => [mark, 'klmnopqrst'[n % 10]!, mark, ' '],
};

async function expectAllKept(style: keyof typeof styles, count: number, wordsEach: number, seed: number) {
  const random = new SeededRandom(seed);
  const { pages, pass, settle } = await connectedDevices(count, 'start ');
  const words = pages.map((_, who) =>
    Array.from({ length: wordsEach }, (_, n) => styles[style]('abcde'[who]!, n)),
  );
  const typists = pages.map((page, who) => typing(page, words[who]!, random));
  while (typists.length > 0) {
    const who = random.below(typists.length);
    if (typists[who]!.next().done) typists.splice(who, 1);
    await pass(20 + random.below(100));
  }
  const { text, versions } = await settle();
  expect(versions).toEqual([]);
  expect(lettersOf(text)).toBe(lettersOf(`start${words.flat(2).join('')}`));
}

test('people who correct their own typos cause no conflict', { tags: 'rest' }, async () => {
  await expectAllKept('whole words', 2, 12, 21);
  await expectAllKept('whole words', 3, 12, 7);
  await expectAllKept('single keys', 3, 12, 1);
});

test('long random typing causes no conflict and loses no word', { tags: 'slow' }, async () => {
  const style = fc.constantFrom('whole words', 'single keys');
  await fc.assert(
    fc.property(style, fc.integer({ min: 2, max: 4 }), fc.constant(40), fc.nat(), expectAllKept),
    {
      numRuns: 8,
    },
  );
});

/** Replaces `old`, which follows `before`. */
function retype(page: PageSession | undefined, before: string, old: string, typed: string): void {
  expect(page!.text()).toContain(before + old);
  const at = page!.text().indexOf(before + old) + before.length;
  page!.replace(at, at + old.length, typed);
}

test('in a passage that was just typed, only the value that two people replace conflicts', async () => {
  const { pages, pass, settle } = await connectedDevices(3, 'Plan: ');
  const [ana, bo, cleo] = pages;
  retype(ana, 'Plan: ', '', 'buy nets for 120 euros');
  retype(bo, '', '', 'Our ');
  await pass(450);
  retype(ana, 'euros', '', ' by May');
  retype(bo, 'for ', '120', '150');
  retype(cleo, 'for ', '120', '180');
  const { text, versions } = await settle();
  expect(versions).toEqual([['150', '180']]);
  expect(text).toMatch(/^Our Plan: buy nets for 1[58]0 euros by May$/);
});

test('a replacement does not conflict with an edit by someone who has seen it', async () => {
  const { pages, pass, settle } = await connectedDevices(3, 'Buy nets');
  const [ana, bo, cleo] = pages;
  retype(ana, 'Buy ', 'nets', 'boats');
  retype(cleo, 'nets', '', ' today');
  await pass(250);
  retype(ana, 'boats', '', ' here');
  retype(bo, 'Buy ', '', 'big x');
  await pass(20);
  retype(bo, 'big ', 'x', '');
  const { text, versions } = await settle();
  expect(versions).toEqual([]);
  expect(text).toMatch(/^Buy big boats (?:here today|today here)$/);
});

test('a replacement of several words stays whole when its author types on beside the other one', async () => {
  const { pages, pass, settle } = await connectedDevices(2, 'Meet on Friday here');
  const phrases = ['Thursday morning', 'Sat or Sunday, late'];
  for (let key = 0; key < 20; key++)
    for (const [who, phrase] of phrases.entries()) {
      retype(pages[who], phrase.slice(0, key), key === 0 ? 'Friday' : '', phrase.charAt(key));
      await pass(60);
    }
  const { text, versions } = await settle();
  expect(versions).toEqual([]);
  expect([phrases, phrases.toReversed()].map(both => `Meet on ${both.join(' ')} here`)).toContain(text);
});

test('[MERGE5] a merge repair waits while someone types in its line, but not for typing in the next', async () => {
  const { pages, pass } = await connectedDevices(2, 'Pay 120 to \nNext ');
  const [ana, bo] = pages;
  retype(ana, 'Pay ', '120', '350');
  retype(bo, 'Pay ', '120', '481');
  const typeFor = async (before: string, seconds: number, keyEveryMs: number) => {
    for (let ms = 0; ms < 1000 * seconds; ms += 250) {
      if (ms % keyEveryMs === 0) retype(ana, before, '', 'a');
      await pass(250);
    }
  };
  await typeFor(' to ', 15, 1500);
  expect(bo!.text()).toMatch(/^Pay \d{5} /);
  await typeFor('Next ', 8, 250);
  expect(bo!.text()).toMatch(/^Pay (350|481) /);
});

test('[MERGE5] a link across two lines is not repaired by halves while someone types in one', async () => {
  const { pages, pass, settle } = await connectedDevices(2, 'See [map](www.e.org)');
  const [ana, bo] = pages;
  retype(bo, '[', '', '\n');
  for (let key = 0; key < 8; key++) {
    retype(ana, 'Se', '', 'e');
    await pass(1000);
  }
  expect((await settle()).text).toBe('Seeeeeeeeee \n[map](www.e.org)');
});

test('[MERGE5] typing in one split link does not delay the repair of another', async () => {
  const { pages, pass } = await connectedDevices(2, 'See [map](www.e.org)\n\nRead [plan](www.f.org)');
  const [ana, bo] = pages;
  retype(bo, 'See [', '', '\n');
  retype(bo, 'Read [', '', '\n');
  retype(ana, 'Read', '', ' it');
  const typeTenSeconds = async () => {
    for (let key = 0; key < 10; key++) {
      retype(ana, 'See', '', 'e');
      await pass(1000);
    }
  };
  await typeTenSeconds();
  expect(bo!.text()).toContain('[plan](www.f.org)');
  // Both devices have inserted the bracket, and a second repair deletes one.
  await typeTenSeconds();
  expect(bo!.text()).toMatch(/^Se+ \[\nmap\]\(www.e.org\)\n\nRead it \n\[plan\]\(www.f.org\)$/);
});

test('[MERGE5] a link across three lines is not repaired in part while someone types in the second', async () => {
  const { pages, pass, settle } = await connectedDevices(2, '[abc](www.e.org)');
  const [ana, bo] = pages;
  retype(bo, 'b', '', '\n');
  retype(bo, 'a', '', '\n');
  retype(ana, '', '', 'See ');
  await pass(1000);
  for (let key = 0; key < 8; key++) {
    retype(ana, 'b', '', 'b');
    await pass(1000);
  }
  expect((await settle()).text).toBe('See [a](www.e.org)\n[bbbbbbbbb](www.e.org)\n[c](www.e.org)');
});

test.for([0, 1])(
  '[MERGE7] the words of person %i stay on their line without an open editor',
  async typist => {
    const { pages, mesh, pass, settle } = await connectedDevices(2, '- Food');
    mesh.disconnect(mesh.ends[0]!);
    retype(pages[typist], 'Food', '', ' for ten');
    retype(pages[1 - typist], 'Food', '', '\n- Rope');
    await pass(100);
    await pass(5000);
    mesh.connect(mesh.ends[0]!);
    expect((await settle()).text).toBe('- Food for ten\n- Rope');
  },
);
